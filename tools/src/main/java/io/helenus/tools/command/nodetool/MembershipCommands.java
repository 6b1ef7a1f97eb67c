package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Commands that remove a node from the cluster.
final class MembershipCommands {
    private static final String NO_REMOVAL = "RemovalStatus: No token removals in process.";

    private MembershipCommands() {}

    @Command(
            name = "decommission",
            description = "Stream this node's data to the new replicas and leave the cluster.")
    static final class Decommission extends NodeAction {
        @Option(
                names = {"-f", "--force"},
                description =
                        "Skip the check that the data fits the other nodes. Without NODE, also proceed if fewer"
                                + " nodes remain than a keyspace's replication factor.")
        private boolean isForced;

        @Parameters(
                paramLabel = "NODE",
                description =
                        "Decommission these nodes together instead: their IP addresses or host ids.")
        private List<String> nodes = List.of();

        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            if (nodes.isEmpty()) {
                return node.post("/v1/decommission", Json.object().put("force", isForced));
            }
            Json.Members group = Json.object().putTexts("nodes", nodes);
            return node.post("/v1/decommission/group", group.put("force", isForced));
        }
    }

    @Command(
            name = "removenode",
            description = "Remove a dead node from the cluster and re-replicate its token ranges.")
    static final class RemoveNode extends NodeAction {
        @Parameters(
                index = "0",
                paramLabel = "HOST_ID|status|force|abort",
                description =
                        "The host id of the node to remove, as shown by `status`. Or, for the removal in"
                                + " progress: print its status, force it to finish without streaming, or abort it.")
        private String argument = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "HOST_ID",
                description = "After `abort`: the node whose removal is aborted.")
        private @Nullable String aborted;

        @Mixin private DataLossOption loss = new DataLossOption();

        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            if (aborted != null && !argument.equals("abort")) {
                throw usage("only one node can be removed at a time");
            }
            return switch (argument) {
                case "status" -> node.get("/v1/operations");
                case "force" -> node.post("/v1/removenode/force", loss.addTo(Json.object()));
                case "abort" -> TopologyCommands.abort(node, "removal", aborted);
                default ->
                        node.post(
                                "/v1/removenode",
                                loss.addTo(Json.object().put("host_id", argument)));
            };
        }

        @Override
        void print(Json.Members response, PrintWriter out) {
            switch (argument) {
                case "status" -> out.println(status(response));
                case "force" ->
                        out.println(
                                response.get("removed") instanceof Json.Text(String hostId)
                                        ? "Removed node %s. %s"
                                                .formatted(hostId, TopologyCommands.REPAIR_ADVICE)
                                        : NO_REMOVAL);
                case "abort" -> TopologyCommands.printAborted("removal", response, out);
                default -> {}
            }
            loss.printLosses(response, out);
        }

        private static String status(Json.Members response) {
            for (Json.Members operation : response.objects("operations")) {
                if (operation.text("operation").equals("removal")) {
                    return "RemovalStatus: Removing node %s (%s): %s. Waiting for replication confirmation from [%s]."
                            .formatted(
                                    operation.text("host_id"),
                                    operation.text("address"),
                                    operation.text("phase"),
                                    String.join(",", operation.texts("receivers")));
                }
            }
            return NO_REMOVAL;
        }
    }
}
