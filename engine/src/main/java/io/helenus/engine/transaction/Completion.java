package io.helenus.engine.transaction;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.paxos.RegisterChange;
import io.helenus.engine.paxos.RegisterRequest;
import io.helenus.engine.paxos.RegisterRequest.Outcome;
import io.helenus.engine.paxos.RegisterSession;
import io.helenus.engine.placement.KeyspaceReplicas;
import io.helenus.engine.placement.ReplicatedTable;
import io.helenus.engine.transaction.Holder.CommitRecord;
import io.helenus.engine.transaction.Holder.Lock;
import io.helenus.engine.transaction.Holder.Write;
import io.helenus.engine.transaction.TransactionStatistics.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The steps that end an attempt. They are idempotent, so its coordinator and any number of other nodes may take them at
/// the same time. Each method returns when its step is decided, or throws a [CqlException]. One thread.
final class Completion {
    private static final long BACK_OFF_NANOS_MIN = 2_000_000;
    private static final int DOUBLINGS_MAX = 6;

    private final TransactionServices services;
    private final RegisterSession session;

    /// A change of one register.
    ///
    /// @param request null if the keyspace has been dropped
    /// @param transition returns null if there is nothing to do
    /// @param event counted if the register is changed
    private record Step(
            @Nullable RegisterRequest request,
            Function<PartitionState, @Nullable RegisterChange> transition,
            @Nullable Event event) {}

    Completion(TransactionServices services, RegisterSession session) {
        this.services = services;
        this.session = session;
    }

    /// Ends the attempt that holds a partition: finishes it if it has committed, and aborts it otherwise.
    void recover(PartitionAddress held, Holder holder) {
        switch (holder) {
            case CommitRecord record -> {
                requireEpoch(record);
                finish(held, record);
            }
            case Lock lock -> {
                if (!decide(lock)) {
                    run(List.of(release(held, lock.attempt(), Event.ABORTED)));
                }
            }
        }
    }

    /// Finishes the attempt of a lock if it has a commit record, and otherwise keeps it from committing.
    ///
    /// @return whether it had a record
    boolean decide(Lock lock) {
        requireEpoch(lock);
        CommitRecord record = fence(lock);
        if (record != null) {
            finish(lock.home(), record);
        }
        return record != null;
    }

    /// A table that this node does not know yet would count as dropped.
    private void requireEpoch(Holder holder) {
        if (services.calls().epoch() < holder.lease().epoch()) {
            throw services.timeout(0);
        }
    }

    /// Makes sure that an attempt cannot commit any more.
    ///
    /// @return its record, if it has committed and is not finished
    private @Nullable CommitRecord fence(Lock lock) {
        AttemptId attempt = lock.attempt();
        PartitionState home =
                update(
                        lock.home(),
                        state ->
                                state.isHeldBy(attempt) || state.fence() >= attempt.number()
                                        ? null
                                        : state.fencing(attempt).toChange());
        return home != null
                        && home.isHeldBy(attempt)
                        && home.holder() instanceof CommitRecord record
                ? record
                : null;
    }

    private void finish(PartitionAddress home, CommitRecord record) {
        apply(record, true);
        run(List.of(release(home, record.attempt(), Event.RECOVERED)));
    }

    /// Writes and unlocks the partitions that a committed transaction still has locked.
    ///
    /// @param isLate whether tables may have been truncated since the commit; their mutations are discarded then
    void apply(CommitRecord record, boolean isLate) {
        List<Step> steps = new ArrayList<>();
        for (Write write : record.writes()) {
            ReplicatedTable table = table(write.address());
            boolean isGone =
                    table == null
                            || isLate
                                    && table.store().legacyTruncatedAtMicros()
                                            >= record.committedMicros();
            byte[] mutation = isGone ? PartitionState.NO_MUTATION : write.mutation();
            AttemptId attempt = record.attempt();
            steps.add(
                    new Step(
                            request(write.address(), table),
                            state ->
                                    state.isHeldBy(attempt)
                                            ? state.committed(
                                                            attempt,
                                                            record.timestamp(),
                                                            write.receipt())
                                                    .toChange(mutation)
                                            : null,
                            Event.APPLIED));
        }
        run(steps);
    }

    /// Only after [#apply] has returned.
    void removeRecord(PartitionAddress home, AttemptId attempt) {
        run(List.of(release(home, attempt, Event.RECORD_REMOVED)));
    }

    /// Only for an attempt that has no proposal to commit in progress.
    void unlock(List<PartitionAddress> locked, AttemptId attempt) {
        run(locked.stream().map(address -> release(address, attempt, null)).toList());
    }

    private Step release(PartitionAddress address, AttemptId attempt, @Nullable Event event) {
        return new Step(
                request(address, table(address)),
                state -> state.isHeldBy(attempt) ? state.heldBy(null).toChange() : null,
                event);
    }

    /// Finishes any proposal in progress.
    ///
    /// @return null if the keyspace has been dropped
    @Nullable PartitionState read(PartitionAddress address) {
        return update(address, _ -> null);
    }

    /// @return the state before the transition; null if the keyspace has been dropped
    private @Nullable PartitionState update(
            PartitionAddress address,
            Function<PartitionState, @Nullable RegisterChange> transition) {
        RegisterRequest request = request(address, table(address));
        run(List.of(new Step(request, transition, null)));
        return request == null ? null : PartitionState.of(request.register());
    }

    private @Nullable ReplicatedTable table(PartitionAddress address) {
        return services.environment().tables().apply(address.key().table());
    }

    private @Nullable RegisterRequest request(
            PartitionAddress address, @Nullable ReplicatedTable table) {
        KeyspaceReplicas replicas =
                table != null
                        ? table.replicas()
                        : services.environment().replicas().find(address.keyspace());
        return replicas == null
                ? null
                : new RegisterRequest(session, address.key(), replicas, table);
    }

    /// Takes the steps concurrently. A step that fails does not stop the others.
    private void run(List<Step> steps) {
        CqlException failure = null;
        List<Step> left = steps;
        for (int tries = 0; !left.isEmpty(); tries++) {
            if (tries > 0) {
                session.backOff(BACK_OFF_NANOS_MIN << Math.min(tries - 1, DOUBLINGS_MAX));
            }
            if (session.nanosLeft() <= 0) {
                throw services.timeout(tries);
            }
            tryOnce(left);
            List<Step> contended = new ArrayList<>();
            for (Step step : left) {
                RegisterRequest request = step.request();
                Outcome outcome = request == null ? Outcome.READ : request.outcome();
                if (outcome == Outcome.CONTENDED || request != null && request.isCommitMissing()) {
                    contended.add(step);
                } else if (outcome == Outcome.WRITTEN && step.event() != null) {
                    services.statistics().add(step.event());
                } else if (request != null && request.failure() != null) {
                    failure = request.failure();
                }
            }
            left = contended;
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void tryOnce(List<Step> steps) {
        List<RegisterRequest> requests = new ArrayList<>(steps.size());
        for (Step step : steps) {
            RegisterRequest request = step.request();
            if (request != null) {
                request.update(
                        RegisterRequest.NO_PRIORITY,
                        null,
                        register -> step.transition().apply(PartitionState.of(register)));
                requests.add(request);
            }
        }
        session.await(requests);
    }
}
