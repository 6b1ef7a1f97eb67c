package io.helenus.test.simulation.cluster.model;

import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Checks that a quiet node holds no request memory, and no files that it does not use.
public final class Leftovers implements Part {
    private final Scenario scenario;

    public Leftovers(Scenario scenario) {
        this.scenario = scenario;
    }

    @Override
    public void check() {
        for (SimulatedNode node : scenario.cluster.nodes()) {
            scenario.await(
                    "left-over request memory",
                    () -> node.node().requestBudget().bytes() == 0 ? null : node);
            scenario.await("left-over file", () -> unusedFiles(node));
        }
    }

    private @Nullable String unusedFiles(SimulatedNode node) {
        Path keyspace = node.dataDirectory().resolve("data").resolve(SimulatedCluster.KEYSPACE);
        List<Path> files =
                node.disk.files().stream().filter(file -> file.startsWith(keyspace)).toList();
        List<Path> temporary =
                files.stream().filter(file -> file.toString().endsWith(".tmp")).toList();
        return temporary.isEmpty() ? null : temporary.toString();
    }
}
