package io.helenus.test.simulation.cluster.sweep;

import io.helenus.test.simulation.cluster.SimulatedNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// What the sweep interrupts. Each trial has a new instance. The methods are listed in the order of their calls.
interface Operation {
    /// By name.
    static Map<String, Supplier<Operation>> all() {
        Map<String, Supplier<Operation>> all = new LinkedHashMap<>();
        all.put("writes", Writes::new);
        all.put("flush", Flush::new);
        all.put("compaction", () -> new Compaction(false));
        all.put("sliced-merge", () -> new Compaction(true));
        all.put("dead-data", DeadData::new);
        all.put("snapshot", Snapshot::new);
        all.put("import", Import::new);
        all.put("truncate", Truncate::new);
        all.put("healing", Healing::new);
        all.put("bootstrap", Bootstrap::new);
        all.put("cleanup", Cleanup::new);
        all.put("restore", Restore::new);
        all.put("start-up", StartUp::new);
        return all;
    }

    /// Each is a replica of all rows at first.
    default int nodes() {
        return 1;
    }

    default void configure(Trial trial) {}

    /// Only for the [Fixture], while the table is still empty.
    default void prepare(Trial trial) throws IOException {}

    /// Only for the [Fixture], when the table has its SSTables.
    default void prepareLast(Trial trial) {}

    /// The nodes serve, and have unflushed writes.
    default void arrange(Trial trial) {}

    /// The nodes that have points: one for each role.
    default List<SimulatedNode> victims(Trial trial) {
        return trial.script.nodes();
    }

    /// Gives the command once, and waits for its response. The points begin here.
    ///
    /// @return whether it was acknowledged
    boolean run(Trial trial);

    /// Whether the background work has ended. Called only while all nodes serve.
    default boolean isFinished(Trial trial) {
        return true;
    }

    /// Precedes the first writes after the fault, which may still last.
    default void beforeWrites(Trial trial) {}

    /// Updates the expected rows. Repeats the command only if it has had no effect, because that could hide lost
    /// follow-up work.
    default void complete(Trial trial, boolean isAcknowledged) {
        if (!isAcknowledged) {
            trial.await("command fails", () -> run(trial) ? null : "see --trace");
        }
    }

    /// Checks the tables that it has added, after the recovery and again after a power loss.
    default void check(Trial trial) {}
}
