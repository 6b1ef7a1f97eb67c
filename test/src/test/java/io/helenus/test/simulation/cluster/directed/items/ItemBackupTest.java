package io.helenus.test.simulation.cluster.directed.items;

import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.dynamodb.api.Input;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.disk.Disk;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `CreateBackup` and `RestoreTableFromBackup` on four nodes with three replicas.
@ExtendWith(Directed.class)
final class ItemBackupTest {
    private static final int ITEMS = 20;
    private static final String CREATE =
            "CreateBackup {'TableName':'items','BackupName':'monthly'}";
    private static final String DELETE_TABLE = "DeleteTable {'TableName':'items'}";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBackupOutlivesItsCoordinatorAndItsTable(boolean returnsAtOnce, Script script) {
        Disk store = script.world.newDisk("store");
        Items items = start(script, store);
        store.setLatency(SECOND / 10);
        Input created = items.call(CREATE).object("BackupDetails");
        String arn = created.string("BackupArn");
        script.node(0).losePower();
        assertThat(store.files()).noneMatch(file -> file.endsWith("backup.json"));
        store.setLatency(0);
        if (returnsAtOnce) {
            script.startAll();
        }
        script.sleep(SECOND);
        Items other = items.via(1);
        other.put(1, "too late");

        script.await(
                "a node completes the backup unasked",
                120,
                () -> store.files().stream().anyMatch(file -> file.endsWith("backup.json")));
        script.startAll();
        assertThat(awaitAvailable(other, arn)).isEqualTo(created.raw("BackupCreationDateTime"));
        other.call(DELETE_TABLE);
        restore(items, arn, "items");
        script.node(0).losePower();
        assertRestored(other, "items", ITEMS);

        other.call("DeleteBackup {'BackupArn':'%s'}".formatted(arn));
        script.node(1).losePower();
        script.startAll();
        items.call("ListTables {}");
        other.call("ListTables {}");
        script.await(
                "the objects are freed",
                120,
                () ->
                        store.files().stream()
                                .noneMatch(file ->
                                        file.toString()
                                                .matches(
                                                        ".*/(sstables|manifests|backups|pending)/.*")));
    }

    @Test
    void aBackupIsTakenAgainIfAllNodesRestart(Script script) {
        Disk store = script.world.newDisk("store");
        Items items = start(script, store);
        store.setLatency(SECOND / 10);
        Input created = items.call(CREATE).object("BackupDetails");
        String arn = created.string("BackupArn");
        script.nodes().forEach(node -> node.losePower());
        store.setLatency(0);
        script.startAll();
        assertThat(items.via(1).send(DELETE_TABLE).toString()).contains("ResourceInUseException");
        assertThat(items.send("DeleteBackup {'BackupArn':'%s'}".formatted(arn)).toString())
                .contains("BackupInUseException");

        assertThat(awaitAvailable(items, arn))
                .isGreaterThan((BigDecimal) created.raw("BackupCreationDateTime"));
        restore(items, arn, "copy");
        assertRestored(items, "copy", ITEMS);
    }

    @Test
    void aTableCannotBeDeletedUntilItsBackupIsAvailable(Script script) {
        Disk store = script.world.newDisk("store");
        Items items = start(script, store);
        Items other = items.via(1);
        other.call(Items.CREATE.replace("'items'", "'other'"));
        script.sleep(10 * SECOND); // past the poll that follows a start
        store.setLatency(SECOND / 2);
        String arn = items.call(CREATE).object("BackupDetails").string("BackupArn");
        assertThat(other.send(DELETE_TABLE).toString()).contains("ResourceInUseException");
        other.call("DeleteTable {'TableName':'other'}");

        store.setLatency(0);
        awaitAvailable(items, arn);
        other.call(DELETE_TABLE);
    }

    @Test
    void aBackupOutlivesTheRetentionOfScheduledBackupsAndTheArchive(Script script) {
        Disk store = script.world.newDisk("store");
        script.settings.putAll(
                Map.of(
                        "backup_location", "file://" + store.path,
                        "backup_interval", "60s",
                        "backup_retention", "60s",
                        "archive_retention", "60s"));
        Items.useScriptKeyspace(script);
        script.start(1);
        Items items = Items.create(script);
        IntStream.range(0, ITEMS).forEach(i -> items.put(i, "new" + i));
        String arn = items.call(CREATE).object("BackupDetails").string("BackupArn");
        awaitAvailable(items, arn);
        items.put(0, "too late");
        script.await("a scheduled backup exists", 180, () -> !scheduled(script).isEmpty());
        items.call(DELETE_TABLE);

        // Each expiry collects the unused objects.
        for (int i = 0; i < 2; i++) {
            String latest = scheduled(script).getLast();
            script.await(latest + " expires", 300, () -> !scheduled(script).contains(latest));
        }
        restore(items, arn, "items");
        assertRestored(items, "items", ITEMS);
    }

    private static List<String> scheduled(Script script) {
        return script.get(script.node(0), "/v1/backups").objects("backups").stream()
                .map(backup -> backup.text("name"))
                .filter(name -> name.startsWith("scheduled-"))
                .toList();
    }

    @Test
    void aBackupNeedsTheAcknowledgedWritesAndFitsAnotherRing(Script script) {
        script.disableHints();
        Items items = start(script, script.world.newDisk("store"));
        script.stop(script.node(3));
        items.put(ITEMS, "new" + ITEMS);
        script.stop(script.node(2));
        script.await(
                "the nodes are seen as down",
                60,
                () -> !script.sees(script.node(0), script.node(2)));
        assertThat(items.send(CREATE).toString()).contains("needs 2 of the 3 replicas");
        assertThat(items.call("ListBackups {}").objects("BackupSummaries")).isEmpty();

        script.startAll();
        script.stop(script.node(2));
        String arn = items.call(CREATE).object("BackupDetails").string("BackupArn");
        awaitAvailable(items, arn);
        script.startAll();
        var _ = script.topology.beginBootstrap();
        script.topology.awaitMovement();
        restore(items, arn, "copy");
        assertRestored(items, "copy", ITEMS + 1);
    }

    @Tag("extended")
    @Test
    void aRegionBacksUpWithoutTheOthers(Script script) {
        script.settings.put("backup_location", "file://" + script.world.newDisk("store").path);
        Items.useScriptKeyspace(script);
        script.start(Map.of("dc1", 1, "dc2", 1));
        Items east = Items.create(script);
        Items west = east.via(1);
        east.put(0, "new0");
        west.call(Items.CREATE);
        west.put(0, "west");
        script.stop(west.node());
        String single = east.call(CREATE).object("BackupDetails").string("BackupArn");
        awaitAvailable(east, single);
        script.startAll();
        assertThat(west.call("ListBackups {}").objects("BackupSummaries")).isEmpty();
        restore(west, single, "copy");
        assertRestored(west, "copy", 1);
        assertThat(east.send("Scan {'TableName':'copy'}").toString()).contains("is in [dc2]");

        west.call(DELETE_TABLE);
        east.call(
                "UpdateTable {'TableName':'items','ReplicaUpdates':[{'Create':{'RegionName':'dc2'}}]}");
        assertRestored(east, "items", 1);
        script.define();
        script.stop(east.node());
        west.put(1, "new1");
        String global = west.call(CREATE).object("BackupDetails").string("BackupArn");
        awaitAvailable(west, global);
        script.startAll();
        restore(east, global, "second");
        assertRestored(east, "second", 2);
        assertThat(east.describe("second").has("Replicas")).isFalse();
    }

    /// Each transaction also writes to a table that the backup leaves out, which may hold its commit record.
    @Tag("extended")
    @Test
    void transactionsAreWhole(Script script) {
        Items items = start(script, script.world.newDisk("store"));
        items.call(Items.CREATE.replace("'items'", "'other'"));
        AtomicBoolean isWriting = new AtomicBoolean(true);
        List<CompletableFuture<Integer>> writers =
                IntStream.range(0, 4)
                        .mapToObj(i ->
                                script.fork(() -> writeTransactions(items.via(i), i, isWriting)))
                        .toList();
        List<String> arns = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            script.sleep(SECOND / 20);
            arns.add(items.call(CREATE).object("BackupDetails").string("BackupArn"));
        }
        isWriting.set(false);
        script.await("the writers end", 60, () -> writers.stream().allMatch(Future::isDone));
        assertThat(writers).allMatch(writer -> writer.resultNow() > arns.size());

        for (int i = 0; i < arns.size(); i++) {
            String table = "copy" + i;
            awaitAvailable(items, arns.get(i));
            restore(items, arns.get(i), table);
            awaitActive(items, table);
            Map<String, Long> itemsByTransaction =
                    items
                            .call("Scan {'TableName':'%s','ConsistentRead':true}".formatted(table))
                            .objects("Items")
                            .stream()
                            .map(item -> item.object("g").string("S"))
                            .filter(value -> value.startsWith("tx"))
                            .collect(Collectors.groupingBy(value -> value, Collectors.counting()));
            assertThat(itemsByTransaction.values()).isNotEmpty().containsOnly(3L);
        }
    }

    private static int writeTransactions(Items items, int writer, AtomicBoolean isWriting) {
        int count = 0;
        while (isWriting.get()) {
            String name = "tx%s.%s".formatted(writer, count++);
            items.call(
                    IntStream.range(0, 4)
                            .mapToObj(i -> put(i == 0 ? "other" : "items", name, i))
                            .collect(
                                    Collectors.joining(
                                            ",", "TransactWriteItems {'TransactItems':[", "]}")));
        }
        return count;
    }

    private static String put(String table, String transaction, int item) {
        return "{'Put':{'TableName':'%1$s','Item':{'p':{'S':'%2$s-%3$s'},'s':{'S':'s'},'g':{'S':'%2$s'}}}}"
                .formatted(table, transaction, item);
    }

    private static Items start(Script script, Disk store) {
        script.settings.put("backup_location", "file://" + store.path);
        script.settings.put("archive_retention", "0s");
        Items.useScriptKeyspace(script);
        script.start(4);
        Items items = Items.create(script);
        IntStream.range(0, ITEMS).forEach(i -> items.put(i, "old" + i));
        IntStream.range(0, ITEMS).forEach(i -> items.put(i, "new" + i));
        return items;
    }

    /// @return the time of the backup
    private static BigDecimal awaitAvailable(Items items, String arn) {
        items.script()
                .await(
                        "the backup is available",
                        120,
                        () -> details(items, arn).string("BackupStatus").equals("AVAILABLE"));
        return (BigDecimal) details(items, arn).raw("BackupCreationDateTime");
    }

    private static Input details(Items items, String arn) {
        return items.call("DescribeBackup {'BackupArn':'%s'}".formatted(arn))
                .object("BackupDescription")
                .object("BackupDetails");
    }

    private static void restore(Items items, String arn, String target) {
        items.call(
                "RestoreTableFromBackup {'BackupArn':'%s','TargetTableName':'%s'}"
                        .formatted(arn, target));
    }

    private static void awaitActive(Items items, String table) {
        items.script()
                .await(
                        "the table is active",
                        120,
                        () -> items.describe(table).string("TableStatus").equals("ACTIVE"));
    }

    private static void assertRestored(Items items, String table, int count) {
        awaitActive(items, table);
        for (String source :
                List.of(
                        "'ConsistentRead':true",
                        "'IndexName':'local','ConsistentRead':true",
                        "'IndexName':'global'")) {
            assertThat(
                            items.call("Scan {'TableName':'%s',%s}".formatted(table, source))
                                    .objects("Items"))
                    .map(item -> item.object("g").string("S"))
                    .as("%s of %s", source, table)
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.range(0, count).mapToObj(i -> "new" + i).toList());
        }
    }
}
