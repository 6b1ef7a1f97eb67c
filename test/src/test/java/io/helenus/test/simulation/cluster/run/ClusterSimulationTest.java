package io.helenus.test.simulation.cluster.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.bugs.KnownBugs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A smoke test of the command. `.ci/run simulation injected-bugs` runs the campaigns.
final class ClusterSimulationTest {
    private static String run(int exitCode, String arguments) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int actual =
                ClusterProgram.run(
                        new PrintStream(bytes, true, StandardCharsets.UTF_8), arguments.split(" "));
        String output = bytes.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(output).isEqualTo(exitCode);
        return output;
    }

    @Test
    @Tag("ci")
    void scenariosPassAndRepeatExactly() throws Exception {
        assertThat(run(0, "--seeds 3 --twice"))
                .contains("scenarios by feature", "3 scenarios", " 0 violations");
    }

    @ParameterizedTest
    @CsvSource({"--seeds many, many", "--bug nothing-at-all, No injected bug", "--share half, 1/4"})
    void aWrongCommandLineIsExplained(String arguments, String message) throws Exception {
        assertThat(run(2, arguments)).contains(message);
    }

    @Test
    void everyInjectedBugFitsTheSource() throws IOException {
        for (KnownBug bug : KnownBugs.all()) {
            assertThat(bug.sources()).isNotEmpty();
        }
    }
}
