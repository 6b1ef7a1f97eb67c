package io.helenus.engine.replica;

/// Where a replica write comes from. The origin decides how much of the [ReplicaBudget] may be in use when it starts.
public enum WriteOrigin {
    /// A client's write, including its batchlog entries and Paxos state. Also any remote write that is not a hint: the
    /// message does not say whether it is a repair.
    CLIENT(100),

    /// A counter increment that this node leads. It waits for ordinary writes on all replicas, so increments must leave
    /// part of the budget to those writes; otherwise the leaders would reject each other's writes until they time out.
    COUNTER(50),

    /// Hint replay or batchlog replay. The sender has the write on disk and retries later, so it yields to clients.
    HINT(50),

    /// Read repair, anti-entropy repair or streaming. A client or a topology change waits for it.
    REPAIR(100);

    private final int percent;

    WriteOrigin(int percent) {
        this.percent = percent;
    }

    /// The part of a budget that writes of this origin may fill.
    long share(long bytesMax) {
        return bytesMax / 100 * percent;
    }
}
