package io.helenus.engine.server.automation;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.Handover;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.gossip.LocalState;
import io.helenus.engine.maintenance.topology.HandoverPlan;
import io.helenus.engine.maintenance.topology.HandoverTimer;
import io.helenus.engine.server.NodeComponents;
import io.helenus.engine.server.NodeService;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.util.json.Json;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.exchange.StateKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Reports the progress of the operations that hand their token ranges over in steps. The share follows from the cluster state, the
/// time left from a [HandoverTimer], and the freed space from gossip, where each node publishes `NAME=BYTES` for the operation
/// that goes first. A node that restarts counts from zero. Any thread.
public final class HandoverStatus implements NodeService, LocalState, GossipListener {
    /// An operation, of one node or of a group.
    ///
    /// @param name the same on all nodes; an operation that is taken back gets another one
    /// @param freedBefore by this node's cleanup, when it first saw the operation
    private record Watched(String name, HandoverTimer timer, long freedBefore) {}

    private final NodeComponents node;
    private final LongSupplier freedBytes;
    private final Map<Endpoint, String> freedByPeers = new ConcurrentHashMap<>(); // never iterated
    private Map<String, Watched> watched = Map.of(); // by name; guarded by this
    private @Nullable ClusterState state; // of `watched`; guarded by this
    private volatile @Nullable Watched first;
    private boolean hasPublished; // owned by the gossip thread

    /// @param freedBytes by this node's automatic cleanup since its start
    public HandoverStatus(NodeComponents node, LongSupplier freedBytes) {
        this.node = node;
        this.freedBytes = freedBytes;
    }

    @Override
    public void prepare() {
        node.cluster().addListener((_, after) -> changed(after));
        ClusterState now = node.cluster().current();
        if (now != null) {
            changed(now);
        }
    }

    private synchronized void changed(ClusterState now) {
        if (state != null && now.epoch() < state.epoch()) {
            return;
        }
        state = now;
        Map<String, Watched> next = new LinkedHashMap<>();
        Watched goesFirst = null;
        for (Map.Entry<String, List<ClusterNode>> each : operations(now).entrySet()) {
            Watched operation = watched.get(each.getKey());
            if (operation == null) {
                operation = new Watched(each.getKey(), new HandoverTimer(), freedBytes.getAsLong());
            }
            Handover handover = Objects.requireNonNull(now.handoverOf(each.getValue().getFirst()));
            boolean isFirst = each.getValue().contains(now.nextToMove());
            operation.timer.changed(
                    handover.switched(),
                    isFirst && !handover.isPaused(),
                    node.nanoTime().getAsLong());
            next.put(operation.name, operation);
            goesFirst = isFirst ? operation : goesFirst;
        }
        watched = next;
        first = goesFirst;
    }

    /// The nodes of each operation that streams in steps, by its name.
    private static Map<String, List<ClusterNode>> operations(ClusterState state) {
        Map<String, List<ClusterNode>> byName = new LinkedHashMap<>();
        for (ClusterNode each : state.nodes().values()) {
            OperationKind kind = OperationKind.of(state, each);
            if (kind != null && state.handoverOf(each) != null && state.isStreamingFor(each)) {
                Object subject =
                        state.operations().isInGroup(each.hostId()) ? "group" : each.hostId();
                String name = kind + ":" + subject;
                byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(each);
            }
        }
        return byName;
    }

    private long freedHere(Watched operation) {
        return freedBytes.getAsLong() - operation.freedBefore;
    }

    @Override
    public void tell(BiConsumer<StateKey, String> out) {
        Watched operation = first;
        long freed = operation == null ? 0 : freedHere(operation);
        hasPublished |= freed > 0;
        if (hasPublished) {
            out.accept(StateKey.FREED_SPACE, operation == null ? "" : operation.name + "=" + freed);
        }
    }

    @Override
    public void changed(Endpoint endpoint, int key, String value) {
        if (key == StateKey.FREED_SPACE.number()) {
            freedByPeers.put(endpoint, value);
        }
    }

    @Override
    public void restarted(Endpoint endpoint, long generation) {
        freedByPeers.remove(endpoint);
    }

    private long freedBy(ClusterNode member, Watched operation) {
        if (member.hostId().equals(node.cluster().hostId())) {
            return freedHere(operation);
        }
        String text = freedByPeers.getOrDefault(member.endpoint(), "");
        String prefix = operation.name + "=";
        try {
            return text.startsWith(prefix) ? Long.parseLong(text.substring(prefix.length())) : 0;
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    @Override
    public List<AdminRoute> routes(NodeControl control) {
        return List.of(
                AdminRoute.get(
                        "/v1/operations/handovers",
                        "The share handed over, space freed and time left of the operations that take steps.",
                        _ -> Json.object().put("handovers", new Json.Items(report()))));
    }

    private List<Json> report() {
        ClusterState now;
        Map<String, Watched> byName;
        synchronized (this) {
            now = state;
            byName = watched;
        }
        List<Json> items = new ArrayList<>();
        if (now != null) {
            operations(now)
                    .forEach((name, nodes) ->
                            items.add(json(now, nodes, Objects.requireNonNull(byName.get(name)))));
        }
        return items;
    }

    private Json json(ClusterState now, List<ClusterNode> nodes, Watched operation) {
        ClusterNode subject = nodes.getFirst();
        Handover handover = Objects.requireNonNull(now.handoverOf(subject));
        HandoverPlan plan = new HandoverPlan(now, subject);
        Duration left;
        synchronized (this) {
            left = operation.timer.timeLeft(handover, plan::shareOf, node.nanoTime().getAsLong());
        }
        return Json.object()
                .put("operation", String.valueOf(OperationKind.of(now, subject)))
                .putTexts(
                        "addresses",
                        nodes.stream()
                                .map(each -> each.endpoint().address().getHostAddress())
                                .sorted()
                                .toList())
                .put("handed_over_percent", 100 * plan.handedOver())
                .put(
                        "freed_bytes",
                        now.nodes().values().stream()
                                .mapToLong(each -> freedBy(each, operation))
                                .sum())
                .put(
                        "seconds_left",
                        left == null ? new Json.Nothing() : new Json.Whole(left.toSeconds()))
                .put("paused", handover.isPaused());
    }
}
