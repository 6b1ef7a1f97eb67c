package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.output.Sizes;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;

/// The progress of streaming, as `netstats` and `status` print it. Stateless.
final class StreamReport {
    private static final String MEMBER = "streams";
    private static final String HANDOVERS = "handovers";
    private static final String STEP = "  Streaming now: ";

    private StreamReport() {}

    /// Adds the streams of this node to the response of another route.
    static Json.Members withLocal(Json.Members response, AdminClient node) {
        return with(response, node, "/v1/streams");
    }

    /// Adds the streams of all nodes to the response of another route.
    static Json.Members withCluster(Json.Members response, AdminClient node) {
        return with(response, node, "/v1/streams/cluster");
    }

    private static Json.Members with(Json.Members response, AdminClient node, String path) {
        Json.Members extended = response;
        try {
            extended = extended.put(MEMBER, node.get(path));
            return extended.put(
                    HANDOVERS,
                    new Json.Items(
                            List.copyOf(node.get("/v1/operations/handovers").objects(HANDOVERS))));
        } catch (AdminFailure _) {
            return extended; // a node without a storage port lacks a route
        }
    }

    /// Prints a line for each operation that takes steps.
    ///
    /// @return whether there is one, so that a stream shows only its current step
    private static boolean printHandovers(Json.Members response, PrintWriter out) {
        List<Json.Members> handovers =
                response.get(HANDOVERS) == null ? List.of() : response.objects(HANDOVERS);
        for (Json.Members each : handovers) {
            StringBuilder line =
                    new StringBuilder(
                            "Handover for the %s of %s: %s%% of the token ranges"
                                    .formatted(
                                            each.text("operation"),
                                            String.join(", ", each.texts("addresses")),
                                            (int) each.real("handed_over_percent")));
            // A leaving node keeps its files, and a dead one has none.
            if (each.text("operation").equals("bootstrap")) {
                line.append(
                        ", %s freed on the old replicas"
                                .formatted(Sizes.text(each.whole("freed_bytes"))));
            }
            appendTimeLeft(each, line);
            out.println(each.bool("paused") ? line + ", paused" : line);
        }
        return !handovers.isEmpty();
    }

    private static void appendTimeLeft(Json.Members progress, StringBuilder line) {
        if (progress.get("seconds_left") instanceof Json.Whole(long seconds)) {
            line.append(", about ").append(time(Duration.ofSeconds(seconds))).append(" left");
        }
    }

    static void printLocal(Json.Members response, PrintWriter out) {
        if (!(response.get(MEMBER) instanceof Json.Members streams)) {
            return;
        }
        String prefix = printHandovers(response, out) ? STEP : "";
        if (streams.objects("receiving").isEmpty() && streams.objects("sending").isEmpty()) {
            out.println("Not sending any streams.");
        }
        streams.objects("receiving").forEach(each -> print(prefix, each, "", out));
        for (Json.Members each : streams.objects("sending")) {
            out.println(
                    "Sending table %s to %s: %s of the current segment"
                            .formatted(
                                    each.text("table"),
                                    each.text("address"),
                                    Sizes.text(each.whole("bytes_sent"))));
        }
        printPacing(streams, out);
        long received = streams.whole("bytes_received");
        long sent = streams.whole("bytes_sent");
        if (received > 0 || sent > 0) {
            out.println(
                    "Streamed since the start: %s received, %s of SSTables sent"
                            .formatted(Sizes.text(received), Sizes.text(sent)));
        }
    }

    static void printCluster(Json.Members response, PrintWriter out) {
        if (response.get(MEMBER) instanceof Json.Members streams) {
            List<Json.Members> receiving = streams.objects("receiving");
            String prefix = printHandovers(response, out) ? STEP : "";
            receiving.forEach(each -> print(prefix, each, " by " + each.text("address"), out));
            printPacing(streams, out);
        }
    }

    private static void print(
            String prefix, Json.Members stream, String receiver, PrintWriter out) {
        long done = stream.whole("bytes_done");
        long total = stream.whole("bytes_total");
        StringBuilder line = new StringBuilder(prefix + stream.text("operation")).append(": ");
        if (total == 0) {
            line.append(Sizes.text(stream.whole("bytes_received")))
                    .append(" received")
                    .append(receiver);
        } else {
            line.append(
                    "%s of %s (%s%%) received%s"
                            .formatted(
                                    Sizes.text(done),
                                    Sizes.text(total),
                                    100 * done / total,
                                    receiver));
        }
        line.append(", tables left: ").append(stream.whole("tables_left"));
        if (stream.get("bytes_per_second") instanceof Json.Whole(long rate)) {
            line.append(", ").append(Sizes.text(rate)).append("/s");
        }
        appendTimeLeft(stream, line);
        out.println(line);
        if (stream.get("error") instanceof Json.Text(String error)) {
            out.println("    Waiting: " + error);
        }
    }

    private static String time(Duration left) {
        if (left.toHours() > 0) {
            return "%s h %s min".formatted(left.toHours(), left.toMinutesPart());
        }
        return left.toMinutes() > 0
                ? "%s min %s s".formatted(left.toMinutes(), left.toSecondsPart())
                : left.toSeconds() + " s";
    }

    private static void printPacing(Json.Members streams, PrintWriter out) {
        if (streams.get("pacing") instanceof Json.Text(String text)) {
            out.println("Pacing on this node: " + text);
        }
    }
}
