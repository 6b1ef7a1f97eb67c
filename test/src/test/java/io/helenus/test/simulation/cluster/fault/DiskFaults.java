package io.helenus.test.simulation.cluster.fault;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.Workload;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Full disks, slow disks and corrupt SSTables.
public final class DiskFaults implements Part {
    private final Scenario scenario;
    private @Nullable SimulatedNode corrupted;

    public DiskFaults(Scenario scenario) {
        this.scenario = scenario;
        scenario.plan.action("full-disk", 0.12, 2, this::fill);
        scenario.plan.action("low-disk", 0.08, 3, this::nearlyFill);
        scenario.plan.action("slow-disk", 0.12, 2, this::slowDown);
        scenario.plan.action("corruption", 0.12, 2, this::corrupt);
    }

    /// Disk protection would keep most writes away from a completely full disk.
    @Override
    public void configure(SimulatedNode node, Map<String, String> settings) {
        if (scenario.plan.has("full-disk")
                && !scenario.plan.hasAny("low-disk", "lasting-full-disk")) {
            settings.put("disk_protection_enabled", "false");
        }
    }

    private void nearlyFill(Step step) {
        SimulatedNode node = step.chance.pick(scenario.cluster.nodes());
        Disturbance full = scenario.health.begin(Disturbance.Kind.FULL_DISK, node);
        node.disk.setUsableBytes(200 << 20);
        step.exercised("the disk of " + node + " is nearly full");
        step.sleep(2 * SECOND, 40 * SECOND);
        node.disk.setUsableBytes(1L << 40);
        step.log("the disk of " + node + " has space again");
        full.end();
    }

    private void fill(Step step) {
        SimulatedNode node = step.chance.pick(scenario.cluster.nodes());
        Disturbance full = scenario.health.begin(Disturbance.Kind.FULL_DISK, node);
        node.disk.setFull(true);
        step.exercised("the disk of " + node + " is full");
        step.sleep(SECOND, 40 * SECOND);
        node.disk.setFull(false);
        step.log("the disk of " + node + " has space again");
        full.end();
    }

    private void slowDown(Step step) {
        SimulatedNode node = step.chance.pick(scenario.cluster.nodes());
        Disturbance slow = scenario.health.begin(Disturbance.Kind.UNRESPONSIVE, node);
        node.disk.setLatency(step.chance.spread(20 * MILLI, SECOND));
        step.exercised("the disk of " + node + " is slow");
        step.sleep(SECOND, 30 * SECOND);
        node.disk.setLatency(0);
        step.log("the disk of " + node + " is fast again");
        slow.end();
    }

    /// Only where other replicas can heal it: on one node, and while no other has lost data.
    private void corrupt(Step step) {
        SimulatedNode node = corrupted == null ? scenario.cluster.anyNode(step.chance) : corrupted;
        scenario.admin.post(node, "/v1/flush");
        Workload workload = step.chance.pick(scenario.workloads);
        List<Path> files =
                sstablesOf(node)
                        .filter(file ->
                                file.getParent().getFileName().toString().startsWith(workload.name))
                        .toList();
        if (files.isEmpty()
                || scenario.cluster.isRestoring()
                || scenario.cluster.leastReplicas() < 2
                || !node.equals(corrupted) && !scenario.losses.isEmpty()) {
            return;
        }
        corrupted = node;
        Path file = step.chance.pick(files);
        scenario.health.begin(Disturbance.Kind.UNREADABLE, node);
        scenario.losses.anyWrite(node);
        node.disk.corrupt(file);
        step.exercised(List.of(workload), "a bit flips in " + file);
        step.sleep(SECOND, 30 * SECOND);
        recheck(node);
    }

    /// Reads may never notice, because of the block cache.
    private void recheck(SimulatedNode node) {
        scenario.await(
                "recheck fails",
                () -> {
                    List<String> files = sstablesOf(node).map(Path::toString).toList();
                    return node.isRetired() || files.isEmpty()
                            ? null
                            : scenario.admin
                                    .post(
                                            node,
                                            "/v1/sstables/recheck",
                                            Json.object().putTexts("files", files))
                                    .error();
                });
    }

    /// Those of the keyspace, without snapshots.
    public static Stream<Path> sstablesOf(SimulatedNode node) {
        Path keyspace = node.dataDirectory().resolve("data").resolve(SimulatedCluster.KEYSPACE);
        return node.disk.files().stream()
                .filter(file ->
                        file.toString().endsWith(".sst")
                                && keyspace.equals(file.getParent().getParent()));
    }

    @Override
    public void settle() {
        scenario.await(
                "corruption is not healed",
                () -> {
                    if (corrupted == null || corrupted.isRetired()) {
                        return null;
                    }
                    AdminClient.Reply damaged =
                            scenario.admin.get(corrupted, "/v1/sstables/damaged");
                    return damaged.isOk() && !damaged.body().text().contains(".sst")
                            ? null
                            : damaged.body();
                });
    }
}
