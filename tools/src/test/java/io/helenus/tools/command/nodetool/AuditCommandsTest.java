package io.helenus.tools.command.nodetool;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditCommandsTest {
    @Test
    void enablesChangesShowsAndDisablesTheLog(@TempDir Path directory) throws IOException {
        try (AdministeredNode node = new AdministeredNode(directory)) {
            assertThat(shown(node))
                    .contains(
                            "enabled false\n",
                            "excluded_keyspaces system,system_schema,system_virtual_schema\n");
            assertThat(directory.resolve("audit")).doesNotExist();

            node.run(
                    0,
                    "enableauditlog",
                    "--included-categories",
                    "ddl, DCL",
                    "--blocking",
                    "false");
            node.run(0, "enableauditlog", "--excluded-keyspaces", "", "--max-log-size", "1000000");
            assertThat(shown(node))
                    .contains(
                            "enabled true\n",
                            "included_categories DCL,DDL\n",
                            "block false\n",
                            "excluded_keyspaces\n",
                            "max_log_size 1000000\n");
            assertThat(directory.resolve("audit/audit.jsonl")).exists();

            assertThat(node.run(1, "enableauditlog", "--included-categories", "SELECT"))
                    .contains("Unknown audit log category 'SELECT', must be one of [QUERY, DML");
            assertThat(node.run(1, "enableauditlog", "--max-queue-weight", "1"))
                    .contains("max_queue_weight is 1, must be at least 4096 bytes");

            node.run(0, "disableauditlog");
            assertThat(shown(node)).contains("enabled false\n", "included_categories DCL,DDL\n");
        }
    }

    private static String shown(AdministeredNode node) {
        return node.run(0, "getauditlog").replaceAll(" +", " ").replace(" \n", "\n");
    }
}
