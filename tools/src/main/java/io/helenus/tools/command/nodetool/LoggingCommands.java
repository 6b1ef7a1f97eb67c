package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import java.io.PrintWriter;

/// Commands about how much the node logs.
final class LoggingCommands {
    private LoggingCommands() {}

    static void addTo(CommandList commands) {
        commands.get(
                        "getlogginglevels",
                        "/v1/logging",
                        "Print the logging levels that are set explicitly.")
                .prints(LoggingCommands::printLevels);
        commands.post(
                        "setlogginglevel",
                        "/v1/logging",
                        "Set a logger's level until the next restart, as in io.helenus.engine.query DEBUG.",
                        "Without a level, the logger inherits its parent's. Without arguments, all "
                                + "levels are reset to those of conf/logback.xml.")
                .optional(
                        "logger",
                        "COMPONENT|CLASS",
                        String.class,
                        "A class or package, ROOT, or bootstrap, compaction, repair, streaming, cql or"
                                + " ring.")
                .optional(
                        "level", "LEVEL", String.class, "TRACE, DEBUG, INFO, WARN, ERROR or OFF.");
    }

    private static void printLevels(Json.Members response, PrintWriter out) {
        out.println();
        out.println("%-50s%10s".formatted("Logger Name", "Log Level"));
        Json.Members levels = response.object("levels");
        for (String name : levels.values().keySet()) {
            out.println("%-50s%10s".formatted(name, levels.text(name)));
        }
    }
}
