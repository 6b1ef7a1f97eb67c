package io.helenus.test.simulation.cluster.bugs;

/// Bugs of a node that lacks a table or its schema.
public final class LookupBugs {
    public static final KnownBug UNOPENED_VIEW =
            KnownBug.of(
                    "the updates of an unopened view are discarded",
                    5_000_014_336L,
                    "unopened-table view",
                    "replication/view/update/ViewUpdateSender.java",
                    "if (view.hasEnded())",
                    "if (storage.table(write.table()) == null)");

    public static final KnownBug LATER_SCHEMA =
            KnownBug.of(
                    "a write is logged before its schema",
                    5_000_000_279L,
                    "metadata-lag three-replicas",
                    "storage/write/SchemaGate.java",
                    "return schemaEpoch <= durableEpoch;",
                    "return true;");

    private LookupBugs() {}
}
