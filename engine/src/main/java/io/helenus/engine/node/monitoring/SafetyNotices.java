package io.helenus.engine.node.monitoring;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.lineage.UnsyncedWrites;
import io.helenus.engine.config.Setting;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.node.service.NodeService;
import io.helenus.gossip.exchange.StateKey;
import java.util.ArrayList;
import java.util.List;

/// Shows in `nodetool status` the nodes that serve strangers, and the nodes and keyspaces that acknowledge writes before
/// they are on disk. Any thread.
public final class SafetyNotices implements NodeService {
    private final NodeContext node;
    public final GossipedFlag open;
    public final GossipedFlag periodic;

    public SafetyNotices(NodeContext node, boolean isOpen) {
        this.node = node;
        open = new GossipedFlag(node, StateKey.ACCESS, "open", isOpen);
        boolean isPeriodic = node.settings().get(Setting.COMMITLOG_SYNC) == SyncMode.PERIODIC;
        periodic = new GossipedFlag(node, StateKey.COMMITLOG_SYNC, "periodic", isPeriodic);
    }

    @Override
    public List<String> notices() {
        ClusterState state = node.cluster().current();
        if (state == null) {
            return List.of();
        }
        List<String> openNodes = open.members(state);
        List<String> nodes = periodic.members(state);
        List<String> keyspaces = UnsyncedWrites.withoutCommitLog(state.schema());
        List<String> lines = new ArrayList<>();
        if (!openNodes.isEmpty()) {
            lines.add(
                    "Nodes with allow_unauthenticated_access, through which anybody can read and change all data: "
                            + String.join(", ", openNodes));
        }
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
