package io.helenus.engine.server.monitoring;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.LastCopies;
import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.gossip.LocalState;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.cluster.lineage.UnsyncedWrites;
import io.helenus.engine.server.NodeComponents;
import io.helenus.engine.server.NodeService;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.exchange.StateKey;
import io.helenus.gossip.ring.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/// Shows in `nodetool status` the nodes that serve strangers or reject writes, the nodes and keyspaces that acknowledge writes
/// before they are on disk, and the tables with a single replica. Any thread.
public final class SafetyNotices implements NodeService, GossipListener, LocalState {
    private static final int TABLES_SHOWN = 20;

    private final NodeComponents node;
    private final Flag open;
    private final Flag periodic;
    private final List<Flag> flags;

    /// A gossiped fact that is fixed for the life of a node's process.
    ///
    /// @param peers that have it; never iterated
    private record Flag(StateKey key, String value, boolean isSetHere, Set<Endpoint> peers) {
        Flag(StateKey key, String value, boolean isSetHere) {
            this(key, value, isSetHere, ConcurrentHashMap.newKeySet());
        }
    }

    public SafetyNotices(NodeComponents node, boolean isOpen, boolean isPeriodic) {
        this.node = node;
        open = new Flag(StateKey.ACCESS, "open", isOpen);
        periodic = new Flag(StateKey.COMMITLOG_SYNC, "periodic", isPeriodic);
        flags = List.of(open, periodic);
    }

    @Override
    public void tell(BiConsumer<StateKey, String> out) {
        for (Flag flag : flags) {
            if (flag.isSetHere()) {
                out.accept(flag.key(), flag.value());
            }
        }
    }

    @Override
    public void changed(Endpoint endpoint, int key, String value) {
        for (Flag flag : flags) {
            if (key == flag.key().number() && value.equals(flag.value())) {
                flag.peers().add(endpoint);
            }
        }
    }

    @Override
    public void discovered(Endpoint endpoint, long generation) {
        flags.forEach(flag -> flag.peers().remove(endpoint));
    }

    @Override
    public void restarted(Endpoint endpoint, long generation) {
        discovered(endpoint, generation);
    }

    private List<String> addressesWith(Flag flag, ClusterState state) {
        return state.nodes().values().stream()
                .filter(each ->
                        each.hostId().equals(node.cluster().hostId())
                                ? flag.isSetHere()
                                : flag.peers().contains(each.endpoint()))
                .map(each -> each.endpoint().address().getHostAddress())
                .sorted()
                .toList();
    }

    @Override
    public List<String> notices() {
        ClusterState state = node.cluster().current();
        if (state == null) {
            return List.of();
        }
        List<String> openNodes = addressesWith(open, state);
        List<String> nodes = addressesWith(periodic, state);
        List<String> groups = UnsyncedWrites.withoutCommitLog(state.schema());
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
        if (!groups.isEmpty()) {
            lines.add(
                    "Keyspaces with durable_writes = false, where a crash can lose acknowledged writes: "
                            + String.join(", ", groups));
        }
        List<String> rejecting = rejectingWrites(state);
        if (!rejecting.isEmpty()) {
            lines.add(
                    "Nodes that reject writes, because they are drained, or their commit log or disk has failed or is full: "
                            + String.join(", ", rejecting));
        }
        List<String> tables = tablesWithOneReplica(state);
        if (!tables.isEmpty()) {
            int shown = Math.min(tables.size(), TABLES_SHOWN);
            lines.add(
                    "Tables with a single replica, where the loss of one node loses data (raise their replication factor): "
                            + String.join(", ", tables.subList(0, shown))
                            + (shown < tables.size()
                                    ? " and %s more".formatted(tables.size() - shown)
                                    : ""));
        }
        return lines;
    }

    private List<String> rejectingWrites(ClusterState state) {
        return state.nodes().values().stream()
                .filter(each ->
                        node.isLive(each)
                                && node.health().has(each.member(), Impairment.REJECTS_WRITES))
                .map(each -> each.endpoint().address().getHostAddress())
                .sorted()
                .toList();
    }

    /// Empty for a single node, where that goes without saying.
    private static List<String> tablesWithOneReplica(ClusterState state) {
        if (state.nodes().size() == 1) {
            return List.of();
        }
        List<Member> nodes = state.ring().members();
        return LastCopies.tableNames(
                state.placedGroups().stream()
                        .filter(group -> state.readBy(group).limitedTo(nodes).totalFactor() == 1)
                        .toList());
    }
}
