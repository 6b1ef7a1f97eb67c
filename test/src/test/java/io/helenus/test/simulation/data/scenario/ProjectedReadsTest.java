package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Replicas omit the content of columns that a SELECT does not use, and the results stay the same.
final class ProjectedReadsTest {
    private static final int VALUE_BYTES = 8_000;
    private static final int ELEMENTS = 300;
    private static final int SMALL_RESPONSE_BYTES = 1_000;
    private static final String COLUMNS =
            "(k int, c int, v int, b blob, e set<int>, m map<int, blob>, s blob static,"
                    + " PRIMARY KEY (k, c))";
    private static final String ROW = " WHERE k = 1 AND c = 1";
    private static final String KEY = "SELECT c FROM t" + ROW;

    private final Simulation simulation = new Simulation(1, false);
    private final DataCluster cluster =
            new DataCluster(
                    simulation,
                    SyncMode.PERIODIC,
                    List.of(
                            "CREATE TABLE t " + COLUMNS,
                            "CREATE TABLE unrepaired " + COLUMNS + " WITH read_repair = 'NONE'"));
    private final QuietReader client = new QuietReader(cluster);
    private final DataNode first = cluster.replicas(1).getFirst();
    private final DataNode last = cluster.replicas(1).getLast();
    private int largestResponse;
    private int requests;

    @BeforeEach
    void start() {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        cluster.nodes.forEach(node -> requireNonNull(node.process()).keepNoHints());
        cluster.observe((_, _, message) -> {
            if (message.verb() == Verb.READ && message.kind() == Message.Kind.RESPONSE) {
                largestResponse = Math.max(largestResponse, message.payloadBytes());
            } else if (message.verb() == Verb.READ) {
                requests++;
            }
        });
    }

    @Test
    void unselectedValuesAndCollectionsAreNotSent() {
        write("INSERT INTO t (k, c, b, s) VALUES (1, 1, %s, %s)".formatted(value(7), value(8)));
        write("UPDATE t SET e = %s, m[0] = %s%s".formatted(elements(0, ELEMENTS), value(9), ROW));
        flush(first);
        flush(last);
        write("UPDATE t SET v = 5" + ROW);

        assertThat(read(ALL, "SELECT v FROM t" + ROW)).isEqualTo("[[5]]");
        assertThat(requests).as("one round").isEqualTo(2);
        assertThat(read(ALL, "SELECT v FROM t")).isEqualTo("[[5]]");
        assertThat(read(QUORUM, "SELECT count(*) FROM t WHERE k = 1")).isEqualTo("[[1]]");
        assertThat(read(SERIAL, "SELECT v FROM t" + ROW)).isEqualTo("[[5]]");
        assertThat(largestResponse).isBetween(1, SMALL_RESPONSE_BYTES);

        assertThat(read(ALL, "SELECT b, s, m[0], collection_count(e) FROM t" + ROW))
                .isEqualTo("[[7, 8, 9, %d]]".formatted(ELEMENTS));
    }

    @Test
    void columnsOfFiltersConditionsAndFunctionsAreSent() {
        write("UPDATE t USING TIMESTAMP 42 SET v = 5, b = %s%s".formatted(value(7), ROW));
        write("UPDATE t SET e = %s%s".formatted(elements(0, ELEMENTS), ROW));
        String filtered = "SELECT v FROM t WHERE %s ALLOW FILTERING";

        assertThat(read(ALL, filtered.formatted("b = " + value(7)))).isEqualTo("[[5]]");
        assertThat(read(ALL, filtered.formatted("b = 0x"))).isEqualTo("[]");
        assertThat(read(ALL, filtered.formatted("e CONTAINS 299"))).isEqualTo("[[5]]");
        assertThat(read(ALL, "SELECT writetime(b) FROM t" + ROW)).isEqualTo("[[42]]");
        assertThat(read(QUORUM, "UPDATE t SET v = 6%s IF b = %s".formatted(ROW, value(7))))
                .isEqualTo("[[1]]");
    }

    @Test
    void aRowExistsUntilItsUnselectedValueExpires() {
        write("UPDATE t USING TTL 5 SET b = %s%s".formatted(value(7), ROW));

        assertThat(read(ALL, KEY)).isEqualTo("[[1]]");
        simulation.runFor(6 * SECOND);
        assertThat(read(ALL, KEY)).isEqualTo("[]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ORDER BY c DESC"})
    void aRowExistsUntilItsLastUnselectedElementExpires(String order) {
        write("UPDATE t USING TTL 3 SET e = e + %s%s".formatted(elements(0, ELEMENTS), ROW));
        write("UPDATE t USING TTL 8 SET e = e + {200}" + ROW);

        for (String expected : List.of("[[1]]", "[[1]]", "[]")) {
            assertThat(read(ALL, KEY + order)).isEqualTo(expected);
            simulation.runFor(5 * SECOND);
        }
    }

    /// Each of two replicas has deleted the elements that the other one would send.
    @ParameterizedTest
    @ValueSource(strings = {"t", "unrepaired"})
    void aRowExistsByAnElementThatNoReplicaSendsAtFirst(String table) {
        String update = "UPDATE " + table + " USING TIMESTAMP %d SET e = e %s %s" + ROW;
        String select = "SELECT c FROM " + table + ROW;
        write(update.formatted(1, "+", elements(0, 100)));
        writeOnlyTo(first, update.formatted(2, "-", elements(0, 16)));
        writeOnlyTo(last, update.formatted(2, "-", elements(16, 99)));
        assertThat(read(ALL, select)).isEqualTo("[[1]]");

        writeOnlyTo(first, update.formatted(2, "-", "{99}"));
        assertThat(read(ALL, select)).isEqualTo("[]");
    }

    @Test
    void readRepairWritesWholeValues() {
        write("UPDATE t SET v = 1, b = %s%s".formatted(value(1), ROW));
        writeOnlyTo(first, "UPDATE t SET b = %s, m[0] = %s%s".formatted(value(7), value(9), ROW));
        writeOnlyTo(first, "UPDATE t SET e = %s%s".formatted(elements(0, ELEMENTS), ROW));

        assertThat(read(ALL, "SELECT v FROM t" + ROW)).isEqualTo("[[1]]");

        Query whole = Query.of(ONE, "SELECT b, m[0], collection_count(e) FROM t" + ROW);
        assertThat(client.read(last, whole)).hasToString("[[7, 9, %d]]".formatted(ELEMENTS));
    }

    @Test
    void anOlderReplicaMakesAllSendWholeRows() {
        write("UPDATE t SET v = 5, b = %s%s".formatted(value(7), ROW));
        last.kill(false);
        last.messagingVersion = MessagingVersion.V4;
        last.start();
        cluster.await("all nodes see each other", 60, cluster::isWhole);

        assertThat(read(ALL, "SELECT v FROM t" + ROW)).isEqualTo("[[5]]");
        assertThat(largestResponse).isGreaterThan(VALUE_BYTES);
        assertThat(requests).as("one round").isEqualTo(2);
    }

    private static String value(int number) {
        return "0x%016x".formatted(number) + "ab".repeat(VALUE_BYTES - Long.BYTES);
    }

    private static String elements(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private void write(String statement) {
        client.read(first, Query.of(ALL, statement));
    }

    private void writeOnlyTo(DataNode replica, String statement) {
        cluster.setLostWrites(1);
        client.read(replica, Query.of(ONE, statement));
        simulation.runFor(20 * MILLI);
        cluster.setLostWrites(0);
    }

    private void flush(DataNode node) {
        var flushed = requireNonNull(node.process()).storage().engine().flushAll();
        cluster.await("the flush ends", 60, flushed.toCompletableFuture()::isDone);
    }

    private String read(ConsistencyLevel level, String statement) {
        return client.read(first, Query.of(level, statement)).toString();
    }
}
