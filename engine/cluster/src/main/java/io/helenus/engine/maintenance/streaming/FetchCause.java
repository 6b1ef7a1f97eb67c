package io.helenus.engine.maintenance.streaming;

/// Why a node fetches token ranges. It decides which sources [SourcePlanner] chooses, and what [RangeFetch] copies from them.
public enum FetchCause {
    /// A bootstrap, decommission, removal, replacement or move.
    RING_CHANGE(Method.FILES_AND_ROWS),
    REPLICATION_CHANGE(Method.FILES_AND_ROWS),
    REBUILD(Method.FILES_AND_ROWS),
    /// The node has started from an old data directory.
    ROLLBACK(Method.ROWS),
    /// The node has lost writes that it had acknowledged before their fsync.
    CRASH(Method.ROWS),
    /// The node has a corrupt or discarded SSTable.
    CORRUPTION(Method.FILES);

    enum Method {
        /// The SSTables of one source, and then the rows that only the others have.
        FILES_AND_ROWS,
        /// The rows that a comparison finds, because the receiver has nearly all of them.
        ROWS,
        /// The SSTables of every source, because the receiver's own rows cannot be compared.
        FILES
    }

    private final Method method;

    FetchCause(Method method) {
        this.method = method;
    }

    Method method() {
        return method;
    }

    boolean isCatchUp() {
        return this == ROLLBACK || this == CRASH;
    }

    /// Whether the receiver also lacks the Paxos state and the change feed holds of the ranges.
    boolean copiesState() {
        return this != CRASH && this != CORRUPTION;
    }
}
