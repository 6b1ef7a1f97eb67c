package io.helenus.engine.query;

import io.helenus.engine.query.guardrails.GuardrailCheck;
import io.helenus.engine.replication.read.AsyncRead;
import io.helenus.engine.replication.request.RequestDeadline;
import io.helenus.engine.udf.RequestCalls;
import io.helenus.engine.util.budget.RequestAccount;
import io.helenus.engine.util.budget.RequestBudget;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The internals of [Request] that releases up to 1.0 made public. Released programs link to these fields, so they
/// cannot move to another object. Add nothing here: new state belongs in [ExecutionState]. One thread at a time.
public abstract sealed class RequestCompatibility permits Request {
    public Recipient recipient = Recipient.ANY;

    /// What the request draws on when it runs off the event loops; null for the node's own statements.
    public @Nullable RequestBudget budget;

    /// Null until the request needs it.
    private @Nullable ExecutionState execution;

    /// When it was first tried, in microseconds since 1970, if it is tried again; 0 if it is not.
    public long begunMicros;

    /// Set by an execution that completes at once, which saves the transport two clock reads.
    public long elapsedMicros;

    /// What others were asked for when it was tried first; null if they were not, or to ask them anew.
    public @Nullable AsyncRead asked;

    /// Set by the transport for the first attempt on an event loop; null if the request must not share a read.
    public @Nullable SharedReads sharedReads;

    /// Its part in a group of identical reads; null if it has none.
    public @Nullable SharedRead shared;

    /// An earlier attempt has been counted and charged to the per-partition rate limit.
    public boolean isPartitionAdmitted;

    /// For how long it has waited for its service level's turn.
    public long queuedNanos;

    /// An earlier attempt has been counted against the quota, and has set the deadline.
    public boolean isAdmitted;

    /// Null if only the node's timeouts apply.
    public @Nullable RequestDeadline deadline;

    /// It is traced although the client did not ask for it.
    public boolean isSampled;

    /// Set by the execution; null if no guardrail applies to it.
    public @Nullable GuardrailCheck guardrails;

    /// Those of user-defined functions.
    public final RequestCalls functionCalls = new RequestCalls(this::warn);

    RequestCompatibility() {}

    /// The role or connection whose share of the memory budget the request uses.
    abstract Object accountOwner();

    final ExecutionState execution() {
        if (execution == null) {
            execution = new ExecutionState();
        }
        return execution;
    }

    final void resetExecution() {
        recipient = Recipient.ANY;
        budget = null;
        execution = null;
        begunMicros = 0;
        elapsedMicros = 0;
        asked = null;
        sharedReads = null;
        shared = null;
        isPartitionAdmitted = false;
        queuedNanos = 0;
        isAdmitted = false;
        deadline = null;
        isSampled = false;
        guardrails = null;
        functionCalls.reset();
    }

    /// Copies what a later attempt continues from.
    final void copyExecutionTo(RequestCompatibility copy) {
        copy.budget = budget;
        copy.execution = execution == null ? null : execution.forNextAttempt();
        copy.begunMicros = begunMicros;
        copy.asked = asked;
        copy.shared = shared;
        copy.isPartitionAdmitted = isPartitionAdmitted;
        copy.queuedNanos = queuedNanos;
        copy.isAdmitted = isAdmitted;
        copy.deadline = deadline;
        copy.isSampled = isSampled;
        copy.guardrails = guardrails;
    }

    /// Opens an account for one run off the event loops. The caller closes it.
    public RequestAccount openAccount() {
        RequestAccount account =
                new RequestAccount(
                        Objects.requireNonNull(budget),
                        accountOwner(),
                        () -> recipient.requireWaiting(deadline));
        execution().account = account;
        return account;
    }

    /// Runs a continuation of the request, on a thread that may wait.
    public <T> T charged(Supplier<T> work) {
        RequestAccount account = execution == null ? null : execution.account;
        if (account != null) { // a second one could wait for the memory of the first
            return account.run(work);
        }
        if (budget == null) {
            return work.get();
        }
        ExecutionState state = execution();
        try (RequestAccount opened = openAccount()) {
            return opened.run(work);
        } finally {
            state.account = null;
        }
    }

    /// Forgets what an execution has said that was given up and is repeated.
    public void startOver() {
        if (execution != null) {
            execution.trimWarnings(0);
        }
        guardrails = null;
    }

    public void warn(String text) {
        execution().warn(text);
    }

    /// Keeps only the first `max` distinct warnings that were passed to [#warn].
    public void trimWarnings(int max) {
        if (execution != null) {
            execution.trimWarnings(max);
        }
    }

    public List<String> warnings() {
        List<String> own = execution == null ? List.of() : execution.warnings();
        if (guardrails == null || guardrails.warnings().isEmpty()) {
            return own;
        }
        return Stream.concat(guardrails.warnings().stream(), own.stream()).distinct().toList();
    }

    public @Nullable UUID tracingId() {
        return execution == null ? null : execution.tracingId;
    }

    public void tracingId(UUID id) {
        execution().tracingId = id;
    }
}
