package io.helenus.engine.replication.transaction;

import io.helenus.engine.cluster.barrier.WritesInFlight;
import io.helenus.engine.cluster.clock.WriteClock;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.changefeed.horizon.ChangeHold;
import io.helenus.engine.replication.forward.ForwardServer;
import io.helenus.engine.replication.forward.HotPartitions;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.replication.paxos.PaxosRequests;
import io.helenus.engine.replication.paxos.PaxosStateRow;
import io.helenus.engine.replication.paxos.RegisterSession;
import io.helenus.engine.replication.paxos.RegisterSessions;
import io.helenus.engine.replication.replica.PartitionLocks;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.RequestDeadline;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.util.threads.StripedPool;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Executes the transactions, LWTs and serial reads that this node coordinates. Any thread.
public final class Transactions implements AutoCloseable {
    /// Of a transaction that writes.
    public static final int PARTITIONS_MAX = 100;

    /// Of a transaction's encoded mutations, with its result if it has a request token.
    public static final int BYTES_MAX = 4 << 20;

    /// The request of a write that begins on an event loop.
    public interface LoopCaller {
        Executor loop();

        /// Runs the rest on a thread that may block.
        void leaveLoop(Runnable rest);

        void done(TransactionResult result);

        /// @param cause as [#execute] would throw it
        void failed(RuntimeException cause);
    }

    private final TransactionServices services;
    private final StatementRunner runner;
    private final Forwarding forwarding;
    private final RecoverySweep sweep;

    /// @param locks of the LWTs of a keyspace that has no other replica
    public Transactions(
            StorageEngine storage,
            CoordinatorEnvironment environment,
            PaxosRequests paxos,
            PartitionLocks locks,
            WriteClock clock) {
        long run = paxos.ballots().run();
        services =
                new TransactionServices(
                        storage,
                        environment,
                        paxos,
                        new RegisterSessions(
                                paxos,
                                PartitionStateCodec::isDecodable,
                                PartitionState::hasDiverged),
                        new TransactionStatistics(),
                        new StripedPool<>(),
                        run,
                        new HotPartitions(environment.timing(), run),
                        new OwnReceipts(run),
                        paxos.server().standing(),
                        locks,
                        clock);
        sweep = new RecoverySweep(services);
        runner = new StatementRunner(services);
        forwarding = new Forwarding(services, runner);
        environment
                .messenger()
                .register(
                        Verb.FORWARD,
                        new ForwardServer(
                                        environment,
                                        services.calls().slowReplicas(),
                                        run,
                                        forwarding::serve)
                                ::receive);
        paxos.changeOrder().resolveWith(ChangeHold.Kind.LWT, AttemptChanges.lwtResolver(services));
        paxos.changeOrder()
                .resolveWith(ChangeHold.Kind.TRANSACTION, AttemptChanges.resolver(services));
    }

    /// Lets this node execute the statements that others forward.
    public void decodeWith(StatementDecoder statements) {
        forwarding.decodeWith(statements);
    }

    /// Whether an LWT that holds the lock of a partition has to come here all the same. On the only replica it has to while a
    /// transaction from before or after a change of the mode may be using the partition, or if [#hasUnfinishedLwt].
    public boolean needsRegister(ReplicatedTable table, byte[] partition, boolean mayBlock) {
        if (!table.replicas().areHereOnly() || hasUnfinishedLwt(table, partition, mayBlock)) {
            return true;
        }
        if (!mayHaveRegisters()) {
            return false;
        }
        PaxosKey key = new PaxosKey(table.id(), partition);
        return runner.isInUse(key)
                || services.paxos().server().watchList().contains(key)
                || sweep.mayMissRegisters();
    }

    /// For the last node of a cluster: whether it has accepted a proposal without its commit before the others left.
    ///
    /// @param mayBlock for the disk; otherwise this may throw [io.helenus.sstable.model.RestartException]
    public boolean hasUnfinishedLwt(ReplicatedTable table, byte[] partition, boolean mayBlock) {
        return services.paxos().server().hasUnfinished(table.id(), partition, mayBlock);
    }

    /// The registers of a table that this replica has not seen free. May wait for the disk.
    ///
    /// @param epoch of the metadata; the first call with each has the node scan for registers
    /// @return null while this node coordinates a transaction of the table, or may not know all its registers
    public @Nullable Set<PaxosKey> unsettledRegisters(UUID table, long epoch) {
        return runner.hasTransactionOf(table) || !sweep.requestScan(epoch)
                ? null
                : sweep.unsettled(table);
    }

    /// As [#unsettledRegisters], for a table whose decision scope is changing. Statements of the current scope may go on. A
    /// pause has to be short, so it relies on the scan of the step before it.
    public @Nullable Set<PaxosKey> unsettledInScope(UUID id, long epoch) {
        ReplicatedTable table = services.table(id);
        if (table == null || PaxosStateRow.store(services.storage()) == null) {
            return new TreeSet<>();
        }
        if (runner.hasOutdatedStatementOf(table)) {
            return null;
        }
        if (table.scope().isPaused() ? sweep.mayMissRegisters() : !sweep.requestScan(epoch)) {
            sweep.start();
            return null;
        }
        return sweep.unsettled(id);
    }

    private boolean mayHaveRegisters() {
        return runner.wasUsed() || sweep.hasUsedRegisters();
    }

    /// Blocks until the transaction has an outcome, so it belongs on a virtual thread.
    ///
    /// @throws CqlException with the code `CAS_WRITE_UNKNOWN` if the transaction may have committed; with any other, it
    ///     has not and never will, unless its write type is `SIMPLE`
    /// @throws Scopes.ChangedException if it has to be bound again, and can then be repeated at once
    public TransactionResult execute(Transaction transaction) {
        WritesInFlight.Ticket ticket = services.environment().writesInFlight().begin();
        try {
            return executeCounted(transaction);
        } finally {
            ticket.end();
        }
    }

    private TransactionResult executeCounted(Transaction transaction) {
        SerialStatement statement = new SerialStatement(transaction);
        RegisterSession session =
                services.sessions().open(setDeadline(statement, RequestDeadline.current()));
        Scopes.require(services, statement, false);
        AttemptPlan plan = new AttemptPlan(services, session, List.of(statement));
        try {
            byte[] result = plan.needsLocks() ? null : new OptimisticRead(services, plan).run();
            if (result == null) {
                return forwarding.run(plan);
            }
            if (!plan.isPlain()) {
                services.statistics().add(Event.READ_WITHOUT_LOCKS);
            }
            return new TransactionResult(result, false);
        } catch (Scopes.ChangedException e) {
            Scopes.awaitPauses(services, plan);
            throw e;
        } catch (CqlException.Request | CqlException.Unavailable e) {
            throw StatementErrors.forClient(services, plan, e);
        }
    }

    /// Whether a transaction for which [#execute] has thrown this error may have committed.
    public static boolean mayBeApplied(CqlException error) {
        return StatementErrors.mayBeApplied(error);
    }

    /// Begins a write to one partition, without a request token, on the calling event loop, which saves a thread. On a table's
    /// only replica it may commit within this call, so the calling thread's charges must not be limited there.
    ///
    /// @param deadline of the request; null if the node's timeout applies
    /// @return false if it needs [#execute], as its partition is contended or has a change feed
    /// @throws CqlException if too few replicas are up; the caller is not called then
    public boolean tryOnLoop(
            Transaction write, @Nullable RequestDeadline deadline, LoopCaller caller) {
        SerialStatement statement = new SerialStatement(write);
        return !statement.hasChangeFeed
                && Scopes.admit(services, statement)
                && !services.hot().isHot(statement.home())
                && runner.tryOnLoop(
                        statement, setDeadline(statement, deadline), caller, forwarding);
    }

    /// False until a statement has had to leave its event loop, so that [#isContended] need not be asked.
    public boolean mayHaveContention() {
        return runner.wasUsed();
    }

    /// Whether [#tryOnLoop] would refuse an LWT for that reason.
    public boolean isContended(ReplicatedTable table, byte[] partition) {
        PaxosKey key = new PaxosKey(table.id(), partition);
        return services.hot().isHot(key) || runner.isInUse(key);
    }

    /// @return the time until then
    private long setDeadline(SerialStatement statement, @Nullable RequestDeadline deadline) {
        long nanos = statement.isPlain ? services.lwtTimeoutNanos() : services.timeoutNanos();
        if (deadline != null && (!statement.isPlain || deadline.nanosLeft() < nanos)) {
            nanos = deadline.nanosLeft();
            statement.mayOutlastDeadline = false;
        }
        statement.deadlineNanos = services.nanoTime() + nanos;
        return nanos;
    }

    /// Recovers transactions that their coordinators have left. To be called every second or so; does not wait.
    public void recover() {
        sweep.start();
        forwarding.expire();
        services.standing().expire(services.paxos());
    }

    /// Fails the transactions that are waiting, and all later ones. Their timers and responses end with the node.
    @Override
    public void close() {
        services.sessions().close();
    }

    /// Whether this node has ever had a transactional table, so that [#recover] may find work even if it has none now.
    public boolean wereEverUsed() {
        return sweep.hasUsedRegisters();
    }

    /// How many partitions this node has not yet seen to be free after a transaction.
    public int watchedPartitions() {
        return services.paxos().server().watchList().size();
    }

    TransactionServices services() {
        return services;
    }

    public TransactionStatistics statistics() {
        return services.statistics();
    }
}
