package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.output.Sizes;
import io.helenus.tools.lib.output.TextTable;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;

/// `nodetool timewindows`.
@Command(
        name = "timewindows",
        description =
                "Print the time windows of tables: their size, their expiry, and what keeps expired data.")
final class TimeWindowsCommand extends CompactionCommands.OfTables {
    @Override
    Json.Members send(AdminClient node) throws AdminFailure {
        return node.get("/v1/compactions/windows", query(body()));
    }

    @Override
    void print(Json.Members response, PrintWriter out) {
        List<Json.Members> tables = response.objects("tables");
        if (tables.isEmpty()) {
            out.println("No selected table has SSTables and TimeWindowCompactionStrategy");
        }
        for (Json.Members table : tables) {
            out.println(table.text("keyspace") + "." + table.text("table"));
            TextTable rows = new TextTable("  ");
            rows.row("Window", "SSTables", "Mixed", "Cold", "Size", "Expires", "Blocked by");
            for (Json.Members window : table.objects("windows")) {
                rows.row(
                        Instant.ofEpochMilli(window.whole("start_millis")).toString(),
                        window.text("sstables"),
                        window.text("mixed_sstables"),
                        window.text("cold_sstables"),
                        Sizes.text(window.whole("bytes")),
                        window.get("expires_at_seconds") instanceof Json.Whole(long seconds)
                                ? Instant.ofEpochSecond(seconds).toString()
                                : "never",
                        window.get("blocked_by") instanceof Json.Text(String blocker)
                                ? blocker
                                : "-");
            }
            rows.print(out);
        }
    }
}
