package io.helenus.engine.node.monitoring;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.gossip.LocalState;
import io.helenus.engine.cluster.lineage.UnsyncedWrites;
import io.helenus.engine.config.Setting;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.node.service.NodeService;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.exchange.StateKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/// Shows in `nodetool status` the nodes and keyspaces that acknowledge writes before they are on disk. Any thread.
public final class DurabilityNotices implements NodeService, GossipListener, LocalState {
    private static final String PERIODIC = "periodic";

    private final NodeContext node;
    private final boolean isPeriodic;
    private final Set<Endpoint> periodicPeers = ConcurrentHashMap.newKeySet(); // never iterated

    public DurabilityNotices(NodeContext node) {
        this.node = node;
        isPeriodic = node.settings().get(Setting.COMMITLOG_SYNC) == SyncMode.PERIODIC;
    }

    @Override
    public void tell(BiConsumer<StateKey, String> out) {
        if (isPeriodic) {
            out.accept(StateKey.COMMITLOG_SYNC, PERIODIC);
        }
    }

    @Override
    public void changed(Endpoint endpoint, int key, String value) {
        if (key == StateKey.COMMITLOG_SYNC.number() && value.equals(PERIODIC)) {
            periodicPeers.add(endpoint);
        }
    }

    @Override
    public void discovered(Endpoint endpoint, long generation) {
        periodicPeers.remove(endpoint);
    }

    @Override
    public void restarted(Endpoint endpoint, long generation) {
        periodicPeers.remove(endpoint);
    }

    @Override
    public List<String> notices() {
        ClusterState state = node.cluster().current();
        if (state == null) {
            return List.of();
        }
        List<String> nodes =
                state.nodes().values().stream()
                        .filter(each ->
                                each.hostId().equals(node.cluster().hostId())
                                        ? isPeriodic
                                        : periodicPeers.contains(each.endpoint()))
                        .map(each -> each.endpoint().address().getHostAddress())
                        .sorted()
                        .toList();
        List<String> keyspaces = UnsyncedWrites.withoutCommitLog(state.schema());
        List<String> lines = new ArrayList<>();
        if (!nodes.isEmpty()) {
            lines.add(
                    "Nodes with commitlog_sync: periodic, where a power loss can lose acknowledged writes: "
                            + String.join(", ", nodes));
        }
        if (!keyspaces.isEmpty()) {
            lines.add(
                    "Keyspaces with durable_writes = false, where a crash can lose acknowledged writes: "
                            + String.join(", ", keyspaces));
        }
        return lines;
    }
}
