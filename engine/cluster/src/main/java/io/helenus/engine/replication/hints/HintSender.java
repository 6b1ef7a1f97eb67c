package io.helenus.engine.replication.hints;

import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.write.ReplayWriter;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.util.binary.Binary;
import io.helenus.engine.util.clock.WallClock;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// Sends replayed hints to their replica. If that node is no longer a replica of the rows, they go to the current
/// replicas; if this node is being decommissioned and cannot deliver the hint directly, another node stores it. Any
/// thread; nothing blocks.
public final class HintSender {
    private final StorageEngine storage;
    private final ClusterReplicas replicas;
    private final ReplicaClient calls;
    private final ReplayWriter replay;
    private final WallClock wallMicros;
    private final RandomGenerator random;
    private volatile boolean isLeaving;

    public HintSender(
            StorageEngine storage,
            ClusterReplicas replicas,
            ReplicaClient calls,
            ReplayWriter replay,
            WallClock wallMicros,
            RandomGenerator random) {
        this.storage = storage;
        this.replicas = replicas;
        this.calls = calls;
        this.replay = replay;
        this.wallMicros = wallMicros;
        this.random = random;
    }

    /// This node is being decommissioned: from now on a hint counts as delivered only when it is durable elsewhere.
    public void leave() {
        isLeaving = true;
    }

    /// Replays one hint, without the tables that were truncated or dropped since it was written.
    ///
    /// @param payload as [io.helenus.engine.replication.replica.HintSink#keep] got it
    /// @param begunMillis when the write began, in milliseconds since 1970
    public void deliver(UUID host, ByteBuffer payload, long begunMillis, Hints.Answer answer) {
        if (!replicas.areKnown() || replay.awaitsTable(payload)) {
            answer.notNow();
            return;
        }
        long begunMicros = TimeUnit.MILLISECONDS.toMicros(begunMillis);
        ByteBuffer left =
                WritePayload.without(payload, table -> truncatedAtMicros(table) >= begunMicros);
        // gc_grace_seconds may have been lowered since the hint's expiry was set.
        if (left == null || replay.secondsLeft(left, begunMicros) <= 0) {
            answer.taken();
            return;
        }
        if (isLeaving) { // this node's copy is about to be gone
            left = WritePayload.with(Durability.DURABLE, left);
        }
        long epoch = calls.messageEpoch();
        ReplicaNode node = replicas.node(host);
        if (isLeaving
                && node != null
                && !node.isSelf()
                && !node.takesWrites()
                && !keepersFor(node, left).isEmpty()) {
            forward(node, left, begunMillis, answer);
        } else if (node == null
                || !replicas.peers().exist()
                || !replay.isPlaceOf(node, left)
                || isExcluded(node, left)) {
            // A node without peers has no messaging, not even to itself.
            sendToCurrentReplicas(left, begunMillis, answer);
        } else if (isLeaving && !node.isUp()) {
            forward(node, left, begunMillis, answer);
        } else {
            send(node, left, begunMillis, epoch, answer);
        }
    }

    private List<ReplicaNode> keepersFor(ReplicaNode away, ByteBuffer payload) {
        return replicas.keepersFor(away, tables -> HintResidency.concerns(payload, tables));
    }

    /// [ReplayWriter#isPlaceOf] ignores Paxos state, which has keys and the writes of transactions.
    private boolean isExcluded(ReplicaNode node, ByteBuffer payload) {
        return HintResidency.concerns(
                payload, table -> replicas.excludes(table, node.datacenter()));
    }

    /// A leaving node would never finish if it stored a new hint for each replica that rejects the write. It hands the write over
    /// as a hint for itself instead, which the other node replays to all current replicas.
    private void sendToCurrentReplicas(ByteBuffer payload, long begunMillis, Hints.Answer answer) {
        boolean handsOver = isLeaving;
        Consumer<ReplayWriter.Outcome> end =
                outcome -> {
                    if (outcome != ReplayWriter.Outcome.NOT_YET) {
                        answer.taken();
                    } else if (handsOver) {
                        forward(
                                replicas.all().getFirst(),
                                WritePayload.with(Durability.DURABLE, payload),
                                begunMillis,
                                answer);
                    } else {
                        answer.notNow();
                    }
                };
        long begunMicros = TimeUnit.MILLISECONDS.toMicros(begunMillis);
        if (handsOver) {
            replay.writeWithoutHints(payload, begunMicros, end);
        } else {
            replay.write(payload, begunMicros, end);
        }
    }

    private void send(
            ReplicaNode node,
            ByteBuffer payload,
            long begunMillis,
            long chosenEpoch,
            Hints.Answer answer) {
        long ageMicros = wallMicros.getAsLong() - TimeUnit.MILLISECONDS.toMicros(begunMillis);
        calls.writeAlone(
                node,
                WritePayload.late(payload.duplicate(), ageMicros),
                chosenEpoch,
                calls.timeouts().write().toNanos(),
                ResponseHandler.of(
                        _ -> answer.taken(),
                        failure -> {
                            // Only the schema shows that a refusal is final. The replica may have
                            // failed to open the table.
                            if (WritePayload.without(payload, this::isDropped) == null) {
                                answer.refused("the table was dropped");
                            } else if (isLeaving) {
                                forward(
                                        node,
                                        WritePayload.with(Durability.DURABLE, payload),
                                        begunMillis,
                                        answer);
                            } else {
                                answer.notNow();
                            }
                        }));
    }

    private boolean isDropped(UUID table) {
        return storage.lookup(table).hasEnded();
    }

    /// Forwards the hint to another node, which stores it.
    private void forward(
            ReplicaNode to, ByteBuffer payload, long begunMillis, Hints.Answer answer) {
        List<ReplicaNode> holders = keepersFor(to, payload);
        int seconds = replay.secondsLeft(payload, TimeUnit.MILLISECONDS.toMicros(begunMillis));
        if (seconds <= 0) {
            answer.taken(); // it is too old
        } else if (holders.isEmpty()) {
            answer.notNow();
        } else {
            byte[] bytes = Binary.copy(payload);
            calls.keepAt(
                    holders.get(random.nextInt(holders.size())),
                    to,
                    bytes,
                    begunMillis,
                    seconds,
                    calls.timeouts().write().toNanos(),
                    ResponseHandler.of(_ -> answer.taken(), _ -> answer.notNow()));
        }
    }

    /// A dropped table counts as truncated for good. The replica discards the mutations of ended incarnations.
    private long truncatedAtMicros(UUID table) {
        return switch (storage.lookup(table)) {
            case Lookup.Open(TableStore store) -> store.legacyTruncatedAtMicros();
            case Lookup.Ended(_) -> Long.MAX_VALUE;
            case Lookup.NotYetKnown(_), Lookup.Unavailable(_) -> Long.MIN_VALUE;
        };
    }
}
