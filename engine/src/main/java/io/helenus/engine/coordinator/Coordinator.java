package io.helenus.engine.coordinator;

import io.helenus.commitlog.CommitLogException;
import io.helenus.engine.batchlog.BatchIds;
import io.helenus.engine.batchlog.Batchlog;
import io.helenus.engine.batchlog.LoggedBatchWriter;
import io.helenus.engine.clock.ClockGuard;
import io.helenus.engine.clock.ClockProbe;
import io.helenus.engine.coordinator.changes.ChangeReader;
import io.helenus.engine.coordinator.read.ReadCommand;
import io.helenus.engine.coordinator.read.ReadExecutor;
import io.helenus.engine.coordinator.request.ClientErrors;
import io.helenus.engine.coordinator.request.CoordinatorEnvironment;
import io.helenus.engine.coordinator.request.ReplicaClient;
import io.helenus.engine.coordinator.request.SpeculativeRetryTimer;
import io.helenus.engine.coordinator.request.WriteType;
import io.helenus.engine.coordinator.write.MutationBatch;
import io.helenus.engine.coordinator.write.ReplayWriter;
import io.helenus.engine.coordinator.write.ReplicatedWrites;
import io.helenus.engine.coordinator.write.TruncateRound;
import io.helenus.engine.coordinator.write.WriteCompletion;
import io.helenus.engine.counter.CounterLeader;
import io.helenus.engine.counter.ReplicatedCounterWrites;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.hints.HintSender;
import io.helenus.engine.hints.Hints;
import io.helenus.engine.horizon.ChangeHold;
import io.helenus.engine.horizon.ChangeOrder;
import io.helenus.engine.horizon.StampedWrites;
import io.helenus.engine.messaging.Messenger;
import io.helenus.engine.paxos.Ballots;
import io.helenus.engine.paxos.ConditionalWrite;
import io.helenus.engine.paxos.LwtHolds;
import io.helenus.engine.paxos.PaxosAcceptor;
import io.helenus.engine.paxos.PaxosRequest;
import io.helenus.engine.paxos.PaxosRequests;
import io.helenus.engine.paxos.PaxosStatistics;
import io.helenus.engine.paxos.RegisterWatchList;
import io.helenus.engine.placement.ClusterReplicas;
import io.helenus.engine.placement.KeyspaceReplicas;
import io.helenus.engine.placement.ReplicatedTable;
import io.helenus.engine.ratelimit.PartitionRateLimiter;
import io.helenus.engine.repair.DurabilityBarrier;
import io.helenus.engine.repair.ReplicaSync;
import io.helenus.engine.replica.CounterClock;
import io.helenus.engine.replica.PartitionLocks;
import io.helenus.engine.replica.ReplicaAdmission;
import io.helenus.engine.replica.ReplicaReader;
import io.helenus.engine.replica.ReplicaServer;
import io.helenus.engine.replica.ReplicaWriter;
import io.helenus.engine.siblings.write.SiblingWrites;
import io.helenus.engine.storage.AttachedViews;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.StorageFullException;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.WriteOutcome;
import io.helenus.engine.storage.incarnation.EndedIncarnationException;
import io.helenus.engine.transaction.Transactions;
import io.helenus.engine.view.update.BaseTableWriter;
import io.helenus.engine.view.update.ViewUpdateSender;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The entry point from requests to data: routes each read and write to its protocol, and turns failures into client
/// errors. Any thread; nothing blocks.
public final class Coordinator {
    private final StorageEngine storage;
    private final ClientErrors failures;
    private final PartitionLocks queues;
    private final CounterClock counterClock;
    private final CounterLeader counters;
    private final ClusterReplicas replicas;
    private final BaseTableWriter followed;
    private final ReplicaWriter writes;
    private final ReplicaClient calls;
    private final ReplicatedWrites spreadWrites;
    private final ReplicatedCounterWrites spreadCounters;
    private final SiblingWrites siblings;
    private final PaxosRequests paxos;
    private final Transactions transactions;
    private final HintSender hintSender;
    private final LoggedBatchWriter loggedBatches;
    private final Batchlog batchlog;
    private final CoordinatorEnvironment environment;
    private final ReplicaServer server;
    private final DurabilityBarrier barrier;
    private final ChangeOrder changeOrder;
    private final ChangeReader changeReader;
    private final PartitionRateLimiter rateLimiter;

    /// @param environment what it works with beside storage
    public Coordinator(StorageEngine storage, CoordinatorEnvironment environment) {
        this.storage = storage;
        this.environment = environment;
        queues = environment.newLocks(environment.timeouts().write());
        failures = new ClientErrors(environment.self());
        counterClock = new CounterClock(environment.hostId(), environment.wallMicros());
        environment.clock().track(counterClock);
        barrier = new DurabilityBarrier(storage, environment);
        counters = newCounterLeader();
        replicas = environment.replicas();
        rateLimiter =
                new PartitionRateLimiter(
                        replicas::others, environment.nanoTime(), environment.timer());
        ReplicaReader ranges = new ReplicaReader(storage, environment.readers());
        followed = new BaseTableWriter(storage, environment);
        ReplicaAdmission admission =
                new ReplicaAdmission(
                        storage, environment.epochs(), environment.nanoTime(), environment.timer());
        writes =
                new ReplicaWriter(
                        storage, followed, admission, environment.timeouts().write().toNanos());
        calls =
                new ReplicaClient(
                        ranges,
                        writes,
                        admission,
                        environment.epochs(),
                        environment.missed(),
                        environment.timeouts(),
                        failures,
                        environment.wallMicros(),
                        new SpeculativeRetryTimer(environment.nanoTime(), environment.timer()),
                        environment.random());
        LongSupplier wallMicros = environment.wallMicros();
        RandomGenerator random = environment.random();
        ReplayWriter late = new ReplayWriter(calls, environment.tables(), wallMicros);
        hintSender = new HintSender(storage, replicas, calls, late, wallMicros, random);
        batchlog =
                new Batchlog(
                        storage,
                        writes,
                        late,
                        2 * environment.timeouts().write().toNanos(),
                        environment.nanoTime(),
                        environment.queued());
        BatchIds batchIds = new BatchIds(wallMicros, random);
        environment.clock().track(batchIds);
        followed.passTo(
                new ViewUpdateSender(storage, calls, batchlog, environment.tables(), batchIds),
                batchlog,
                batchIds);
        spreadWrites = new ReplicatedWrites(calls);
        changeOrder = new ChangeOrder(storage, calls, environment);
        loggedBatches = new LoggedBatchWriter(calls, batchlog, replicas, batchIds, random);
        spreadCounters =
                new ReplicatedCounterWrites(calls, counters, spreadWrites, environment.tables());
        siblings = new SiblingWrites(storage, environment, calls, this::write);
        PaxosAcceptor ballots =
                new PaxosAcceptor(
                        storage,
                        ranges,
                        environment.newLocks(environment.timeouts().conditional()),
                        environment.readers(),
                        environment.clock(),
                        new RegisterWatchList(environment.nanoTime()));
        paxos =
                new PaxosRequests(
                        calls,
                        ballots,
                        new Ballots(wallMicros, random.nextLong()),
                        environment.nanoTime(),
                        environment.timer(),
                        random,
                        environment.queued(),
                        changeOrder,
                        new PaxosStatistics());
        changeOrder.resolveWith(
                ChangeHold.Kind.LWT, LwtHolds.resolver(paxos, environment.tables()));
        transactions = new Transactions(storage, environment, paxos);
        changeReader = new ChangeReader(storage, calls, changeOrder, environment.readers());
        server =
                new ReplicaServer(
                        storage,
                        admission,
                        writes,
                        ranges,
                        new ReplicaServer.Protocols(
                                spreadCounters::serve,
                                siblings::serve,
                                request -> ballots.ask(request.bytes(), request),
                                request -> batchlog.take(request.bytes(), request),
                                changeReader::serve),
                        environment.missed(),
                        environment.epochs(),
                        environment.nanoTime());
    }

    private CounterLeader newCounterLeader() {
        // Counter tables have no LWTs, so a slow LWT need not hold up increments that share its
        // lock stripe.
        PartitionLocks counterLocks = environment.newLocks(environment.timeouts().counterWrite());
        return new CounterLeader(
                this::newReads, this::readFailed, counterLocks, counterClock, environment.queued());
    }

    /// There are other nodes: asks them, and answers them, by messages.
    public void connect(Messenger messenger) {
        environment.scheduler().connect(messenger, replicas.peers()::live);
        server.register(messenger);
        calls.connect(messenger);
        barrier.connect(messenger);
        changeOrder.connect(messenger);
        rateLimiter.connect(messenger);
        ClockProbe.start(
                environment.clock(),
                replicas.peers(),
                environment.epochs()::whenAt,
                messenger,
                environment.timer());
    }

    /// Finishes the logged batches and transactions that their coordinators have left. To be called every second or so;
    /// does not wait.
    public void finishBatches() {
        batchlog.look();
        transactions.recover();
    }

    public Batchlog batchlog() {
        return batchlog;
    }

    /// Gives others what this node keeps for them, as it is about to leave its cluster and has no clients any more.
    ///
    /// @return complete when nothing is left
    public CompletionStage<Void> handOver(Hints hints) {
        hintSender.leave();
        return new DecommissionHandover(
                        batchlog,
                        hints,
                        calls,
                        barrier,
                        environment.timer(),
                        environment.nanoTime())
                .begin();
    }

    /// Replays one hint; see [Hints.Delivery].
    public void deliver(UUID host, ByteBuffer payload, long begunMillis, Hints.Answer answer) {
        hintSender.deliver(host, payload, begunMillis, answer);
    }

    /// Tells a materialized view, or another follower, of the next rows that its table has on this node.
    ///
    /// @param from key of the first row, or what it begins with
    /// @param schemaEpoch that other nodes have to know
    /// @return what it was told, once this node has written it or keeps it for others
    public CompletionStage<AttachedViews.Existing> tellFollower(
            TableStore table, UUID follower, byte[] from, long schemaEpoch) {
        return followed.tell(table, follower, from, schemaEpoch);
    }

    public CoordinatorEnvironment environment() {
        return environment;
    }

    /// The wall clock, which also decides whether this node may coordinate requests.
    public ClockGuard clock() {
        return environment.clock();
    }

    public ChangeReader changeReader() {
        return changeReader;
    }

    /// The times and horizons of change feeds.
    public ChangeOrder changeOrder() {
        return changeOrder;
    }

    /// Writes new versions to tables with siblings.
    public SiblingWrites siblings() {
        return siblings;
    }

    public PartitionRateLimiter rateLimiter() {
        return rateLimiter;
    }

    /// Where the rows of keyspaces are.
    public ClusterReplicas replicas() {
        return replicas;
    }

    /// Gives nodes what they lack.
    public ReplicaSync sync() {
        return new ReplicaSync(calls, replicas, storage, barrier, changeOrder);
    }

    /// Creates a writer for one bulk-loaded file. Unlike the coordinator, it blocks.
    ///
    /// @param schemaEpoch that the replicas of the table's views must have
    public CursorWriter newCursorWriter(TableStore table, long schemaEpoch) {
        return new CursorWriter(writes, environment.timer(), table, schemaEpoch);
    }

    /// For one thread.
    public ReadExecutor newReads() {
        return new ReadExecutor(storage.newReadContext(), calls);
    }

    /// Whether a read that has failed on this node's own files can be served by other replicas. Damage is noted.
    public boolean mayReadElsewhere(RuntimeException failure, ReplicatedTable table) {
        if (failure instanceof CorruptSSTableException damage) {
            storage.noteDamage(damage);
        }
        return !table.replicas().areHereOnly()
                && table.replicas().required(ConsistencyLevel.ALL) > 1;
    }

    /// What a client is told of a read that met damage or a broken disk. Damage is noted.
    public CqlException readFailed(RuntimeException failure, ConsistencyLevel consistency) {
        if (failure instanceof CorruptSSTableException damage) {
            storage.noteDamage(damage);
        }
        return failures.ofRead(failure, consistency);
    }

    /// Writes a mutation of one partition.
    ///
    /// @param end told if this returns false
    /// @return whether it is done
    public boolean write(ReplicatedTable table, ByteWriter mutation, WriteCompletion end) {
        if (StampedWrites.needsStamp(table, mutation)) {
            return write(new MutationBatch().add(table, mutation), end);
        }
        end.with(failures);
        if (!table.replicas().areHereOnly()) {
            return spreadWrites.write(table, mutation, end);
        }
        try {
            if (!storage.mayWrite()) {
                defer(new WriteBatch().add(table.store(), mutation), false, end);
            } else if (writes.write(table.store(), mutation, end) == WriteOutcome.APPLIED) {
                return true;
            }
            return pending(List.of(table.replicas()), end);
        } catch (CommitLogException | StorageFullException e) {
            throw failures.refused(e, end.consistency(), end.type());
        }
    }

    /// Writes mutations of several partitions.
    ///
    /// @param end told if this returns false
    /// @return whether it is done
    public boolean write(MutationBatch batch, WriteCompletion end) {
        end.with(failures);
        if (StampedWrites.needsStamp(batch)) {
            return changeOrder.writes().write(batch, end, this::write);
        }
        if (!batch.isHereOnly()) {
            return end.type() == WriteType.BATCH
                    ? loggedBatches.write(batch, end)
                    : spreadWrites.write(batch, end);
        }
        return writeAlone(batch, false, end);
    }

    /// Writes what was decided in a turn of the partition: nobody sees it before it survives a loss of power.
    ///
    /// @param end told if this returns false
    /// @return whether it is done
    public boolean writeDecided(MutationBatch batch, WriteCompletion end) {
        end.with(failures);
        if (StampedWrites.needsStamp(batch)) {
            return changeOrder.writes().write(batch, end, this::writeDecided);
        }
        TableStore ended = batch.writes().firstEnded();
        if (ended != null) { // the conditions may have been checked against the emptied table
            throw failures.refused(
                    new EndedIncarnationException(ended.toString()), end.consistency(), end.type());
        }
        return writeAlone(batch, true, end);
    }

    /// Writes to keyspaces that have no other replica.
    private boolean writeAlone(MutationBatch batch, boolean forced, WriteCompletion end) {
        try {
            if (!storage.mayWrite()) {
                defer(batch.writes(), forced, end);
            } else if (writes.write(batch.writes(), forced, end) == WriteOutcome.APPLIED) {
                return true;
            }
            return pending(batch.keyspaces(), end);
        } catch (CommitLogException | StorageFullException e) {
            throw failures.refused(e, end.consistency(), end.type());
        }
    }

    /// A write to the only replica may wait as long as storage needs. Once another node is joining, though, the write
    /// timeout applies: that node may have streamed the range without the write.
    ///
    /// @return false, as the write is not done
    private boolean pending(List<KeyspaceReplicas> keyspaces, WriteCompletion end) {
        LongSupplier nanoTime = environment.nanoTime();
        long deadline = nanoTime.getAsLong() + environment.timeouts().write().toNanos();
        WriteCompletion _ =
                end.expiresWhen(
                        () -> !areHereOnly(keyspaces) && nanoTime.getAsLong() - deadline >= 0);
        return false;
    }

    private static boolean areHereOnly(List<KeyspaceReplicas> keyspaces) {
        for (KeyspaceReplicas keyspace : keyspaces) {
            if (!keyspace.areHereOnly()) {
                return false;
            }
        }
        return true;
    }

    /// Writes when storage has caught up. Until then the request counts as in flight, so its client is
    /// soon no longer read from.
    ///
    /// @param forced seen after its record has been forced
    private void defer(WriteBatch borrowed, boolean forced, WriteCompletion end) {
        writes.enqueue(borrowed.copy(), forced, end);
    }

    /// Writes what additions to counters have become.
    ///
    /// @return whether it is done
    boolean writeResolved(WriteBatch batch, WriteCompletion end) {
        try {
            if (!storage.mayWrite()) {
                defer(batch, false, end);
                return false;
            }
            WriteOutcome outcome =
                    batch.count() == 1
                            ? storage.write(
                                    batch.table(0),
                                    batch.array(0),
                                    batch.offset(0),
                                    batch.length(0),
                                    end)
                            : storage.write(batch, end);
            return outcome == WriteOutcome.APPLIED;
        } catch (CommitLogException | StorageFullException e) {
            throw failures.refused(e, end.consistency(), end.type());
        }
    }

    /// Adds to counters of one partition.
    ///
    /// @param reads of this thread; not in use
    /// @param increments a mutation with [io.helenus.engine.storage.mutation.MutationWriter#increments]
    /// @param end told if this returns false
    /// @return whether it is done
    public boolean add(
            ReadExecutor reads, ReplicatedTable table, ByteWriter increments, WriteCompletion end) {
        if (!table.replicas().areHereOnly()) {
            return spreadCounters.add(
                    new MutationBatch().add(table, increments), end.with(failures));
        }
        WriteBatch batch = reads.increments().of(table.store(), increments);
        return counters.add(reads, batch, this::writeResolved, end.with(failures))
                || pending(List.of(table.replicas()), end);
    }

    /// Adds to counters of several partitions. A batch may have deletions of counters, too.
    ///
    /// @param reads of this thread; not in use
    /// @param end told if this returns false
    /// @return whether it is done
    public boolean add(ReadExecutor reads, MutationBatch increments, WriteCompletion end) {
        if (!increments.isHereOnly()) {
            return spreadCounters.add(increments, end.with(failures));
        }
        return counters.add(reads, increments.writes(), this::writeResolved, end.with(failures))
                || pending(increments.keyspaces(), end);
    }

    /// Truncates a table that has no incarnations: a system table, or any table below feature level 6. Does not wait.
    public CompletionStage<?> truncate(ReplicatedTable table) {
        return table.replicas().areHereOnly()
                ? writes.truncate(table.store())
                : new TruncateRound(calls, writes, replicas.others(), table).begin();
    }

    /// The latest clock that a counter got from here, in microseconds since 1970.
    public long latestCounterClock() {
        return counterClock.latest();
    }

    /// Has the clocks of counters go on after those of earlier lives.
    public void startCounterClocksAfter(long micros) {
        counterClock.startAfter(micros);
    }

    /// Where several nodes have the rows, a conditional write is decided among them.
    ///
    /// @param partition token, length and key
    /// @param rows by which it is decided; the replicas answer with them at once if they can
    /// @param serial at which it is decided
    /// @param commit at which it is written
    /// @param loop that runs the caller, and goes on when replicas have answered; null to wait here until it is over
    /// @throws CqlException.Unavailable if too few replicas are up for it; the write hears nothing then
    public void decide(
            ConditionalWrite write,
            byte[] partition,
            ReadCommand rows,
            ConsistencyLevel serial,
            ConsistencyLevel commit,
            @Nullable Executor loop) {
        PaxosRequest.Change change = new PaxosRequest.Change(write, rows.copy(), commit);
        new PaxosRequest(paxos, rows.table(), partition, serial, change, loop).begin();
    }

    /// Has a read at a serial level, which comes next, see all that was decided before.
    ///
    /// @param mayWait for other nodes; else this may throw
    ///     [io.helenus.sstable.model.BlockNotCachedException]
    public void finishDecided(ReadCommand command, ConsistencyLevel level, boolean mayWait) {
        if (level.isSerial() && !command.table().replicas().areHereOnly()) {
            paxos.finish(command, level, mayWait);
        }
    }

    /// Sends the requests to replicas, and holds their timeouts.
    public ReplicaClient replicaClient() {
        return calls;
    }

    /// For writes that depend on what is there.
    public PartitionLocks queues() {
        return queues;
    }

    /// The only way to the partitions of a table that [ReplicatedTable#isTransactional].
    public Transactions transactions() {
        return transactions;
    }

    public PaxosStatistics paxosStatistics() {
        return paxos.statistics();
    }
}
