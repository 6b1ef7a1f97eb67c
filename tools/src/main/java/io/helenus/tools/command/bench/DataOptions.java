package io.helenus.tools.command.bench;

import io.helenus.tools.command.bench.workload.CheckedValues;
import io.helenus.tools.command.bench.workload.DataShape;
import io.helenus.tools.command.bench.workload.Distribution;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that describe the keyspace and its data.
final class DataOptions {
    private static final long ROWS_MAX = 1_000_000_000_000L;
    private static final int VALUE_BYTES_MAX = 16 << 20;
    private static final int REPLICAS_MAX = 100;
    private static final int TRANSACTION_SIZE_MAX = 100;

    @Option(
            names = "--profile",
            paramLabel = "FILE",
            description = "A YAML file with your own schema and queries.")
    @Nullable Path profile;

    @Option(
            names = {"-k", "--keyspace"},
            paramLabel = "NAME",
            description = "Created if it is missing (default: ${DEFAULT-VALUE}).")
    String keyspace = "bench";

    @Option(
            names = "--replication",
            paramLabel = "N",
            description =
                    "The replication factor of a new keyspace, in each data centre (default: 1).")
    @Nullable Integer replication;

    @Option(
            names = "--table-options",
            paramLabel = "CQL",
            description =
                    "Alter the workload's table first, as in \"compaction = {'class': 'LeveledCompactionStrategy'}\".")
    @Nullable String tableOptions;

    @Option(
            names = "--rows",
            paramLabel = "N",
            converter = Quantities.Count.class,
            description = "The number of keys of the key-value and counter tables (default: 1m).")
    long rows = 1_000_000;

    @Option(
            names = "--first-row",
            paramLabel = "N",
            converter = Quantities.Count.class,
            description = "The first of these keys (default: 0).")
    long firstRow;

    @Option(
            names = "--partitions",
            paramLabel = "N",
            converter = Quantities.Count.class,
            description = "Partitions of the time series (default: 1000) or of the profile.")
    @Nullable Long partitions;

    @Option(
            names = "--value-size",
            paramLabel = "BYTES",
            description = "The size of a value (default: ${DEFAULT-VALUE}).")
    int valueBytes = 100;

    @Option(
            names = "--distribution",
            paramLabel = "NAME",
            description = "How keys are chosen: uniform (default), zipfian or sequential.")
    Distribution distribution = Distribution.UNIFORM;

    @Option(
            names = "--read-percent",
            paramLabel = "N",
            description = "The share of reads in 'mixed' (default: ${DEFAULT-VALUE}).")
    int readPercent = 50;

    @Option(
            names = "--transaction-size",
            paramLabel = "N",
            description = "The partitions of a 'transaction' (default: ${DEFAULT-VALUE}).")
    int transactionSize = 2;

    @Option(names = "--no-check", description = "Do not compare results with what was written.")
    boolean skipsChecks;

    /// @throws IllegalArgumentException if an option is invalid
    void check() {
        Quantities.checkRange("--rows", rows, 1, ROWS_MAX);
        Quantities.checkRange("--first-row", firstRow, 0, ROWS_MAX);
        Quantities.checkRange("--value-size", valueBytes, CheckedValues.BYTES_MIN, VALUE_BYTES_MAX);
        Quantities.checkRange("--read-percent", readPercent, 0, 100);
        Quantities.checkRange("--transaction-size", transactionSize, 1, TRANSACTION_SIZE_MAX);
        if (partitions != null) {
            Quantities.checkRange("--partitions", partitions, 1, Integer.MAX_VALUE);
        }
        if (replication != null) {
            Quantities.checkRange("--replication", replication, 1, REPLICAS_MAX);
        }
        if (!keyspace.matches("\\w+")) {
            throw new IllegalArgumentException(
                    "--keyspace '%s' must consist of letters, digits and underscores"
                            .formatted(keyspace));
        }
    }

    DataShape shape() {
        int series = partitions == null ? 1_000 : partitions.intValue();
        return new DataShape(
                firstRow,
                rows,
                valueBytes,
                series,
                distribution,
                readPercent,
                transactionSize,
                !skipsChecks);
    }

    /// The values of the options that only some workloads read, by name.
    Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("--rows", Long.toString(rows));
        values.put("--first-row", Long.toString(firstRow));
        values.put("--partitions", Integer.toString(shape().partitions()));
        values.put("--value-size", Integer.toString(valueBytes));
        values.put("--distribution", distribution.name().toLowerCase(Locale.ROOT));
        values.put("--read-percent", Integer.toString(readPercent));
        values.put("--transaction-size", Integer.toString(transactionSize));
        return values;
    }
}
