package io.helenus.test.simulation.cluster;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.commitlog.SegmentKind;
import io.helenus.commitlog.files.NioLogFiles;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.config.Machine;
import io.helenus.engine.config.Settings;
import io.helenus.engine.node.Node;
import io.helenus.engine.node.backup.BackupSettingsFile;
import io.helenus.engine.node.environment.NodeEnvironment;
import io.helenus.engine.node.environment.NodeFiles;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.node.service.RestartRequiredException;
import io.helenus.engine.storage.files.NioStorageFiles;
import io.helenus.engine.storage.write.LaterSchemaException;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.machine.Host;
import io.helenus.test.simulation.machine.SimulatedProcess;
import io.helenus.test.simulation.machine.SystemCalls;
import io.helenus.test.simulation.machine.disk.ChannelMetadataFiles;
import io.helenus.test.simulation.machine.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A host with its disk, and the production [Node] that runs there. Like a service manager, it restarts a node that
/// exits.
public final class SimulatedNode {
    private static final long RESTART_NANOS = 5 * SECOND;

    public final Host host;
    public final Disk disk;
    public final String datacenter;
    public final String rack;

    /// Applied at each start, after those of the scenario's parts.
    public final Map<String, String> settings = new LinkedHashMap<>();

    /// Whether a test expects its start to fail.
    public boolean mayExit;

    private final Scenario scenario;
    private @Nullable SimulatedProcess process;
    private @Nullable SimulatedProcess flushed; // by its shutdown
    private @Nullable Node node;
    private @Nullable UUID hostId;
    private @Nullable Disturbance outage;
    private String lastExit = "";
    private int holds;
    private int powerLosses;
    private boolean hasServed;
    private boolean isRetired;

    SimulatedNode(
            Scenario scenario, String name, int addressNumber, String datacenter, String rack) {
        this.scenario = scenario;

        this.datacenter = datacenter;
        this.rack = rack;
        host = scenario.world.newHost(name, addressNumber);
        disk = scenario.world.newDisk(name);
    }

    public String address() {
        return host.address.getHostAddress();
    }

    /// The last byte of its address.
    public int addressNumber() {
        return Byte.toUnsignedInt(host.address.getAddress()[3]);
    }

    public Path dataDirectory() {
        return disk.path.resolve("helenus");
    }

    /// Returns at once.
    public void start() {
        if (process != null || holds > 0 || isRetired) {
            return;
        }
        process = host.newProcess();
        process.setStallProbability(scenario.cluster.stallProbability);
        process.start("main", this::boot);
    }

    /// Starts a retired node once, as by mistake. It gets no requests of clients, and may exit.
    public void startRetired() {
        process = host.newProcess();
        process.start("main", this::boot);
    }

    /// As `Helenus.start`, but with segments and memtables below the least that settings allow.
    private void boot() throws Exception {
        Settings configured;
        try {
            configured = BackupSettingsFile.startSettings(settings(), new NioStorageFiles());
        } catch (IOException e) {
            exit(e.toString(), e);
            return;
        }
        NodeOptions usual =
                NodeOptions.of(
                        configured,
                        configured.nativeAddress().orElseThrow(),
                        () -> exit("it stops itself", null));
        SimulatedCluster cluster = scenario.cluster;
        NodeOptions options =
                new NodeOptions(
                        configured,
                        usual.commitLog()
                                .withSegmentKind(SegmentKind.CHANNEL)
                                .withSegmentBytes(cluster.segmentBytes)
                                .withTotalBytesMax(8L * cluster.segmentBytes),
                        usual.nativeAddress(),
                        usual.transport(),
                        cluster.memtableBytes,
                        cluster.options.apply(usual.cluster()),
                        usual.death());
        long begin = scenario.world.now();
        try {
            NodeFiles files =
                    new NodeFiles(
                                    new NioStorageFiles(),
                                    new NioLogFiles(),
                                    ChannelMetadataFiles::new)
                            .withColdStorage(options, configured)
                            .withEncryption(options, configured.components().encryption())
                            .withLocation(configured);
            NodeEnvironment machine =
                    NodeEnvironment.system(Clock.systemUTC(), files)
                            .with(_ -> "boot " + powerLosses);
            Node started = Node.start(options, machine);
            if (isRetired) {
                return;
            }
            node = started;
            var _ = started.restartDue().thenRun(this::restart);
        } catch (RestartRequiredException e) {
            if (e.getCause() instanceof LaterSchemaException lag
                    && !scenario.health.hadRecently(this, Disturbance.Kind.FAILING_DISK)) {
                // It would not have started without its peers.
                scenario.world.fail(new Violation("node exit", this + ": " + lag, lag));
            }
            restart();
        } catch (IOException | RuntimeException e) {
            exit(e.toString(), e);
        }
        hostId = node.cluster().hostId();
        hasServed = true;
        scenario.events.trace(
                () -> this + " serves after " + EventLog.time(scenario.world.now() - begin) + " s");
        endOutage();
    }

    private Settings settings() throws Exception {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("data_file_directories", dataDirectory().toString());
        Stream.of("listen_address", "rpc_address", "admin_address")
                .forEach(name -> values.put(name, address()));
        // TLS would take randomness from the machine.
        values.put("allow_unauthenticated_access", "true");
        values.put("client_encryption_options.optional", "false");
        values.put("data_center", datacenter);
        values.put("rack", rack);
        values.put("native_transport_io", "nio");
        values.put("start_metrics", "false");
        values.put(
                "correct_client_clocks",
                "false"); // the models identify a write by the timestamp that they choose
        if (scenario.plan.hasFeature("fragments")) {
            values.put("memtable_flush_writers", "3");
            values.put("max_subcompactions", "2");
            values.put("min_sstable_fragment_size", "1KiB");
            values.put("max_sstable_size", "1KiB"); // for sliced merges and sweeps
        }
        String seeds =
                scenario.cluster.nodes().stream()
                        .filter(each -> each.hasServed && !each.equals(this))
                        .map(SimulatedNode::address)
                        .collect(Collectors.joining(","));
        if (!seeds.isEmpty()) {
            values.put("seeds", seeds);
        }
        for (Part part : scenario.parts) {
            part.configure(this, values);
        }
        values.putAll(settings);
        Settings.Builder builder =
                Settings.builder(new Machine(256 << 20, SystemCalls.PROCESSORS, disk.path));
        values.forEach(builder::set);
        return builder.build();
    }

    /// A member exits only because its disk is full or failing. Does not return.
    private void exit(String reason, @Nullable Exception cause) {
        if (hasServed
                && !mayExit
                && !isRetired
                && isMember()
                && !scenario.health.hadRecently(this, Disturbance.Kind.FAILING_DISK)
                && !scenario.health.hadRecently(this, Disturbance.Kind.FULL_DISK)) {
            scenario.world.fail(new Violation("node exit", this + ": " + reason, cause));
        }
        if (!reason.equals(lastExit)) {
            scenario.events.add(this + " exits: " + reason);
        }
        lastExit = reason;
        scenario.world.after(RESTART_NANOS, this::start);
        kill();
    }

    /// As the server does when a node requests it, but without closing the node first. Does not return.
    private void restart() {
        scenario.events.add(this + " restarts itself");
        scenario.world.after(RESTART_NANOS / 10, this::start);
        kill();
    }

    /// Keeps the node from starting until each hold is released.
    public void hold() {
        holds++;
    }

    public void release() {
        holds--;
        start();
    }

    /// `kill -9`. Does not return to a thread of the node.
    public void kill() {
        if (process != null && !process.equals(flushed) && scenario.plan.has("no-commit-log")) {
            scenario.losses.unsyncedSince(this, 0);
        }
        SimulatedProcess killed = process;
        beginOutage();
        process = null;
        if (killed != null) {
            killed.kill();
        }
    }

    /// Does not return to a thread of the node.
    public void losePower() {
        powerLosses++;
        host.powerOff();
        disk.losePower();
        kill();
    }

    /// `SIGTERM` to a node that serves. Waits for its exit.
    public void shutDown() {
        Node closing = node;
        SimulatedProcess ending = process;
        beginOutage();
        Thread hook =
                ending.start(
                        "shutdown",
                        () -> {
                            closing.close();
                            if (!scenario.health.hadRecently(this, Disturbance.Kind.FULL_DISK)
                                    && !scenario.health.hadRecently(
                                            this, Disturbance.Kind.UNRESPONSIVE)) {
                                flushed = ending;
                            }
                            kill();
                        });
        if (!scenario.world.await(Scenario.DEADLINE / 3, () -> !ending.isAlive())) {
            throw new Violation(
                    "endless shutdown",
                    this + " waits at " + Arrays.toString(hook.getStackTrace()));
        }
    }

    /// Ends the node for good.
    public void retire() {
        isRetired = true;
        kill();
    }

    private void beginOutage() {
        scenario.cluster.state(); // only this node may know the latest
        node = null;
        if (outage == null) {
            outage = scenario.health.begin(Disturbance.Kind.DOWN, this);
        }
    }

    void endOutage() {
        if (outage != null) {
            outage.end();
            outage = null;
        }
    }

    /// Null while it is down.
    public @Nullable SimulatedProcess process() {
        return process;
    }

    /// For checks that no port offers. Null unless it has completed its start.
    public @Nullable Node node() {
        return node;
    }

    public boolean isServing() {
        return node != null;
    }

    /// A node serves from the first step of its bootstrap on.
    public boolean hasJoined() {
        ClusterNode self = isServing() ? scenario.cluster.state().node(hostId) : null;
        return isServing() && (self == null || self.state().shown() != NodeState.JOINING);
    }

    public boolean isRetired() {
        return isRetired;
    }

    /// Null until it has served.
    public @Nullable UUID hostId() {
        return hostId;
    }

    /// Whether it has served, and has not left the ring since.
    public boolean isMember() {
        return hostId != null && scenario.cluster.state().node(hostId) != null;
    }

    public String lastExit() {
        return lastExit;
    }

    @Override
    public String toString() {
        return host.name;
    }
}
