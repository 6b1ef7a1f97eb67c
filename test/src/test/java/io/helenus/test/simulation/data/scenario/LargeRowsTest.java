package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import io.helenus.test.simulation.data.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rows and partitions that have grown, write by write, beyond what a record of the commit log (here 32 KiB) or a
/// message can hold.
final class LargeRowsTest {
    private static final int VALUE_BYTES = 3_000;
    private static final int VALUES = 30;
    private static final int MESSAGE_BYTES = 80 << 10;
    private static final String COLUMNS =
            "(k int, c int, v int, m map<int, blob>, s map<int, blob> static, PRIMARY KEY (k, c))";
    private static final String ROW = " WHERE k = 1 AND c = 1";
    private static final String COUNT = "SELECT c, v, collection_count(m) FROM maps WHERE k = 1";

    private final Simulation simulation = new Simulation(1, false);
    private final DataCluster cluster =
            new DataCluster(
                    simulation,
                    SyncMode.PERIODIC,
                    List.of(
                            "CREATE TABLE maps " + COLUMNS,
                            "CREATE TABLE brief " + COLUMNS + " WITH gc_grace_seconds = 0",
                            "CREATE TABLE wide (k int PRIMARY KEY, %s)".formatted(each("b%d blob")),
                            "CREATE TABLE ranges (k int, c blob, PRIMARY KEY (k, c))",
                            "CREATE TABLE viewed (k int PRIMARY KEY, g int, b blob, m map<int, blob>)",
                            view(0),
                            view(1),
                            view(2),
                            view(3),
                            view(4)));
    private final QuietReader client = new QuietReader(cluster);
    private final DataNode writer = cluster.replicas(1).getFirst();
    private final DataNode lacking = cluster.replicas(1).getLast();

    @BeforeEach
    void start() {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        cluster.nodes.forEach(node -> requireNonNull(node.process()).keepNoHints());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ORDER BY c DESC"})
    void aReadRepairsALargeCollection(String order) {
        writeToOne(() -> fill("maps", "m", ROW));

        assertThat(read(writer, COUNT + order)).isEqualTo(counted(VALUES));

        assertThat(readAlone(lacking, COUNT)).isEqualTo(counted(VALUES));
    }

    @Test
    void aReadRepairsARowOfManyLargeCells() {
        write("INSERT INTO wide (k, b0) VALUES (1, %s)".formatted(value(99)));
        writeToOne(() -> {
            write("DELETE FROM wide WHERE k = 1");
            write("INSERT INTO wide (k) VALUES (1)");
            fillCells(1);
        });
        String select = "SELECT %s FROM wide WHERE k = 1".formatted(each("b%d"));
        String all = readAlone(writer, select);

        assertThat(read(writer, select)).isEqualTo(all);

        assertThat(readAlone(lacking, select)).isEqualTo(all);
    }

    /// The replica has an element that others have deleted, and lacks those that came after that.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE m FROM maps" + ROW,
                "DELETE FROM maps" + ROW,
                "DELETE FROM maps WHERE k = 1 AND c > 0",
                "DELETE FROM maps WHERE k = 1"
            })
    void whatIsDeletedIsNeverSeenBesideWhatCameLater(String deletion) {
        write("UPDATE maps SET m[-1] = %s%s".formatted(value(7), ROW));
        writeToOne(() -> {
            write(deletion);
            fill("maps", "m", ROW);
        });
        List<long[]> seen = new ArrayList<>();
        Query look = Query.of(ONE, "SELECT m[-1], collection_count(m) FROM maps" + ROW);
        for (int i = 0; i < 400; i++) {
            simulation.after(i * MILLI / 2, () -> cluster.ask(lacking, look, new Rows(seen)));
        }

        assertThat(read(writer, COUNT + " ORDER BY c DESC")).isEqualTo(counted(VALUES));

        simulation.runFor(SECOND);
        assertThat(seen)
                .anyMatch(row -> row[1] > 1 && row[1] < VALUES)
                .noneMatch(row -> row[0] == 7 && row[1] > 1);
        assertThat(readAlone(lacking, COUNT)).isEqualTo(counted(VALUES));
    }

    @Test
    void aNodeThatJoinsGetsLargeRows() {
        requireJoinWithLargeRows();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ORDER BY c DESC"})
    void deletionsOfRangesMayBeMoreThanAMessage(String order) {
        cluster.setMessageBytesMax(MESSAGE_BYTES);
        for (int i = 0; i < 2 * VALUES; i++) {
            write("INSERT INTO ranges (k, c) VALUES (1, 0x%016x)".formatted(2 * i + 1));
        }
        writeToOne(() -> {
            for (int i = 1; i < 2 * VALUES; i++) {
                write(
                        "DELETE FROM ranges WHERE k = 1 AND c > %s AND c < %s"
                                .formatted(value(2 * i), value(2 * i + 1)));
            }
        });
        String select = "SELECT c FROM ranges WHERE k = 1";

        assertThat(read(lacking, select + order)).isEqualTo("[[1]]");

        assertThat(readAlone(lacking, select)).isEqualTo("[[1]]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "WHERE k = 1",
                "WHERE k = 1 AND c IN (0, 1, 2)",
                "WHERE v >= 0 ALLOW FILTERING",
                ""
            })
    void collectionsMayBeMoreThanAMessage(String where) {
        cluster.setMessageBytesMax(MESSAGE_BYTES);
        write("UPDATE maps SET m[99] = %s%s".formatted(value(7), ROW));
        writeToOne(() -> {
            write("DELETE FROM maps WHERE k = 1");
            for (int c = 0; c < 3; c++) {
                write("INSERT INTO maps (k, c, v) VALUES (1, %d, 5)".formatted(c));
            }
            fill("maps", "m", ROW);
            fill("maps", "s", " WHERE k = 1");
        });
        String select = "SELECT c, collection_count(m), collection_count(s) FROM maps ";
        String all = "[[0, %d, 30], [1, 30, 30], [2, %1$d, 30]]".formatted(Answer.NULL);

        assertThat(read(lacking, select + where)).isEqualTo(all);

        assertThat(readAlone(lacking, select + "WHERE k = 1")).isEqualTo(all);
    }

    @Test
    void aNodeThatJoinsGetsRowsThatAreMoreThanAMessage() {
        cluster.setMessageBytesMax(MESSAGE_BYTES);
        requireJoinWithLargeRows();
    }

    /// Answers leave out deletions that are past their time, so the replica has to apply them in each part of the row.
    @ParameterizedTest
    @ValueSource(strings = {"DELETE m FROM brief", "DELETE FROM brief"})
    void whatIsDeletedStaysSoInTheRestOfARow(String deletion) {
        cluster.setMessageBytesMax(MESSAGE_BYTES);
        write("UPDATE brief SET m[99] = %s%s".formatted(value(7), ROW));
        write(deletion + ROW);
        fill("brief", "m", ROW);
        simulation.runFor(2 * SECOND);

        assertThat(read(writer, "SELECT collection_count(m) FROM brief" + ROW)).isEqualTo("[[30]]");
    }

    @Test
    void aConditionMayBeAboutARowThatIsMoreThanAMessage() {
        cluster.setMessageBytesMax(MESSAGE_BYTES);
        fill("maps", "m", ROW);

        String update = "UPDATE maps SET v = 1%s IF m[29] = %s".formatted(ROW, value(29));

        assertThat(client.read(writer, Query.of(ALL, update)).isApplied()).isTrue();
    }

    @Test
    void anAnswerThatCannotBeSentIsAFailureWithSizeAndLimit() {
        cluster.setMessageBytesMax(MESSAGE_BYTES);
        fillCells(0);

        CqlException failure =
                client.failure(writer, Query.of(ALL, "SELECT * FROM wide WHERE k = 1"));

        assertThat(failure.code()).isEqualTo(ErrorCode.READ_FAILURE);
        assertThat(failure)
                .message()
                .containsPattern("a message of 90\\d{3} bytes, the limit is " + MESSAGE_BYTES);
    }

    private void requireJoinWithLargeRows() {
        int partitions = 5;
        for (int k = 0; k < partitions; k++) {
            write("DELETE FROM maps WHERE k = " + k);
            fill("maps", "m", " WHERE k = %d AND c = 1".formatted(k));
        }
        DataNode coming = cluster.add();
        coming.follow(cluster.agreed.latest());
        coming.start();

        cluster.await("the node has joined", 60, coming::isServing);

        assertThat(IntStream.range(0, partitions).filter(k -> cluster.replicas(k).contains(coming)))
                .isNotEmpty()
                .allSatisfy(k ->
                        assertThat(
                                        readAlone(
                                                coming,
                                                "SELECT collection_count(m) FROM maps WHERE k = "
                                                        + k))
                                .isEqualTo("[[30]]"));
    }

    @Test
    void aSmallUpdateMovesALargeRowThroughItsViews() {
        fill("viewed", "m", " WHERE k = 1");

        write("UPDATE viewed SET g = 2 WHERE k = 1");

        requireLargeViewRow();
    }

    @Test
    void aReadRepairsALargeRowAndItsViews() {
        writeToOne(() -> {
            fill("viewed", "m", " WHERE k = 1");
            write("UPDATE viewed SET g = 2 WHERE k = 1");
            simulation.runFor(30 * SECOND); // its remote view updates are lost, too
        });

        read(writer, "SELECT * FROM viewed WHERE k = 1");

        requireLargeViewRow();
    }

    @Test
    void aLargeConditionalWriteIsRefusedBeforeItIsProposed() {
        String insert =
                "INSERT INTO viewed (k, g, b) VALUES (1, 2, 0x%s) IF NOT EXISTS"
                        .formatted("ab".repeat(25_000));
        List<CqlException> failures = new ArrayList<>();
        requireNonNull(writer.process())
                .clients()
                .ask(Query.of(ALL, insert), new Failures(failures));
        simulation.runFor(SECOND);

        assertThat(failures)
                .singleElement()
                .satisfies(failure -> {
                    assertThat(failure.code()).isEqualTo(ErrorCode.INVALID);
                    assertThat(failure)
                            .hasMessageContaining("including its materialized view updates");
                });
        assertThat(client.read(Query.of(SERIAL, "SELECT g FROM viewed WHERE k = 1")).rows())
                .isEmpty();
    }

    private void requireLargeViewRow() {
        simulation.runFor(15 * SECOND);
        for (DataNode replica : cluster.replicas(2)) {
            for (int i = 0; i < 5; i++) {
                assertThat(
                                readAlone(
                                        replica,
                                        "SELECT k, collection_count(m) FROM by_g%d WHERE g = 2"
                                                .formatted(i)))
                        .isEqualTo("[[1, %d]]".formatted(VALUES));
            }
        }
    }

    private static String view(int number) {
        return "CREATE MATERIALIZED VIEW by_g%d AS SELECT * FROM viewed WHERE g IS NOT NULL AND k IS NOT NULL PRIMARY KEY (g, k)"
                .formatted(number);
    }

    private static String each(String format) {
        return IntStream.range(0, VALUES)
                .mapToObj(format::formatted)
                .collect(Collectors.joining(", "));
    }

    /// A large one, which an [Answer] shows as the number.
    private static String value(int number) {
        return "0x%016x".formatted(number) + "ab".repeat(VALUE_BYTES - Long.BYTES);
    }

    private static String counted(int elements) {
        return "[[1, %d, %d]]".formatted(Answer.NULL, elements);
    }

    private void fill(String table, String map, String where) {
        for (int i = 0; i < VALUES; i++) {
            write("UPDATE %s SET %s[%d] = %s%s".formatted(table, map, i, value(i), where));
        }
    }

    private void fillCells(int first) {
        for (int i = first; i < VALUES; i++) {
            write("UPDATE wide SET b%d = %s WHERE k = 1".formatted(i, value(i)));
        }
    }

    private void write(String statement) {
        client.read(writer, Query.of(ONE, statement));
        simulation.runFor(20 * MILLI); // for the other replicas
    }

    private void writeToOne(Runnable writes) {
        cluster.setLostWrites(1);
        writes.run();
        cluster.setLostWrites(0);
    }

    private String read(DataNode coordinator, String select) {
        return client.read(coordinator, Query.of(ALL, select)).toString();
    }

    private String readAlone(DataNode replica, String select) {
        return client.read(replica, Query.of(ONE, select)).toString();
    }

    private record Failures(List<CqlException> seen) implements Reply {
        @Override
        public void answered(Answer answer) {
            throw new AssertionError("The request succeeds: " + answer);
        }

        @Override
        public void failed(CqlException why) {
            seen.add(why);
        }

        @Override
        public void lost() {
            throw new AssertionError("The request is lost");
        }
    }

    private record Rows(List<long[]> seen) implements Reply {
        @Override
        public void answered(Answer answer) {
            seen.addAll(answer.rows());
        }

        @Override
        public void failed(CqlException why) {
            throw why;
        }

        @Override
        public void lost() {
            throw new AssertionError("A read is lost");
        }
    }
}
