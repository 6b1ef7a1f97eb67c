package io.helenus.test.simulation.cluster.directed.feed;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MICRO;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.World;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.io.IOException;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The feed's state across restarts and ring changes, wrong clocks, and the delays that the manual states.
@ExtendWith(Directed.class)
final class FeedRecoveryTest {
    private static final String TABLE =
            "CREATE TABLE fed (k int PRIMARY KEY, v int) WITH cdc = {'enabled': true}";
    private static final String INSERT = "INSERT INTO fed (k, v) VALUES (?, ?)";
    private static final String CHANGES = "SELECT v, change_micros() FROM CHANGES OF fed";
    private static final String HORIZON = "replication/changefeed/horizon/";
    private static final int KEYS = 24;
    private static final long AHEAD = 9 * SECOND;
    private static final long DAY = 86_400 * SECOND;

    static List<Arguments> bugs() {
        return List.of(
                Arguments.of(
                        KnownBug.of(
                                "a replica acknowledges a write behind its fence",
                                0,
                                "",
                                HORIZON + "ReplicaFence.java",
                                "clock.isClosed(time)",
                                "clock.isClosed(Long.MAX_VALUE)"),
                        "aWriteBehindTheHorizonFails",
                        "succeeds"),
                Arguments.of(
                        KnownBug.of(
                                "a restart forgets the clock and the fence",
                                0,
                                "",
                                HORIZON + "HorizonReplica.java",
                                "clock.close(limit.load());",
                                "limit.load();"),
                        "aHorizonSurvivesARestart",
                        "to contain exactly"),
                Arguments.of(
                        KnownBug.of(
                                "a restart forgets the holds",
                                0,
                                "",
                                HORIZON + "HorizonReplica.java",
                                "holds.load();",
                                ";"),
                        "holdsSurviveAPowerLoss",
                        "to contain exactly"),
                Arguments.of(
                        KnownBug.of(
                                "a new replica does not inherit the clock",
                                0,
                                "",
                                "maintenance/streaming/RangeFetch.java",
                                "copyFeedState(feedSources(withState))",
                                "copyFeedState(Set.of())"),
                        "aNewReplicaInheritsTheClock",
                        "to end with"));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void aBugCanBeInjected(KnownBug bug) throws IOException {
        assertThat(bug.sources()).isNotEmpty();
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("bugs")
    void anInjectedBugIsFound(KnownBug bug, String test, String symptom) throws IOException {
        Directed.assertExposes(bug, symptom, getClass(), test);
    }

    /// A consumer's node cannot reach a coordinator, and passes the time of its slow write.
    @Test
    void aWriteBehindTheHorizonFails(Script script) {
        script.start(4, TABLE);
        SimulatedNode writer = script.topology.nonReplica(0);
        script.faults.fail(
                frame -> frame.to().equals(writer.host) && frame.verb() == Verb.CHANGE_DRAIN);
        script.faults.filter(frame ->
                frame.verb() == Verb.WRITE && !frame.isResponse() ? SECOND : MessageFilter.DELIVER);
        var failure = script.fork(() -> script.failure(writer, QUORUM, INSERT, 0, 1));
        script.sleep(100 * MILLI);
        assertThat(values(script, script.topology.replicas(0).getFirst())).isEmpty();
        assertThat(failure.join().message()).contains("after the change feed had passed its time");
    }

    @Test
    void clocksSurviveARestart(Script script) {
        script.start(3, TABLE);
        writeAhead(script);
        script.nodes().forEach(SimulatedNode::kill);
        script.startAll();
        script.execute(script.node(1), QUORUM, INSERT, 0, -1);
        script.sleep(AHEAD);
        assertThat(values(script, script.node(1))).hasSize(KEYS + 1).endsWith(-1);
    }

    /// No stored change shows how far the consumer has read.
    @Test
    void aHorizonSurvivesARestart(Script script) {
        script.start(3, TABLE);
        script.node(0).host.setClockError(AHEAD);
        Object position =
                script.value(
                        script.node(0),
                        QUORUM,
                        "SELECT position() FROM CHANGES OF fed WITH HEARTBEAT");
        script.node(0).host.setClockError(0);
        script.nodes().forEach(SimulatedNode::kill);
        script.startAll();
        script.execute(script.node(1), QUORUM, INSERT, 0, -1);
        script.sleep(AHEAD);
        assertThat(script.execute(QUORUM, "SELECT v FROM CHANGES OF fed SINCE ?", position))
                .containsExactly(List.of(-1));
    }

    /// With one replica, so that no other one has the clock.
    @Test
    void aNewReplicaInheritsTheClock(Script script) {
        script.start(3, TABLE);
        script.topology.alter(1);
        writeAhead(script);
        SimulatedNode joined = script.topology.beginBootstrap();
        script.topology.awaitMovement();
        int owned =
                IntStream.range(0, KEYS)
                        .filter(k -> script.topology.replicas(k).contains(joined))
                        .findFirst()
                        .orElseThrow();
        joined.host.setClockError(-AHEAD); // the bootstrap has used up the lead
        script.execute(joined, QUORUM, INSERT, owned, -1);
        assertThat(values(script, joined)).hasSize(KEYS + 1).endsWith(-1);
    }

    /// No request touches the partition again, so only the hold can bring the decided LWT into the feed.
    @Test
    void holdsSurviveAPowerLoss(Script script) {
        script.usePeriodicCommitLog();
        script.settings.put("hinted_handoff_enabled", "false");
        script.start(4, TABLE);
        script.acceptWithoutCommit(script.topology.nonReplica(7), "fed", 7);
        script.nodes().forEach(SimulatedNode::losePower);
        script.startAll();
        values(script, script.node(1));
        script.sleep(2 * SECOND);
        assertThat(values(script, script.node(1))).containsExactly(7);
    }

    /// The owner of the partition has none of the tokens at which the 16 buckets end.
    @Test
    void aTruncateEventIsOrderedWithTheWritesOfEveryRange(Script script) {
        long token = Murmur3Token.of(new byte[Integer.BYTES], 0, Integer.BYTES);
        script.settings.put("num_tokens", "1");
        script.settings.put("initial_token", Long.toString(token - 1));
        script.start(1, TABLE);
        script.settings.put("initial_token", Long.toString(token));
        SimulatedNode owner = script.topology.beginBootstrap();
        script.topology.awaitMovement();
        script.awaitAllUp();
        owner.host.setClockError(AHEAD / 2);
        script.execute(owner, QUORUM, INSERT, 0, 1);
        script.define("TRUNCATE fed");
        script.node(0).host.setClockError(AHEAD);
        script.define("TRUNCATE fed");
        script.execute(owner, QUORUM, INSERT, 0, 2);
        assertThat(script.execute(QUORUM, "SELECT operation() FROM CHANGES OF fed"))
                .map(List::getFirst)
                .containsExactly("insert", "truncate", "truncate", "insert");
    }

    private static void writeAhead(Script script) {
        script.node(0).host.setClockError(AHEAD);
        for (int k = 0; k < KEYS; k++) {
            script.execute(script.node(0), QUORUM, INSERT, k, k);
        }
        script.node(0).host.setClockError(0);
    }

    private static List<Object> values(Script script, SimulatedNode coordinator) {
        return script.execute(coordinator, QUORUM, CHANGES).stream().map(List::getFirst).toList();
    }

    @Test
    void anUndetectedWrongClockFailsOnlyItsOwnWrites(Script script) {
        script.start(3, TABLE);
        SimulatedNode wrong = script.node(2);
        try (var _ = script.faults.drop(Verb.CLOCK)) {
            wrong.kill();
            wrong.host.setClockError(DAY);
            script.startAll();
            assertThat(script.failure(wrong, QUORUM, INSERT, 1, 1).message())
                    .contains("ahead of this node's clock");
            assertThat(script.execute(wrong, ONE, CHANGES)).isEmpty();
            assertWritesInThePresent(script, script.node(0), 2);
            wrong.host.setClockError(0);
        }
        script.sleep(15 * SECOND);
        assertWritesInThePresent(script, wrong, 3);
        wrong.kill();
        script.startAll();
        assertWritesInThePresent(script, wrong, 4);
    }

    private static void assertWritesInThePresent(Script script, SimulatedNode node, int v) {
        script.execute(node, QUORUM, INSERT, 1, v);
        List<Object> last = script.execute(node, QUORUM, CHANGES).getLast();
        assertThat(last.getFirst()).isEqualTo(v);
        assertThat(World.timeOf(Instant.EPOCH.plusNanos((Long) last.getLast() * MICRO)))
                .isCloseTo(script.world.now(), within(60 * SECOND));
    }

    @Test
    void aNodeThatIsDownForAllDelaysNoPoll(Script script) {
        script.start(3, TABLE);
        script.stop(script.node(2));
        script.execute(script.node(0), QUORUM, INSERT, 1, 7);
        long begun = script.world.now();
        assertThat(values(script, script.node(1))).containsExactly(7);
        assertThat(script.world.now() - begun).isLessThan(150 * MILLI);
    }

    @Test
    void aPollSparesTheWritesOfANodeThatOthersStillReach(Script script) {
        script.start(4, TABLE);
        SimulatedNode writer = script.topology.nonReplica(0);
        SimulatedNode reader = script.topology.replicas(0).getFirst();
        script.world.network.partitions.add(
                (from, to) -> List.of(from, to).containsAll(List.of(writer.host, reader.host)));
        script.stop(writer);
        writer.start();
        script.cluster.awaitServing();
        script.sleep(5 * SECOND);
        assertThat(script.sees(reader, writer)).isFalse();
        script.faults.filter(
                frame -> frame.isRequest(Verb.WRITE) ? 200 * MILLI : MessageFilter.DELIVER);
        var write = script.send(writer, QUORUM, INSERT, 0, 1);
        script.sleep(50 * MILLI);
        values(script, reader);
        assertThat(write.join().isOk()).isTrue();
    }

    @Test
    void aSilentNodeDelaysChangesByTheWriteTimeoutAndAGracePeriod(Script script) {
        script.settings.put("write_request_timeout", "500ms");
        script.start(3, TABLE);
        script.node(2).process().pause(10 * SECOND);
        script.execute(script.node(0), QUORUM, INSERT, 1, 7);
        long begun = script.world.now();
        assertThat(values(script, script.node(1))).as("before the first horizon").isEmpty();
        assertThat(values(script, script.node(1))).containsExactly(7);
        assertThat(script.world.now() - begun).isLessThan(1_500 * MILLI);
    }

    @Test
    void aClusterWithoutAFeedSendsNothingForIt(Script script) {
        Set<Verb> sent = EnumSet.noneOf(Verb.class);
        script.faults.observe(frame -> sent.add(frame.verb()));
        script.start(3);
        script.insert(script.node(0), QUORUM, KEYS);
        script.execute(QUORUM, "UPDATE kv SET v = 1 WHERE k = ? IF EXISTS", 1);
        script.topology.beginBootstrap();
        script.topology.awaitMovement();
        assertThat(sent).contains(Verb.PAXOS).noneMatch(verb -> verb.name().startsWith("CHANGE"));
    }
}
