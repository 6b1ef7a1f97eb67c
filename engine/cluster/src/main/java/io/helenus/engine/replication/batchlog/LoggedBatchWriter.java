package io.helenus.engine.replication.batchlog;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.SlowReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.replica.protocol.ReplicaFailedException;
import io.helenus.engine.replication.request.ClientErrors;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.SpeculativeRetryTimer;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.replication.write.MutationBatch;
import io.helenus.engine.replication.write.MutationGroup;
import io.helenus.engine.replication.write.ReplicatedWrites;
import io.helenus.engine.replication.write.WriteCompletion;
import io.helenus.engine.replication.write.WriteRound;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.gossip.Endpoint;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Coordinates a logged batch over several partitions: stores it in the [Batchlog] of other nodes, writes it, and
/// removes the entries. If this node dies in between, those nodes replay the batch. Any thread; nothing blocks.
public final class LoggedBatchWriter {
    /// A batchlog replica is replaced after this fraction of the write timeout, even if its peers are no faster.
    private static final int SLOW_DIVISOR = 4;

    private final ReplicaClient calls;
    private final Batchlog here;
    private final ClusterReplicas cluster;
    private final BatchIds ids;
    private final RandomGenerator random;

    /// @param here keeps what no other can
    /// @param random for any thread
    public LoggedBatchWriter(
            ReplicaClient calls,
            Batchlog here,
            ClusterReplicas cluster,
            BatchIds ids,
            RandomGenerator random) {
        this.calls = calls;
        this.here = here;
        this.cluster = cluster;
        this.ids = ids;
        this.random = random;
    }

    /// @param end notified if this returns false
    /// @return whether the batch is complete
    /// @throws CqlException.Unavailable if no node can store the entry, or too few replicas are up
    public boolean write(MutationBatch batch, WriteCompletion end) {
        String datacenter = datacenterFor(batch);
        List<ReplicaNode> replicas = chooseReplicas(datacenter, end.consistency(), Set.of());
        if (replicas.isEmpty()) {
            ConsistencyLevel wanted = ConsistencyLevel.TWO;
            throw new CqlException.Unavailable(
                    wanted.code(), 2, 0, "Cannot achieve consistency level " + wanted);
        }
        List<ReplicaNode> required = withoutAvoided(datacenter, replicas, end.consistency());
        // Where no other node takes a slow one's place, that still gets the entry. The batch does
        // not wait for it.
        List<ReplicaNode> contacted =
                required.size() < replicas.size() ? union(required, replicas) : required;
        Logged logged = new Logged(ids.next(), datacenter, required, contacted, batch, end);
        logged.watch();
        logged.store(contacted);
        return logged.together.isDone();
    }

    /// The entry has the mutations of all tables, so none of them may exclude the data centre that stores it.
    ///
    /// @throws CqlException if they have none in common
    private String datacenterFor(MutationBatch batch) {
        if (excluding(batch, cluster.datacenter()) == null) {
            return cluster.datacenter();
        }
        return cluster.others().stream()
                .sorted(Comparator.comparing(node -> !node.isUp()))
                .map(ReplicaNode::datacenter)
                .filter(datacenter -> excluding(batch, datacenter) == null)
                .findFirst()
                .orElseThrow(() ->
                        CqlException.invalid(
                                "A logged batch needs a data centre that may store all its tables, but table %s shares none with the others; use an unlogged batch"
                                        .formatted(
                                                Objects.requireNonNull(
                                                                excluding(
                                                                        batch,
                                                                        cluster.datacenter()))
                                                        .store())));
    }

    private @Nullable ReplicatedTable excluding(MutationBatch batch, String datacenter) {
        for (int i = 0; i < batch.count(); i++) {
            ReplicatedTable table = batch.table(i);
            if (table.hasOwnReplication() && cluster.excludes(table.id(), datacenter)) {
                return table;
            }
        }
        return null;
    }

    /// Chooses again if a chosen node is avoided, unless only avoided nodes could store the entry.
    private List<ReplicaNode> withoutAvoided(
            String datacenter, List<ReplicaNode> chosen, ConsistencyLevel level) {
        SlowReplicas slow = calls.slowReplicas();
        long now = calls.lateAnswers().nanoTime();
        boolean hasAvoided = false;
        for (ReplicaNode node : chosen) {
            hasAvoided |= slow.isAvoided(node, now);
        }
        List<ReplicaNode> others =
                hasAvoided ? chooseReplicas(datacenter, level, avoided(now)) : List.of();
        return others.isEmpty() ? chosen : others;
    }

    private Set<Endpoint> avoided(long nowNanos) {
        Set<Endpoint> avoided = new HashSet<>();
        for (ReplicaNode node : cluster.neighbours()) {
            if (calls.slowReplicas().isAvoided(node, nowNanos)) {
                avoided.add(node.endpoint());
            }
        }
        return avoided;
    }

    private static List<ReplicaNode> union(List<ReplicaNode> first, List<ReplicaNode> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    /// @param unreachable nodes that count as down, although the failure detector may not know yet
    private List<ReplicaNode> chooseReplicas(
            String datacenter, ConsistencyLevel level, Set<Endpoint> unreachable) {
        List<ReplicaNode> neighbours =
                datacenter.equals(cluster.datacenter())
                        ? cluster.neighbours()
                        : cluster.others().stream()
                                .filter(node -> node.datacenter().equals(datacenter))
                                .toList();
        List<ReplicaNode> replicas =
                BatchlogReplicas.choose(neighbours, cluster.rack(), unreachable, random);
        return replicas.isEmpty() && level == ConsistencyLevel.ANY
                ? neighbours.stream().filter(ReplicaNode::isSelf).toList()
                : replicas;
    }

    private long slowNanos() {
        return calls.timeouts().write().toNanos() / SLOW_DIVISOR;
    }

    private final class Logged implements WriteRound.Listener, SpeculativeRetryTimer.Retryable {
        final ReplicatedWrites.Together together;
        private final UUID id;
        private final String datacenter;
        private final byte[] entry;
        private final ConsistencyLevel level;
        private final List<WriteRound> rounds = new ArrayList<>();
        private List<ReplicaNode> required; // guarded by this, as the rest
        private final Map<Endpoint, ReplicaNode> contacted = new LinkedHashMap<>(4);
        private final Set<Endpoint> stored = new HashSet<>(4);
        private final Set<Endpoint> unreachable = new HashSet<>();
        private SpeculativeRetryTimer.@Nullable Watch watch;
        private long overdueNanos;
        private boolean isStoringOver;
        private int unsettled;
        private boolean isWritten = true;

        /// @param awaited those of the `replicas` that have to store the entry before the batch is written
        Logged(
                UUID id,
                String datacenter,
                List<ReplicaNode> awaited,
                List<ReplicaNode> replicas,
                MutationBatch batch,
                WriteCompletion end) {
            this.id = id;
            this.datacenter = datacenter;
            level = end.consistency();
            required = awaited;
            overdueNanos = calls.lateAnswers().nanoTime() + slowNanos();
            replicas.forEach(replica -> contacted.put(replica.endpoint(), replica));
            List<MutationGroup> groups = MutationGroup.of(batch);
            together = new ReplicatedWrites.Together(groups.size(), end);
            unsettled = groups.size();
            for (MutationGroup group : groups) {
                rounds.add(group.round(calls, level, end.type(), 0, this));
            }
            MutationGroup.placeChanges(batch);
            entry = BatchlogEntry.keep(id, batch.writes());
        }

        synchronized void watch() {
            if (!isStoringOver) {
                SpeculativeRetryTimer timer = calls.lateAnswers();
                watch = timer.watch(this, timer.nanoTime(), SlowReplicas.INTERVAL_NANOS);
            }
        }

        private synchronized void endStoring() {
            isStoringOver = true;
            if (watch != null) {
                watch.end();
            }
        }

        /// Otherwise a node that hangs would fail most logged batches of its data centre until it is marked down.
        @Override
        public void isLate() {
            long now = calls.lateAnswers().nanoTime();
            Set<Endpoint> late = new HashSet<>();
            synchronized (this) {
                if (now - overdueNanos >= 0) {
                    overdueNanos = now + slowNanos();
                    late.addAll(contacted.keySet());
                } else if (awaitsSlowReplica(now)) {
                    late.addAll(avoided(now));
                }
                late.removeAll(stored);
            }
            if (!late.isEmpty()) {
                boolean _ = chooseAgain(late);
            }
            watch();
        }

        /// With the lock.
        private boolean awaitsSlowReplica(long nowNanos) {
            for (ReplicaNode replica : required) {
                if (!stored.contains(replica.endpoint())
                        && calls.slowReplicas().isSlow(replica, nowNanos)) {
                    return true;
                }
            }
            return false;
        }

        void store(List<ReplicaNode> replicas) {
            replicas.forEach(replica -> send(replica, entry));
        }

        private void send(ReplicaNode replica, byte[] message) {
            Response response = new Response(replica);
            if (replica.isSelf()) {
                here.take(message, response);
            } else {
                calls.log(replica, ByteBuffer.wrap(message), response);
            }
        }

        /// The response of one batchlog replica. It is ignored once storing is over.
        private final class Response implements ResponseHandler, WriteCallback {
            private final ReplicaNode replica;

            Response(ReplicaNode replica) {
                this.replica = replica;
            }

            @Override
            public void applied() {
                synchronized (Logged.this) {
                    stored.add(replica.endpoint());
                }
                writeIfStored();
            }

            @Override
            public void onResponse(Endpoint from, Message response) {
                applied();
            }

            @Override
            public void onFailure(Endpoint from, RequestFailure failure) {
                // After a timeout no time is left for the batch itself.
                if (failure.reason() == RequestFailure.Reason.TIMEOUT || !replace(replica)) {
                    notStored(replica, ReplicaFailedException.of(failure));
                }
            }

            @Override
            public void failed(Throwable failure) {
                notStored(replica, ReplicaFailedException.of(failure));
            }
        }

        private void writeIfStored() {
            synchronized (this) {
                if (isStoringOver || acknowledged() < required.size()) {
                    return;
                }
                endStoring();
            }
            rounds.forEach(WriteRound::begin);
        }

        private synchronized int acknowledged() {
            int count = 0;
            for (ReplicaNode replica : required) {
                count += stored.contains(replica.endpoint()) ? 1 : 0;
            }
            return count;
        }

        /// Chooses the replicas again, as a batch would that began after the node was marked down. Otherwise every
        /// restart of a node would fail the logged batches that are in flight, and one full disk most of them.
        ///
        /// @return false if no node is left to store the entry
        private boolean replace(ReplicaNode lost) {
            synchronized (this) {
                unreachable.add(lost.endpoint());
                if (isStoringOver || !isRequired(lost)) {
                    return true;
                }
            }
            return chooseAgain(new HashSet<>());
        }

        /// @param avoided besides the unreachable nodes, which this adds
        private boolean chooseAgain(Set<Endpoint> avoided) {
            List<ReplicaNode> added = new ArrayList<>();
            synchronized (this) {
                if (isStoringOver) {
                    return true;
                }
                avoided.addAll(unreachable);
                List<ReplicaNode> chosen = chooseReplicas(datacenter, level, avoided);
                if (chosen.isEmpty()) {
                    return false;
                }
                required = chosen;
                for (ReplicaNode replica : chosen) {
                    if (contacted.putIfAbsent(replica.endpoint(), replica) == null) {
                        added.add(replica);
                    }
                }
            }
            store(added);
            writeIfStored();
            return true;
        }

        private synchronized boolean isRequired(ReplicaNode replica) {
            return required.stream().anyMatch(each -> each.endpoint().equals(replica.endpoint()));
        }

        /// This node then writes nothing. A replica that has stored the entry replays the whole batch later, so the
        /// entries are not removed.
        ///
        /// @param failure null for a timeout
        private void notStored(ReplicaNode replica, @Nullable RuntimeException failure) {
            int received;
            int wanted;
            synchronized (this) {
                if (isStoringOver) {
                    return;
                }
                endStoring();
                received = acknowledged();
                wanted = required.size();
            }
            ConsistencyLevel logLevel = wanted == 1 ? ConsistencyLevel.ONE : ConsistencyLevel.TWO;
            ClientErrors errors = calls.failures();
            CqlException why =
                    failure == null
                            ? errors.writeTimeout(logLevel, WriteType.BATCH_LOG, received, wanted)
                            : errors.writeFailure(
                                    logLevel,
                                    WriteType.BATCH_LOG,
                                    received,
                                    wanted,
                                    Map.of(replica, failure));
            rounds.forEach(_ -> together.failed(why));
        }

        /// A replica that misses this replays the batch, which changes nothing. `contacted` is final by now.
        private void forget() {
            byte[] message = BatchlogEntry.forget(id);
            contacted.values().forEach(replica -> send(replica, message));
        }

        @Override
        public void written() {
            together.written();
        }

        @Override
        public void failed(CqlException failure) {
            together.failed(failure);
        }

        @Override
        public void settled(boolean isEnough) {
            together.settled(isEnough);
            synchronized (this) {
                isWritten &= isEnough;
                if (--unsettled > 0 || !isWritten) {
                    return;
                }
            }
            forget();
        }
    }
}
