package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Commands about the node's process and its part in gossip.
final class ProcessCommands {
    private ProcessCommands() {}

    /// `gcstats`
    @Command(
            name = "gcstats",
            description = "Print the garbage collection pauses since the previous gcstats.")
    static final class GcStats extends NodeAction {
        private static final List<String> VALUES =
                List.of(
                        "interval_ms",
                        "max_ms",
                        "total_ms",
                        "stdev_ms",
                        "reclaimed_bytes",
                        "collections");

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            long directBytes = Math.round(node.get("/v1/info").real("off_heap_mib") * (1 << 20));
            return node.post("/v1/gc-statistics", Json.object()).put("direct_bytes", directBytes);
        }

        /// Cassandra, too, prints bytes under the heading that says MB.
        @Override
        void print(Json.Members answer, PrintWriter out) {
            out.printf(
                    "%20s%20s%20s%20s%20s%20s%25s%n",
                    "Interval (ms)",
                    "Max GC Elapsed (ms)",
                    "Total GC Elapsed (ms)",
                    "Stdev GC Elapsed (ms)",
                    "GC Reclaimed (MB)",
                    "Collections",
                    "Direct Memory Bytes");
            for (String name : VALUES) {
                out.printf(
                        Locale.ROOT,
                        "%20.0f",
                        answer.get(name) == null ? Double.NaN : answer.real(name));
            }
            out.printf(Locale.ROOT, "%25d%n", answer.whole("direct_bytes"));
        }
    }

    /// `stopdaemon`
    @Command(name = "stopdaemon", description = "Drain the node and end its process.")
    static final class StopDaemon extends NodeAction {
        private static final Duration POLL = Duration.ofMillis(100);
        private static final int POLLS_MAX = 600;

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            Json.Members drained = node.post("/v1/drain", Json.object());
            try {
                Json.Members _ = node.post("/v1/stop", Json.object());
            } catch (AdminFailure e) {
                if (node.isListening()) { // else the port was closed before the response
                    throw new AdminFailure(
                            "The node is drained, but not stopped: " + e.getMessage());
                }
            }
            for (int polls = 0; node.isListening(); polls++) {
                if (polls == POLLS_MAX) {
                    throw new AdminFailure(
                            "The node is drained, but has not stopped within a minute");
                }
                LockSupport.parkNanos(POLL.toNanos());
            }
            return drained;
        }
    }

    /// `statusgossip`
    @Command(name = "statusgossip", description = "Print whether gossip is running.")
    static final class StatusGossip extends NodeAction {
        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.get("/v1/info");
        }

        @Override
        void print(Json.Members answer, PrintWriter out) {
            out.println(answer.bool("gossip_active") ? "running" : "not running");
        }
    }

    /// `disablegossip`
    @Command(
            name = "disablegossip",
            description = "Stop gossip, so that the other nodes mark this one as down.")
    static final class DisableGossip extends NodeAction {
        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post("/v1/gossip/disable", Json.object());
        }
    }

    /// `enablegossip`
    @Command(name = "enablegossip", description = "Start gossip again after disablegossip.")
    static final class EnableGossip extends NodeAction {
        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post("/v1/gossip/enable", Json.object());
        }
    }

    /// `failuredetector`
    @Command(
            name = "failuredetector",
            description = "Print the failure detector's phi of each live peer.")
    static final class FailureDetector extends NodeAction {
        @Option(
                names = {"-pp", "--print-port"},
                description = "Print addresses with their ports.")
        private boolean printPort;

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.get("/v1/gossip");
        }

        @Override
        void print(Json.Members answer, PrintWriter out) {
            out.printf("%10s,%16s%n", "Endpoint", "Phi");
            for (Json.Members peer : answer.objects("nodes")) {
                if (peer.get("phi") != null) {
                    String address =
                            "/" + peer.text("address") + (printPort ? ":" + peer.text("port") : "");
                    out.printf(Locale.ROOT, "%10s,%16.8f%n", address, peer.real("phi"));
                }
            }
        }
    }

    /// `getseeds`
    @Command(name = "getseeds", description = "Print the configured seeds other than this node.")
    static final class GetSeeds extends NodeAction {
        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.get("/v1/seeds");
        }

        @Override
        void print(Json.Members answer, PrintWriter out) {
            List<String> seeds = answer.texts("seeds");
            out.println(
                    seeds.isEmpty()
                            ? "Seed node list does not contain any remote node IPs"
                            : "Current list of seed node IPs, excluding the current node's IP: /"
                                    + String.join(" /", seeds));
        }
    }
}
