package io.helenus.engine.replication.paxos;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.ResponseWaiter;
import io.helenus.engine.replication.request.SpeculativeRetryTimer;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.replication.write.WriteRound;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.Durability;
import io.helenus.gossip.Endpoint;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Sends a decided value to all replicas of its partition. Any thread.
public final class CommitRound implements WriteRound.Listener, WriteCallback {
    /// After this, the commit relies on a third replica's fsync instead of this node's.
    private static final long LATE_NANOS = 20_000_000;

    private final ReplicaClient calls;
    private final AtomicInteger missingLocally = new AtomicInteger(Integer.MAX_VALUE);
    private final List<ResponseWaiter> waiters = new CopyOnWriteArrayList<>();
    private final Queue<ReplicaNode> acknowledged = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> settled = new CompletableFuture<>();

    /// Null once the round is over. A standing promise keeps the round, and a waiter leads through its thread to the whole
    /// attempt and the promise before. Keeping it would retain every statement of a chain of writes.
    private volatile @Nullable ResponseWaiter owner;

    private volatile @Nullable ThirdCopy third;
    private volatile boolean wakesForEach;
    private volatile boolean isOver;
    private volatile @Nullable CqlException failure;

    CommitRound(ReplicaClient calls, ResponseWaiter owner) {
        this.calls = calls;
        this.owner = owner;
    }

    /// Writes a decided mutation without the register's next value, so that reads which ignore registers find it.
    public static CommitRound ofMutation(
            RegisterSession session,
            PaxosKey key,
            ReplicatedTable table,
            byte[] mutation,
            ConsistencyLevel level) {
        TableReplicas placement = table.replicas();
        ReplicaSet replicas = placement.areHereOnly() ? null : placement.of(key.token());
        CommitRound round = new CommitRound(session.paxos().calls(), session.waiter());
        round.begin(
                PaxosCommit.mutationOnly(table, mutation, replicas),
                placement,
                replicas,
                level,
                table.graceSeconds(),
                0,
                WriteRound::begin);
        return round;
    }

    /// Sends the mutation of a region's decision to the other regions, and stores hints for the replicas that miss it.
    static void replicate(
            ReplicaClient calls, ReplicatedTable table, Proposal decided, ReplicaSet replicas) {
        RegisterChange change = RegisterChange.of(decided);
        if (change == null
                || replicas.remote().writes() == 0
                || MutationList.split(change.mutation()).isEmpty()) {
            return;
        }
        new WriteRound(
                        calls,
                        table.replicas(),
                        replicas.remote(),
                        ConsistencyLevel.ANY,
                        WriteType.CAS,
                        PaxosCommit.mutationOnly(table, change.mutation(), replicas),
                        table.graceSeconds(),
                        calls.timeouts().write().toNanos(),
                        WriteRound.UNOBSERVED)
                .beginInBackground();
    }

    /// @param replicas null if this node is alone
    /// @param lateNanos taken from the write timeout
    /// @param start begins the write to the replicas
    void begin(
            byte[] payload,
            TableReplicas placement,
            @Nullable ReplicaSet replicas,
            ConsistencyLevel level,
            int graceSeconds,
            long lateNanos,
            Consumer<WriteRound> start) {
        if (replicas == null) {
            calls.localWrites().admit(payload, WriteOrigin.CLIENT, this);
            return;
        }
        if (placement.spansDatacenters() && replicas.writes() == replicas.size()) {
            missingLocally.set(placement.required(ConsistencyLevel.LOCAL_QUORUM));
        }
        try {
            start.accept(
                    new WriteRound(
                            calls,
                            placement,
                            replicas,
                            level,
                            WriteType.CAS,
                            payload,
                            graceSeconds,
                            calls.timeouts().write().toNanos() - lateNanos,
                            this));
        } catch (CqlException.Unavailable e) {
            failed(e);
            settled(false);
        }
    }

    /// Begins the write of a commit for which two of three replicas are enough, and which one has fsynced. This node is the second.
    void beginAfter(WriteRound write, ReplicaNode committed, ReplicaNode last, byte[] payload) {
        ThirdCopy copy = new ThirdCopy(write, last, payload);
        third = copy;
        write.beginWithout(last, committed);
        copy.watch = calls.lateAnswers().watch(copy, calls.lateAnswers().nanoTime(), LATE_NANOS);
    }

    /// The last replica's copy of a commit. Once that is durable on a quorum, it needs no fsync of its own.
    private final class ThirdCopy implements ResponseHandler, SpeculativeRetryTimer.Retryable {
        private final WriteRound write;
        private final ReplicaNode replica;
        private final byte[] payload;
        private final AtomicBoolean isSent = new AtomicBoolean();
        private volatile SpeculativeRetryTimer.@Nullable Watch watch;

        ThirdCopy(WriteRound write, ReplicaNode replica, byte[] payload) {
            this.write = write;
            this.replica = replica;
            this.payload = payload;
        }

        void sendUnsynced() {
            SpeculativeRetryTimer.Watch started = watch;
            if (started != null) {
                started.end();
            }
            if (!isSent.getAndSet(true)) {
                long nanos = calls.timeouts().write().toNanos();
                calls.write(
                        replica,
                        WritePayload.with(Durability.LOGGED, ByteBuffer.wrap(payload)),
                        WriteOrigin.CLIENT,
                        nanos,
                        this);
            }
        }

        @Override
        public long epochMax() {
            return write.epochMax();
        }

        @Override
        public void isLate() {
            if (!isSent.getAndSet(true)) {
                write.include(replica, false);
            }
        }

        @Override
        public void onResponse(Endpoint from, Message response) {
            write.include(replica, true);
        }

        @Override
        public void onFailure(Endpoint from, RequestFailure failure) {
            write.include(replica, false);
        }
    }

    boolean isOver() {
        return isOver;
    }

    /// Whether it has ended, or a quorum of this data centre has it while others are still awaited.
    boolean isOverLocally() {
        return isOver || missingLocally.get() <= 0;
    }

    /// Null unless it has ended below its consistency level.
    public @Nullable CqlException failure() {
        return failure;
    }

    /// @param isLocalEnough whether to return as soon as a quorum of this data centre has it
    /// @return the cause if too few replicas have it, otherwise null
    public @Nullable CqlException await(RegisterSession session, boolean isLocalEnough) {
        await(session.waiter(), isLocalEnough ? this::isOverLocally : this::isOver);
        return failure;
    }

    void await(ResponseWaiter waiter, BooleanSupplier condition) {
        waiters.add(waiter);
        try {
            waiter.await(condition);
        } finally {
            waiters.remove(waiter);
        }
    }

    /// Whether its consistency level has been met.
    public boolean hasSucceeded() {
        return isOver && failure == null;
    }

    /// @return false if fewer replicas of a data centre have acknowledged it when all have responded or timed out
    public boolean awaitIn(RegisterSession session, String datacenter, int required) {
        BooleanSupplier isMet =
                () -> count(replica -> replica.datacenter().equals(datacenter)) >= required;
        wakesForEach = true;
        await(session.waiter(), () -> settled.isDone() || isMet.getAsBoolean());
        return isMet.getAsBoolean();
    }

    /// Reports whether a quorum of the serial level has it, once all replicas have responded or timed out.
    void whenSettled(ConsistencyLevel serial, int required, Consumer<Boolean> isOnQuorum) {
        Callbacks.whenComplete(
                settled,
                (_, _) ->
                        isOnQuorum.accept(count(replica -> replica.countsFor(serial)) >= required));
    }

    private long count(Predicate<ReplicaNode> counts) {
        return acknowledged.stream().filter(counts).count();
    }

    private void wake() {
        ResponseWaiter first = owner;
        if (first != null) {
            first.wake();
        }
        waiters.forEach(ResponseWaiter::wake);
    }

    @Override
    public void settled(boolean isEnough) {
        settled.complete(null);
        if (wakesForEach) {
            wake();
        }
    }

    @Override
    public void acknowledgedBy(ReplicaNode replica) {
        acknowledged.add(replica);
        ThirdCopy last = third;
        if (last != null && replica.isSelf()) {
            last.sendUnsynced();
        }
        if (replica.isInLocalDatacenter() && missingLocally.decrementAndGet() == 0
                || wakesForEach) {
            wake();
        }
    }

    @Override
    public void written() {
        isOver = true;
        wake();
        owner = null;
    }

    @Override
    public void applied() {
        written();
    }

    @Override
    public void failed(CqlException why) {
        failure = why;
        written();
    }

    @Override
    public void failed(Throwable why) {
        failed(calls.failures().ofWrite(why, ConsistencyLevel.SERIAL, WriteType.CAS));
    }
}
