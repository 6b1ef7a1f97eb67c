package io.helenus.engine.node.backup;

import io.helenus.engine.admin.AdminRoute;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.coordinator.Coordinator;
import io.helenus.engine.messaging.Messenger;
import io.helenus.engine.node.NodeThreads;
import io.helenus.engine.query.restore.TableRestorer;
import io.helenus.engine.recovery.RecoveryRoutes;
import io.helenus.engine.recovery.SourceProbe;
import io.helenus.engine.restore.RestoreEnvironment;
import io.helenus.engine.restore.RestoreRows;
import io.helenus.engine.restore.RestoreService;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.schemaservice.SchemaService;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.gossip.Endpoint;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Wires restores into a node. It has no thread until a restore runs.
public final class NodeRestore implements AutoCloseable {
    private static final long CLOSE_SECONDS = 10;

    private final StorageFiles files;
    private final Path scratch;
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(NodeThreads.factory("helenus-restore"));
    private volatile @Nullable RestoreService service;
    private volatile @Nullable RecoveryRoutes recovery;

    public NodeRestore(StorageFiles files, Path dataDirectory) {
        this.files = files;
        scratch = dataDirectory.resolve("restore_downloads");
    }

    /// They are empty until [#open].
    public List<VirtualTable> virtualTables() {
        return new RestoreRows(() -> service).tables();
    }

    /// @param archive null if it is off
    public TableRestorer open(
            RestoreLocations locations,
            @Nullable NodeArchive archive,
            ClusterMetadata metadata,
            SchemaService schemas,
            Coordinator coordinator) {
        RestoreService opened =
                new RestoreService(
                        new RestoreEnvironment(
                                archive == null
                                        ? null
                                        : new RestoreEnvironment.Archive(
                                                archive.reader(),
                                                archive.clusterSync()::archiveNow),
                                locations,
                                metadata,
                                schemas,
                                coordinator,
                                files,
                                scratch,
                                threads),
                        locations.storage());
        service = opened;
        recovery =
                new RecoveryRoutes(
                        opened,
                        metadata,
                        new SourceProbe(opened, metadata, threads),
                        () ->
                                archive == null
                                        ? CompletableFuture.completedStage(List.of())
                                        : archive.clusterSync()
                                                .archiveNow(
                                                        Instant.ofEpochMilli(
                                                                locations.storage().wallMicros()
                                                                        / 1_000)),
                        threads);
        return opened;
    }

    /// After [#open].
    public RestoreService service() {
        return Objects.requireNonNull(service);
    }

    /// Registers the verbs; after [#open].
    public void connect(Messenger messenger, Predicate<Endpoint> isUp) {
        service().connect(messenger);
        Objects.requireNonNull(recovery).probe().connect(messenger, isUp);
    }

    /// After [#open].
    public List<AdminRoute> routes() {
        return Objects.requireNonNull(recovery).routes();
    }

    /// Resumes the restores that a restart has interrupted.
    public void begin() {
        service().begin();
    }

    @Override
    public void close() {
        service().stop();
        threads.shutdown();
        NodeThreads.awaitEnd(threads, CLOSE_SECONDS);
    }
}
