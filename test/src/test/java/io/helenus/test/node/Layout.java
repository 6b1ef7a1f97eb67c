package io.helenus.test.node;

import io.helenus.engine.coordinator.ConsistencyLevel;
import java.util.List;
import java.util.stream.LongStream;

/// Where the rows of a test's keyspace are in a [QueryCluster], and how a client reaches them. In every layout a read sees
/// all acknowledged writes, so the results are those of a single node.
///
/// @param replication as in `CREATE KEYSPACE`
/// @param coordinator the index of the node that takes the requests
public record Layout(
        String name,
        String replication,
        int coordinator,
        ConsistencyLevel reads,
        ConsistencyLevel writes) {
    /// For a server that is alone.
    public static final Layout SINGLE_NODE =
            new Layout(
                    "single",
                    "{'class': 'SimpleStrategy', 'replication_factor': 1}",
                    0,
                    ConsistencyLevel.ONE,
                    ConsistencyLevel.ONE);

    private static final int SEEDS = Integer.getInteger("helenus.cluster.seeds", 0);
    private static final long FIRST_SEED = Long.getLong("helenus.cluster.first-seed", 1);

    private static final List<Layout> ON_CLUSTER =
            List.of(
                    of("rf1", 1, 0, ConsistencyLevel.ONE, ConsistencyLevel.ONE),
                    of("rf2", 2, 1, ConsistencyLevel.QUORUM, ConsistencyLevel.QUORUM),
                    of("rf2-one", 2, 2, ConsistencyLevel.ONE, ConsistencyLevel.ALL),
                    of("rf3", 3, 0, ConsistencyLevel.QUORUM, ConsistencyLevel.QUORUM),
                    of(
                            "rf3-remote",
                            3,
                            QueryCluster.NODE_WITHOUT_DATA,
                            ConsistencyLevel.QUORUM,
                            ConsistencyLevel.QUORUM));

    private static Layout of(
            String name,
            int factor,
            int coordinator,
            ConsistencyLevel reads,
            ConsistencyLevel writes) {
        String replication =
                "{'class': 'NetworkTopologyStrategy', '%s': %d}"
                        .formatted(TestNode.DATACENTER, factor);
        return new Layout(name, replication, coordinator, reads, writes);
    }

    /// All layouts of a cluster, or the one that `-Dhelenus.cluster.layout=rf2` names.
    public static List<Layout> onCluster() {
        String only = System.getProperty("helenus.cluster.layout");
        return ON_CLUSTER.stream().filter(each -> only == null || each.name.equals(only)).toList();
    }

    /// Whether `-Dhelenus.cluster.seeds=N` asks for the whole suite instead of the share that CI runs.
    public static boolean isFullRun() {
        return SEEDS > 0;
    }

    /// The N seeds of a full run, from `-Dhelenus.cluster.first-seed` on; else one that no other layout has.
    public List<Long> seeds() {
        return isFullRun()
                ? LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS).boxed().toList()
                : List.of(FIRST_SEED + ON_CLUSTER.indexOf(this));
    }

    /// The consistency level for a statement.
    public ConsistencyLevel levelOf(String cql) {
        return cql.regionMatches(true, 0, "SELECT", 0, 6) ? reads : writes;
    }

    @Override
    public String toString() {
        return name;
    }
}
