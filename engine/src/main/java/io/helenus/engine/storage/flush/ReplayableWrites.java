package io.helenus.engine.storage.flush;

import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.manifest.ManifestFile;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// Tracks the flushed writes of one table that a commit log replay would apply again. They were in flight when
/// their memtable was switched, so they lie after the replay position that its flush recorded. Tombstones that
/// shadow them must not be purged until a later flush moves the replay position past them.
///
/// Flushes change it, one at a time; any thread reads.
public final class ReplayableWrites {
    /// What one flushed file may have of them.
    ///
    /// @param upTo log position of the last one
    /// @param span keys of the file
    /// @param minTimestamp of the file
    public record InFile(long upTo, KeySpan span, long minTimestamp) {}

    private final List<InFile> files = new CopyOnWriteArrayList<>();

    /// To be called before the file comes into the View.
    ///
    /// @param flushed null if there was nothing to write
    /// @param lateTo log position of the last write of its memtables
    /// @param released log position that its flush releases
    void note(@Nullable SSTable flushed, long lateTo, long released) {
        if (flushed == null || lateTo <= released) {
            return;
        }
        if (files.stream().noneMatch(each -> each.upTo() == lateTo)) { // else tried again
            ManifestFile file = flushed.file();
            KeySpan span = new KeySpan(file.firstKey(), file.lastKey());
            files.add(new InFile(lateTo, span, file.minTimestamp()));
        }
    }

    /// Forgets those up to a log position: nobody replays them any more.
    public void release(long position) {
        files.removeIf(each -> each.upTo() <= position);
    }

    public boolean isEmpty() {
        return files.isEmpty();
    }

    public List<InFile> files() {
        return files;
    }
}
