package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import java.io.PrintWriter;
import java.util.List;

/// Commands about damaged files.
final class DamageCommands {
    private DamageCommands() {}

    static void addTo(CommandList commands) {
        commands.get(
                        "damaged",
                        "/v1/sstables/damaged",
                        "List the SSTables that are known to be corrupt.")
                .prints(DamageCommands::printDamaged);
        commands.post(
                        "recheck",
                        "/v1/sstables/recheck",
                        "Verify SSTables in full, and return the intact ones to service.")
                .required("files", "FILE", List.class)
                .prints(DamageCommands::printRecheck)
                .exitsWith(response -> response.whole("damaged") == 0 ? 0 : 1);
    }

    private static void printDamaged(Json.Members response, PrintWriter out) {
        List<Json.Members> damaged = response.objects("damaged");
        if (damaged.isEmpty()) {
            out.println("No SSTable is known to be damaged");
        }
        for (Json.Members file : damaged) {
            out.println(
                    "%s.%s %s: %s"
                            .formatted(
                                    file.text("keyspace"),
                                    file.text("table"),
                                    file.text("file"),
                                    file.text("damage")));
        }
    }

    private static void printRecheck(Json.Members response, PrintWriter out) {
        for (Json.Members file : response.objects("files")) {
            boolean sound = file.get("damage") instanceof Json.Nothing;
            out.println(file.text("file") + ": " + (sound ? "sound" : file.text("damage")));
        }
    }
}
