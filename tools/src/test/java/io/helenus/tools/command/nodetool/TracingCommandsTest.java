package io.helenus.tools.command.nodetool;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Texts are those of Cassandra 5.0.6's nodetool.
class TracingCommandsTest {
    @TempDir Path directory;

    private AdministeredNode node;

    @BeforeEach
    void start() throws IOException {
        node = new AdministeredNode(directory);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void tellsAndSetsTheProbability() {
        assertThat(node.run(0, "gettraceprobability"))
                .isEqualTo("Current trace probability: 0.0\n");
        assertThat(node.run(0, "settraceprobability", "0.25")).isEmpty();
        assertThat(node.run(0, "gettraceprobability"))
                .isEqualTo("Current trace probability: 0.25\n");
        assertThat(node.run(0, "settraceprobability", "1")).isEmpty();
        assertThat(node.run(0, "gettraceprobability"))
                .isEqualTo("Current trace probability: 1.0\n");
        assertThat(node.run(1, "settraceprobability", "1.5"))
                .contains("Trace probability must be between 0 and 1, is 1.5");
        assertThat(node.run(2, "settraceprobability", "often")).contains("often");
    }
}
