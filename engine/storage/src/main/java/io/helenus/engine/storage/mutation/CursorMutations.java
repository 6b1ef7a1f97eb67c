package io.helenus.engine.storage.mutation;

import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowCursor.Kind;
import io.helenus.sstable.model.RowKeys;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Encodes the contents of a cursor as mutations, with their timestamps, TTLs and deletions. One thread.
public final class CursorMutations {
    /// Receives the mutations, and may keep them.
    @FunctionalInterface
    public interface Consumer {
        void accept(ByteWriter mutation) throws IOException;
    }

    private final long schemaEpoch;
    private final int targetBytes;
    private final Consumer consumer;
    private final ByteWriter partition = new ByteWriter();
    private final ByteWriter deletionStart = new ByteWriter();
    private @Nullable MutationWriter mutation;

    /// @param targetBytes a mutation ends with its partition, or with the entry that reaches this size
    public CursorMutations(long schemaEpoch, int targetBytes, Consumer consumer) {
        this.schemaEpoch = schemaEpoch;
        this.targetBytes = targetBytes;
        this.consumer = consumer;
    }

    /// @param rows a forward cursor over whole partitions
    public void encode(RowCursor rows) throws IOException {
        addItems(rows);
        endMutation();
    }

    /// The same for a cursor over the keys `[from, to)` of one partition. Deletions are cut to these bounds.
    public void encodeSlice(RowCursor rows, byte[] from, byte[] to) throws IOException {
        int prefix = RowKeys.partitionLength(from, 0);
        deletionStart.clear().writeBytes(from, prefix, from.length - prefix);
        addItems(rows);
        if (rows.beforeTimestamp() != RowCursor.NO_DELETION) {
            endDeletion(rows, mutationFor(to, 0, prefix), to, prefix, to.length - prefix);
        }
        endMutation();
    }

    private void endDeletion(
            RowCursor rows, MutationWriter to, byte[] key, int position, int length) {
        if (RowKeys.compare(key, position, length, deletionStart) > 0) {
            to.rangeDeletion(
                    deletionStart.array(),
                    0,
                    deletionStart.length(),
                    key,
                    position,
                    length,
                    rows.beforeTimestamp(),
                    rows.beforeDeletionTime());
        }
    }

    private void addItems(RowCursor rows) throws IOException {
        for (Kind kind = rows.next(); kind != Kind.END; kind = rows.next()) {
            byte[] key = rows.keyArray();
            int offset = rows.keyOffset();
            int prefix = RowKeys.partitionLength(key, offset);
            MutationWriter to = mutationFor(key, offset, prefix);
            int position = offset + prefix;
            int length = rows.keyLength() - prefix;
            if (kind != Kind.BOUNDARY) {
                to.entry(
                        key,
                        position,
                        length,
                        rows.valueArray(),
                        rows.valueOffset(),
                        rows.valueLength());
                if (to.length() >= targetBytes) {
                    endMutation(); // before the cursor reads another large block
                }
                continue;
            }
            if (rows.beforeTimestamp() != RowCursor.NO_DELETION) {
                endDeletion(rows, to, key, position, length);
            }
            deletionStart.clear().writeBytes(key, position, length);
        }
    }

    private MutationWriter mutationFor(byte[] key, int offset, int prefix) throws IOException {
        MutationWriter open = mutation;
        if (open != null
                && open.length() < targetBytes
                && RowKeys.samePartition(partition.array(), 0, key, offset)) {
            return open;
        }
        endMutation();
        partition.clear().writeBytes(key, offset, prefix);
        open =
                new MutationWriter(new ByteWriter(128))
                        .begin(
                                schemaEpoch,
                                RowKeys.token(key, offset),
                                key,
                                offset + RowKeys.PARTITION_KEY_OFFSET,
                                RowKeys.partitionKeyLength(key, offset));
        mutation = open;
        return open;
    }

    private void endMutation() throws IOException {
        MutationWriter open = mutation;
        mutation = null;
        if (open != null && !open.isEmpty()) {
            consumer.accept(open.finish());
        }
    }
}
