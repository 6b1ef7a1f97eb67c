package io.helenus.engine.server.admin.routes;

import io.helenus.engine.cluster.LastCopies;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.util.json.Json;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/// The routes that decommission this node and remove a dead one.
public record MembershipRoutes(NodeControl node) {

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.post(
                        "/v1/decommission",
                        "Stream this node's data to other nodes and leave the ring.",
                        this::decommission,
                        "force"),
                AdminRoute.post(
                        "/v1/removenode",
                        "Remove a dead node, and stream its ranges to new replicas.",
                        this::removeNode,
                        "host_id",
                        TopologyRoutes.ACCEPT_DATA_LOSS));
    }

    private CompletionStage<Json> decommission(AdminRequest request) {
        return node.decommission(request.flag("force"))
                .thenApply(_ -> Json.object().put("mode", node.mode()));
    }

    private CompletionStage<Json> removeNode(AdminRequest request) {
        String text = request.requiredText("host_id");
        UUID hostId;
        try {
            hostId = UUID.fromString(text);
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid("host_id is '%s', must be a UUID".formatted(text));
        }
        List<String> lost = LastCopies.on(node.cluster().state(), Set.of(hostId)).tableNames();
        return node.removeNode(hostId, request.flag(TopologyRoutes.ACCEPT_DATA_LOSS))
                .thenApply(_ ->
                        Json.object()
                                .put("removed", hostId.toString())
                                .putTexts(TopologyRoutes.LOST_TABLES, lost));
    }
}
