package io.helenus.test.simulation.cluster.backup;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.disk.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// The object store, a disk that all nodes mount, and its faults.
final class Location implements Part {
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final long SHORT_RETENTION = 60 * SECOND;

    final boolean exists;
    final boolean hasArchive;
    final boolean hasShortRetention;
    final Disk disk;
    final Path root;
    private final Scenario scenario;
    private final List<Workload> coldTables;

    Location(Scenario scenario, List<Workload> coldTables) {
        this.scenario = scenario;
        this.coldTables = coldTables;
        Plan plan = scenario.plan;
        exists =
                plan.feature("object-store", coldTables.isEmpty() ? 0.25 : 1)
                        || !coldTables.isEmpty();
        hasArchive = plan.feature("archive", exists ? 0.7 : 0);
        hasShortRetention = plan.feature("short-retention", hasArchive ? 0.35 : 0);
        disk = scenario.world.newDisk("store");
        root = disk.path.resolve("helenus");
        double probability = exists ? 0.25 : 0;
        plan.action(
                "slow-store",
                probability,
                2,
                step -> {
                    disk.setLatency(step.chance.spread(5 * MILLI, 3 * SECOND));
                    disturb(step, "is slow");
                    disk.setLatency(0);
                });
        plan.action("store-outage", probability, 2, step -> fail(step, 1));
        plan.action(
                "store-errors",
                probability,
                2,
                step -> fail(step, step.chance.oneOf(0.002, 0.01, 0.05)));
        plan.action("unmounted-store", probability, 2, this::unmount);
    }

    @Override
    public void configure(SimulatedNode node, Map<String, String> settings) {
        if (exists) {
            Chance chance = scenario.plan.chance("archive settings");
            settings.put("backup_location", "file://" + root);
            settings.put(
                    "archive_retention",
                    hasShortRetention ? SHORT_RETENTION / SECOND + "s" : hasArchive ? "7d" : "0s");
            settings.put("archive_upload_interval", chance.oneOf("3s", "15s"));
            settings.put(
                    "archive_base_interval",
                    chance.nextBoolean() || hasShortRetention ? "20s" : "1d");
        }
    }

    private void fail(Step step, double probability) {
        disk.setFailureProbability(probability);
        disturb(step, "fails each operation with probability " + probability);
        disk.setFailureProbability(0);
    }

    private void unmount(Step step) {
        SimulatedNode node = scenario.cluster.anyNode(step.chance);
        boolean isEverywhere = step.chance.nextBoolean();
        disk.setUnmounted(host -> isEverywhere || host.equals(node.host));
        disturb(step, "is unmounted on " + (isEverywhere ? "all nodes" : node));
        disk.setUnmounted(_ -> false);
    }

    private void disturb(Step step, String how) {
        List<Disturbance> all = new ArrayList<>();
        all.add(scenario.health.begin(Disturbance.Kind.OBJECT_STORE, null));
        coldTables.forEach(table -> all.add(scenario.health.begin(Disturbance.Kind.TABLE, table)));
        step.exercised("the store " + how);
        step.sleep(2 * SECOND, 60 * SECOND);
        step.log("ends");
        all.forEach(Disturbance::end);
    }

    /// Whether all nodes and the store have worked since a time, so that an operation had to succeed.
    boolean isHealthySince(long time) {
        return !scenario.health.had(
                time,
                Long.MAX_VALUE,
                EnumSet.complementOf(EnumSet.of(Disturbance.Kind.TABLE))
                        .toArray(Disturbance.Kind[]::new));
    }

    boolean mayHaveExpired(Source source) {
        return hasShortRetention
                && !source.isBackup()
                && source.begin() < scenario.world.now() - SHORT_RETENTION;
    }

    List<Path> objects(String folder) {
        Path prefix = root.resolve(folder);
        return disk.files().stream().filter(file -> file.startsWith(prefix)).toList();
    }

    /// The SSTables that the references in a folder list.
    Set<Path> referencedBy(String folder) {
        Set<Path> sstables = new TreeSet<>();
        for (Path reference : objects("references/" + folder)) {
            try {
                HASH.matcher(Files.readString(reference))
                        .results()
                        .forEach(hash -> sstables.add(root.resolve("sstables/" + hash.group())));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return sstables;
    }

    /// What a node writes to the directory below the mount is hidden once the store is mounted again.
    @Override
    public void settle() {
        disk.setUnmounted(scenario.world.outside.host::equals);
        if (Files.exists(root)) {
            throw new Violation("write to an unmounted store", root + " exists below the mount");
        }
        disk.setUnmounted(_ -> false);
    }
}
