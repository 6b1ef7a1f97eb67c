package io.helenus.test.simulation.cluster.backup;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.storage.encryption.MasterKey;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.machine.disk.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Encryption at rest. The operator enables it, rotates keys and disables it by the manual, and destroys a node's copy of a
/// key as soon as `encryptionstatus` calls it no longer needed.
final class Keys implements Part {
    private static final String SECTION = "transparent_data_encryption_options.";

    /// One node's settings.
    private static final class Ring {
        /// The current one first.
        final List<Path> files = new ArrayList<>();

        boolean isEnabled;
        boolean isRotating;
        int generation;
    }

    private final Scenario scenario;
    private final Disk disk;
    private final boolean isShared;
    private final boolean isSeparate;
    private final Map<SimulatedNode, Ring> rings = new LinkedHashMap<>();

    Keys(Scenario scenario) {
        this.scenario = scenario;
        disk = scenario.world.newDisk("keys");
        isShared = scenario.plan.feature("shared-key", 0.15);
        isSeparate = scenario.plan.feature("separate-keys", isShared ? 0 : 0.18);
        scenario.plan.action("key-rotation", isShared || isSeparate ? 0.5 : 0.02, 3, this::rotate);
    }

    @Override
    public void configure(SimulatedNode node, Map<String, String> settings) throws IOException {
        Ring ring = rings.computeIfAbsent(node, _ -> new Ring());
        if (ring.generation == 0 && (isShared || isSeparate)) {
            addKey(node, ring);
        }
        List<String> files = new ArrayList<>();
        for (Path key : List.copyOf(ring.files)) {
            files.add(
                    Files.writeString(
                                    Files.createDirectories(disk.path.resolve(node.host.name))
                                            .resolve(key),
                                    textOf(key))
                            .toString());
        }
        if (!files.isEmpty()) {
            settings.put(SECTION + "enabled", String.valueOf(ring.isEnabled));
            settings.put(SECTION + "key_file", files.removeFirst());
            settings.put(SECTION + "previous_key_files", String.join(",", files));
        }
    }

    private void addKey(SimulatedNode node, Ring ring) {
        ring.generation++;
        ring.files.addFirst(Path.of((isShared ? "shared" : node) + "-" + ring.generation));
        ring.isEnabled = true;
    }

    private String textOf(Path key) {
        byte[] bytes = new byte[MasterKey.BYTES];
        scenario.plan.chance("key " + key).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    /// The keys that only former members have, which the operator must supply to a restore.
    List<String> orphaned() {
        Set<Path> keys = new TreeSet<>();
        rings.values().forEach(ring -> keys.addAll(ring.files));
        rings.forEach((node, ring) -> {
            if (!node.isRetired()
                    && node.isMember()
                    && scenario.cluster.state().node(node.hostId()).state() != NodeState.DEPARTED) {
                keys.removeAll(ring.files);
            }
        });
        return keys.stream().map(this::textOf).toList();
    }

    private void rotate(Step step) {
        SimulatedNode node = scenario.cluster.anyNode(step.chance);
        Ring ring = rings.get(node);
        if (!node.isServing() || ring.isRotating) {
            return;
        }
        ring.isRotating = true;
        if (ring.isEnabled && step.chance.happens(0.2)) {
            ring.isEnabled = false;
        } else {
            addKey(node, ring);
        }
        restart(step, node, ring);
        step.sleep(MILLI, 10 * SECOND);
        step.log("reencrypt: " + scenario.admin.post(node, "/v1/encryption/reencrypt"));
        step.sleep(scenario.plan.has("short-retention") ? 60 * SECOND : MILLI, 150 * SECOND);
        List<Path> unneeded =
                scenario.admin.get(node, "/v1/encryption").body().objects("keys").stream()
                        .filter(key -> key.text("needed").equals("no"))
                        .map(key -> Path.of(key.text("source")).getFileName())
                        .toList();
        if (node.isServing() && ring.files.removeAll(unneeded)) {
            restart(step, node, ring);
        }
        ring.isRotating = false;
    }

    private void restart(Step step, SimulatedNode node, Ring ring) {
        step.exercised(
                "%s restarts with keys %s, encryption %s"
                        .formatted(node, ring.files, ring.isEnabled ? "on" : "off"));
        node.hold();
        node.shutDown();
        node.release();
        scenario.await(
                "node does not start",
                () -> node.isServing() || node.isRetired() ? null : node + " " + node.lastExit());
    }
}
