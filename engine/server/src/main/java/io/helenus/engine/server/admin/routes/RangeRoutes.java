package io.helenus.engine.server.admin.routes;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.util.json.Json;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Lists the token ranges of a keyspace or table with their replicas, as repair and backup tools need them.
public record RangeRoutes(NodeControl node) {

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get(
                        "/v1/ring/ranges",
                        "Each token range with its replicas.",
                        this::ranges,
                        "keyspace",
                        "table"));
    }

    private Json ranges(AdminRequest request) {
        ClusterState state = node.cluster().state();
        String name = request.requiredText("keyspace");
        KeyspaceSchema keyspace = state.schema().keyspace(name);
        if (keyspace == null) {
            throw AdminException.invalid("No such keyspace: " + name);
        }
        if (keyspace.isVirtual()
                || keyspace.replication().strategy() == ReplicationParams.Strategy.LOCAL) {
            throw AdminException.invalid("There is no ring for the keyspace: " + name);
        }
        Placement placement =
                state.readPlacement(Ownership.replicationOf(keyspace, request.text("table")));
        List<Json> ranges = new ArrayList<>();
        for (int i = 0; i < placement.rangeCount(); i++) {
            List<Json> replicas = new ArrayList<>();
            placement.naturalOfRange(i).forEach(member -> replicas.add(replica(state, member)));
            ranges.add(
                    Json.object()
                            .put("start_token", Long.toString(placement.range(i).left()))
                            .put("end_token", Long.toString(placement.range(i).right()))
                            .put("replicas", new Json.Items(replicas)));
        }
        return Json.object()
                .put("schema_version", state.schema().version().toString())
                .put("ranges", new Json.Items(ranges));
    }

    private static Json replica(ClusterState state, Member member) {
        ClusterNode replica = Objects.requireNonNull(state.node(member.hostId()));
        return Json.object()
                .put("address", member.endpoint().address().getHostAddress())
                .put("port", member.endpoint().port())
                .put("native_address", replica.nativeEndpoint().address().getHostAddress())
                .put("native_port", replica.nativeEndpoint().port())
                .put("datacenter", member.location().dataCenter())
                .put("rack", member.location().rack());
    }
}
