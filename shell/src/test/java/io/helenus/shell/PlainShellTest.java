package io.helenus.shell;

import static io.helenus.shell.FakeClient.column;
import static io.helenus.shell.FakeClient.followedBy;
import static io.helenus.shell.FakeClient.rows;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.type.DataTypes;
import io.helenus.shell.client.CqlClient.Column;
import io.helenus.shell.client.ShellVersion;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sessions with programs that wait for prompts, and at terminals that can only show lines: exactly what
/// they get.
class PlainShellTest {
    private static final List<Column> IDS = List.of(column("id", DataTypes.INT));

    @TempDir Path folder;
    private ShellFixture shell;

    @BeforeEach
    void start() {
        shell = new ShellFixture(folder);
        shell.variables.put("TERM", "dumb");
        shell.client.on("SELECT id", rows(IDS, List.of(1)));
        shell.client.failOn("WRONG", "SyntaxException: line 1:0 no viable", "line 1:0 no viable");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void promptsAndAnswersAreAllThereIs(boolean isTerminal) {
        String input = "USE ks;\nSELECT id\nFROM t;\nWRONG;\n";
        assertThat(isTerminal ? shell.type(input) : shell.run(input, "--tty")).isZero();
        assertThat(shell.out)
                .isEqualTo(
                        """
                        Connected to Test Cluster at 127.0.0.1:9042
                        [cqlsh helenus-%s | Cassandra 5.0.6 | CQL spec 3.4.7 | Native protocol v5]
                        Use HELP for help.
                        cqlsh> cqlsh:ks>       ...\s
                         id
                        ----
                          1

                        (1 rows)
                        cqlsh:ks> cqlsh:ks>\s
                        """
                                .formatted(ShellVersion.get()));
        assertThat(shell.err).isEqualTo("SyntaxException: line 1:0 no viable\n");
    }

    @Test
    void thePromptNamesTheUserAndMayHaveALineBefore() {
        shell.variables.put("CQLSH_PROMPT", "production");
        shell.type("", "-u", "alice", "-p", "secret");
        assertThat(shell.out).endsWith("help.\nalice@production\ncqlsh> \n");
    }

    @Test
    void pagesWaitForALine() {
        shell.client.on(
                "SELECT id", followedBy(rows(IDS, List.of(1)), () -> rows(IDS, List.of(2))));
        shell.type("SELECT id FROM t;\n\n");
        assertThat(shell.out).contains("  1\n\n---MORE--- id\n----\n  2\n\n(2 rows)\n");
    }

    @Test
    void aPasswordIsAskedFor() {
        assertThat(shell.type("secret\nexit\n", "-u", "alice")).isZero();
        assertThat(shell.out).startsWith("Password: Connected");
        assertThat(shell.targets.getFirst().password()).isEqualTo("secret");
    }

    @Test
    void theHistoryHasNoPasswords() {
        shell.type(
                """
                SELECT id FROM t;
                LOGIN bob 'hunter2'
                ALTER USER bob WITH PASSWORD 'hunter2';
                CREATE ROLE eve WITH PASWORD = 'hunter2';
                HISTORY
                """);
        assertThat(shell.out).contains("SELECT id FROM t;").doesNotContain("hunter2");
    }

    @Test
    void anInterruptEndsTheWaitButNotTheSession() {
        shell.client.on(
                "SELECT slow",
                _ -> {
                    throw new InterruptedException();
                });
        assertThat(shell.type("SELECT slow FROM t;\nSELECT id FROM t;\n")).isZero();
        assertThat(shell.err).isEqualTo("Interrupted; the statement may still be running.\n");
        assertThat(shell.out).contains("(1 rows)");
    }

    @Test
    void anUnfinishedStatementIsReportedAtTheEnd() {
        assertThat(shell.type("SELECT id\n")).isZero();
        assertThat(shell.err).isEqualTo("Incomplete statement at end of file\n");
    }
}
