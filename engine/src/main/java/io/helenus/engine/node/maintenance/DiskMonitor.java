package io.helenus.engine.node.maintenance;

import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.config.Setting;
import io.helenus.engine.config.Settings;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.config.GuardrailSettings;
import java.io.IOException;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.node.service.NodeService;
import java.util.concurrent.TimeUnit;
import io.helenus.gossip.Endpoint;
import io.helenus.engine.cluster.disk.Disks;
import io.helenus.engine.util.background.Next;
import io.helenus.engine.cluster.disk.DiskMeter;
/// Measures the data disk every second, on the tick thread.
public final class DiskMonitor implements NodeService {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final BackgroundTasks tasks;
    private final DiskMeter meter;
    private final Disks disks;

    public DiskMonitor(NodeOptions options, StorageEngine storage, BackgroundTasks tasks) throws IOException {
        this.tasks = tasks;
        Settings settings = options.settings();
        meter = new DiskMeter(
                storage,
                options.dataDirectory(),
                GuardrailSettings.parse(settings.texts()).maxDiskBytes(),
                settings.get(Setting.DISK_PROTECTION_ENABLED));
        disks = new Disks(Endpoint.of(options.addressForNodes()), meter.measure());
    }

    public Disks disks() {
        return disks;
    }

    @Override
    public void prepare() {
        tasks.define("disk_usage", "Measuring the usage of the data disk")
                .retryWith(Backoff.fixed(INTERVAL_NANOS))
                .logFailures()
                .build(() -> {
                    disks.setLocal(meter.measure());
                    return Next.after(INTERVAL_NANOS);
                })
                .schedule(INTERVAL_NANOS);
    }
}
