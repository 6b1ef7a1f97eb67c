package io.helenus.tools.lib.cassandra;

import io.helenus.engine.types.InvalidValueException;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.io.IOException;
import java.util.function.LongConsumer;

/// Decodes the partitions and range tombstone markers of one `Data.db`, and leaves row bodies to a [RowDecoder]. Once its
/// buffers have grown, it allocates nothing for a row, except to validate frozen collections and other nested values.
public final class DataDecoder {
    private static final int END_OF_PARTITION = 0x01;
    private static final int IS_MARKER = 0x02;
    private static final int HAS_EXTENDED_FLAGS = 0x80;
    private static final int IS_STATIC = 0x01;
    private static final int NO_PARTITION_DELETION = 0x80;

    // The kinds of marker. The first three lie before the rows with their prefix, the others after
    // them.
    private static final int EXCLUSIVE_END = 0;
    private static final int INCLUSIVE_START = 1;
    private static final int EXCLUSIVE_END_INCLUSIVE_START = 2;
    private static final int INCLUSIVE_END_EXCLUSIVE_START = 5;
    private static final int INCLUSIVE_END = 6;
    private static final int EXCLUSIVE_START = 7;

    /// A row is in memory several times: as it was read, as entries, and in the sort buffer.
    private static final int ROW_BYTES_MAX =
            (int) Math.min(Runtime.getRuntime().maxMemory() / 8, 256 << 20);

    private final ColumnMapping mapping;
    private final SerializationHeader header;
    private final ByteInput in;
    private final ByteInput body;
    private final EntrySink sink;
    private final KeyEncoder keys;
    private final RowDecoder rows;
    private long rowCount;

    private long partitionTimestamp;
    private int partitionTime;

    // The range tombstone that a marker has opened.
    private final ByteWriter rangeStart = new ByteWriter(256);
    private boolean isRangeOpen;
    private long rangeTimestamp;
    private int rangeTime;

    private DataDecoder(ColumnMapping mapping, ByteInput in, EntrySink sink) {
        this.mapping = mapping;
        this.in = in;
        this.sink = sink;
        header = mapping.sstable().header();
        body =
                in.newSlice(
                        "a row is longer than its stated size; check that the table has the right types");
        keys = new KeyEncoder(mapping);
        rows = new RowDecoder(mapping, body, keys, sink);
    }

    /// Decodes a whole SSTable. Its digest is verified last, so the sink's content is unreliable after a failure.
    ///
    /// @param progress receives the number of stored bytes of each read
    /// @return the number of rows, including static and deleted ones
    /// @throws CassandraFileException if the SSTable is corrupt or has content that cannot be loaded
    public static long decode(ColumnMapping mapping, EntrySink sink, LongConsumer progress)
            throws IOException {
        try (ByteInput in = mapping.sstable().openData(progress)) {
            DataDecoder decoder = new DataDecoder(mapping, in, sink);
            try {
                while (!in.isAtEnd()) {
                    decoder.readPartition();
                }
            } catch (InvalidValueException e) {
                throw new CassandraFileException(
                        mapping.sstable().dataFile(),
                        "before byte %s: %s".formatted(in.position(), e.getMessage()),
                        e);
            }
            return decoder.rowCount;
        }
    }

    private void readPartition() throws IOException {
        keys.readPartition(in);
        readPartitionDeletion();
        for (int flags = in.readUnsignedByte();
                flags != END_OF_PARTITION;
                flags = in.readUnsignedByte()) {
            if (flags == IS_MARKER) {
                readMarker();
            } else if ((flags & (END_OF_PARTITION | IS_MARKER)) != 0) {
                throw in.corrupt("invalid row flags 0x%02x".formatted(flags));
            } else {
                readRow(flags);
            }
        }
        if (isRangeOpen) {
            throw in.corrupt("a range tombstone is not closed");
        }
        if (partitionTimestamp != RowCursor.NO_DELETION) {
            startRange(keys.moveTo(RowKeys.POSITION_PARTITION));
            sink.rangeDeletion(
                    rangeStart,
                    keys.moveTo(RowKeys.BOUND_AFTER),
                    partitionTimestamp,
                    partitionTime);
        }
    }

    private void readPartitionDeletion() throws IOException {
        partitionTimestamp = RowCursor.NO_DELETION;
        if (mapping.sstable().version().hasShortPartitionDeletion()) {
            int first = in.readUnsignedByte();
            if (first != NO_PARTITION_DELETION) {
                partitionTimestamp = in.append(first, Long.BYTES - 1);
                partitionTime = in.readInt();
            }
        } else {
            partitionTime = in.readInt();
            partitionTimestamp = in.readLong();
        }
        if (partitionTimestamp != RowCursor.NO_DELETION) {
            sink.rangeDeletionStarts(
                    keys.moveTo(RowKeys.POSITION_PARTITION), partitionTimestamp, partitionTime);
        }
    }

    private void readRow(int flags) throws IOException {
        int extendedFlags = (flags & HAS_EXTENDED_FLAGS) == 0 ? 0 : in.readUnsignedByte();
        boolean isStatic = (extendedFlags & IS_STATIC) != 0;
        if (isStatic) {
            keys.moveTo(mapping.staticRowIsRow() ? RowKeys.ROW_END : RowKeys.POSITION_STATIC);
        } else {
            requireClustering();
            keys.readClustering(in, keys.clusteringSize(), RowKeys.ROW_END);
        }
        readBody();
        if (rows.decode(flags, extendedFlags, isStatic)) {
            rowCount++;
        }
        requireBodyEnd();
    }

    private void readMarker() throws IOException {
        requireClustering();
        int kind = in.readUnsignedByte();
        int count = in.readUnsignedShort();
        boolean isBoundary =
                kind == EXCLUSIVE_END_INCLUSIVE_START || kind == INCLUSIVE_END_EXCLUSIVE_START;
        boolean closes = isBoundary || kind == EXCLUSIVE_END || kind == INCLUSIVE_END;
        boolean opens = isBoundary || kind == INCLUSIVE_START || kind == EXCLUSIVE_START;
        if (!closes && !opens || closes != isRangeOpen || count > keys.clusteringSize()) {
            throw in.corrupt(
                    "unexpected range tombstone marker of kind %s with %s values"
                            .formatted(kind, count));
        }
        boolean isBefore = kind <= EXCLUSIVE_END_INCLUSIVE_START;
        ByteWriter bound =
                keys.readClustering(
                        in, count, isBefore ? RowKeys.BOUND_BEFORE : RowKeys.BOUND_AFTER);
        readBody();
        if (closes) {
            var _ = header.readTimestamp(body); // repeats the opening marker
            var _ = header.readDeletionTime(body);
            closeRange(bound);
        }
        if (opens) {
            startRange(bound);
            rangeTimestamp = header.readTimestamp(body);
            rangeTime = header.readDeletionTime(body);
            sink.rangeDeletionStarts(bound, rangeTimestamp, rangeTime);
        }
        isRangeOpen = opens;
        requireBodyEnd();
    }

    private void startRange(ByteWriter bound) {
        rangeStart.clear().writeBytes(bound.array(), 0, bound.length());
    }

    private void closeRange(ByteWriter end) throws IOException {
        int order =
                RowKeys.compare(
                        rangeStart.array(), 0, rangeStart.length(), end.array(), 0, end.length());
        if (order > 0) {
            throw in.corrupt("a range tombstone ends before it starts");
        }
        if (order < 0 && rangeTimestamp != RowCursor.NO_DELETION) {
            sink.rangeDeletion(rangeStart, end, rangeTimestamp, rangeTime);
        }
    }

    private void requireClustering() throws CassandraFileException {
        if (mapping.hasOnlyStaticRows()) {
            throw new CassandraFileException(
                    mapping.sstable().dataFile(),
                    "it has clustered rows, which do not match the primary key of %s"
                            .formatted(mapping.target().name()));
        }
    }

    private void readBody() throws IOException {
        long size = in.readVint();
        if (size < 0 || size > ROW_BYTES_MAX) {
            throw new CassandraFileException(
                    mapping.sstable().dataFile(),
                    ("the row at byte %s has %s bytes, the limit is %s (an eighth of the heap, at"
                                    + " most 256 MiB). If the file is not corrupt, raise --memory")
                            .formatted(in.position(), Long.toUnsignedString(size), ROW_BYTES_MAX));
        }
        in.takeInto(body, (int) size);
        var _ = body.readVint(); // the size of the previous row, for reading backwards
    }

    private void requireBodyEnd() throws IOException {
        if (!body.isAtEnd()) {
            throw body.corrupt(
                    "a row is shorter than its stated size; check that the table has the right types");
        }
    }
}
