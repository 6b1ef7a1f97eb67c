package io.helenus.engine.node;

import io.helenus.engine.cluster.health.MetadataLag;
import io.helenus.engine.replication.counter.OwnShards;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.cluster.health.ReplicaHealth;
import io.helenus.cql.CqlParser;
import io.helenus.engine.cluster.clock.ClockGuard;
import io.helenus.engine.cluster.disk.DiskMeter;
import io.helenus.engine.cluster.disk.DiskUsage;
import io.helenus.engine.cluster.disk.Disks;
import io.helenus.engine.cluster.fairness.SchedulerEnvironment;
import io.helenus.engine.cluster.fairness.ServiceLevelScheduler;
import io.helenus.engine.cluster.fairness.SystemCpuLoad;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.config.Setting;
import io.helenus.engine.config.Settings;
import io.helenus.engine.maintenance.topology.TableOwnership;
import io.helenus.engine.node.backup.NodeArchive;
import io.helenus.engine.node.environment.NodeEnvironment;
import io.helenus.engine.node.environment.NodeFiles;
import io.helenus.engine.node.environment.NodeLocation;
import io.helenus.engine.node.log.StorageLog;
import io.helenus.engine.node.maintenance.DiskMonitor;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.node.service.FailureGuard;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.node.service.NodeParts;
import io.helenus.engine.node.tables.NodeCatalog;
import io.helenus.engine.node.tables.NodeVirtualTables;
import io.helenus.engine.node.threads.ExecutorFactory;
import io.helenus.engine.node.threads.NodeLoops;
import io.helenus.engine.node.threads.NodeThreads;
import io.helenus.engine.query.plan.ViewWhere;
import io.helenus.engine.query.processor.FunctionDefinitions;
import io.helenus.engine.query.value.TimeUuids;
import io.helenus.engine.replication.Coordinator;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.server.schema.SchemaService;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.encryption.EncryptionAtRest;
import io.helenus.engine.storage.encryption.KeyUsage;
import io.helenus.engine.storage.files.NioStorageFiles;
import io.helenus.engine.storage.metadatalog.MetadataFiles;
import io.helenus.engine.storage.metadatalog.MetadataLog;
import io.helenus.engine.udf.FunctionRuntime;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.budget.RequestBudget;
import io.helenus.engine.util.metrics.registry.MetricRegistry;
import io.helenus.engine.util.throttle.LatencyPacer;
import io.helenus.gossip.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The first phase of a node's start: its metadata and tables are open and its commit log is replayed, but it serves no
/// requests yet.
///
/// @param metadataFiles the directory of the metadata log and of other small persistent state
/// @param timestamps the latest write timestamp that this node has issued
/// @param prepared the statements that were prepared before the restart
/// @param archive null if the node does not archive
record OpenedNode(
        NodeOptions options,
        NodeEnvironment environment,
        ClockGuard clock,
        NodeThreads threads,
        BackgroundTasks tasks,
        MetadataFiles metadataFiles,
        FailureGuard guard,
        StorageLog events,
        NodeStorage stored,
        NodeCompaction compacting,
        NodeMetadata agreed,
        NodeTimestamps timestamps,
        OwnShards counterShards,
        SavedStatements prepared,
        FunctionRuntime functions,
        SchemaService definitions,
        TimeUuids timeUuids,
        @Nullable NodeArchive archive,
        ServiceLevelScheduler scheduler) {
    private static final String FIRST_STATEMENT =
            "SELECT release_version FROM system.local WHERE key = 'local'";

    /// Reads the disk. What it opens is added to the parts, also if it fails.
    static OpenedNode open(
            NodeOptions options, NodeEnvironment environment, NodeParts parts, NodePorts ports)
            throws IOException {
        NodeFiles files = environment.files();
        LongSupplier nanoTime = environment.nanoTime();
        SecureRandom random = environment.random();
        ClockGuard clock = environment.newClockGuard();
        LongSupplier wallMicros = clock::micros;
        takeDirectories(options, files, parts);
        NodeThreads threads = openThreads(options, nanoTime, parts, ports);
        BackgroundTasks tasks = new BackgroundTasks(NodeThreads.timer(threads.ticks()), nanoTime);
        FailureGuard guard = newGuard(options, threads);
        StorageLog events = new StorageLog(guard, nanoTime);
        NodeStorage stored =
                NodeStorage.open(options, environment, threads, parts, wallMicros, events);
        StorageEngine engine = stored.engine();
        guard.guard(engine);
        TimeUuids timeUuids = new TimeUuids(wallMicros, random);
        TableOwnership ownership = new TableOwnership();
        NodeCompaction compacting =
                new NodeCompaction(
                        options.settings(),
                        environment,
                        engine,
                        threads.ticks(),
                        wallMicros,
                        timeUuids,
                        ownership);
        NodeMetadata agreed =
                NodeMetadata.open(options, environment, tasks, NodeVirtualTables.systemViews());
        parts.add("metadata log", agreed);
        ownership.follow(agreed.service(), compacting.compactions());
        compacting.follow(agreed.service());
        new DirectoryParts(options, files).requireKnown(agreed);
        MetadataFiles metadataFiles = files.metadata().in(options.metadataDirectory());
        NodeTimestamps timestamps =
                parts.add("latest timestamp", NodeTimestamps.open(metadataFiles, wallMicros));
        SavedStatements prepared =
                SavedStatements.open(
                        metadataFiles,
                        random,
                        options.settings().get(Setting.PREPARED_STATEMENTS_MAX));
        parts.add("prepared statements", prepared);
        Settings settings = options.settings();
        FunctionRuntime functions = new FunctionRuntime(settings.functionLimits(), nanoTime);
        NodeArchive archive = stored.openArchive(agreed.service(), tasks);
        SchemaService definitions =
                SchemaService.open(
                        agreed,
                        new StoredTables(
                                engine,
                                compacting,
                                settings,
                                new ShortageRetry(nanoTime, agreed::isShuttingDown)),
                        wallMicros,
                        timeUuids,
                        ports::publish,
                        settings.get(Setting.ALLOW_UNSAFE_AGGRESSIVE_SSTABLE_EXPIRATION),
                        new FunctionDefinitions(
                                functions,
                                timeUuids,
                                settings.get(Setting.DYNAMIC_DATA_MASKING_ENABLED)),
                        new ViewWhere(
                                settings.get(Setting.MATERIALIZED_VIEWS_ENABLED),
                                wallMicros,
                                timeUuids,
                                functions));
        OwnShards shards = stored.loadCounterShards(agreed, metadataFiles);
        stored.replay(archive);
        guard.requireSound();
        definitions.afterReplay();
        parts.add("compaction", compacting).start(engine);
        return new OpenedNode(
                options,
                environment,
                clock,
                threads,
                tasks,
                metadataFiles,
                guard,
                events,
                stored,
                compacting,
                agreed,
                timestamps,
                shards,
                prepared,
                functions,
                definitions,
                timeUuids,
                archive,
                newScheduler(options, environment, agreed, ports.loops(), threads));
    }

    /// Also opens the metrics port, so that the liveness probe succeeds during a long replay.
    private static NodeThreads openThreads(
            NodeOptions options, LongSupplier nanoTime, NodeParts parts, NodePorts ports)
            throws IOException {
        RequestBudget budget = options.transport().newBudget(nanoTime);
        NodeThreads threads =
                parts.add(
                        "threads",
                        new NodeThreads(
                                options.settings().concurrentReads(),
                                options.settings().get(Setting.CONCURRENT_READS_QUEUE),
                                budget));
        parts.add("event loops", ports.loops());
        // The first statement costs 100 ms of class loading: spend them beside the start.
        threads.readers().execute(() -> CqlParser.parse(FIRST_STATEMENT));
        parts.add("metrics port", ports.monitoring()).listen();
        return threads;
    }

    private static FailureGuard newGuard(NodeOptions options, NodeThreads threads) {
        return new FailureGuard(
                options.settings(),
                options.death(),
                List.of(options.dataDirectory(), options.commitLog().directory()),
                NioStorageFiles::usable,
                threads.storage());
    }

    /// Microseconds since 1970.
    LongSupplier wallMicros() {
        return clock::micros;
    }

    /// Runs its actions on the tick thread.
    Timer timer() {
        return NodeThreads.timer(threads.ticks());
    }

    NodeCatalog newCatalog(NodeReplicas replicas) {
        return new NodeCatalog(
                stored.engine(), replicas.replicas(), definitions::current, functions);
    }

    DiskMeter newDiskMeter() {
        return DiskMonitor.newMeter(options, stored.engine(), compacting.compactions());
    }

    /// Creates the coordinator, and the context of the node's services around it.
    NodeContext newContext(
            NodeLoops loops,
            NodeReplicas replicas,
            NodeCatalog catalog,
            NodeHints hints,
            DiskUsage disk,
            Predicate<Endpoint> isUp) {
        ExecutorFactory executors = environment.executors();
        CoordinatorEnvironment requests =
                new CoordinatorEnvironment(
                        options.addressForNodes(),
                        definitions.hostId(),
                        counterShards.selector(replicas.replicas()),
                        clock,
                        environment.nanoTime(),
                        loops.timer(timer()),
                        new Random(environment.random().nextLong()),
                        replicas.replicas(),
                        catalog::stored,
                        replicas,
                        hints,
                        options.cluster().timeouts(),
                        threads.requests().orElse(threads.queuedWrites()),
                        scheduler.replicaReads(
                                threads.readers(),
                                executors.virtualThreadPerTask("helenus-replica-read")),
                        scheduler,
                        tasks);
        Endpoint self = Endpoint.of(options.addressForNodes());
        Disks disks = new Disks(self, disk);
        ReplicaHealth health = new ReplicaHealth(self, definitions.hostId(), isUp, disks);
        health.watch(Impairment.REJECTS_WRITES, () -> stored.engine().writeRefusal() != null);
        MetadataLag lag =
                new MetadataLag(agreed.service()::epoch, health::peerEpoch, environment.nanoTime());
        health.watch(
                Impairment.BEHIND,
                () ->
                        lag.isOverLimit()
                                || agreed.service().fence.isRaised()
                                || agreed.service().halted() != null);
        return new NodeContext(
                options.settings(),
                environment.nanoTime(),
                wallMicros(),
                environment.random(),
                timer(),
                tasks,
                executors,
                threads.storage(),
                metadataFiles,
                agreed.service(),
                definitions,
                stored.engine(),
                compacting.compactions(),
                compacting.coldOffload(),
                new Coordinator(stored.engine(), requests),
                hints.hints(),
                disks,
                health,
                new LatencyPacer(environment.nanoTime(), timer()::sleep),
                isUp);
    }

    /// Registers the metrics of the components of this phase, which are not services.
    void registerMetrics(MetricRegistry registry) {
        registry.register(events);
        if (archive != null) {
            registry.register(archive.archiver()::collect);
        }
        registry.register(scheduler::collect);
    }

    private static ServiceLevelScheduler newScheduler(
            NodeOptions options,
            NodeEnvironment environment,
            NodeMetadata agreed,
            NodeLoops loops,
            NodeThreads threads) {
        ClusterMetadata metadata = agreed.service();
        return new ServiceLevelScheduler(
                new SchedulerEnvironment(
                        metadata::roles,
                        environment.nanoTime(),
                        loops.timer(NodeThreads.timer(threads.ticks())),
                        new SystemCpuLoad(),
                        environment.processors(),
                        options.settings().concurrentReads()));
    }

    /// Which no other node may use meanwhile.
    private static void takeDirectories(NodeOptions options, NodeFiles files, NodeParts parts)
            throws IOException {
        if (files.cold() != null) {
            parts.add("cold storage reads", files.cold());
        }
        if (files.location() != null) {
            parts.add("object store", files.location());
        }
        Path directory = options.dataDirectory();
        Path logs = options.commitLog().directory();
        DataDirectory.requireNotWithinAnother(directory, directory);
        DataDirectory.requireNotWithinAnother(logs, directory);
        parts.add("data directory", DataDirectory.open(directory));
        boolean isElsewhere =
                !logs.toAbsolutePath().normalize().equals(directory.toAbsolutePath().normalize());
        boolean isThere = Files.exists(logs); // if not, it is not made for a start that fails
        if (isElsewhere && isThere) {
            parts.add("commit log directory", DataDirectory.open(logs));
        }
        EncryptionAtRest encryption = files.encryption();
        KeyUsage keyUsage = encryption == null ? null : encryption.requireKeys();
        new DirectoryParts(options, files).requireComplete();
        NodeLocation location = files.location();
        if (location != null) {
            Path log = options.metadataDirectory().resolve(MetadataLog.NAME);
            location.start(files.storage(), !files.storage().exists(log));
        }
        if (encryption != null && keyUsage != null) {
            parts.add("encryption", encryption).begin(keyUsage);
        }
        if (isElsewhere && !isThere) {
            parts.add("commit log directory", DataDirectory.open(logs));
        }
    }
}
