package io.helenus.tools.command.bench.workload;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The workloads that need no profile.
public enum StandardWorkload {
    LOAD("--rows", "--first-row", "--value-size"),
    WRITE("--rows", "--first-row", "--value-size", "--distribution"),
    READ("--rows", "--first-row", "--value-size", "--distribution"),
    MIXED("--rows", "--first-row", "--value-size", "--distribution", "--read-percent"),
    SCAN("--value-size"),
    VERIFY("--rows", "--first-row", "--value-size"),
    TIMESERIES("--partitions", "--value-size"),
    LATEST20("--partitions", "--value-size", "--distribution"),
    COUNTER("--rows", "--first-row", "--distribution"),
    LWT,
    TRANSACTION("--transaction-size"),
    CONTENDED;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<String> dataOptions;

    StandardWorkload(String... dataOptions) {
        this.dataOptions = Set.of(dataOptions);
    }

    public static Optional<StandardWorkload> named(String name) {
        return Stream.of(values()).filter(each -> each.text().equals(name)).findFirst();
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The options behind the components of [DataShape] that this workload reads.
    public Set<String> dataOptions() {
        return dataOptions;
    }

    /// Creates its table if necessary, and prepares its statements.
    public Workload create(BenchKeyspace keyspace, DataShape shape) {
        return switch (this) {
            case LOAD -> new KeyValueTable(keyspace, shape).load();
            case WRITE -> new KeyValueTable(keyspace, shape).mix(0);
            case READ -> new KeyValueTable(keyspace, shape).mix(100);
            case MIXED -> new KeyValueTable(keyspace, shape).mix(shape.readPercent());
            case SCAN -> new ScanWorkload(new KeyValueTable(keyspace, shape));
            case VERIFY -> new VerifyWorkload(new KeyValueTable(keyspace, shape), shape);
            case TIMESERIES -> new TimeSeriesTable(keyspace, shape).append();
            case LATEST20 -> new TimeSeriesTable(keyspace, shape).newestRows();
            case COUNTER -> new CounterWorkload(keyspace, shape);
            case CONTENDED -> new ContendedWorkload(keyspace);
            case LWT -> new LwtWorkload(keyspace, shape);
            case TRANSACTION -> new TransactionWorkload(keyspace, shape);
        };
    }
}
