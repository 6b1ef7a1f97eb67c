package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.storage.TableStore;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.Host;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Token ranges move between nodes as SSTables.
@ExtendWith(Directed.class)
final class StreamingTest {
    private static final int ROWS = 1_000;
    private static final int FEW_ROWS = 60;
    private static final double OVERHEAD_MAX = 1.2;
    private static final long RESERVED_BYTES = 50 << 20;

    private Script script;

    private void start(Script script, int nodes, int rows) {
        this.script = script;
        script.start(nodes);
        script.insert(script.node(0), ALL, rows);
    }

    private TableStore table(SimulatedNode node) {
        return script.table(node, "kv");
    }

    private long diskBytes(SimulatedNode node) {
        return table(node).sstables().stream().mapToLong(file -> file.file().bytes()).sum();
    }

    private long diskRows(SimulatedNode node) {
        return table(node).sstables().stream()
                .mapToLong(file -> file.reader().metadata().rows())
                .sum();
    }

    private IntStream ownedBy(SimulatedNode node, int rows) {
        return IntStream.range(0, rows).filter(k -> script.topology.replicas(k).contains(node));
    }

    private SimulatedNode bootstrap() {
        SimulatedNode node = script.topology.beginBootstrap();
        script.topology.awaitMovement();
        return node;
    }

    /// Counts the bytes of blocks, rows and digests on some links from now on.
    private AtomicLong countBytes(BiPredicate<Host, Host> links) {
        AtomicLong bytes = new AtomicLong();
        script.faults.observe(frame -> {
            boolean hasData =
                    frame.isRequest(Verb.WRITE)
                            || frame.isResponseTo(Verb.STREAM_READ, Verb.READ, Verb.READ_DIGEST);
            if (hasData && links.test(frame.from(), frame.to())) {
                bytes.addAndGet(frame.payloadBytes());
            }
        });
        return bytes;
    }

    private void assertReplicasAreComplete(int rows) {
        for (SimulatedNode node : script.nodes()) {
            assertThat(ownedBy(node, rows).filter(k -> !script.finds(node, ONE, k)))
                    .as("rows that %s lacks", node)
                    .isEmpty();
        }
    }

    @Test
    void aBootstrapReceivesEachRowOnceAndTheOldReplicasCleanUp(Script script) {
        start(script, 4, ROWS);
        AtomicLong sent = countBytes((_, _) -> true);
        SimulatedNode joined = bootstrap();
        assertThat(table(joined).memtablePartitions()).isZero();
        assertThat(diskRows(joined)).isEqualTo(ownedBy(joined, ROWS).count());
        assertThat(sent.get()).isLessThan((long) (OVERHEAD_MAX * diskBytes(joined)));

        script.nodes().forEach(SimulatedNode::losePower); // before any has cleaned up
        script.startAll();
        script.sleep(15 * SECOND);
        for (SimulatedNode node : script.nodes()) {
            assertThat(diskRows(node) + table(node).memtablePartitions())
                    .as("rows on %s", node)
                    .isEqualTo(ownedBy(node, ROWS).count());
        }
    }

    @Tag("ci")
    @Test
    void aRestartedBootstrapDoesNotStreamAgainWhatItHas(Script script) {
        int rows = 6 * ROWS; // a range needs several blocks to be recognised
        start(script, 3, rows);
        SimulatedNode joining = script.topology.beginBootstrap();
        List<Host> sources = new ArrayList<>();
        AtomicLong sent = countBytes((_, to) -> to.equals(joining.host));
        try (var _ =
                script.faults.drop(frame ->
                        frame.isRequest(Verb.STREAM_READ)
                                && sources.add(frame.to())
                                && !frame.to().equals(sources.getFirst()))) {
            script.await("one source streams", 60, () -> !sources.isEmpty());
            script.sleep(2 * SECOND);
            assertThat(joining.isServing()).isFalse();
            joining.losePower();
        }
        long before = sent.getAndSet(0);
        joining.start();
        script.topology.awaitMovement();

        assertThat(before).isGreaterThan(diskBytes(joining) / 10);
        assertThat(sent.get()).isLessThan(diskBytes(joining) - before / 2);
        assertThat(script.value(joining, ONE, "SELECT count(*) FROM kv")).isEqualTo((long) rows);
    }

    @Tag("ci")
    @Test
    void aNewDatacenterReceivesEachRangeOverTheLinkOnce(Script script) {
        start(script, 1, ROWS);
        SimulatedNode old = script.node(0);
        for (int i = 0; i < 3; i++) {
            script.cluster.add("dc2").start();
            script.topology.awaitMovement();
        }
        script.awaitAllUp();
        AtomicLong across = countBytes((from, to) -> from.equals(old.host) || to.equals(old.host));
        script.define(
                "ALTER KEYSPACE ks WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1, 'dc2': 3}");
        script.topology.awaitMovement();

        assertThat(across.get()).isLessThan((long) (OVERHEAD_MAX * diskBytes(old)));
        assertReplicasAreComplete(ROWS);
    }

    @Test
    void aBootstrapWithTooLittleDiskSpaceWaitsAndSaysWhy(Script script) {
        start(script, 3, ROWS);
        SimulatedNode joining = script.topology.beginBootstrap();
        joining.disk.setUsableBytes(RESERVED_BYTES + 1_000);
        AtomicLong sent = new AtomicLong();
        script.faults.observe(frame -> sent.addAndGet(frame.isRequest(Verb.STREAM_READ) ? 1 : 0));
        script.sleep(60 * SECOND);
        assertThat(script.get(joining, "/v1/streams").text())
                .contains("Not enough disk space for streaming");
        assertThat(joining.isServing()).isFalse();
        assertThat(sent).hasValue(0);
        script.insert(script.node(0), QUORUM, FEW_ROWS);

        joining.disk.setUsableBytes(10 * RESERVED_BYTES);
        script.topology.awaitMovement();
        assertReplicasAreComplete(ROWS);
    }

    @Test
    void aSourceThatCannotFlushStillHandsItsRangesOver(Script script) {
        start(script, 3, FEW_ROWS);
        script.nodes().forEach(node -> node.disk.setFullBelow(table(node).directory()));

        assertThat(table(bootstrap()).memtablePartitions()).isPositive();
        assertReplicasAreComplete(FEW_ROWS);
    }

    @Test
    void aBootstrapWaitsForANodeThatCannotWriteItsMetadata(Script script) {
        start(script, 3, FEW_ROWS);
        try (var _ = script.faults.fillDisk(script.node(2))) {
            SimulatedNode joining = script.topology.beginBootstrap();
            script.sleep(30 * SECOND);
            assertThat(joining.isServing()).isFalse();
        }
        script.topology.awaitMovement();
        assertReplicasAreComplete(FEW_ROWS);
    }

    /// Returns the recipient of the first response to a verb, while that response is in transit.
    private SimulatedNode streamUntil(Script script, Verb verb) {
        start(script, 2, 0);
        script.topology.alter(1);
        script.insert(script.node(0), ALL, FEW_ROWS);
        CompletableFuture<Host> receiver = new CompletableFuture<>();
        script.faults.filter(frame ->
                frame.isResponseTo(verb) && receiver.complete(frame.to())
                        ? SECOND
                        : MessageFilter.DELIVER);
        script.topology.beginAlter(2);
        return script.cluster.nodeOf(receiver.join());
    }

    /// As in a cluster with older nodes, where `TRUNCATE` is a request to each replica and no metadata change.
    private void truncateLocally(SimulatedNode node) {
        script.inside(node, () -> table(node).truncate().join());
    }

    private void assertEndsEmpty() {
        script.topology.awaitMovement();
        assertThat(script.execute(ALL, "SELECT k FROM kv")).as("truncated rows").isEmpty();
    }

    @Test
    void blocksInTransitDoNotUndoATruncation(Script script) {
        streamUntil(script, Verb.STREAM_READ);
        script.execute(ALL, "TRUNCATE kv");
        assertEndsEmpty();
    }

    @Test
    void blocksInTransitDoNotUndoALocalTruncation(Script script) {
        streamUntil(script, Verb.STREAM_READ);
        script.nodes().forEach(this::truncateLocally);
        assertEndsEmpty();
    }

    @Test
    void aNewReplicaHasWhatAnyQuorumHad(Script script) {
        startWithStaleReplicas(script);
        removeLastNodeAndCheck();
    }

    @Test
    void merkleTreesFindWhatTheSourceOfTheFilesLacks(Script script) {
        startWithStaleReplicas(script);
        for (int k = FEW_ROWS; k < ROWS; k++) {
            script.execute(ALL, Script.INSERT, k, k);
        }
        script.postAll("/v1/flush");
        Set<Verb> verbs = EnumSet.noneOf(Verb.class);
        script.faults.observe(frame -> verbs.add(frame.verb()));
        removeLastNodeAndCheck();

        assertThat(verbs).contains(Verb.STREAM_READ, Verb.REPAIR).doesNotContain(Verb.WRITE);
        assertThat(
                        script.nodes().stream()
                                .mapToLong(node -> table(node).memtablePartitions())
                                .sum())
                .as("rows that were not streamed as files")
                .isLessThan(FEW_ROWS);
    }

    @Test
    void aLostComparisonIsRepeatedInsteadOfReadingAllRows(Script script) {
        startWithStaleReplicas(script);
        script.postAll("/v1/flush");
        UUID id = table(script.node(0)).name().id();
        Set<Verb> verbs = EnumSet.noneOf(Verb.class);
        script.faults.observe(frame -> {
            if (names(frame.bytes(), id)) {
                verbs.add(frame.verb());
            }
        });
        try (var _ = script.faults.drop(Verb.REPAIR)) {
            var _ = script.topology.beginRemovenode(script.node(3));
            script.await("files are streamed", 60, () -> verbs.contains(Verb.STREAM_OPEN));
            script.sleep(5 * SECOND);
        }
        script.topology.awaitMovement();

        assertThat(verbs).contains(Verb.REPAIR).doesNotContain(Verb.READ_DIGEST);
    }

    private static boolean names(ByteBuffer message, UUID table) {
        return IntStream.rangeClosed(message.position(), message.limit() - Long.BYTES)
                .anyMatch(at -> message.getLong(at) == table.getLeastSignificantBits());
    }

    @Test
    void aNewReplicaGetsTheWritesSinceTheLastRepairFromAllSources(Script script) {
        script.disableHints();
        start(script, 4, ROWS);
        script.postAll("/v1/flush");
        script.postAll("/v1/repair");
        for (int k = -FEW_ROWS; k < 0; k++) {
            try (var _ = script.faults.isolate(script.node(-k % 3))) {
                script.execute(script.node(3), QUORUM, Script.INSERT, k, k);
            }
        }
        var before = IntStream.range(-FEW_ROWS, ROWS).mapToObj(script.topology::replicas).toList();

        assertThat(script.topology.beginRemovenode(script.node(3)).join().error()).isNull();
        script.topology.awaitMovement();

        for (SimulatedNode node : script.nodes()) {
            assertThat(
                            IntStream.range(-FEW_ROWS, ROWS)
                                    .filter(k ->
                                            !before.get(k + FEW_ROWS).contains(node)
                                                    && !script.stores(node, k)))
                    .as("new rows that %s lacks", node)
                    .isEmpty();
        }
    }

    /// Each node but the last misses a third of the writes.
    private void startWithStaleReplicas(Script script) {
        script.disableHints();
        start(script, 4, 0);
        for (int k = 0; k < FEW_ROWS; k++) {
            try (var _ = script.faults.isolate(script.node(k % 3))) {
                script.execute(script.node(3), QUORUM, Script.INSERT, k, k);
            }
        }
    }

    private void removeLastNodeAndCheck() {
        var before = IntStream.range(0, FEW_ROWS).mapToObj(script.topology::replicas).toList();
        assertThat(script.topology.beginRemovenode(script.node(3)).join().error()).isNull();
        script.topology.awaitMovement();
        for (SimulatedNode node : script.nodes()) {
            assertThat(
                            ownedBy(node, FEW_ROWS)
                                    .filter(k ->
                                            !before.get(k).contains(node)
                                                    && !script.finds(node, ONE, k)))
                    .as("new rows that %s lacks", node)
                    .isEmpty();
        }
    }

    @Tag("ci")
    @Test
    void injectedBugsAreFound() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "writes since the last repair are not compared",
                        0,
                        "",
                        "maintenance/repair/merkle/UnverifiedKeys.java",
                        "SegmentRepair.addChanged(in, changed);",
                        ";"),
                "lacks",
                getClass(),
                "aNewReplicaGetsTheWritesSinceTheLastRepairFromAllSources");
        Directed.assertExposes(
                KnownBug.of(
                        "a lost comparison is not repeated",
                        0,
                        "",
                        "maintenance/streaming/RowComparison.java",
                        "waited >= RETRY_NANOS",
                        "waited >= 0"),
                "READ_DIGEST",
                getClass(),
                "aLostComparisonIsRepeatedInsteadOfReadingAllRows");
        Directed.assertExposes(
                KnownBug.of(
                        "streamed files outlive a truncation",
                        0,
                        "",
                        "maintenance/streaming/IncomingSSTables.java",
                        "table.engine().nanoTime() - startNanos",
                        "-1"),
                "truncated rows",
                getClass(),
                "blocksInTransitDoNotUndoALocalTruncation");
        Directed.assertExposes(
                KnownBug.of(
                        "streamed files are not compared with further sources",
                        0,
                        "",
                        "maintenance/streaming/TableFetch.java",
                        "sources.remove(source);",
                        "sources.clear();"),
                "lacks",
                getClass(),
                "aNewReplicaHasWhatAnyQuorumHad");
        Directed.assertExposes(
                KnownBug.of(
                        "a source streams without its memtable",
                        0,
                        "",
                        "maintenance/streaming/SSTableSender.java",
                        "BlockingWaiter.failureOf(table.flush())",
                        "null"),
                "lacks",
                getClass(),
                "aNewReplicaHasWhatAnyQuorumHad");
    }
}
