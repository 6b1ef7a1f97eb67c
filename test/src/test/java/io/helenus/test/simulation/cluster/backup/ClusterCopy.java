package io.helenus.test.simulation.cluster.backup;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.model.Health;
import io.helenus.test.simulation.machine.disk.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.Map;

/// The data directories of all nodes, copied and put back as `snapshots.md` says.
record ClusterCopy(Scenario scenario, Map<SimulatedNode, Disk.Image> images) {
    /// Restarts the cluster.
    static ClusterCopy take(Scenario scenario) {
        scenario.cluster.nodes().forEach(SimulatedNode::shutDown);
        ClusterCopy copy = ofStoppedNodes(scenario);
        copy.start();
        return copy;
    }

    static ClusterCopy ofStoppedNodes(Scenario scenario) {
        Map<SimulatedNode, Disk.Image> images = new LinkedHashMap<>();
        scenario.cluster.nodes().forEach(node -> images.put(node, node.disk.image()));
        return new ClusterCopy(scenario, images);
    }

    /// Nodes that have joined since the copy are destroyed.
    ///
    /// @param isMarked whether the files are copied and marked, instead of the virtual machines being rolled back
    void putBack(boolean isMarked) throws IOException {
        scenario.cluster.nodes().forEach(SimulatedNode::kill);
        scenario.world.sleep(10 * SECOND);
        for (SimulatedNode node : scenario.cluster.nodes()) {
            if (!images.containsKey(node)) {
                scenario.cluster.forget(node);
                continue;
            }
            node.disk.restore(images.get(node), isMarked);
            if (isMarked) {
                Files.write(node.dataDirectory().resolve("metadata/restored"), new byte[0]);
            }
        }
        start();
    }

    private void start() {
        scenario.cluster.nodes().forEach(SimulatedNode::start);
        scenario.cluster.awaitServing();
        scenario.cluster.forgetState();
        scenario.world.sleep(Health.RECOVERY_NANOS + SECOND);
    }
}
