package io.helenus.engine.replication.view;

import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.engine.storage.read.RowResult;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowReconciler;
import io.helenus.sstable.model.RowView;
import io.helenus.sstable.model.RowWriter;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Makes the base table and its views agree on a clustering value with several spellings, such as 10.5 and 10.50.
///
/// A base row shows the greatest spelling of all its stored entries, deleted and expired ones included. The view updates
/// have to use that spelling, because it can select the view partition. It is also stored with the write, so that the row
/// keeps it when a read skips the dead entry or compaction drops it. One thread.
final class InheritedSpellings {
    private final long schemaEpoch;
    private final Consumer<ByteWriter> baseWrites;
    private final RowReconciler reconciler = new RowReconciler();
    private final RowView row = new RowView();
    private @Nullable MutationWriter mutation;

    /// @param baseWrites receives the mutations that store inherited spellings
    InheritedSpellings(long schemaEpoch, Consumer<ByteWriter> baseWrites) {
        this.schemaEpoch = schemaEpoch;
        this.baseWrites = baseWrites;
    }

    /// @return the write with the spelling that its row will have. Repeating the call changes nothing
    RowChange apply(RowChange write, byte[] partition, ReadView view, ReadMode mode) {
        BaseRow change = write.change();
        // A write that is deleted already still changes the spelling of the stored content.
        boolean isShadowed = write.added() == null;
        byte[] content = isShadowed ? write.after() : write.added();
        if (change.entry == null || content == null || !hasData(content)) {
            return write;
        }
        byte[] own = spelling(content);
        byte[] stored = storedEntry(write.old(), partition, view, mode);
        byte[] inherited = greater(spelling(stored), spelling(change.entry));
        if (inherited == null || Arrays.equals(inherited, own)) {
            return write;
        }
        byte[] entry = entryOf(inherited, wrap(content).timestamp());
        add(partition, change, entry);
        if (isShadowed) {
            add(partition, change, content);
        }
        return RowChange.of(write.old(), change, reconciler);
    }

    /// Passes on the entries that were collected for the current partition.
    void flush() {
        if (mutation != null) {
            baseWrites.accept(mutation.finish());
            mutation = null;
        }
    }

    private byte @Nullable [] storedEntry(
            BaseRow old, byte[] partition, ReadView view, ReadMode mode) {
        byte[] entry = old.entry;
        if (old.deletion.isNone() && (entry == null || !wrap(entry).hasDeletion())) {
            return entry;
        }
        ByteWriter key = new ByteWriter(64).writeBytes(partition).writeBytes(old.position);
        RowResult all = RowResult.withShadowed();
        return view.readRow(key.array(), 0, key.length(), null, mode, all)
                ? Arrays.copyOfRange(all.array(), all.offset(), all.offset() + all.length())
                : null;
    }

    private void add(byte[] partition, BaseRow change, byte[] entry) {
        if (mutation == null) {
            mutation =
                    new MutationWriter()
                            .begin(
                                    schemaEpoch,
                                    RowKeys.token(partition, 0),
                                    partition,
                                    RowKeys.PARTITION_KEY_OFFSET,
                                    RowKeys.partitionKeyLength(partition, 0));
        }
        mutation.entry(change.position, 0, change.position.length, entry, 0, entry.length);
        change.add(entry, reconciler);
    }

    private boolean hasData(byte[] entry) {
        return wrap(entry).hasLiveness() || row.cellCount() > 0;
    }

    private byte @Nullable [] spelling(byte @Nullable [] entry) {
        if (entry == null || !wrap(entry).hasSpelling()) {
            return null;
        }
        int from = row.spellingOffset();
        return Arrays.copyOfRange(entry, from, from + row.spellingLength());
    }

    private RowView wrap(byte[] entry) {
        return row.wrap(entry, 0, entry.length);
    }

    /// The spelling that [RowReconciler] keeps.
    private static byte @Nullable [] greater(byte @Nullable [] one, byte @Nullable [] other) {
        return Arrays.compareUnsigned(one, other) >= 0 ? one : other;
    }

    private static byte[] entryOf(byte[] spelling, long timestamp) {
        int length = spelling.length;
        ByteWriter entry = new ByteWriter(32 + length);
        new RowWriter()
                .begin(entry, false, timestamp, 0, 0, RowCursor.NO_DELETION, 0, spelling, 0, length)
                .end();
        return entry.toArray();
    }
}
