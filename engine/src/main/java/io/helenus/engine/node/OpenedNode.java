package io.helenus.engine.node;

import io.helenus.cql.CqlParser;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.encryption.EncryptionAtRest;
import io.helenus.engine.encryption.KeyUsage;
import io.helenus.engine.fairness.SchedulerEnvironment;
import io.helenus.engine.fairness.ServiceLevelScheduler;
import io.helenus.engine.fairness.SystemCpuLoad;
import io.helenus.engine.metadatalog.MetadataFiles;
import io.helenus.engine.metadatalog.MetadataLog;
import io.helenus.engine.node.backup.NodeArchive;
import io.helenus.engine.node.backup.NodeLocation;
import io.helenus.engine.node.log.StorageLog;
import io.helenus.engine.node.monitoring.NodeMonitoring;
import io.helenus.engine.node.tables.NodeVirtualTables;
import io.helenus.engine.query.FunctionDefinitions;
import io.helenus.engine.query.plan.ViewWhere;
import io.helenus.engine.query.value.TimeUuids;
import io.helenus.engine.schemaservice.SchemaService;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.files.NioStorageFiles;
import io.helenus.engine.topology.TableOwnership;
import io.helenus.engine.transport.EventSink;
import io.helenus.engine.udf.FunctionRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A node when all that is on disk has been read, and before anybody is served.
///
/// @param timestamps latest that this node has given
/// @param prepared statements of before
/// @param archive null if the node does not archive
record OpenedNode(
        NodeThreads threads,
        SecureRandom random,
        FailureGuard guard,
        StorageLog events,
        NodeStorage stored,
        NodeCompaction compacting,
        NodeMetadata agreed,
        NodeTimestamps timestamps,
        SavedStatements prepared,
        FunctionRuntime functions,
        SchemaService definitions,
        TimeUuids timeUuids,
        @Nullable NodeArchive archive,
        ServiceLevelScheduler scheduler) {
    private static final String FIRST_STATEMENT =
            "SELECT release_version FROM system.local WHERE key = 'local'";

    /// Reads what is on disk. What it opens is ended with the parts, also if it fails.
    ///
    /// @param publisher tells clients of changes
    static OpenedNode open(
            NodeOptions options,
            NodeFiles files,
            NodeParts parts,
            NodeLoops loops,
            NodeMonitoring monitoring,
            LongSupplier nanoTime,
            LongSupplier wallMicros,
            EventSink publisher)
            throws IOException {
        takeDirectories(options, files, parts);
        NodeThreads threads = parts.add("threads", NodeThreads.of(options, nanoTime));
        parts.add("event loops", loops);
        // The first statement costs 100 ms of class loading: spend them beside the start.
        threads.readers().execute(() -> CqlParser.parse(FIRST_STATEMENT));
        parts.add("metrics port", monitoring).listen();
        SecureRandom random = new SecureRandom();
        FailureGuard guard =
                new FailureGuard(
                        options.operations(),
                        List.of(options.dataDirectory(), options.commitLog().directory()),
                        NioStorageFiles::usable,
                        threads.storage());
        StorageLog events = new StorageLog(guard, nanoTime);
        NodeStorage stored =
                NodeStorage.open(
                        options, files, threads, parts, nanoTime, wallMicros, random, events);
        StorageEngine engine = stored.engine();
        guard.guard(engine);
        TimeUuids timeUuids = new TimeUuids(wallMicros, random);
        TableOwnership ownership = new TableOwnership();
        NodeCompaction compacting =
                new NodeCompaction(
                        options.operations().compaction(),
                        engine,
                        files.storage(),
                        threads.ticks(),
                        nanoTime,
                        wallMicros,
                        timeUuids,
                        ownership);
        NodeMetadata agreed =
                parts.add(
                        "metadata log",
                        NodeMetadata.open(
                                options,
                                files.metadata(),
                                NodeVirtualTables.systemViews(),
                                nanoTime,
                                random));
        ownership.follow(agreed.service(), compacting.compactions());
        compacting.follow(agreed.service());
        new DirectoryParts(options, files).requireKnown(agreed);
        MetadataFiles metadataFiles = files.metadata().in(metadataDirectory(options));
        NodeTimestamps timestamps =
                parts.add("latest timestamp", NodeTimestamps.open(metadataFiles, wallMicros));
        SavedStatements prepared =
                parts.add(
                        "prepared statements",
                        SavedStatements.open(metadataFiles, random, options.preparedMax()));
        FunctionRuntime functions = new FunctionRuntime(options.operations().functions(), nanoTime);
        NodeArchive archive = stored.openArchive(agreed.service());
        SchemaService definitions =
                SchemaService.open(
                        agreed,
                        new StoredTables(engine, compacting, options.operations()),
                        wallMicros,
                        timeUuids,
                        publisher,
                        options.operations().compaction().allowUnsafeExpiration(),
                        new FunctionDefinitions(
                                functions, timeUuids, options.operations().columnMasks()),
                        new ViewWhere(
                                options.operations().allowViews(),
                                wallMicros,
                                timeUuids,
                                functions));
        stored.replay(archive);
        guard.requireSound();
        definitions.afterReplay();
        parts.add("compaction", compacting).start(engine);
        return new OpenedNode(
                threads,
                random,
                guard,
                events,
                stored,
                compacting,
                agreed,
                timestamps,
                prepared,
                functions,
                definitions,
                timeUuids,
                archive,
                newScheduler(options, agreed, loops, threads, nanoTime));
    }

    private static ServiceLevelScheduler newScheduler(
            NodeOptions options,
            NodeMetadata agreed,
            NodeLoops loops,
            NodeThreads threads,
            LongSupplier nanoTime) {
        ClusterMetadata metadata = agreed.service();
        return new ServiceLevelScheduler(
                new SchedulerEnvironment(
                        metadata::roles,
                        nanoTime,
                        loops.timer(NodeThreads.timer(threads.ticks())),
                        new SystemCpuLoad(),
                        Runtime.getRuntime().availableProcessors(),
                        options.readerThreads()));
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
            Path log = metadataDirectory(options).resolve(MetadataLog.NAME);
            location.start(files.storage(), !files.storage().exists(log));
        }
        if (encryption != null && keyUsage != null) {
            parts.add("encryption", encryption).begin(keyUsage);
        }
        if (isElsewhere && !isThere) {
            parts.add("commit log directory", DataDirectory.open(logs));
        }
    }

    static Path metadataDirectory(NodeOptions options) {
        return options.dataDirectory().resolve(NodeMetadata.DIRECTORY);
    }
}
