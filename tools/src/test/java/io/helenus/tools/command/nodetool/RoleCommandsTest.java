package io.helenus.tools.command.nodetool;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoleCommandsTest {
    @Test
    void managesCidrGroups(@TempDir Path directory) throws IOException {
        try (AdministeredNode node = new AdministeredNode(directory)) {
            node.run(0, "updatecidrgroup", "office", "10.1.2.3/16", "2001:db8::/32");
            node.run(0, "updatecidrgroup", "lab", "10.1.128.0/17");
            assertThat(node.run(0, "listcidrgroups")).isEqualTo("CIDR Groups\nlab\noffice\n");
            assertThat(node.run(0, "listcidrgroups", "office"))
                    .isEqualTo("CIDRs\n10.1.0.0/16\n2001:db8:0:0:0:0:0:0/32\n");
            assertThat(groupsOf(node, "10.1.127.255")).isEqualTo("office\n");
            assertThat(groupsOf(node, "10.1.128.0")).isEqualTo("lab\n");
            assertThat(groupsOf(node, "2001:db8::1")).isEqualTo("office\n");
            assertThat(groupsOf(node, "10.2.0.0")).isEmpty();
            assertThat(node.session().execute("SELECT * FROM system_auth.cidr_groups").rows())
                    .hasSize(2);

            assertThat(node.run(1, "updatecidrgroup", "x", "10.0.0.0/33"))
                    .contains("Invalid netmask 33 for IP 10.0.0.0: the limit is 32");
            assertThat(node.run(1, "updatecidrgroup", "x", "localhost/8"))
                    .contains("localhost/8 is not a valid CIDR String");

            assertThat(node.run(0, "dropcidrgroup", "lab")).isEqualTo("Deleted CIDR group lab\n");
            assertThat(node.run(1, "dropcidrgroup", "lab")).contains("'lab' doesn't exist");
            assertThat(groupsOf(node, "10.1.128.0")).isEqualTo("office\n");
            assertThat(node.run(0, "invalidaterolescache", "alice")).contains("has nothing to do");
        }
    }

    private static String groupsOf(AdministeredNode node, String address) {
        return node.run(0, "getcidrgroupsofip", address).replaceFirst("CIDR Groups\n", "");
    }
}
