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

/// The commands that move a token, pause and abort topology operations, and deal with lost nodes.
final class TopologyCommands {
    static final String REPAIR_ADVICE =
            "Its token ranges were not re-replicated: reads may miss data until they are repaired ('nodetool repair' on each node).";

    private TopologyCommands() {}

    static void addTo(CommandList commands) {
        commands.add(Move.class);
        commands.add(Assassinate.class);
        commands.add(PauseHandover.class);
        commands.add(ResumeHandover.class);
        commands.add(AbortBootstrap.class);
        commands.add(AbortDecommission.class);
        commands.add(AbortMove.class);
        commands.add(BalanceCommand.class);
        commands.add(AbortBalance.class);
        commands.add(FailoverCommands.Failover.class);
        commands.add(FailoverCommands.Failback.class);
        commands.add(RecoverMetadata.class);
    }

    /// Prints the operations in progress and the lost nodes of a status response, if there are any.
    static void printOperations(Json.Members status, PrintWriter out) {
        for (Json.Members operation : status.objects("operations")) {
            out.println("%s: %s".formatted(operation.text("description"), operation.text("phase")));
        }
        printLost(status, out);
        status.texts("notices").forEach(out::println);
    }

    private static void printLost(Json.Members response, PrintWriter out) {
        for (String address : response.texts("lost")) {
            out.println("Node %s was declared lost: replace or remove it".formatted(address));
        }
    }

    /// @param subject null for the only node with such an operation
    static Json.Members abort(AdminClient node, String operation, @Nullable String subject)
            throws AdminFailure {
        return node.post(
                "/v1/operations/abort",
                Json.object().put("operation", operation).put("node", subject));
    }

    static void printAborted(String operation, Json.Members response, PrintWriter out) {
        out.println("Aborted the %s of node %s".formatted(operation, response.text("aborted")));
        if (response.get("continues_as") instanceof Json.Text(String reversal)) {
            String effect =
                    switch (reversal) {
                        case "bootstrap" ->
                                "The node now streams back the token ranges that it had handed over. Keep it running until it is normal";
                        case "decommission" ->
                                "The node now streams back the token ranges that it had taken over. Keep it running until it has left";
                        default ->
                                "The other replicas now stream the token ranges that the node had taken over";
                    };
            out.println(
                    "%s: 'nodetool status' shows this as a %s, which runs in the background."
                            .formatted(effect, reversal));
        }
    }

    /// Pauses or resumes an operation, through any node.
    abstract static class Pause extends NodeAction {
        @Option(
                names = "--node",
                paramLabel = "NODE",
                description =
                        "The host id or IP address of the node that joins or leaves, if there are several operations.")
        private @Nullable String subject;

        private final String path;

        Pause(String path) {
            this.path = path;
        }

        @Override
        final Json.Members send(AdminClient node) throws AdminFailure {
            return node.post(path, Json.object().put("node", subject));
        }

        @Override
        final void print(Json.Members response, PrintWriter out) {
            String format =
                    response.bool("paused")
                            ? "Paused the %s of node %s; 'nodetool resumehandover' resumes it"
                            : "Resumed the %s of node %s";
            out.println(format.formatted(response.text("operation"), response.text("address")));
        }
    }

    @Command(
            name = "pausehandover",
            description =
                    "Stop the streaming of a bootstrap, replacement, decommission or removal. The token ranges that it has"
                            + " handed over stay with their new replicas.")
    static final class PauseHandover extends Pause {
        PauseHandover() {
            super("/v1/operations/pause");
        }
    }

    @Command(name = "resumehandover", description = "Resume an operation after pausehandover.")
    static final class ResumeHandover extends Pause {
        ResumeHandover() {
            super("/v1/operations/resume");
        }
    }

    @Command(
            name = "move",
            description = "Move this node, which must have a single token, to another token.")
    static final class Move extends NodeAction {
        @Parameters(paramLabel = "TOKEN", description = "The new token.")
        private String token = "";

        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            // Cassandra's documentation escapes a negative token with backslashes.
            return node.post("/v1/move", Json.object().put("token", token.replace("\\", "")));
        }
    }

    /// Aborts an operation, through any node.
    abstract static class Abort extends NodeAction {
        @Option(
                names = {"--node", "--ip"},
                paramLabel = "NODE",
                description =
                        "The node's host id or IP address (default: the only node with this operation).")
        private @Nullable String subject;

        private final String operation;

        Abort(String operation) {
            this.operation = operation;
        }

        @Override
        final Json.Members send(AdminClient node) throws AdminFailure {
            return abort(node, operation, subject);
        }

        @Override
        final void print(Json.Members response, PrintWriter out) {
            printAborted(operation, response, out);
        }
    }

    @Command(
            name = "abortbootstrap",
            description =
                    "Abort a bootstrap or replacement. The joining node stops or, if it already serves token ranges, streams them back and leaves.")
    static final class AbortBootstrap extends Abort {
        AbortBootstrap() {
            super("bootstrap");
        }
    }

    @Command(
            name = "abortdecommission",
            description =
                    "Abort a decommission. The node stays, and streams back the token ranges that it has handed over.")
    static final class AbortDecommission extends Abort {
        AbortDecommission() {
            super("decommission");
        }
    }

    @Command(name = "abortmove", description = "Abort a move; the node keeps its token.")
    static final class AbortMove extends Abort {
        AbortMove() {
            super("move");
        }
    }

    @Command(name = "abortbalance", description = "Abort a balancing; all nodes keep their tokens.")
    static final class AbortBalance extends Abort {
        AbortBalance() {
            super("balancing");
        }
    }

    @Command(
            name = "assassinate",
            description =
                    "Remove a dead node without re-replicating its data. A last resort if removenode cannot finish.")
    static final class Assassinate extends NodeAction {
        @Parameters(paramLabel = "ADDRESS", description = "The node's IP address or host id.")
        private String dead = "";

        @Mixin private DataLossOption loss = new DataLossOption();

        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            return node.post("/v1/assassinate", loss.addTo(Json.object().put("node", dead)));
        }

        @Override
        void print(Json.Members response, PrintWriter out) {
            out.println("Removed node %s. %s".formatted(response.text("removed"), REPAIR_ADVICE));
            loss.printLosses(response, out);
        }
    }

    @Command(
            name = "recovermetadata",
            description =
                    "Choose new metadata members after a majority of them is lost for good. Without"
                            + " arguments, it only reports which nodes are down.")
    static final class RecoverMetadata extends NodeAction {
        @Parameters(
                paramLabel = "LOST_NODE",
                description =
                        "The host id or IP address of every node that is down. These nodes can never"
                                + " rejoin with their data.")
        private List<String> lost = List.of();

        @Mixin private DataLossOption loss = new DataLossOption();

        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            return node.post(
                    "/v1/metadata/recover", loss.addTo(Json.object().putTexts("lost", lost)));
        }

        @Override
        void print(Json.Members response, PrintWriter out) {
            out.println("Recovered the metadata log at epoch " + response.whole("epoch"));
            out.println("Metadata members: " + String.join(", ", response.texts("members")));
            printLost(response, out);
        }
    }
}
