package io.helenus.engine.node.automation;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.node.service.NodeService;
import io.helenus.engine.server.transport.DriverKind;
import io.helenus.engine.server.transport.NativeServer;
import io.helenus.engine.server.transport.ServerEvent.Topology;
import io.helenus.engine.server.transport.ServerEvent.TopologyChange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Makes the drivers that ignore `MOVED_NODE` reread the tokens, each in the way that disturbs it least; see
/// [DriverKind]. All nodes do so at about the same time, when a move or a balancing has switched reads.
public final class DriverRingRefresh implements NodeService {
    /// Less than the Python driver waits before it reconnects.
    private static final long PYTHON_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /// Well beyond the second for which the Java driver collects events.
    private static final long JAVA_NANOS = TimeUnit.SECONDS.toNanos(3);

    /// gocql handles events after a second without any, and only the last one for each node.
    private static final long GOCQL_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private final NodeContext node;
    private final Supplier<@Nullable NativeServer> clients;

    public DriverRingRefresh(NodeContext node, Supplier<@Nullable NativeServer> clients) {
        this.node = node;
        this.clients = clients;
    }

    @Override
    public void start() {
        if (node.settings().get(AutomationSettings.DRIVER_REFRESH)) {
            node.cluster().addListener(this::changed);
        }
    }

    private void changed(@Nullable ClusterState before, ClusterState after) {
        if (before == null || after.nodes().size() == 1) {
            return;
        }
        List<ClusterNode> moved =
                after.nodes().values().stream()
                        .filter(each ->
                                !before.nodes()
                                        .getOrDefault(each.hostId(), each)
                                        .tokens()
                                        .equals(each.tokens()))
                        .toList();
        if (moved.isEmpty()) {
            return;
        }
        refreshJavaAndPython(after);
        later(GOCQL_NANOS, server -> server.drain(DriverKind.GOCQL, true));
        long delay = GOCQL_NANOS;
        for (ClusterNode each : moved) {
            delay += GOCQL_NANOS;
            publish(delay, DriverKind.GOCQL, Topology.REMOVED_NODE, each);
            delay += GOCQL_NANOS;
            publish(delay, DriverKind.GOCQL, Topology.NEW_NODE, each);
        }
    }

    /// One removal is enough for these. A node never announces its own, because a client that may use no other node would
    /// not find it again. So the first live node is announced, except that this one announces the second, a little later.
    private void refreshJavaAndPython(ClusterState state) {
        List<ClusterNode> pair =
                state.nodes().values().stream()
                        .filter(each -> each.state() == NodeState.NORMAL && node.isLive(each))
                        .limit(2)
                        .toList();
        if (pair.size() < 2) {
            return;
        }
        int own = pair.indexOf(state.node(node.cluster().hostId()));
        if (own >= 0) {
            // Without requests in flight to the removed node, the Python driver repeats none that
            // were executed.
            later(own * JAVA_NANOS, server -> server.drain(DriverKind.PYTHON, false));
        }
        int announced = own == 0 ? 1 : 0;
        ClusterNode subject = pair.get(announced);
        publish(
                announced * JAVA_NANOS + PYTHON_NANOS,
                DriverKind.PYTHON,
                Topology.REMOVED_NODE,
                subject);
        publish(0, DriverKind.JAVA, Topology.REMOVED_NODE, subject);
        later(JAVA_NANOS, server -> server.drain(DriverKind.JAVA, true));
        // For a client that was too slow to handle the removal before it reconnected.
        pair.forEach(each -> publish(4 * JAVA_NANOS, DriverKind.JAVA, Topology.NEW_NODE, each));
    }

    private void publish(long delayNanos, DriverKind driver, Topology change, ClusterNode subject) {
        later(
                delayNanos,
                server ->
                        server.publishTo(
                                driver,
                                new TopologyChange(
                                        change, subject.nativeEndpoint().socketAddress())));
    }

    private void later(long delayNanos, Consumer<NativeServer> action) {
        node.timer().after(delayNanos, () -> Optional.ofNullable(clients.get()).ifPresent(action));
    }
}
