package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Commands about how much the node logs.
final class LoggingCommands {
    private LoggingCommands() {}

    /// `getlogginglevels`
    @Command(
            name = "getlogginglevels",
            description = "Print the logging levels that are set explicitly.")
    static final class GetLoggingLevels extends NodeAction {
        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.get("/v1/logging");
        }

        @Override
        void print(Json.Members answer, PrintWriter out) {
            out.println();
            out.println("%-50s%10s".formatted("Logger Name", "Log Level"));
            Json.Members levels = answer.object("levels");
            for (String name : levels.values().keySet()) {
                out.println("%-50s%10s".formatted(name, levels.text(name)));
            }
        }
    }

    /// `setlogginglevel`
    @Command(
            name = "setlogginglevel",
            description = {
                "Set a logger's level until the next restart, as in io.helenus.engine.query DEBUG.",
                "Without a level, the logger inherits its parent's. Without arguments, all "
                        + "levels are reset to those of conf/logback.xml."
            })
    static final class SetLoggingLevel extends NodeAction {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "COMPONENT|CLASS",
                description =
                        "A class or package, ROOT, or bootstrap, compaction, repair, streaming, cql or"
                                + " ring.")
        private @Nullable String logger;

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "LEVEL",
                description = "TRACE, DEBUG, INFO, WARN, ERROR or OFF.")
        private @Nullable String level;

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            Json.Members body = Json.object();
            if (logger != null) {
                body.put("logger", logger);
            }
            if (level != null) {
                body.put("level", level);
            }
            return node.post("/v1/logging", body);
        }
    }
}
