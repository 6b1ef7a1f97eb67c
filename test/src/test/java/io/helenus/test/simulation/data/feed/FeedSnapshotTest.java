package io.helenus.test.simulation.data.feed;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.error.CqlException;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.Reply;
import io.helenus.test.simulation.data.harness.SilentNodes;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A consumer takes a position, scans the table and reads the feed, while writes are in flight. It must get every write that
/// is acknowledged.
@Tag("ci")
@ExtendWith(SilentNodes.class)
class FeedSnapshotTest {
    private static final String TABLE = "CREATE TABLE fed (k int PRIMARY KEY, v int)";
    private static final String ENABLE = "ALTER TABLE fed WITH cdc = {'enabled': true}";
    private static final String INSERT = "INSERT INTO fed (k, v) VALUES (%1$d, 1)";
    private static final long SEED = 1;
    private static final int KEYS = 12;

    enum Write {
        PLAIN(INSERT, false),
        BATCH(
                "BEGIN BATCH " + INSERT + "; INSERT INTO halves (k, v) VALUES (-1, 1); APPLY BATCH",
                false),
        LWT(INSERT + " IF NOT EXISTS", false),
        TRANSACTIONAL(INSERT, true),
        TRANSACTION("BEGIN TRANSACTION " + INSERT + "; COMMIT TRANSACTION", true);

        final String statement;
        final String table;

        Write(String statement, boolean isTransactional) {
            this.statement = statement;
            table = isTransactional ? TABLE + " WITH transactional_mode = 'full'" : TABLE;
        }
    }

    private final Set<Long> acknowledged = new TreeSet<>();
    private final Set<Long> consumed = new TreeSet<>();

    @ParameterizedTest
    @EnumSource
    void writesWaitAtAPausedCoordinatorWhileTheFeedIsEnabled(Write write) {
        Operator.Script script = new Operator.Script(SEED, 3, write.table);
        DataNode coordinator = script.node(2);
        coordinator.pause(12 * SECOND);
        send(script, coordinator, write, 0);
        enableWithASilentNode(script);

        String position = snapshot(script, script.node(0));
        script.cluster.simulation.runFor(15 * SECOND);
        send(script, coordinator, write, KEYS);

        assertNothingIsMissed(script, position);
    }

    /// The writes have left their coordinator before the feed was enabled.
    @ParameterizedTest
    @EnumSource
    void writesAreDelayedInTheNetworkWhileTheFeedIsEnabled(Write write) {
        Operator.Script script = new Operator.Script(SEED, 4, write.table);
        script.cluster.setDelays(message -> isWrite(message) ? 800 * MILLI : 0);
        send(script, script.node(3), write, 0);
        script.cluster.simulation.runFor(write == Write.BATCH ? 900 * MILLI : 100 * MILLI);
        script.cluster.setDelays(_ -> 0);
        script.cluster.schema.apply(ENABLE);
        for (int i = 0; i < 3; i++) {
            script.node(i).follow(script.cluster.agreed.latest());
        }

        String position = snapshot(script, script.node(0));
        script.cluster.simulation.runFor(10 * SECOND);
        send(script, script.node(3), write, KEYS);

        assertNothingIsMissed(script, position);
    }

    /// One replica has the write before the position is taken, and an unfenced one completes its quorum later.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void theConsumerReachesNeitherTheCoordinatorNorOneReplica(int promptWrite) {
        Operator.Script script = new Operator.Script(SEED, 4, TABLE, ENABLE);
        DataNode coordinator = script.node(3);
        DataNode unfenced = script.node(1);
        int key =
                IntStream.range(0, 100)
                        .filter(k -> !script.cluster.replicas(k).contains(coordinator))
                        .findFirst()
                        .orElseThrow();
        AtomicInteger writes = new AtomicInteger();
        script.cluster.breakConnections((to, message) ->
                (to == coordinator && message.verb() == Verb.CHANGE_DRAIN)
                        || (to == unfenced && message.verb() == Verb.CHANGE_FENCE));
        script.cluster.setDelays(message ->
                isWrite(message) && writes.getAndIncrement() != promptWrite ? 1_800 * MILLI : 0);
        script.cluster.ask(
                coordinator,
                Query.of(QUORUM, INSERT.formatted(key)),
                new Writer(key, acknowledged));
        script.cluster.simulation.runFor(50 * MILLI);

        String position = position(script, script.node(0));
        script.cluster.setDelays(_ -> 0);
        script.cluster.breakConnections((_, _) -> false);
        script.cluster.simulation.runFor(500 * MILLI); // until the nodes have reconnected
        scan(script, unfenced);
        script.cluster.simulation.runFor(5 * SECOND);
        send(script, coordinator, Write.PLAIN, 100);

        assertNothingIsMissed(script, position);
    }

    @Test
    void aRestartedReplicaStillFailsAWriteFromBeforeTheFeed() {
        Operator.Script script = new Operator.Script(SEED, 3, TABLE);
        DataNode coordinator = script.node(2);
        coordinator.pause(15 * SECOND);
        send(script, coordinator, Write.PLAIN, 0);
        enableWithASilentNode(script);
        String position = snapshot(script, script.node(0));
        for (int i = 0; i < 2; i++) {
            script.node(i).kill(true);
            script.node(i).start();
        }
        script.cluster.simulation.runFor(20 * SECOND);
        send(script, coordinator, Write.PLAIN, KEYS);

        assertNothingIsMissed(script, position);
    }

    @Test
    void aPositionTakesUnderASecondWithANodeDown() {
        Operator.Script script = new Operator.Script(SEED, 3, TABLE, ENABLE);
        script.stop(script.node(2));
        send(script, script.node(0), Write.PLAIN, 0);
        script.cluster.simulation.runFor(100 * MILLI);
        long begun = script.cluster.simulation.nowNanos();

        String position = snapshot(script, script.node(1));

        assertThat(script.cluster.simulation.nowNanos() - begun).isLessThan(SECOND);
        assertNothingIsMissed(script, position);
    }

    /// The first horizon takes longer than a query waits for it.
    private static void enableWithASilentNode(Operator.Script script) {
        script.cluster.schema.apply(ENABLE);
        script.cluster.simulation.runFor(2 * SECOND);
        Answer _ =
                script.client.read(
                        script.node(0), Query.of(QUORUM, "SELECT k FROM CHANGES OF fed"));
        script.cluster.simulation.runFor(3 * SECOND);
    }

    private static boolean isWrite(Message message) {
        return message.verb() == Verb.WRITE && message.kind() == Message.Kind.REQUEST;
    }

    private void send(Operator.Script script, DataNode coordinator, Write write, int firstKey) {
        for (long key = firstKey; key < firstKey + KEYS; key++) {
            script.cluster.ask(
                    coordinator,
                    Query.of(QUORUM, write.statement.formatted(key)),
                    new Writer(key, acknowledged));
        }
    }

    private record Writer(long key, Set<Long> acknowledged) implements Reply {
        @Override
        public void answered(Answer answer) {
            acknowledged.add(key);
        }

        @Override
        public void failed(CqlException why) {}

        @Override
        public void lost() {}
    }

    private static String position(Operator.Script script, DataNode node) {
        Answer end =
                script.client.read(
                        node,
                        Query.of(
                                QUORUM,
                                "SELECT position() FROM CHANGES OF fed SINCE now() WITH HEARTBEAT"));
        return "0x" + HexFormat.of().formatHex(Objects.requireNonNull(end.values().getFirst()[0]));
    }

    private String snapshot(Operator.Script script, DataNode node) {
        String position = position(script, node);
        scan(script, node);
        return position;
    }

    private void scan(Operator.Script script, DataNode node) {
        consume(script, node, "SELECT k FROM fed");
    }

    private void consume(Operator.Script script, DataNode node, String query) {
        script.client
                .read(node, Query.of(QUORUM, query))
                .rows()
                .forEach(row -> consumed.add(row[0]));
    }

    private void assertNothingIsMissed(Operator.Script script, String position) {
        script.cluster.simulation.runFor(10 * SECOND);
        consume(script, script.node(0), "SELECT k FROM CHANGES OF fed SINCE " + position);
        assertThat(acknowledged).isNotEmpty().isSubsetOf(consumed);
    }
}
