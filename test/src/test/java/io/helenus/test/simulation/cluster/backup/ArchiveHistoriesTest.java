package io.helenus.test.simulation.cluster.backup;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.backup.archive.format.Envelope;
import io.helenus.engine.backup.archive.format.Head;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBugs;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.World;
import io.helenus.test.simulation.machine.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Restores after the cluster, or one node, has gone back to an earlier state.
@ExtendWith(Directed.class)
final class ArchiveHistoriesTest {
    private Script script;
    private Disk store;
    private int copies;

    @ParameterizedTest
    @CsvSource({
        "1, true, TRUNCATE kv",
        "3, true, DROP KEYSPACE ks",
        "3, false, DELETE FROM kv WHERE k = 1"
    })
    void eachMomentResolvesAlongTheHistoryThatWasCurrent(
            int nodes, boolean isMarked, String mistake, Script given) throws IOException {
        start(given, nodes);
        Instant shared = insert(1);
        ClusterCopy copy = ClusterCopy.take(script.scenario);
        Instant abandoned = insert(2);
        run(mistake);
        copy.putBack(isMarked);
        Instant current = insert(3);

        // Read first, because a restored table has a window of its own.
        var windows =
                script.execute(
                        ONE, "SELECT dropped_at, gap_cause FROM system_views.restorable_windows");
        assertThat(keysAt(current)).as("the current rows").containsExactly(1, 3);
        assertThat(windows)
                .satisfiesExactly(
                        first -> assertThat(first.getLast()).asString().contains("went back"),
                        second -> assertThat(second).containsOnlyNulls());
        assertThat(keysAt(shared)).containsExactly(1);
        assertThat(messages()).doesNotContain("abandoned");
        assertThat(keysAt(abandoned)).containsExactly(1, 2);
        assertThat(messages()).contains("belongs to an abandoned history");
        insert(4);
        UUID cluster = script.cluster.state().clusterId();
        assertThat(keysAfterLossOfAllNodes()).containsExactly(1, 3, 4);
        assertThat(merge(cluster.toString(), abandoned.toString())).containsExactly(1, 2, 3, 4);
    }

    @Test
    @Tag("ci")
    void followingTheAbandonedHistoryIsNoticed() throws IOException {
        Directed.assertExposes(
                KnownBugs.matching("the archive follows an abandoned history").getFirst(),
                "the current rows",
                getClass(),
                "eachMomentResolvesAlongTheHistoryThatWasCurrent",
                1,
                true,
                "TRUNCATE kv");
    }

    /// The second copy is of the last state of its timeline, so only the timeline in between shows the rollback.
    @Test
    void aClusterReturnsToAHistoryThatItHadAbandoned(Script given) throws IOException {
        start(given, 1);
        insert(1);
        ClusterCopy first = ClusterCopy.take(script.scenario);
        Instant revived = insert(2);
        script.node(0).shutDown();
        ClusterCopy second = ClusterCopy.ofStoppedNodes(script.scenario);
        first.putBack(false);
        run("TRUNCATE kv");
        Instant truncated = insert(3);
        first.putBack(false);
        Instant repeated = insert(4);
        second.putBack(false);

        assertThat(keysAt(insert(5))).containsExactly(1, 2, 5);
        assertThat(keysAt(revived)).containsExactly(1, 2);
        assertThat(messages()).doesNotContain("abandoned");
        assertThat(keysAt(truncated)).containsExactly(3);
        assertThat(keysAt(repeated)).containsExactly(1, 4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRUNCATE kv", "DELETE FROM kv WHERE k = 1"})
    void nodesThatDoNotReturnAreAbandonedToo(String mistake, Script given) throws IOException {
        start(given, 3);
        insert(1);
        ClusterCopy copy = ClusterCopy.take(script.scenario);
        script.cluster.add("dc1").start();
        script.startAll();
        run(mistake);
        script.node(2).retire();
        copy.putBack(false);

        assertThat(keysAfterLossOfAllNodes()).containsExactly(1);
    }

    @Test
    void theRollbackOfOneNodeAbandonsNothing(Script given) {
        start(given, 3);
        insert(1);
        SimulatedNode node = script.node(2);
        Disk.Image image = node.disk.image();
        run("TRUNCATE kv");
        Instant before = insert(2);
        script.stop(node);
        node.disk.restore(image, false);
        script.startAll();
        Instant after = insert(3);

        assertThat(script.execute(ONE, "SELECT * FROM system_views.restorable_windows")).hasSize(1);
        assertThat(keysAt(before)).containsExactly(2);
        assertThat(keysAt(after)).containsExactly(2, 3);
        assertThat(messages()).doesNotContain("abandoned");
    }

    @Test
    void aMetadataRecoveryAbandonsWhatOnlyTheLostNodesHad(Script given) {
        start(given, 3);
        insert(1);
        SimulatedNode survivor = script.node(2);
        script.stop(survivor);
        run("TRUNCATE kv");
        Instant abandoned = insert(2);
        List<String> lost =
                script.cluster.serving().stream().map(node -> node.hostId().toString()).toList();
        script.cluster.serving().forEach(SimulatedNode::retire);
        survivor.start();
        script.cluster.awaitServing();
        script.sleep(30 * SECOND);
        script.post(survivor, "/v1/metadata/recover", Json.object().putTexts("lost", lost));
        script.sleep(5 * SECOND);
        script.execute(ONE, Script.INSERT, 3, 3);
        UUID cluster = script.cluster.state().clusterId();

        assertThat(keysAfterLossOfAllNodes()).containsExactly(1, 3);
        script.define("DROP TABLE kv");
        assertThat(merge(cluster.toString(), abandoned.toString())).containsExactly(2);
    }

    /// The store is ahead of a running process, as after the rollback of a virtual machine with its memory.
    @Test
    void aRunningNodeDoesNotOverwriteALaterHead(Script given) throws IOException {
        start(given, 1);
        insert(1);
        Path head =
                store.files().stream()
                        .filter(file -> file.endsWith("head"))
                        .findFirst()
                        .orElseThrow();
        script.execute(ONE, "SELECT * FROM system_views.restorable_windows");
        Head own = Envelope.unwrap(Files.readAllBytes(head), "head", Head::decode);
        Head later = new Head(own.through() + 2_000, own.logEnd(), own.catalogVersion());
        ByteBuffer stored = Envelope.wrap(later.encode());
        byte[] bytes = new byte[stored.remaining()];
        stored.get(bytes);
        Files.write(head, bytes);
        script.sleep(10 * SECOND);

        assertThat(keysAt(insert(2))).containsExactly(1, 2);
        assertThat(Envelope.unwrap(Files.readAllBytes(head), "head", Head::decode))
                .isEqualTo(later);
    }

    @Test
    void aClockThatReturnsWithTheCopyHidesNoMoments(Script given) throws IOException {
        start(given, 1);
        insert(1);
        ClusterCopy copy = ClusterCopy.take(script.scenario);
        long copiedAt = script.world.now();
        script.sleep(60 * SECOND);
        Instant abandoned = insert(2);
        script.node(0).kill();
        script.node(0).host.setClockError(copiedAt - script.world.now());
        copy.putBack(false);
        script.node(0).host.setClockError(0);
        script.sleep(20 * SECOND);

        assertThat(keysAt(abandoned)).containsExactly(1, 2);
        assertThat(keysAt(insert(3))).containsExactly(1, 3);
    }

    @Test
    void theCurrentHistoryOutlivesTheRetentionOfItsParent(Script given) throws IOException {
        given.settings.put("archive_retention", "60s");
        given.settings.put("archive_base_interval", "20s");
        start(given, 1);
        insert(1);
        ClusterCopy copy = ClusterCopy.take(script.scenario);
        run("TRUNCATE kv");
        copy.putBack(true);
        script.await(
                "the parent expires",
                200,
                () -> store.files().stream().filter(file -> file.endsWith("catalog")).count() == 1);

        assertThat(keysAt(insert(2))).containsExactly(1, 2);
    }

    /// The added node continues its timeline, because it has lost nothing.
    @Test
    void aNodeThatJoinedInAnAbandonedHistoryReturnsWithIt(Script given) throws IOException {
        start(given, 1);
        insert(1);
        ClusterCopy first = ClusterCopy.take(script.scenario);
        script.cluster.add("dc1").start();
        script.startAll();
        script.await("the node joins", 60, script.cluster::isStable);
        script.define("ALTER KEYSPACE ks" + SimulatedCluster.replicationClause(Map.of("dc1", 1)));
        insert(2);
        script.nodes().forEach(SimulatedNode::shutDown);
        ClusterCopy second = ClusterCopy.ofStoppedNodes(script.scenario);
        SimulatedNode founder = script.node(0);
        founder.disk.restore(first.images().get(founder), false);
        founder.start();
        script.sleep(20 * SECOND);
        second.putBack(false);

        assertThat(keysAt(insert(3))).containsExactly(1, 2, 3);
    }

    @Test
    void aMemberThatStaysDownStaysAbandonedAfterTheRetention(Script given) throws IOException {
        given.settings.put("archive_retention", "60s");
        given.settings.put("archive_base_interval", "20s");
        start(given, 3);
        insert(1);
        ClusterCopy copy = ClusterCopy.take(script.scenario);
        run("TRUNCATE kv");
        script.node(2).retire();
        copy.putBack(false);
        // A gap ends the timelines that began with the fork.
        for (String location : List.of("/other", "")) {
            script.nodes().forEach(SimulatedNode::shutDown);
            script.settings.put("backup_location", "file://" + store.path + location);
            script.nodes().forEach(SimulatedNode::start);
            script.sleep(20 * SECOND);
        }
        script.sleep(120 * SECOND);
        insert(2);

        assertThat(keysAfterLossOfAllNodes()).containsExactly(1, 2);
    }

    @Test
    void aPowerLossAfterASchemaChangeIsNoFork(Script given) {
        given.usePeriodicCommitLog();
        start(given, 3);
        insert(1);
        run("TRUNCATE kv");
        script.define("ALTER TABLE kv ADD w int");
        script.nodes().forEach(SimulatedNode::losePower);
        script.startAll();

        assertThat(keysAt(insert(2))).containsExactly(2);
        assertThat(store.files()).filteredOn(file -> file.endsWith("catalog")).hasSize(3);
    }

    private void start(Script given, int nodes) {
        script = given;
        store = script.world.newDisk("store");
        script.settings.put("backup_location", "file://" + store.path);
        script.settings.put("archive_upload_interval", "3s");
        script.start(nodes);
    }

    /// Returns an archived moment after the statement.
    private Instant run(String statement) {
        script.execute(QUORUM, statement);
        script.sleep(SECOND);
        Instant moment = World.instantOf(script.world.now()).truncatedTo(ChronoUnit.MILLIS);
        script.sleep(5 * SECOND);
        return moment;
    }

    private Instant insert(int key) {
        return run("INSERT INTO kv (k) VALUES (" + key + ")");
    }

    private List<Object> keysAt(Instant moment) {
        String table = "copy" + ++copies;
        script.define(
                "RESTORE TABLE %s FROM TABLE kv WITH restore_timestamp = '%s'"
                        .formatted(table, moment));
        return restoredKeys(table);
    }

    private List<Object> keysAfterLossOfAllNodes() {
        script.sleep(5 * SECOND);
        script.nodes().forEach(SimulatedNode::retire);
        script.cluster.found(Map.of("dc1", 1));
        script.define("CREATE KEYSPACE ks" + SimulatedCluster.replicationClause(Map.of("dc1", 1)));
        Json.Members plan =
                script.post(script.node(0), "/v1/restores/plan", Json.object().put("at", "latest"));
        return merge(plan.text("cluster"), plan.text("moment"));
    }

    private List<Object> merge(String cluster, String moment) {
        script.post(
                script.node(0),
                "/v1/restores",
                Json.object()
                        .put("cluster", cluster)
                        .put("at", moment)
                        .put("keyspace", "ks")
                        .put("table", "kv")
                        .put("merge", true));
        return restoredKeys("kv");
    }

    private List<Object> restoredKeys(String table) {
        script.await(
                "the restore ends",
                60,
                () -> !script.cluster.state().schema().table("ks", table).isBeingRestored());
        script.define(); // waits for schema agreement
        return script.execute(ALL, "SELECT k FROM " + table).stream()
                .map(List::getFirst)
                .sorted()
                .toList();
    }

    private String messages() {
        return script.execute(ONE, "SELECT message FROM system_views.restores").toString();
    }
}
