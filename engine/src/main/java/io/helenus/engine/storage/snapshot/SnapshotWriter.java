package io.helenus.engine.storage.snapshot;

import io.helenus.engine.storage.OrphanFiles;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.engine.storage.manifest.ManifestFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Links the files of a table into snapshots and backups. Any thread that may do I/O.
public final class SnapshotWriter {
    private final TableStore table;
    private final StorageFiles files;

    public SnapshotWriter(TableStore table, StorageFiles files) {
        this.table = table;
        this.files = files;
    }

    /// As [TableStore#snapshot].
    public Path snapshot(String tag, @Nullable Duration timeToLive) throws IOException {
        Instant now = table.engine().now();
        Instant expiresAt = timeToLive == null ? null : now.plus(timeToLive);
        synchronized (table.fileLock()) {
            if (table.isClosed()) {
                throw new IllegalStateException("Table " + table + " is table.isClosed()");
            }
            return new SnapshotFiles(files)
                    .create(table, tag, table.manifest().files(), now, expiresAt);
        }
    }

    /// Under `table.fileLock()`: the same of these files, some of which may not be the table's yet.
    public void beforeRemoval(String prefix, List<SSTable> of) throws IOException {
        Instant now = table.engine().now();
        SnapshotFiles snapshots = new SnapshotFiles(files);
        long millis = now.toEpochMilli();
        String tag = "%s-%d-%s".formatted(prefix, millis, table.name().table());
        while (snapshots.exists(table, tag)) { // two within a millisecond
            millis++;
            tag = "%s-%d-%s".formatted(prefix, millis, table.name().table());
        }
        List<ManifestFile> linked = of.stream().map(SSTable::file).toList();
        Duration timeToLive = table.settings().backup().removedTimeToLive();
        Instant expiresAt = timeToLive.isZero() ? null : now.plus(timeToLive);
        var _ = snapshots.create(table, tag, linked, now, expiresAt);
        table.engine().snapshots().noteNew();
    }

    /// Gives a file that has brought new data a second name in `backups`, if that is wanted.
    public void backUp(SSTable fresh) {
        if (!table.engine().isBackingUp() || !table.settings().backup().incremental()) {
            return;
        }
        Path to = table.directory().resolve(OrphanFiles.BACKUPS);
        try {
            files.createDirectories(to);
            files.link(fresh.path(), to.resolve(fresh.file().fileName()));
            files.forceDirectory(to);
        } catch (IOException e) {
            table.engine().listener().onBackupFailure(table, fresh.path(), e);
        }
    }
}
