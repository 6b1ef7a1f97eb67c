package io.helenus.engine.query;

import io.helenus.engine.coordinator.ConsistencyLevel;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The options of one request, decoded by the transport. Reused. Slices (bound values, paging state) point into the
/// frame and are valid until the handler returns; asynchronous work uses a [#detach]ed copy.
public final class Request extends RequestCompatibility {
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

    /// Microseconds, or [#NO_TIMESTAMP].
    public long defaultTimestamp = NO_TIMESTAMP;

    /// Seconds since 1970 that decide expiry (v5), or [#NO_NOW].
    public int nowInSeconds = NO_NOW;

    /// Keyspace of this request (v5), or null: the connection's.
    public @Nullable String keyspace;

    /// v5: the id of the result metadata that the client holds; null if it sent none.
    public byte @Nullable [] resultMetadataId;

    /// The client wants to know what is done for it.
    public boolean tracing;

    public BoundValues values = new BoundValues();
    public ClientState client = new ClientState("");

    /// As received; echoed only by what asks for it.
    private Map<String, byte[]> customPayload = Map.of();

    /// The connection's keyspace when the request was detached, so that a later `USE` does not affect it.
    private @Nullable String keyspaceOnArrival;

    private boolean isDetached;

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
        defaultTimestamp = NO_TIMESTAMP;
        nowInSeconds = NO_NOW;
        keyspace = null;
        isDetached = false;
        keyspaceOnArrival = null;
        resultMetadataId = null;
        tracing = false;
        customPayload = Map.of();
        resetExecution();
        return this;
    }

    @Override
    Object accountOwner() {
        String role = client.role();
        return role != null ? role : client;
    }

    public boolean isTraced() {
        return tracing || isSampled;
    }

    /// The keyspace for unqualified names: the request's, else the connection's, else null.
    public @Nullable String effectiveKeyspace() {
        return keyspace != null ? keyspace : connectionKeyspace();
    }

    private @Nullable String connectionKeyspace() {
        return isDetached ? keyspaceOnArrival : client.keyspace();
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
        copy.defaultTimestamp = defaultTimestamp;
        copy.nowInSeconds = nowInSeconds;
        copy.keyspace = keyspace;
        copy.keyspaceOnArrival = connectionKeyspace();
        copy.isDetached = true;
        copy.resultMetadataId = resultMetadataId;
        copy.tracing = tracing;
        copy.customPayload = customPayload;
        copy.values = values.detach();
        copyExecutionTo(copy);
        return copy;
    }
}
