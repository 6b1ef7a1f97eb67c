package io.helenus.tools.command.bulk;

import io.helenus.tools.lib.cli.ByteSize;
import io.helenus.tools.lib.cli.Usage;
import picocli.CommandLine.Option;

/// `--memory` of the commands that convert Cassandra's SSTables. The launcher sizes the heap by it.
final class MemoryOption {
    private static final long BYTES_MIN = 1 << 20;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            defaultValue = "256m",
            converter = ByteSize.class,
            description =
                    "The tool's heap, at least 128m. Half of it sorts the rows of Cassandra's"
                            + " SSTables, and spills to disk when full (default: ${DEFAULT-VALUE}).")
    private long bytes = 256L << 20;

    long sortingBytes(Usage usage) {
        if (bytes < BYTES_MIN) {
            throw usage.wrong("--memory is %s bytes, must be at least 1m".formatted(bytes));
        }
        return Math.min(bytes, Runtime.getRuntime().maxMemory()) / 2;
    }
}
