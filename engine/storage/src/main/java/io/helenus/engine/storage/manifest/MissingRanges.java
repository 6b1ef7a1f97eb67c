package io.helenus.engine.storage.manifest;

import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.sstable.codec.Checksums;
import io.helenus.sstable.file.BlockFile;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The token ranges that a table has to stream from other replicas: those of discarded SSTables, and those that have returned to this node
/// with stale rows. Reads of them fail. Immutable; the file exists only while there are any.
///
/// | field of `missing-ranges` | type | meaning |
/// |---|---|---|
/// | magic | 4 bytes | `HMIS` |
/// | version | u32 | 1 |
/// | entries | 24 bytes each | generation of the SSTable, its first and its last token: i64 |
/// | checksum | u32 | CRC32C of the fields before |
///
/// If the file cannot be understood, the whole ring counts as missing.
public record MissingRanges(Path directory, List<Entry> entries) {
    public static final String FILE_NAME = "missing-ranges";

    private static final long HEADER = 0x484D4953_00000001L;
    private static final int ENTRY_BYTES = 3 * Long.BYTES;
    private static final int FIXED_BYTES = Long.BYTES + Integer.BYTES;
    private static final int FILE_BYTES_MAX = 16 << 20;

    /// The tokens of one SSTable, both inclusive.
    ///
    /// @param generation 0 if the tombstones that the tokens lack are of no known file; negative if the entry is of a restore
    public record Entry(long generation, long firstToken, long lastToken) {
        /// The whole table, on a node that has missed the restore that completed at a schema epoch.
        public static Entry ofRestore(long schemaEpoch) {
            return new Entry(-schemaEpoch, Long.MIN_VALUE, Long.MAX_VALUE);
        }

        public String fileName() {
            return generation <= 0 ? FILE_NAME : generation + ".sst";
        }

        public String cause() {
            return switch (Long.signum(generation)) {
                case -1 -> "this node has missed a restore of the table";
                case 0 -> "this node may have rows that were deleted";
                default -> "the file was discarded";
            };
        }

        public boolean overlaps(long first, long last) {
            return first <= RangeSet.position(lastToken) && last >= firstToken;
        }

        public CorruptSSTableException error(Path directory) {
            return new CorruptSSTableException(
                    directory.resolve(fileName()),
                    0,
                    cause()
                            + ", and its token range has not been streamed from other replicas yet");
        }

        public static Entry of(ManifestFile file) {
            return new Entry(
                    file.generation(),
                    RowKeys.token(file.firstKey(), 0),
                    RowKeys.token(file.lastKey(), 0));
        }
    }

    public MissingRanges {
        entries = List.copyOf(entries);
    }

    /// @throws CorruptSSTableException if a token from `first` to `last` is missing
    public void requirePresent(long first, long last) {
        for (Entry entry : entries) {
            if (entry.overlaps(first, last)) {
                throw entry.error(directory);
            }
        }
    }

    /// @return null if nothing is missing
    public static @Nullable MissingRanges read(StorageFiles files, Path directory)
            throws IOException {
        Path path = directory.resolve(FILE_NAME);
        if (!files.exists(path)) {
            return null;
        }
        try (BlockFile file = files.open(path).salvaging()) {
            return new MissingRanges(directory, decode(file.readUpTo(FILE_BYTES_MAX)));
        }
    }

    private static List<Entry> decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int end = in.limit() - Integer.BYTES;
        if (in.limit() < FIXED_BYTES
                || (in.limit() - FIXED_BYTES) % ENTRY_BYTES != 0
                || in.getLong() != HEADER
                || in.getInt(end) != Checksums.crc32c(bytes, 0, end)) {
            return List.of(new Entry(0, Long.MIN_VALUE, Long.MAX_VALUE));
        }
        List<Entry> entries = new ArrayList<>();
        while (in.position() < end) {
            entries.add(new Entry(in.getLong(), in.getLong(), in.getLong()));
        }
        return entries;
    }

    /// Replaces the file atomically and durably, or deletes it if there are no entries.
    public void write(StorageFiles files) throws IOException {
        Path path = directory.resolve(FILE_NAME);
        if (entries.isEmpty()) {
            files.delete(directory.resolve(FILE_NAME + ".tmp"));
            files.delete(path);
            files.forceDirectory(directory);
            return;
        }
        ByteWriter out = new ByteWriter().writeLong(HEADER);
        for (Entry entry : entries) {
            out.writeLong(entry.generation());
            out.writeLong(entry.firstToken()).writeLong(entry.lastToken());
        }
        out.writeInt(Checksums.crc32c(out.array(), 0, out.length()));
        files.replace(path, ByteBuffer.wrap(out.toArray()));
    }
}
