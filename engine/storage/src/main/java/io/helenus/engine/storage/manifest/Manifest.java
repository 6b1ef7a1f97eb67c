package io.helenus.engine.storage.manifest;

import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.engine.util.binary.Binary;
import io.helenus.sstable.file.BlockFile;
import io.helenus.sstable.model.ByteWriter;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The manifest of one table (format: see the package). Its file is open only during an edit, so an idle table needs no
/// descriptor for it. Thread-safe; calls that change it are serialized and do I/O.
public final class Manifest implements AutoCloseable {
    public static final String FILE_NAME = "manifest";
    public static final String SEAL_NAME = "manifest-seal";

    private static final int BYTES_MAX = 256 << 20;
    private static final int REWRITTEN_FROM_BYTES = 64 << 10;
    private static final int REWRITTEN_FROM_RATIO = 4;

    /// Rewriting a smaller manifest costs no more than an append and a seal.
    private static final int SEALED_FROM_BYTES = 16 << 10;

    /// Before every record of the commit log. Position 0 marks the manifest of a snapshot.
    private static final long FIRST_POSITION = 1;

    private final StorageFiles files;
    private final Path directory;
    private final Path path;
    private final ManifestFormat format;
    private final long foundWrittenMillis;
    private final boolean wasTorn;

    /// A copy from the state: hint replay reads it, and must not wait for the lock, which is held during an fsync.
    private volatile long truncatedAtMicros;

    // Guarded by this.
    private ManifestState state = new ManifestState();
    private final SortedSet<Long> forgotten = new TreeSet<>(); // which the file does not say yet
    private boolean isClosed;
    private int number; // of the last edit
    private long bytes;
    private long rewrittenBytes; // size when it was last new
    private int firstEditCrc;

    /// An append failed: which file, and what its end is, is unknown. Or it is torn, or of an earlier release.
    private boolean mustRewrite;

    /// Reads a table's manifest, or makes one if the table is new.
    ///
    /// @throws ManifestException if it is damaged, or missing although there are SSTables
    /// @param initial what a new manifest says, from the beginning
    public static Manifest open(
            StorageFiles files, Path directory, UUID tableId, ManifestEdit initial)
            throws IOException {
        return new Manifest(files, directory, tableId, initial);
    }

    private Manifest(StorageFiles files, Path directory, UUID tableId, ManifestEdit initial)
            throws IOException {
        this.files = files;
        this.directory = directory;
        path = directory.resolve(FILE_NAME);
        format = new ManifestFormat(tableId);
        if (!files.exists(path)) {
            foundWrittenMillis = 0;
            wasTorn = false;
            requireNoSSTables();
            apply(state, initial);
            truncatedAtMicros = state.truncatedAtMicros;
            rewrite(state);
            return;
        }
        foundWrittenMillis = files.lastModifiedMillis(path);
        byte[] content = readAll();
        ManifestFormat.Read read = format.read(path, content, state);
        truncatedAtMicros = state.truncatedAtMicros;
        number = read.edits();
        bytes = read.validBytes();
        rewrittenBytes = ManifestFormat.firstEditEnd(content);
        firstEditCrc = ManifestFormat.firstEditCrc(content);
        requireSealedEdits();
        wasTorn = read.validBytes() < content.length || files.hidesTornEnd(path);
        // A torn end stays until the next edit: the disk may be full, and if this start fails, the
        // next one must not take the SSTables of that edit for unfinished ones.
        mustRewrite = wasTorn || !read.isPresentVersion();
        if (adoptIncarnation(initial)) {
            rewrite(state);
        } else if (!wasTorn) {
            sync();
        }
    }

    private boolean isLarge() {
        return rewrittenBytes >= SEALED_FROM_BYTES;
    }

    private void requireSealedEdits() throws IOException {
        ManifestSeal seal =
                isLarge() ? ManifestSeal.read(files, directory.resolve(SEAL_NAME)) : null;
        if (seal != null && seal.base() == firstEditCrc && seal.edits() > number) {
            throw new ManifestException(
                    path,
                    bytes,
                    "it has %s intact edits, but %s records %s"
                            .formatted(number, SEAL_NAME, seal.edits()));
        }
    }

    /// The last process may have been killed before it fsynced its last edit, or that fsync may have failed. Recovery deletes
    /// SSTables and commit log segments by that edit.
    private void sync() throws IOException {
        if (number > 1) {
            files.resync(path);
            return;
        }
        // A first edit is fsynced before its file gets the name, unless an operator has copied it.
        try (BlockFile file = files.openToAppend(path)) {
            file.force();
        }
        if (state.replayPosition != 0 || !state.files.isEmpty()) {
            files.forceDirectory(directory); // that edit was a rewrite
        }
    }

    /// An operator may put a snapshot in the place of a table's directory. Its manifest, from [#writeCopy], has neither a
    /// replay position nor an incarnation, and its files become those of the current incarnation.
    private boolean adoptIncarnation(ManifestEdit initial) {
        if (number != 1
                || state.files.isEmpty()
                || state.replayPosition != 0
                || state.incarnation != 0) {
            return false;
        }
        ManifestState wanted = new ManifestState();
        apply(wanted, initial);
        state.incarnation = wanted.incarnation;
        return wanted.incarnation != 0;
    }

    private void requireNoSSTables() throws IOException {
        for (Path found : files.list(directory)) {
            if (String.valueOf(found.getFileName()).endsWith(".sst")) {
                throw new ManifestException(path, 0, "it is missing, but there is " + found);
            }
        }
    }

    private byte[] readAll() throws IOException {
        try (BlockFile source = files.open(path).salvaging()) {
            long size = source.size();
            if (size > BYTES_MAX) {
                throw new ManifestException(
                        path, BYTES_MAX, "the file has %s bytes".formatted(size));
            }
            ByteBuffer buffer = ByteBuffer.allocate((int) size);
            if (!source.readFully(buffer, 0)) {
                throw new EOFException("%s ends at %s".formatted(path, buffer.position()));
            }
            return buffer.array();
        }
    }

    /// Appends one edit and returns when it is durable. If this throws, the edit may or may not be
    /// found after a restart; the next append writes a new manifest, without it.
    public synchronized void append(ManifestEdit edit) throws IOException {
        append(edit, false);
    }

    private void append(ManifestEdit edit, boolean seals) throws IOException {
        if (isClosed) {
            throw new IOException(path + " is closed");
        }
        // Checked apart from the state, which must stay as it is if the write fails.
        ManifestState alone = new ManifestState();
        apply(alone, edit);
        alone.files.keySet().forEach(state::requireNotRemoved);
        boolean isLong =
                bytes > REWRITTEN_FROM_BYTES && bytes > REWRITTEN_FROM_RATIO * rewrittenBytes;
        boolean needsNewVersion = state.incarnation == 0 && alone.incarnation != 0;
        boolean isRewrite = mustRewrite || isLong || needsNewVersion;
        mustRewrite =
                true; // until all of it is done: the file under the name may be another one by then
        if (!forgotten.isEmpty()) {
            files.forceDirectory(directory); // else a loss of power may bring them back
        }
        if (isRewrite) {
            ManifestState changed = state.copy();
            apply(changed, edit);
            if (changed.replayPosition == 0 && !changed.files.isEmpty()) {
                changed.replayPosition = FIRST_POSITION;
            }
            rewrite(changed);
            state = changed;
        } else {
            int itemBytes = edit.items().length(); // without the forgotten files
            ByteWriter out = new ByteWriter(256);
            forgotten.forEach(edit::discard);
            format.writeEdit(out, edit, number + 1);
            try (BlockFile file = files.openToAppend(path)) {
                file.write(ByteBuffer.wrap(out.array(), 0, out.length()));
                file.force();
            }
            if (seals) {
                new ManifestSeal(firstEditCrc, number + 1)
                        .write(files, directory.resolve(SEAL_NAME));
            }
            number++;
            bytes += out.length();
            state.apply(edit.items().array(), 0, itemBytes);
        }
        mustRewrite = false;
        forgotten.clear();
        truncatedAtMicros = state.truncatedAtMicros;
    }

    /// As [#append], for an edit that adds the only copy of some rows. The loss of an appended edit can look like a crash
    /// before it. A small manifest is therefore rewritten, because any damage to its first edit is reported as corruption. A
    /// large one gets a [ManifestSeal].
    ///
    /// @param maySeal whether the feature level allows that file
    public synchronized void appendNewRows(ManifestEdit edit, boolean maySeal) throws IOException {
        mustRewrite |= !(maySeal && isLarge());
        append(edit, true);
    }

    /// Replaces the file by one without the earlier edits, which have the first and last keys of removed SSTables.
    ///
    /// @param purgedAtSeconds the new [#purgedAtSeconds]
    public synchronized void rewritePurged(long purgedAtSeconds) throws IOException {
        mustRewrite = true;
        append(new ManifestEdit().purged(purgedAtSeconds), false);
    }

    /// When the last completed purge of `purge_within_seconds` began; 0 if that is unknown.
    public synchronized long purgedAtSeconds() {
        return state.purgedAtSeconds;
    }

    private static void apply(ManifestState to, ManifestEdit edit) {
        to.apply(edit.items().array(), 0, edit.items().length());
    }

    /// Publishes a new manifest.
    private void rewrite(ManifestState content) throws IOException {
        if (isLarge()) {
            files.delete(directory.resolve(SEAL_NAME));
        }
        ByteWriter out = writeNew(directory, content);
        firstEditCrc = ManifestFormat.firstEditCrc(out.array());
        number = 1;
        bytes = out.length();
        rewrittenBytes = bytes;
    }

    /// Replaces the manifest of a directory by one with a single edit.
    ///
    /// @return its bytes
    private ByteWriter writeNew(Path in, ManifestState content) throws IOException {
        ByteWriter out = new ByteWriter(1024);
        format.writeHeader(out, content);
        format.writeEdit(out, content.summary(), 1);
        files.replace(in.resolve(FILE_NAME), Binary.wrap(out));
        return out;
    }

    /// Writes a manifest of these files only into another directory: a snapshot is then a table.
    public synchronized void writeCopy(Path to, List<ManifestFile> of) throws IOException {
        ManifestState copy = new ManifestState();
        ManifestEdit edit = new ManifestEdit();
        of.forEach(edit::add);
        apply(copy, edit.nextGeneration(state.nextGeneration));
        var _ = writeNew(to, copy);
    }

    /// In order of generation.
    public synchronized List<ManifestFile> files() {
        return List.copyOf(state.files.values());
    }

    /// A number for a new file, never given before, and at least `least`.
    public synchronized long takeGeneration(long least) {
        state.nextGeneration = Math.max(state.nextGeneration, least);
        return state.nextGeneration++;
    }

    /// The number that a file gets next.
    public synchronized long nextGeneration() {
        return state.nextGeneration;
    }

    /// Makes sure that a generation that was seen in the directory is not given again.
    public synchronized void skipGeneration(long seen) {
        state.nextGeneration = Math.max(state.nextGeneration, seen + 1);
    }

    /// When the manifest was written last, before this process opened it.
    public long foundWrittenMillis() {
        return foundWrittenMillis;
    }

    /// Whether its last edit was incomplete when this process opened it.
    public boolean wasTorn() {
        return wasTorn;
    }

    /// What a removed file was, without its keys; null if that is not known any more.
    public synchronized @Nullable ManifestFile retired(long generation) {
        return state.retired(generation);
    }

    /// Files that were removed and perhaps not deleted yet.
    public synchronized List<Long> removed() {
        return List.copyOf(state.removed);
    }

    /// Files that are none of ours any more: the operator has given them up, and perhaps they are not moved
    /// away yet, or they are gone, and what has such a name now is somebody else's.
    public synchronized List<Long> discarded() {
        return List.copyOf(state.discarded);
    }

    /// Files that were announced and never added.
    public synchronized List<Long> announced() {
        return List.copyOf(state.announced);
    }

    /// Says that a removed file has been deleted: what has its name later is somebody else's. On disk with
    /// the next edit.
    public synchronized void forget(long generation) {
        if (state.removed.contains(generation) || state.announced.contains(generation)) {
            forgotten.add(generation);
        }
        state.forget(generation);
    }

    public synchronized long replayPosition() {
        return state.replayPosition;
    }

    /// The incarnation of the table to which the files belong.
    public synchronized long incarnation() {
        return state.incarnation;
    }

    /// Microseconds; 0 if it never was. Never blocks.
    public long truncatedAtMicros() {
        return truncatedAtMicros;
    }

    /// Tables that are to be truncated, too, if the process ended before they were.
    public synchronized List<UUID> truncationsToFollow() {
        return state.truncationsToFollow;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
    }
}
