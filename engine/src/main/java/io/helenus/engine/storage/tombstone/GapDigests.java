package io.helenus.engine.storage.tombstone;

import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/// Encodes the digests of the gaps in a slice, span after span in the direction of reading:
///
/// | field | type | meaning |
/// |---|---|---|
/// | start | u32 n, n | the bound at which the span begins, without the partition's prefix |
/// | digest | i64 | of its tombstones and of the bound at which it ends |
public final class GapDigests {
    /// One span.
    public static final class Digest {
        private final byte[] position;
        private final long value;

        private Digest(byte[] position, long value) {
            this.position = position;
            this.value = value;
        }

        public boolean agreesWith(Digest other) {
            return value == other.value && Arrays.equals(position, other.position);
        }

        /// @param partition any key of the partition
        public byte[] start(byte[] partition) {
            int prefix = RowKeys.partitionLength(partition, 0);
            return new ByteWriter().writeBytes(partition, 0, prefix).writeBytes(position).toArray();
        }
    }

    private GapDigests() {}

    static void write(byte[] start, long digest, ByteWriter out) {
        int prefix = RowKeys.partitionLength(start, 0);
        out.writeInt(start.length - prefix)
                .writeBytes(start, prefix, start.length - prefix)
                .writeLong(digest);
    }

    /// @throws IndexOutOfBoundsException if they are truncated
    public static List<Digest> read(byte[] array, int offset, int end) {
        List<Digest> digests = new ArrayList<>();
        for (int at = offset; at < end; ) {
            int length = ByteWriter.getInt(array, at);
            at = Objects.checkFromIndexSize(at + Integer.BYTES, length, end - Long.BYTES);
            digests.add(
                    new Digest(
                            Arrays.copyOfRange(array, at, at + length),
                            ByteWriter.getLong(array, at + length)));
            at += length + Long.BYTES;
        }
        return digests;
    }
}
