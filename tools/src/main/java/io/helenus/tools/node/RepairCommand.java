package io.helenus.tools.node;

import io.helenus.engine.json.Json;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `repair`
@Command(name = "repair", description = "Run anti-entropy repair on this node's token ranges.")
final class RepairCommand extends CompactionCommands.OfTables {
    @Option(
            names = {"-pr", "--partitioner-range"},
            description =
                    "Repair only the node's primary ranges. Run it on every node to repair each range once.")
    private boolean isPrimaryOnly;

    @Option(
            names = {"-full", "--full"},
            arity = "0",
            description = "Run a full repair. This is the default; there is no incremental repair.")
    void compareAll(boolean isWanted) {
        if (!isWanted) {
            throw usage("Every repair compares all rows");
        }
    }

    @Override
    Json.Members ask(AdminClient node) throws AdminFailure {
        return node.post("/v1/repair", body().put("primary", isPrimaryOnly));
    }

    @Override
    void print(Json.Members answer, PrintWriter out) {
        if (answer.whole("tables") == 0) {
            out.println(
                    "No table on this node has more than one replica: there is nothing to repair.");
            return;
        }
        out.printf(
                "Compared %d tables and repaired %d inconsistent partitions; %s sent.%n",
                answer.whole("tables"),
                answer.whole("partitions"),
                Sizes.text(answer.whole("bytes")));
    }
}
