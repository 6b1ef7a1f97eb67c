package io.helenus.test.simulation.cluster.directed.writes;

import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.Objects;

/// Counts the syncs of commit logs, and takes away what has none.
final class Syncs {
    private Syncs() {}

    static long count(SimulatedNode node) {
        return Objects.requireNonNull(node.node().storage().logStats()).forces();
    }

    static long count(Script script) {
        return script.nodes().stream().mapToLong(Syncs::count).sum();
    }

    /// All running nodes lose everything that is not synced, and all nodes start.
    static void losePower(Script script) {
        for (SimulatedNode node : script.nodes()) {
            if (node.isServing()) {
                node.disk.loseAllUnsynced();
                node.losePower();
            }
        }
        script.startAll();
    }
}
