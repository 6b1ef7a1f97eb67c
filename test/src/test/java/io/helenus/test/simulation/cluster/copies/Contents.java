package io.helenus.test.simulation.cluster.copies;

import io.helenus.sstable.model.CellView;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowView;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The newest write of each cell, and all deletions, of some SSTables and memtables. It does not use the product's merge.
final class Contents {
    private static final long NONE = RowCursor.NO_DELETION;

    private final Map<String, Version> writes = new LinkedHashMap<>();

    /// By the bytes of the token.
    private final Map<String, Set<Version>> deletions = new LinkedHashMap<>();

    /// @param cursor forward, over a whole SSTable or memtable
    void addAll(RowCursor cursor) {
        String deletedFrom = "";
        while (cursor.next() != RowCursor.Kind.END) {
            String key =
                    new String(
                            cursor.keyArray(),
                            cursor.keyOffset(),
                            cursor.keyLength(),
                            StandardCharsets.ISO_8859_1);
            switch (cursor.kind()) {
                case BOUNDARY -> {
                    if (cursor.beforeTimestamp() != NONE) {
                        add(Version.rangeDeletion(deletedFrom, key, cursor.beforeTimestamp()));
                    }
                    deletedFrom = key;
                }
                case ROW -> addRow(key, cursor);
                case COLUMN_DELETION, ELEMENT -> addElement(key, cursor);
                case END -> throw new AssertionError();
            }
        }
    }

    private void addRow(String key, RowCursor cursor) {
        RowView row =
                new RowView().wrap(cursor.valueArray(), cursor.valueOffset(), cursor.valueLength());
        if (row.hasDeletion()) {
            add(Version.entryDeletion(key, row.deletionTimestamp()));
        }
        if (row.hasLiveness()) {
            long expiry = Integer.toUnsignedLong(row.livenessExpiry());
            add(Version.write(key, Version.NO_COLUMN, row.timestamp(), expiry));
        }
        while (row.nextCell()) {
            addCell(key, row.cell().columnId(), row.cell());
        }
    }

    private void addElement(String key, RowCursor cursor) {
        ElementView element =
                new ElementView()
                        .wrap(cursor.valueArray(), cursor.valueOffset(), cursor.valueLength());
        if (element.isColumnDeletion()) {
            add(Version.entryDeletion(key, element.timestamp()));
        } else {
            addCell(key, Version.NO_COLUMN, element.cell());
        }
    }

    private void addCell(String key, int column, CellView cell) {
        add(
                cell.isTombstone()
                        ? Version.cellDeletion(key, column, cell.timestamp())
                        : Version.write(
                                key,
                                column,
                                cell.timestamp(),
                                Integer.toUnsignedLong(cell.time())));
    }

    void addAll(Contents others) {
        others.versions().forEach(this::add);
    }

    private void add(Version version) {
        if (version.isDeletion()) {
            deletions.computeIfAbsent(tokenOf(version), _ -> new LinkedHashSet<>()).add(version);
        } else {
            writes.merge(
                    version.key(),
                    version,
                    (known, added) -> added.timestamp() > known.timestamp() ? added : known);
        }
    }

    private static String tokenOf(Version version) {
        return version.key().substring(0, RowKeys.TOKEN_BYTES);
    }

    List<Version> versions() {
        List<Version> all = new ArrayList<>(writes.values());
        deletions.values().forEach(all::addAll);
        return all;
    }

    /// Whether it has a version, or a later one in its place. A range deletion is looked up at its start.
    boolean holds(Version version) {
        return Math.max(writtenAt(version), deletedAt(version)) >= version.timestamp();
    }

    /// Whether it has a later write of the same cell, or a deletion that shadows the version.
    boolean supersedes(Version version) {
        long deleted = deletedAt(version);
        return Math.max(writtenAt(version), deleted) > version.timestamp()
                || !version.isDeletion() && deleted == version.timestamp();
    }

    /// Whether a deletion shadows a write.
    boolean deletes(Version write) {
        return deletedAt(write) >= write.timestamp();
    }

    private long writtenAt(Version version) {
        Version write = writes.get(version.key());
        return write == null ? NONE : write.timestamp();
    }

    private long deletedAt(Version version) {
        long newest = NONE;
        for (Version deletion : deletions.getOrDefault(tokenOf(version), Set.of())) {
            if (deletion.covers(version.key())) {
                newest = Math.max(newest, deletion.timestamp());
            }
        }
        return newest;
    }
}
