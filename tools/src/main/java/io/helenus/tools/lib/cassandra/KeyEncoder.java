package io.helenus.tools.lib.cassandra;

import io.helenus.engine.schema.ColumnKind;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.InvalidValueException;
import io.helenus.engine.types.value.NormalForm;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.io.IOException;

/// Reads partition keys and clusterings, and builds the row key from them.
///
/// Tokens are computed anew, so the SSTable's partitioner does not matter. Key values are brought into their
/// [NormalForm], because queries look for that form.
final class KeyEncoder {
    private static final int VALUE_BYTES_MAX = 0xffff;
    private static final int VALUES_PER_HEADER = 32;
    private static final int EMPTY_BIT = 1;
    private static final int NULL_BIT = 2;

    private final ColumnSchema[] partitionKey;
    private final ColumnSchema[] clustering;
    private final int[] clusteringLengths;
    private final boolean[] needsNormalForm; // partition key columns, then clustering columns
    private final ByteWriter key = new ByteWriter(256);
    private final ByteWriter values = new ByteWriter(256);
    private int partitionLength;
    private boolean isSpelled;

    KeyEncoder(ColumnMapping mapping) {
        TargetTable target = mapping.target();
        partitionKey = target.columns(ColumnKind.PARTITION_KEY).toArray(ColumnSchema[]::new);
        clustering = target.columns(ColumnKind.CLUSTERING).toArray(ColumnSchema[]::new);
        clusteringLengths =
                mapping.sstable().header().clustering().stream()
                        .mapToInt(SerializationHeader.Column::valueLength)
                        .toArray();
        needsNormalForm = new boolean[partitionKey.length + clustering.length];
        for (int i = 0; i < needsNormalForm.length; i++) {
            ColumnSchema column =
                    i < partitionKey.length ? partitionKey[i] : clustering[i - partitionKey.length];
            needsNormalForm[i] = NormalForm.isNeeded(column.type());
        }
    }

    /// The key that was built last.
    ByteWriter key() {
        return key;
    }

    int clusteringSize() {
        return clustering.length;
    }

    /// Whether the row must store [#spelling], because its key does not preserve the bytes of its clustering.
    boolean isSpelled() {
        return isSpelled;
    }

    ByteWriter spelling() {
        return values;
    }

    void readPartition(ByteInput in) throws IOException {
        int length = in.readUnsignedShort();
        int at = in.take(length);
        values.clear();
        if (partitionKey.length == 1) {
            appendValue(0, partitionKey[0], in.array(), at, length);
        } else {
            appendComposite(in, at, at + length);
        }
        long token = Murmur3Token.of(values.array(), 0, values.length());
        RowKeys.writePartition(key.clear(), token, values.array(), 0, values.length());
        partitionLength = key.length();
    }

    /// Each component is a u16 length, the value and a zero byte.
    private void appendComposite(ByteInput in, int start, int end) throws IOException {
        int at = start;
        for (int i = 0; i < partitionKey.length; i++) {
            int length = end - at < Short.BYTES ? 0 : ByteWriter.getUnsignedShort(in.array(), at);
            at += Short.BYTES;
            int next = at + length + 1;
            if (next > end || (next == end) != (i == partitionKey.length - 1)) {
                throw in.corrupt(
                        "the partition key does not have %s components"
                                .formatted(partitionKey.length));
            }
            int lengthAt = values.length();
            values.writeShort(0);
            int written = appendValue(i, partitionKey[i], in.array(), at, length);
            values.setByte(lengthAt, written >>> Byte.SIZE).setByte(lengthAt + 1, written);
            values.writeByte(0);
            at = next;
        }
    }

    /// Makes the key that of a position without clustering values in the current partition.
    ByteWriter moveTo(byte position) {
        isSpelled = false;
        return key.setLength(partitionLength).writeByte(position);
    }

    /// Reads the leading `count` clustering values, and ends the key with `terminator`.
    ByteWriter readClustering(ByteInput in, int count, byte terminator) throws IOException {
        key.setLength(partitionLength);
        values.clear();
        isSpelled = false;
        long header = 0;
        for (int i = 0; i < count; i++) {
            header = i % VALUES_PER_HEADER == 0 ? in.readVint() : header >>> 2;
            ColumnSchema column = clustering[i];
            int start = values.writeInt(-1).length();
            int length = -1;
            if ((header & NULL_BIT) == 0) {
                length = (header & EMPTY_BIT) != 0 ? 0 : clusteringLengths[i];
                if (length < 0) {
                    length = in.readVint("the length of a clustering value", VALUE_BYTES_MAX);
                } else if (length > VALUE_BYTES_MAX) {
                    throw in.corrupt("a clustering value has %s bytes".formatted(length));
                }
                int at = in.take(length);
                length = appendValue(partitionKey.length + i, column, in.array(), at, length);
                values.setInt(start - Integer.BYTES, length);
            }
            column.type().encodeKey(values.array(), start, length, column.descending(), key);
            isSpelled |= column.type().isSpelled(values.array(), start, length);
        }
        return key.writeByte(terminator);
    }

    /// @return the length that was appended to [#values]
    private int appendValue(int index, ColumnSchema column, byte[] array, int at, int length) {
        validate(column, column.type(), array, at, length);
        int start = values.length();
        if (needsNormalForm[index]) {
            NormalForm.of(column.type()).write(array, at, length, values);
        } else {
            values.writeBytes(array, at, length);
        }
        return values.length() - start;
    }

    /// Validates a value, or part of a value, of a column. Cassandra can store an empty value of any type.
    static void validate(ColumnSchema column, CqlType type, byte[] array, int at, int length) {
        if (length == 0) {
            return;
        }
        try {
            type.validate(array, at, length);
        } catch (InvalidValueException e) {
            throw new InvalidValueException(
                    "invalid %s value in column %s: %s"
                            .formatted(type.cqlName(), column.name(), e.getMessage()),
                    e);
        }
    }
}
