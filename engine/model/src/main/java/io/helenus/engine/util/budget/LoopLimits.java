package io.helenus.engine.util.budget;

/// The most that one attempt of a request does on an event loop. A request that exceeds a limit restarts on a thread that
/// may block, so these limits affect latency and CPU time, but never a result.
public final class LoopLimits {
    /// Memory that an attempt charges to its [LoopAccount].
    public static final int MEMORY_BYTES = 1 << 20;

    /// The same for a DynamoDB request. It is lower, because one loop iteration may serve a request of every connection.
    public static final int DYNAMODB_MEMORY_BYTES = 128 << 10;

    /// Work that an attempt charges; see [Account#work].
    public static final long WORK = 2_000_000;

    public static final int RESPONSE_BYTES = 1 << 20;

    /// Text of a statement, or of all unprepared statements of a batch.
    public static final int TEXT_CHARS = 4_096;

    /// Bound values of a read. Larger ones hold long `IN` lists.
    public static final int VALUE_BYTES = 4_096;

    /// Rows that a `SELECT` scans, and entries that an LWT reads.
    public static final int ROWS = 256;

    /// Rows and groups of a virtual table that a `SELECT` computes, plus those that it visits.
    public static final int VIRTUAL_ENTRIES = 2 * ROWS;

    /// Statements of a conditional batch.
    public static final int BATCH_STATEMENTS = 64;

    /// Entries that one merge steps over, shadowed ones included.
    public static final int MERGE_STEPS = 2_048;

    /// Bloom filters that one merge consults.
    public static final int BLOOM_FILTERS = 256;

    /// The cost of a read's index searches.
    public static final int SEARCH_COST = 1_024;

    private LoopLimits() {}
}
