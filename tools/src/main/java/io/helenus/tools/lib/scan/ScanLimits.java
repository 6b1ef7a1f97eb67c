package io.helenus.tools.lib.scan;

import io.helenus.tools.lib.client.PagingOptions;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The options that bound the load of a command that scans tables.
public final class ScanLimits {
    private static final int BYTES_PER_MIB = 1 << 20;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description =
                    "Token ranges to process at a time, from 1 to 64 (default: ${DEFAULT-VALUE}).")
    public int parallel = 8;

    @Option(
            names = "--max-rows-per-second",
            paramLabel = "N",
            description = "Throttle the scans to this many rows (default: 0, unlimited).")
    public long rowsPerSecond;

    @Option(
            names = "--max-mib-per-second",
            paramLabel = "N",
            description = "Throttle the scans to this much data (default: 0, unlimited).")
    public double mibPerSecond;

    @Option(
            names = "--page-size",
            paramLabel = "ROWS",
            description =
                    "The largest page of a scan; pages of large rows are smaller (default: ${DEFAULT-VALUE}).")
    public int pageRows = PagingOptions.MAX_PAGE_ROWS;

    @Option(
            names = "--request-timeout",
            paramLabel = "SECONDS",
            description = "The timeout of each request (default: ${DEFAULT-VALUE}).")
    public int requestTimeout = 60;

    @Option(
            names = "--retries",
            paramLabel = "N",
            description =
                    "Retries of a request after a timeout or a connection failure (default: ${DEFAULT-VALUE}, about a minute if the cluster is down).")
    public int retries = 10;

    /// With a row limit, the pages that are read together hold at most a second's worth of rows.
    public int maxPageRows() {
        return rowsPerSecond == 0 ? pageRows : Math.clamp(rowsPerSecond / parallel, 1, pageRows);
    }

    public ScanThrottle newThrottle() {
        return new ScanThrottle(rowsPerSecond, mibPerSecond * BYTES_PER_MIB, System::nanoTime);
    }

    /// @param line a parsed command that has these options
    public static void check(CommandLine line) {
        checkRange(line, "--parallel", 1, Partitioner.RANGES);
        checkRange(line, "--page-size", 1, PagingOptions.MAX_PAGE_ROWS);
        checkRange(line, "--request-timeout", 1, Integer.MAX_VALUE);
        List.of("--max-rows-per-second", "--max-mib-per-second", "--retries")
                .forEach(option -> checkRange(line, option, 0, Integer.MAX_VALUE));
    }

    public static void checkRange(CommandLine line, String option, int minimum, int maximum) {
        Number value = line.getCommandSpec().findOption(option).getValue();
        if (!(value.doubleValue() >= minimum && value.doubleValue() <= maximum)) {
            throw new ParameterException(
                    line,
                    "%s is %s, must be from %s to %s".formatted(option, value, minimum, maximum));
        }
    }
}
