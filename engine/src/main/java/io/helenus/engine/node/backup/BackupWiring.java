package io.helenus.engine.node.backup;

import io.helenus.engine.admin.AdminRoute;
import io.helenus.engine.backup.BackupEnvironment;
import io.helenus.engine.backup.BackupRepository;
import io.helenus.engine.backup.BackupRoutes;
import io.helenus.engine.backup.BackupSchedule;
import io.helenus.engine.backup.BackupService;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.config.Settings;
import io.helenus.engine.messaging.Messenger;
import io.helenus.engine.messaging.Timer;
import io.helenus.engine.metrics.registry.MetricRegistry;
import io.helenus.engine.node.NodeThreads;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.util.throttle.Throttle;
import io.helenus.gossip.Endpoint;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Gives a node's cluster backups their threads, clocks and schedule. Does nothing without `backup_location`.
public final class BackupWiring implements AutoCloseable {
    private static final long TICK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long END_SECONDS = 10;

    private final @Nullable Wired wired;
    private final Timer timer;
    private volatile boolean isClosed;

    private record Wired(
            BackupService service,
            Settings settings,
            ExecutorService workers,
            LocationMonitor monitor,
            Consumer<Messenger> peers) {}

    /// @param location null without `backup_location`
    /// @param archive null if the node does not archive
    /// @param isUp whether the failure detector considers another node up
    public BackupWiring(
            @Nullable NodeLocation location,
            @Nullable NodeArchive archive,
            ClusterMetadata cluster,
            StorageEngine storage,
            Predicate<Endpoint> isUp,
            Timer timer) {
        this.timer = timer;
        if (location == null) {
            wired = null;
            return;
        }
        Settings settings = location.settings();
        ExecutorService workers =
                Executors.newCachedThreadPool(NodeThreads.factory("helenus-backup"));
        BackupEnvironment environment =
                new BackupEnvironment(
                        new BackupRepository(location.objects()),
                        location.uploader(),
                        location.encryption(),
                        cluster,
                        storage,
                        archive == null ? newThrottle(location, timer) : archive.throttle(),
                        workers,
                        isUp,
                        System::nanoTime,
                        storage::wallMicros,
                        NodeLocation::sleep,
                        UUID::randomUUID);
        location.peers().attach(cluster);
        wired =
                new Wired(
                        new BackupService(environment),
                        settings,
                        workers,
                        new LocationMonitor(location, cluster, workers, timer),
                        messages -> location.peers().connect(messages, isUp, workers));
    }

    static Throttle newThrottle(NodeLocation location, Timer timer) {
        return new Throttle(
                location.settings().backupBytesPerSecond(), System::nanoTime, timer::sleep);
    }

    /// Registers the verbs.
    public void connect(Messenger messages) {
        if (wired != null) {
            wired.service().connect(messages);
            wired.peers().accept(messages);
        }
    }

    public List<AdminRoute> routes() {
        return new BackupRoutes(wired == null ? null : wired.service()).routes();
    }

    /// Registers the metrics and starts the schedule.
    public void start(MetricRegistry metrics) {
        if (wired == null) {
            return;
        }
        metrics.register(wired.service());
        metrics.register(wired.monitor()::collect);
        wired.monitor().start();
        Settings settings = wired.settings();
        if (settings.backupInterval().isPositive()) {
            repeat(wired.service().schedule(settings.backupInterval(), settings.backupRetention()));
        }
    }

    private void repeat(BackupSchedule schedule) {
        timer.after(
                TICK_NANOS,
                () -> {
                    if (!isClosed) {
                        repeat(schedule);
                        schedule.tick();
                    }
                });
    }

    /// Interrupts running backups; they can be resumed.
    @Override
    public void close() {
        isClosed = true;
        if (wired != null) {
            var _ = wired.workers().shutdownNow();
            NodeThreads.awaitEnd(wired.workers(), END_SECONDS);
        }
    }
}
