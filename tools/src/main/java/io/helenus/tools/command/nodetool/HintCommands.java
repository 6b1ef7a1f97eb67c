package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.output.TextTable;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Commands about hinted handoff: writes that are kept for nodes that are away.
final class HintCommands {
    private static final String PATH = "/v1/hints";

    private HintCommands() {}

    /// `statushandoff`
    @Command(name = "statushandoff", description = "Print whether hinted handoff is enabled.")
    static final class StatusHandoff extends NodeAction {
        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.get(PATH);
        }

        @Override
        void print(Json.Members answer, PrintWriter out) {
            out.println(
                    "Hinted handoff is " + (answer.bool("enabled") ? "running" : "not running"));
            for (String dataCenter : answer.texts("disabled_datacenters")) {
                out.println("Data center %s is disabled".formatted(dataCenter));
            }
        }
    }

    /// `enablehandoff`
    @Command(name = "enablehandoff", description = "Enable storing hints.")
    static final class EnableHandoff extends NodeAction {
        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post(PATH + "/enable", Json.object());
        }
    }

    /// `disablehandoff`
    @Command(
            name = "disablehandoff",
            description = "Disable storing hints; existing hints are still replayed.")
    static final class DisableHandoff extends NodeAction {
        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post(PATH + "/disable", Json.object());
        }
    }

    /// `enablehintsfordc`
    @Command(name = "enablehintsfordc", description = "Enable storing hints for a data center.")
    static final class EnableHintsForDc extends NodeAction {
        @Parameters(paramLabel = "DATACENTER")
        private String dataCenter = "";

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post(PATH + "/enable", Json.object().put("datacenter", dataCenter));
        }
    }

    /// `disablehintsfordc`
    @Command(name = "disablehintsfordc", description = "Disable storing hints for a data center.")
    static final class DisableHintsForDc extends NodeAction {
        @Parameters(paramLabel = "DATACENTER")
        private String dataCenter = "";

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post(PATH + "/disable", Json.object().put("datacenter", dataCenter));
        }
    }

    /// `pausehandoff`
    @Command(name = "pausehandoff", description = "Pause hint replay.")
    static final class PauseHandoff extends NodeAction {
        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post(PATH + "/pause", Json.object());
        }
    }

    /// `resumehandoff`
    @Command(name = "resumehandoff", description = "Resume hint replay.")
    static final class ResumeHandoff extends NodeAction {
        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post(PATH + "/resume", Json.object());
        }
    }

    /// `sethintedhandoffthrottlekb`
    @Command(
            name = "sethintedhandoffthrottlekb",
            description = "Set the hint replay rate per target node; 0 disables throttling.")
    static final class SetThrottle extends NodeAction {
        @Parameters(
                paramLabel = "KIB_PER_SECOND",
                description = "The rate, which is divided among the other nodes of the cluster.")
        private long kib;

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post(PATH + "/throttle", Json.object().put("kib_per_second", kib));
        }
    }

    /// `getmaxhintwindow`
    @Command(
            name = "getmaxhintwindow",
            description =
                    "Print the max hint window: how long hints are stored for a node that is down.")
    static final class GetWindow extends NodeAction {
        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.get(PATH);
        }

        @Override
        void print(Json.Members answer, PrintWriter out) {
            out.println("Current max hint window: %d ms".formatted(answer.whole("window_millis")));
        }
    }

    /// `setmaxhintwindow`
    @Command(
            name = "setmaxhintwindow",
            description =
                    "Set the max hint window: how long hints are stored for a node that is down.")
    static final class SetWindow extends NodeAction {
        @Parameters(paramLabel = "MILLIS")
        private long millis;

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post(PATH + "/window", Json.object().put("millis", millis));
        }
    }

    /// `truncatehints`
    @Command(
            name = "truncatehints",
            description = "Delete the hints for all nodes, or for the given ones.")
    static final class TruncateHints extends NodeAction {
        @Parameters(
                arity = "0..*",
                paramLabel = "ENDPOINT",
                description = "Addresses or host names of the nodes.")
        private List<String> endpoints = List.of();

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.delete(PATH, Json.object().putTexts("endpoints", endpoints));
        }
    }

    /// `listpendinghints`
    @Command(name = "listpendinghints", description = "List the pending hints of each target node.")
    static final class ListPendingHints extends NodeAction {
        private static final DateTimeFormatter TIME =
                DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss,SSS").withZone(ZoneOffset.UTC);

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.get(PATH);
        }

        @Override
        void print(Json.Members answer, PrintWriter out) {
            List<Json.Members> pending = answer.objects("pending");
            if (pending.isEmpty()) {
                out.println("This node does not have any pending hints");
                return;
            }
            TextTable table =
                    new TextTable(" ")
                            .row(
                                    "Host ID",
                                    "Address",
                                    "Rack",
                                    "DC",
                                    "Status",
                                    "Total files",
                                    "Newest",
                                    "Oldest");
            for (Json.Members host : pending) {
                table.row(
                        host.text("host_id"),
                        host.text("address"),
                        known(host.text("rack")),
                        known(host.text("data_center")),
                        known(host.text("status")),
                        host.text("files"),
                        TIME.format(Instant.ofEpochMilli(host.whole("newest_millis"))),
                        TIME.format(Instant.ofEpochMilli(host.whole("oldest_millis"))));
            }
            table.print(out);
        }

        private static String known(String text) {
            return text.isEmpty() ? "Unknown" : text;
        }
    }
}
