package io.helenus.test.simulation.cluster.directed.items;

import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.dynamodb.api.Input;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.disk.Disk;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `RestoreTableToPointInTime` on four nodes with three replicas.
@ExtendWith(Directed.class)
final class ItemRestoreTest {
    private static final int ITEMS = 20;
    private static final String RESTORE =
            "RestoreTableToPointInTime {'SourceTableName':'%s','TargetTableName':'%s',%s}";
    private static final String ENABLE =
            "UpdateContinuousBackups {'TableName':'%s','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}";
    private static final String LATEST = "'UseLatestRestorableTime':true";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoreOutlivesItsCoordinator(boolean returnsAtOnce, Script script) {
        script.usePeriodicCommitLog();
        Items items = start(script, script.world.newDisk("store"));
        Object moment = recovery(items, "items").raw("LatestRestorableDateTime");
        script.sleep(SECOND);
        items.put(1, "too late");
        items.call(RESTORE.formatted("items", "copy", "'RestoreDateTime':" + moment));
        assertThat(items.describe("copy").string("TableStatus")).isEqualTo("CREATING");
        assertThat(recovery(items, "copy").string("PointInTimeRecoveryStatus"))
                .isEqualTo("DISABLED");

        script.node(0).losePower();
        if (returnsAtOnce) {
            script.startAll();
        }
        assertRestored(items.via(1), "copy");

        script.startAll();
        script.sleep(60 * SECOND);
        assertRestored(items, "copy");
        assertThat(recovery(items, "copy").string("PointInTimeRecoveryStatus"))
                .isEqualTo("DISABLED");
        items.call(ENABLE.formatted("copy"));
        Object earliest = recovery(items, "copy").raw("EarliestRestorableDateTime");
        items.call(RESTORE.formatted("copy", "second", "'RestoreDateTime':" + earliest));
        assertRestored(items, "second");
    }

    @Test
    void aDeletedTableReturnsWithItsIndexes(Script script) {
        Items items = start(script, script.world.newDisk("store"));
        items.call("DeleteTable {'TableName':'items'}");
        items.call(RESTORE.formatted("items", "items", LATEST));

        assertRestored(items, "items");
    }

    /// The archive has each item three times, and each of the three replicas restores all these copies.
    @Test
    void theCopiesOfAnItemCauseNoFurtherIndexUpdates(Script script) {
        script.settings.put("backup_location", "file://" + script.world.newDisk("store").path);
        Items.useScriptKeyspace(script);
        script.start(3);
        Items items = Items.create(script);
        String key = "g".repeat(1_000);
        IntStream.range(0, ITEMS).forEach(i -> items.put(i, key));
        items.call(ENABLE.formatted("items"));
        script.sleep(SECOND);
        AtomicLong sent = new AtomicLong();
        try (var _ =
                script.faults.drop(frame -> {
                    sent.addAndGet(frame.isRequest(Verb.WRITE) ? frame.payloadBytes() : 0);
                    return false;
                })) {
            items.call(RESTORE.formatted("items", "copy", LATEST));
            script.await(
                    "the table is active",
                    120,
                    () -> items.describe("copy").string("TableStatus").equals("ACTIVE"));
        }

        // Three replicas update two others. Both indexes have the key in their own key and in the
        // item.
        long once = 3L * 2 * 4 * key.length() * ITEMS;
        assertThat(sent.get()).isBetween(once / 2, once * 3 / 2);
    }

    @Test
    @Tag("extended")
    void updatingIndexesForEachCopySendsMore() throws IOException {
        Directed.assertExposes(
                KnownBug.of(
                        "a restore updates views for each copy of a row",
                        0,
                        "",
                        "replication/view/ViewChanges.java",
                        "isLarge(written) || base.isBeingRestored()",
                        "isLarge(written)"),
                "to be between",
                getClass(),
                "theCopiesOfAnItemCauseNoFurtherIndexUpdates");
    }

    @Test
    void theRestorableTimeStopsWithTheUploads(Script script) {
        Disk store = script.world.newDisk("store");
        Items items = start(script, store);
        recovery(items, "items");
        store.setFull(true);
        script.sleep(30 * SECOND);
        Object latest = recovery(items, "items").raw("LatestRestorableDateTime");
        items.put(1, "not archived");

        assertThat(recovery(items, "items").raw("LatestRestorableDateTime"))
                .isNotNull()
                .isEqualTo(latest);
        items.call(RESTORE.formatted("items", "copy", LATEST));
        assertRestored(items, "copy");
        assertThat(recovery(items, "copy").string("PointInTimeRecoveryStatus"))
                .isEqualTo("DISABLED");
        assertThat(items.send(ENABLE.formatted("copy")).toString())
                .contains("ContinuousBackupsUnavailableException", "has not archived");
    }

    @Test
    void aFailedRestoreIsReportedAndCanBeDeleted(Script script) {
        Disk store = script.world.newDisk("store");
        Items items = start(script, store);
        store.setLatency(SECOND / 100);
        items.call(RESTORE.formatted("items", "copy", LATEST));
        store.files().stream()
                .filter(file -> file.toString().contains("/log/"))
                .forEach(store::corrupt);
        script.await(
                "the restore fails",
                120,
                () -> !items.describe("copy").string("TableStatus").equals("CREATING"));

        assertThat(items.describe("copy").string("TableStatus")).isEqualTo("RESTORE_FAILED");
        for (String request :
                List.of(
                        "Scan {'TableName':'copy'}",
                        "UpdateTable {'TableName':'copy','DeletionProtectionEnabled':true}")) {
            assertThat(items.send(request).toString())
                    .contains("has failed", "system_views.restores");
        }
        items.call("DeleteTable {'TableName':'copy'}");
    }

    /// The archive also has overwritten and deleted index keys.
    private static Items start(Script script, Disk store) {
        script.settings.put("backup_location", "file://" + store.path);
        Items.useScriptKeyspace(script);
        script.start(4);
        Items items = Items.create(script);
        IntStream.rangeClosed(0, ITEMS).forEach(i -> items.put(i, "old" + i));
        IntStream.range(0, ITEMS).forEach(i -> items.put(i, "new" + i));
        items.call(
                "DeleteItem {'TableName':'items','Key':{'p':{'S':'%s'},'s':{'S':'s'}}}"
                        .formatted(ITEMS));
        items.call(ENABLE.formatted("items"));
        script.sleep(SECOND);
        return items;
    }

    private static Input recovery(Items items, String table) {
        return items.call("DescribeContinuousBackups {'TableName':'%s'}".formatted(table))
                .object("ContinuousBackupsDescription")
                .object("PointInTimeRecoveryDescription");
    }

    private static void assertRestored(Items items, String table) {
        items.script()
                .await(
                        "the table is active",
                        120,
                        () -> items.describe(table).string("TableStatus").equals("ACTIVE"));
        for (String source :
                List.of(
                        "'ConsistentRead':true",
                        "'IndexName':'local','ConsistentRead':true",
                        "'IndexName':'global'")) {
            assertThat(
                            items.call("Scan {'TableName':'%s',%s}".formatted(table, source))
                                    .objects("Items"))
                    .map(item -> item.object("g").string("S"))
                    .as("%s of %s via %s", source, table, items.node())
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.range(0, ITEMS).mapToObj(i -> "new" + i).toList());
        }
    }
}
