package io.helenus.engine.backup;

import io.helenus.engine.backup.PendingBackups.Cut;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.maintenance.load.Waiter;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.util.background.BackgroundTasks;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates, finds and deletes this cluster's backups of single tables, for the DynamoDB API. It checks no permissions. Any thread;
/// the methods that throw `IOException` block.
public final class TableBackups {
    private static final Logger LOG = LoggerFactory.getLogger(TableBackups.class);

    static final int RUNNING_MAX = 16;

    private static final int CACHED_MAX = 10_000;

    /// Below the default socket timeout of every AWS SDK.
    private static final Duration CUT_WAIT = Duration.ofSeconds(20);

    private final BackupEnvironment environment;
    private final BackupRepository repository;
    private final NodeBackups local;
    private final BackupMetrics metrics;
    private final PendingBackups pending;
    private final TableBackupRecovery recovery;
    private final Waiter waiter;
    private final TableBackupNames names;

    /// The backups that requests to this node are creating or deleting.
    private final Set<String> inProgress = new HashSet<>(); // guarded by itself

    /// For listings. A complete backup never changes, and its name is never used again.
    private final Map<TableBackupName, TableBackup> complete = new ConcurrentHashMap<>();

    TableBackups(
            BackupEnvironment environment,
            NodeBackups local,
            BackupMetrics metrics,
            BackgroundTasks tasks) {
        this.environment = environment;
        this.local = local;
        this.metrics = metrics;
        repository = environment.repository();
        pending = new PendingBackups(environment);
        names = new TableBackupNames(repository, environment.nanoTime());
        waiter = new Waiter(environment.nanoTime());
        recovery = new TableBackupRecovery(environment, local, this::isInProgress, tasks);
    }

    /// Makes the node look for unfinished backups soon, and finish them if their coordinator cannot.
    public void watch() {
        recovery.watch();
    }

    void partStarted(String backup) {
        recovery.watch(backup);
    }

    void stop() {
        recovery.stop();
        waiter.stop();
    }

    /// Returns when the nodes have pinned the table, so that later writes do not reach the backup, or after [#CUT_WAIT]. The
    /// upload continues in the background.
    ///
    /// @throws BackupException if too few replicas can take part; then there is no backup
    public TableBackup create(BackedUpTable table) throws IOException {
        ClusterState state = environment.cluster().state();
        Instant now = environment.now();
        UUID id = environment.ids().get();
        TableBackupName name = TableBackupName.of(table.name(), now, id);
        var header =
                new BackupHeader(
                        name.toString(), id, state.clusterId(), state.name(), now, false, table);
        var coordinator = new TableBackupCoordinator(environment, local, header);
        coordinator.requireLiveReplicas();

        CompletableFuture<Cut> cut = new CompletableFuture<>();
        begin(header.name());
        try {
            pending.write(header.name(), false, null);
            var _ = repository.begin(header);
            environment.workers().execute(() -> run(coordinator, cut));
        } catch (IOException | RuntimeException e) {
            end(header.name());
            throw e;
        }
        if (waiter.isDoneWithin(cut, CUT_WAIT) && cut.isCompletedExceptionally()) {
            boolean _ = repository.deleteHeader(header.name());
            throw new BackupException(
                    BackupException.describe(cut.exceptionNow()), cut.exceptionNow());
        }
        return new TableBackup(name, header, null);
    }

    private void run(TableBackupCoordinator coordinator, CompletableFuture<Cut> pinned) {
        BackupHeader header = coordinator.header();
        try {
            LOG.info("Starting backup {} in {}", header.name(), repository.location());
            Cut cut = coordinator.cut(header.startedAt());
            pinned.complete(cut);
            coordinator.upload(cut);
        } catch (IOException | RuntimeException e) {
            pinned.completeExceptionally(e);
            metrics.failed();
            LOG.error("Backup {} failed: {}", header.name(), BackupException.describe(e));
        } finally {
            end(header.name());
        }
    }

    /// See [TableBackupNames#open].
    public TableBackupNames.Cursor names(@Nullable String table, String afterId) {
        return names.open(table, afterId);
    }

    /// As [#find], but may return a complete backup that has just been deleted.
    public @Nullable TableBackup findListed(TableBackupName name) throws IOException {
        TableBackup known = complete.get(name);
        return known != null ? known : find(name);
    }

    /// Null if there is no such backup, or it is damaged or another cluster's.
    public @Nullable TableBackup find(TableBackupName name) throws IOException {
        BackupSummary found = repository.find(name.toString()).orElse(null);
        BackupHeader header = found == null ? null : found.header();
        if (found == null
                || found.damage() != null
                || header == null
                || header.table() == null
                || !header.clusterId().equals(environment.cluster().state().clusterId())) {
            return null;
        }
        TableBackup backup = new TableBackup(name, header, found.manifest());
        if (!backup.isComplete()) {
            recovery.ensureWatching();
        } else {
            if (complete.size() >= CACHED_MAX) {
                complete.clear(); // nothing else removes the backups that other nodes have deleted
            }
            complete.put(name, backup);
        }
        return backup;
    }

    /// An incomplete backup of the table; null if this node knows of none. The location is not read for other tables' backups.
    ///
    /// @param name of the table in the DynamoDB API
    public @Nullable TableBackup findIncomplete(TableSchema table, String name) throws IOException {
        for (String marked : recovery.marked()) {
            TableBackupName each = TableBackupName.parse(marked);
            TableBackup backup = each != null && each.mayBeOf(name) ? findListed(each) : null;
            if (backup != null && !backup.isComplete() && backup.header().covers(table.id())) {
                return backup;
            }
        }
        return null;
    }

    /// The schema and the roles when the table was pinned; null while the backup is incomplete.
    public @Nullable ClusterState stateOf(TableBackup backup) throws IOException {
        BackupManifest manifest = backup.manifest();
        return manifest == null
                ? null
                : repository.state(
                        new CompleteBackup(backup.header(), manifest), environment.encryption());
    }

    /// Deletes a backup. Its objects are freed in the background.
    ///
    /// @return false if the store protects it
    public boolean delete(TableBackup backup) throws IOException {
        String name = backup.header().name();
        begin(name);
        try {
            pending.write(name, true, null);
            boolean isDeleted = repository.deleteHeader(name);
            if (isDeleted) {
                complete.remove(backup.name());
                names.forget();
                LOG.info("Deleted backup {}", name);
            }
            return isDeleted;
        } finally {
            end(name);
        }
    }

    private void begin(String name) {
        synchronized (inProgress) {
            if (inProgress.size() >= RUNNING_MAX) {
                throw new CqlException(
                        ErrorCode.OVERLOADED,
                        "This node is creating or deleting %s backups, which is the limit"
                                .formatted(RUNNING_MAX));
            }
            inProgress.add(name);
        }
    }

    private void end(String name) {
        synchronized (inProgress) {
            inProgress.remove(name);
        }
        recovery.watch();
    }

    private boolean isInProgress(String name) {
        synchronized (inProgress) {
            return inProgress.contains(name);
        }
    }
}
