package io.helenus.test.simulation.cluster.directed.replica;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.ScriptedFaults;
import io.helenus.test.simulation.machine.Host;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// One node is up but slow, and stays so. A second later, clients no longer notice it.
@ExtendWith(Directed.class)
final class SlowReplicaTest {
    private static final String INCREMENT = "UPDATE counts SET n = n + 1 WHERE p = ?";
    private static final String BATCH =
            "BEGIN BATCH INSERT INTO kv (k, v) VALUES (?, 1); INSERT INTO kv (k, v) VALUES (?, 1); APPLY BATCH";
    private static final long SPACING = 15 * MILLI;

    /// Above a few round trips and fsyncs, and below every fault.
    private static final long PROMPT_MILLIS = 40;

    private Script script;
    private int requests;
    private long graceNanos = SECOND;

    enum Fault {
        HUNG_DISK,
        SLOW_LINK,
        LOSSY_LINK,
        PAUSE
    }

    private record Timed(Response response, long millis) {}

    /// With the batch commit log, a disk whose fsync hangs completes no write.
    private void start(Script given, int nodes, String... schema) {
        script = given;
        script.settings.put("commitlog_sync", "batch");
        script.start(nodes, schema);
    }

    private ScriptedFaults.Fault inject(Fault fault, SimulatedNode node) {
        return switch (fault) {
            case HUNG_DISK -> script.faults.stallDisk(node);
            case SLOW_LINK ->
                    script.faults.filter(frame ->
                            frame.to().equals(node.host) ? 100 * MILLI : MessageFilter.DELIVER);
            case LOSSY_LINK -> // TCP retransmits
                    script.faults.filter(frame ->
                            frame.to().equals(node.host) && script.chance.happens(0.4)
                                    ? 200 * MILLI
                                    : MessageFilter.DELIVER);
            case PAUSE -> {
                node.process().pause(4 * SECOND);
                yield () -> script.sleep(4 * SECOND);
            }
        };
    }

    /// Only a node with a hung disk can still serve clients promptly.
    private List<SimulatedNode> coordinators(Fault fault, SimulatedNode slow) {
        return script.nodes().stream()
                .filter(node -> fault == Fault.HUNG_DISK || !node.equals(slow))
                .toList();
    }

    /// Starts numbered requests at a steady rate, and does not wait for them.
    private List<CompletableFuture<Timed>> send(long nanos, IntFunction<Response> request) {
        List<CompletableFuture<Timed>> sent = new ArrayList<>();
        for (long elapsed = 0; elapsed < nanos; elapsed += SPACING) {
            int number = requests++;
            sent.add(
                    script.fork(() -> {
                        long begin = script.world.now();
                        Response response = request.apply(number);
                        return new Timed(response, (script.world.now() - begin) / MILLI);
                    }));
            script.sleep(SPACING);
        }
        return sent;
    }

    private static List<Timed> join(List<CompletableFuture<Timed>> sent) {
        return sent.stream().map(CompletableFuture::join).toList();
    }

    private static <T> T pick(List<T> all, int number) {
        return all.get(number % all.size());
    }

    /// @return the requests after the grace period, which have all been prompt
    private List<Timed> assertUnnoticed(
            Fault fault, SimulatedNode slow, long millisMax, IntFunction<Response> request) {
        List<CompletableFuture<Timed>> early = new ArrayList<>(send(SECOND, request));
        List<Timed> later;
        try (var _ = inject(fault, slow)) {
            early.addAll(send(graceNanos, request));
            later = join(send(2 * SECOND, request));
        }
        assertThat(later).filteredOn(each -> !each.response.isOk()).isEmpty();
        assertThat(later).filteredOn(each -> each.millis > millisMax).isEmpty();
        assertThat(join(early)).filteredOn(each -> !each.response.isOk()).isEmpty();
        return later;
    }

    private List<String> notices(SimulatedNode node) {
        return script.notices(node);
    }

    /// Each read is of a row that the slow replica lacks, so it would have to repair that replica.
    @ParameterizedTest
    @EnumSource
    void reads(Fault fault, Script given) {
        start(given, 3);
        List<SimulatedNode> nodes = coordinators(fault, script.node(0));
        assertUnnoticed(
                fault,
                script.node(0),
                PROMPT_MILLIS,
                k -> {
                    script.execute(pick(nodes, k), QUORUM, Script.INSERT, k, k);
                    return script.attempt(pick(nodes, k + 1), QUORUM, Script.SELECT, k);
                });
    }

    private void assertCounted() {
        long sum = 0;
        for (List<Object> row : script.execute(ALL, "SELECT n FROM counts")) {
            sum += (Long) row.getFirst();
        }
        assertThat(sum).isEqualTo(requests);
    }

    @Test
    void aCoordinatorWithAHungDiskLeadsNoIncrements(Script given) {
        start(given, 3, Script.COUNTERS);
        assertUnnoticed(
                Fault.HUNG_DISK,
                script.node(0),
                PROMPT_MILLIS,
                n -> script.attempt(pick(script.nodes(), n), QUORUM, INCREMENT, n % 7));
        assertCounted();
    }

    /// The coordinator is no replica, and sends nothing but increments.
    @ParameterizedTest
    @EnumSource
    void aRemoteCounterLeaderIsReplaced(Fault fault, Script given) {
        start(given, 4, Script.COUNTERS);
        SimulatedNode coordinator = script.topology.nonReplica(0);
        List<Integer> keys =
                IntStream.range(0, 200)
                        .filter(key -> script.topology.nonReplica(key).equals(coordinator))
                        .boxed()
                        .toList();
        IntFunction<Response> increment =
                n -> script.attempt(coordinator, QUORUM, INCREMENT, pick(keys, n));
        List<Host> leaders = observe(Verb.COUNTER, coordinator);
        join(send(SPACING, increment));

        assertUnnoticed(fault, nodeOf(leaders.getFirst()), PROMPT_MILLIS, increment);
        assertCounted();
    }

    /// The recipients of a node's requests from now on.
    private List<Host> observe(Verb verb, SimulatedNode from) {
        List<Host> recipients = new ArrayList<>();
        script.faults.observe(frame -> {
            if (frame.isRequest(verb) && frame.from().equals(from.host)) {
                recipients.add(frame.to());
            }
        });
        return recipients;
    }

    private SimulatedNode nodeOf(Host host) {
        return script.nodes().stream().filter(node -> node.host.equals(host)).findAny().get();
    }

    @Test
    void aSlowLeaderIsUsedWhenNoOtherCanWrite(Script given) {
        start(given, 3, Script.COUNTERS);
        SimulatedNode slow = script.node(0);
        IntFunction<Response> increment = n -> script.attempt(slow, ONE, INCREMENT, n);
        join(send(SECOND, increment));
        List<CompletableFuture<Timed>> sent;
        try (var _ = inject(Fault.HUNG_DISK, slow)) {
            sent = send(SECOND, increment);
            assertThat(notices(slow)).singleElement().asString().contains(slow.address());
            script.sleep(100 * MILLI);
            try (var _ = script.faults.rejectWrites(script.node(1));
                    var _ = script.faults.rejectWrites(script.node(2))) {
                sent.addAll(send(SPACING, n -> script.attempt(slow, ONE, INCREMENT, n)));
                sent.addAll(send(SPACING, n -> script.attempt(script.node(1), ONE, INCREMENT, n)));
                script.sleep(100 * MILLI);
            }
        }
        assertThat(join(sent)).filteredOn(each -> !each.response.isOk()).isEmpty();
        script.sleep(SECOND);
        assertCounted();
    }

    @ParameterizedTest
    @CsvSource({"HUNG_DISK, 3", "SLOW_LINK, 3", "LOSSY_LINK, 3", "PAUSE, 3", "HUNG_DISK, 4"})
    void loggedBatches(Fault fault, int size, Script given) {
        start(given, size);
        List<SimulatedNode> nodes = coordinators(fault, script.node(0));
        assertUnnoticed(
                fault,
                script.node(0),
                PROMPT_MILLIS,
                k -> script.attempt(pick(nodes, k), QUORUM, BATCH, k, -k - 1));
        script.awaitReplay();
    }

    /// A round that begins with the slow acceptor turns to another after 20 ms, and an LWT has two rounds.
    @ParameterizedTest
    @EnumSource
    void lwts(Fault fault, Script given) {
        start(given, 3);
        List<Host> acceptors = observe(Verb.PAXOS, script.node(0));
        String insert = Script.INSERT + " IF NOT EXISTS";
        script.execute(script.node(0), QUORUM, insert, -1, -1);
        SimulatedNode slow = nodeOf(acceptors.getFirst());
        List<SimulatedNode> nodes = coordinators(fault, slow);

        List<Timed> later =
                assertUnnoticed(
                        fault,
                        slow,
                        PROMPT_MILLIS,
                        k -> script.attempt(pick(nodes, k), QUORUM, insert, k, k));
        assertThat(later.stream().filter(each -> each.millis >= 25).count())
                .isLessThan(later.size() / 10);
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"HUNG_DISK, off", "HUNG_DISK, full", "SLOW_LINK, full"})
    void anotherReplicaBecomesThePreferredProposer(Fault fault, String mode, Script given) {
        start(
                given,
                3,
                "CREATE TABLE hot (k int PRIMARY KEY, v int, l list<int>) WITH transactional_mode = '%s'"
                        .formatted(mode));
        IntFunction<String> append =
                "UPDATE hot SET l = l + [%d] WHERE k = 0 IF v != -1"::formatted;
        List<SimulatedNode> nodes = new ArrayList<>(script.nodes());
        IntFunction<Response> request =
                n -> script.attempt(pick(nodes, n), QUORUM, append.apply(n));
        IntFunction<Response> burst =
                n -> {
                    var others = IntStream.range(0, 2).mapToObj(_ -> requests++).toList();
                    var sent =
                            others.stream().map(i -> script.fork(() -> request.apply(i))).toList();
                    Response own = request.apply(n);
                    sent.forEach(each -> assertThat(each.join().failure()).isNull());
                    return own;
                };
        join(send(SECOND, burst));
        SimulatedNode preferred =
                nodes.stream()
                        .filter(node ->
                                node.node().transactions().statistics().count(Event.FORWARDED) == 0)
                        .findAny()
                        .orElseThrow();
        nodes.retainAll(coordinators(fault, preferred));

        if (fault == Fault.SLOW_LINK) {
            graceNanos =
                    2 * SECOND; // it contends until the statements that it has taken are resolved
        }
        assertUnnoticed(fault, preferred, 95, burst);
        List<?> stored =
                (List<?>) script.value(script.node(0), SERIAL, "SELECT l FROM hot WHERE k = 0");
        assertThat(stored).hasSize(requests).doesNotHaveDuplicates();
    }

    /// Every read needs another block, and the coordinator alone could serve it.
    @Test
    void readsAtOneLeaveASlowLocalDisk(Script given) {
        script = given;
        script.start(3, "CREATE TABLE blobs (k int PRIMARY KEY, b blob)");
        for (int k = 0; k < 280; k++) {
            script.execute(
                    ALL, "INSERT INTO blobs (k, b) VALUES (?, ?)", k, ByteBuffer.allocate(17_000));
        }
        script.postAll("/v1/flush");
        SimulatedNode slow = script.node(0);
        IntFunction<Response> read =
                k -> script.attempt(slow, ONE, "SELECT k FROM blobs WHERE k = ?", k);
        join(send(SECOND, read));
        script.sleep(6 * SECOND); // until speculative retry has a percentile

        slow.disk.setLatency(2 * SECOND);
        send(SECOND, read);
        assertThat(join(send(2 * SECOND, read)))
                .filteredOn(each -> each.millis > PROMPT_MILLIS || each.response.rows().size() != 1)
                .isEmpty();
        assertThat(notices(slow)).singleElement().asString().contains(slow.address(), "its reads");
    }

    @Test
    void localReadsAreNotMirroredToAnotherDataCentre(Script given) {
        script = given;
        script.start(Map.of("dc1", 2, "dc2", 2));
        SimulatedNode coordinator = firstIn("dc1");
        SimulatedNode slow = firstIn("dc2");
        try (var _ = inject(Fault.SLOW_LINK, slow)) {
            join(send(SECOND, k -> script.attempt(coordinator, ALL, Script.SELECT, k)));
            assertThat(notices(coordinator)).anyMatch(line -> line.contains("its reads"));

            List<Host> read = observe(Verb.READ, coordinator);
            join(send(SECOND, k -> script.attempt(coordinator, LOCAL_QUORUM, Script.SELECT, k)));
            assertThat(read).isNotEmpty().allMatch(host -> nodeOf(host).datacenter.equals("dc1"));
        }
    }

    private SimulatedNode firstIn(String datacenter) {
        return script.nodes().stream()
                .filter(node -> node.datacenter.equals(datacenter))
                .findFirst()
                .get();
    }

    @Test
    void aRecoveredReplicaIsTakenBackGradually(Script given) {
        start(given, 3, "ALTER TABLE kv WITH speculative_retry = 'NEVER'");
        SimulatedNode coordinator = script.node(0);
        List<Host> read = observe(Verb.READ, coordinator);
        script.execute(coordinator, QUORUM, Script.SELECT, 0);
        SimulatedNode slow = nodeOf(read.getFirst());
        IntFunction<Response> request =
                k -> {
                    script.execute(coordinator, QUORUM, Script.INSERT, k, k);
                    return script.attempt(coordinator, QUORUM, Script.SELECT, -1);
                };
        try (var _ = inject(Fault.HUNG_DISK, slow)) {
            join(send(SECOND, request));
            assertThat(notices(coordinator))
                    .singleElement()
                    .asString()
                    .startsWith("Replica %s is slow: its writes".formatted(slow.address()));
            assertThat(script.get(coordinator, "/v1/metrics").text())
                    .contains("helenus_replica_avoided_ratio", slow.address() + ":7000");
        }

        List<Long> percentages = new ArrayList<>();
        for (int period = 0; period < 6; period++) {
            read.clear();
            join(send(700 * MILLI, request));
            percentages.add(100 * read.stream().filter(slow.host::equals).count() / read.size());
        }
        assertThat(percentages).isSorted().startsWith(0L).endsWith(100L);
        assertThat(percentages).anyMatch(percent -> percent > 20 && percent < 80);
        assertThat(notices(coordinator)).isEmpty();
    }

    enum Healthy {
        DISTANT_DATA_CENTRES,
        ALL_LINKS_SLOW,
        ALL_DISKS_HUNG
    }

    @ParameterizedTest
    @EnumSource
    void equalReplicasAreNotAvoided(Healthy cluster, Script given) {
        script = given;
        script.settings.put("commitlog_sync", "batch");
        boolean isDistant = cluster == Healthy.DISTANT_DATA_CENTRES;
        script.start(isDistant ? Map.of("dc1", 3, "dc2", 2, "dc3", 1) : Map.of("dc1", 3));
        IntFunction<Response> request =
                k -> {
                    SimulatedNode node = pick(script.nodes(), k);
                    var write = script.send(node, QUORUM, BATCH, k, -k - 1);
                    script.execute(node, QUORUM, Script.SELECT, Integer.MAX_VALUE);
                    return write.join();
                };
        if (isDistant) {
            script.faults.filter(frame -> distance(nodeOf(frame.from()), nodeOf(frame.to())));
        }
        List<CompletableFuture<Timed>> sent = send(SECOND, request);
        switch (cluster) {
            case DISTANT_DATA_CENTRES -> {}
            case ALL_LINKS_SLOW ->
                    script.faults.filter(_ -> script.chance.nextLong(20 * MILLI, 100 * MILLI));
            case ALL_DISKS_HUNG -> {
                var stalls = script.nodes().stream().map(script.faults::stallDisk).toList();
                sent.addAll(send(400 * MILLI, request));
                stalls.forEach(ScriptedFaults.Fault::close);
            }
        }
        sent.addAll(send(2 * SECOND, request));

        assertThat(join(sent)).filteredOn(each -> !each.response.isOk()).isEmpty();
        for (SimulatedNode node : script.nodes()) {
            assertThat(
                            script.execute(
                                    node,
                                    ONE,
                                    "SELECT value FROM system_views.metrics WHERE name = 'helenus_replica_slowdowns_total'"))
                    .hasToString("[[0.0]]");
        }
    }

    private static long distance(SimulatedNode from, SimulatedNode to) {
        if (from.datacenter.equals(to.datacenter)) {
            return MessageFilter.DELIVER;
        }
        return from.datacenter.equals("dc3") || to.datacenter.equals("dc3")
                ? 140 * MILLI
                : 5 * MILLI;
    }
}
