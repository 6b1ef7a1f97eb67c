package io.helenus.tools.command.migrate;

import io.helenus.tools.lib.client.PagingOptions;
import picocli.CommandLine.Option;

/// The options that bound the load on both clusters.
final class Limits {
    private static final int BYTES_PER_MIB = 1 << 20;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description =
                    "Token ranges to process at a time, from 1 to 64 (default: ${DEFAULT-VALUE}).")
    int parallel = 8;

    @Option(
            names = "--max-rows-per-second",
            paramLabel = "N",
            description = "Throttle the scans to this many rows (default: 0, unlimited).")
    long rowsPerSecond;

    @Option(
            names = "--max-mib-per-second",
            paramLabel = "N",
            description = "Throttle the scans to this much data (default: 0, unlimited).")
    double mibPerSecond;

    @Option(
            names = "--page-size",
            paramLabel = "ROWS",
            description =
                    "The largest page of a scan; pages of large rows are smaller (default: ${DEFAULT-VALUE}).")
    int pageRows = PagingOptions.MAX_PAGE_ROWS;

    @Option(
            names = "--request-timeout",
            paramLabel = "SECONDS",
            description = "The timeout of each request (default: ${DEFAULT-VALUE}).")
    int requestTimeout = 60;

    @Option(
            names = "--retries",
            paramLabel = "N",
            description =
                    "Retries of a request after a timeout or a connection failure (default: ${DEFAULT-VALUE}, about a minute if the cluster is down).")
    int retries = 10;

    /// With a row limit, the pages that are read together hold at most a second's worth of rows.
    int maxPageRows() {
        return rowsPerSecond == 0 ? pageRows : Math.clamp(rowsPerSecond / parallel, 1, pageRows);
    }

    ScanThrottle newThrottle() {
        return new ScanThrottle(rowsPerSecond, mibPerSecond * BYTES_PER_MIB, System::nanoTime);
    }
}
