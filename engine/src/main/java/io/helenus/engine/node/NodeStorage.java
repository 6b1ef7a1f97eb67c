package io.helenus.engine.node;

import io.helenus.engine.storage.metadatalog.MetadataFiles;
import io.helenus.engine.replication.counter.OwnShards;
import io.helenus.engine.replication.sync.RepairTopology;
import io.helenus.commitlog.CommitLog;
import io.helenus.commitlog.CommitLogEnvironment;
import io.helenus.commitlog.LogAgent;
import io.helenus.commitlog.LogAgentRunner;
import io.helenus.commitlog.ReplayOptions;
import io.helenus.commitlog.ReplayReport;
import io.helenus.engine.backup.archive.ArchiveDirectory;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.config.Setting;
import io.helenus.engine.node.backup.NodeArchive;
import io.helenus.engine.node.environment.NodeEnvironment;
import io.helenus.engine.node.environment.NodeFiles;
import io.helenus.engine.node.environment.NodeLocation;
import io.helenus.engine.node.log.ReplayLog;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.node.service.NodeParts;
import io.helenus.engine.node.threads.NodeThreads;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.StorageEnvironment;
import io.helenus.engine.storage.StorageListener;
import io.helenus.engine.storage.StorageOptions;
import io.helenus.engine.storage.files.DiskReadLimiter;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.sstable.cache.BlockCache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens the storage engine and the commit log with its two threads. The tables are opened between [#open] and
/// [#replay]. Used by the thread that starts the node.
final class NodeStorage {

    private static final Logger LOG = LoggerFactory.getLogger(NodeStorage.class);
    private static final int REPLAY_LANES_MAX = 8; // one thread reads the log for all of them
    private static final long DRAIN_SECONDS = 30;

    /// Of the block cache: what scans have besides.
    private static final int SCAN_SHARE = 8;

    private static final long SCAN_BYTES_MIN = 1 << 20;

    private final NodeOptions options;
    private final NodeEnvironment environment;
    private final NodeThreads threads;
    private final NodeParts parts;
    private final LongSupplier wallMicros;
    private final StorageEngine engine;

    private NodeStorage(
            NodeOptions options,
            NodeEnvironment environment,
            NodeThreads threads,
            NodeParts parts,
            LongSupplier wallMicros,
            StorageEngine engine) {
        this.options = options;
        this.environment = environment;
        this.threads = threads;
        this.parts = parts;
        this.wallMicros = wallMicros;
        this.engine = engine;
    }

    /// Without any table yet.
    static NodeStorage open(
            NodeOptions options,
            NodeEnvironment environment,
            NodeThreads threads,
            NodeParts parts,
            LongSupplier wallMicros,
            StorageListener events) {
        NodeFiles files = environment.files();
        BlockCache cache = new BlockCache(options.settings().blockCacheBytes());
        StorageFiles inTurns =
                files.cold() == null // whose layer has the turns below it
                        ? DiskReadLimiter.of(files.storage(), options.settings().concurrentReads())
                        : files.storage();
        StorageEngine engine =
                new StorageEngine(
                        new StorageOptions(
                                options.tablesDirectory(),
                                options.memtableBytes(),
                                Math.max(
                                        SCAN_BYTES_MIN,
                                        options.settings().blockCacheBytes() / SCAN_SHARE)),
                        new StorageEnvironment(
                                inTurns,
                                environment.nanoTime(),
                                wallMicros,
                                threads.storage(),
                                environment.random(),
                                events),
                        cache);
        engine.setBackingUp(options.settings().get(Setting.INCREMENTAL_BACKUPS));
        return new NodeStorage(
                options, environment, threads, parts, wallMicros, parts.add("storage", engine));
    }

    StorageEngine engine() {
        return engine;
    }

    /// Before the schema service listens to the cluster.
    ///
    /// @return null if the node does not archive
    @Nullable NodeArchive openArchive(ClusterMetadata cluster, BackgroundTasks tasks)
            throws IOException {
        Path directory = options.dataDirectory().resolve(ArchiveDirectory.NAME);
        NodeFiles files = environment.files();
        NodeLocation location = files.location();
        if (location != null && location.settings().archive().retention().isPositive()) {
            return new NodeArchive(
                    location,
                    engine,
                    cluster,
                    directory,
                    NodeThreads.timer(threads.ticks()),
                    tasks,
                    environment);
        }
        if (files.storage().exists(directory)) {
            ArchiveDirectory.discard(files.storage(), directory);
        }
        return null;
    }

    /// Call it before [#replay], so that a shutdown saves the shards after it has closed the commit log.
    OwnShards loadCounterShards(NodeMetadata metadata, MetadataFiles files) throws IOException {
        OwnShards shards = new OwnShards(files, environment.random());
        ClusterMetadata cluster = metadata.service();
        shards.load(
                engine,
                new RepairTopology(cluster::current, cluster.hostId()),
                metadata.restoreGuard().isRestored()
                        || options.settings().get(Setting.COMMITLOG_IGNORE_REPLAY_ERRORS));
        parts.add(
                "counter shards",
                () -> {
                    if (!parts.hasFailed()) {
                        shards.saveClean();
                    }
                });
        return shards;
    }

    /// Opens the commit log and applies what it holds. Takes writes from then on.
    void replay(@Nullable NodeArchive archive) throws IOException {
        LongSupplier nanoTime = environment.nanoTime();
        CommitLog log =
                CommitLog.open(
                        options.commitLog().withStartAfter(engine.highestFlushedPosition()),
                        new CommitLogEnvironment(
                                environment.files().log(),
                                nanoTime,
                                wallMicros,
                                engine.logListener()));
        parts.add("commit log", log);
        if (archive != null) {
            archive.attach(log);
        }
        run("commit log sync", log.syncAgent(), "helenus-commitlog-sync");
        run("commit log preparation", log.prepareAgent(), "helenus-commitlog-prepare");
        ReplayLog progress = new ReplayLog(nanoTime, LOG::info);
        ReplayOptions replay =
                new ReplayOptions(
                        options.settings().get(Setting.COMMITLOG_IGNORE_REPLAY_ERRORS)
                                ? ReplayOptions.OnDamage.IGNORE
                                : ReplayOptions.OnDamage.STOP,
                        progress);
        int processors = environment.processors();
        int lanes =
                Math.min(
                        Math.min(processors, REPLAY_LANES_MAX),
                        options.settings().concurrentReads());
        ReplayReport report = engine.start(log, replay, lanes, threads.readers());
        progress.report(report, engine.replayedMutations());
        if (archive != null) {
            parts.add("archive", archive).start();
        }
    }

    private void run(String part, LogAgent agent, String thread) {
        parts.add(
                part,
                LogAgentRunner.start(agent, environment.nanoTime(), NodeThreads.factory(thread)));
    }

    /// Also what an operator did not want logged shall survive an orderly end.
    void flushUnlogged() throws InterruptedException, ExecutionException, TimeoutException {
        engine.flushUnlogged().get(DRAIN_SECONDS, TimeUnit.SECONDS);
    }
}
