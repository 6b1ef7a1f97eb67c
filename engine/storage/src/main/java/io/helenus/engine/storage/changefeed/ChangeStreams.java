package io.helenus.engine.storage.changefeed;

import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.List;

/// The row keys of a change log: the stream's token, a partition key with that token, and the change's id as the
/// clustering `(bigint, bigint, int)`.
public final class ChangeStreams {
    private static final int BUCKET_BITS = 4;
    public static final int BUCKETS = 1 << BUCKET_BITS;

    /// Of token, length and partition key.
    public static final int PARTITION_BYTES = RowKeys.PARTITION_KEY_OFFSET + Murmur3Token.KEY_BYTES;

    static final int POSITION_BYTES = 3 + 2 * Long.BYTES + Integer.BYTES + 1;
    public static final int KEY_BYTES = PARTITION_BYTES + POSITION_BYTES;

    private static final int TIME = PARTITION_BYTES + 1;
    private static final int ORIGIN = TIME + Long.BYTES + 1;
    private static final int INDEX = ORIGIN + Long.BYTES + 1;

    private ChangeStreams() {}

    /// The last token of the bucket that contains a token.
    public static long bucketEnd(long token) {
        return token | -1L >>> BUCKET_BITS;
    }

    /// The last token of a bucket, by its number from 0.
    public static long endOfBucket(int bucket) {
        return bucketEnd(Long.MIN_VALUE + ((long) bucket << Long.SIZE - BUCKET_BITS));
    }

    /// The partition key of a stream. It hashes to the stream's token, so tools can treat the log like any table.
    public static byte[] partitionKey(long stream) {
        return Murmur3Token.keyOf(stream);
    }

    /// Appends the row key that a change with this id has in a stream.
    public static ByteWriter writeKey(ByteWriter out, long stream, ChangeId id) {
        RowKeys.writePartition(out, stream, partitionKey(stream), 0, Murmur3Token.KEY_BYTES);
        return writePosition(out, id.time(), id.origin(), id.index());
    }

    /// The row key that a change with this id has in a stream.
    public static byte[] key(long stream, ChangeId id) {
        return writeKey(new ByteWriter(KEY_BYTES), stream, id).toArray();
    }

    /// A mutation with one row of a stream.
    public static ByteWriter mutation(long stream, long schemaEpoch, byte[] key, byte[] entry) {
        byte[] partition = partitionKey(stream);
        return new MutationWriter(new ByteWriter())
                .begin(schemaEpoch, stream, partition, 0, partition.length)
                .entry(key, PARTITION_BYTES, key.length - PARTITION_BYTES, entry, 0, entry.length)
                .finish();
    }

    /// Leaves the SSTables without a change of an interval out of a view of a log. The timestamp of a log row is its change time.
    public static void restrictToTimes(ReadView view, long from, long until) {
        List<SSTable> all = view.sstables();
        List<SSTable> overlapping = new ArrayList<>();
        for (SSTable file : all) {
            if (file.file().maxTimestamp() >= from && file.file().minTimestamp() <= until) {
                overlapping.add(file);
            }
        }
        if (overlapping.size() < all.size()) {
            view.restrictTo(overlapping);
        }
    }

    /// Advances a cursor over a log to its next change; false at the end.
    public static boolean nextRow(RowCursor rows) {
        RowCursor.Kind kind = rows.next();
        while (kind != RowCursor.Kind.ROW && kind != RowCursor.Kind.END) {
            kind = rows.next();
        }
        return kind == RowCursor.Kind.ROW;
    }

    static ByteWriter writePosition(ByteWriter out, long time, long origin, int index) {
        out.writeByte(RowKeys.TAG_VALUE).writeLong(time ^ Long.MIN_VALUE);
        out.writeByte(RowKeys.TAG_VALUE).writeLong(origin ^ Long.MIN_VALUE);
        out.writeByte(RowKeys.TAG_VALUE).writeInt(index ^ Integer.MIN_VALUE);
        return out.writeByte(RowKeys.ROW_END);
    }

    /// The change time in a row key.
    public static long time(byte[] key, int offset) {
        return ByteWriter.getLong(key, offset + TIME) ^ Long.MIN_VALUE;
    }

    /// The id in the position of a row.
    public static ChangeId idAt(byte[] array, int position) {
        return id(array, position - PARTITION_BYTES);
    }

    /// The id in a row key.
    public static ChangeId id(byte[] key, int offset) {
        return new ChangeId(
                time(key, offset),
                ByteWriter.getLong(key, offset + ORIGIN) ^ Long.MIN_VALUE,
                ByteWriter.getInt(key, offset + INDEX) ^ Integer.MIN_VALUE);
    }
}
