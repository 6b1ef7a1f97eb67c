package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.output.TextTable;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Commands about what requests cost. Columns and units are those of Cassandra's nodetool.
final class MetricsCommands {
    private static final String TITLES = "%-10s%19s%19s%19s%19s%19s%19s";

    /// Names of lines, and the members of a histogram.
    private static final Map<String, String> LINES = lines();

    private MetricsCommands() {}

    static void addTo(CommandList commands) {
        commands.add(TableHistograms.class);
        commands.get(
                        "proxyhistograms",
                        "/v1/histograms",
                        "Print recent coordinator latency histograms.")
                .prints(MetricsCommands::printProxyHistograms);
        commands.add(TpStats.class);
    }

    private static Map<String, String> lines() {
        Map<String, String> lines = new LinkedHashMap<>();
        for (String percent : List.of("50", "75", "95", "98", "99")) {
            lines.put(percent + "%", "p" + percent);
        }
        lines.put("Min", "min");
        lines.put("Max", "max");
        return lines;
    }

    private static void printProxyHistograms(Json.Members response, PrintWriter out) {
        out.println("proxy histograms");
        out.println(
                TITLES.formatted(
                        "Percentile",
                        "Read Latency",
                        "Write Latency",
                        "Range Latency",
                        "CAS Read Latency",
                        "CAS Write Latency",
                        "View Write Latency"));
        String unit = "(micros)";
        out.println(TITLES.formatted("", unit, unit, unit, unit, unit, unit));
        // Serial reads are like others, and there are no materialized views.
        LINES.forEach((line, member) ->
                out.println(
                        String.format(
                                Locale.ROOT,
                                "%-10s%19.2f%19.2f%19.2f%19.2f%19.2f%19.2f",
                                line,
                                value(response, "read_latency", member),
                                value(response, "write_latency", member),
                                value(response, "range_latency", member),
                                0.0,
                                value(response, "cas_write_latency", member),
                                0.0)));
        out.println();
    }

    private static double value(Json.Members response, String histogram, String member) {
        return response.object(histogram).whole(member);
    }

    @Command(
            name = "tablehistograms",
            aliases = "cfhistograms",
            description = {
                "Print a table's recent latency and SSTables-per-read histograms.",
                "For partition sizes, only the maximum is available."
            })
    static final class TableHistograms extends NodeAction {
        @Parameters(
                arity = "1..2",
                paramLabel = "KEYSPACE TABLE|KEYSPACE.TABLE",
                description = "The table.")
        private List<String> names = List.of();

        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            List<String> parts =
                    names.size() == 1 ? List.of(names.getFirst().split("\\.", 2)) : names;
            if (parts.size() != 2) {
                throw usage("tablehistograms requires keyspace and table name arguments");
            }
            return node.get(
                    "/v1/tables/histograms",
                    Map.of("keyspace", parts.get(0), "table", parts.get(1)));
        }

        @Override
        void print(Json.Members response, PrintWriter out) {
            String titles = "%-10s%18s%18s%18s%18s%18s";
            out.println(
                    "%s/%s histograms"
                            .formatted(response.text("keyspace"), response.text("table")));
            out.println(
                    titles.formatted(
                            "Percentile",
                            "Read Latency",
                            "Write Latency",
                            "SSTables",
                            "Partition Size",
                            "Cell Count"));
            out.println(titles.formatted("", "(micros)", "(micros)", "", "(bytes)", ""));
            ToDoubleFunction<String> sizes =
                    member ->
                            member.equals("max")
                                    ? response.whole("partition_maximum_bytes")
                                    : Double.NaN;
            LINES.forEach((line, member) ->
                    out.println(
                            String.format(
                                    Locale.ROOT,
                                    "%-10s%18.2f%18.2f%18.2f%18.2f%18.2f",
                                    line,
                                    value(response, "read_latency", member),
                                    value(response, "write_latency", member),
                                    value(response, "sstables_per_read", member),
                                    sizes.applyAsDouble(member),
                                    Double.NaN)));
            out.println();
        }
    }

    @Command(name = "tpstats", description = "Print thread pool statistics and dropped messages.")
    static final class TpStats extends FormattedAction {
        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            return node.get("/v1/pools").put("messages", node.get("/v1/messages"));
        }

        @Override
        Json.Members document(Json.Members response) {
            Json.Members pools = Json.object();
            for (Json.Members pool : response.objects("pools")) {
                pools.put(
                        pool.text("name"),
                        Json.object()
                                .put("ActiveTasks", pool.whole("active"))
                                .put("PendingTasks", pool.whole("pending"))
                                .put("CompletedTasks", pool.whole("completed"))
                                .put("CurrentlyBlockedTasks", 0)
                                .put("TotalBlockedTasks", 0));
            }
            return Json.object()
                    .put("ThreadPools", pools)
                    .put("DroppedMessage", MessageCommands.dropped(response.object("messages")));
        }

        @Override
        void printText(Json.Members response, PrintWriter out) {
            TextTable table =
                    new TextTable(" ")
                            .row(
                                    "Pool Name",
                                    "Active",
                                    "Pending",
                                    "Completed",
                                    "Blocked",
                                    "All time blocked");
            for (Json.Members pool : response.objects("pools")) {
                // Whoever finds no room in a pool is not read from, so nothing is blocked in it.
                table.row(
                        pool.text("name"),
                        pool.text("active"),
                        pool.text("pending"),
                        pool.text("completed"),
                        "0",
                        "0");
            }
            table.print(out);
            out.println();
            MessageCommands.printDropped(response.object("messages"), out);
        }
    }

    @Command(
            name = "toppartitions",
            aliases = "profileload",
            description = {
                "Sample requests, then print the most active partitions.",
                "Arguments: [KEYSPACE TABLE] [DURATION], the duration in milliseconds (default: 10000)."
            })
    static final class TopPartitions extends NodeAction {
        @Parameters(arity = "0..3", paramLabel = "KEYSPACE TABLE DURATION")
        private List<String> arguments = List.of();

        @Option(
                names = "-k",
                paramLabel = "N",
                defaultValue = "10",
                description = "Partitions to list (default: ${DEFAULT-VALUE}).")
        private int top = 10;

        @Option(
                names = "-s",
                paramLabel = "N",
                defaultValue = "256",
                description =
                        "Capacity of the sampler; larger is more accurate (default: ${DEFAULT-VALUE}).")
        private int capacity = 256;

        @Option(
                names = "-a",
                paramLabel = "SAMPLERS",
                description =
                        "A comma-separated list of "
                                + "READS, WRITES, LOCAL_READ_TIME, READ_ROW_COUNT, READ_TOMBSTONE_COUNT, READ_SSTABLE_COUNT and WRITE_SIZE"
                                + " (default: all).")
        private @Nullable String samplers;

        /// How a sampler is shown.
        private enum Shown {
            READS("Frequency of reads by partition", "Count"),
            WRITES("Frequency of writes by partition", "Count"),
            LOCAL_READ_TIME("Longest read query times", "Microseconds"),
            READ_ROW_COUNT("Partitions read with the most rows", "Rows"),
            READ_TOMBSTONE_COUNT("Partitions read with the most tombstones", "Tombstones"),
            READ_SSTABLE_COUNT("Partitions read with the most sstables", "SSTables"),
            WRITE_SIZE("Max mutation size by partition", "Bytes"),
            CAS_CONTENTIONS("Frequency of CAS contention by partition", "Count");

            private final String title;
            private final String value;

            Shown(String title, String value) {
                this.title = title;
                this.value = value;
            }
        }

        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            Map<String, String> parameters = new LinkedHashMap<>();
            boolean hasTable = arguments.size() >= 2;
            if (hasTable) {
                parameters.put("keyspace", arguments.get(0));
                parameters.put("table", arguments.get(1));
            }
            if (arguments.size() % 2 == 1) {
                String duration = arguments.getLast();
                if (!duration.matches("[0-9]{1,9}")) {
                    throw usage(
                            "'%s' is not a duration in milliseconds; a keyspace needs a table"
                                    .formatted(duration));
                }
                parameters.put("duration_ms", duration);
            }
            parameters.put("top", Integer.toString(top));
            parameters.put("capacity", Integer.toString(Math.max(top, capacity)));
            if (samplers != null) {
                parameters.put("samplers", samplers);
            }
            return node.get("/v1/toppartitions", parameters);
        }

        @Override
        void print(Json.Members response, PrintWriter out) {
            Json.Members ranked = response.object("samplers");
            for (Shown shown : Shown.values()) {
                String member = shown.name().toLowerCase(Locale.ROOT);
                if (ranked.get(member) != null) {
                    print(shown, ranked.objects(member), out);
                }
            }
        }

        private static void print(Shown shown, List<Json.Members> rows, PrintWriter out) {
            out.println(shown.title + ":");
            if (rows.isEmpty()) {
                out.println("   Nothing recorded during sampling period...");
                out.println();
                return;
            }
            boolean counts = shown.value.equals("Count");
            TextTable table = new TextTable(" ");
            if (counts) {
                table.row("  ", "Table", "Partition", shown.value, "+/-");
            } else {
                table.row("  ", "Table", "Partition", shown.value);
            }
            for (Json.Members row : rows) {
                String name = row.text("table");
                String key = HistoryCommands.key(row);
                if (counts) {
                    table.row("  ", name, key, row.text("value"), row.text("error"));
                } else {
                    table.row("  ", name, key, row.text("value"));
                }
            }
            table.print(out);
            out.println();
        }
    }

    /// `topstatements`: ranks the statements or roles of the whole cluster.
    @Command(
            name = "topstatements",
            description =
                    "Print the costliest statements or roles of the whole cluster, now or in a past period.")
    static final class TopStatements extends NodeAction {
        @Option(
                names = "--since",
                paramLabel = "TIME",
                description =
                        "Start of the period: an age such as 90s, 1h or 2d, or a time such as 2027-01-04T05:30Z (default: 5 minutes before its end).")
        private @Nullable String since;

        @Option(
                names = "--until",
                paramLabel = "TIME",
                description = "End of the period (default: now).")
        private @Nullable String until;

        @Option(
                names = "--sort",
                paramLabel = "ORDER",
                description = "time (default), calls, rows_read, tombstones or errors.")
        private String sort = "time";

        @Option(names = "--by", paramLabel = "GROUP", description = "statement (default) or role.")
        private String by = "statement";

        @Option(names = "--limit", paramLabel = "N", description = "Rows to print (default: 10).")
        private int limit = 10;

        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            Json.Members parameters =
                    Json.object()
                            .put("sort", sort.replace('-', '_'))
                            .put("by", by)
                            .put("limit", Integer.toString(limit));
            putIfGiven("since", since, parameters);
            putIfGiven("until", until, parameters);
            return node.get("/v1/statements/top", query(parameters));
        }

        @Override
        void print(Json.Members response, PrintWriter out) {
            String period =
                    "from %s to %s"
                            .formatted(time(response, "from_millis"), time(response, "to_millis"));
            if (response.objects("statements").isEmpty()) {
                out.println("No statements " + period);
            } else {
                out.println("Top %ss by %s, %s".formatted(by, sort, period));
                printRows(response, out);
            }
            if (!response.bool("enabled")) {
                out.println(
                        "This node counts no statements: statement_statistics_enabled is false");
            }
            response.texts("unreachable").forEach(node -> out.println("Not included: " + node));
        }

        private void printRows(Json.Members response, PrintWriter out) {
            TextTable table =
                    new TextTable("  ")
                            .row(
                                    "#",
                                    "Role",
                                    "Calls",
                                    "Errors",
                                    "Time ms",
                                    "Share",
                                    "p50 ms",
                                    "p99 ms",
                                    "Rows read",
                                    "Tombstones",
                                    "Returned",
                                    "Peak at",
                                    by.equals("role") ? "" : "Keyspace",
                                    by.equals("role") ? "" : "Statement");
            List<String> advice = new ArrayList<>();
            long all = Math.max(1, response.whole("all_micros"));
            int rank = 0;
            for (Json.Members row : response.objects("statements")) {
                rank++;
                table.row(
                        Integer.toString(rank),
                        row.text("role"),
                        row.text("calls"),
                        row.text("errors"),
                        millis(row, "total_micros"),
                        Math.round(100.0 * row.whole("total_micros") / all) + "%",
                        millis(row, "p50_micros"),
                        millis(row, "p99_micros"),
                        row.text("rows_read"),
                        row.text("tombstones_read"),
                        row.text("rows_returned"),
                        row.get("peak_millis") != null ? time(row, "peak_millis").toString() : "",
                        row.text("keyspace"),
                        row.text("statement"));
                if (!row.text("advice").isEmpty()) {
                    advice.add("Advice for #%s: %s".formatted(rank, row.text("advice")));
                }
            }
            table.print(out);
            advice.forEach(out::println);
        }

        private static String millis(Json.Members row, String member) {
            return String.format(Locale.ROOT, "%.2f", row.whole(member) / 1e3);
        }

        private static Instant time(Json.Members response, String member) {
            return Instant.ofEpochMilli(response.whole(member)).truncatedTo(ChronoUnit.SECONDS);
        }
    }
}
