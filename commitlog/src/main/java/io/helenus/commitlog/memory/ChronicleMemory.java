package io.helenus.commitlog.memory;

import io.helenus.commitlog.files.LogSpace;
import io.helenus.commitlog.files.SegmentFormat;
import java.io.IOException;
import java.nio.file.Path;
import net.openhft.chronicle.bytes.MappedBytesStore;
import net.openhft.chronicle.bytes.MappedFile;
import net.openhft.chronicle.core.io.BackgroundResourceReleaser;
import net.openhft.chronicle.core.io.ReferenceOwner;
import org.jspecify.annotations.Nullable;

/// Segment memory that is one Chronicle Bytes mapping of the whole segment. Its writes bypass the JVM's bounds and
/// liveness checks, so violating the rule of [SegmentMemory] about closing crashes the process.
public final class ChronicleMemory extends SegmentMemory {

    private final ReferenceOwner owner = ReferenceOwner.temporary("commitlog");
    private final MappedFile file;
    private final MappedBytesStore store;
    private final @Nullable NativeStores stores;
    private boolean closed; // of the closing thread alone

    public ChronicleMemory(Path path, int bytes, LogSpace space) throws IOException {
        file = MappedFile.ofSingle(path.toFile(), bytes, false);
        file.singleThreadedCheckDisabled(
                true); // made by one agent, closed by whoever closes the log
        try {
            store = file.acquireByteStore(owner, 0);
        } catch (IOException | RuntimeException | Error e) {
            file.releaseLast(); // no memory to map it to, for instance: the file must not stay open
            throw e;
        }
        try {
            stores = NativeStores.open(path, store.addressForWrite(0), space);
        } catch (IOException | RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    @Override
    public void beginRecord(int end) {
        if (stores != null) {
            stores.beginRecord(end);
        }
    }

    @Override
    public void put(int at, byte[] source, int offset, int length) {
        if (stores != null) {
            stores.put(at, source, offset, length);
        } else {
            store.write((long) at, source, offset, length);
        }
    }

    @Override
    public void touch(int from, int to) {
        if (stores != null) {
            stores.readAhead(from, to);
            return;
        }
        for (long at = from; at < to; at += SegmentFormat.PAGE_BYTES) {
            // Writes only a zero over a zero, atomically: an append in the same place is not lost.
            store.compareAndSwapInt(at & -Integer.BYTES, 0, 0);
        }
    }

    @Override
    public void unload(int from, int to) {
        MemoryCalls.dontNeed(store.addressForWrite(from), to - from);
    }

    @Override
    public void startWriteback(int from, int to) {
        if (stores != null) {
            stores.startWriteback(from, to);
        }
    }

    @Override
    public void flush(int to) {
        // Used only where the fsync of the file covers its mappings: see SegmentFactory.usable.
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            if (stores != null) {
                stores.close();
            }
            store.release(owner);
            store.releaseLast(); // the reference that it was made with; without this it stays
            // mapped
            file.releaseLast();
            BackgroundResourceReleaser.releasePendingResources(); // unmapped when this returns
        }
    }
}
