package io.helenus.tools.node;

import io.helenus.engine.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Commands that change who is in the cluster.
final class MembershipCommands {
    private MembershipCommands() {}

    /// `decommission`
    @Command(
            name = "decommission",
            description = "Stream this node's data to the new replicas and leave the cluster.")
    static final class Decommission extends NodeAction {
        @Option(
                names = {"-f", "--force"},
                description =
                        "Proceed even if fewer nodes remain than a keyspace's replication factor.")
        private boolean isForced;

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post("/v1/decommission", Json.object().put("force", isForced));
        }
    }

    /// `removenode`
    @Command(
            name = "removenode",
            description = "Remove a dead node from the cluster and re-replicate its token ranges.")
    static final class RemoveNode extends NodeAction {
        @Parameters(
                paramLabel = "HOST_ID",
                description = "The host id of the node to remove, as shown by `status`.")
        private String hostId = "";

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post("/v1/removenode", Json.object().put("host_id", hostId));
        }
    }
}
