package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Commands about requests that are traced although their clients do not ask for it.
final class TracingCommands {
    private static final String PATH = "/v1/tracing";

    private TracingCommands() {}

    /// `gettraceprobability`
    @Command(
            name = "gettraceprobability",
            description = "Print the probability that a request is traced.")
    static final class GetTraceProbability extends NodeAction {
        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.get(PATH);
        }

        @Override
        void print(Json.Members answer, PrintWriter out) {
            out.println("Current trace probability: " + answer.real("probability"));
        }
    }

    /// `settraceprobability`
    @Command(
            name = "settraceprobability",
            description =
                    "Set the trace probability until the next restart; traces go to system_traces.")
    static final class SetTraceProbability extends NodeAction {
        @Parameters(paramLabel = "VALUE", description = "From 0 (no requests) to 1 (all requests).")
        private double value;

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post(PATH, Json.object().put("probability", value));
        }
    }
}
