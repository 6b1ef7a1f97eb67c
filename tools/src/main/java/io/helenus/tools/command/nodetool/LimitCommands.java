package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Commands that read and change request timeouts and the streaming throughput.
final class LimitCommands {
    private static final String TIMEOUTS = "/v1/timeouts";
    private static final String THROUGHPUT = "/v1/streams/throughput";
    private static final String TYPES =
            "read, range, write, counterwrite, cascontention or truncate.";
    private static final double MIB = 1 << 20;
    private static final double MEGABIT = 125_000;

    private LimitCommands() {}

    static void addTo(CommandList commands) {
        commands.get("gettimeout", TIMEOUTS, "Print a request timeout.")
                .required("type", "TYPE", String.class, TYPES)
                .printsLine("Current timeout for type %s: %s ms", "type", "millis");
        commands.post("settimeout", TIMEOUTS, "Set a request timeout until the next restart.")
                .required("type", "TYPE", String.class, TYPES)
                .required("millis", "MILLIS", long.class);
        commands.add(GetStreamThroughput.class);
        commands.add(GetInterDcStreamThroughput.class);
        commands.add(SetStreamThroughput.class);
    }

    /// The unit of a streaming throughput: megabits per second, unless an option says MiB.
    abstract static class ThroughputAction extends NodeAction {
        @Option(
                names = {"-m", "--mib"},
                description = "In MiB/s, not megabits per second.")
        private boolean mib;

        @Option(
                names = {"-e", "--entire-sstable-throughput"},
                description = "In MiB/s. SSTables and rows are streamed under the same limit.")
        boolean entire;

        final boolean isInMiB() {
            return mib || entire;
        }
    }

    @Command(
            name = "getstreamthroughput",
            description = "Print the limit on streaming to this node.")
    static class GetStreamThroughput extends ThroughputAction {
        @Option(
                names = {"-d", "--precise-mbit"},
                description = "Do not round the megabits per second.")
        private boolean precise;

        String subject() {
            return "stream throughput";
        }

        @Override
        final Json.Members send(AdminClient node) throws AdminFailure {
            return node.get(THROUGHPUT);
        }

        @Override
        final void print(Json.Members response, PrintWriter out) {
            out.println(
                    "Current %s%s: %s"
                            .formatted(
                                    entire ? "entire SSTable " : "",
                                    subject(),
                                    rate(response.whole("bytes_per_second"))));
        }

        private String rate(long bytes) {
            if (bytes == 0) {
                return "unlimited";
            }
            if (isInMiB()) {
                return bytes / MIB + " MiB/s";
            }
            return precise ? bytes / MEGABIT + " Mb/s" : Math.round(bytes / MEGABIT) + " Mb/s";
        }
    }

    @Command(
            name = "getinterdcstreamthroughput",
            description =
                    "Print the limit on streaming to this node, which covers all data centres.")
    static final class GetInterDcStreamThroughput extends GetStreamThroughput {
        @Override
        String subject() {
            return "inter-datacenter stream throughput";
        }
    }

    @Command(
            name = "setstreamthroughput",
            description = "Set the limit on streaming to this node until the next restart.")
    static final class SetStreamThroughput extends ThroughputAction {
        @Parameters(paramLabel = "RATE", description = "0 disables throttling.")
        private int rate;

        @Override
        Json.Members send(AdminClient node) throws AdminFailure {
            if (rate < 0) {
                throw usage("the rate is %s, must be at least 0".formatted(rate));
            }
            long bytes = (long) (rate * (isInMiB() ? MIB : MEGABIT));
            return node.post(THROUGHPUT, Json.object().put("bytes_per_second", bytes));
        }

        @Override
        void print(Json.Members response, PrintWriter out) {
            out.println(
                    "The limit applies to all streams that this node receives, not to those that it sends");
        }
    }
}
