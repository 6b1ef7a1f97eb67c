package io.helenus.tools.command.nodetool;

import io.helenus.engine.server.admin.routes.TopologyRoutes;
import io.helenus.engine.util.json.Json;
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

    /// Adds the option to a request only if it is given, because a node of the previous release rejects it.
    Json.Members addTo(Json.Members parameters) {
        return isGiven ? parameters.put(TopologyRoutes.ACCEPT_DATA_LOSS, true) : parameters;
    }
}
