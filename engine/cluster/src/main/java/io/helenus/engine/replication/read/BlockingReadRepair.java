package io.helenus.engine.replication.read;

import io.helenus.engine.cluster.barrier.WritesInFlight;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.SlowReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.RequestDeadline;
import io.helenus.engine.replication.request.ResponseWaiter;
import io.helenus.engine.replication.request.SpeculativeRetryTimer;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Performs one read repair: writes the rows that a read found missing on some replicas, and waits for the
/// acknowledgements before the read returns. Runs on the thread of the read.
///
/// If a stale replica fails or is slow, the same mutations go to a *substitute*: a replica that was not read. No replica
/// substitutes twice, so every cell of the result ends up on as many replicas as the consistency level requires.
final class BlockingReadRepair implements SpeculativeRetryTimer.Retryable {
    private static final Logger LOG = LoggerFactory.getLogger(BlockingReadRepair.class);

    /// A replica is slow after this fraction of the time that its write may take.
    private static final int SLOW_DIVISOR = 10;

    private final ReplicaClient calls;
    private final ReplicatedTable table;
    private final ConsistencyLevel level;
    private final ResponseWaiter waiting;
    private final List<Share> shares = new ArrayList<>();
    private final List<ReplicaNode> substitutes = new ArrayList<>(); // unused, nearest first
    private final List<RepairRound.Failure> failures = new ArrayList<>();
    private int required; // shares
    private volatile boolean hasTimerFired;

    /// @param level of the read
    BlockingReadRepair(
            ReplicaClient calls,
            ReplicatedTable table,
            ConsistencyLevel level,
            ResponseWaiter waiting) {
        this.calls = calls;
        this.table = table;
        this.level = level;
        this.waiting = waiting;
    }

    /// Pending replicas get the rows too: they were not read, and may have streamed from a replica that lacked them.
    ///
    /// @param responded the replicas whose responses were merged
    void repair(
            List<ReplicaDiff.Missing> missing, ReplicaSet replicas, List<ReplicaNode> responded) {
        WritesInFlight.Ticket ticket = calls.admission().writesInFlight().begin();
        try {
            addShares(missing, replicas, responded);
            addNewReplicas(missing, replicas);
            shares.forEach(Share::begin);
            awaitShares();
        } finally {
            ticket.end();
        }
        if (stored() < required) {
            throw notRepaired();
        }
    }

    private void addShares(
            List<ReplicaDiff.Missing> missing, ReplicaSet replicas, List<ReplicaNode> responded) {
        required = Math.min(responded.size(), table.replicas().required(level));
        for (ReplicaNode replica : responded) {
            List<ReplicaDiff.Missing> own =
                    missing.stream().filter(each -> each.replica().equals(replica)).toList();
            shares.add(new Share(replica, own));
        }
        for (ReplicaNode pending : replicas.alivePending()) {
            shares.add(new Share(pending, missing));
            required += pending.countsFor(level) ? 1 : 0;
        }
        for (int i = 0; i < replicas.size(); i++) {
            if (!responded.contains(replicas.get(i)) && replicas.get(i).countsFor(level)) {
                substitutes.add(replicas.get(i));
            }
        }
    }

    /// Adds the nodes that have become replicas since the read began. The write barrier has not waited for the read.
    private void addNewReplicas(List<ReplicaDiff.Missing> missing, ReplicaSet read) {
        if (table.replicas().lastEpochOf(read) == Long.MAX_VALUE) {
            return;
        }
        Map<ReplicaNode, List<ReplicaDiff.Missing>> added = new LinkedHashMap<>();
        for (ReplicaDiff.Missing each : missing) {
            ByteWriter mutation = each.mutation();
            int at = MutationReader.partitionOffset(mutation.array(), 0, mutation.length());
            ReplicaSet now = table.replicas().of(RowKeys.token(mutation.array(), at));
            for (int i = 0; i < now.writes(); i++) {
                ReplicaNode node = now.write(i);
                if (node.isUp()
                        && IntStream.range(0, read.writes())
                                .mapToObj(read::write)
                                .noneMatch(node::equals)) {
                    added.computeIfAbsent(node, _ -> new ArrayList<>()).add(each);
                }
            }
        }
        added.forEach((node, own) -> {
            shares.add(new Share(node, own));
            required += node.countsFor(level) ? 1 : 0;
        });
    }

    /// Waits for all shares while they are prompt, and after that only for as many as are required. A share whose replica
    /// is known to be slow is overdue at once.
    private void awaitShares() {
        SpeculativeRetryTimer timer = calls.lateAnswers();
        long overdueNanos = timer.nanoTime() + slowNanos();
        while (shares.stream().anyMatch(Share::isInFlight)) {
            long now = timer.nanoTime();
            boolean isOverdue = now - overdueNanos >= 0;
            boolean hasPrompt = false;
            for (Share share : shares) {
                if (share.isInFlight() && (isOverdue || share.awaitsSlowReplica(now))) {
                    share.substitute();
                } else {
                    hasPrompt |= share.isInFlight();
                }
            }
            if (!hasPrompt && stored() >= required) {
                return;
            }
            if (isOverdue) {
                overdueNanos = now + slowNanos();
            }
            awaitNews(now, Math.min(overdueNanos - now, SlowReplicas.INTERVAL_NANOS));
            shares.forEach(Share::advance);
        }
    }

    private void awaitNews(long nowNanos, long nanosMax) {
        hasTimerFired = false;
        SpeculativeRetryTimer.Watch watch = calls.lateAnswers().watch(this, nowNanos, nanosMax);
        try {
            waiting.await(() -> hasTimerFired || shares.stream().anyMatch(Share::hasNews));
        } finally {
            watch.end();
        }
    }

    private long slowNanos() {
        long nanos = calls.timeouts().write().toNanos();
        RequestDeadline deadline = RequestDeadline.current();
        long left = deadline == null ? nanos : deadline.nanosLeft();
        return (left > 0 ? Math.min(nanos, left) : nanos) / SLOW_DIVISOR;
    }

    @Override
    public void isLate() {
        hasTimerFired = true;
        waiting.wake();
    }

    private int stored() {
        int count = 0;
        for (Share share : shares) {
            count += share.isStored && share.replica.countsFor(level) ? 1 : 0;
        }
        return count;
    }

    /// What one replica lacks. It is stored once that replica or one of its substitutes has acknowledged all of it.
    private final class Share {
        private final ReplicaNode replica;
        private final List<ReplicaDiff.Missing> missing;
        private final List<RepairRound> rounds = new ArrayList<>(1); // in flight
        private ReplicaNode latestTarget;
        private boolean isStored;

        Share(ReplicaNode replica, List<ReplicaDiff.Missing> missing) {
            this.replica = replica;
            this.missing = missing;
            latestTarget = replica;
            isStored = missing.isEmpty();
        }

        void begin() {
            if (!isStored) {
                sendTo(replica);
            }
        }

        private void sendTo(ReplicaNode target) {
            List<ReplicaDiff.Missing> mutations =
                    missing.stream()
                            .map(each -> new ReplicaDiff.Missing(target, each.mutation()))
                            .toList();
            RepairRound round = new RepairRound(calls, table.id(), mutations, waiting);
            rounds.add(round);
            latestTarget = target;
            boolean _ = round.beginStep();
        }

        boolean isInFlight() {
            return !isStored && !rounds.isEmpty();
        }

        boolean awaitsSlowReplica(long nowNanos) {
            return calls.slowReplicas().isSlow(latestTarget, nowNanos);
        }

        boolean hasNews() {
            return !isStored && rounds.stream().anyMatch(RepairRound::isOver);
        }

        /// Continues the rounds whose step has ended.
        void advance() {
            for (RepairRound round : List.copyOf(rounds)) {
                if (isStored || !round.isOver()) {
                    continue;
                }
                if (round.hasFailed()) {
                    rounds.remove(round);
                    round.failures().forEach(BlockingReadRepair.this::noteFailure);
                    substitute();
                } else if (!round.beginStep()) {
                    isStored = true;
                }
            }
        }

        /// Sends the mutations to one more replica, if that is needed and there is one.
        void substitute() {
            if (isStored || !replica.countsFor(level) || stored() >= required) {
                return;
            }
            ReplicaNode next = nextSubstitute();
            if (next != null) {
                substitutes.remove(next);
                sendTo(next);
            }
        }

        private @Nullable ReplicaNode nextSubstitute() {
            boolean needsSameDatacenter =
                    level == ConsistencyLevel.EACH_QUORUM
                            && !table.replicas().byDatacenter().isEmpty();
            for (ReplicaNode each : substitutes) {
                if (each.isUp()
                        && (!needsSameDatacenter
                                || each.datacenter().equals(replica.datacenter()))) {
                    return each;
                }
            }
            return null;
        }
    }

    /// The replica stays stale, so reads avoid it for a while, as they do a slow one.
    private void noteFailure(RepairRound.Failure failure) {
        failures.add(failure);
        ReplicaNode replica = failure.replica();
        calls.slowReplicas()
                .recordRead(
                        replica, calls.timeouts().read().toNanos(), calls.lateAnswers().nanoTime());
        if (calls.mayLog(replica + " " + table.id())) {
            LOG.warn("Read repair of replica {} failed: it {}", replica, describe(failure));
        }
    }

    private String describe(RepairRound.Failure failure) {
        return "did not acknowledge the read repair of %s: %s"
                .formatted(table.store().name(), failure.reason());
    }

    /// A read failure if a replica gave a reason, else a read timeout.
    private CqlException notRepaired() {
        Map<ReplicaNode, RuntimeException> refusals = new LinkedHashMap<>();
        for (RepairRound.Failure each : failures) {
            if (each.isRefusal()) {
                refusals.put(each.replica(), new IllegalStateException("it " + describe(each)));
            }
        }
        return refusals.isEmpty()
                ? calls.failures().readTimeout(level, stored(), required)
                : calls.failures().readFailure(level, stored(), required, refusals);
    }
}
