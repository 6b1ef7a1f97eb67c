package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The commands that start and abort a rebuild.
final class RebuildCommands {
    private RebuildCommands() {}

    static void addTo(CommandList commands) {
        commands.add(Rebuild.class);
        commands.post("abortrebuild", "/v1/rebuild/abort", "Abort the rebuild of this node.");
    }

    @Command(
            name = "rebuild",
            description = "Stream the data of this node's token ranges from other replicas again.")
    static final class Rebuild extends NodeAction {
        @Parameters(
                arity = "0..1",
                paramLabel = "SOURCE_DC",
                description = "Stream only from this data centre.")
        private @Nullable String dataCenter;

        @Option(
                names = {"-ks", "--keyspace"},
                paramLabel = "KEYSPACE",
                description = "Rebuild only this keyspace.")
        private @Nullable String keyspace;

        @Option(
                names = {"-ts", "--tokens"},
                paramLabel = "RANGES",
                description = "Rebuild only these ranges of the keyspace, as \"(a,b],(c,d]\".")
        private @Nullable String tokens;

        @Option(
                names = {"-s", "--sources"},
                paramLabel = "IP,...",
                description = "Stream only from these nodes.")
        private @Nullable String sources;

        @Option(
                names = "--exclude-local-dc",
                description = "Do not stream from this node's data centre.")
        private boolean excludesLocal;

        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            return node.post(
                    "/v1/rebuild",
                    Json.object()
                            .put("source_dc", dataCenter)
                            .put("keyspace", keyspace)
                            .put("tokens", tokens)
                            .put("sources", sources)
                            .put("exclude_local_dc", excludesLocal));
        }

        @Override
        void print(Json.Members response, PrintWriter out) {
            for (String skipped : response.texts("skipped")) {
                out.println(
                        "Skipped keyspace %s: this node shares none of its ranges with a permitted source"
                                .formatted(skipped));
            }
        }
    }
}
