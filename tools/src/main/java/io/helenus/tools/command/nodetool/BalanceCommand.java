package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.output.Sizes;
import io.helenus.tools.lib.output.TextTable;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `nodetool balance`.
@Command(
        name = "balance",
        description = "Shift tokens so that every disk is equally full, and stream the data.")
final class BalanceCommand extends NodeAction {
    @Option(names = "--plan", description = "Only print what would move.")
    private boolean isPlan;

    @Override
    Json.Members send(AdminClient node) throws AdminFailure {
        return isPlan ? node.get("/v1/balance") : node.post("/v1/balance", Json.object());
    }

    @Override
    void print(Json.Members response, PrintWriter out) {
        List<Json.Members> shifts = response.objects("shifts");
        if (isPlan && !shifts.isEmpty()) {
            TextTable tokens = new TextTable("  ").row("Address", "Token", "New token");
            shifts.forEach(shift ->
                    tokens.row(shift.text("address"), shift.text("from"), shift.text("to")));
            tokens.print(out);
            out.println();
        }
        TextTable nodes =
                new TextTable("  ")
                        .row(
                                "Address",
                                "Location",
                                "Data before",
                                "Data after",
                                "Share before",
                                "Share after");
        for (Json.Members node : response.objects("nodes")) {
            nodes.row(
                    node.text("address"),
                    node.text("location"),
                    Sizes.text(node.whole("bytes_before")),
                    Sizes.text(node.whole("bytes_after")),
                    String.format(Locale.ROOT, "%.2f", node.real("share_before")),
                    String.format(Locale.ROOT, "%.2f", node.real("share_after")));
        }
        nodes.print(out);
        out.println();
        out.println("A share is a node's data per disk capacity; the mean is 1.00.");
        out.println(
                shifts.isEmpty()
                        ? "No shift of tokens would improve the balance noticeably."
                        : "%s tokens %s, with about %s of streaming."
                                .formatted(
                                        shifts.size(),
                                        isPlan ? "would shift" : "have shifted",
                                        Sizes.text(response.whole("bytes"))));
    }
}
