package io.helenus.engine.cluster.disk;

import java.util.Collection;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.files.NioStorageFiles;
import java.io.IOException;
import io.helenus.engine.storage.lifecycle.TableFile;
import java.nio.file.Path;
import io.helenus.engine.storage.TableStore;
/// Measures this node's data disk. One thread at a time measures; any thread may change the size limit.
public final class DiskMeter {
    /// A node with more tables sums its SSTables only at some of the measurements.
    private static final int TABLES_PER_MEASUREMENT = 500;

    private final StorageEngine storage;
    private final Path directory;
    private final boolean classifies;
    private volatile long maxBytes;
    private DiskLevel level = DiskLevel.NORMAL;
    private long dataBytes;
    private int measurementsUntilSum;

    /// @param maxBytes see [#setMaxBytes]
    /// @param classifies if false, the level is always [DiskLevel#NORMAL]
    public DiskMeter(StorageEngine storage, Path directory, long maxBytes, boolean classifies) {
        this.storage = storage;
        this.directory = directory;
        this.maxBytes = maxBytes;
        this.classifies = classifies;
    }

    /// @param bytes `data_disk_usage_max_disk_size`; negative for no limit
    public void setMaxBytes(long bytes) {
        maxBytes = bytes;
    }

    public DiskUsage measure() throws IOException {
        if (measurementsUntilSum-- == 0) {
            sumData();
        }
        long free = NioStorageFiles.usable(directory);
        long capacity = Math.max(Math.max(1, free), directory.toFile().getTotalSpace());
        long max = maxBytes;
        if (max > 0) {
            capacity = Math.min(capacity, max);
            free = Math.clamp(max - dataBytes, 0, free);
        }
        if (classifies) {
            level = level.next(capacity, free, dataBytes);
        }
        return new DiskUsage(capacity, free, dataBytes, level);
    }

    private void sumData() {
        Collection<TableStore> tables = storage.tables();
        measurementsUntilSum = tables.size() / TABLES_PER_MEASUREMENT;
        long sum = 0;
        for (TableStore table : tables) {
            for (TableFile file : table.tracker().view().sstables) {
                sum += file.localBytes();
            }
        }
        dataBytes = sum;
    }
}
