package io.helenus.engine.restore;

import io.helenus.engine.archive.read.ArchivePart;
import io.helenus.engine.archive.read.NotRestorableException;
import io.helenus.engine.archive.read.RestorePoint;
import io.helenus.engine.backup.objects.DamagedObjectException;
import io.helenus.engine.coordinator.ChangeEvents;
import io.helenus.engine.coordinator.Coordinator;
import io.helenus.engine.coordinator.write.ImportWriter;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.metrics.LogText;
import io.helenus.engine.objectstore.ObjectNotFoundException;
import io.helenus.engine.objectstore.ObjectStoreException;
import io.helenus.engine.placement.ReplicaNode;
import io.helenus.engine.placement.ReplicatedTable;
import io.helenus.engine.query.SchemaAuthority.Author;
import io.helenus.engine.repair.ReplicaSyncException;
import io.helenus.engine.repair.SyncSession;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.TableRestore;
import io.helenus.engine.schema.TableRestore.Checkpoint;
import io.helenus.engine.schema.TableRestore.Status;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.ddl.DdlPlan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the archived rows into one table that is being restored, and commits the result. One thread runs it; any
/// thread may call [#progress] and [#stop].
final class RestoreJob {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreJob.class);
    private static final Duration CHECKPOINT_INTERVAL = Duration.ofMinutes(1);
    private static final Duration RETRY_PAUSE_MIN = Duration.ofMillis(250);
    private static final Duration RETRY_PAUSE_MAX = Duration.ofSeconds(5);
    private static final Duration RETRY_LIMIT = Duration.ofMinutes(15);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int MESSAGE_CHARS_MAX = 2_000;
    private static final Author NODE = new Author(null, _ -> {});

    private final RestoreEnvironment environment;
    private final TableSchema table;
    private final Path scratch;
    private final Waiter waiter;

    /// The last committed state, with the warnings since.
    private TableRestore state;

    private volatile TableRestore progress;

    RestoreJob(RestoreEnvironment environment, TableSchema table, Path scratch) {
        this.environment = environment;
        this.table = table;
        this.scratch = scratch;
        waiter = new Waiter(environment::nanoTime);
        state =
                Objects.requireNonNull(table.restore())
                        .withCoordinator(environment.metadata().hostId());
        progress = state;
    }

    /// The state with the parts written since the last checkpoint, or with the error that is being retried.
    TableRestore progress() {
        return progress;
    }

    /// Ends the job soon, and leaves its committed state as it is.
    void stop() {
        waiter.stop();
    }

    /// Returns when the result is committed or the job is stopped.
    void run() {
        try {
            waiter.requireRunning();
            LOG.info(
                    "Restoring table {} from {} as of {}; {} of {} bytes are done",
                    table,
                    state.source().name(),
                    state.source().moment(),
                    state.checkpoint().bytes(),
                    state.checkpoint().totalBytes());
            commitResult(copyWithRetries());
        } catch (CancellationException _) {
            LOG.info("The restore of table {} has stopped on this node", table);
        }
    }

    /// @return the state to commit, completed or failed
    private TableRestore copyWithRetries() {
        Checkpoint failingAt = null;
        long failingSince = 0;
        while (true) {
            try {
                return copy();
            } catch (CancellationException e) {
                throw e;
            } catch (IOException | NotRestorableException | ReplicaSyncException | CqlException e) {
                waiter.requireRunning();
                if (!isTransient(e)) {
                    return failed(String.valueOf(e.getMessage()));
                }
                if (!state.checkpoint().equals(failingAt)) {
                    failingAt = state.checkpoint();
                    failingSince = environment.nanoTime();
                }
                long failingNanos = environment.nanoTime() - failingSince;
                if (failingNanos > RETRY_LIMIT.toNanos()) {
                    return failed(
                            "No progress for %d min: %s"
                                    .formatted(RETRY_LIMIT.toMinutes(), e.getMessage()));
                }
                pauseAfter(e, failingNanos);
            } catch (RuntimeException e) {
                waiter.requireRunning();
                LOG.error("Unexpected error in the restore of table {}", table, e);
                return failed(e.toString());
            }
        }
    }

    private static boolean isTransient(Exception failure) {
        return switch (failure) {
            case ObjectNotFoundException _, DamagedObjectException _ -> false;
            case ObjectStoreException _,
                    TransientException _,
                    ReplicaSyncException _,
                    CqlException _ ->
                    true;
            default -> false;
        };
    }

    private void pauseAfter(Exception failure, long failingNanos) {
        String message = "Retrying: " + failure.getMessage();
        if (!message.equals(progress.message())) {
            LOG.warn(
                    "The restore of table {} is delayed and will be retried: {}",
                    table,
                    failure.getMessage());
        }
        progress = state.with(Status.RUNNING, state.checkpoint(), message);
        waiter.pause(
                Duration.ofNanos(
                        Math.clamp(
                                failingNanos,
                                RETRY_PAUSE_MIN.toNanos(),
                                RETRY_PAUSE_MAX.toNanos())));
    }

    private TableRestore failed(String cause) {
        return state.with(
                Status.FAILED, state.checkpoint(), LogText.line(cause, MESSAGE_CHARS_MAX));
    }

    /// Writes the parts after the last checkpoint.
    private TableRestore copy() throws IOException, NotRestorableException, ReplicaSyncException {
        TableRestore.Source source = state.source();
        RestorePoint point = resolve();
        Instant needed = source.moment().plus(point.lookAhead());
        if (point.lookAhead().isPositive() && state.startedAt().isBefore(needed)) {
            archiveThrough(needed);
            point = resolve();
        }
        if (!point.table().id().equals(source.id())) {
            return failed(
                    "The archive no longer has table %s with id %s"
                            .formatted(source.name(), source.id()));
        }
        point.warnings().forEach(this::warn);
        List<ArchivePart> parts = point.parts();
        environment.files().createDirectories(scratch);
        int done = partsDone(parts);
        while (true) {
            done = writeParts(parts, done);
            if (done == parts.size()) {
                recordLoad();
                return state.with(Status.COMPLETED, checkpoint(parts, done), state.message());
            }
            commit(state.with(Status.RUNNING, checkpoint(parts, done), state.message()));
        }
    }

    private RestorePoint resolve() throws IOException, NotRestorableException {
        TableRestore.Source source = state.source();
        return environment
                .requireArchive()
                .reader()
                .resolve(source.keyspace(), source.table(), source.moment());
    }

    /// A node with a slow clock could otherwise log a write before the moment that only a later restore would find.
    private void archiveThrough(Instant time) throws TransientException {
        Instant now = environment.now();
        if (now.isBefore(time)) {
            waiter.pause(Duration.between(now, time));
        }
        waiter.await(
                        environment.requireArchive().upload().apply(environment.now()),
                        "Archiving the latest writes",
                        TIMEOUT)
                .forEach(this::warn);
    }

    private void recordLoad() throws TransientException {
        try {
            new ChangeEvents(environment.coordinator()).recordLoad(table.id());
        } catch (IOException e) {
            throw new TransientException(String.valueOf(e.getMessage()), e);
        }
    }

    /// The list of parts changes when a node that was down uploads its commit log. The job then starts over.
    private int partsDone(List<ArchivePart> parts) {
        Checkpoint last = state.checkpoint();
        boolean isValid =
                last.parts() <= parts.size()
                        && checkpoint(parts, last.parts()).fingerprint().equals(last.fingerprint());
        return isValid ? last.parts() : 0;
    }

    /// Writes parts until the next checkpoint is due, and makes them durable on the live nodes.
    ///
    /// @return the index of the next part
    private int writeParts(List<ArchivePart> parts, int first)
            throws IOException, ReplicaSyncException {
        long begin = environment.nanoTime();
        SyncSession session = environment.coordinator().sync().begin(liveNodes());
        RowSender sender = newSender();
        Checkpoint at = checkpoint(parts, first);
        long bytes = at.bytes();
        int next = first;
        while (next < parts.size()
                && (next == first
                        || environment.nanoTime() - begin < CHECKPOINT_INTERVAL.toNanos())) {
            progress =
                    state.with(
                            Status.RUNNING,
                            new Checkpoint(next, at.fingerprint(), bytes, at.totalBytes()),
                            state.message());
            waiter.requireRunning();
            ArchivePart part = parts.get(next++);
            part.read(scratch, sender);
            bytes += part.bytes();
        }
        sender.drain();
        session.makeDurable();
        return next;
    }

    private List<UUID> liveNodes() {
        List<UUID> live = new ArrayList<>(List.of(environment.metadata().hostId()));
        for (ReplicaNode node : environment.coordinator().replicas().others()) {
            if (node.isUp()) {
                live.add(node.member().hostId());
            }
        }
        return live;
    }

    private RowSender newSender() throws IOException {
        Coordinator coordinator = environment.coordinator();
        ReplicatedTable stored = coordinator.environment().tables().apply(table.id());
        if (stored == null) {
            throw new IOException("Table %s is not open on this node".formatted(table));
        }
        return new RowSender(
                new ImportWriter(coordinator.replicaClient()),
                stored,
                new MutationRewriter(environment.schemas().current().epoch(), table.isCounter()),
                waiter,
                node ->
                        warn(
                                "Replica %s was down and gets its rows by hints or repair"
                                        .formatted(node)));
    }

    private void warn(String warning) {
        String known = state.message();
        if (!known.contains(warning) && known.length() < MESSAGE_CHARS_MAX) {
            state =
                    state.with(
                            state.status(),
                            state.checkpoint(),
                            known.isEmpty() ? warning : known + "; " + warning);
        }
    }

    /// The checkpoint after the first `count` parts.
    static Checkpoint checkpoint(List<ArchivePart> parts, int count) {
        List<ArchivePart> done = parts.subList(0, count);
        String names = done.stream().map(ArchivePart::name).collect(Collectors.joining("\n"));
        return new Checkpoint(
                count,
                UUID.nameUUIDFromBytes(names.getBytes(StandardCharsets.UTF_8)),
                done.stream().mapToLong(ArchivePart::bytes).sum(),
                parts.stream().mapToLong(ArchivePart::bytes).sum());
    }

    /// Retries without a limit: the metadata members may lack a majority.
    private void commitResult(TableRestore result) {
        if (result.status() == Status.FAILED) {
            LOG.error("The restore of table {} failed: {}", table, result.message());
        }
        while (true) {
            try {
                commit(result);
                LOG.info("The restore of table {} has ended as {}", table, result.status());
                return;
            } catch (IOException | CqlException e) {
                pauseAfter(e, RETRY_PAUSE_MAX.toNanos());
            }
        }
    }

    private void commit(TableRestore next) throws IOException {
        var _ =
                waiter.await(
                        environment
                                .schemas()
                                .apply((schema, _) -> update(schema, next), null, NODE),
                        "Committing the state of the restore",
                        TIMEOUT);
        state = next;
    }

    private DdlPlan update(Schema schema, TableRestore next) {
        TableSchema current = schema.table(table.id());
        return new DdlPlan(
                current != null && RestoreService.isRunning(current)
                        ? new SchemaTransformation.UpdateRestore(
                                table.keyspace(), table.name(), next)
                        : null,
                List.of());
    }
}
