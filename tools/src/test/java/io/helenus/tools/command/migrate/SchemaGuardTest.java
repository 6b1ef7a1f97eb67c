package io.helenus.tools.command.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A copy fails if a schema change or a truncation keeps the rows from arriving.
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
class SchemaGuardTest {
    private Path directory;
    private Helenus source;
    private Helenus target;
    private int tests;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        directory = temporary;
        source = node("source");
        target = node("target");
    }

    @AfterAll
    void stop() {
        source.close();
        target.close();
    }

    private Helenus node(String name) throws IOException {
        return Helenus.embedded()
                .dataDirectory(directory.resolve(name))
                .nativeAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .start();
    }

    @BeforeEach
    void createTables() {
        tests++;
        for (Helenus node : List.of(source, target)) {
            cql(node, "CREATE KEYSPACE $");
            cql(node, "CREATE TABLE $.t (k int PRIMARY KEY, v int)");
            cql(node, "INSERT INTO $.t (k, v) VALUES (1, 1) USING TIMESTAMP 1");
        }
    }

    private void cql(Helenus node, String statement) {
        var _ = node.session().execute(statement.replace("$", "k" + tests));
    }

    private int migrate(StringWriter output, String... options) throws InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.add("--from=127.0.0.1:" + source.nativeAddress().orElseThrow().getPort());
        arguments.add("--to=127.0.0.1:" + target.nativeAddress().orElseThrow().getPort());
        arguments.add("--checkpoint=" + directory.resolve("checkpoint" + tests));
        arguments.addAll(List.of("--only=rows", "--include=k" + tests));
        PrintWriter writer = new PrintWriter(output);
        return MigrateCommand.run(arguments, Map.of(), writer, writer);
    }

    @Test
    void aColumnThatTheTargetHasAddedAgainTakesOnlyNewerCells() throws InterruptedException {
        cql(target, "ALTER TABLE $.t DROP v USING TIMESTAMP 5000");
        cql(target, "ALTER TABLE $.t ADD v int");
        StringWriter output = new StringWriter();
        assertThat(migrate(output)).as(output.toString()).isOne();
        assertThat(output.toString()).contains("dropped column v");

        cql(source, "UPDATE $.t USING TIMESTAMP 6000 SET v = 2 WHERE k = 1");
        assertThat(migrate(output)).as(output.toString()).isZero();
        assertThat(migrate(output, "--verify")).as(output.toString()).isZero();
    }

    @Test
    void anotherTableTakesTheName() throws InterruptedException {
        cql(target, "CREATE TABLE $.other (k int PRIMARY KEY, v int)");
        StringWriter output =
                alteringTheTarget(
                        "ALTER TABLE $.t RENAME TO old", "ALTER TABLE $.other RENAME TO t");
        assertThat(migrate(output)).as(output.toString()).isOne();
        assertThat(output.toString()).contains("changed on the target");
        assertThat(migrate(output)).as(output.toString()).isZero();
        assertThat(migrate(output, "--verify")).as(output.toString()).isZero();
    }

    @Test
    void aColumnThatOnlyTheTargetHasMayBeDropped() throws InterruptedException {
        cql(target, "ALTER TABLE $.t ADD extra int");
        StringWriter output = alteringTheTarget("ALTER TABLE $.t DROP extra");
        assertThat(migrate(output)).as(output.toString()).isZero();
    }

    @Test
    void aDropBetweenTwoRunsRestartsTheTable() throws InterruptedException {
        for (Helenus node : List.of(source, target)) {
            cql(node, "CREATE TABLE $.u (k int PRIMARY KEY)");
        }
        assertThat(migrate(alteringTheTarget("DROP TABLE $.u"))).isOne(); // keeps the checkpoint
        cql(source, "DROP TABLE $.u");
        cql(target, "ALTER TABLE $.t DROP v");
        cql(target, "ALTER TABLE $.t ADD v int");
        StringWriter output = new StringWriter();
        assertThat(migrate(output)).as(output.toString()).isOne();
        assertThat(output.toString()).contains("dropped column v");
    }

    @Test
    void aTruncationBetweenTwoRunsRestartsTheTable() throws InterruptedException {
        for (Helenus node : List.of(source, target)) {
            cql(node, "CREATE TABLE $.u (k int PRIMARY KEY)");
        }
        assertThat(migrate(alteringTheTarget("DROP TABLE $.u"))).isOne(); // keeps the checkpoint
        cql(source, "DROP TABLE $.u");
        cql(target, "TRUNCATE $.t");
        StringWriter output = new StringWriter();
        assertThat(migrate(output)).as(output.toString()).isZero();
        assertThat(migrate(output, "--verify")).as(output.toString()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"source, false", "target, false", "source, true", "target, true"})
    void aTruncationDuringTheRunFailsIt(String side, boolean verifies) throws InterruptedException {
        for (Helenus node : List.of(source, target)) {
            cql(node, "CREATE TABLE $.u (k int PRIMARY KEY)");
        }
        StringWriter output =
                altering(side.equals("source") ? source : target, ".u: co", "TRUNCATE $.t");
        int exit = verifies ? migrate(output, "--verify") : migrate(output);
        assertThat(exit).as(output.toString()).isOne();
        assertThat(output.toString()).contains(".t: the " + side + " lost rows");
    }

    @Test
    void aDeletionOnTheTargetIsNoTruncation() throws InterruptedException {
        StringWriter output = alteringTheTarget("DELETE FROM $.t WHERE k = 1");
        assertThat(migrate(output)).as(output.toString()).isZero();
    }

    /// As when an application removes the oldest row of each time series.
    @Test
    void deletingTheSampledRowsFromTheSourceIsNoTruncation() throws InterruptedException {
        for (Helenus node : List.of(source, target)) {
            cql(node, "CREATE TABLE $.u (k int, c int, v int, PRIMARY KEY (k, c))");
        }
        cql(source, "INSERT INTO $.u (k, c, v) VALUES (1, 1, 1) USING TIMESTAMP 1");
        cql(source, "INSERT INTO $.u (k, c, v) VALUES (1, 2, 2) USING TIMESTAMP 2");
        StringWriter output = altering(source, ".u: co", "DELETE FROM $.u WHERE k = 1 AND c = 1");
        assertThat(migrate(output)).as(output.toString()).isZero();
    }

    @Test
    void aSourceThatIsTruncatedAndWrittenAgainFailsTheCopy() throws InterruptedException {
        StringWriter output =
                altering(source, "copied", "TRUNCATE $.t", "INSERT INTO $.t (k, v) VALUES (2, 2)");
        assertThat(migrate(output)).as(output.toString()).isOne();
        assertThat(output.toString()).contains("the source lost rows");
    }

    /// CQL does not show the TTL of a row without cells. To a reader, its expiry equals this deletion.
    @Test
    void losingARowWithAnUnknownTtlOnlyWarns() throws InterruptedException {
        for (Helenus node : List.of(source, target)) {
            cql(node, "CREATE TABLE $.u (k int PRIMARY KEY)");
        }
        cql(source, "INSERT INTO $.u (k) VALUES (1) USING TTL 1000");
        StringWriter output = altering(source, ".u: co", "DELETE FROM $.u WHERE k = 1");
        assertThat(migrate(output)).as(output.toString()).isZero();
        assertThat(output.toString()).contains("may have expired");
    }

    @Test
    void aRowMayExpireOnOneClusterWithinTheTtlTolerance() throws InterruptedException {
        cql(source, "INSERT INTO $.t (k, v) VALUES (2, 2) USING TTL 1000");
        StringWriter output = new StringWriter();
        int exit = migrate(output, "--verify", "--ttl-tolerance=2000");
        assertThat(exit).as(output.toString()).isZero();
    }

    /// The deletion has the effect of an expiry: it hides only the copied version.
    @Test
    void aCopiedRowMayExpireAfterTheSourceHasExtendedItsTtl() throws InterruptedException {
        cql(source, "INSERT INTO $.t (k, v) VALUES (2, 2) USING TTL 50 AND TIMESTAMP 1");
        cql(target, "DELETE FROM $.t USING TIMESTAMP 1 WHERE k = 2");
        StringWriter output = altering(source, "copied", "INSERT INTO $.t (k, v) VALUES (2, 2)");
        assertThat(migrate(output)).as(output.toString()).isZero();
    }

    /// An output that runs statements when the rows have been copied.
    private StringWriter alteringTheTarget(String... statements) {
        return altering(target, "copied", statements);
    }

    private StringWriter altering(Helenus node, String trigger, String... statements) {
        return new StringWriter() {
            private boolean isAltered;

            @Override
            public void flush() {
                if (!isAltered && toString().contains(trigger)) {
                    isAltered = true;
                    List.of(statements).forEach(statement -> cql(node, statement));
                }
            }
        };
    }
}
