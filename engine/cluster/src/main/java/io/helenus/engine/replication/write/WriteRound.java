package io.helenus.engine.replication.write;

import io.helenus.engine.cluster.barrier.WritesInFlight;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.SloppyQuorumSubstitutes;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.replica.protocol.ReplicaFailedException;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.storage.write.Durability;
import io.helenus.gossip.Endpoint;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Sends one write to all replicas of a key. Succeeds when the consistency level is met, and fails when it cannot be met
/// any more. The remaining replicas are still awaited, and a hint is stored for each that misses the write, including the
/// local one. Started by one thread; responses arrive on any.
///
/// The deadline counts from the constructor, where the replicas are chosen, and holds for the local replica too. No
/// acknowledgement counts after it. The round is [in flight][WritesInFlight] from its first message until it is settled.
///
/// An overloaded replica rejects the write. While the client still waits, the write is sent again after a delay. The
/// client's request stays in flight meanwhile, which is what slows the client down.
public final class WriteRound implements ResponseHandler {
    /// Receives the outcome of a round: once, on any thread, perhaps within [WriteRound#begin].
    public interface Listener {
        void written();

        void failed(CqlException failure);

        /// A replica has acknowledged the write, whether the consistency level counts it or not.
        default void acknowledgedBy(ReplicaNode replica) {}

        /// This node has refused to store the counter shard that it leads, so no node has it. [#failed] follows.
        default void declined() {}

        /// Every replica has acknowledged the write or, where possible, has a hint. Another thread may still be reporting
        /// the outcome.
        ///
        /// @param isLevelMet whether the level is met, and no hint that was waited for is lost to a disk error
        default void settled(boolean isLevelMet) {}
    }

    /// For [#beginInBackground].
    public static final Listener UNOBSERVED =
            new Listener() {
                @Override
                public void written() {
                    // never called
                }

                @Override
                public void failed(CqlException failure) {
                    // never called
                }
            };

    private static final long RESEND_NANOS_MIN = 10_000_000;
    private static final long RESEND_NANOS_MAX = 200_000_000;

    final ReplicaClient client;
    private final TableReplicas placement;
    private final ReplicaSet replicas;
    private final ConsistencyLevel level;
    private final WriteType type;
    final byte[] payload;
    private final int graceSeconds;
    private final long begunNanos;
    final long deadlineNanos;
    private final long epoch;
    private final SloppyQuorumSubstitutes substitutes;
    private final int required;
    final Listener listener;
    private long begunMillis; // constant once the round has begun
    private final @Nullable Map<String, Integer> missingByDatacenter; // for EACH_QUORUM
    private final Map<ReplicaNode, RuntimeException> failures = new LinkedHashMap<>();
    private int acknowledgements; // guarded by this, like the maps above and the fields below
    private int outstanding;
    private int outstandingCounted; // those that the consistency level counts
    private WritesInFlight.@Nullable Ticket ticket;
    private boolean hasLastingCopy; // on a replica that is not outgoing
    private boolean hasOutcome;
    private boolean isWritten;
    private boolean isHintLost;
    private byte @Nullable [] syncedPayload;
    WriteOrigin origin = WriteOrigin.CLIENT; // set before it begins
    private @Nullable ReplicaNode leader; // likewise
    private @Nullable ReplicaNode omitted; // likewise
    private boolean storesHints = true; // likewise

    /// @param payload see [WritePayload]
    /// @param graceSeconds of its tables, the shortest
    /// @throws CqlException.Unavailable if too few replicas are up; nothing is tried then
    public WriteRound(
            ReplicaClient client,
            TableReplicas placement,
            ReplicaSet replicas,
            ConsistencyLevel level,
            WriteType type,
            byte[] payload,
            int graceSeconds,
            long timeoutNanos,
            Listener listener) {
        this.client = client;
        this.placement = placement;
        this.replicas = replicas;
        this.level = level;
        this.type = type;
        this.payload = payload;
        this.graceSeconds = graceSeconds;
        begunNanos = client.admission().nanoTime();
        deadlineNanos = begunNanos + timeoutNanos;
        epoch = client.epoch();
        this.listener = listener;
        begunMillis = client.nowMillis();
        substitutes =
                HintPolicy.allowsSloppyQuorum(type)
                        ? SloppyQuorumSubstitutes.of(replicas)
                        : SloppyQuorumSubstitutes.NONE;
        int blockFor = placement.requireAliveForWrite(replicas, level, substitutes);
        // At ANY hints count, so no replica has to be up. Pending replicas are still required,
        // because a copy on an outgoing replica alone would be lost.
        required = level == ConsistencyLevel.ANY ? blockFor + replicas.pending(level) : blockFor;
        Map<String, Integer> quorumSizes = placement.quorumsForWrite(replicas, level);
        missingByDatacenter = quorumSizes == null ? null : new HashMap<>(quorumSizes);
    }

    /// Gives the hints of a replayed write the age of the original. To be called before the round begins.
    void backdate(int ageSeconds) {
        begunMillis -= 1_000L * Math.max(0, ageSeconds);
    }

    /// Stores no hints on this node, so the round settles as enough only if no other replica has missed the write. To be called
    /// before the round begins.
    void disableHints() {
        storesHints = false;
    }

    /// Begins a write at `ANY` whose outcome is not reported. A replica that rejects it gets a hint at once.
    public void beginInBackground() {
        synchronized (this) {
            hasOutcome = true;
        }
        begin();
    }

    /// Begins a write that no client has sent.
    void begin(WriteOrigin from) {
        origin = from;
        begin();
    }

    /// Begins a write that one node has already stored, which counts if it is still a replica.
    void beginAfter(@Nullable ReplicaNode storedBy) {
        leader = storedBy;
        begin();
    }

    /// Begins without a remote replica that may be applying the write already. The round is not settled before [#include].
    public void beginWithout(ReplicaNode node) {
        omitted = node;
        begin();
    }

    /// As [#beginWithout(ReplicaNode)], after another replica has stored the write.
    public void beginWithout(ReplicaNode node, ReplicaNode storedBy) {
        leader = storedBy;
        beginWithout(node);
    }

    /// Counts the omitted replica, or sends it the write after all.
    public void include(ReplicaNode node, boolean hasApplied) {
        long left = nanosLeft();
        if (hasApplied) {
            onAcknowledged(node);
        } else if (left > 0 && node.isUp() && client.epoch() == epoch) {
            client.write(node, ByteBuffer.wrap(payload), origin, left, this);
        } else {
            onMissed(node, null);
        }
    }

    /// Sends the write, first to the remote replicas because they take longer, except in a [CounterLeaderWrite].
    public void begin() {
        int count = replicas.writes();
        synchronized (this) {
            ticket = client.admission().writesInFlight().begin();
            outstanding = count;
            for (int i = 0; i < count; i++) {
                outstandingCounted += replicas.write(i).countsFor(level) ? 1 : 0;
            }
        }
        ReplicaNode self = self();
        if (self == null) {
            writeToRemoteReplicas(nanosLeft());
        } else if (type == WriteType.COUNTER) {
            new CounterLeaderWrite(this, self).submit();
        } else {
            long left = nanosLeft();
            writeToRemoteReplicas(left);
            if (left > 0) {
                new LocalReplicaWrite(this, self).submit();
            } else {
                onMissed(self, null);
            }
        }
    }

    long nanosLeft() {
        return deadlineNanos - client.admission().nanoTime();
    }

    private @Nullable ReplicaNode self() {
        for (int i = 0; i < replicas.writes(); i++) {
            if (replicas.write(i).isSelf() && !replicas.write(i).equals(leader)) {
                return replicas.write(i);
            }
        }
        return null;
    }

    void writeToRemoteReplicas(long timeoutNanos) {
        ByteBuffer bytes = ByteBuffer.wrap(payload);
        Map<String, List<ReplicaNode>> byRemoteDatacenter = null;
        for (int i = 0; i < replicas.writes(); i++) {
            ReplicaNode node = replicas.write(i);
            if (node.equals(leader)) {
                onAcknowledged(node);
                continue;
            }
            if (node.isSelf() || node.equals(omitted)) {
                continue;
            }
            ReplicaNode substitute = substitutes.of(node);
            if (timeoutNanos <= 0) {
                onMissed(node, null);
            } else if (substitute != null) {
                client.keepAt(
                        substitute,
                        node,
                        HintPolicy.substituteSyncs(origin) ? syncedPayload() : payload,
                        begunMillis,
                        graceSeconds,
                        timeoutNanos,
                        new SubstituteHint(node));
            } else if (!node.isUp()) {
                onMissed(node, null);
            } else if (node.isInLocalDatacenter()) {
                client.write(node, bytes, origin, timeoutNanos, this);
            } else {
                byRemoteDatacenter =
                        byRemoteDatacenter == null ? new LinkedHashMap<>() : byRemoteDatacenter;
                byRemoteDatacenter
                        .computeIfAbsent(node.datacenter(), _ -> new ArrayList<>())
                        .add(node);
            }
        }
        if (byRemoteDatacenter != null) { // one message for each data centre
            byRemoteDatacenter
                    .values()
                    .forEach(nodes -> client.write(nodes, bytes, origin, timeoutNanos, this));
        }
    }

    /// Handles the response of a sloppy quorum's substitute, which stores a hint for a replica that is down.
    private final class SubstituteHint implements ResponseHandler {
        private final ReplicaNode replica;

        SubstituteHint(ReplicaNode replica) {
            this.replica = replica;
        }

        @Override
        public void onResponse(Endpoint from, Message response) {
            onAcknowledged(replica);
        }

        @Override
        public void onFailure(Endpoint from, RequestFailure failure) {
            onMissed(replica, null);
        }
    }

    /// Retries after a rejection, with a delay that grows with the time waited. Gives up once the client has its response,
    /// because no budget covers the payload then, and at a new epoch, which would vouch for replicas chosen before it.
    void resendLater(Runnable resend, Runnable giveUp) {
        long now = client.admission().nanoTime();
        long delay = Math.clamp(now - begunNanos, RESEND_NANOS_MIN, RESEND_NANOS_MAX);
        if (hasOutcome() || now + delay - deadlineNanos >= 0) {
            giveUp.run();
            return;
        }
        client.admission()
                .timer()
                .after(
                        delay,
                        () -> {
                            boolean isNeeded =
                                    !hasOutcome() && nanosLeft() > 0 && client.epoch() == epoch;
                            (isNeeded ? resend : giveUp).run();
                        });
    }

    private synchronized boolean hasOutcome() {
        return hasOutcome;
    }

    @Override
    public long epochMax() {
        return placement.lastEpochOf(replicas);
    }

    /// The local replica has applied the write in time. Like any other, it does not count if it has begun to stream since.
    void onAppliedLocally(ReplicaNode self) {
        if (client.isOutdated(epochMax())) {
            onMissed(self, null);
        } else {
            onAcknowledged(self);
        }
    }

    @Override
    public void onResponse(Endpoint from, Message response) {
        onAcknowledged(node(from));
    }

    @Override
    public void onFailure(Endpoint from, RequestFailure failure) {
        ReplicaNode node = node(from);
        if (failure.reason() == RequestFailure.Reason.REMOTE_OVERLOADED) {
            resendLater(
                    () -> client.write(node, ByteBuffer.wrap(payload), origin, nanosLeft(), this),
                    () -> onMissed(node, null));
        } else {
            onMissed(node, ReplicaFailedException.of(failure));
        }
    }

    private ReplicaNode node(Endpoint endpoint) {
        for (int i = 0; i < replicas.writes(); i++) {
            if (replicas.write(i).endpoint().equals(endpoint)) {
                return replicas.write(i);
            }
        }
        throw new IllegalStateException(endpoint + " was not written to");
    }

    void onAcknowledged(ReplicaNode node) {
        listener.acknowledgedBy(node);
        boolean hasSucceeded;
        boolean isLast;
        synchronized (this) {
            isLast = --outstanding == 0;
            hasLastingCopy |= !replicas.isOutgoing(node);
            if (node.countsFor(level)) {
                outstandingCounted--;
                acknowledgements++;
                if (missingByDatacenter != null) {
                    missingByDatacenter.computeIfPresent(
                            node.datacenter(), (_, left) -> left > 1 ? left - 1 : null);
                }
            }
            hasSucceeded = !hasOutcome && isLevelMet();
            hasOutcome |= hasSucceeded;
            isWritten |= hasSucceeded;
        }
        report(hasSucceeded, isLast);
    }

    private void report(boolean hasSucceeded, boolean isLast) {
        if (hasSucceeded) {
            listener.written();
        } else {
            failIfLevelUnreachable();
        }
        if (isLast) {
            listener.settled(settle());
        }
    }

    /// @return whether the level is met, and no hint is lost
    private synchronized boolean settle() {
        if (ticket != null) {
            ticket.end();
            ticket = null;
        }
        return isWritten && !isHintLost;
    }

    /// Guarded by the caller.
    private boolean isLevelMet() {
        return hasLastingCopy
                && (missingByDatacenter == null
                        ? acknowledgements >= required
                        : missingByDatacenter.isEmpty());
    }

    /// @param failure null if the replica has not responded
    void onMissed(ReplicaNode node, @Nullable RuntimeException failure) {
        boolean hintCounts = HintPolicy.countsAsReplica(level);
        boolean isHintQueued =
                storesHints
                        && HintPolicy.needsHint(node, failure, type)
                        && client.keep(
                                node,
                                HintPolicy.isOnlyCopy(level, origin) ? syncedPayload() : payload,
                                begunMillis,
                                graceSeconds,
                                hintCounts ? this::hintStored : null);
        boolean isLast;
        synchronized (this) {
            if (failure != null) {
                failures.put(node, failure);
            }
            isHintLost |= !storesHints && !node.isSelf();
            if (hintCounts && isHintQueued) {
                return; // the replica stays outstanding until its hint is stored
            }
            isLast = --outstanding == 0;
            outstandingCounted -= node.countsFor(level) ? 1 : 0;
        }
        report(false, isLast);
    }

    /// All hints of the write share one array, which the hint queue then counts once.
    private synchronized byte[] syncedPayload() {
        if (syncedPayload == null) {
            syncedPayload = WritePayload.with(Durability.DURABLE, payload);
        }
        return syncedPayload;
    }

    private void hintStored(boolean isStored) {
        if (isStored && HintPolicy.isOnlyCopy(level, origin) && !hasOutcome()) {
            Callbacks.whenComplete(
                    client.forceKept(begunNanos),
                    (isSynced, failure) -> countHint(failure == null && isSynced));
        } else {
            countHint(isStored);
        }
    }

    /// Fails the round for a node that has missed the write before it was sent to any other.
    void abort(ReplicaNode node, @Nullable RuntimeException failure) {
        synchronized (this) {
            outstanding = 1;
            outstandingCounted = 1;
        }
        onMissed(node, failure);
    }

    /// At `ANY`, a stored hint counts as its replica's acknowledgement.
    private void countHint(boolean isStored) {
        boolean hasSucceeded;
        boolean isLast;
        synchronized (this) {
            isLast = --outstanding == 0;
            outstandingCounted--;
            isHintLost |= !isStored;
            hasSucceeded = !hasOutcome && isStored;
            hasOutcome |= hasSucceeded;
            isWritten |= hasSucceeded;
        }
        report(hasSucceeded, isLast);
    }

    private void failIfLevelUnreachable() {
        CqlException failure;
        synchronized (this) {
            boolean isUnreachable =
                    !failures.isEmpty() && acknowledgements + outstandingCounted < required;
            if (hasOutcome || outstanding > 0 && !isUnreachable) {
                return;
            }
            hasOutcome = true;
            // At EACH_QUORUM, a surplus in one data centre does not count for another.
            int received = Math.min(acknowledgements, required - 1);
            failure =
                    failures.isEmpty()
                            ? client.failures().writeTimeout(level, type, received, required)
                            : client.failures()
                                    .writeFailure(level, type, received, required, failures);
        }
        listener.failed(failure);
    }
}
