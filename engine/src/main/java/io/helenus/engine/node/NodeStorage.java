package io.helenus.engine.node;

import io.helenus.commitlog.CommitLog;
import io.helenus.commitlog.CommitLogEnvironment;
import io.helenus.commitlog.LogAgent;
import io.helenus.commitlog.LogAgentRunner;
import io.helenus.commitlog.ReplayOptions;
import io.helenus.commitlog.ReplayReport;
import io.helenus.engine.archive.ArchiveDirectory;
import io.helenus.engine.clock.ClockGuard;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.coordinator.Coordinator;
import io.helenus.engine.coordinator.request.CoordinatorEnvironment;
import io.helenus.engine.fairness.ServiceLevelScheduler;
import io.helenus.engine.messaging.Timer;
import io.helenus.engine.node.backup.NodeArchive;
import io.helenus.engine.node.backup.NodeLocation;
import io.helenus.engine.node.log.ReplayLog;
import io.helenus.engine.placement.ClusterEpochs;
import io.helenus.engine.placement.ClusterReplicas;
import io.helenus.engine.placement.ReplicatedTable;
import io.helenus.engine.replica.HintSink;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.StorageEnvironment;
import io.helenus.engine.storage.StorageListener;
import io.helenus.engine.storage.StorageOptions;
import io.helenus.engine.storage.files.ReadTurns;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.sstable.cache.BlockCache;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The node's storage: its tables with their memory, and the commit log with the two threads that look
/// after it. The tables are opened between [#open] and [#replay]. Of the thread that starts the node.
final class NodeStorage {
    /// Where the tables are, in the data directory.
    static final String DIRECTORY = "data";

    private static final Logger LOG = LoggerFactory.getLogger(NodeStorage.class);
    private static final int REPLAY_LANES_MAX = 8; // one thread reads the log for all of them
    private static final long DRAIN_SECONDS = 30;

    /// Of the block cache: what scans have besides.
    private static final int SCAN_SHARE = 8;

    private static final long SCAN_BYTES_MIN = 1 << 20;

    private final NodeOptions options;
    private final NodeFiles files;
    private final NodeThreads threads;
    private final NodeParts parts;
    private final LongSupplier nanoTime;
    private final LongSupplier wallMicros;
    private final RandomGenerator random;
    private final StorageEngine engine;

    private NodeStorage(
            NodeOptions options,
            NodeFiles files,
            NodeThreads threads,
            NodeParts parts,
            LongSupplier nanoTime,
            LongSupplier wallMicros,
            RandomGenerator random,
            StorageEngine engine) {
        this.options = options;
        this.files = files;
        this.threads = threads;
        this.parts = parts;
        this.nanoTime = nanoTime;
        this.wallMicros = wallMicros;
        this.random = random;
        this.engine = engine;
    }

    /// Without any table yet.
    static NodeStorage open(
            NodeOptions options,
            NodeFiles files,
            NodeThreads threads,
            NodeParts parts,
            LongSupplier nanoTime,
            LongSupplier wallMicros,
            RandomGenerator random,
            StorageListener events) {
        // Housekeeping takes about a microsecond for each new block; another thread would cost
        // more.
        BlockCache cache = new BlockCache(options.blockCacheBytes(), Runnable::run);
        StorageFiles inTurns =
                files.cold() == null // whose layer has the turns below it
                        ? ReadTurns.of(files.storage(), options.readerThreads())
                        : files.storage();
        StorageEngine engine =
                new StorageEngine(
                        new StorageOptions(
                                options.dataDirectory().resolve(DIRECTORY),
                                options.memtableBytes(),
                                Math.max(SCAN_BYTES_MIN, options.blockCacheBytes() / SCAN_SHARE)),
                        new StorageEnvironment(
                                inTurns, nanoTime, wallMicros, threads.storage(), random, events),
                        cache);
        engine.setBackingUp(options.operations().incrementalBackups());
        return new NodeStorage(
                options,
                files,
                threads,
                parts,
                nanoTime,
                wallMicros,
                random,
                parts.add("storage", engine));
    }

    StorageEngine engine() {
        return engine;
    }

    /// The way of requests to it.
    ///
    /// @param self where other nodes reach this one
    /// @param hostId of this node
    /// @param timer of the threads that serve requests
    Coordinator coordinator(
            InetSocketAddress self,
            UUID hostId,
            ClockGuard clock,
            Timer timer,
            ClusterReplicas replicas,
            Function<UUID, @Nullable ReplicatedTable> tables,
            ClusterEpochs epochs,
            HintSink missed,
            ServiceLevelScheduler scheduler) {
        return new Coordinator(
                engine,
                new CoordinatorEnvironment(
                        self,
                        hostId,
                        clock,
                        nanoTime,
                        timer,
                        new Random(random.nextLong()),
                        replicas,
                        tables,
                        epochs,
                        missed,
                        options.cluster().timeouts(),
                        threads.requests().orElse(threads.queuedWrites()),
                        scheduler.replicaReads(
                                threads.readers(),
                                NodeThreads.virtualThreadPerTask("helenus-replica-read")),
                        scheduler));
    }

    /// Before the schema service listens to the cluster.
    ///
    /// @return null if the node does not archive
    @Nullable NodeArchive openArchive(ClusterMetadata cluster) throws IOException {
        Path directory = options.dataDirectory().resolve(ArchiveDirectory.NAME);
        NodeLocation location = files.location();
        if (location != null && location.settings().archive().retention().isPositive()) {
            return new NodeArchive(
                    location, engine, cluster, directory, NodeThreads.timer(threads.ticks()));
        }
        if (files.storage().exists(directory)) {
            ArchiveDirectory.discard(files.storage(), directory);
        }
        return null;
    }

    /// Opens the commit log and applies what it holds. Takes writes from then on.
    void replay(@Nullable NodeArchive archive) throws IOException {
        CommitLog log =
                CommitLog.open(
                        options.commitLog().withStartAfter(engine.highestFlushedPosition()),
                        new CommitLogEnvironment(
                                files.log(), nanoTime, wallMicros, engine.logListener()));
        parts.add("commit log", log);
        if (archive != null) {
            archive.attach(log);
        }
        run("commit log sync", log.syncAgent(), "helenus-commitlog-sync");
        run("commit log preparation", log.prepareAgent(), "helenus-commitlog-prepare");
        ReplayLog progress = new ReplayLog(nanoTime, LOG::info);
        ReplayOptions replay =
                new ReplayOptions(
                        options.ignoreCommitLogDamage()
                                ? ReplayOptions.OnDamage.IGNORE
                                : ReplayOptions.OnDamage.STOP,
                        progress);
        int processors = Runtime.getRuntime().availableProcessors();
        int lanes = Math.min(Math.min(processors, REPLAY_LANES_MAX), options.readerThreads());
        ReplayReport report = engine.start(log, replay, lanes, threads.readers());
        progress.report(report, engine.replayedMutations());
        if (archive != null) {
            parts.add("archive", archive).start();
        }
    }

    private void run(String part, LogAgent agent, String thread) {
        parts.add(part, LogAgentRunner.start(agent, nanoTime, NodeThreads.factory(thread)));
    }

    /// Also what an operator did not want logged shall survive an orderly end.
    void flushUnlogged() throws InterruptedException, ExecutionException, TimeoutException {
        engine.flushUnlogged().get(DRAIN_SECONDS, TimeUnit.SECONDS);
    }

    /// Of all tables' files.
    long fileBytes() {
        return engine.tables().stream()
                .flatMap(table -> table.sstables().stream())
                .mapToLong(SSTable::localBytes)
                .sum();
    }
}
