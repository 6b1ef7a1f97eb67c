package io.helenus.test.simulation.cluster.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.bugs.KnownBugs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
    void scenariosOfBothSizesRepeatExactly() throws Exception {
        assertThat(run(0, "--seed 5000000008,5000000013,5000000021,426 --twice --jobs 1"))
                .contains("4 scenarios (3 small)", " 0 violations");
    }

    @Tag("extended")
    @Test
    void theResultsOfJobsAreMerged() throws Exception {
        String output =
                run(0, "--seeds 3 --jobs 2 --events --needs counters,one-replica,!spare-nodes");
        assertThat(output)
                .containsOnlyOnce("scenarios by feature")
                .contains("\n3 scenarios (3 small)", " 0 violations (0.0 per thousand)");
        assertThat(
                        output.lines()
                                .filter(line -> line.startsWith("events of seed"))
                                .map(line -> line.replaceFirst(",.*", "")))
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    @Test
    void aCampaignIsMostlySmallScenariosWithOneTableOfAnyKind() throws Exception {
        List<String> tables =
                List.of(
                        "plain",
                        "counters",
                        "feed",
                        "serialfeed",
                        "siblings",
                        "batches",
                        "lwt",
                        "transactions",
                        "dynamodb",
                        "hot");
        List<List<String>> drawn =
                run(0, "--seeds 200 --dry-run")
                        .lines()
                        .map(line -> List.of(line.split("[^\\w-]+")))
                        .filter(names -> names.contains("small"))
                        .map(names -> tables.stream().filter(names::contains).toList())
                        .toList();
        assertThat(drawn).hasSize(198).allMatch(each -> each.size() == 1);
        assertThat(drawn.stream().map(List::getFirst)).containsAll(tables);
    }

    @Test
    @Tag("extended")
    void aShrunkFailureRepeats() throws Exception {
        String bug = "--bug a.counter.lock.is.released --jobs 1 ";
        String output =
                run(0, bug + "--first-seed 5000000000 --needs small --shrink --shrink-seconds 600");
        Matcher command =
                Pattern.compile("--seed \\d+ --without \\S*requests#\\S+").matcher(output);
        assertThat(command.find()).as(output).isTrue();
        assertThat(run(0, bug + command.group())).contains("1 of 1 injected bugs found");
    }

    @ParameterizedTest
    @CsvSource({
        "--seeds many, many",
        "--bug nothing-at-all, No injected bug",
        "--share half, 1/4",
        "--jobs 0, at least 1",
        "--regressions no-such-file, no-such-file"
    })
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
