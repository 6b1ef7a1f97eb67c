package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;
import static io.helenus.test.simulation.data.Operator.Script.process;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.maintenance.repair.RepairSettings;
import io.helenus.engine.storage.TableStore;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.BatchClients;
import io.helenus.test.simulation.data.BugInjector;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.InjectedBug;
import io.helenus.test.simulation.data.Operator.Script;
import io.helenus.test.simulation.data.Query;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Token ranges move between simulated nodes as SSTables.
final class StreamingTest {
    private static final int ROWS = 1_000;
    private static final int FEW_ROWS = 60;
    private static final double OVERHEAD_MAX = 1.2;

    static TableStore table(DataNode node) {
        return process(node).storage().engine().tables().stream()
                .filter(table -> table.name().table().equals("halves"))
                .findFirst()
                .orElseThrow();
    }

    private static long diskBytes(DataNode node) {
        return table(node).sstables().stream().mapToLong(file -> file.file().bytes()).sum();
    }

    private static long diskRows(DataNode node) {
        return table(node).sstables().stream()
                .mapToLong(file -> file.reader().metadata().rows())
                .sum();
    }

    private static IntStream ownedBy(DataCluster cluster, DataNode node, int rows) {
        return IntStream.range(0, rows).filter(k -> cluster.replicas(k).contains(node));
    }

    /// Counts the bytes of blocks, rows and digests on some links from now on.
    private static AtomicLong countBytes(
            DataCluster cluster, BiPredicate<DataNode, DataNode> link) {
        List<Verb> verbs = List.of(Verb.STREAM_READ, Verb.READ, Verb.READ_DIGEST, Verb.WRITE);
        AtomicLong bytes = new AtomicLong();
        cluster.observe((from, to, message) -> {
            if (verbs.contains(message.verb())
                    && (message.verb() == Verb.WRITE) == (message.kind() == Message.Kind.REQUEST)
                    && link.test(from, to)) {
                bytes.addAndGet(message.payloadBytes());
            }
        });
        return bytes;
    }

    private static void assertReplicasAreComplete(Script script, int rows) {
        for (DataNode node : script.cluster.nodes) {
            assertThat(ownedBy(script.cluster, node, rows).filter(k -> !script.finds(node, ONE, k)))
                    .as("rows that %s lacks", node)
                    .isEmpty();
        }
    }

    @Test
    void aBootstrapReceivesEachRowOnceAndTheOldReplicasCleanUp() {
        Script script = new Script(1, 4);
        script.insert(script.node(0), ALL, ROWS);
        AtomicLong sent = countBytes(script.cluster, (_, _) -> true);

        DataNode joined = script.beginBootstrap();
        script.awaitMovement();

        assertThat(table(joined).memtablePartitions()).isZero();
        assertThat(diskRows(joined)).isEqualTo(ownedBy(script.cluster, joined, ROWS).count());
        assertThat(sent.get()).isLessThan((long) (OVERHEAD_MAX * diskBytes(joined)));

        script.cluster.nodes.forEach(node -> node.kill(true)); // before any has cleaned up
        script.startAll();
        script.cluster.simulation.runFor(15 * SECOND);

        for (DataNode node : script.cluster.nodes) {
            assertThat(diskRows(node) + table(node).memtablePartitions())
                    .as("rows on %s", node)
                    .isEqualTo(ownedBy(script.cluster, node, ROWS).count());
        }
    }

    @Tag("ci")
    @Test
    void aRestartedBootstrapDoesNotFetchAgainWhatItHas() {
        int rows = 6 * ROWS; // a range needs several blocks to be recognised
        Script script = new Script(1, 3);
        script.beginAlter(4);
        script.awaitMovement();
        script.insert(script.node(0), QUORUM, rows);
        DataNode joining = script.beginBootstrap();
        assertThat(script.cluster.simulation.runUntil(() -> diskRows(joining) > 0, 60 * SECOND))
                .isTrue();
        long before = diskBytes(joining);
        joining.kill(true);
        AtomicLong sent = countBytes(script.cluster, (_, to) -> to == joining);

        joining.start();
        script.awaitMovement();

        assertThat(script.client.read(joining, Query.of(ONE, "SELECT count(*) FROM halves")))
                .hasToString("[[%d]]".formatted(rows));
        assertThat(sent.get()).isLessThan(diskBytes(joining) - before / 2);
    }

    @Tag("ci")
    @Test
    void aNewDatacenterReceivesEachRangeOverTheLinkOnce() {
        DataCluster cluster =
                Stream.iterate(1L, seed -> seed + 1)
                        .map(seed ->
                                new DataCluster(
                                        new Simulation(seed, false),
                                        SyncMode.PERIODIC,
                                        List.of(BatchClients.TABLE)))
                        .filter(made -> made.hasTwoDatacenters() && made.nodes.size() == 4)
                        .findFirst()
                        .orElseThrow();
        Script script = new Script(cluster);
        DataNode old = script.node(0);
        script.beginAlter(1);
        script.awaitMovement();
        script.insert(old, ALL, ROWS);
        AtomicLong across = countBytes(cluster, (from, to) -> from == old || to == old);

        cluster.schema.apply(
                "ALTER KEYSPACE k WITH replication = {'class': 'NetworkTopologyStrategy', 'dc0': 1, 'dc1': 3}");
        script.awaitMovement();

        assertThat(across.get()).isLessThan((long) (OVERHEAD_MAX * diskBytes(old)));
        assertReplicasAreComplete(script, ROWS);
    }

    @Test
    void aJoinWithTooLittleDiskSpaceWaitsAndSaysWhy() {
        Script script = new Script(1, 3);
        script.insert(script.node(0), ALL, ROWS);
        DataNode joining = script.beginBootstrap();
        joining.disk.setUsableBytes(1_000);

        script.cluster.simulation.runFor(60 * SECOND);

        assertThat(process(joining).waiting()).contains("Not enough disk space for streaming");
        assertThat(joining.isServing()).isFalse();
        assertThat(table(joining).sstables()).isEmpty();
        script.insert(script.node(0), QUORUM, FEW_ROWS);

        joining.disk.setUsableBytes(Long.MAX_VALUE);
        script.awaitMovement();

        assertReplicasAreComplete(script, ROWS);
    }

    @Test
    void aSourceThatCannotFlushStillHandsItsRangesOver() {
        Script script = new Script(1, 3);
        script.insert(script.node(0), ALL, FEW_ROWS);
        script.cluster.nodes.forEach(node -> node.disk.setFull(true));

        script.beginBootstrap();
        script.awaitMovement();

        assertReplicasAreComplete(script, FEW_ROWS);
    }

    @Test
    void olderPeersStreamRows() {
        Script script = new Script(1, 4);
        for (DataNode node : script.cluster.nodes.subList(0, 3)) {
            node.kill(false);
            node.messagingVersion = MessagingVersion.V3;
        }
        script.startAll();
        script.insert(script.node(0), ALL, FEW_ROWS);

        DataNode joined = script.beginBootstrap();
        script.awaitMovement();
        assertThat(table(joined).memtablePartitions()).isPositive();
        script.beginAlter(4);
        script.awaitMovement();

        assertReplicasAreComplete(script, FEW_ROWS);
    }

    @Test
    void aTruncationDuringATransferIsNotUndone() {
        new TruncatedMeanwhile().accept(1);
        new TruncatedMeanwhile().accept(2);
    }

    @Test
    void aNewReplicaHasWhatAnyQuorumHad() {
        new StaleSource().accept(1);
    }

    @Test
    void merkleTreesFindWhatTheSourceOfTheFilesLacks() {
        Script script = new Script(1, 4);
        script.cluster.enableRepair(new RepairSettings(false, 0, Duration.ofDays(1), 0));
        script.cluster.nodes.forEach(node -> node.kill(false));
        script.startAll();
        StaleSource.writeWithEachNodeDown(script);
        for (int k = FEW_ROWS; k < ROWS; k++) {
            script.client.read(Query.of(ALL, "INSERT INTO halves (k, v) VALUES (?, 0)", k));
        }
        script.flushAll();
        script.cluster.nodes.forEach(
                node -> process(node).transfers().compareWith(process(node).repair()::pull));
        Set<Verb> verbs = EnumSet.noneOf(Verb.class);
        script.cluster.observe((_, _, message) -> verbs.add(message.verb()));

        StaleSource.removeAndCheck(script);

        assertThat(verbs).contains(Verb.STREAM_READ, Verb.REPAIR).doesNotContain(Verb.WRITE);
        assertThat(
                        script.cluster.nodes.stream()
                                .mapToLong(node -> table(node).memtablePartitions())
                                .sum())
                .as("rows that were not streamed as files")
                .isLessThan(FEW_ROWS);
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("bugs")
    void anInjectedBugIsFound(
            InjectedBug bug, Class<? extends LongConsumer> scenario, long seed, String failure) {
        assertThatThrownBy(() -> BugInjector.run(bug, scenario, seed))
                .hasMessageContaining(failure);
    }

    static Stream<Arguments> bugs() {
        return Stream.of(
                Arguments.of(
                        InjectedBug.STREAM_OUTLIVES_TRUNCATION,
                        TruncatedMeanwhile.class,
                        1,
                        "truncated rows"),
                Arguments.of(
                        InjectedBug.SOURCE_NOT_TRUNCATED_YET,
                        TruncatedMeanwhile.class,
                        2,
                        "truncated rows"),
                Arguments.of(InjectedBug.ONE_SOURCE_ONLY, StaleSource.class, 1, "lacks"),
                Arguments.of(InjectedBug.SOURCE_DOES_NOT_FLUSH, StaleSource.class, 1, "lacks"));
    }

    /// With an odd seed all nodes truncate while blocks are under way. With an even one the joining node truncates
    /// before it requests any, and the others 3 s later.
    public static final class TruncatedMeanwhile implements LongConsumer {
        @Override
        public void accept(long seed) {
            Script script = new Script(seed, 3);
            Simulation simulation = script.cluster.simulation;
            script.insert(script.node(0), ALL, FEW_ROWS);
            DataNode joining = script.beginBootstrap();
            Verb moment = seed % 2 == 1 ? Verb.STREAM_READ : Verb.STREAM_PREPARE;
            AtomicLong seen = new AtomicLong();
            script.cluster.observe(
                    (_, _, message) -> seen.addAndGet(message.verb() == moment ? 1 : 0));
            assertThat(simulation.runUntil(() -> seen.get() > 0, 60 * SECOND)).isTrue();

            List<DataNode> sources = script.cluster.nodes.subList(0, 3);
            sources.forEach(node -> node.pause(100 * MILLI));
            var _ = table(joining).truncate();
            simulation.runFor(moment == Verb.STREAM_READ ? 0 : 3 * SECOND);
            sources.forEach(node -> {
                var _ = table(node).truncate();
            });
            script.awaitMovement();

            assertThat(script.client.read(Query.of(ALL, "SELECT k FROM halves")).rows())
                    .as("truncated rows")
                    .isEmpty();
        }
    }

    /// A node is removed after each of the others has missed a third of the writes at QUORUM.
    public static final class StaleSource implements LongConsumer {
        @Override
        public void accept(long seed) {
            Script script = new Script(seed, 4);
            writeWithEachNodeDown(script);
            removeAndCheck(script);
        }

        static void writeWithEachNodeDown(Script script) {
            DataNode removed = script.node(3);
            for (int i = 0; i < 3; i++) {
                script.disableHints();
                script.stop(script.node(i));
                for (int k = i; k < FEW_ROWS; k += 3) {
                    script.client.read(
                            removed,
                            Query.of(QUORUM, "INSERT INTO halves (k, v) VALUES (?, 0)", k));
                }
                script.startAll();
            }
        }

        static void removeAndCheck(Script script) {
            List<List<DataNode>> before =
                    IntStream.range(0, FEW_ROWS).mapToObj(script.cluster::replicas).toList();

            script.beginRemovenode(script.node(3));
            script.awaitMovement();

            for (DataNode node : script.cluster.nodes) {
                assertThat(
                                ownedBy(script.cluster, node, FEW_ROWS)
                                        .filter(k -> !before.get(k).contains(node))
                                        .filter(k -> !script.finds(node, ONE, k)))
                        .as("new rows that %s lacks", node)
                        .isEmpty();
            }
        }
    }
}
