package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import java.io.PrintWriter;

/// Commands about requests that are traced although their clients do not ask for it.
final class TracingCommands {
    private static final String PATH = "/v1/tracing";

    private TracingCommands() {}

    static void addTo(CommandList commands) {
        commands.get("gettraceprobability", PATH, "Print the probability that a request is traced.")
                .prints(TracingCommands::printProbability);
        commands.post(
                        "settraceprobability",
                        PATH,
                        "Set the trace probability until the next restart; traces go to system_traces.")
                .required(
                        "probability",
                        "VALUE",
                        double.class,
                        "From 0 (no requests) to 1 (all requests).");
    }

    private static void printProbability(Json.Members response, PrintWriter out) {
        out.println("Current trace probability: " + response.real("probability"));
    }
}
