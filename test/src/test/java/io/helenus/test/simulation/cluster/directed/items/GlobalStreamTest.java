package io.helenus.test.simulation.cluster.directed.items;

import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The streams and the expiry of a global table.
@Tag("ci")
@ExtendWith(Directed.class)
final class GlobalStreamTest {
    private static final String TRIMMED = "TrimmedDataAccessException";
    private static final String CHANGES = "SELECT operation(), position() FROM CHANGES OF items";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLateWriteFollowsTheCheckpoint(boolean hasHints, Script script) {
        if (!hasHints) {
            script.disableHints();
        }
        GlobalItems table = GlobalItems.startGlobal(script, 3);
        StreamConsumer one = new StreamConsumer(table, "dc1");
        StreamConsumer two = new StreamConsumer(table, "dc2");
        try (var _ = table.cut()) {
            long begun = script.world.now();
            table.put("dc1", "a/x", "1");
            table.put("dc1", "a/y", "1");
            table.put("dc1", "b/x", "1");
            table.put("dc1", "b/x", "2");
            table.put("dc2", "a/x", "2");
            table.put("dc1", "a/x", "3");
            assertThat(one.poll()).hasSize(5);
            assertThat(two.poll()).containsExactly("INSERT a/x 2");
            assertThat(script.world.now() - begun)
                    .as("the time before the cut is detected")
                    .isLessThan(SECOND / 2);
            script.sleep(20 * SECOND);
            table.put("dc2", "a/z", "1");
            assertThat(two.poll()).containsExactly("INSERT a/z 1");
        }
        table.awaitNoLag();

        assertThat(one.poll()).as("the late writes").containsExactly("INSERT a/z 1");
        assertThat(two.poll())
                .as("the late writes")
                .containsExactlyInAnyOrder(
                        "INSERT a/y 1", "INSERT b/x 1", "MODIFY b/x 2", "MODIFY a/x 3");
        assertThat(List.of(one.copy(), two.copy(), table.scan("dc1")))
                .containsOnly(table.scan("dc2"));
    }

    /// Each write has a higher value than all before it, so the values of an item must not fall in any stream.
    @Tag("extended")
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void streamsFollowTheTableThroughCutsAndCrashes(int regions, Script script) {
        script.settings.put("auto_repair_enabled", "true");
        script.settings.put("max_hint_window", "5s");
        Map<String, Integer> sizes =
                regions == 2 ? Map.of("dc1", 4, "dc2", 3) : Map.of("dc1", 3, "dc2", 1, "dc3", 1);
        GlobalItems table = GlobalItems.start(script, sizes);
        List<String> names = sizes.keySet().stream().sorted().toList();
        for (String name : names.subList(1, names.size())) {
            table.update("'ReplicaUpdates':[{'Create':{'RegionName':'%s'}}]".formatted(name));
        }
        List<StreamConsumer> consumers =
                names.stream().map(name -> new StreamConsumer(table, name)).toList();
        int value = 1000;
        for (int round = 0; round < 4; round++) {
            try (var _ = round % 2 == 0 ? table.cut() : null) {
                for (int i = 0; i < 30; i++) {
                    String key = script.chance.nextInt(3) + "/" + script.chance.nextInt(3);
                    String request =
                            script.chance.happens(0.2)
                                    ? GlobalItems.delete(key)
                                    : GlobalItems.put(key, "" + value++);
                    table.in(script.chance.pick(names)).call(request);
                    script.sleep(script.chance.spread(1_000_000, 3 * SECOND));
                    if (script.chance.happens(0.2)) {
                        script.chance.pick(consumers).tryPoll();
                    }
                }
            }
            script.sleep(script.chance.spread(1_000_000, 5 * SECOND));
            script.stop(script.chance.pick(table.nodes("dc1")));
            script.startAll();
        }
        table.awaitNoLag();

        for (StreamConsumer consumer : consumers) {
            consumer.poll();
            assertThat(names)
                    .allSatisfy(name -> assertThat(consumer.copy()).isEqualTo(table.scan(name)));
            consumer.events.stream()
                    .filter(event -> !event.value().isEmpty())
                    .collect(Collectors.groupingBy(StreamConsumer.Event::key))
                    .forEach((key, events) ->
                            assertThat(events).map(StreamConsumer.Event::value).as(key).isSorted());
        }
    }

    @Test
    void aWriteThatChangesNothingInItsRegionReplacesAConcurrentOne(Script script) {
        GlobalItems table = GlobalItems.startGlobal(script, 1);
        StreamConsumer one = new StreamConsumer(table, "dc1");
        table.put("dc2", "same/x", "1");
        table.put("dc2", "same/x", "1");
        table.in("dc2").call(GlobalItems.delete("never/x"));
        table.awaitNoLag();
        assertThat(one.poll()).containsExactly("INSERT same/x 1");
        try (var _ = table.cut()) {
            table.put("dc1", "same/x", "2");
            table.put("dc1", "new/x", "1");
            table.put("dc2", "same/x", "1");
            table.in("dc2").call(GlobalItems.delete("new/x"));
            assertThat(one.poll()).hasSize(2);
        }
        table.awaitNoLag();

        assertThat(one.poll()).containsExactlyInAnyOrder("MODIFY same/x 1", "REMOVE new/x");
        assertThat(table.scan("dc1")).isEqualTo(one.copy());
    }

    @Test
    void aWriteThatRepeatsARemoteOneDoesNotHideIt(Script script) {
        GlobalItems table = GlobalItems.startGlobal(script, 1);
        StreamConsumer one = new StreamConsumer(table, "dc1");
        table.put("dc1", "a/x", "1");
        table.awaitNoLag();
        try (var _ = script.faults.drop(Verb.RELAY_CHANGES)) {
            table.in("dc2").call(GlobalItems.delete("a/x"));
            table.put("dc2", "a/y", "1");
            script.sleep(SECOND);
            table.in("dc1").call(GlobalItems.delete("a/x"));
            table.put("dc1", "a/y", "1");
        }
        table.awaitNoLag();

        assertThat(one.poll()).containsExactly("INSERT a/x 1", "REMOVE a/x", "INSERT a/y 1");
    }

    @Test
    void eachRegionExpiresItemsAndSparesANewerWrite(Script script) {
        GlobalItems table = GlobalItems.startGlobal(script, 3);
        StreamConsumer one = new StreamConsumer(table, "dc1");
        StreamConsumer two = new StreamConsumer(table, "dc2");
        table.putExpiring("dc1", "a/early", "1", 1);
        table.putExpiring("dc1", "a/both", "1", 20);
        table.putExpiring("dc1", "a/extended", "1", 20);
        script.sleep(10 * SECOND);
        assertThat(List.of(one.poll().getLast(), two.poll().getLast()))
                .containsExactlyInAnyOrder("EXPIRE a/early", "REMOVE a/early");
        try (var _ = table.cut()) {
            table.putExpiring("dc1", "a/extended", "2", 1000);
            script.sleep(30 * SECOND);
            table.put("dc2", "a/other", "1");
            assertThat(one.poll()).containsExactly("MODIFY a/extended 2", "EXPIRE a/both");
            assertThat(two.poll())
                    .containsExactlyInAnyOrder(
                            "EXPIRE a/both", "EXPIRE a/extended", "INSERT a/other 1");
        }
        table.awaitNoLag();

        for (String region : List.of("dc1", "dc2")) {
            assertThat(table.scan(region))
                    .as("the items")
                    .isEqualTo(Map.of("a/extended", "2", "a/other", "1"));
            assertThat(table.scan(region, "'IndexName':'global'")).isEqualTo(table.scan(region));
        }
        assertThat(one.poll()).containsExactly("INSERT a/other 1");
        assertThat(two.poll()).containsExactly("MODIFY a/extended 2");
    }

    @Test
    void checkpointsSurviveBothChangesOfScopeInTheirRegion(Script script) {
        GlobalItems table = GlobalItems.start(script, Map.of("dc1", 3, "dc2", 3));
        table.in("dc1").storeEverywhere("items");
        StreamConsumer one = new StreamConsumer(table, "dc1");
        StreamConsumer two = new StreamConsumer(table, "dc2");
        table.put("dc1", "a/x", "1");
        assertThat(List.of(one.poll(), two.poll())).containsOnly(List.of("INSERT a/x 1"));
        List<SimulatedNode> behind = table.nodes("dc2").subList(0, 2);
        try (var _ =
                script.faults.drop(frame ->
                        frame.isRequest(Verb.WRITE)
                                && behind.stream()
                                        .anyMatch(node -> node.host.equals(frame.to())))) {
            table.put("dc1", "a/x", "2");
        }
        table.makeGlobal();
        assertThat(one.resumptions()).allMatch(request -> table.in("dc2").send(request).isOk());
        try (var _ = table.cut()) {
            table.put("dc1", "a/x", "3");
            assertThat(one.poll()).containsExactly("MODIFY a/x 2", "MODIFY a/x 3");
            assertThat(two.poll()).containsExactly("MODIFY a/x 2");
            assertThat(one.resumptions())
                    .map(request -> table.in("dc2").send(request).toString())
                    .anyMatch(text -> text.contains(TRIMMED));
            String iterator =
                    table.in("dc1").call(one.resumptions().getFirst()).string("ShardIterator");
            assertThat(
                            table.in("dc2")
                                    .send("GetRecords {'ShardIterator':'%s'}".formatted(iterator))
                                    .toString())
                    .contains("another region");
        }
        try (var _ = script.faults.drop(Verb.RELAY_CHANGES)) {
            table.update("'MultiRegionConsistency':'STRONG'");
            table.put("dc2", "b/x", "1");
        }
        table.awaitNoLag();

        assertThat(one.poll()).containsExactly("INSERT b/x 1");
        assertThat(two.poll()).containsExactlyInAnyOrder("MODIFY a/x 3", "INSERT b/x 1");
        List<Verb> sent = new ArrayList<>();
        script.faults.observe(frame -> sent.add(frame.verb()));
        script.sleep(5 * SECOND);
        assertThat(sent).doesNotContain(Verb.RELAY_CHANGES);
    }

    @Test
    void aCutBeyondTheRetentionIsAnErrorAndNoGap(Script script) {
        GlobalItems table = GlobalItems.startGlobal(script, 1);
        script.define(
                "ALTER TABLE items WITH cdc = {'enabled': true, 'preimage': true, 'ttl': 30}");
        StreamConsumer one = new StreamConsumer(table, "dc1");
        table.put("dc1", "a/x", "1");
        assertThat(one.poll()).hasSize(1);
        try (var _ = table.cut()) {
            table.put("dc2", "a/y", "1");
            script.sleep(100 * SECOND);
            assertThat(one.poll()).as("a quiet shard").isEmpty();
        }
        script.awaitAllUp();
        script.sleep(4 * SECOND);

        assertThat(one.tryPoll()).singleElement().asString().contains(TRIMMED);
        assertThat(new StreamConsumer(table, "dc1").poll()).isEmpty();
    }

    @Test
    void cqlReadsTheFeedOfItsRegion(Script script) {
        GlobalItems table = GlobalItems.startGlobal(script, 1);
        SimulatedNode one = table.nodes("dc1").getFirst();
        SimulatedNode two = table.nodes("dc2").getFirst();
        StreamConsumer stream = new StreamConsumer(table, "dc2");
        Object position;
        try (var _ = table.cut()) {
            table.put("dc1", "a/x", "1");
            script.execute(one, LOCAL_QUORUM, "DELETE FROM items WHERE pk = 'a'");
            position =
                    script.execute(two, QUORUM, CHANGES + " SINCE now() WITH HEARTBEAT")
                            .getFirst()
                            .getLast();
            assertThat(script.failure(one, QUORUM, CHANGES + " SINCE ?", position).message())
                    .contains("belongs to data centre dc2");
        }
        table.awaitNoLag();
        script.execute(one, QUORUM, "TRUNCATE items");
        table.awaitNoLag();

        assertThat(stream.poll()).containsExactly("INSERT a/x 1", "REMOVE a/x");
        assertThat(script.execute(two, QUORUM, CHANGES + " SINCE ?", position))
                .map(List::getFirst)
                .containsExactly("insert", "preimage", "delete_partition", "truncate", "load");
    }

    /// The horizon of a region is ahead of what other regions have in flight.
    @Test
    void aRegionalHorizonFailsNoWriteOfAnotherTable(Script script) {
        GlobalItems table = GlobalItems.startGlobal(script, 1);
        script.define("ALTER TABLE kv WITH cdc = {'enabled': true}");
        StreamConsumer two = new StreamConsumer(table, "dc2");
        script.faults.filter(frame -> frame.isRequest(Verb.WRITE) ? SECOND : MessageFilter.DELIVER);
        var write =
                script.fork(() ->
                        script.attempt(table.nodes("dc1").getFirst(), QUORUM, Script.INSERT, 0, 0));
        script.sleep(SECOND / 2);
        two.poll();
        script.await("the write has ended", 5, write::isDone);
        assertThat(write.resultNow().failure()).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theChangesOfAFormerRegionAreRelayedFromTheLocalCopy(
            boolean followsKeyspace, Script script) {
        GlobalItems table = GlobalItems.startGlobal(script, 1);
        if (followsKeyspace) {
            table.in("dc1").storeEverywhere("items");
        }
        StreamConsumer one = new StreamConsumer(table, "dc1");
        table.awaitNoLag();
        script.faults.drop(Verb.RELAY_CHANGES);
        table.put("dc2", "a/x", "1");
        script.sleep(2 * SECOND);
        assertThat(one.poll()).isEmpty();
        if (followsKeyspace) {
            script.define(
                    "ALTER KEYSPACE "
                            + SimulatedCluster.KEYSPACE
                            + SimulatedCluster.replicationClause(Map.of("dc1", 1)));
        } else {
            table.update("'ReplicaUpdates':[{'Delete':{'RegionName':'dc2'}}]");
        }
        table.awaitNoLag();

        assertThat(one.poll()).containsExactly("INSERT a/x 1");
    }

    @Test
    void twoRegionsRelayWithoutAMajorityOfAllReplicas(Script script) {
        GlobalItems table = GlobalItems.start(script, Map.of("dc1", 1, "dc2", 1, "dc3", 2));
        table.makeGlobal();
        StreamConsumer one = new StreamConsumer(table, "dc1");
        table.nodes("dc3").forEach(script::stop);
        table.put("dc2", "a/x", "1");
        script.sleep(5 * SECOND);

        assertThat(one.poll()).containsExactly("INSERT a/x 1");
    }

    @Test
    void aBacklogOfOnePartitionIsRelayedInTransactionsThatFitTheCommitLog(Script script) {
        GlobalItems table = GlobalItems.startGlobal(script, 1);
        StreamConsumer one = new StreamConsumer(table, "dc1");
        try (var _ = script.faults.drop(Verb.RELAY_CHANGES)) {
            for (int i = 0; i < 60; i++) {
                table.put("dc2", "a/x", "v".repeat(500) + i);
            }
        }
        script.sleep(10 * SECOND);

        assertThat(one.poll()).hasSize(60);
    }

    static Stream<KnownBug> bugs() {
        return Stream.of(
                KnownBug.of(
                        "a late write keeps the change time of its region",
                        0,
                        "dynamodb-stream",
                        "replication/changefeed/capture/FeedScope.java",
                        "? RegionTag.of(table.replicas().localDatacenter())",
                        "? RegionTag.NONE"),
                KnownBug.of(
                        "the relay logs a superseded write",
                        0,
                        "dynamodb-stream",
                        "replication/relay/RelayTransaction.java",
                        "&& change.rank() > last;",
                        ";"));
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("bugs")
    void anInjectedBugOfTheRelayIsFound(KnownBug bug) throws IOException {
        Directed.assertExposes(
                bug, "the late writes", getClass(), "aLateWriteFollowsTheCheckpoint", true);
    }

    @Tag("extended")
    @Test
    void anInjectedBugOfExpiryIsFound() throws IOException {
        KnownBug bug =
                KnownBug.of(
                        "expiry deletes with the present timestamp",
                        0,
                        "dynamodb-expiry",
                        "dynamodb/item/ItemExpiry.java",
                        "if (!isGlobal) {",
                        "if (true) {");
        Directed.assertExposes(
                bug, "the items", getClass(), "eachRegionExpiresItemsAndSparesANewerWrite");
    }
}
