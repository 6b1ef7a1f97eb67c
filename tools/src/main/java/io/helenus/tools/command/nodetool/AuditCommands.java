package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.output.TextTable;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Commands about the audit log.
final class AuditCommands {
    private static final String PATH = "/v1/audit-log";

    private AuditCommands() {}

    static void addTo(CommandList commands) {
        commands.add(EnableAuditLog.class);
        commands.post(
                "disableauditlog",
                PATH + "/disable",
                "Disable the audit log until the next restart.");
        commands.get("getauditlog", PATH, "Print the options of the audit log.")
                .prints(AuditCommands::printOptions);
    }

    @Command(
            name = "enableauditlog",
            description =
                    "Enable the audit log or change its options, until the next restart. An option that is"
                            + " left out keeps its value; lists are separated by commas, and '' is the empty list.")
    static final class EnableAuditLog extends NodeAction {
        private final Json.Members parameters = Json.object();

        @Option(
                names = "--included-keyspaces",
                paramLabel = "LIST",
                description = "Record only these keyspaces.")
        private @Nullable String includedKeyspaces;

        @Option(
                names = "--excluded-keyspaces",
                paramLabel = "LIST",
                description = "Do not record these keyspaces.")
        private @Nullable String excludedKeyspaces;

        @Option(
                names = "--included-categories",
                paramLabel = "LIST",
                description =
                        "Record only these of QUERY, DML, DDL, DCL, OTHER, AUTH, ERROR, PREPARE and ADMIN.")
        private @Nullable String includedCategories;

        @Option(
                names = "--excluded-categories",
                paramLabel = "LIST",
                description = "Do not record these categories.")
        private @Nullable String excludedCategories;

        @Option(
                names = "--included-users",
                paramLabel = "LIST",
                description = "Record only these roles.")
        private @Nullable String includedUsers;

        @Option(
                names = "--excluded-users",
                paramLabel = "LIST",
                description = "Do not record these roles.")
        private @Nullable String excludedUsers;

        @Option(
                names = "--roll-cycle",
                paramLabel = "CYCLE",
                description = "How often a new file begins: MINUTELY, HOURLY or DAILY.")
        private @Nullable String rollCycle;

        @Option(
                names = "--blocking",
                paramLabel = "true|false",
                description =
                        "When the queue is full, delay requests rather than drop their records.")
        private @Nullable String blocking;

        @Option(
                names = "--max-queue-weight",
                paramLabel = "BYTES",
                description = "Memory for records that are not written yet.")
        private @Nullable String queueWeight;

        @Option(
                names = "--max-log-size",
                paramLabel = "BYTES",
                description = "Size of all files, above which the oldest are deleted.")
        private @Nullable String logSize;

        @Option(
                names = "--logger",
                paramLabel = "NAME",
                description = "FileAuditLogger or BinAuditLogger; both write JSON lines.")
        private String logger = "FileAuditLogger";

        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            if (!logger.matches("(org\\.apache\\.cassandra\\.audit\\.)?(File|Bin)AuditLogger")) {
                throw usage(
                        "--logger is '%s', must be FileAuditLogger or BinAuditLogger"
                                .formatted(logger));
            }
            putIfGiven("included_keyspaces", includedKeyspaces, parameters);
            putIfGiven("excluded_keyspaces", excludedKeyspaces, parameters);
            putIfGiven("included_categories", includedCategories, parameters);
            putIfGiven("excluded_categories", excludedCategories, parameters);
            putIfGiven("included_users", includedUsers, parameters);
            putIfGiven("excluded_users", excludedUsers, parameters);
            putIfGiven("roll_cycle", rollCycle, parameters);
            putIfGiven("block", blocking, parameters);
            putIfGiven("max_queue_weight", queueWeight, parameters);
            putIfGiven("max_log_size", logSize, parameters);
            return node.post(PATH + "/enable", parameters);
        }
    }

    private static void printOptions(Json.Members response, PrintWriter out) {
        TextTable table = new TextTable(" ");
        NodeAction.query(response).forEach(table::row);
        table.print(out);
    }
}
