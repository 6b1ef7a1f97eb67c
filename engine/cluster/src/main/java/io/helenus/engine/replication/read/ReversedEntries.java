package io.helenus.engine.replication.read;

import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowReader;
import io.helenus.sstable.model.RowView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/// Buffers the entries that a replica is missing in a reversed read. A reversed merge emits elements before the tombstone
/// that shadows them, or that marks their view row as dead. Replicas discard such elements at different times, so they need no read
/// repair. One thread.
final class ReversedEntries {
    private final List<byte[]> keys = new ArrayList<>();
    private final List<byte[]> values = new ArrayList<>();
    private final RowView row = new RowView();
    private final ElementView element = new ElementView();
    private final int deciding;

    /// @param deciding the column whose tombstone lets a row's values be purged; [RowReader#ALL] for none
    ReversedEntries(int deciding) {
        this.deciding = deciding;
    }

    void add(RowCursor entry) {
        int key = entry.keyOffset();
        int value = entry.valueOffset();
        keys.add(Arrays.copyOfRange(entry.keyArray(), key, key + entry.keyLength()));
        values.add(Arrays.copyOfRange(entry.valueArray(), value, value + entry.valueLength()));
    }

    /// Called for each merged entry, before [#add].
    void dropShadowedBy(RowCursor entry) {
        if (entry.kind() == RowCursor.Kind.ELEMENT || keys.isEmpty()) {
            return;
        }
        int kept = keys.size();
        while (kept > 0 && isUnder(keys.get(kept - 1), entry)) {
            kept--;
        }
        long deletion = deletionTimestamp(entry);
        boolean isDead = isDeadViewRow(entry);
        for (int i = kept; i < keys.size(); i++) {
            element.wrap(values.get(i), 0, values.get(i).length);
            boolean isPurged =
                    isDead && !element.isColumnDeletion() && !element.cell().isTombstone();
            if (!isPurged
                    && (deletion == RowCursor.NO_DELETION || element.timestamp() > deletion)) {
                keys.set(kept, keys.get(i));
                values.set(kept++, values.get(i));
            }
        }
        keys.subList(kept, keys.size()).clear();
        values.subList(kept, values.size()).clear();
    }

    /// Passes on each key and value, in the order of reading.
    void forEach(BiConsumer<byte[], byte[]> action) {
        for (int i = 0; i < keys.size(); i++) {
            action.accept(keys.get(i), values.get(i));
        }
    }

    private boolean isDeadViewRow(RowCursor entry) {
        if (deciding == RowReader.ALL || entry.kind() != RowCursor.Kind.ROW) {
            return false;
        }
        row.wrap(entry.valueArray(), entry.valueOffset(), entry.valueLength());
        while (row.nextCell()) {
            if (row.cell().columnId() == deciding) {
                return row.cell().isTombstone();
            }
        }
        return false;
    }

    private long deletionTimestamp(RowCursor entry) {
        byte[] array = entry.valueArray();
        return entry.kind() == RowCursor.Kind.ROW
                ? row.wrap(array, entry.valueOffset(), entry.valueLength()).deletionTimestamp()
                : element.wrap(array, entry.valueOffset(), entry.valueLength()).timestamp();
    }

    private static boolean isUnder(byte[] key, RowCursor entry) {
        return RowKeys.startsWith(
                key, 0, key.length, entry.keyArray(), entry.keyOffset(), entry.keyLength());
    }
}
