package io.helenus.engine.schema.system;

import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import org.jspecify.annotations.Nullable;

/// The encoded primary key of a row of a virtual table, a prefix of it, or a bound. Its arrays must not be modified.
///
/// @param position what follows the partition in a row key: clustering components, and the end of a row or bound
@SuppressWarnings("ArrayRecordComponent") // never compared with equals
public record VirtualKey(long token, byte[] partition, byte[] position) {
    public VirtualKey(byte[] partition, byte[] position) {
        this(Murmur3Token.of(partition, 0, partition.length), partition, position);
    }

    /// @param values of the table's columns
    /// @param components how many clustering columns the key has
    static VirtualKey of(
            TableSchema table, byte[] @Nullable [] values, int components, boolean isRow) {
        int parts = table.partitionKey().size();
        ByteWriter out = new ByteWriter(64);
        for (int i = 0; parts > 1 && i < parts; i++) {
            out.writeShort(values[i].length).writeBytes(values[i]).writeByte(0);
        }
        byte[] partition = parts == 1 ? values[0] : out.toArray();
        out.clear();
        for (int i = 0; i < components; i++) {
            ColumnSchema column = table.clustering().get(i);
            byte[] value = values[parts + i];
            int length = value == null ? -1 : value.length;
            column.type().encodeKey(value, 0, length, column.descending(), out);
        }
        if (isRow) {
            out.writeByte(RowKeys.ROW_END);
        }
        return new VirtualKey(partition, out.toArray());
    }
}
