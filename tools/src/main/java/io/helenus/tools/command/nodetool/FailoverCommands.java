package io.helenus.tools.command.nodetool;

import io.helenus.engine.server.admin.routes.TopologyRoutes;
import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Commands that declare a data centre lost, and bring it back.
final class FailoverCommands {
    private FailoverCommands() {}

    /// Prints its plan, and asks before it changes anything.
    abstract static class Planned extends NodeAction {
        @Parameters(paramLabel = "DATACENTER", description = "The data centre that is lost.")
        String datacenter = "";

        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask for confirmation.")
        private boolean isConfirmed;

        @Option(names = "--dry-run", description = "Only print what would happen.")
        private boolean isDryRun;

        private final String path;
        private boolean hasRun;

        Planned(String path) {
            this.path = path;
        }

        /// The parameters of both requests.
        Map<String, String> parameters() {
            return Map.of("datacenter", datacenter);
        }

        abstract void printPlan(Json.Members plan, PrintWriter out);

        abstract void printResult(Json.Members result, PrintWriter out);

        @Override
        final Json.Members send(AdminClient node) throws AdminFailure {
            Json.Members plan = node.get(path, parameters());
            if (isDryRun || plan.texts("steps").isEmpty()) {
                return plan;
            }
            PrintWriter out = preface();
            printPlan(escapedMembers(plan), out);
            out.flush();
            if (!isConfirmed) {
                confirm(out);
            }
            Json.Members body = Json.object();
            parameters().forEach(body::put);
            hasRun = true;
            return node.post(path, body);
        }

        private static void confirm(PrintWriter out) throws AdminFailure {
            out.print("Proceed? [y/N] ");
            out.flush();
            String answer;
            try {
                answer =
                        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                                .readLine();
            } catch (IOException e) {
                answer = null;
            }
            if (answer == null) {
                out.println();
                out.flush();
            }
            if (answer == null || !answer.strip().matches("(?i)y|yes")) {
                throw new AdminFailure("Nothing was changed. Answer 'y', or pass --yes");
            }
        }

        @Override
        final void print(Json.Members response, PrintWriter out) {
            if (hasRun || response.texts("steps").isEmpty()) {
                printResult(response, out);
            } else {
                printPlan(response, out);
            }
        }

        static void printList(String heading, Json.Members response, String name, PrintWriter out) {
            if (!response.texts(name).isEmpty()) {
                out.println(heading);
                response.texts(name).forEach(line -> out.println("  " + line));
            }
        }
    }

    @Command(
            name = "failover",
            description = "Declare a data centre lost, and go on without it. Can be repeated.")
    static final class Failover extends Planned {
        @Mixin private DataLossOption loss = new DataLossOption();

        Failover() {
            super("/v1/failover");
        }

        @Override
        Map<String, String> parameters() {
            return loss.isGiven()
                    ? Map.of("datacenter", datacenter, TopologyRoutes.ACCEPT_DATA_LOSS, "true")
                    : super.parameters();
        }

        @Override
        void printPlan(Json.Members plan, PrintWriter out) {
            printList("What may be lost:", plan, "losses", out);
            printUnavailable(plan, out);
            printList("Steps:", plan, "steps", out);
        }

        private void printUnavailable(Json.Members plan, PrintWriter out) {
            printList(
                    "Tables that only %s stores, which are unavailable until its failback:"
                            .formatted(datacenter),
                    plan,
                    "unavailable",
                    out);
        }

        @Override
        void printResult(Json.Members result, PrintWriter out) {
            if (result.texts("steps").isEmpty()) { // otherwise the plan has listed them
                printUnavailable(result, out);
            }
            out.println(
                    "Data centre %1$s is failed over. 'nodetool failback %1$s' brings it back."
                            .formatted(datacenter));
        }
    }

    @Command(
            name = "failback",
            description =
                    "Bring a data centre back after its failover, with the writes that only it has. Can be repeated.")
    static final class Failback extends Planned {
        @Option(
                names = "--discard",
                description = "Merge only the tables that no other data centre stores.")
        private boolean discards;

        @Option(
                names = "--partial",
                description =
                        "Go on without the lost nodes that are not back, and lose the writes that only they have.")
        private boolean isPartial;

        @Option(
                names = "--abandon",
                description = "Only forget the failover, because the data centre will not return.")
        private boolean abandons;

        Failback() {
            super("/v1/failback");
        }

        @Override
        Map<String, String> parameters() {
            return Map.of(
                    "datacenter",
                    datacenter,
                    "discard",
                    Boolean.toString(discards),
                    "partial",
                    Boolean.toString(isPartial),
                    "abandon",
                    Boolean.toString(abandons));
        }

        @Override
        void printPlan(Json.Members plan, PrintWriter out) {
            printList("Writes of %s that will be merged:".formatted(datacenter), plan, "kept", out);
            printList(
                    "Writes that only %s has, and that will not be merged:".formatted(datacenter),
                    plan,
                    "not_kept",
                    out);
            printList("Steps:", plan, "steps", out);
        }

        @Override
        void printResult(Json.Members result, PrintWriter out) {
            if (abandons) {
                out.println("The failover of data centre %s is forgotten.".formatted(datacenter));
                return;
            }
            printList("Merged:", result, "kept", out);
            printList("Not merged:", result, "not_kept", out);
            out.println(
                    "Data centre %s is %s."
                            .formatted(
                                    datacenter,
                                    result.texts("steps").isEmpty() ? "not failed over" : "back"));
            if (!result.texts("kept").isEmpty() || !result.texts("not_kept").isEmpty()) {
                out.println(
                        "Each of its nodes keeps its old data in the directory 'failover', until you delete that.");
            }
        }
    }
}
