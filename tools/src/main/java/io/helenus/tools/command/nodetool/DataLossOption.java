package io.helenus.tools.command.nodetool;

import io.helenus.engine.server.admin.routes.TopologyRoutes;
import io.helenus.engine.util.json.Json;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Option;

/// The option of the commands that give up dead nodes.
final class DataLossOption {
    @Option(
            names = "--accept-data-loss",
            description =
                    "Proceed even if the dead nodes have the last replica of some rows, which are then lost.")
    private boolean isGiven;

    boolean isGiven() {
        return isGiven;
    }

    /// Names the tables that have lost rows by a removal.
    void printLosses(Json.Members response, PrintWriter out) {
        List<String> tables =
                isGiven && response.get(TopologyRoutes.LOST_TABLES) instanceof Json.Items
                        ? response.texts(TopologyRoutes.LOST_TABLES)
                        : List.of();
        if (!tables.isEmpty()) {
            out.println(
                    "These tables have lost rows; 'helenus backup restore --merge' restores those of a backup: "
                            + String.join(", ", tables));
        }
    }

    /// Adds the option to a request only if it is given, because a node of the previous release rejects it.
    Json.Members addTo(Json.Members parameters) {
        return isGiven ? parameters.put(TopologyRoutes.ACCEPT_DATA_LOSS, true) : parameters;
    }
}
