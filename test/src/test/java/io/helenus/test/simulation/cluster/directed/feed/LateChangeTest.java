package io.helenus.test.simulation.cluster.directed.feed;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.EACH_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// A write reaches the replicas after a consumer has read past its time.
@ExtendWith(Directed.class)
final class LateChangeTest {
    private static final String TABLE =
            "CREATE TABLE fed (p int, c int, v int, w int, s int STATIC, l set<int>, PRIMARY KEY (p, c)) WITH cdc = {'enabled': true}";
    private static final String INSERT = "INSERT INTO fed (p, c, v) VALUES (0, ?, ?)";

    /// Follows the feed through one node.
    private static final class Consumer {
        private final Script script;
        private final SimulatedNode node;
        private final ConsistencyLevel level;
        private final String selectors;
        private @Nullable Object position;

        Consumer(Script script, SimulatedNode node, ConsistencyLevel level) {
            this(script, node, level, "c, v");
        }

        Consumer(Script script, SimulatedNode node, ConsistencyLevel level, String selectors) {
            this.script = script;
            this.node = node;
            this.level = level;
            this.selectors = selectors;
        }

        /// The rows since the last poll.
        List<String> poll() {
            List<String> rows = new ArrayList<>();
            String select =
                    "SELECT position(), operation(), %s FROM CHANGES OF fed SINCE ? WITH HEARTBEAT"
                            .formatted(selectors);
            for (List<Object> row : script.execute(node, level, select, position)) {
                position = row.getFirst();
                if (!row.get(1).equals("heartbeat")) {
                    rows.add(row.get(1) + " " + row.subList(2, row.size()));
                }
            }
            return rows;
        }
    }

    /// Runs some writes while node 2 is cut off, and lets a consumer pass them.
    ///
    /// @return what the consumer gets after the cut
    private static List<String> afterCut(Script script, Consumer consumer, Runnable writes) {
        try (var _ = script.faults.isolate(script.node(2))) {
            script.await(
                    "the conviction",
                    60,
                    () ->
                            !script.sees(script.node(0), script.node(2))
                                    && !script.sees(script.node(2), script.node(0)));
            writes.run();
            script.sleep(SECOND);
            var _ = consumer.poll();
        }
        awaitAudit(script);
        return consumer.poll();
    }

    private static void awaitAudit(Script script) {
        script.awaitAllUp();
        script.awaitReplay();
        script.sleep(5 * SECOND);
        script.await(
                "the audit",
                60,
                () ->
                        script.cluster.serving().stream()
                                .allMatch(node -> node.node().changeAudit().isCaughtUp()));
    }

    static List<KnownBug> bugs() {
        String audit = "replication/changefeed/audit/";
        return List.of(
                KnownBug.of(
                        "no change is noted as late",
                        0,
                        "",
                        audit + "ChangeIntake.java",
                        "each.isClassified || !isLate(each)",
                        "each.id.time() > 0"),
                KnownBug.of(
                        "a restart forgets the audit",
                        0,
                        "",
                        audit + "ChangeAudit.java",
                        "from != AuditCheckpoint.NONE",
                        "from == 0"));
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("bugs")
    void anInjectedOmissionIsFound(KnownBug bug) throws IOException {
        Directed.assertExposes(
                bug, "to contain exactly", getClass(), "theOnlyReplicaWithAChangeIsKilled");
    }

    @ParameterizedTest
    @CsvSource({"ONE, true", "ONE, false", "ANY, true"})
    void aWriteOfANodeThatWasCutOffIsDelivered(
            ConsistencyLevel level, boolean hasHints, Script script) {
        if (!hasHints) {
            script.disableHints();
        }
        script.start(3, TABLE);
        Consumer consumer = new Consumer(script, script.node(0), ONE);
        assertThat(
                        afterCut(
                                script,
                                consumer,
                                () -> script.execute(script.node(2), level, INSERT, 1, 1)))
                .containsExactly("insert [1, 1]");
    }

    @Test
    void aWriteThatOnlyAHintHadIsDelivered(Script script) {
        script.start(3, TABLE);
        script.topology.alter(1);
        int p =
                IntStream.iterate(0, key -> key + 1)
                        .filter(key -> !script.topology.replicas(key).contains(script.node(2)))
                        .findFirst()
                        .orElseThrow();
        Consumer consumer = new Consumer(script, script.node(0), QUORUM);
        script.post(script.node(2), "/v1/hints/pause");
        try (var _ = script.faults.drop(Verb.WRITE)) {
            script.execute(script.node(2), ANY, "INSERT INTO fed (p, c, v) VALUES (?, 1, 1)", p);
        }
        assertThat(consumer.poll()).isEmpty();
        script.post(script.node(2), "/v1/hints/resume");
        awaitAudit(script);
        assertThat(consumer.poll()).containsExactly("insert [1, 1]");
    }

    /// No hint is stored, and the replica has lost what it knew in memory.
    @Test
    void theOnlyReplicaWithAChangeIsKilled(Script script) {
        script.disableHints();
        script.start(3, TABLE);
        try (var _ = script.faults.drop(Verb.WRITE)) {
            script.execute(script.node(2), ONE, INSERT, 1, 1);
            script.node(2).hold();
            script.node(2).kill();
        }
        script.sleep(5 * SECOND);
        Consumer consumer = new Consumer(script, script.node(0), QUORUM);
        assertThat(consumer.poll()).isEmpty();
        script.node(2).release();
        script.startAll();
        awaitAudit(script);
        assertThat(consumer.poll()).containsExactly("insert [1, 1]");
    }

    @Test
    void aWriteThatAQuorumHasAcknowledgedComesOnce(Script script) {
        script.start(3, TABLE);
        Consumer consumer = new Consumer(script, script.node(2), QUORUM);
        script.post(script.node(0), "/v1/hints/pause");
        try (var _ =
                script.faults.drop(frame ->
                        frame.isRequest(Verb.WRITE) && frame.to().equals(script.node(2).host))) {
            script.execute(script.node(0), QUORUM, INSERT, 1, 1);
            script.sleep(3 * SECOND);
        }
        assertThat(consumer.poll()).containsExactly("insert [1, 1]");
        script.post(script.node(0), "/v1/hints/resume");
        awaitAudit(script);
        assertThat(consumer.poll()).isEmpty();
    }

    /// The first statement is late, and the second has a later timestamp.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    UPDATE fed SET v = 1 WHERE p = 0 AND c = 1 | UPDATE fed SET v = 2 WHERE p = 0 AND c = 1 | []
                    UPDATE fed SET v = 1 WHERE p = 0 AND c = 1 | DELETE FROM fed WHERE p = 0 | []
                    UPDATE fed SET v = 1 WHERE p = 0 AND c = 1 | UPDATE fed SET v = 2 WHERE p = 0 AND c = 2 | [update [1, 1, null, null, null]]
                    UPDATE fed SET v = 1, w = 1 WHERE p = 0 AND c = 1 | UPDATE fed SET w = 2 WHERE p = 0 AND c = 1 | [update [1, 1, null, null, null], update [1, null, 2, null, null]]
                    UPDATE fed SET s = 1 WHERE p = 0 | UPDATE fed SET s = 2 WHERE p = 0 | []
                    DELETE FROM fed WHERE p = 0 AND c = 1 | UPDATE fed SET v = 2 WHERE p = 0 AND c = 1 | [delete [1, null, null, null, null], update [1, 2, null, null, null]]
                    DELETE FROM fed WHERE p = 0 | UPDATE fed SET s = 2, v = 2 WHERE p = 0 AND c = 1 | [delete_partition [null, null, null, null, null], update [null, null, null, 2, null], update [1, 2, null, null, null]]
                    DELETE FROM fed WHERE p = 0 AND c < 5 | UPDATE fed SET v = 2 WHERE p = 0 AND c = 5 | [delete_range [null, null, null, null, null]]
                    UPDATE fed SET l = {1} WHERE p = 0 AND c = 1 | UPDATE fed SET l = l + {2} WHERE p = 0 AND c = 1 | [update [1, null, null, null, [1]], update [1, null, null, null, [2]]]
                    """)
    void aRowNeverGoesBack(String late, String later, String delivered, Script script) {
        script.start(3, TABLE);
        Consumer consumer = new Consumer(script, script.node(0), QUORUM, "c, v, w, s, l");
        Runnable writes =
                () -> {
                    script.execute(script.node(2), ONE, late);
                    script.sleep(SECOND);
                    script.execute(script.node(0), QUORUM, later);
                };
        assertThat(afterCut(script, consumer, writes)).hasToString(delivered);
    }

    @Test
    void thePostimageHasWhatTheCutOffNodeHadMissed(Script script) {
        script.start(3, TABLE.replace("true}", "true, 'postimage': true}"));
        Consumer consumer = new Consumer(script, script.node(0), QUORUM, "v, w");
        Runnable writes =
                () -> {
                    script.execute(
                            script.node(0), QUORUM, "UPDATE fed SET w = 2 WHERE p = 0 AND c = 1");
                    script.sleep(SECOND);
                    script.execute(
                            script.node(2), ONE, "UPDATE fed SET v = 1 WHERE p = 0 AND c = 1");
                };
        assertThat(afterCut(script, consumer, writes))
                .containsExactly("update [1, null]", "postimage [1, 2]");
    }

    @Test
    void eachDataCentreGetsTheWritesOfTheOtherOnce(Script script) {
        script.start(Map.of("dc1", 2, "dc2", 1), TABLE);
        Consumer first = new Consumer(script, script.node(0), LOCAL_QUORUM);
        Consumer second = new Consumer(script, script.node(2), LOCAL_QUORUM);
        Consumer both = new Consumer(script, script.node(0), EACH_QUORUM);
        Runnable writes =
                () -> {
                    script.execute(script.node(0), LOCAL_QUORUM, INSERT, 1, 1);
                    script.execute(script.node(0), LOCAL_QUORUM, INSERT + " IF NOT EXISTS", 2, 2);
                    script.execute(script.node(2), LOCAL_QUORUM, INSERT, 3, 3);
                    script.sleep(SECOND);
                    assertThat(second.poll()).containsExactly("insert [3, 3]");
                };
        assertThat(afterCut(script, first, writes)).containsExactly("insert [3, 3]");
        assertThat(second.poll()).containsExactlyInAnyOrder("insert [1, 1]", "insert [2, 2]");
        assertThat(both.poll())
                .containsExactlyInAnyOrder("insert [1, 1]", "insert [2, 2]", "insert [3, 3]");
        assertThat(script.execute(ALL, "SELECT c FROM fed")).hasSize(3);
    }
}
