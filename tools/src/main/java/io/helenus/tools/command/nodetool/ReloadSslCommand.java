package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

/// `reloadssl`
@Command(name = "reloadssl", description = "Reload the TLS keystores and truststores now.")
final class ReloadSslCommand extends NodeAction {
    @Override
    Json.Members send(AdminClient node) throws AdminFailure {
        return node.post("/v1/tls/reload", Json.object());
    }

    @Override
    void print(Json.Members response, PrintWriter out) {
        Json.Members sections = response.object("valid_until");
        if (sections.values().isEmpty()) {
            out.println("TLS is not enabled on this node.");
        }
        for (String name : sections.values().keySet()) {
            out.println(
                    "Reloaded %s; the certificate is valid until %s."
                            .formatted(name, sections.text(name)));
        }
    }
}
