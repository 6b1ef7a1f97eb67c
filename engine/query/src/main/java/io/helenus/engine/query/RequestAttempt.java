package io.helenus.engine.query;

import io.helenus.engine.query.RequestHandler.Outcome;
import io.helenus.engine.util.budget.RequestBudget;
import io.helenus.sstable.model.RestartException.Reason;
import org.jspecify.annotations.Nullable;

/// Owns the restarts of a request: whether the current attempt may block, and what a later one must not repeat. A CQL
/// [Request] is its own attempt, so it allocates none. One thread at a time.
///
/// An attempt that cannot finish on its event loop returns [#restart], or throws a
/// [io.helenus.sstable.model.RestartException] from any depth, which [RequestHandler#attempt] passes to that method.
/// Every charge of memory or work can throw one. A side effect must therefore follow the last charge, or be recorded for
/// the next attempt, as the admissions are.
public sealed class RequestAttempt permits Request {
    /// Provides memory off the event loops, and counts restarts; null for the node's own statements.
    public @Nullable RequestBudget budget;

    /// When the execution began, in microseconds since 1970; 0 if no attempt has recorded that.
    public long begunMicros;

    /// The request has been counted against its quota, and has its deadline.
    public boolean isAdmitted;

    /// See [#claimPartitionAdmission].
    public boolean isPartitionAdmitted;

    private boolean mayBlock = true;
    private boolean isRepeated;
    private boolean isCostly;

    /// @param mayBlock false on an event loop
    public final void begin(boolean mayBlock) {
        this.mayBlock = mayBlock;
    }

    public final boolean mayBlock() {
        return mayBlock;
    }

    /// Whether the request has had an earlier attempt.
    public final boolean isRepeated() {
        return isRepeated;
    }

    /// Whether it has left its event loop for more than a disk read or a conflict, and so needs an
    /// [io.helenus.engine.util.budget.Admission].
    public final boolean isCostly() {
        return isCostly;
    }

    /// Whether the caller has to charge the per-partition rate limits; true once for each request.
    public final boolean claimPartitionAdmission() {
        boolean isFirst = !isPartitionAdmitted;
        isPartitionAdmitted = true;
        return isFirst;
    }

    /// Ends this attempt, which has written nothing. The next one runs on a thread that may block.
    public final Outcome restart(Reason reason) {
        if (budget != null) {
            budget.countRestart(reason);
        }
        isCostly |= reason != Reason.DISK && reason != Reason.STATE;
        startOver();
        return Outcome.NEEDS_IO;
    }

    /// Ends this attempt. The next one runs on the event loop, when the replicas or an identical read have responded.
    public final Outcome awaitResponses() {
        isRepeated = true;
        return Outcome.ASKED;
    }

    /// Discards what the next attempt produces again.
    public void startOver() {
        isRepeated = true;
    }

    final void resetAttempt() {
        budget = null;
        begunMicros = 0;
        isAdmitted = false;
        isPartitionAdmitted = false;
        mayBlock = true;
        isRepeated = false;
        isCostly = false;
    }

    final void copyAttemptTo(RequestAttempt copy) {
        copy.budget = budget;
        copy.begunMicros = begunMicros;
        copy.isAdmitted = isAdmitted;
        copy.isPartitionAdmitted = isPartitionAdmitted;
        copy.isRepeated = isRepeated;
        copy.isCostly = isCostly;
    }
}
