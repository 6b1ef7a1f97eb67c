package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Shows and changes guardrails. As in Cassandra, `NAME_threshold` stands for a guardrail's failure and
/// warning thresholds, in that order.
final class GuardrailCommands {
    private static final String PATH = "/v1/guardrails";
    private static final String PAIR = "_threshold";
    private static final String WARN = "_warn_threshold";
    private static final String FAIL = "_fail_threshold";

    private GuardrailCommands() {}

    private static String stem(String name, String suffix) {
        return name.substring(0, name.length() - suffix.length());
    }

    @Command(name = "getguardrailsconfig", description = "Print the node's guardrails.")
    static final class Get extends NodeAction {
        @Option(
                names = "--expand",
                description = "Print warning and failure thresholds on separate lines.")
        private boolean expand;

        @Parameters(
                paramLabel = "GUARDRAIL",
                arity = "0..1",
                description = "Print only this value.")
        private @Nullable String wanted;

        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            Json.Members settings = node.get(PATH);
            if (wanted == null) {
                return expand ? settings : paired(settings);
            }
            Json value =
                    settings.get(wanted) != null
                            ? settings.get(wanted)
                            : paired(settings).get(wanted);
            if (value == null) {
                throw usage(
                        "Unknown guardrail '%s'; getguardrailsconfig lists them".formatted(wanted));
            }
            return Json.object().put(wanted, value);
        }

        private static Json.Members paired(Json.Members settings) {
            Json.Members shown = Json.object();
            for (String name : settings.values().keySet()) {
                if (name.endsWith(FAIL)) {
                    String stem = stem(name, FAIL);
                    shown.put(
                            stem + PAIR,
                            "[%s, %s]".formatted(settings.text(name), settings.text(stem + WARN)));
                } else if (name.contains("_consistency_levels_")) {
                    shown.put(name, "[" + settings.text(name).replace(",", ", ") + "]");
                } else if (!name.endsWith(WARN)) {
                    shown.put(name, settings.text(name));
                }
            }
            return shown;
        }

        @Override
        void print(Json.Members response, PrintWriter out) {
            for (String name : response.values().keySet()) {
                String value = response.text(name);
                out.println(wanted == null ? "%-44s %s".formatted(name, value) : value);
            }
        }
    }

    @Command(
            name = "setguardrailsconfig",
            description = "Change a guardrail until the node restarts.")
    static final class Set extends NodeAction {
        @Parameters(index = "0", paramLabel = "GUARDRAIL")
        private String name = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "VALUE",
                description =
                        "For NAME_threshold: the failure threshold, then the warning threshold. [] is an empty list.")
        private List<String> values = new ArrayList<>();

        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            Json.Members change = Json.object();
            if (name.endsWith(PAIR) && !name.endsWith(WARN) && !name.endsWith(FAIL)) {
                if (values.size() != 2) {
                    throw usage(
                            name
                                    + " takes two values: the failure threshold, then the warning threshold");
                }
                change.put(stem(name, PAIR) + FAIL, values.get(0));
                change.put(stem(name, PAIR) + WARN, values.get(1));
            } else {
                change.put(name, String.join(",", values).replaceAll("^\\[|]$", ""));
            }
            return node.post(PATH, change);
        }
    }
}
