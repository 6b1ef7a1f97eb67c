package io.helenus.test.simulation.cluster.bugs;

/// Bugs that bring deleted data back.
public final class CleanupBugs {
    public static final KnownBug TOMBSTONE_FIRST =
            KnownBug.of(
                    "cleanup drops a tombstone before the rows that it covers",
                    8_300_001_474L,
                    "growth fixed-factor",
                    "compaction/CleanupOrder.java",
                    "return !file.isOpen() || file.reader().metadata().minDropTime() != Long.MAX_VALUE;",
                    "return false;");

    public static final KnownBug STALE_RANGE =
            KnownBug.of(
                    "a range that returns without streaming is served with its stale rows",
                    0,
                    "",
                    "maintenance/topology/RegainedRanges.java",
                    "if (mayHaveRows &&",
                    "if (ranges.isEmpty() &&");

    public static final KnownBug FORMER_VALUES =
            KnownBug.of(
                    "a row that returns to a view key revives its deleted values",
                    8_300_025_068L,
                    "growth view-key-returns",
                    "replication/view/ReturningRows.java",
                    "if (!values.isEmpty() &&",
                    "if (values.isEmpty() && !values.isEmpty() &&");

    private CleanupBugs() {}
}
