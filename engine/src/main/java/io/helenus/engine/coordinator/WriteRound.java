package io.helenus.engine.coordinator;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.messaging.Message;
import io.helenus.engine.messaging.RequestFailure;
import io.helenus.engine.messaging.ResponseHandler;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.gossip.Endpoint;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One write to all replicas of a key. Ends when as many have taken it as the consistency level wants, or when that
/// cannot be any more; the others are still waited for, and what one of them did not take is kept for it. Begun by
/// one thread; answers come on any.
final class WriteRound implements ResponseHandler {
    /// Hears how it ended: once, on any thread, perhaps within [WriteRound#begin].
    interface Listener {
        void written();

        void failed(CqlException failure);

        /// After that, though perhaps before the thread that tells it has done so: every replica has taken it, or it is
        /// kept for those that have not as far as it can be.
        ///
        /// @param isEnough whether as many have taken it as the level wants
        default void settled(boolean isEnough) {}
    }

    private final ReplicaCalls calls;
    private final ReplicaSet replicas;
    private final ConsistencyLevel level;
    private final WriteType type;
    private final byte[] payload;
    private final int graceSeconds;
    private final long timeoutNanos;
    private final StandIns standIns;
    private final int required;
    private final Listener listener;
    private final long begunMillis;
    private final @Nullable Map<String, Integer> quorums; // still missing, for EACH_QUORUM
    private final Map<ReplicaNode, RuntimeException> failures = new LinkedHashMap<>();
    private int taken; // guarded by this, as what stands above and below
    private int open;
    private int openCounted; // of these, those that the level counts
    private boolean isOver;
    private boolean isWritten;

    /// @param payload see [WritePayload]
    /// @param graceSeconds of its tables, the shortest
    /// @throws CqlException.Unavailable if too few replicas are up; nothing is tried then
    WriteRound(
            ReplicaCalls calls,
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
        this.timeoutNanos = timeoutNanos;
        this.listener = listener;
        begunMillis = calls.nowMillis();
        standIns = mayBeKeptElsewhere(type) ? StandIns.of(replicas) : StandIns.NONE;
        int asked = keyspace.requireAliveForWrite(replicas, level, standIns);
        // At ANY hints count, so nobody has to be up; but what one node has that is about to go
        // would be lost.
        required = level == ConsistencyLevel.ANY ? asked + replicas.pending(level) : asked;
        Map<String, Integer> wanted = keyspace.quorumsForWrite(replicas, level);
        quorums = wanted == null ? null : new HashMap<>(wanted);
    }

    /// What is decided, and what is counted, has to be known to the replicas themselves.
    private static boolean mayBeKeptElsewhere(WriteType type) {
        return type == WriteType.SIMPLE
                || type == WriteType.UNLOGGED_BATCH
                || type == WriteType.BATCH;
    }

    /// Sends it. Others first: they need longer. But a count goes on from what this node has of it, so that has to be
    /// here, and to stay, before anybody else sees it.
    void begin() {
        int count = replicas.writes();
        synchronized (this) {
            open = count;
            for (int i = 0; i < count; i++) {
                openCounted += level.counts(replicas.write(i)) ? 1 : 0;
            }
        }
        ReplicaNode self = self();
        if (self == null) {
            writeToOthers();
        } else if (type == WriteType.COUNTER) {
            calls.writeHere(payload, new HereFirst(self));
        } else {
            writeToOthers();
            calls.writeHere(payload, new Here(self));
        }
    }

    private @Nullable ReplicaNode self() {
        for (int i = 0; i < replicas.writes(); i++) {
            if (replicas.write(i).isSelf()) {
                return replicas.write(i);
            }
        }
        return null;
    }

    private void writeToOthers() {
        ByteBuffer bytes = ByteBuffer.wrap(payload);
        Map<String, List<Endpoint>> faraway = null;
        for (int i = 0; i < replicas.writes(); i++) {
            ReplicaNode node = replicas.write(i);
            if (node.isSelf()) {
                continue;
            }
            ReplicaNode standIn = standIns.of(node);
            if (standIn != null) {
                calls.keepAt(
                        standIn,
                        node,
                        payload,
                        begunMillis,
                        graceSeconds,
                        timeoutNanos,
                        new Kept(node));
            } else if (!node.isUp()) {
                missed(node, null);
            } else if (node.isInLocalDatacenter()) {
                calls.write(node, bytes, timeoutNanos, this);
            } else {
                faraway = faraway == null ? new LinkedHashMap<>() : faraway;
                faraway.computeIfAbsent(node.datacenter(), _ -> new ArrayList<>())
                        .add(node.endpoint());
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

    private class Here implements WriteCallback {
        private final ReplicaNode self;

        Here(ReplicaNode self) {
            this.self = self;
        }

        @Override
        public void applied() {
            taken(self);
        }

        @Override
        public void failed(Throwable failure) {
            missed(
                    self,
                    failure instanceof RuntimeException e ? e : new IllegalStateException(failure));
        }
    }

    /// Others get it after that, or not at all.
    private final class HereFirst extends Here {
        HereFirst(ReplicaNode self) {
            super(self);
        }

        @Override
        public void applied() {
            writeToOthers();
            super.applied();
        }

        @Override
        public void failed(Throwable failure) {
            synchronized (WriteRound.this) {
                open = 1;
                openCounted = 1;
            }
            super.failed(failure);
        }
    }

    @Override
    public void onResponse(Endpoint from, Message response) {
        taken(node(from));
    }

    @Override
    public void onFailure(Endpoint from, RequestFailure failure) {
        missed(node(from), ReplicaFailedException.of(failure));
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
        boolean isDone;
        boolean isLast;
        synchronized (this) {
            isLast = --open == 0;
            if (level.counts(node)) {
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
        return isWritten;
    }

    /// Guarded by the caller.
    private boolean isEnough() {
        return quorums == null ? taken >= required : quorums.isEmpty();
    }

    /// @param failure null if it said nothing
    private void missed(ReplicaNode node, @Nullable RuntimeException failure) {
        boolean mayCount = level == ConsistencyLevel.ANY;
        boolean isBeingKept =
                !node.isSelf()
                        && calls.keep(
                                node,
                                payload,
                                begunMillis,
                                graceSeconds,
                                mayCount ? this::kept : null);
        boolean isLast;
        synchronized (this) {
            if (failure != null) {
                failures.put(node, failure);
            }
            if (mayCount && isBeingKept) {
                return; // it is open until the write is on a disk here
            }
            isLast = --open == 0;
            openCounted -= level.counts(node) ? 1 : 0;
        }
        end(false, isLast);
    }

    /// At ANY, what is kept for a replica counts as if that had it.
    private void kept(boolean isKept) {
        boolean isDone;
        boolean isLast;
        synchronized (this) {
            isLast = --open == 0;
            openCounted--;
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
