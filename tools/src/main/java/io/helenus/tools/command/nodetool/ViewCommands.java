package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.output.TextTable;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Commands about materialized views.
final class ViewCommands {
    private ViewCommands() {}

    /// Keyspace and name of the view that a command is given.
    static String[] view(NodeAction command, String name, List<String> given) {
        String[] parts =
                given.size() == 1
                        ? given.getFirst().split("\\.", -1)
                        : given.toArray(String[]::new);
        if (parts.length != 2) {
            throw command.usage(name + " requires keyspace and view name arguments");
        }
        return parts;
    }

    /// `viewbuildstatus`: ends with 1 while the view lacks rows that its table had before it.
    @Command(
            name = "viewbuildstatus",
            description = "Print which nodes have built a materialized view.")
    static final class ViewBuildStatus extends NodeAction {
        @Parameters(
                arity = "1..2",
                paramLabel = "KEYSPACE VIEW | KEYSPACE.VIEW",
                description = "The view.")
        private List<String> names = List.of();

        private String[] view() {
            return ViewCommands.view(this, "viewbuildstatus", names);
        }

        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            String[] view = view();
            return node.get("/v1/views/build", Map.of("keyspace", view[0], "view", view[1]));
        }

        @Override
        void print(Json.Members response, PrintWriter out) {
            String name = String.join(".", view());
            if (response.bool("built")) {
                out.println(name + " has finished building");
                return;
            }
            out.println(name + " has not finished building; node status is as follows.");
            out.println();
            TextTable table = new TextTable(" ").row("Host", "Info");
            for (Json.Members node : response.objects("nodes")) {
                table.row(node.text("endpoint"), node.text("status"));
            }
            table.print(out);
        }

        @Override
        int exitCode(Json.Members response) {
            return response.bool("built") ? 0 : 1;
        }
    }
}
