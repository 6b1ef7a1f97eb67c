package io.helenus.engine.replication.write;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.placement.KeyspaceReplicas;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.SloppyQuorumSubstitutes;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.replica.ReplicaTask;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.replica.protocol.ReplicaFailedException;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.StorageFullException;
import io.helenus.engine.storage.write.WritesRefusedException;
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
/// acknowledgement counts after it: a topology change waits that long before it streams.
///
/// An overloaded replica rejects the write. While the client still waits, the write is sent again after a delay. The
/// client's request stays in flight meanwhile, which is what slows the client down.
public final class WriteRound implements ResponseHandler {
    /// Hears how it ended: once, on any thread, perhaps within [WriteRound#begin].
    public interface Listener {
        void written();

        void failed(CqlException failure);

        /// A replica has acknowledged the write, whether the consistency level counts it or not.
        default void acknowledgedBy(ReplicaNode replica) {}

        /// This node has refused to store the counter shard that it leads, so no node has it. [#failed] follows.
        default void declined() {}

        /// After that, though perhaps before the thread that tells it has done so: every replica has taken it, or it is
        /// kept for those that have not as far as it can be.
        ///
        /// @param isEnough whether the level is met, and no hint that was waited for is lost to a disk error
        default void settled(boolean isEnough) {}
    }

    private static final long RESEND_NANOS_MIN = 10_000_000;
    private static final long RESEND_NANOS_MAX = 200_000_000;

    private final ReplicaClient calls;
    private final ReplicaSet replicas;
    private final ConsistencyLevel level;
    private final WriteType type;
    private final byte[] payload;
    private final int graceSeconds;
    private final long begunNanos;
    private final long deadlineNanos;
    private final long epoch;
    private final SloppyQuorumSubstitutes standIns;
    private final int required;
    private final Listener listener;
    private long begunMillis; // constant once the round has begun
    private final @Nullable Map<String, Integer> quorums; // still missing, for EACH_QUORUM
    private final Map<ReplicaNode, RuntimeException> failures = new LinkedHashMap<>();
    private int taken; // guarded by this, as what stands above and below
    private int open;
    private int openCounted; // of these, those that the level counts
    private boolean hasLastingCopy; // on a replica that is not outgoing
    private boolean isOver;
    private boolean isWritten;
    private boolean isHintLost;
    private byte @Nullable [] syncedPayload;
    private WriteOrigin origin = WriteOrigin.CLIENT; // set before it begins
    private @Nullable ReplicaNode leader; // likewise
    private @Nullable ReplicaNode omitted; // likewise
    private boolean storesHints = true; // likewise

    /// @param payload see [WritePayload]
    /// @param graceSeconds of its tables, the shortest
    /// @throws CqlException.Unavailable if too few replicas are up; nothing is tried then
    public WriteRound(
            ReplicaClient calls,
            KeyspaceReplicas keyspace,
            ReplicaSet replicas,
            ConsistencyLevel level,
            WriteType type,
            byte[] payload,
            int graceSeconds,
            long timeoutNanos,
            Listener listener) {
        this.calls = calls;
        this.replicas = replicas;
        this.level = level;
        this.type = type;
        this.payload = payload;
        this.graceSeconds = graceSeconds;
        begunNanos = calls.admission().nanoTime();
        deadlineNanos = begunNanos + timeoutNanos;
        epoch = calls.epoch();
        this.listener = listener;
        begunMillis = calls.nowMillis();
        standIns =
                mayBeKeptElsewhere(type)
                        ? SloppyQuorumSubstitutes.of(replicas)
                        : SloppyQuorumSubstitutes.NONE;
        int asked = keyspace.requireAliveForWrite(replicas, level, standIns);
        // At ANY hints count, so nobody has to be up; but what one node has that is about to go
        // would be lost.
        required = level == ConsistencyLevel.ANY ? asked + replicas.pending(level) : asked;
        Map<String, Integer> wanted = keyspace.quorumsForWrite(replicas, level);
        quorums = wanted == null ? null : new HashMap<>(wanted);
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

    /// What is decided, and what is counted, has to be known to the replicas themselves.
    private static boolean mayBeKeptElsewhere(WriteType type) {
        return type == WriteType.SIMPLE
                || type == WriteType.UNLOGGED_BATCH
                || type == WriteType.BATCH;
    }

    /// Begins it as a write that no client has sent.
    void begin(WriteOrigin from) {
        origin = from;
        begin();
    }

    /// Begins it as a write that one node has already stored, which counts if it is still a replica.
    void beginAfter(@Nullable ReplicaNode storedBy) {
        leader = storedBy;
        begin();
    }

    /// Begins it without another replica that may be applying it already. The round is not settled before [#include].
    public void beginWithout(ReplicaNode node) {
        omitted = node;
        begin();
    }

    /// Counts the omitted replica, or sends it the write after all.
    public void include(ReplicaNode node, boolean hasApplied) {
        long left = nanosLeft();
        if (hasApplied) {
            taken(node);
        } else if (left > 0 && node.isUp() && calls.epoch() == epoch) {
            calls.write(node, ByteBuffer.wrap(payload), origin, left, this);
        } else {
            missed(node, null);
        }
    }

    /// Sends it. Others first: they need longer. But a count goes on from what this node has of it, so that has to be
    /// here, and to stay, before anybody else sees it.
    public void begin() {
        int count = replicas.writes();
        synchronized (this) {
            open = count;
            for (int i = 0; i < count; i++) {
                openCounted += replicas.write(i).countsFor(level) ? 1 : 0;
            }
        }
        ReplicaNode self = self();
        if (self == null) {
            writeToOthers(nanosLeft());
        } else if (type == WriteType.COUNTER) {
            calls.admission().write(new HereFirst(self));
        } else {
            long left = nanosLeft();
            writeToOthers(left);
            if (left > 0) {
                calls.admission().write(new Here(self));
            } else {
                missed(self, null);
            }
        }
    }

    private long nanosLeft() {
        return deadlineNanos - calls.admission().nanoTime();
    }

    private @Nullable ReplicaNode self() {
        for (int i = 0; i < replicas.writes(); i++) {
            if (replicas.write(i).isSelf() && !replicas.write(i).equals(leader)) {
                return replicas.write(i);
            }
        }
        return null;
    }

    private void writeToOthers(long timeoutNanos) {
        ByteBuffer bytes = ByteBuffer.wrap(payload);
        Map<String, List<ReplicaNode>> faraway = null;
        for (int i = 0; i < replicas.writes(); i++) {
            ReplicaNode node = replicas.write(i);
            if (node.equals(leader)) {
                taken(node);
                continue;
            }
            if (node.isSelf() || node.equals(omitted)) {
                continue;
            }
            ReplicaNode standIn = standIns.of(node);
            if (timeoutNanos <= 0) {
                missed(node, null);
            } else if (standIn != null) {
                // A replay deletes its durable copy, so the substitute has to fsync the hint.
                calls.keepAt(
                        standIn,
                        node,
                        origin == WriteOrigin.HINT ? syncedPayload() : payload,
                        begunMillis,
                        graceSeconds,
                        timeoutNanos,
                        new Kept(node));
            } else if (!node.isUp()) {
                missed(node, null);
            } else if (node.isInLocalDatacenter() || origin != WriteOrigin.CLIENT) {
                calls.write(node, bytes, origin, timeoutNanos, this);
            } else {
                faraway = faraway == null ? new LinkedHashMap<>() : faraway;
                faraway.computeIfAbsent(node.datacenter(), _ -> new ArrayList<>()).add(node);
            }
        }
        if (faraway != null) { // one message for each data centre
            faraway.values().forEach(nodes -> calls.write(nodes, bytes, timeoutNanos, this));
        }
    }

    /// Another node keeps the write for a replica.
    private final class Kept implements ResponseHandler {
        private final ReplicaNode replica;

        Kept(ReplicaNode replica) {
            this.replica = replica;
        }

        @Override
        public void onResponse(Endpoint from, Message response) {
            taken(replica);
        }

        @Override
        public void onFailure(Endpoint from, RequestFailure failure) {
            missed(replica, null);
        }
    }

    /// The write to the local replica.
    private class Here extends ReplicaTask implements WriteCallback {
        final ReplicaNode self;

        Here(ReplicaNode self) {
            super(WriteRound.this.deadlineNanos);
            this.self = self;
        }

        @Override
        public void start() {
            calls.localWrites().apply(payload, origin, this);
        }

        @Override
        public long payloadBytes() {
            return payload.length;
        }

        @Override
        public WriteOrigin origin() {
            return origin;
        }

        @Override
        public void rejected() {
            resendLater(() -> calls.admission().write(new Here(self)), this::timedOut);
        }

        @Override
        public void timedOut() {
            missed(self, null);
        }

        @Override
        public void applied() {
            if (finish()) {
                taken(self);
            }
        }

        @Override
        public void failed(Throwable failure) {
            calls.admission().noteFailure(failure);
            if (finish()) {
                missed(self, ReplicaFailedException.of(failure));
            }
        }
    }

    /// The leader's write of a counter shard. The other replicas get the shard after that, or not at all.
    private final class HereFirst extends Here {
        HereFirst(ReplicaNode self) {
            super(self);
        }

        @Override
        public void rejected() {
            resendLater(() -> calls.admission().write(new HereFirst(self)), () -> abort(null));
        }

        @Override
        public void timedOut() {
            // Ending the round would release the partition lock while the shard may still be
            // applied. The increment has a deadline of its own, which answers the client.
        }

        @Override
        public void applied() {
            boolean isInTime = finish();
            writeToOthers(nanosLeft());
            if (isInTime) {
                taken(self);
            } else {
                missed(self, null);
            }
        }

        @Override
        public void failed(Throwable failure) {
            calls.admission().noteFailure(failure);
            boolean _ = finish();
            if (isRefusal(failure)) {
                listener.declined();
            }
            abort(ReplicaFailedException.of(failure));
        }

        private void abort(@Nullable RuntimeException failure) {
            synchronized (WriteRound.this) {
                open = 1;
                openCounted = 1;
            }
            missed(self, failure);
        }
    }

    /// Retries after a rejection, with a delay that grows with the time waited. Gives up once the client has its response,
    /// because no budget covers the payload then, and at a new epoch, which would vouch for replicas chosen before it.
    private void resendLater(Runnable resend, Runnable giveUp) {
        long now = calls.admission().nanoTime();
        long delay = Math.clamp(now - begunNanos, RESEND_NANOS_MIN, RESEND_NANOS_MAX);
        if (isOver() || now + delay - deadlineNanos >= 0) {
            giveUp.run();
            return;
        }
        calls.admission()
                .timer()
                .after(
                        delay,
                        () -> {
                            boolean isWanted =
                                    !isOver() && nanosLeft() > 0 && calls.epoch() == epoch;
                            (isWanted ? resend : giveUp).run();
                        });
    }

    private synchronized boolean isOver() {
        return isOver;
    }

    @Override
    public void onResponse(Endpoint from, Message response) {
        taken(node(from));
    }

    @Override
    public void onFailure(Endpoint from, RequestFailure failure) {
        ReplicaNode node = node(from);
        if (failure.reason() == RequestFailure.Reason.REMOTE_OVERLOADED) {
            resendLater(
                    () -> calls.write(node, ByteBuffer.wrap(payload), origin, nanosLeft(), this),
                    () -> missed(node, null));
        } else {
            missed(node, ReplicaFailedException.of(failure));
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

    private void taken(ReplicaNode node) {
        listener.acknowledgedBy(node);
        boolean isDone;
        boolean isLast;
        synchronized (this) {
            isLast = --open == 0;
            hasLastingCopy |= !replicas.isOutgoing(node);
            if (node.countsFor(level)) {
                openCounted--;
                taken++;
                if (quorums != null) {
                    quorums.computeIfPresent(
                            node.datacenter(), (_, left) -> left > 1 ? left - 1 : null);
                }
            }
            isDone = !isOver && isEnough();
            isOver |= isDone;
            isWritten |= isDone;
        }
        end(isDone, isLast);
    }

    private void end(boolean isDone, boolean isLast) {
        if (isDone) {
            listener.written();
        } else {
            endIfNoneIsLeft();
        }
        if (isLast) {
            listener.settled(isWritten());
        }
    }

    private synchronized boolean isWritten() {
        return isWritten && !isHintLost;
    }

    /// Guarded by the caller.
    private boolean isEnough() {
        return hasLastingCopy && (quorums == null ? taken >= required : quorums.isEmpty());
    }

    /// @param failure null if it said nothing
    private void missed(ReplicaNode node, @Nullable RuntimeException failure) {
        boolean mayCount = level == ConsistencyLevel.ANY;
        boolean isBeingKept =
                storesHints
                        && needsHint(node, failure)
                        && calls.keep(
                                node,
                                hintPayload(),
                                begunMillis,
                                graceSeconds,
                                mayCount ? this::hintStored : null);
        boolean isLast;
        synchronized (this) {
            if (failure != null) {
                failures.put(node, failure);
            }
            isHintLost |= !storesHints && !node.isSelf();
            if (mayCount && isBeingKept) {
                return; // it is open until the write is on a disk here
            }
            isLast = --open == 0;
            openCounted -= node.countsFor(level) ? 1 : 0;
        }
        end(false, isLast);
    }

    /// At `ANY` the hint may be the only copy, so its replica has to fsync the write before the hint is deleted.
    private byte[] hintPayload() {
        return level == ConsistencyLevel.ANY && origin == WriteOrigin.CLIENT
                ? syncedPayload()
                : payload;
    }

    /// All hints of the write share one array, which the hint queue then counts once.
    private synchronized byte[] syncedPayload() {
        if (syncedPayload == null) {
            syncedPayload = WritePayload.withFsync(payload);
        }
        return syncedPayload;
    }

    /// The local replica gets a hint if it was only slow or short of space. A counter shard that the leader lacks must not
    /// appear later: the next increment counts on from the shard before it.
    private boolean needsHint(ReplicaNode node, @Nullable RuntimeException failure) {
        if (!node.isSelf()) {
            return true;
        }
        return (failure == null || isRefusal(failure)) && type != WriteType.COUNTER;
    }

    /// Whether the local replica has written nothing because it takes no writes at present.
    private static boolean isRefusal(Throwable failure) {
        return failure instanceof StorageFullException || failure instanceof WritesRefusedException;
    }

    /// A hint that is a client write's only copy is fsynced before it counts. A replay does that for all its hints.
    private void hintStored(boolean isStored) {
        if (isStored && origin == WriteOrigin.CLIENT && !isOver()) {
            Callbacks.whenComplete(
                    calls.forceKept(begunNanos),
                    (isSynced, failure) -> kept(failure == null && isSynced));
        } else {
            kept(isStored);
        }
    }

    /// At ANY, what is kept for a replica counts as if that had it.
    private void kept(boolean isKept) {
        boolean isDone;
        boolean isLast;
        synchronized (this) {
            isLast = --open == 0;
            openCounted--;
            isHintLost |= !isKept;
            isDone = !isOver && isKept;
            isOver |= isDone;
            isWritten |= isDone;
        }
        end(isDone, isLast);
    }

    private void endIfNoneIsLeft() {
        CqlException failure;
        synchronized (this) {
            boolean isHopeless = !failures.isEmpty() && taken + openCounted < required;
            if (isOver || open > 0 && !isHopeless) {
                return;
            }
            isOver = true;
            // At EACH_QUORUM, what one data centre has more makes up for nothing.
            int received = Math.min(taken, required - 1);
            failure =
                    failures.isEmpty()
                            ? calls.failures().writeTimeout(level, type, received, required)
                            : calls.failures()
                                    .writeFailure(level, type, received, required, failures);
        }
        listener.failed(failure);
    }
}
