package io.helenus.test.simulation.cluster.directed.disk;

import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.List;

/// Corrupts and discards the SSTables of the table `kv`.
final class CorruptFiles {
    static final String SCAN = "SELECT k FROM kv";
    static final int ROWS_OF_THREE_BLOCKS = 2_000;
    private static final int IN_FIRST_BLOCK = 100;

    private CorruptFiles() {}

    /// Flushes, flips a bit in the first block of each SSTable of some nodes, and restarts them.
    static void corrupt(Script script, List<SimulatedNode> nodes) {
        script.postAll("/v1/flush");
        for (SimulatedNode node : nodes) {
            script.table(node, "kv")
                    .sstables()
                    .forEach(file -> node.disk.corrupt(file.path(), IN_FIRST_BLOCK));
            node.kill();
        }
        script.startAll();
    }

    /// Verifies the node's SSTables, and discards the corrupt ones.
    static void discard(Script script, SimulatedNode node) {
        TableStore table = script.table(node, "kv");
        for (SSTable file : table.sstables()) {
            if (script.inside(node, () -> table.recheck(file)) != null) {
                script.post(
                        node,
                        "/v1/discard",
                        Json.object()
                                .put("keyspace", "ks")
                                .put("table", "kv")
                                .put("file", file.file().fileName()));
            }
        }
    }
}
