package io.helenus.test.simulation.data.feed;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.error.CqlException;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.BugInjector;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.InjectedBug;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.Reply;
import io.helenus.test.simulation.data.harness.SilentNodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Directed scenarios for what random faults rarely expose: the feed's state across restarts and ring changes, and wrong clocks.
@ExtendWith(SilentNodes.class)
public final class FeedRecoveryTest {
    private static final String TABLE =
            "CREATE TABLE fed (k int PRIMARY KEY, v int) WITH cdc = {'enabled': true}";
    private static final String INSERT = "INSERT INTO fed (k, v) VALUES (?, ?)";
    private static final String CHANGES = "SELECT v, change_micros() FROM CHANGES OF fed";
    private static final long SEED = 1;
    private static final int KEYS = 24;
    private static final long AHEAD_MICROS = 9_000_000;
    private static final long DAY_MICROS = 86_400_000_000L;

    record Case(Class<? extends LongConsumer> scenario, InjectedBug bug) {
        @Override
        public String toString() {
            return bug.name();
        }
    }

    static List<Case> cases() {
        return List.of(
                new Case(
                        WriteBehindTheHorizon.class,
                        new InjectedBug(
                                "a replica acknowledges a write behind its fence",
                                "replication/changefeed/horizon/ReplicaFence.java",
                                "clock.isClosed(time)",
                                "clock.isClosed(Long.MAX_VALUE)")),
                new Case(
                        ClocksAfterRestart.class,
                        new InjectedBug(
                                "a restart forgets the clock and the fence",
                                "replication/changefeed/horizon/HorizonReplica.java",
                                "clock.close(limit.load());",
                                "limit.load();")),
                new Case(
                        HoldsAfterPowerLoss.class,
                        new InjectedBug(
                                "a restart forgets the holds",
                                "replication/changefeed/horizon/HorizonReplica.java",
                                "holds.load();",
                                ";")),
                new Case(
                        ClockOfNewReplica.class,
                        new InjectedBug(
                                "a new replica does not inherit the clock",
                                "maintenance/streaming/RangeFetch.java",
                                "copyFeedState(feedSources(parts))",
                                "copyFeedState(Set.of())")));
    }

    /// A consumer's node cannot reach a coordinator, and passes the time of its slow write.
    public static final class WriteBehindTheHorizon implements LongConsumer {
        @Override
        public void accept(long seed) {
            Operator.Script script = new Operator.Script(seed, 4, TABLE);
            DataNode writer = script.node(0);
            script.cluster.breakConnections(
                    (to, message) -> to == writer && message.verb() == Verb.CHANGE_DRAIN);
            script.cluster.setDelays(message ->
                    message.verb() == Verb.WRITE && message.kind() == Message.Kind.REQUEST
                            ? 450 * MILLI
                            : 0);
            List<List<Long>> polls = new ArrayList<>();
            script.cluster.simulation.after(
                    20 * MILLI,
                    () ->
                            script.cluster.ask(
                                    script.node(1), Query.of(QUORUM, CHANGES), new Poll(polls)));

            assertThat(
                            script.client.failure(
                                    writer,
                                    Query.of(QUORUM, INSERT, keyElsewhere(script, writer), 1)))
                    .hasMessageContaining("after the change feed had passed its time");
            assertThat(polls).containsExactly(List.of());
        }
    }

    private record Poll(List<List<Long>> results) implements Reply {
        @Override
        public void answered(Answer answer) {
            results.add(values(answer));
        }

        @Override
        public void failed(CqlException why) {
            throw new AssertionError(why);
        }

        @Override
        public void lost() {
            throw new AssertionError("A poll is lost");
        }
    }

    /// A key of which the node is no replica.
    private static int keyElsewhere(Operator.Script script, DataNode node) {
        int key = 0;
        while (script.cluster.replicas(key).contains(node)) {
            key++;
        }
        return key;
    }

    public static final class ClocksAfterRestart implements LongConsumer {
        @Override
        public void accept(long seed) {
            Operator.Script script = new Operator.Script(seed, 3, TABLE);
            writeAhead(script);
            script.cluster.nodes.forEach(node -> node.kill(false));
            script.startAll();
            assertLaterWritesFollow(script, script.node(1));
        }
    }

    /// With one replica, so that no other one has the clock.
    public static final class ClockOfNewReplica implements LongConsumer {
        @Override
        public void accept(long seed) {
            Operator.Script script = new Operator.Script(seed, 3, TABLE);
            script.beginAlter(1);
            script.awaitMovement();
            writeAhead(script);
            DataNode joined = script.beginBootstrap();
            script.awaitMovement();
            List<Integer> owned = new ArrayList<>();
            for (int k = 0; k < KEYS; k++) {
                if (script.cluster.replicas(k).contains(joined)) {
                    owned.add(k);
                }
            }
            Answer _ = script.client.read(joined, Query.of(QUORUM, INSERT, owned.getFirst(), -1));
            assertThat(values(script, joined)).hasSize(KEYS + 1).endsWith(-1L);
        }
    }

    /// No request touches the partition again, so only the hold can bring the decided LWT into the feed.
    public static final class HoldsAfterPowerLoss implements LongConsumer {
        @Override
        public void accept(long seed) {
            Operator.Script script = new Operator.Script(seed, 4, TABLE);
            int key = keyElsewhere(script, script.node(0));
            script.disableHints();
            script.acceptWithoutCommit(script.node(0), "fed", key);
            script.cluster.nodes.forEach(node -> node.kill(true));
            script.startAll();
            List<Long> _ = values(script, script.node(1));
            script.cluster.simulation.runFor(2 * SECOND);
            assertThat(values(script, script.node(1))).containsExactly((long) key);
        }
    }

    private static void writeAhead(Operator.Script script) {
        script.node(0).setClock(AHEAD_MICROS);
        for (int k = 0; k < KEYS; k++) {
            Answer _ = script.client.read(script.node(0), Query.of(QUORUM, INSERT, k, k));
        }
        script.node(0).setClock(0);
    }

    private static void assertLaterWritesFollow(Operator.Script script, DataNode coordinator) {
        Answer _ = script.client.read(coordinator, Query.of(QUORUM, INSERT, 0, -1));
        script.cluster.simulation.runFor(AHEAD_MICROS * 1_000);
        assertThat(values(script, coordinator)).hasSize(KEYS + 1).endsWith(-1L);
    }

    private static List<Long> values(Operator.Script script, DataNode coordinator) {
        return values(script.client.read(coordinator, Query.of(QUORUM, CHANGES)));
    }

    private static List<Long> values(Answer answer) {
        return answer.rows().stream().map(row -> row[0]).toList();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theFeedKeepsItsOrder(Case tested) throws IOException, ReflectiveOperationException {
        tested.scenario().getConstructor().newInstance().accept(SEED);
        assertThat(tested.bug().source(BugInjector.root())).contains(tested.bug().wrong());
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("cases")
    void anInjectedBugIsFound(Case tested) throws IOException, ReflectiveOperationException {
        assertThat(BugInjector.firstFailure(tested.bug(), tested.scenario(), SEED, 1)).isNotNull();
    }

    @Test
    void anUndetectedWrongClockFailsOnlyItsOwnWrites() {
        Operator.Script script = new Operator.Script(SEED, 3, TABLE);
        DataNode wrong = script.node(2);
        script.cluster.setDelays(message -> message.verb() == Verb.CLOCK ? 10 * SECOND : 0);
        wrong.kill(false);
        wrong.setClock(DAY_MICROS);
        script.startAll();

        assertThat(script.client.failure(wrong, Query.of(QUORUM, INSERT, 1, 1)))
                .hasMessageContaining("ahead of this node's clock");
        assertThat(script.client.read(wrong, Query.of(ONE, CHANGES)).rows()).isEmpty();
        assertWritesInThePresent(script, script.node(0), 2);

        wrong.setClock(0);
        script.cluster.setDelays(_ -> 0);
        script.cluster.simulation.runFor(15 * SECOND);
        assertWritesInThePresent(script, wrong, 3);
        wrong.kill(false);
        script.startAll();
        assertWritesInThePresent(script, wrong, 4);
    }

    private static void assertWritesInThePresent(Operator.Script script, DataNode node, int v) {
        Answer _ = script.client.read(node, Query.of(QUORUM, INSERT, 1, v));
        long[] last = script.client.read(node, Query.of(QUORUM, CHANGES)).rows().getLast();
        assertThat(last[0]).isEqualTo(v);
        assertThat(last[1]).isCloseTo(script.node(0).wallMicros(), within(60_000_000L));
    }

    @Test
    void aPollTakesUnderASecondWithANodeDown() {
        Operator.Script script = new Operator.Script(SEED, 3, TABLE);
        script.stop(script.node(2));
        Answer _ = script.client.read(script.node(0), Query.of(QUORUM, INSERT, 1, 7));
        long begun = script.cluster.simulation.nowNanos();

        assertThat(values(script, script.node(1))).containsExactly(7L);
        assertThat(script.cluster.simulation.nowNanos() - begun).isLessThan(400 * MILLI);
    }

    @Test
    void aSilentNodeDelaysChangesByTheWriteTimeoutAndAGracePeriod() {
        Operator.Script script = new Operator.Script(SEED, 3, TABLE);
        script.node(2).pause(10 * SECOND);
        Answer _ = script.client.read(script.node(0), Query.of(QUORUM, INSERT, 1, 7));
        long begun = script.cluster.simulation.nowNanos();

        assertThat(values(script, script.node(1))).as("before the first horizon").isEmpty();
        assertThat(values(script, script.node(1))).containsExactly(7L);
        assertThat(script.cluster.simulation.nowNanos() - begun).isLessThan(1_500 * MILLI);
    }

    @Test
    void aClusterWithoutAFeedSendsNothingForIt() {
        Operator.Script script = new Operator.Script(SEED, 3);
        List<Verb> sent = new ArrayList<>();
        script.cluster.observe((_, _, message) -> sent.add(message.verb()));

        script.insert(script.node(0), QUORUM, KEYS);
        Answer _ =
                script.client.read(
                        Query.of(QUORUM, "UPDATE halves SET v = 1 WHERE k = ? IF EXISTS", 1));
        DataNode _ = script.beginBootstrap();
        script.awaitMovement();

        assertThat(sent).contains(Verb.PAXOS).noneMatch(verb -> verb.name().startsWith("CHANGE"));
    }
}
