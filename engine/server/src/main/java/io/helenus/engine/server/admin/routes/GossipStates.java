package io.helenus.engine.server.admin.routes;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.gossip.GossipNode;
import io.helenus.gossip.exchange.StateEntry;
import io.helenus.gossip.exchange.StateKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A node's gossip state under Cassandra's names, as `nodetool gossipinfo` and `system_views.gossip_info` show it.
public final class GossipStates {
    /// @param version by which others know what is newer
    public record State(String name, long version, String value) {}

    private GossipStates() {}

    /// @param cluster tells what no gossip does: all nodes have it from the metadata log
    public static List<State> of(GossipNode known, ClusterState cluster) {
        List<State> states = new ArrayList<>();
        for (StateEntry entry : known.entries()) {
            states.add(new State(name(entry.key()), entry.version(), entry.value()));
            if (entry.key() == StateKey.NATIVE_ADDRESS.number()) {
                states.add(new State("RPC_ADDRESS", entry.version(), host(entry.value())));
            }
        }
        ClusterNode member = cluster.node(known.view().endpoint());
        if (member != null) {
            states.add(new State("STATUS", cluster.epoch(), status(member)));
            states.add(new State("STATUS_WITH_PORT", cluster.epoch(), status(member)));
            states.add(new State("TOKENS", cluster.epoch(), "<hidden>"));
        }
        return states;
    }

    /// Of an address with a port.
    private static String host(String address) {
        String host = address.substring(0, Math.max(0, address.lastIndexOf(':')));
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /// With one of the tokens, as in Cassandra.
    private static String status(ClusterNode member) {
        String name =
                switch (member.state()) {
                    case JOINING, ARRIVED -> "BOOT";
                    case NORMAL -> "NORMAL";
                    case LEAVING, DEPARTED -> "LEAVING";
                };
        return name + "," + member.tokens().getFirst();
    }

    /// As Cassandra calls it, where it has the same.
    private static String name(int number) {
        @Nullable StateKey key = StateKey.of(number);
        return switch (key) {
            case null -> "X_" + number;
            case HOST_ID, RACK, RELEASE_VERSION, METADATA_EPOCH, LOAD, UNBUILT_VIEWS, STANDBY ->
                    key.name();
            case DISK_SPACE, IMPAIRMENTS, HINT_BACKLOGS, COMMITLOG_SYNC, ACCESS, FREED_SPACE ->
                    key.name();
            case WRITE_TIMEOUTS, CLOCK_OFFSETS -> key.name();
            case DATA_CENTER -> "DC";
            case SCHEMA_VERSION -> "SCHEMA";
            case NATIVE_ADDRESS -> "NATIVE_ADDRESS_AND_PORT";
            case INTERNAL_ADDRESS -> "INTERNAL_ADDRESS_AND_PORT";
            case NATIVE_READY -> "RPC_READY";
            case MESSAGING_VERSION -> "NET_VERSION";
        };
    }
}
