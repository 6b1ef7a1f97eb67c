package io.helenus.test.simulation.cluster.backup;

import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.machine.Chance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Drops the keyspace and deletes all backups, snapshots and `lost+found`. The store must then have only what the archive retains, and the
/// cold objects of nodes that have left. Before that, `backup verify` must find a damaged object.
record LeftoverObjects(Scenario scenario, Location location, Backups backups) implements Part {
    @Override
    public void check() throws IOException {
        if (!location.exists || scenario.plan.has(ClusterLoss.NAME)) {
            return;
        }
        Chance chance = scenario.plan.chance("left-over objects");
        scenario.events.add("drops the keyspace, and deletes all backups and snapshots");
        scenario.cql.define("DROP KEYSPACE IF EXISTS " + SimulatedCluster.KEYSPACE);
        if (!backups.complete.isEmpty()) {
            damageBackups(chance);
        }
        for (SimulatedNode node : scenario.cluster.nodes()) {
            for (Path file : node.disk.files()) {
                if (file.getParent().endsWith("lost+found")) {
                    Files.delete(file);
                }
            }
            scenario.await(
                    "left-over cold object",
                    () -> {
                        scenario.admin.call(node, "DELETE", "/v1/snapshots?all=true", "");
                        scenario.admin.post(node, "/v1/cold-storage/move");
                        return first(location.objects("references/cold/" + node.hostId()).stream());
                    });
        }
        if (location.hasShortRetention && chance.happens(0.3)) {
            scenario.await(
                    "archive does not expire",
                    () -> first(location.referencedBy("archive").stream()));
        }
        // The next deletion collects what an interrupted one has left.
        scenario.admin.post(
                scenario.cluster.anyNode(chance), "/v1/backups", Json.object().put("name", "last"));
        location.objects("backups")
                .forEach(header -> backups.delete(header.getFileName().toString(), chance));
        scenario.await(
                "left-over object",
                () -> {
                    Set<Path> needed = location.referencedBy("");
                    return first(
                            Stream.of("backups", "manifests", "references/backups", "sstables")
                                    .flatMap(folder -> location.objects(folder).stream())
                                    .filter(object -> !needed.contains(object)));
                });
    }

    private static @Nullable Path first(Stream<Path> objects) {
        return objects.findFirst().orElse(null);
    }

    private void damageBackups(Chance chance) {
        location.referencedBy("backups").forEach(location.disk::corrupt);
        Json.Members result = backups.verify(chance.pick(backups.complete), chance).body();
        if (result.texts("problems").size() != result.whole("sstables")) {
            throw new Violation(
                    "unnoticed damage",
                    "all SSTables are damaged, but backup verify reports " + result);
        }
    }
}
