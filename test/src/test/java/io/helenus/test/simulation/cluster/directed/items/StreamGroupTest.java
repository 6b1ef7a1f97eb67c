package io.helenus.test.simulation.cluster.directed.items;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Groups of transactions on several partitions of a table with a stream. Each transaction writes its number to the items `a/s`,
/// `b/s` and one of its own.
@ExtendWith(Directed.class)
final class StreamGroupTest {
    private static final int CLIENTS = 12;
    private static final int TRANSACTIONS = 48;

    private static String put(String partition, int value) {
        return "{'Put':{'TableName':'items','Item':{'p':{'S':'%s'},'s':{'S':'s'},'v':{'S':'%s'}}}}"
                .formatted(partition, value);
    }

    private static String transaction(int number) {
        return "TransactWriteItems {'ClientRequestToken':'t%s','TransactItems':%s}"
                .formatted(
                        number,
                        List.of("a", "b", "own" + number).stream()
                                .map(partition -> put(partition, number))
                                .toList());
    }

    private static List<Response> sendAll(Script script, IntFunction<SimulatedNode> node) {
        List<Response> responses = new ArrayList<>();
        IntStream.range(0, CLIENTS)
                .mapToObj(client ->
                        script.fork(() -> {
                            Items items = new Items(script, node.apply(client));
                            for (int i = client; i < TRANSACTIONS; i += CLIENTS) {
                                responses.add(items.send(transaction(i)));
                            }
                            return true;
                        }))
                .toList()
                .forEach(CompletableFuture::join);
        return responses;
    }

    private static long count(SimulatedNode node, Event event) {
        return node.node().transactions().statistics().count(event);
    }

    private static void assertStreamIsExact(GlobalItems table) {
        table.script().sleep(10 * SECOND);
        StreamConsumer stream = new StreamConsumer(table, "dc1");
        stream.poll();
        assertThat(stream.copy()).isEqualTo(table.scan("dc1"));
        assertThat(stream.events).hasSize(3 * TRANSACTIONS);
        assertThat(values(stream, "a/s"))
                .hasSize(TRANSACTIONS)
                .doesNotHaveDuplicates()
                .isEqualTo(values(stream, "b/s"));
    }

    private static List<String> values(StreamConsumer stream, String key) {
        return stream.events.stream()
                .filter(event -> event.key().equals(key))
                .map(StreamConsumer.Event::value)
                .toList();
    }

    @Test
    void eachChangeIsStreamedOnceAndInOrder(Script script) {
        GlobalItems table = GlobalItems.start(script, Map.of("dc1", 4));
        assertThat(sendAll(script, client -> script.node(client % 4))).allMatch(Response::isOk);
        assertThat(script.nodes().stream().mapToLong(node -> count(node, Event.GROUPED)).sum())
                .isGreaterThan(TRANSACTIONS / 2);
        assertStreamIsExact(table);
    }

    @Test
    void recoveryAndARestoreCompleteAGroupFromItsCommitRecord(Script script) {
        script.settings.put("backup_location", "file://" + script.world.newDisk("store").path);
        GlobalItems table = GlobalItems.start(script, Map.of("dc1", 4));
        Items other = new Items(script, script.node(1));
        other.call(
                "UpdateContinuousBackups {'TableName':'items','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}");
        script.sleep(2 * SECOND);

        SimulatedNode coordinator = script.node(0);
        var statistics = coordinator.node().transactions().statistics();
        var load = script.fork(() -> sendAll(script, _ -> coordinator));
        try (var _ =
                script.faults.drop(frame ->
                        frame.from().equals(coordinator.host)
                                && statistics.count(Event.GROUPED) > 0)) {
            script.awaitMoment("a group commits", () -> statistics.count(Event.GROUPED) > 0);
            coordinator.kill();
        }
        script.sleep(200 * MILLI);
        long millis = script.node(1).host.wallTime().toEpochMilli();
        load.join();
        script.startAll();
        script.sleep(30 * SECOND);
        Map<String, String> recovered = table.scan("dc1");
        assertThat(recovered).hasSizeGreaterThan(4);

        other.call(
                "RestoreTableToPointInTime {'SourceTableName':'items','TargetTableName':'copy','RestoreDateTime':%s}"
                        .formatted(BigDecimal.valueOf(millis, 3)));
        script.await(
                "the table is active",
                120,
                () -> other.describe("copy").string("TableStatus").equals("ACTIVE"));
        String scan = "Scan {'TableName':'%s','ConsistentRead':true}";
        assertThat(other.call(scan.formatted("copy")).raw("Items"))
                .isEqualTo(other.call(scan.formatted("items")).raw("Items"));

        assertThat(sendAll(script, client -> script.node(client % 4))).allMatch(Response::isOk);
        assertStreamIsExact(table);
    }
}
