package io.helenus.engine.replication.paxos;

import io.helenus.commitlog.CommitLogStats;
import io.helenus.engine.cluster.clock.ClockGuard;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.placement.TableCatalog;
import io.helenus.engine.replication.replica.PartitionLocks;
import io.helenus.engine.replication.replica.PartitionLocks.Turn;
import io.helenus.engine.replication.replica.ReplicaReader;
import io.helenus.engine.replication.replica.protocol.ReadRequest;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.replication.replica.protocol.RequestDroppedException;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.WriteOutcome;
import io.helenus.engine.storage.coverage.Purpose;
import io.helenus.engine.storage.incarnation.EndedIncarnationException;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.threads.StripedPool;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RestartException;
import io.helenus.sstable.model.RowKeys;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// This node's Paxos acceptor for lightweight transactions. It fsyncs an accepted proposal before it responds, and
/// covers its promises with a [PromiseLimit]. Requests for one partition are handled one at a time. Any thread.
public final class PaxosAcceptor {
    private static final PaxosRules RULES = PaxosRules.STANDARD;

    /// These waits add up to 127 ms, in which a commit arrives from a distant data centre.
    private static final int COMMIT_WAITS_MAX = 7;

    /// A prepare waits only 7 ms, for a commit that is being fsynced.
    private static final int PREPARE_WAITS_MAX = 3;

    /// A proposer needs a committed value only if another replica lacks it, and then requests it.
    private static final int COMMITTED_VALUE_BYTES_MAX = 1 << 10;

    /// A read that holds the partition lock responds without its rows after this. They then get a round and a timeout of their own.
    private static final long ROWS_NANOS_MAX = 100_000_000;

    private static final Backoff COMMIT_WAIT = Backoff.ofMillis(1, 64);
    private static final int MICROS = 1_000_000;
    private static final int BUFFER_BYTES_KEPT = 1 << 20;
    private static final int SUSPENDED_MAX = 10_000;

    /// Up to this, one more fsync in a row delays an LWT by about the round trip and the wait for a group that it saves.
    private static final long QUICK_SYNC_NANOS = 2_000_000;

    /// The buffers for handling a request. One thread at a time.
    private static final class Buffers {
        final ReadContext context;
        final PaxosStateRow rows = new PaxosStateRow();

        Buffers(ReadContext context) {
            this.context = context;
        }
    }

    private final StorageEngine storage;
    private final TableCatalog tables;
    private final ReplicaReader ranges;
    private final Executor readers;
    private final ClockGuard clock;
    private final Timer timer;
    private final PartitionLocks turns;
    private final PromiseLimit limit;
    private final RegisterWatchList watchList;
    private final StandingPromises standing;
    private final LongSupplier streamVersion;
    private final StripedPool<Buffers> idle = new StripedPool<>();
    private final Set<PaxosKey> suspended = new ConcurrentSkipListSet<>();

    /// @param ranges reads the rows that are wanted with a promise
    /// @param locks for this acceptor alone
    /// @param readers run what has to wait for a disk
    /// @param streamVersion changes before a quorum relies on Paxos state that was streamed to this node
    public PaxosAcceptor(
            StorageEngine storage,
            TableCatalog tables,
            ReplicaReader ranges,
            PartitionLocks locks,
            Executor readers,
            ClockGuard clock,
            Timer timer,
            RegisterWatchList watchList,
            StandingPromises standing,
            LongSupplier streamVersion) {
        this.streamVersion = streamVersion;
        this.standing = standing;
        this.watchList = watchList;
        this.storage = storage;
        this.tables = tables;
        this.ranges = ranges;
        this.readers = readers;
        this.clock = clock;
        this.timer = timer;
        limit = new PromiseLimit(clock);
        turns = locks;
    }

    /// Those that this node has as a proposer.
    public StandingPromises standing() {
        return standing;
    }

    public RegisterWatchList watchList() {
        return watchList;
    }

    /// Drops a partition's requests until [#resume], even if a later commit deletes its overdue proposal.
    public void suspend(PaxosKey key) {
        if (suspended.size() < SUSPENDED_MAX) {
            suspended.add(key);
        }
    }

    public void resume(PaxosKey key) {
        suspended.remove(key);
    }

    public boolean hasSuspended() {
        return !suspended.isEmpty();
    }

    /// The partitions that wait for a repair.
    public List<PaxosKey> suspended() {
        return List.copyOf(suspended);
    }

    /// @param payload a [PaxosMessage]
    public void ask(byte[] payload, ReplicaReader.Requester asker) {
        ask(payload, Durability.DURABLE, asker);
    }

    /// @param acceptance of a proposal. `LOGGED` is for a requester that relies only on the fsync of the commit that it writes
    ///     next. `UNLOGGED` also applies to a promise, and is for the only replica, whose crash ends its proposer too
    void ask(byte[] payload, Durability acceptance, ReplicaReader.Requester asker) {
        PaxosMessage question;
        TableStore table;
        try {
            question = PaxosMessage.decode(payload);
            table = storage.lookup(PaxosStateRow.table()).orElseThrow();
        } catch (RuntimeException e) {
            asker.failed(e);
            return;
        }
        if (ranges.gate().admits(question.table(), Purpose.PAXOS)) {
            new ServedRequest(question, table, acceptance, asker).begin();
        } else {
            ranges.gate().defer(asker, () -> ask(payload, acceptance, asker));
        }
    }

    /// Whether a proposal should carry its commit, which takes fewer fsyncs, but one more in a row.
    boolean syncsQuickly() {
        CommitLogStats log = storage.logStats();
        return log != null && log.lastForceNanos() <= QUICK_SYNC_NANOS;
    }

    /// Whether it has accepted a proposal whose commit is missing.
    ///
    /// @param mayBlock for the disk; otherwise this may throw [RestartException]
    public boolean hasUnfinished(UUID table, byte[] partition, boolean mayBlock) {
        TableStore paxos = PaxosStateRow.store(storage);
        if (paxos == null || paxos.memtablePartitions() == 0 && paxos.sstables().isEmpty()) {
            return false;
        }
        Buffers buffers = takeBuffers();
        try {
            ReadMode mode = mayBlock ? ReadMode.FILL : ReadMode.CACHED;
            long now = clock.micros() / MICROS;
            PaxosState state =
                    buffers.rows.read(paxos, buffers.context, table, partition, mode, now);
            return RULES.isHalfDone(state.accepted(), state.committed());
        } finally {
            idle.add(buffers);
        }
    }

    /// @throws RestartException if the mode does not allow waiting for the disk
    public PaxosStateRow.@Nullable Unrepaired unrepaired(
            TableStore paxos, PaxosKey key, ReadMode mode) {
        Buffers buffers = takeBuffers();
        try {
            long now = clock.micros() / MICROS;
            PaxosStateRow rows = buffers.rows;
            var _ = rows.read(paxos, buffers.context, key.table(), key.partition(), mode, now);
            return rows.unrepaired();
        } finally {
            idle.add(buffers);
        }
    }

    private Buffers takeBuffers() {
        Buffers known = idle.poll();
        return known == null ? new Buffers(storage.newReadContext()) : known;
    }

    /// One prepare or propose request.
    private final class ServedRequest implements WriteCallback {
        private final PaxosMessage question;
        private final TableStore table;
        private final ReplicaReader.Requester asker;
        private final byte[] partition;
        private final Durability acceptance;
        private Turn turn; // set before it is used
        private Ballot awaited = Ballot.NONE;
        private Ballot nextPromise = Ballot.NONE;
        private @Nullable Register decidedLock;
        private int commitWaits;
        private Promise answer = new Promise(false, PaxosState.BLANK);
        private PromiseLimit.@Nullable Stored nextLimit; // synced with the promise

        @SuppressWarnings("NullAway.Init") // set when the lock is acquired
        ServedRequest(
                PaxosMessage question,
                TableStore table,
                Durability acceptance,
                ReplicaReader.Requester asker) {
            this.acceptance = acceptance;
            this.question = question;
            this.table = table;
            this.asker = asker;
            partition = question.partition();
        }

        void begin() {
            long token = RowKeys.token(partition, 0);
            Turn free = turns.tryEnter(token);
            if (free == null) {
                turns.enter(come -> answer(come, true), asker::isExpired, asker::failed, token);
            } else {
                answer(free, false);
            }
        }

        private void answer(Turn come, boolean mayBlock) {
            turn = come;
            if (dropIfExpired()) {
                return;
            }
            Buffers buffers = takeBuffers();
            try {
                answer(buffers, mayBlock ? ReadMode.FILL : ReadMode.CACHED);
            } catch (RestartException e) {
                answerWithDisk();
            } catch (RuntimeException e) {
                failed(e);
            } finally {
                if (buffers.rows.bytes() > BUFFER_BYTES_KEPT) {
                    buffers.context.close();
                } else {
                    idle.add(buffers);
                }
            }
        }

        /// Safe before the write: to the proposer it is the same as a lost message.
        private boolean dropIfExpired() {
            boolean isExpired = asker.isExpired();
            if (isExpired) {
                failed(RequestDroppedException.expired());
            }
            return isExpired;
        }

        private void answerWithDisk() {
            try {
                readers.execute(() -> answer(turn, true));
            } catch (RejectedExecutionException e) {
                failed(e);
            }
        }

        private void answer(Buffers buffers, ReadMode mode) {
            if (question.isOfOtherScope(tables)) {
                failed(RequestDroppedException.overloaded()); // its sender is about to catch up
                return;
            }
            PaxosState state = state(buffers, mode);
            if (needsRepair(buffers.rows.unrepaired())) {
                suspend(key());
                failed(RequestDroppedException.overloaded()); // other acceptors may respond
                return;
            }
            if (question.isWithdrawal()) {
                watchList.endClaim(key(), question.priority());
                // A read that learns of the withdrawal here must also learn of the commit before
                // it.
                boolean isCurrent = state.committed().micros() >= question.withdrawnVersion();
                answer = new Promise(isCurrent, PaxosState.BLANK);
                answer(buffers.rows);
                return;
            }
            Ballot ballot = question.ballot();
            if (question.hasRows() && awaitsCommit(state)) {
                turn.end();
                timer.after(COMMIT_WAIT.nanos(commitWaits++), this::begin);
                return;
            }
            Proposal proposal = question.proposal();
            if (proposal != null) {
                requireCurrentIncarnation();
            }
            // A preempted request keeps its claim, or younger ones could preempt its next try too.
            long served =
                    proposal != null && state.latest().isAfter(ballot)
                            ? RegisterRequest.NO_PRIORITY
                            : question.priority();
            if (proposal != null && RegisterChange.needsRecovery(proposal)) {
                watchList.proposed(key(), served);
            } else if (proposal != null) {
                watchList.endClaim(key(), served);
            }
            boolean isAdmitted =
                    proposal != null
                            || watchList.admits(key(), question.priority(), ballot.isNone());
            if (ballot.isNone() || !isAdmitted) {
                answer = new Promise(isAdmitted, forResponse(state));
                applied();
            } else if (proposal == null) {
                answer = new Promise(RULES.mayPromise(ballot, state), forResponse(state));
                answer(buffers.rows);
            } else {
                boolean isAccepted = RULES.mayAccept(ballot, state);
                assert !isAccepted
                                || state.accepted() == null
                                || !state.accepted().ballot().equals(ballot)
                                || Arrays.equals(state.accepted().change(), proposal.change())
                        : "Two values are proposed in one ballot of " + key();
                // Without the next promise the proposer has to prepare, and so yields to the claim.
                if (isAccepted
                        && question.nextBallot().isAfter(ballot)
                        && !watchList.isClaimed(key())) {
                    nextPromise = question.nextBallot();
                }
                decidedLock = state.lockDecidedBefore(ballot);
                Ballot promised = Ballot.latest(state.promised(), nextPromise);
                answer = new Promise(isAccepted, new PaxosState(promised, null, state.committed()));
                answer(buffers.rows);
            }
        }

        private boolean needsRepair(PaxosStateRow.@Nullable Unrepaired proposal) {
            boolean isOverdue =
                    proposal != null
                            && proposal.isOverdue(clock.micros() / MICROS, question.keptSeconds());
            return (isOverdue || !suspended.isEmpty() && suspended.contains(key()))
                    && !storage.lookup(question.table()).hasEnded();
        }

        /// Omits what the proposer has no memory for, or cannot decode.
        private PaxosState forResponse(PaxosState state) {
            Proposal accepted = state.accepted();
            int bytesMax = question.responseBytesMax();
            if (accepted != null && bytesMax < Integer.MAX_VALUE) {
                boolean isCommitted = !accepted.ballot().isAfter(state.committed());
                if (accepted.change().length
                        > (isCommitted ? COMMITTED_VALUE_BYTES_MAX : bytesMax)) {
                    accepted = accepted.withoutValue();
                }
            }
            // A write that ended before a read began cannot be in a ballot that is still unused.
            long unused =
                    question.ballot().isNone()
                            ? standing.unusedMicros(key(), state.committed())
                            : 0;
            return new PaxosState(
                    state.promised(),
                    accepted,
                    state.committed(),
                    state.register(),
                    Math.max(state.withdrawnMicros(), unused));
        }

        /// The commit of an accepted proposal is usually on its way, and waiting for it is quicker than a second round. A read
        /// does not wait for proposals that arrive after it.
        private boolean awaitsCommit(PaxosState state) {
            Proposal accepted = state.accepted();
            if (commitWaits == 0 && accepted != null && !accepted.isNothing()) {
                awaited = accepted.ballot();
            }
            int waitsMax = question.ballot().isNone() ? COMMIT_WAITS_MAX : PREPARE_WAITS_MAX;
            return commitWaits < waitsMax && awaited.isAfter(state.committed());
        }

        /// Storage would discard the mutation of a coordinator that has missed a `TRUNCATE`, although its client is told
        /// that it was applied. A coordinator that knows of it may still finish an earlier proposal, which has no effect.
        private void requireCurrentIncarnation() {
            Lookup<TableStore> rows = storage.lookup(question.table());
            if (!rows.hasEnded() && rows.orElseThrow().hasEnded(question.incarnation())) {
                throw new EndedIncarnationException(rows.orElseThrow().toString());
            }
        }

        private PaxosKey key() {
            return new PaxosKey(question.table(), partition);
        }

        private PaxosState state(Buffers buffers, ReadMode mode) {
            if (!limit.isRecovered()) {
                limit.recover(buffers.rows.limit(table, buffers.context, mode));
            }
            long version = streamVersion.getAsLong();
            Ballot inherited = limit.inherited(version);
            if (inherited == null) {
                Ballot stored = buffers.rows.inheritedLimit(table, buffers.context, mode);
                inherited = limit.inherit(stored, version);
            }
            Ballot forgotten = Ballot.latest(limit.forgotten(question.ballot()), inherited);
            PaxosState known =
                    buffers.rows.read(
                            table,
                            buffers.context,
                            question.table(),
                            partition,
                            mode,
                            clock.micros() / MICROS);
            return forgotten.isAfter(known.promised()) ? known.promise(forgotten) : known;
        }

        /// Notes what it says yes to, and says so when that survives a crash.
        private void answer(PaxosStateRow rows) {
            if (!answer.isGranted()) {
                applied();
                return;
            }
            ByteWriter mutation = mutation(rows);
            if (storage.mayWrite()) {
                write(mutation.array(), mutation.length());
                return;
            }
            byte[] bytes = mutation.toArray();
            storage.whenMayWrite(() -> {
                try {
                    if (!dropIfExpired()) {
                        write(bytes, bytes.length);
                    }
                } catch (RuntimeException e) {
                    failed(e);
                }
            });
        }

        private ByteWriter mutation(PaxosStateRow rows) {
            Proposal proposal = question.proposal();
            int keptSeconds = question.keptSeconds();
            if (proposal != null) {
                boolean expires = !RegisterChange.isHeld(proposal);
                return rows.accept(
                        question.table(),
                        partition,
                        keptSeconds,
                        proposal,
                        expires,
                        nextPromise,
                        decidedLock);
            }
            return question.isWithdrawal()
                    ? rows.withdraw(question.table(), partition, keptSeconds, question.ballot())
                    : rows.promise(question.table(), partition, keptSeconds, question.ballot());
        }

        private void write(byte[] mutation, int length) {
            WriteBatch batch = new WriteBatch().add(table, mutation, 0, length);
            Durability durability = durability(length);
            if (durability == Durability.DURABLE && question.proposal() == null) {
                PromiseLimit.Stored next = limit.raisedFor(question.ballot());
                nextLimit = next;
                if (next != null) {
                    batch.add(table, new PaxosStateRow().limit(next));
                }
            }
            if (storage.write(batch, durability, this) == WriteOutcome.APPLIED) {
                applied();
            }
        }

        private Durability durability(int length) {
            boolean isPromise = question.proposal() == null;
            // After any restart the limit stands in for a promise, and a lost withdrawal only
            // costs a round.
            if (question.isWithdrawal() || isPromise && limit.covers(question.ballot())) {
                return Durability.UNLOGGED;
            }
            // A proposal that is too large for the commit log could never be finished.
            boolean isAllowed =
                    acceptance == Durability.UNLOGGED
                            ? length <= storage.recordBytesMax() / 2
                            : !isPromise;
            return isAllowed ? acceptance : Durability.DURABLE;
        }

        @Override
        public void applied() {
            PromiseLimit.Stored covered = nextLimit;
            if (covered != null) {
                limit.synced(covered);
            }
            // The lock is held until the response: a reader relies on this node accepting
            // nothing between state and rows.
            byte[] wanted = question.rows();
            if (wanted == null || !answer.isGranted()) {
                respond(null);
                return;
            }
            ReadRequest rows;
            try {
                rows = ReadRequest.decode(ByteBuffer.wrap(wanted));
            } catch (ReplicaFormatException e) {
                failed(e);
                return;
            }
            WithRows reading = new WithRows();
            ranges.read(rows, reading);
            if (!reading.hasResponded.get()) {
                timer.after(ROWS_NANOS_MAX, () -> reading.respondOnce(null));
            }
        }

        private void respond(@Nullable ByteWriter rows) {
            turn.end();
            asker.responded(PaxosMessage.answer(answer, rows));
        }

        /// A promise is valid without its rows; the coordinator then reads them at quorum.
        private final class WithRows implements ReplicaReader.Requester {
            private final AtomicBoolean hasResponded = new AtomicBoolean();

            void respondOnce(@Nullable ByteWriter rows) {
                if (!hasResponded.getAndSet(true)) {
                    respond(rows);
                }
            }

            @Override
            public void responded(ByteWriter rows) {
                respondOnce(rows.length() > question.responseBytesMax() ? null : rows);
            }

            @Override
            public void failed(RuntimeException failure) {
                respondOnce(null);
            }

            @Override
            public boolean isExpired() {
                return hasResponded.get() || asker.isExpired();
            }
        }

        @Override
        public void failed(Throwable failure) {
            turn.end();
            asker.failed(
                    failure instanceof RuntimeException e ? e : new IllegalStateException(failure));
        }
    }
}
