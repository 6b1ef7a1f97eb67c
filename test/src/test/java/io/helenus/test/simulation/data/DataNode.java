package io.helenus.test.simulation.data;

import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.Release;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.schema.Schema;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.Location;
import io.helenus.test.simulation.Simulation;
import java.io.IOException;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What there is of a node whether it runs or not: its disk, its clock, and who it is.
public final class DataNode {
    static final long EPOCH_MICROS = 1_767_225_600_000_000L; // 2026
    private static final long SKEW_MICROS_MAX = 400_000;
    private static final int PORT = 7000;
    private static final int CLIENT_PORT = 9042;

    public final int index;
    public final Endpoint endpoint;
    public final CrashingDisk disk;

    /// The newest internode version that its next process offers; a scenario lowers it to model an older release.
    public int messagingVersion = MessagingVersion.CURRENT;

    /// Whether its machine refuses every connection while the process is down; otherwise half are lost.
    public boolean refusesConnections;

    /// The dead node whose tokens it takes when it joins.
    @Nullable UUID replaces;

    private final ClusterNode registration;
    private final DataCluster cluster;
    private final Simulation simulation;
    private long skewMicros;
    private @Nullable ClusterState state;
    private @Nullable NodeProcess process;

    DataNode(DataCluster cluster, int index, Location location) {
        this.cluster = cluster;
        this.index = index;
        simulation = cluster.simulation;
        int address = 0x0a000001 + index;
        endpoint = Endpoint.ipv4(address, PORT);
        registration =
                new ClusterNode(
                        new UUID(simulation.random.nextLong(), index),
                        endpoint,
                        Endpoint.ipv4(address, CLIENT_PORT),
                        location,
                        NodeState.JOINING,
                        Release.CURRENT.text(),
                        simulation.random.longs(cluster.tokens).boxed().toList());
        disk = new CrashingDisk(simulation.random);
        setClock();
    }

    /// Somebody sets its clock, to another wrong time.
    void setClock() {
        skewMicros = simulation.between(-SKEW_MICROS_MAX, SKEW_MICROS_MAX);
    }

    /// Sets its clock to differ from the true time by so much.
    public void setClock(long offsetMicros) {
        skewMicros = offsetMicros;
    }

    public long wallMicros() {
        return EPOCH_MICROS + simulation.nowNanos() / 1_000 + skewMicros;
    }

    public UUID hostId() {
        return registration.hostId();
    }

    /// What it says of itself when it joins.
    ClusterNode registration() {
        return registration;
    }

    public Location location() {
        return registration.location();
    }

    /// How far it has followed what nodes agree on, which it keeps.
    public ClusterState state() {
        return Objects.requireNonNull(state);
    }

    public Schema schema() {
        return state().schema();
    }

    /// Takes effect later if the node has to empty tables first.
    public void follow(ClusterState next) {
        ClusterState before = state;
        if (before != null && next.epoch() <= before.epoch()) {
            return;
        }
        if (process != null
                && !process.storage().holdsIncarnationsOf(next.schema(), () -> follow(next))) {
            return;
        }
        state = next;
        if (process != null && before != null) {
            process.follow(before);
        }
    }

    public void start() {
        if (process != null || !cluster.has(this)) {
            return;
        }
        simulation.say(() -> this + " starts");
        disk.setFull(false); // whoever starts it makes room first
        NodeProcess made = new NodeProcess(cluster, this, simulation.between(-SECOND, SECOND));
        process = made;
        simulation.after(
                simulation.between(0, SECOND / 4),
                () -> {
                    if (process == made) {
                        follow(cluster.agreed.latest());
                    }
                });
        try {
            made.start();
        } catch (IOException | RuntimeException e) {
            AssertionError failure = simulation.failure(this + " does not start: " + e);
            failure.initCause(e);
            throw failure;
        }
    }

    /// The process ends where it is.
    ///
    /// @param losesPower so that what was not forced may be gone
    public void kill(boolean losesPower) {
        NodeProcess ended = process;
        if (ended == null) {
            return;
        }
        simulation.say(() -> this + (losesPower ? " loses power" : " is killed"));
        process = null;
        if (losesPower) {
            disk.powerLost();
        } else {
            disk.processEnded();
        }
        if (simulation.random.nextBoolean()) { // connections are reset before all has arrived
            cluster.network.loseAllFrom(index);
        }
        ended.ended();
    }

    public void pause(long nanos) {
        if (process != null) {
            simulation.say(() -> "%s stands still for %d ms".formatted(this, nanos / MILLI));
            process.pause(nanos);
        }
    }

    public @Nullable NodeProcess process() {
        return process;
    }

    boolean isRunning() {
        return process != null;
    }

    /// Whether clients can ask it.
    public boolean isServing() {
        return process != null && process.isServing();
    }

    @Override
    public String toString() {
        return "node" + index;
    }
}
