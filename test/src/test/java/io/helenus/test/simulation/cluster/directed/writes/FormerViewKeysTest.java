package io.helenus.test.simulation.cluster.directed.writes;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.storage.SSTable;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.CleanupBugs;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A view drops the values under a row's former keys without a grace period, and a row that returns to such a key is complete.
@ExtendWith(Directed.class)
final class FormerViewKeysTest {
    private static final String BASE =
            "CREATE TABLE base (k int PRIMARY KEY, g int, x int, y blob, m map<int, int>)";
    private static final String BY_G =
            "CREATE MATERIALIZED VIEW by_g AS SELECT * FROM base WHERE g IS NOT NULL AND k IS NOT NULL PRIMARY KEY (g, k)";
    private static final String ITEMS = "CREATE TABLE items (k int PRIMARY KEY, item text)";
    private static final String BY_ITEM =
            "CREATE MATERIALIZED VIEW by_item AS SELECT k, item_key(item, 'g', 'N', 9) AS g, item_projection(item) AS item"
                    + " FROM items WHERE k IS NOT NULL PRIMARY KEY (g, k)";
    private static final String SET_G = "UPDATE base SET g = ? WHERE k = ?";
    private static final int GROUPS = 3;
    private static final int KEYS = 12;

    /// A base row's key `k` under the view key `g`.
    private record ViewKey(String view, int g, int k) {}

    private static List<SSTable> files(Script script, SimulatedNode node, String table) {
        return script.table(node, table).sstables().stream()
                .sorted(Comparator.comparingLong(SSTable::generation))
                .toList();
    }

    private static void compact(Script script, SimulatedNode node, List<SSTable> files) {
        List<String> paths = files.stream().map(file -> file.path().toString()).toList();
        script.post(node, "/v1/compact/files", Json.object().putTexts("files", paths));
    }

    private static Json.Members statistics(Script script, SimulatedNode node) {
        return script.get(node, "/v1/tables?names=ks.by_g")
                .objects("keyspaces")
                .getFirst()
                .objects("tables")
                .getFirst();
    }

    private static void repair(Script script, String... tables) {
        for (SimulatedNode node : script.nodes()) {
            Json.Members parameters =
                    Json.object().put("keyspace", "ks").putTexts("tables", List.of(tables));
            script.post(node, "/v1/repair", parameters);
        }
    }

    @Test
    @Tag("ci")
    void formerValuesCountAsDeadAndAreSweptButNotRepaired(Script script) {
        int rows = 20;
        int bytes = 20_000;
        script.start(2, BASE, BY_G);
        script.postAll("/v1/autocompaction/disable");
        byte[] value = new byte[bytes];
        for (int g = 0; g < 5; g++) {
            for (int k = 0; k < rows; k++) {
                if (g == 0) {
                    script.chance.nextBytes(value);
                    String hex = HexFormat.of().formatHex(value);
                    script.execute(ALL, "UPDATE base SET y = 0x" + hex + " WHERE k = " + k);
                }
                script.execute(ALL, SET_G, g, k);
            }
            script.postAll("/v1/flush"); // so each tombstone is in another SSTable than its values
        }
        SimulatedNode node = script.node(0);
        long live = (long) rows * bytes;
        script.await(
                "four of the five copies count as dead",
                120,
                () -> statistics(script, node).whole("dead_data_estimate") > 3.5 * live);
        assertThat(statistics(script, node).whole("live_data_estimate"))
                .isBetween(live * 3 / 4, live * 5 / 4);

        script.post(node, "/v1/autocompaction/enable");
        script.await(
                "the dead copies are gone",
                120,
                () -> statistics(script, node).whole("space_used_live") < 1.25 * live);
        script.execute(ALL, "SELECT * FROM by_g");
        repair(script, "by_g");
        assertThat(script.table(node, "by_g").isClean()).as("nothing was repaired").isTrue();

        script.execute(ALL, SET_G, 0, 7);
        assertThat(
                        script.execute(
                                node,
                                ONE,
                                "SELECT k FROM by_g WHERE g = 0 AND y > 0x ALLOW FILTERING"))
                .hasToString("[[7]]");
    }

    /// Read repair gives a replica the new marker alone, as it has the elements. The tombstone between the markers arrives later.
    @Test
    void aCompactionKeepsTheValuesOfARowThatHasReturnedInAnotherSSTable(Script script) {
        script.disableHints();
        script.start(2, BASE, BY_G);
        SimulatedNode ahead = script.node(0);
        SimulatedNode late = script.node(1);
        script.execute(ALL, SET_G, 0, 0); // view replicas are paired from now on
        script.execute(ALL, "UPDATE base SET g = 1, m[1] = 1 WHERE k = 7");
        script.post(late, "/v1/flush");
        script.writeOnlyTo(ahead, SET_G, 2, 7);
        Object left = script.value(ahead, ONE, "SELECT writetime(g) FROM base WHERE k = 7");
        script.writeOnlyTo(ahead, SET_G, 1, 7);
        script.execute(ALL, "SELECT * FROM by_g WHERE g = 1");
        script.post(late, "/v1/flush");
        script.writeOnlyTo(late, "UPDATE base USING TIMESTAMP " + left + " SET g = 2 WHERE k = 7");
        script.post(late, "/v1/flush");

        List<SSTable> files = files(script, late, "by_g");
        assertThat(files).hasSize(3);
        compact(script, late, List.of(files.getFirst(), files.getLast()));

        assertThat(script.execute(late, ONE, "SELECT m[1] FROM by_g WHERE g = 1"))
                .hasToString("[[1]]");
    }

    @Test
    @Tag("extended")
    void ignoringOtherSSTablesLosesValues() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "a compaction ignores the markers outside its input",
                        0,
                        "",
                        "compaction/merge/OverlapMarkers.java",
                        "cell.timestamp() <= timestamp",
                        "true"),
                "[[null]]",
                getClass(),
                "aCompactionKeepsTheValuesOfARowThatHasReturnedInAnotherSSTable");
    }

    @Test
    @Tag("ci")
    void readRepairRestoresNoPurgedElementsInEitherOrder(Script script) {
        script.disableHints();
        script.start(2, BASE, BY_G);
        for (int k = 0; k < 4; k++) {
            script.execute(ALL, "UPDATE base SET g = 1, m[1] = 1 WHERE k = ?", k);
        }
        SimulatedNode node = script.node(0);
        int moved = 0;
        for (String order : List.of("ASC", "DESC")) {
            script.writeOnlyTo(node, SET_G, 2, ++moved); // the row stays live on the other replica
            flushAndCompact(script, node, "by_g");

            assertThat(script.execute(ALL, "SELECT k, m FROM by_g WHERE g = 1 ORDER BY k " + order))
                    .hasSize(4 - moved);
            assertThat(script.table(node, "by_g").isClean())
                    .as("nothing was repaired by a read in %s order", order)
                    .isTrue();
        }
    }

    @Test
    @Tag("extended")
    void aReversedReadThatIgnoresTheMarkerRestoresElements() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "a reversed read repairs the elements of dead view rows",
                        0,
                        "",
                        "replication/read/ReversedEntries.java",
                        "isDead = isDeadViewRow(entry)",
                        "isDead = false"),
                "in DESC order",
                getClass(),
                "readRepairRestoresNoPurgedElementsInEitherOrder");
    }

    /// Moves row 7 away from a view key that has a replica outside the base row's, if there is such a node. Then deletes two of its
    /// values, and purges their tombstones from the base table only.
    ///
    /// @return that view key
    private static int leaveAndPurge(Script script, int nodes) {
        script.start(
                nodes,
                BASE + " WITH gc_grace_seconds = 2 AND tombstone_gc = {'mode': 'timeout'}",
                BY_G);
        script.postAll("/v1/autocompaction/disable");
        List<SimulatedNode> ofBase = script.topology.replicas(7);
        int g =
                IntStream.range(0, 100)
                        .filter(each -> !ofBase.containsAll(script.topology.replicas(each)))
                        .findFirst()
                        .orElse(0);
        script.execute(ALL, "UPDATE base SET g = ?, x = 1, m[1] = 1, m[2] = 2 WHERE k = 7", g);
        script.execute(ALL, SET_G, -1, 7);
        script.execute(ALL, "DELETE x, m[1] FROM base WHERE k = 7");
        script.sleep(4 * SECOND);
        script.nodes().forEach(node -> flushAndCompact(script, node, "base"));
        return g;
    }

    private static void flushAndCompact(Script script, SimulatedNode node, String table) {
        Json.Members name = Json.object().put("keyspace", "ks").putTexts("tables", List.of(table));
        script.post(node, "/v1/flush", name);
        script.post(node, "/v1/compact", name);
    }

    private static void assertNoDeletedValues(Script script, int g, List<SimulatedNode> replicas) {
        for (SimulatedNode node : replicas) {
            assertThat(script.execute(node, ONE, "SELECT x, m[1], m[2] FROM by_g WHERE g = ?", g))
                    .hasToString("[[null, null, 2]]");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 4})
    void aRowThatReturnsAfterTheGracePeriodHasNoDeletedValues(int nodes, Script script) {
        int g = leaveAndPurge(script, nodes);

        script.execute(ALL, SET_G, g, 7);
        script.sleep(SECOND);

        assertNoDeletedValues(script, g, script.topology.replicas(g));
    }

    @Test
    @Tag("ci")
    void aLongerGracePeriodDoesNotHideThePurge(Script script) {
        int g = leaveAndPurge(script, 4);
        script.postAll("/v1/flush");
        script.define("ALTER TABLE base WITH gc_grace_seconds = 864000");

        script.execute(ALL, SET_G, g, 7);
        script.sleep(SECOND);

        assertNoDeletedValues(script, g, script.topology.replicas(g));
    }

    @Test
    @Tag("ci")
    void aRowReturnsWithoutDeletedValuesWhileABaseReplicaIsDown(Script script) {
        int g = leaveAndPurge(script, 4);
        List<SimulatedNode> ofView = script.topology.replicas(g);
        script.stop(script.topology.nonReplica(g));

        script.execute(QUORUM, SET_G, g, 7);
        script.sleep(SECOND);
        script.execute(ofView.getFirst(), ALL, "SELECT * FROM by_g WHERE g = ?", g);

        assertNoDeletedValues(script, g, ofView);
    }

    /// One replica has compacted its dead row and has the update. The others still have the values, and get the marker by read repair.
    @ParameterizedTest
    @Tag("ci")
    @ValueSource(strings = {"ASC", "DESC"})
    void aMergedReadRevivesNoDeletedValues(String order, Script script) {
        script.disableHints();
        int g = leaveAndPurge(script, 3);
        SimulatedNode ahead = script.node(0);
        flushAndCompact(script, ahead, "by_g");
        script.writeOnlyTo(ahead, SET_G, g, 7);

        assertThat(script.execute(ALL, "SELECT x, m FROM by_g WHERE g = ? ORDER BY k " + order, g))
                .isEqualTo(script.execute(ahead, ONE, "SELECT x, m FROM base WHERE k = 7"));

        assertNoDeletedValues(script, g, script.nodes());
    }

    @Test
    @Tag("extended")
    void withoutTheCheckDeletedValuesReappear() throws IOException {
        Directed.assertExposes(
                CleanupBugs.FORMER_VALUES,
                "[[1, 1, 2]]",
                getClass(),
                "aRowThatReturnsAfterTheGracePeriodHasNoDeletedValues",
                4);
    }

    @ParameterizedTest
    @Tag("ci")
    @ValueSource(ints = {1, 2})
    void everyReplicaMatchesTheBaseTable(int seed, Script script) {
        Random random = new Random(31L * seed + 7);
        boolean hasHints = seed % 2 == 1;
        if (!hasHints) {
            script.disableHints();
        }
        Set<ViewKey> onOneReplica = new HashSet<>();
        script.start(seed % 5 == 0 ? 1 : 4, BASE, BY_G, ITEMS, BY_ITEM);
        script.postAll("/v1/autocompaction/disable");
        for (int step = 0; step < 300; step++) {
            SimulatedNode node = script.node(random.nextInt(script.nodes().size()));
            String view = random.nextBoolean() ? "by_g" : "by_item";
            switch (random.nextInt(12)) {
                case 0, 1 -> script.post(node, "/v1/flush");
                case 2 -> {
                    List<SSTable> some = new ArrayList<>(files(script, node, view));
                    some.removeIf(_ -> random.nextBoolean());
                    if (!some.isEmpty()) {
                        compact(script, node, some);
                    }
                }
                case 3 ->
                        script.post(
                                node,
                                "/v1/garbagecollect",
                                Json.object().put("keyspace", "ks").put("granularity", "cell"));
                case 4 ->
                        script.execute(
                                node,
                                QUORUM,
                                "SELECT * FROM %s WHERE g = %s ORDER BY k %s"
                                        .formatted(
                                                view,
                                                random.nextInt(GROUPS),
                                                random.nextBoolean() ? "ASC" : "DESC"));
                default -> write(script, random, step, onOneReplica);
            }
            script.sleep(50 * MILLI);
        }
        // Repairing the views now would hide a loss on one replica.
        script.awaitReplay();
        repair(script, "base", "items");
        script.awaitReplay();
        script.sleep(5 * SECOND); // all TTLs
        // Batchlog replay and read repair spread a view key that only one base replica had. Without
        // hints the others never see it, so only the paired view replica deletes it before a
        // repair.
        assertReplicasMatch(script, hasHints ? Set.of() : onOneReplica);
        script.postAll("/v1/flush");
        script.post(script.node(0), "/v1/compact");
        repair(script, "by_g", "by_item");
        assertReplicasMatch(script, Set.of());
    }

    @ParameterizedTest
    @Tag("extended")
    @MethodSource("moreSeeds")
    void everyReplicaMatchesTheBaseTableForMoreSeeds(int seed, Script script) {
        everyReplicaMatchesTheBaseTable(seed, script);
    }

    static IntStream moreSeeds() {
        return IntStream.rangeClosed(3, 20);
    }

    /// Keys retire over time, so that later writes do not overwrite what went wrong.
    ///
    /// @param onOneReplica gets the view keys that are written to a single base replica
    private static void write(Script script, Random random, int step, Set<ViewKey> onOneReplica) {
        int k = step * (KEYS - 2) / 300 + random.nextInt(2);
        int g = random.nextInt(GROUPS);
        // A quarter of the writes is late, and ties are frequent among these.
        String using = random.nextInt(4) == 0 ? "USING TIMESTAMP " + recent(script, random) : "";
        String change =
                switch (random.nextInt(16)) {
                    case 0 -> "DELETE FROM base " + using;
                    case 1 ->
                            "DELETE %s FROM base %s"
                                    .formatted(random.nextBoolean() ? "x" : "g", using);
                    case 2 -> "DELETE m[%s] FROM base %s".formatted(g, using);
                    case 3 -> "UPDATE base USING TTL 2 SET g = " + g;
                    case 4, 5 -> "UPDATE base %s SET x = %s".formatted(using, step);
                    case 6, 7 -> "UPDATE base %s SET m[%s] = %s".formatted(using, g, step);
                    case 8, 9, 10 ->
                            "UPDATE items %s SET item = '{\"g\":{\"N\":\"%s\"},\"x\":{\"N\":\"%s\"}}'"
                                    .formatted(using, g, step);
                    default -> "UPDATE base %s SET g = %s".formatted(using, g);
                };
        List<SimulatedNode> replicas = script.topology.replicas(k);
        if (random.nextInt(3) == 0) {
            if (change.contains("SET g") || change.contains("SET item")) {
                onOneReplica.add(new ViewKey(change.contains("SET g") ? "by_g" : "by_item", g, k));
            }
            script.writeOnlyTo(
                    replicas.get(random.nextInt(replicas.size())), change + " WHERE k = " + k);
        } else {
            script.execute(QUORUM, change + " WHERE k = " + k);
        }
    }

    /// A whole second, at most two ago.
    private static long recent(Script script, Random random) {
        long seconds = script.node(0).node().storage().wallMicros() / 1_000_000;
        return (seconds - random.nextInt(2)) * 1_000_000;
    }

    /// @param undeleted the only rows that a replica may have beyond those of the base table
    private static void assertReplicasMatch(Script script, Set<ViewKey> undeleted) {
        List<List<Object>> base = script.execute(ALL, "SELECT k, g, x, m FROM base");
        List<List<Object>> items = script.execute(ALL, "SELECT k, item FROM items");
        for (int group = 0; group < GROUPS; group++) {
            Integer g = group;
            for (SimulatedNode node : script.topology.replicas(g)) {
                assertRows(
                        script.execute(node, ONE, "SELECT k, g, x, m FROM by_g WHERE g = " + g),
                        base.stream().filter(row -> g.equals(row.get(1))).toList(),
                        k -> undeleted.contains(new ViewKey("by_g", g, k)));
            }
            String attribute = "\"g\":{\"N\":\"" + g;
            for (SimulatedNode node : script.nodes()) {
                assertRows(
                        script.execute(node, ONE, "SELECT k, item FROM by_item WHERE g = " + g),
                        items.stream().filter(row -> row.toString().contains(attribute)).toList(),
                        k -> undeleted.contains(new ViewKey("by_item", g, k)));
            }
        }
    }

    private static void assertRows(
            List<List<Object>> view, List<List<Object>> base, IntPredicate mayBeExtra) {
        assertThat(view)
                .filteredOn(row -> base.contains(row) || !mayBeExtra.test((Integer) row.getFirst()))
                .containsExactlyInAnyOrderElementsOf(base);
    }
}
