package io.helenus.engine.replication.transaction;

import io.helenus.engine.cluster.barrier.WritesInFlight;
import io.helenus.engine.cluster.fairness.ScheduledLevel;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.replication.paxos.LocalQueue;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.replication.paxos.RegisterSession;
import io.helenus.engine.replication.transaction.SerialStatement.Deferred;
import io.helenus.engine.replication.transaction.SerialStatement.Done;
import io.helenus.engine.replication.transaction.SerialStatement.Failed;
import io.helenus.engine.replication.transaction.SerialStatement.Outcome;
import io.helenus.engine.util.budget.Charge;
import io.helenus.sstable.model.RestartException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Executes statements on this node: queues them, and runs each alone or in a group. Any thread.
final class StatementRunner {
    private final TransactionServices services;
    private final LocalQueue<SerialStatement> queue = new LocalQueue<>();
    private volatile boolean wasUsed;

    StatementRunner(TransactionServices services) {
        this.services = services;
    }

    /// Whether a statement has ever been queued, other than on an event loop for a partition with other replicas.
    boolean wasUsed() {
        return wasUsed;
    }

    private void markUsed() {
        if (!wasUsed) {
            wasUsed = true;
        }
    }

    boolean isInUse(PaxosKey key) {
        return queue.isInUse(key);
    }

    boolean hasTransactionOf(UUID table) {
        return queue.anyMatch(each -> !each.isPlain && each.tables.containsKey(table));
    }

    /// Whether a statement may be deciding in a scope that the table has left, or is about to leave.
    boolean hasOutdatedStatementOf(ReplicatedTable now) {
        return queue.anyMatch(each -> {
            ReplicatedTable bound = each.tables.get(now.id());
            return bound != null && Scopes.isOutdated(bound, now, true);
        });
    }

    /// Blocks until a plan's only statement has an outcome on this node.
    TransactionResult run(AttemptPlan plan) {
        return Objects.requireNonNull(runUnless(plan, () -> false));
    }

    /// @param shouldForward see [SerialStatement#shouldForward]
    /// @return null if it should be forwarded
    @Nullable TransactionResult runUnless(AttemptPlan plan, BooleanSupplier shouldForward) {
        markUsed();
        SerialStatement statement = plan.first();
        statement.wake = plan.session().waiter()::wake;
        statement.shouldForward = shouldForward;
        statement.account = Charge.requestAccount();
        while (true) {
            switch (queueOnce(plan)) {
                case Done(var result) -> {
                    return result;
                }
                case Failed(var cause) -> throw cause;
                case Deferred _ -> statement.reset();
            }
            if (shouldForward.getAsBoolean()) {
                return null;
            }
        }
    }

    private Outcome queueOnce(AttemptPlan plan) {
        SerialStatement statement = plan.first();
        RegisterSession session = plan.session();
        // A timeout in the queue would leave the outcome of a statement that was taken back
        // unknown.
        LocalQueue<SerialStatement>.Ticket ticket =
                statement.isInDoubt()
                        ? queue.joinAhead(plan.members().keySet(), statement, statement.wake)
                        : queue.join(plan.members().keySet(), statement, statement.wake);
        statement.hasQueued |= !ticket.isFirst();
        boolean isHandedOver = false;
        try {
            boolean _ =
                    session.await(() -> ticket.isFirst() || statement.hasOutcome(), Long.MAX_VALUE);
            StatementGroup group = new StatementGroup(statement);
            LocalQueue.Start start = ticket.start(group::tryAdd);
            if (start == LocalQueue.Start.STARTED) {
                if (group.statements().size() == 1) {
                    isHandedOver = true;
                    new Execution(services, plan, ticket).run();
                } else {
                    services.environment()
                            .queued()
                            .execute(
                                    ScheduledLevel.inCurrent(
                                            () -> runGroup(group.statements(), ticket)));
                    isHandedOver = true;
                }
            }
            // A group's decision resolves a statement in doubt even if it defers that statement.
            boolean isInGroup = start != LocalQueue.Start.LEFT;
            boolean isExtended =
                    !session.await(statement::hasOutcome, Long.MAX_VALUE)
                            && statement.mayOutlastDeadline
                            && (statement.hasPendingEffects()
                                    || isInGroup && statement.isInDoubt());
            if (isExtended) {
                session.extend(services.lwtTimeoutNanos());
                boolean _ = session.await(statement::hasOutcome, Long.MAX_VALUE);
            }
            Outcome outcome = leave(plan, () -> services.timeout(0));
            // The extension is for learning the outcome, not for another attempt.
            return isExtended && outcome instanceof Deferred
                    ? new Failed(services.timeout(0))
                    : outcome;
        } catch (RuntimeException e) { // the node is shutting down
            return leave(plan, () -> e);
        } finally {
            if (!isHandedOver) {
                ticket.leave();
            }
        }
    }

    private Outcome leave(AttemptPlan plan, Supplier<RuntimeException> cause) {
        return plan.first()
                .leave(mayBeApplied ->
                        mayBeApplied
                                ? StatementErrors.unknown(services, plan, cause.get())
                                : cause.get());
    }

    /// A group has a thread of its own, so that no statement's deadline ends it for the others.
    private void runGroup(
            List<SerialStatement> statements, LocalQueue<SerialStatement>.Ticket ticket) {
        long now = services.nanoTime();
        long nanos =
                statements.stream().mapToLong(each -> each.deadlineNanos - now).max().orElseThrow();
        AttemptPlan plan;
        try {
            plan = new AttemptPlan(services, services.sessions().open(nanos), statements);
        } catch (RuntimeException _) { // each statement finds out whether it is affected
            ticket.leave();
            for (SerialStatement statement : statements) {
                statement.runsAlone = true;
                statement.end(new Deferred());
            }
            return;
        }
        new Execution(services, plan, ticket).run();
    }

    /// See [Transactions#tryOnLoop].
    boolean tryOnLoop(
            SerialStatement statement,
            long timeoutNanos,
            Transactions.LoopCaller caller,
            Forwarding forwarding) {
        OnLoop steps = new OnLoop(caller, forwarding);
        AttemptPlan plan =
                new AttemptPlan(
                        services,
                        services.sessions()
                                .openOnLoop(timeoutNanos, () -> caller.loop().execute(steps)),
                        List.of(statement));
        if (plan.home().request.replicas() == null) {
            if (statement.isPlain) { // its caller holds the partition lock, for which it would wait
                return false;
            }
            markUsed();
        }
        LocalQueue<SerialStatement>.Ticket ticket = queue.tryStart(statement.home(), statement);
        if (ticket != null) {
            statement.shouldForward = () -> forwarding.shouldForward(plan);
            Execution execution = new Execution(services, plan, ticket);
            steps.running =
                    new Running(plan, execution, services.environment().writesInFlight().begin());
            steps.run();
        }
        return ticket != null;
    }

    private record Running(AttemptPlan plan, Execution execution, WritesInFlight.Ticket inFlight) {}

    /// Continues an execution after each round on its event loop, and on a thread once it has to wait for anything else.
    private final class OnLoop implements Runnable {
        private final Transactions.LoopCaller caller;
        private final Forwarding forwarding;
        private @Nullable Running running; // null once the loop is done with it

        OnLoop(Transactions.LoopCaller caller, Forwarding forwarding) {
            this.forwarding = forwarding;
            this.caller = caller;
        }

        @Override
        public void run() {
            Running lwt = running;
            if (lwt == null) {
                return;
            }
            try {
                if (!lwt.execution().advance()) {
                    return;
                }
            } catch (RestartException _) {
                running = null;
                caller.leaveLoop(() -> {
                    lwt.plan().session().moveToThisThread();
                    finish(lwt);
                });
                return;
            }
            running = null;
            finish(lwt);
        }

        private void finish(Running lwt) {
            lwt.execution().run();
            TransactionResult result;
            try {
                result =
                        switch (leave(lwt.plan(), () -> services.timeout(0))) {
                            case Done done -> done.result();
                            case Failed(var cause) -> throw cause;
                            case Deferred _ -> { // after a conflict, and so off the loop
                                lwt.plan().first().reset();
                                yield forwarding.run(lwt.plan());
                            }
                        };
            } catch (RuntimeException e) {
                caller.failed(StatementErrors.forClient(services, lwt.plan(), e));
                return;
            } finally {
                lwt.inFlight().end();
            }
            caller.done(result);
        }
    }
}
