package io.helenus.tools.command.nodetool;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TasksCommandTest {
    @Test
    void showsStateAndNextRunOfEachTask(@TempDir Path directory) throws IOException {
        try (AdministeredNode node = new AdministeredNode(directory)) {
            assertThat(node.run(0, "tasks"))
                    .containsPattern("^Task +State +Runs +Failures +Last run +Next run +Last error")
                    .containsPattern("\nauto_repair +idle +0 +0 +- +- +-")
                    .containsPattern("\nsnapshot_expiry +(scheduled .*Z|running .*-) +-");
            node.run(0, "disableautorepair");
            assertThat(node.run(0, "tasks")).containsPattern("\nauto_repair +paused ");
            assertThat(node.run(2, "tasks", "auto_repair")).contains("auto_repair");
        }
    }
}
