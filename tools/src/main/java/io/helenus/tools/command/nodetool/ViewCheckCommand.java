package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `viewcheck`: ends with 1 if the view differed from its table and was not repaired.
@Command(
        name = "viewcheck",
        description = "Compare a materialized view with its base table, row by row.")
final class ViewCheckCommand extends NodeAction {
    @Parameters(
            arity = "1..2",
            paramLabel = "KEYSPACE VIEW | KEYSPACE.VIEW",
            description = "The view.")
    private List<String> names = List.of();

    @Option(
            names = "--repair",
            description = "Correct the view rows that differ from the base table.")
    private boolean isRepairing;

    private String[] view() {
        return ViewCommands.view(this, "viewcheck", names);
    }

    @Override
    Json.Members send(AdminClient node) throws AdminFailure {
        String[] view = view();
        return node.post(
                "/v1/views/check",
                Json.object()
                        .put("keyspace", view[0])
                        .put("view", view[1])
                        .put("repair", isRepairing));
    }

    @Override
    void print(Json.Members response, PrintWriter out) {
        long differences = response.whole("differences");
        String name = String.join(".", view());
        if (differences == 0) {
            out.printf("%s has the %s rows that it should have.%n", name, response.whole("rows"));
            return;
        }
        for (Json.Members row : response.objects("told")) {
            out.printf("%-9s %s%n", row.text("kind"), row.text("row"));
        }
        out.printf(
                "%s rows of %s %s, of %s that it should have.%n",
                differences,
                name,
                isRepairing ? "were repaired" : "differ from the base table",
                response.whole("rows"));
    }

    @Override
    int exitCode(Json.Members response) {
        return response.whole("differences") == 0 || isRepairing ? 0 : 1;
    }
}
