package io.helenus.engine.replication.replica;

import io.helenus.engine.replication.replica.protocol.WritePayload;
import java.nio.ByteBuffer;

/// Where a replica write comes from. The origin decides how much of the [ReplicaBudget] may be in use when it starts.
public enum WriteOrigin {
    /// A client's write, including its batchlog entries and Paxos state.
    CLIENT(0, 100),

    /// A counter increment that this node leads. It waits for ordinary writes on all replicas, so increments must leave
    /// part of the budget to those writes; otherwise the leaders would reject each other's writes until they time out.
    COUNTER(1, 50),

    /// Hint replay or batchlog replay. The sender has the write on disk and retries later, so it yields to clients.
    HINT(2, 50),

    /// Read repair. A client waits for it.
    READ_REPAIR(3, 100),

    /// Anti-entropy repair. It retries, so it yields to clients.
    REPAIR(4, 50),

    /// Rows of a topology change or a bulk load. They are retried, so they yield to clients.
    STREAM(5, 50);

    private static final WriteOrigin[] ALL = values();

    private final int code;
    private final int percent;

    WriteOrigin(int code, int percent) {
        this.code = code;
        this.percent = percent;
    }

    /// Its number in a [io.helenus.engine.replication.replica.protocol.WritePayload].
    public int code() {
        return code;
    }

    /// [#CLIENT] for an unknown code.
    static WriteOrigin of(int code) {
        for (WriteOrigin origin : ALL) {
            if (origin.code == code) {
                return origin;
            }
        }
        return CLIENT;
    }

    /// The origin that a payload names. A replayed hint names none, but is marked as late.
    static WriteOrigin declaredBy(ByteBuffer payload) {
        WriteOrigin named = of(WritePayload.originCode(payload));
        return named == CLIENT && WritePayload.isLate(payload) ? HINT : named;
    }

    /// The part of a budget that writes of this origin may fill.
    long share(long bytesMax) {
        return bytesMax / 100 * percent;
    }
}
