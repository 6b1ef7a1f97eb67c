package io.helenus.test.simulation.cluster.procedure;

import static io.helenus.test.simulation.cluster.SimulatedCluster.KEYSPACE;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.Disturbance.Kind;
import io.helenus.test.simulation.cluster.model.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Damage that only the operator can undo.
final class DamagedFiles implements Part {

    private static final Pattern ADVICE = Pattern.compile("run: echo (\\S+) > '([^']+)'");

    private final Scenario scenario;
    private final SimulatedCluster cluster;
    private final Operator operator;

    DamagedFiles(Scenario scenario, Operator operator) {
        this.scenario = scenario;
        this.operator = operator;
        cluster = scenario.cluster;
        Plan plan = scenario.plan;

        // An import is an event of a feed and of the archive, and may bring purged rows back.
        plan.procedure(
                "salvage",
                plan.hasAny("short-grace", "object-store", "feed", "serialfeed", "corruption")
                        ? 0
                        : 0.08,
                this::salvage);
        plan.procedure("broken-store", plan.has("object-store") ? 0.12 : 0, this::loseMarker);
    }

    /// Discards a corrupt SSTable, which may be the only replica, and imports an intact copy. No write may be lost.
    private void salvage(Step step) throws IOException {
        operator.beginAlone(step);
        SimulatedNode node = cluster.anyNode(step.chance);
        Workload workload = step.chance.pick(scenario.workloads);
        String table = "?keyspace=%s&table=%s".formatted(KEYSPACE, workload.name);
        workload.stopClients();
        Stream.of("/v1/autocompaction/disable", "/v1/flush", "/v1/cleanup", "/v1/compact")
                .forEach(path -> operator.insist(node, path));
        var files =
                node.node()
                        .storage()
                        .table(cluster.state().schema().table(KEYSPACE, workload.name).id())
                        .sstables();
        if (!files.isEmpty()) {
            Path file = step.chance.pick(files).path();
            Path saved = Files.write(node.disk.path.resolve("saved"), Files.readAllBytes(file));
            Disturbance unreadable = scenario.health.begin(Kind.UNREADABLE, node);
            node.disk.corrupt(file);
            scenario.admin.post(node, "/v1/sstables/recheck?files=" + file);
            step.log(
                    "discards %s: %s"
                            .formatted(
                                    file,
                                    scenario.admin.post(
                                            node,
                                            "/v1/discard"
                                                    + table
                                                    + "&file="
                                                    + file.getFileName())));
            Files.move(saved, file.resolveSibling("1.sst"));
            operator.insist(node, "/v1/refresh" + table);
            scenario.await(
                    "corruption is not healed",
                    () ->
                            scenario.admin
                                            .get(node, "/v1/sstables/damaged")
                                            .body()
                                            .items("damaged")
                                            .isEmpty()
                                    ? null
                                    : node);
            unreadable.end();
            step.exercised(List.of(workload), "the copy is imported");
        }
        operator.insist(node, "/v1/autocompaction/enable");
        workload.resumeClients();
    }

    /// The store was moved without its marker. It stays unusable until the operator runs the command that an error names.
    private void loseMarker(Step step) throws IOException {
        operator.begin(step);
        Path marker = scenario.world.disk("store").path.resolve("helenus/.helenus-location");
        if (!Files.exists(marker)) {
            return;
        }
        List<Disturbance> all =
                new ArrayList<>(List.of(scenario.health.begin(Kind.OBJECT_STORE, null)));
        if (scenario.plan.has("cold-storage")) {
            scenario.workloads.forEach(each -> all.add(scenario.health.begin(Kind.TABLE, each)));
        }
        Files.delete(marker);
        step.log("the store loses its marker");
        operator.letClientsWork(step);
        step.sleep(40 * SECOND, 150 * SECOND);
        Matcher advice = ADVICE.matcher("");
        scenario.await(
                "no advice for a broken store",
                () -> {
                    String reply =
                            scenario.admin
                                    .get(cluster.anyNode(step.chance), "/v1/backups")
                                    .toString();
                    return advice.reset(reply).find() ? null : reply;
                });
        Files.writeString(Path.of(advice.group(2)), advice.group(1) + "\n");
        all.forEach(Disturbance::end);
        step.exercised("the operator has written the marker");
    }
}
