package io.helenus.engine.storage;

import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.engine.storage.index.IndexParts;
import io.helenus.engine.storage.manifest.Component;
import io.helenus.engine.storage.manifest.ManifestEdit;
import io.helenus.engine.storage.manifest.MissingRanges;
import io.helenus.sstable.file.ColdReadException;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.SSTableVerifier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The operator's actions on the corrupt SSTables of a table. Called on any thread that may do I/O.
final class DamagedFiles {
    private final TableStore table;
    private final StorageFiles files;
    private final IndexParts parts;
    private final OrphanFiles remains;

    DamagedFiles(TableStore table, StorageFiles files, IndexParts parts, OrphanFiles remains) {
        this.table = table;
        this.files = files;
        this.parts = parts;
        this.remains = remains;
    }

    /// As [TableStore#recheck].
    @Nullable String recheck(SSTable sstable) throws IOException {
        if (!table.reserve(List.of(sstable))) {
            throw new IllegalArgumentException(
                    sstable + " is not in the table, or is being compacted");
        }
        try {
            SSTable fresh = table.openSSTable(sstable.file());
            parts.open(fresh, fresh.file().components());
            String damage;
            try {
                damage = damage(fresh);
            } catch (ColdReadException e) {
                TableStore.closeUnused(fresh);
                throw e;
            }
            if (damage != null) {
                noteDamage(sstable, fresh.damage());
            }
            if (damage != null || !exchange(sstable, fresh)) {
                TableStore.closeUnused(fresh);
                return damage == null ? sstable + " is not in the table any more" : damage;
            }
        } finally {
            table.unreserve(List.of(sstable));
        }
        table.engine().filesChanged(table);
        return null;
    }

    /// As [TableStore#verify]. The SSTable is not reserved, so an index build may change its components meanwhile: only
    /// a recheck can confirm damage.
    @Nullable String verify(SSTable sstable) throws IOException {
        if (sstable.isCold() && !sstable.isDamaged()) {
            return verifyCold(sstable);
        }
        String suspected = damage(sstable);
        if (suspected == null || sstable.isDamaged()) {
            return suspected;
        }
        try {
            return recheck(sstable);
        } catch (IllegalArgumentException _) {
            return suspected
                    + " (unconfirmed: a compaction or an index build is using the SSTable)";
        }
    }

    /// Downloads no rows. An object that is missing is reported but not marked as damage: the cause may be a wrong
    /// `backup_location`, which healing would turn into a loss.
    private @Nullable String verifyCold(SSTable sstable) throws IOException {
        try {
            new SSTableVerifier(sstable.reader()).verifyIndex();
            files.checkColdObject(sstable.path());
            return damagedComponent(sstable);
        } catch (CorruptSSTableException e) {
            sstable.noteDamage(e);
            return e.getMessage();
        } catch (ColdReadException e) {
            return e.getMessage();
        }
    }

    /// So that it is compacted no more, and may be discarded.
    ///
    /// @param reported null if only a check of the whole file has found it
    private static void noteDamage(SSTable sstable, @Nullable RuntimeException reported) {
        if (reported == null) {
            sstable.noteDamage(
                    new CorruptSSTableException(sstable.path(), 0, "a recheck found damage"));
        } else {
            sstable.noteReported(reported);
        }
    }

    private @Nullable String damage(SSTable fresh) throws IOException {
        RuntimeException known = fresh.damage();
        if (known != null) {
            return String.valueOf(known.getMessage());
        }
        List<SSTableVerifier.Damage> found = new SSTableVerifier(fresh.reader()).verify().damage();
        if (!found.isEmpty()) {
            return String.valueOf(found.getFirst());
        }
        String component = damagedComponent(fresh);
        if (component != null) {
            return component;
        }
        boolean isSame = TableImport.checksum(files, fresh.path()) == fresh.file().checksum();
        return isSame ? null : "it is intact, but not the file that the manifest names";
    }

    private @Nullable String damagedComponent(SSTable sstable) throws IOException {
        for (Component component : sstable.file().components()) {
            Path path = sstable.path(component);
            if (!files.exists(path) || TableImport.checksum(files, path) != component.checksum()) {
                return path + " is not the file that the manifest names";
            }
        }
        return null;
    }

    /// Puts the same file, opened anew, in the place of an SSTable.
    private boolean exchange(SSTable old, SSTable fresh) {
        synchronized (table.fileLock()) {
            if (table.isClosed() || !table.sstables().contains(old)) {
                return false;
            }
            synchronized (table.viewLock()) {
                table.setView(table.view().without(List.of(), List.of(old), List.of(fresh)));
            }
            return true;
        }
    }

    /// As [TableStore#discard].
    ///
    /// @param becomesMissing whether its token range is recorded as missing
    void discard(SSTable sstable, boolean becomesMissing) throws IOException {
        synchronized (table.fileLock()) {
            if (!table.sstables().contains(sstable)) {
                throw new IllegalArgumentException(sstable + " is not in the table");
            }
            if (becomesMissing) { // first: no crash and no read may find the range empty
                table.changeMissing(entries -> entries.add(MissingRanges.Entry.of(sstable.file())));
                table.engine().healer().onDamage();
            }
            table.verification().lapse();
            table.manifest().append(new ManifestEdit().discard(sstable.generation()));
            synchronized (table.viewLock()) {
                table.setView(table.view().without(List.of(), List.of(sstable), List.of()));
            }
            if (files.exists(sstable.path())) {
                remains.putAside(sstable.path());
            }
            table.deleteComponents(sstable);
            table.manifest().forget(sstable.generation());
        }
        table.engine().filesChanged(table);
    }
}
