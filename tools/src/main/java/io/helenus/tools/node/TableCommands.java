package io.helenus.tools.node;

import io.helenus.engine.json.Json;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Commands about tables.
final class TableCommands {
    private TableCommands() {}

    /// `tablestats`
    @Command(name = "tablestats", aliases = "cfstats", description = "Print table statistics.")
    static final class TableStats extends NodeAction {
        /// As Cassandra has it, whatever `min_threshold` is.
        private static final long FLUSHED_MAX = 4;

        @Parameters(paramLabel = "KEYSPACE[.TABLE]", description = "Default: all.")
        private List<String> names = new ArrayList<>();

        @Option(
                names = {"-H", "--human-readable"},
                description = "Print sizes in KiB, MiB, GiB or TiB.")
        private boolean human;

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.get(
                    "/v1/tables",
                    names.isEmpty() ? Map.of() : Map.of("names", String.join(",", names)));
        }

        @Override
        void print(Json.Members answer, PrintWriter out) {
            out.println("Total number of tables: " + answer.text("total_number_of_tables"));
            out.println("----------------");
            for (Json.Members keyspace : answer.objects("keyspaces")) {
                out.println("Keyspace: " + keyspace.text("name"));
                printRequests(keyspace.objects("tables"), out);
                for (Json.Members table : keyspace.objects("tables")) {
                    print(table, new Lines(out));
                    out.println();
                }
                out.println("----------------");
            }
        }

        /// Of all tables of a keyspace.
        private static void printRequests(List<Json.Members> tables, PrintWriter out) {
            for (String kind : List.of("Read", "Write")) {
                String name = "local_" + kind.toLowerCase(Locale.ROOT);
                long count = 0;
                double millis = 0;
                for (Json.Members table : tables) {
                    long ofTable = table.whole(name + "_count");
                    count += ofTable;
                    millis += ofTable * table.real(name + "_latency_ms");
                }
                out.println("\t%s Count: %d".formatted(kind, count));
                out.println(
                        "\t%s Latency: %s ms"
                                .formatted(kind, count == 0 ? Double.NaN : millis / count));
            }
        }

        private static String millis(Json.Members table, String name) {
            return String.format(
                    Locale.ROOT,
                    "%.3f ms",
                    table.whole(name + "_count") == 0
                            ? Double.NaN
                            : table.real(name + "_latency_ms"));
        }

        private static void printRequests(Json.Members table, Lines lines) {
            long reads = table.whole("local_read_count");
            long writes = table.whole("local_write_count");
            lines.line("Local read count", reads);
            lines.line("Local read latency", millis(table, "local_read"));
            lines.line("Local write count", writes);
            lines.line("Local write latency", millis(table, "local_write"));
            lines.line(
                    "Local read/write ratio",
                    String.format(Locale.ROOT, "%.5f", writes == 0 ? 0 : (double) reads / writes));
        }

        private static void printSlices(Json.Members table, Lines lines) {
            for (String what : List.of("live cells", "tombstones")) {
                String name = what.replace(' ', '_') + "_per_slice_last_five_minutes";
                lines.line(
                        "Average %s per slice (last five minutes)".formatted(what),
                        table.real("average_" + name));
                lines.line(
                        "Maximum %s per slice (last five minutes)".formatted(what),
                        table.whole("maximum_" + name));
            }
        }

        /// Indented by two tabulators.
        private record Lines(PrintWriter out) {
            void line(String name, Object value) {
                out.println("\t\t" + name + ": " + value);
            }
        }

        private void print(Json.Members table, Lines lines) {
            lines.line("Table", table.text("name"));
            lines.line("SSTable count", table.whole("sstable_count"));
            if (table.whole("damaged_sstable_count") > 0) {
                lines.line("Damaged SSTable count", table.whole("damaged_sstable_count"));
            }
            if (!table.items("sstables_in_each_level").isEmpty()) {
                lines.line("SSTables in each level", levels(table));
            }
            lines.line("Max SSTable size", bytes(table, "max_sstable_size"));
            lines.line("Space used (live)", bytes(table, "space_used_live"));
            lines.line("Space used by snapshots (total)", bytes(table, "space_used_by_snapshots"));
            lines.line(
                    "SSTable Compression Ratio", "%.5f".formatted(table.real("compression_ratio")));
            lines.line("Number of partitions (estimate)", table.whole("partitions_estimate"));
            lines.line("Number of rows in SSTables", table.whole("rows"));
            lines.line("Number of tombstones in SSTables", table.whole("tombstones"));
            lines.line("Memtable data size", bytes(table, "memtable_data_size"));
            printRequests(table, lines);
            lines.line("Percent repaired", table.real("percent_repaired"));
            lines.line("Bytes repaired", bytes(table, "bytes_repaired"));
            lines.line("Bytes unrepaired", bytes(table, "bytes_unrepaired"));
            lines.line("Compacted partition maximum bytes", table.whole("partition_maximum_bytes"));
            lines.line("Compacted partition mean bytes", table.whole("partition_mean_bytes"));
            printSlices(table, lines);
            lines.line(
                    "Droppable tombstone ratio",
                    "%.5f".formatted(table.real("droppable_tombstone_ratio")));
        }

        /// `[3, 12/10, 40]`: where a level has too many, how many it should have.
        private static List<String> levels(Json.Members table) {
            List<String> levels = new ArrayList<>();
            long most = FLUSHED_MAX;
            for (String count : table.texts("sstables_in_each_level")) {
                levels.add(Long.parseLong(count) > most ? count + "/" + most : count);
                most = (long) Math.pow((double) table.whole("fanout_size"), levels.size());
            }
            return levels;
        }

        private String bytes(Json.Members table, String name) {
            return Sizes.text(table.whole(name), human);
        }
    }

    /// `rebuild_index`
    @Command(
            name = "rebuild_index",
            description = "Rebuild secondary indexes from their table's SSTables.")
    static final class RebuildIndex extends NodeAction {
        @Parameters(index = "0", paramLabel = "KEYSPACE")
        private String keyspace = "";

        @Parameters(index = "1", paramLabel = "TABLE")
        private String table = "";

        @Parameters(index = "2..*", arity = "1..*", paramLabel = "INDEX")
        private List<String> indexes = new ArrayList<>();

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post(
                    "/v1/indexes/rebuild",
                    Json.object()
                            .put("keyspace", keyspace)
                            .put("table", table)
                            .putTexts("indexes", indexes));
        }
    }
}
