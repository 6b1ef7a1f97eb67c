package io.helenus.engine.query;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.query.guardrails.GuardrailCheck;
import io.helenus.engine.replication.read.AsyncRead;
import io.helenus.engine.replication.request.RequestDeadline;
import io.helenus.engine.udf.RequestCalls;
import io.helenus.engine.util.budget.RequestAccount;
import io.helenus.engine.util.budget.RequestBudget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The options of one request, decoded by the transport. Reused. Slices (bound values, paging state) point into the
/// frame and are valid until the handler returns; asynchronous work uses a [#detach]ed copy.
public final class Request {
    /// No value given.
    public static final long NO_TIMESTAMP = Long.MIN_VALUE;

    public static final int NO_NOW = Integer.MIN_VALUE;

    /// Where no more is said of memory.
    private static final int PAGE_BYTES_MAX = 8 << 20;

    public int protocolVersion;
    public ConsistencyLevel consistency = ConsistencyLevel.ONE;
    public ConsistencyLevel serialConsistency = ConsistencyLevel.SERIAL;

    /// The client asked to leave out result metadata; it has it from PREPARE.
    public boolean skipMetadata;

    /// Rows per page; 0 or less means no paging.
    public int pageSize;

    public byte @Nullable [] pagingState;

    /// Bytes at which a page ends even if it could have more rows.
    public int pageBytesMax = PAGE_BYTES_MAX;

    public Recipient recipient = Recipient.ANY;

    /// What the request draws on when it runs off the event loops; null for the node's own statements.
    public @Nullable RequestBudget budget;

    private @Nullable RequestAccount account;

    /// Microseconds, or [#NO_TIMESTAMP].
    public long defaultTimestamp = NO_TIMESTAMP;

    /// Seconds since 1970 that decide expiry (v5), or [#NO_NOW].
    public int nowInSeconds = NO_NOW;

    /// Keyspace of this request (v5), or null: the connection's.
    public @Nullable String keyspace;

    /// v5: the id of the result metadata that the client holds; null if it sent none.
    public byte @Nullable [] resultMetadataId;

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

    /// The client wants to know what is done for it.
    public boolean tracing;

    /// It is traced although the client did not ask for it.
    public boolean isSampled;

    public BoundValues values = new BoundValues();
    public ClientState client = new ClientState("");

    /// Set by the execution; null if no guardrail applies to it.
    public @Nullable GuardrailCheck guardrails;

    /// Set by the execution: texts for the frame's warnings, in order.
    private @Nullable List<String> warnings;

    /// Those of user-defined functions.
    public final RequestCalls functionCalls = new RequestCalls(this::warn);

    /// Set by the execution.
    private @Nullable UUID tracingId;

    /// As received; echoed only by what asks for it.
    private Map<String, byte[]> customPayload = Map.of();

    /// Defaults for a new request.
    public Request reset(int protocolVersion, ClientState client) {
        this.protocolVersion = protocolVersion;
        this.client = client;
        consistency = ConsistencyLevel.ONE;
        serialConsistency = ConsistencyLevel.SERIAL;
        skipMetadata = false;
        pageSize = 0;
        pagingState = null;
        pageBytesMax = PAGE_BYTES_MAX;
        budget = null;
        account = null;
        recipient = Recipient.ANY;
        defaultTimestamp = NO_TIMESTAMP;
        nowInSeconds = NO_NOW;
        keyspace = null;
        resultMetadataId = null;
        begunMicros = 0;
        elapsedMicros = 0;
        asked = null;
        sharedReads = null;
        shared = null;
        isPartitionAdmitted = false;
        queuedNanos = 0;
        isAdmitted = false;
        deadline = null;
        tracing = false;
        isSampled = false;
        warnings = null;
        guardrails = null;
        functionCalls.reset();
        tracingId = null;
        customPayload = Map.of();
        return this;
    }

    /// Opens an account for one run off the event loops. The caller closes it.
    public RequestAccount openAccount() {
        String role = client.role();
        account =
                new RequestAccount(
                        Objects.requireNonNull(budget),
                        role != null ? role : client,
                        () -> recipient.requireWaiting(deadline));
        return account;
    }

    /// Runs a continuation of the request, on a thread that may wait.
    public <T> T charged(Supplier<T> work) {
        if (account != null) { // a second one could wait for the memory of the first
            return account.run(work);
        }
        if (budget == null) {
            return work.get();
        }
        try (RequestAccount opened = openAccount()) {
            return opened.run(work);
        } finally {
            account = null;
        }
    }

    public boolean isTraced() {
        return tracing || isSampled;
    }

    /// The keyspace for unqualified names: the request's, else the connection's, else null.
    public @Nullable String effectiveKeyspace() {
        return keyspace != null ? keyspace : client.keyspace();
    }

    /// Forgets what an execution has said that was given up and is repeated.
    public void startOver() {
        warnings = null;
        guardrails = null;
    }

    public void warn(String text) {
        if (warnings == null) {
            warnings = new ArrayList<>();
        }
        warnings.add(text);
    }

    /// Keeps only the first `max` distinct warnings that were passed to [#warn].
    public void trimWarnings(int max) {
        if (warnings != null) {
            warnings = new ArrayList<>(warnings.stream().distinct().limit(max).toList());
        }
    }

    public List<String> warnings() {
        List<String> own = warnings == null ? List.of() : warnings;
        if (guardrails == null || guardrails.warnings().isEmpty()) {
            return own;
        }
        return Stream.concat(guardrails.warnings().stream(), own.stream()).distinct().toList();
    }

    public @Nullable UUID tracingId() {
        return tracingId;
    }

    public void tracingId(UUID id) {
        tracingId = id;
    }

    public Map<String, byte[]> customPayload() {
        return customPayload;
    }

    public void customPayload(Map<String, byte[]> payload) {
        // Not Map.copyOf, which takes quadratic time for keys with one hash code.
        customPayload = Collections.unmodifiableMap(new HashMap<>(payload));
    }

    /// A copy that does not share bytes with the frame. It has no recipient: the transport reuses that for other
    /// clients unless the request is deferred, and a copy may outlive its request.
    public Request detach() {
        Request copy = new Request();
        copy.reset(protocolVersion, client);
        copy.consistency = consistency;
        copy.serialConsistency = serialConsistency;
        copy.skipMetadata = skipMetadata;
        copy.pageSize = pageSize;
        copy.pagingState = pagingState;
        copy.pageBytesMax = pageBytesMax;
        copy.budget = budget;
        copy.account = account;
        copy.defaultTimestamp = defaultTimestamp;
        copy.nowInSeconds = nowInSeconds;
        copy.begunMicros = begunMicros;
        copy.asked = asked;
        copy.shared = shared;
        copy.queuedNanos = queuedNanos;
        copy.isAdmitted = isAdmitted;
        copy.deadline = deadline;
        copy.isPartitionAdmitted = isPartitionAdmitted;
        copy.keyspace = keyspace;
        copy.resultMetadataId = resultMetadataId;
        copy.tracing = tracing;
        copy.isSampled = isSampled;
        copy.customPayload = customPayload;
        copy.guardrails = guardrails;
        copy.values = values.detach();
        return copy;
    }
}
