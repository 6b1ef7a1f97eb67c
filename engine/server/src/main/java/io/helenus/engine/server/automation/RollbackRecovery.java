package io.helenus.engine.server.automation;

import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.cluster.lineage.LostWrites;
import io.helenus.engine.cluster.lineage.RollbackDetector;
import io.helenus.engine.cluster.lineage.UnsyncedWrites;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.RestoreGuard;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.maintenance.healing.RollbackCatchUp;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.replication.counter.OwnShards;
import io.helenus.engine.replication.replica.RecoveryGate;
import io.helenus.engine.server.NodeComponents;
import io.helenus.engine.server.NodeService;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.coverage.Cause;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import io.helenus.engine.util.threads.ExecutorFactory;
import io.helenus.gossip.Endpoint;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Wires the detection of a rolled-back data directory, or of lost unsynced writes, to the catch-up from the other replicas;
/// see [io.helenus.engine.cluster.lineage]. The detector runs on the thread `helenus-lineage`, which a node without peers never starts.
public final class RollbackRecovery implements NodeService, GossipListener {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackRecovery.class);
    private static final long PEERS_MILLIS = 1_000;
    private static final long CATCH_UP_MILLIS = 10_000;
    private static final long END_SECONDS = 10;

    /// Gossip may need this long to find all live replicas.
    private static final long DISCOVERY_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final NodeComponents node;
    private final OwnShards shards;
    private final UnsyncedWrites unsynced;
    private final RestoreGuard votes;
    private final Supplier<@Nullable Transfers> transfers;
    private final RecoveryGate gate;
    private final ScheduledExecutorService owner;
    private final RollbackDetector detector;
    private final BackgroundTask task;
    private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
    private volatile @Nullable RollbackCatchUp catchUp;
    private volatile boolean isInCluster;
    private volatile boolean isChecked;
    private volatile long enteredNanos;

    public RollbackRecovery(
            NodeComponents node,
            OwnShards shards,
            UnsyncedWrites unsynced,
            RestoreGuard votes,
            Supplier<@Nullable Transfers> transfers)
            throws IOException {
        this.node = node;
        this.shards = shards;
        this.unsynced = unsynced;
        this.votes = votes;
        this.transfers = transfers;
        gate = node.replication().recoveryGate;
        owner = node.executors().scheduler("helenus-lineage");
        detector =
                new RollbackDetector(
                        new RollbackDetector.Environment(
                                node.cluster(),
                                node.isUp(),
                                owner,
                                Timer.on(owner),
                                () -> node.storage().logPosition() + node.cluster().epoch()),
                        node.metadataFiles(),
                        node.random(),
                        new Findings(),
                        node.messenger());
        task =
                node.tasks()
                        .define(
                                "rollback_catch_up",
                                "Catching up after a rollback or the loss of unsynced writes")
                        .runOn(work ->
                                Objects.requireNonNull(transfers.get())
                                        .environment()
                                        .workers()
                                        .execute(work))
                        .retryWith(Backoff.ofMillis(200, 5_000))
                        .build(this::runCatchUp);
        node.messenger().onStart(this::closeGate);
    }

    @Override
    public void prepare() {
        LostWrites lost = unsynced.lost();
        if (votes.wasMarked() && !detector.peers().isEmpty()) {
            unsynced.restored();
        }
        if (lost.isEmpty()) {
            return;
        }
        boolean hasSources = !detector.peers().isEmpty();
        LOG.warn(
                "This node did not shut down cleanly, and may have lost acknowledged writes {}. {} (see manual/cql/consistency.md)",
                lost.isAll()
                        ? "that were not synced yet (commitlog_sync: periodic, the default up to release 1.3)"
                        : "of the keyspaces %s, which had durable_writes = false"
                                .formatted(lost.keyspaces()),
                hasSources
                        ? "It copies them from the other replicas"
                        : "If it has other replicas, run 'nodetool repair'");
        if (!hasSources) {
            unsynced.caughtUp();
        }
    }

    /// Keeps the replica out of quorums until the peers have confirmed its data directory.
    private void closeGate() {
        node.health().watch(Impairment.ROLLED_BACK, () -> catchUp != null);
        if (detector.isRolledBack()) {
            beginCatchUp();
        } else if (!detector.peers().isEmpty()) {
            if (unsynced.lost().isEmpty()) {
                gate.close(_ -> Cause.UNCONFIRMED);
            } else {
                beginCatchUpAfterCrash();
            }
            gate.holdIncrements(!isInCluster);
        }
    }

    @Override
    public void messagingStarted() {
        detector.begin();
    }

    /// Waits briefly for the peers' checkpoints, and for a catch-up, so that a short one is over before clients connect.
    /// Called by the starting thread, once the node has found its cluster.
    public void awaitPeers() {
        enteredNanos = node.nanoTime().getAsLong();
        isInCluster = true;
        await(detector.announce(), PEERS_MILLIS);
        gate.holdIncrements(false);
        if (node.messenger().isStarted()) {
            // Not on the owner, which may be waiting for the disk.
            openUnlessRolledBack();
        }
        RollbackCatchUp running = catchUp;
        if (running != null) {
            task.wake();
            // After a crash, reads only need to know the live replicas, which they prefer.
            await(
                    caughtUp,
                    running.isRollback()
                            ? CATCH_UP_MILLIS
                            : TimeUnit.NANOSECONDS.toMillis(DISCOVERY_NANOS));
        }
    }

    private static void await(CompletableFuture<Void> event, long millis) {
        try {
            event.get(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("The rollback check continues in the background", e);
        }
    }

    @Override
    public void up(Endpoint endpoint) {
        detector.onPeerUp();
        resumeCatchUp();
    }

    private void resumeCatchUp() {
        if (isInCluster && catchUp != null) {
            task.wake();
        }
    }

    private synchronized void openUnlessRolledBack() {
        isChecked = true;
        if (catchUp == null) {
            gate.open();
        }
    }

    private synchronized void beginCatchUp() {
        RollbackCatchUp begun =
                RollbackCatchUp.afterRollback(Objects.requireNonNull(transfers.get()));
        catchUp = begun;
        gate.close(table -> begun.isComplete(table) ? null : cause(begun, table));
        resumeCatchUp();
    }

    private synchronized void beginCatchUpAfterCrash() {
        RollbackCatchUp begun =
                RollbackCatchUp.afterCrash(
                        Objects.requireNonNull(transfers.get()), unsynced.lost());
        catchUp = begun;
        long begunNanos = node.nanoTime().getAsLong();
        gate.close(table -> causeAfterCrash(begun, table, begunNanos));
    }

    /// Reads are held back until gossip has told the coordinators to prefer other replicas.
    private @Nullable Cause causeAfterCrash(RollbackCatchUp running, UUID table, long begunNanos) {
        if (isChecked && running.isComplete(table)) {
            return null;
        }
        if (!isChecked || node.nanoTime().getAsLong() - begunNanos < DISCOVERY_NANOS) {
            return Cause.UNCONFIRMED;
        }
        return running.isWaiting(table) ? Cause.LOST_WRITES_DEGRADED : Cause.LOST_WRITES;
    }

    private boolean hasFoundPeers() {
        return isInCluster && node.nanoTime().getAsLong() - enteredNanos > DISCOVERY_NANOS;
    }

    private Cause cause(RollbackCatchUp running, UUID table) {
        boolean isDegraded =
                hasFoundPeers() && (running.isWaiting(table) || detector.isPeerRolledBack());
        return isDegraded ? Cause.ROLLED_BACK_DEGRADED : Cause.ROLLED_BACK;
    }

    private Next runCatchUp() {
        RollbackCatchUp running = catchUp;
        if (running == null) {
            return Next.IDLE;
        }
        if (!running.run(hasFoundPeers())) {
            return Next.failed(running.obstacle());
        }
        Callbacks.executeUnlessClosed(owner, () -> finish(running));
        return Next.IDLE;
    }

    private void finish(RollbackCatchUp ended) {
        if (ended.equals(catchUp)) {
            if (ended.isRollback()) {
                detector.caughtUp();
            }
            unsynced.caughtUp();
            catchUp = null;
            if (ended.isRollback() || isChecked) {
                gate.open();
            }
            LOG.info("This node has caught up after {}", ended.event());
            caughtUp.complete(null);
        }
    }

    private final class Findings implements RollbackDetector.Listener {
        @Override
        public void checked() {
            openUnlessRolledBack();
        }

        @Override
        public void confirmed() {
            shards.confirm();
        }

        @Override
        public void rolledBack() throws IOException {
            shards.abandon();
            beginCatchUp();
            votes.rolledBack();
            for (TableStore table : node.storage().tables()) {
                table.verification().lapse();
            }
        }
    }

    @Override
    public List<String> notices() {
        RollbackCatchUp running = catchUp;
        return running == null
                ? List.of()
                : List.of(
                        "This node is catching up after "
                                + running.event()
                                + (running.obstacle().isEmpty()
                                        ? ""
                                        : "; it last had to wait because of "
                                                + running.obstacle()));
    }

    @Override
    public void stop() {
        task.stop();
        await(detector.announce(), PEERS_MILLIS);
    }

    @Override
    public void close() {
        task.stop();
        if (node.messenger().isStarted()) {
            Callbacks.executeUnlessClosed(owner, detector::flush);
        }
        owner.shutdown();
        ExecutorFactory.awaitEnd(owner, END_SECONDS);
    }
}
