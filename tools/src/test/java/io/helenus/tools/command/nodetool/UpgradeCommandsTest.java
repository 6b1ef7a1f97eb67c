package io.helenus.tools.command.nodetool;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A held upgrade of a single node.
class UpgradeCommandsTest {
    @TempDir Path directory;

    @Test
    void theHoldIsShownUntilItIsFinalized() throws IOException {
        new AdministeredNode(directory, Helenus.embedded().set("hold_feature_level", "10")).close();
        try (AdministeredNode node = new AdministeredNode(directory)) {
            assertThat(node.run(0, "status")).contains("held at feature level 10");
            assertThat(node.run(0, "upgradestatus")).containsPattern("UP .* 11 +10\n");
            assertThat(node.run(0, "metrics", "helenus_cluster_upgrade_held")).endsWith(" 1\n");

            assertThat(node.run(0, "finalizeupgrade")).contains("is at feature level 11");

            assertThat(node.run(0, "status")).doesNotContain("held");
            assertThat(node.run(0, "metrics", "helenus_cluster_upgrade_held")).endsWith(" 0\n");
        }
        try (AdministeredNode node = new AdministeredNode(directory)) {
            assertThat(node.run(0, "upgradestatus")).contains("is at feature level 11");
        }
    }
}
