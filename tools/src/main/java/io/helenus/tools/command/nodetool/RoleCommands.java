package io.helenus.tools.command.nodetool;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Commands about CIDR groups, and Cassandra's commands for its role caches.
final class RoleCommands {
    private static final String PATH = "/v1/cidr-groups";

    private RoleCommands() {}

    /// `listcidrgroups`
    @Command(
            name = "listcidrgroups",
            description = "Print the CIDR groups, or the CIDRs of one group.")
    static final class ListCidrGroups extends NodeAction {
        @Parameters(arity = "0..1", paramLabel = "GROUP")
        private @Nullable String group;

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return group == null
                    ? node.get(PATH)
                    : node.get(PATH + "/cidrs", Map.of("group", group));
        }

        @Override
        void print(Json.Members answer, PrintWriter out) {
            out.println(group == null ? "CIDR Groups" : "CIDRs");
            answer.texts(group == null ? "groups" : "cidrs").forEach(out::println);
        }
    }

    /// `updatecidrgroup`
    @Command(
            name = "updatecidrgroup",
            description = "Create a CIDR group, or replace its CIDRs, on all nodes.")
    static final class UpdateCidrGroup extends NodeAction {
        @Parameters(index = "0", paramLabel = "GROUP")
        private String group = "";

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "CIDR")
        private List<String> cidrs = List.of();

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post(
                    PATH + "/update", Json.object().put("group", group).putTexts("cidrs", cidrs));
        }
    }

    /// `dropcidrgroup`
    @Command(name = "dropcidrgroup", description = "Drop a CIDR group on all nodes.")
    static final class DropCidrGroup extends NodeAction {
        @Parameters(paramLabel = "GROUP")
        private String group = "";

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.post(PATH + "/drop", Json.object().put("group", group));
        }

        @Override
        void print(Json.Members answer, PrintWriter out) {
            out.println("Deleted CIDR group " + group);
        }
    }

    /// `getcidrgroupsofip`
    @Command(
            name = "getcidrgroupsofip",
            description = "Print the CIDR groups with the most specific match for an IP address.")
    static final class GetCidrGroupsOfIp extends NodeAction {
        @Parameters(paramLabel = "ADDRESS")
        private String address = "";

        @Override
        Json.Members ask(AdminClient node) throws AdminFailure {
            return node.get(PATH + "/of-address", Map.of("address", address));
        }

        @Override
        void print(Json.Members answer, PrintWriter out) {
            out.println("CIDR Groups");
            answer.texts("groups").forEach(out::println);
        }
    }
}
