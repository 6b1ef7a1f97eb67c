package io.helenus.engine.restore;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.query.SchemaAuthority.Applied;
import io.helenus.engine.query.restore.RestoreStatement;
import io.helenus.engine.query.restore.TableRestorer;
import io.helenus.engine.schema.TableRestore;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.files.StorageFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes `RESTORE TABLE` statements, and keeps a [RestoreJob] running for each restore in the schema that this node
/// coordinates. Any thread; nothing blocks, except [#begin].
public final class RestoreService implements TableRestorer {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreService.class);
    private static final int JOBS_MAX = 2;
    private static final int STATEMENTS_MAX = 16;

    private final RestoreEnvironment environment;
    private final Waiter statementWaiter;
    private final Semaphore statements = new Semaphore(STATEMENTS_MAX);

    // Guarded by this. A job is in the map until its thread has finished with it.
    private final Map<UUID, RestoreJob> jobs = new LinkedHashMap<>();
    private boolean isStopped;

    public RestoreService(RestoreEnvironment environment) {
        this.environment = environment;
        statementWaiter = new Waiter(environment::nanoTime);
    }

    /// Resumes this node's restores. To be called once, when the node can reach its peers.
    public void begin() {
        delete(environment.scratch());
        environment.metadata().addListener((_, _) -> reconcile());
        reconcile();
    }

    /// Stops statements and jobs; their threads end soon. The restores resume when the node starts again.
    public synchronized void stop() {
        isStopped = true;
        statementWaiter.stop();
        jobs.values().forEach(RestoreJob::stop);
    }

    @Override
    public CompletionStage<Applied> start(RestoreStatement statement, Client client) {
        if (!statements.tryAcquire()) {
            return CompletableFuture.failedStage(
                    new CqlException(
                            ErrorCode.OVERLOADED,
                            "This node is already executing %d RESTORE TABLE statements"
                                    .formatted(STATEMENTS_MAX)));
        }
        RestoreStart start = new RestoreStart(environment, statement, client, statementWaiter);
        CompletableFuture<Applied> started;
        try {
            started = CompletableFuture.supplyAsync(() -> execute(start), environment.threads());
        } catch (RejectedExecutionException _) {
            started = CompletableFuture.failedFuture(shuttingDown());
        }
        return started.whenComplete((_, _) -> statements.release());
    }

    private static Applied execute(RestoreStart start) {
        try {
            return start.run();
        } catch (IOException e) {
            throw new CqlException(
                    ErrorCode.SERVER_ERROR, "RESTORE TABLE failed: " + e.getMessage());
        } catch (CancellationException _) {
            throw shuttingDown();
        }
    }

    private static CqlException shuttingDown() {
        return new CqlException(
                ErrorCode.SERVER_ERROR,
                "The node is shutting down; system_views.restores shows whether the restore has begun");
    }

    /// The state of a table's restore, which on its coordinator is newer than the last checkpoint.
    synchronized @Nullable TableRestore progress(TableSchema table) {
        RestoreJob job = jobs.get(table.id());
        return job != null && isRunning(table) ? job.progress() : table.restore();
    }

    RestoreEnvironment environment() {
        return environment;
    }

    static boolean isRunning(TableSchema table) {
        TableRestore restore = table.restore();
        return restore != null && restore.status() == TableRestore.Status.RUNNING;
    }

    /// Stops the jobs of dropped tables, and starts waiting jobs.
    private synchronized void reconcile() {
        ClusterState state = environment.metadata().current();
        if (isStopped || state == null) {
            return;
        }
        jobs.forEach((id, job) -> {
            if (state.schema().table(id) == null) {
                job.stop();
            }
        });
        environment.schemas().current().keyspaces().values().stream()
                .flatMap(keyspace -> keyspace.tables().values().stream())
                .filter(table -> isRunning(table) && isCoordinator(table, state))
                .forEach(this::startJob);
    }

    private boolean isCoordinator(TableSchema table, ClusterState state) {
        UUID coordinator = Objects.requireNonNull(table.restore()).coordinator();
        if (state.node(coordinator) == null) {
            coordinator = Collections.min(state.nodes().keySet());
        }
        return coordinator.equals(environment.metadata().hostId());
    }

    private void startJob(TableSchema table) {
        if (jobs.size() >= JOBS_MAX || jobs.containsKey(table.id())) {
            return;
        }
        Path scratch = environment.scratch().resolve(table.id().toString());
        RestoreJob job = new RestoreJob(environment, table, scratch);
        jobs.put(table.id(), job);
        environment
                .threads()
                .execute(() -> {
                    job.run();
                    delete(scratch);
                    ended(table.id());
                });
    }

    private synchronized void ended(UUID table) {
        jobs.remove(table);
        reconcile();
    }

    private void delete(Path path) {
        StorageFiles files = environment.files();
        try {
            if (files.isDirectory(path)) {
                files.list(path).forEach(this::delete);
            }
            files.delete(path);
        } catch (IOException e) {
            LOG.warn("The temporary file {} of a restore cannot be deleted", path, e);
        }
    }
}
