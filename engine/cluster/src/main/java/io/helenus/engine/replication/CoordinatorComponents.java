package io.helenus.engine.replication;

import io.helenus.engine.cluster.clock.ClockProbe;
import io.helenus.engine.cluster.clock.WriteClock;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.cluster.placement.SlowReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.batchlog.BatchIds;
import io.helenus.engine.replication.batchlog.Batchlog;
import io.helenus.engine.replication.batchlog.LoggedBatchWriter;
import io.helenus.engine.replication.changefeed.audit.ChangeAudit;
import io.helenus.engine.replication.changefeed.horizon.ChangeOrder;
import io.helenus.engine.replication.changefeed.read.ChangeReader;
import io.helenus.engine.replication.counter.CounterLeader;
import io.helenus.engine.replication.counter.ReplicatedCounterWrites;
import io.helenus.engine.replication.hints.HintResidency;
import io.helenus.engine.replication.hints.HintSender;
import io.helenus.engine.replication.paxos.Ballots;
import io.helenus.engine.replication.paxos.EarlyCommit;
import io.helenus.engine.replication.paxos.PaxosAcceptor;
import io.helenus.engine.replication.paxos.PaxosRequests;
import io.helenus.engine.replication.paxos.PaxosStatistics;
import io.helenus.engine.replication.paxos.RegisterWatchList;
import io.helenus.engine.replication.paxos.StandingPromises;
import io.helenus.engine.replication.ratelimit.ClusterRateLimiter;
import io.helenus.engine.replication.ratelimit.PartitionAdmission;
import io.helenus.engine.replication.ratelimit.ThroughputCaps;
import io.helenus.engine.replication.replica.ConditionalResponses;
import io.helenus.engine.replication.replica.CounterClock;
import io.helenus.engine.replication.replica.PartitionLocks;
import io.helenus.engine.replication.replica.RecoveryGate;
import io.helenus.engine.replication.replica.ReplicaAdmission;
import io.helenus.engine.replication.replica.ReplicaReader;
import io.helenus.engine.replication.replica.ReplicaServer;
import io.helenus.engine.replication.replica.ReplicaWriter;
import io.helenus.engine.replication.request.ClientErrors;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.SpeculativeRetryTimer;
import io.helenus.engine.replication.siblings.write.SiblingWrites;
import io.helenus.engine.replication.sync.CommitRepair;
import io.helenus.engine.replication.sync.DurabilityBarrier;
import io.helenus.engine.replication.sync.OverdueProposalGuard;
import io.helenus.engine.replication.sync.ProposalRepair;
import io.helenus.engine.replication.sync.ReplicaSync;
import io.helenus.engine.replication.sync.SharedPaxosRows;
import io.helenus.engine.replication.transaction.Transactions;
import io.helenus.engine.replication.view.update.BaseTableWriter;
import io.helenus.engine.replication.view.update.ReturningRowCheck;
import io.helenus.engine.replication.view.update.ViewUpdateSender;
import io.helenus.engine.replication.write.ReplayWriter;
import io.helenus.engine.replication.write.ReplicatedWrites;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.engine.util.clock.WallClock;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/// Creates and connects a [Coordinator] and the replication protocols that it routes requests to. The order of creation fixes
/// the order of random draws, on which the seeds of the simulations depend. Any thread.
public final class CoordinatorComponents {
    public final Coordinator coordinator;
    final ClientErrors failures;
    public final PartitionLocks queues;
    public final WriteClock writeClock;
    final CounterClock counterClock;
    public final RecoveryGate recoveryGate;
    public final DurabilityBarrier barrier;
    final CounterLeader counters;
    public final ClusterRateLimiter rateLimiter;
    public final ThroughputCaps throughputCaps;
    final BaseTableWriter baseTables;
    final ReplicaWriter writes;
    public final ReplicaClient calls;
    final HintSender hintSender;
    public final Batchlog batchlog;
    final ReplicatedWrites replicatedWrites;
    public final ChangeOrder changeOrder;
    public final ChangeAudit changeAudit;
    final LoggedBatchWriter loggedBatches;
    final ReplicatedCounterWrites replicatedCounters;
    public final SiblingWrites siblings;
    final PaxosRequests paxos;
    final ProposalRepair proposalRepair;
    public final Transactions transactions;
    public final ChangeReader changeReader;

    private final StorageEngine storage;
    private final CoordinatorEnvironment environment;
    private final ReplicaReader reader;
    private final ReplicaAdmission admission;
    private final SlowReplicas slow;
    private final AtomicLong paxosCopies = new AtomicLong();
    private volatile BiConsumer<TableSchema, ConsistencyLevel> viewGate = (_, _) -> {};

    public CoordinatorComponents(StorageEngine storage, CoordinatorEnvironment environment) {
        coordinator = new Coordinator(storage, environment, this); // not called during construction
        this.storage = storage;
        this.environment = environment;
        MonotonicClock nanoTime = environment.nanoTime();
        WallClock wallMicros = environment.wallMicros();
        RandomGenerator random = environment.random();
        ClusterReplicas replicas = environment.replicas();
        Messenger messenger = environment.messenger();

        // This node as a replica.
        queues = environment.newLocks(RequestTimeouts::write);
        failures = new ClientErrors(environment.self());
        counterClock =
                new CounterClock(environment.hostId(), environment.counterShards(), wallMicros);
        environment.clock().track(counterClock);
        writeClock = new WriteClock(wallMicros);
        environment.clock().track(writeClock);
        barrier = new DurabilityBarrier(storage, environment);
        counters = newCounterLeader();
        rateLimiter = newLimiter(Verb.PARTITION_USAGE, PartitionAdmission.DEBT_NANOS_MAX);
        throughputCaps =
                new ThroughputCaps(newLimiter(Verb.TABLE_USAGE, ThroughputCaps.DEBT_NANOS_MAX));
        recoveryGate = new RecoveryGate(storage.coverage(), environment.timer(), nanoTime);
        reader = new ReplicaReader(storage, environment.readers(), recoveryGate);
        baseTables = new BaseTableWriter(storage, environment);
        admission =
                new ReplicaAdmission(
                        storage,
                        environment.epochs(),
                        environment.writesInFlight(),
                        nanoTime,
                        environment.timer());
        slow = new SlowReplicas(replicas::all, messenger, nanoTime);
        writes = new ReplicaWriter(storage, baseTables, admission, slow, environment.timeouts());

        // Replicated writes.
        calls = newReplicaClient();
        ReplayWriter replays = new ReplayWriter(calls, environment.tables(), wallMicros);
        hintSender = new HintSender(storage, replicas, calls, replays, wallMicros, random);
        batchlog =
                new Batchlog(
                        storage,
                        writes,
                        replays,
                        () -> 2 * environment.timeouts().longest().write().toNanos(),
                        nanoTime,
                        environment.queued());
        BatchIds batchIds = new BatchIds(wallMicros, random);
        environment.clock().track(batchIds);
        ReturningRowCheck returning = new ReturningRowCheck(storage, environment, calls);
        writes.checkViewRowsWith(returning);
        baseTables.passTo(
                new ViewUpdateSender(
                        storage, calls, batchlog, environment.tables(), batchIds, returning),
                batchlog,
                batchIds);
        replicatedWrites = new ReplicatedWrites(calls);
        changeOrder = new ChangeOrder(storage, calls, environment, coordinator::write);
        changeAudit =
                new ChangeAudit(
                        storage,
                        calls,
                        environment,
                        changeOrder,
                        recoveryGate,
                        coordinator::write,
                        coordinator::newReads);
        loggedBatches = new LoggedBatchWriter(calls, batchlog, replicas, batchIds, random);
        replicatedCounters =
                new ReplicatedCounterWrites(
                        calls, counters, replicatedWrites, environment.tables());
        siblings = new SiblingWrites(storage, environment, calls, coordinator::write);

        // Consensus and change feeds.
        PaxosAcceptor acceptor = newAcceptor();
        paxos = newPaxos(acceptor);
        proposalRepair = new ProposalRepair(storage, environment, acceptor, newSync());
        writes.checkCommitsWith(new OverdueProposalGuard(environment, acceptor, proposalRepair));

        transactions = new Transactions(storage, environment, paxos, queues, writeClock);
        changeReader =
                new ChangeReader(storage, calls, changeOrder, environment.readers(), recoveryGate);

        newServer(acceptor).register(messenger);
        messenger.onStart(this::startPeerExchanges);
    }

    /// Starts to share quotas and to compare clocks with the other nodes.
    private void startPeerExchanges() {
        var peers = environment.replicas().peers();
        environment.scheduler().connect(environment.messenger(), peers::live);
        ClockProbe.start(
                environment.clock(),
                peers,
                environment.epochs()::whenAt,
                environment.messenger(),
                environment.timer());
    }

    private CounterLeader newCounterLeader() {
        // Counter tables have no LWTs, so a slow LWT need not hold up increments that share its
        // lock stripe.
        PartitionLocks locks = environment.newLocks(RequestTimeouts::counterWrite);
        return new CounterLeader(
                coordinator::newReads,
                coordinator::readFailed,
                locks,
                storage::recordBytesMax,
                failures,
                counterClock,
                environment.queued());
    }

    private ReplicaClient newReplicaClient() {
        return new ReplicaClient(
                reader,
                writes,
                admission,
                slow,
                environment.epochs(),
                new HintResidency(environment.missed(), environment.replicas(), () -> calls),
                environment.timeouts(),
                failures,
                environment.wallMicros(),
                new SpeculativeRetryTimer(environment.nanoTime(), environment.timer()),
                environment.random(),
                environment.messenger());
    }

    private PaxosAcceptor newAcceptor() {
        return new PaxosAcceptor(
                storage,
                environment.tables(),
                reader,
                environment.newLocks(RequestTimeouts::conditional),
                environment.readers(),
                environment.clock(),
                environment.timer(),
                new RegisterWatchList(environment.nanoTime()),
                new StandingPromises(environment.nanoTime()),
                // Topology changes end with a new epoch; a catch-up after a rollback does not.
                () -> calls.epoch() + paxosCopies.get());
    }

    private PaxosRequests newPaxos(PaxosAcceptor acceptor) {
        return new PaxosRequests(
                calls,
                acceptor,
                new Ballots(environment.wallMicros(), environment.random().nextLong()),
                environment.nanoTime(),
                environment.timer(),
                environment.random(),
                environment.queued(),
                changeOrder,
                new CommitRepair(newSync()),
                new PaxosStatistics());
    }

    ReplicaSync newSync() {
        return new ReplicaSync(
                calls,
                environment.replicas(),
                storage,
                barrier,
                source ->
                        changeAudit
                                .beforeStreamingFrom(source)
                                .thenCompose(_ -> changeOrder.inherit(source)),
                baseTables,
                paxosCopies::incrementAndGet);
    }

    private ReplicaServer newServer(PaxosAcceptor acceptor) {
        return new ReplicaServer(
                storage,
                admission,
                writes,
                reader,
                new ConditionalResponses(environment.nanoTime(), environment.timer()),
                new ReplicaServer.Protocols(
                        request ->
                                recoveryGate.leadIncrement(() -> replicatedCounters.serve(request)),
                        siblings::serve,
                        request -> acceptor.ask(request.bytes(), request),
                        request -> EarlyCommit.serve(request, acceptor, writes),
                        request -> batchlog.take(request.bytes(), request),
                        changeReader::serve,
                        (peer, rows) ->
                                new SharedPaxosRows(rows, environment.decisionsSharedWith(peer))),
                environment.missed(),
                environment.epochs(),
                environment.nanoTime());
    }

    private ClusterRateLimiter newLimiter(Verb verb, long debtNanosMax) {
        return new ClusterRateLimiter(
                verb,
                debtNanosMax,
                environment.replicas()::others,
                environment.nanoTime(),
                environment.timer(),
                environment.messenger());
    }

    /// @param gate throws if a view is not built yet; must not block
    public void admitViewReadsBy(BiConsumer<TableSchema, ConsistencyLevel> gate) {
        viewGate = gate;
    }

    /// Refuses a client's read of a view that is not built yet. Internal readers do not call it.
    public void admitRead(TableSchema table, ConsistencyLevel level) {
        if (table.isView()) {
            viewGate.accept(table, level);
        }
    }
}
