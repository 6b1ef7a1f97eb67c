package io.helenus.tools.command.trigger;

import io.helenus.tools.lib.cli.TableOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/// The options that say what is delivered, where to and how.
public final class TriggerOptions {
    static final int SHARDS_DEFAULT = 4;
    static final String NOW = "now";

    private static final String OLDEST = "oldest";
    private static final int SHARDS_MAX = 32;
    private static final int HOUR_SECONDS = 3600;

    @Parameters(
            paramLabel = "KEYSPACE.TABLE",
            converter = TableOption.Converter.class,
            description =
                    "A DynamoDB table with a stream, such as dynamodb.prod-orders, or a CQL table with a change feed.")
    TableOption table = new TableOption("", "");

    @Option(
            names = "--name",
            required = true,
            paramLabel = "NAME",
            description =
                    "The trigger. Instances with the same name share its work and its checkpoints.")
    String name = "";

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            description = "The handler (default: $HELENUS_TRIGGER_ENDPOINT).")
    @Nullable String endpoint;

    @Option(
            names = "--header-file",
            paramLabel = "FILE",
            description =
                    "HTTP headers, one 'Name: value' a line (default: the lines of $HELENUS_TRIGGER_HEADERS).")
    @Nullable Path headerFile;

    @Option(
            names = "--endpoint-ca",
            paramLabel = "FILE",
            description =
                    "The certificate authorities of an HTTPS endpoint (default: those of Java).")
    @Nullable Path endpointCa;

    @Option(
            names = "--filter",
            paramLabel = "PATTERN",
            converter = PatternConverter.class,
            description =
                    "Deliver only the records that match one of these Lambda filter patterns.")
    List<FilterPattern> filters = new ArrayList<>();

    @Option(
            names = "--since",
            paramLabel = "START",
            description =
                    "Where a new trigger starts: oldest, now, or a time such as 2026-05-01T10:00:00Z (default: ${DEFAULT-VALUE}).")
    String since = OLDEST;

    @Option(
            names = "--shards",
            paramLabel = "N",
            description =
                    "The token ranges of a new trigger, which are delivered in parallel (default: "
                            + SHARDS_DEFAULT
                            + ").")
    @Nullable Integer shards;

    @Option(
            names = "--batch-size",
            paramLabel = "RECORDS",
            description = "The most records in a request (default: ${DEFAULT-VALUE}).")
    int batchSize = 100;

    @Option(
            names = "--batch-window",
            paramLabel = "MILLISECONDS",
            description =
                    "How long a record waits for its batch to fill (default: ${DEFAULT-VALUE}).")
    int batchWindowMillis;

    @Option(
            names = "--concurrency",
            paramLabel = "N",
            description =
                    "The most requests in flight from this instance (default: one for each of its shards).")
    int concurrency = SHARDS_MAX;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long the handler may take (default: ${DEFAULT-VALUE}).")
    int timeoutSeconds = 60;

    @Option(
            names = "--max-attempts",
            paramLabel = "N",
            description =
                    "Failures of a record before it becomes a dead letter; 0 retries it until its change expires (default: ${DEFAULT-VALUE}).")
    int maxAttempts;

    @Option(
            names = "--max-backoff",
            paramLabel = "MILLISECONDS",
            description = "The longest pause before a retry (default: ${DEFAULT-VALUE}).")
    int maxBackoffMillis = 30_000;

    @Option(
            names = "--poll-interval",
            paramLabel = "MILLISECONDS",
            description = "The pause at the end of the feed (default: ${DEFAULT-VALUE}).")
    int pollMillis = 100;

    @Option(
            names = "--lease",
            paramLabel = "SECONDS",
            description =
                    "How long the shards of a dead instance wait for another (default: ${DEFAULT-VALUE}).")
    int leaseSeconds = 15;

    @Option(
            names = "--state-keyspace",
            paramLabel = "KEYSPACE",
            description =
                    "The existing keyspace for checkpoints and dead letters (default: ${DEFAULT-VALUE}).")
    String stateKeyspace = "triggers";

    @Option(
            names = "--metrics-address",
            paramLabel = "HOST[:PORT]",
            description =
                    "Serve /metrics for Prometheus here, without a login; the default port is 9181.")
    @Nullable String metricsAddress;

    @Option(
            names = "--until-caught-up",
            description = "Exit when the changes up to the start of the command are done.")
    boolean untilCaughtUp;

    @Option(
            names = "--status",
            description =
                    "Print the lag and the instance of each shard. With --metrics-address, keep serving the lag.")
    boolean status;

    @Option(
            names = "--redrive",
            description =
                    "Send the dead letters again, each followed by the later changes of its item, and delete those that succeed.")
    boolean redrive;

    @Option(
            names = "--ignore-order",
            description =
                    "With --redrive, send only the dead letters, even if that leaves the handler with an older state.")
    boolean ignoreOrder;

    @Option(
            names = "--reset",
            description = "Delete the trigger's checkpoints, which ends its instances.")
    boolean reset;

    static final class PatternConverter implements ITypeConverter<FilterPattern> {
        @Override
        public FilterPattern convert(String text) {
            try {
                return new FilterPattern(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }

    /// @throws IllegalArgumentException that names the option
    void check(Instant now) {
        if (!name.matches("[\\w.-]{1,64}")) {
            throw new IllegalArgumentException(
                    "--name is '%s', must be 1 to 64 letters, digits, '_', '.' or '-'"
                            .formatted(name));
        }
        if (Stream.of(untilCaughtUp, status, redrive, reset).filter(given -> given).count() > 1) {
            throw new IllegalArgumentException(
                    "--until-caught-up, --status, --redrive and --reset exclude each other");
        }
        if (ignoreOrder && !redrive) {
            throw new IllegalArgumentException("--ignore-order needs --redrive");
        }
        checkRange("--shards", shards == null ? SHARDS_DEFAULT : shards, 1, SHARDS_MAX);
        checkRange("--batch-size", batchSize, 1, 10_000);
        checkRange("--batch-window", batchWindowMillis, 0, 300_000);
        checkRange("--concurrency", concurrency, 1, SHARDS_MAX);
        checkRange("--timeout", timeoutSeconds, 1, HOUR_SECONDS);
        checkRange("--max-attempts", maxAttempts, 0, 10_000);
        checkRange("--max-backoff", maxBackoffMillis, 1, 1000 * HOUR_SECONDS);
        checkRange("--poll-interval", pollMillis, 1, 60_000);
        checkRange("--lease", leaseSeconds, 3, HOUR_SECONDS);
        long _ = sinceMicros(now);
    }

    private static void checkRange(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    "%s is %s, must be from %s to %s".formatted(option, value, min, max));
        }
    }

    /// 0 unless `--since` is a time.
    long sinceMicros(Instant now) {
        try {
            if (since.equals(OLDEST) || since.equals(NOW)) {
                return 0;
            }
            Instant time = Instant.parse(since);
            if (time.isAfter(Instant.EPOCH) && time.isBefore(now)) {
                return ChronoUnit.MICROS.between(Instant.EPOCH, time);
            }
        } catch (DateTimeParseException _) {
            // reported below
        }
        throw new IllegalArgumentException(
                "--since is '%s', must be oldest, now, or a past time such as 2026-05-01T10:00:00Z"
                        .formatted(since));
    }
}
