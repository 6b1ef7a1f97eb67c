package io.helenus.engine.replication.transaction;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.replication.changefeed.horizon.ChangeHold;
import io.helenus.engine.replication.paxos.PaxosRequests;
import io.helenus.engine.replication.paxos.RegisterSession;
import io.helenus.engine.replication.paxos.RegisterSessions;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.RequestDeadline;
import io.helenus.engine.replication.transaction.Holder.CommitRecord;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.engine.storage.StorageEngine;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes the transactions that this node coordinates. Any thread.
public final class Transactions implements AutoCloseable {
    /// Of a transaction that writes.
    public static final int PARTITIONS_MAX = 100;

    /// Of a transaction's encoded mutations, with its result if it has a request token.
    public static final int BYTES_MAX = 4 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(Transactions.class);
    private static final int LEASE_MILLIS = 1_000;
    private static final int LEASE_MILLIS_PER_PARTITION = 20;
    private static final int LEASE_MILLIS_MAX = 5_000;

    private final TransactionServices services;
    private final LocalQueue queue = new LocalQueue();
    private final RecoverySweep sweep;

    public Transactions(
            StorageEngine storage, CoordinatorEnvironment environment, PaxosRequests paxos) {
        services =
                new TransactionServices(
                        storage,
                        environment,
                        paxos,
                        new RegisterSessions(paxos, PartitionStateCodec::isDecodable),
                        new TransactionStatistics(),
                        new ConcurrentLinkedQueue<>());
        sweep = new RecoverySweep(services);
        paxos.changeOrder()
                .resolveWith(ChangeHold.Kind.TRANSACTION, AttemptChanges.resolver(services));
    }

    /// Blocks until the transaction has an outcome, so it belongs on a virtual thread.
    ///
    /// @throws CqlException with the code `CAS_WRITE_UNKNOWN` if the transaction may have committed; with any other, it
    ///     has not and never will, unless its write type is `SIMPLE`
    public TransactionResult execute(Transaction transaction) {
        RequestDeadline deadline = RequestDeadline.current();
        RegisterSession session =
                services.sessions()
                        .open(deadline == null ? services.timeoutNanos() : deadline.nanosLeft());
        try {
            TransactionPlan plan = new TransactionPlan(services, session, transaction);
            if (!plan.needsLocks()) {
                byte[] result =
                        new OptimisticRead(services, session, plan.members()).run(transaction);
                if (result != null) {
                    services.statistics().add(Event.READ_WITHOUT_LOCKS);
                    return new TransactionResult(result, false);
                }
            }
            return new Execution(session, plan).run();
        } catch (CqlException.Request e) {
            throw counted(transaction.isReadOnly() ? asReadError(e) : e);
        }
    }

    private CqlException asReadError(CqlException.Request error) {
        return switch (error.code()) {
            case WRITE_TIMEOUT, CAS_WRITE_UNKNOWN ->
                    services.calls().failures().readTimeout(ConsistencyLevel.SERIAL, 0, 1);
            case WRITE_FAILURE ->
                    services.calls().failures().asReadFailure(error, ConsistencyLevel.SERIAL);
            default -> error;
        };
    }

    private CqlException counted(CqlException error) {
        if (error.code() == ErrorCode.CAS_WRITE_UNKNOWN) {
            services.statistics().add(Event.UNKNOWN);
        } else if (error.code() == ErrorCode.WRITE_TIMEOUT
                || error.code() == ErrorCode.READ_TIMEOUT) {
            services.statistics().add(Event.TIMED_OUT);
        }
        return error;
    }

    /// The attempts of one transaction.
    private final class Execution {
        private final RegisterSession session;
        private final TransactionPlan plan;
        private final ConflictWait conflicts;
        private final LocalQueue.Ticket ticket;
        private boolean areWritesOnQuorums;
        private boolean isCleaningUp; // another thread leaves the queue

        Execution(RegisterSession session, TransactionPlan plan) {
            this.session = session;
            this.plan = plan;
            conflicts = new ConflictWait(services, session, services.wallMicros());
            ticket = queue.join(List.copyOf(plan.members().keySet()), session.waiter()::wake);
        }

        TransactionResult run() {
            try {
                if (!session.await(ticket::isFirst, Long.MAX_VALUE)) {
                    throw services.timeout(0);
                }
                return runAttempts();
            } finally {
                if (!isCleaningUp) {
                    ticket.leave();
                }
            }
        }

        private TransactionResult runAttempts() {
            int partitions = Math.min(plan.members().size(), PARTITIONS_MAX);
            int leaseMillis = LEASE_MILLIS + LEASE_MILLIS_PER_PARTITION * partitions;
            long number = services.wallMicros();
            while (true) {
                AttemptId id = new AttemptId(number, services.environment().random().nextLong());
                Attempt attempt = new Attempt(services, session, plan, conflicts, id, leaseMillis);
                switch (runOne(attempt)) {
                    case Attempt.Committed(var result, var record, var writes) -> {
                        services.statistics().add(Event.COMMITTED);
                        if (record != null) {
                            apply(attempt, record);
                        } else if (plan.respondsEarly() && attempt.locked().isEmpty()) {
                            cleanUp(attempt, completion -> settle(attempt, completion, null));
                        } else {
                            areWritesOnQuorums = !attempt.isCommitMissing();
                            attempt.changes().end(areWritesOnQuorums);
                            unlockLater(attempt);
                        }
                        new Publication(services, session)
                                .toMixedTables(writes, plan.writeLevel(), areWritesOnQuorums);
                        return result;
                    }
                    case Attempt.Repeated(Receipt receipt) -> {
                        unlockLater(attempt);
                        TransactionResult result = plan.replay(receipt);
                        awaitMixedPartitions(id);
                        services.statistics().add(Event.REPLAYED);
                        return result;
                    }
                    case Attempt.Fenced(long fence) -> {
                        services.statistics().add(Event.RESTARTED);
                        new Completion(services, session, attempt.decisions())
                                .unlock(attempt.locked(), id);
                        number = Math.max(services.wallMicros(), fence + 1);
                        leaseMillis = Math.min(2 * leaseMillis, LEASE_MILLIS_MAX);
                    }
                }
            }
        }

        /// The original request may not have been applied everywhere yet, and plain reads ignore its locks.
        private void awaitMixedPartitions(AttemptId id) {
            for (Member member : plan.members().values()) {
                if (member.hasMixedReads && !plan.isToken(member)) {
                    conflicts.await(member, id, false);
                }
            }
        }

        private Attempt.End runOne(Attempt attempt) {
            try {
                Attempt.End end = attempt.run();
                if (!(end instanceof Attempt.Committed)) {
                    attempt.changes().end(true);
                }
                return end;
            } catch (RuntimeException e) {
                attempt.changes().end(!attempt.isInDoubt());
                if (attempt.isInDoubt()) { // recovery decides, and releases the locks
                    throw services.unknown(e);
                }
                unlockLater(attempt);
                throw e;
            }
        }

        /// Once the commit is final, the transaction has succeeded whatever happens here: its locks keep readers from seeing
        /// the old rows.
        private void apply(Attempt attempt, CommitRecord record) {
            PartitionAddress home = attempt.home();
            boolean isFinal = record.nextHome() == null;
            try {
                Completion completion =
                        new Completion(services, services.newSession(), attempt.decisions());
                if (attempt.isCommitMissing()) {
                    var _ = completion.read(home);
                }
                CommitRecord rest = completion.confirm(record, plan.respondsEarly());
                if (rest == null) {
                    throw new CancellationException("Another node has finished or aborted it");
                }
                isFinal = true;
                if (plan.respondsEarly()
                        && new Publication(services, completion.session())
                                .toLocalQuorums(rest.writes())) {
                    cleanUp(
                            attempt,
                            later -> {
                                settle(attempt, later, rest);
                                later.removeRecords(home, record, Event.RECORD_REMOVED);
                            });
                    return;
                }
                settle(attempt, completion, rest);
                areWritesOnQuorums = true;
            } catch (RuntimeException e) {
                LOG.debug("Applying transaction {} is left to recovery", record.attempt(), e);
                attempt.changes().end(false);
                if (isFinal) {
                    return;
                }
                throw services.unknown(e);
            }
            cleanUp(
                    attempt,
                    completion -> completion.removeRecords(home, record, Event.RECORD_REMOVED));
        }

        /// Brings all writes to quorums, and then releases their change feeds.
        ///
        /// @param rest has the partitions that are still locked; null for none
        private static void settle(
                Attempt attempt, Completion completion, @Nullable CommitRecord rest) {
            boolean isSettled = false;
            try {
                if (rest != null) {
                    completion.apply(rest, false);
                }
                completion.awaitCommits();
                isSettled = true;
            } finally {
                attempt.changes().end(isSettled);
            }
        }

        private void unlockLater(Attempt attempt) {
            List<PartitionAddress> locked = attempt.locked();
            AttemptId id = attempt.id();
            if (!locked.isEmpty()) {
                cleanUp(attempt, completion -> completion.unlock(locked, id));
            }
        }

        /// The client does not wait for this, but the next transaction in the queue does.
        private void cleanUp(Attempt attempt, Consumer<Completion> work) {
            services.environment()
                    .queued()
                    .execute(() -> {
                        try {
                            work.accept(
                                    new Completion(
                                            services, services.newSession(), attempt.decisions()));
                        } catch (RuntimeException e) { // also when the node shuts down
                            LOG.debug("Cleaning up after a transaction is left to recovery", e);
                        } finally {
                            ticket.leave();
                        }
                    });
            isCleaningUp = true;
        }
    }

    /// Recovers transactions that their coordinators have left. To be called every second or so; does not wait.
    public void recover() {
        sweep.start();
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
