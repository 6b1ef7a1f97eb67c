package io.helenus.test.simulation.cluster.directed.reads;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The record of a slow query names what it has waited for.
@ExtendWith(Directed.class)
final class SlowQueryTest {
    private static void start(Script script, int nodes, String... schema) {
        script.settings.put("slow_query_log_timeout", "100ms");
        script.start(nodes, schema);
    }

    private static void assertCause(Script script, String cause) {
        List<Json.Members> queries =
                script.get(script.node(0), "/v1/slow-queries").objects("queries");
        assertThat(queries).hasSize(1);
        Json.Members query = queries.getFirst();
        assertThat(query.text("keyspace")).isEqualTo(SimulatedCluster.KEYSPACE);
        assertThat(query.text("cause")).as(query.text()).isEqualTo(cause);
        long total = query.whole("max_micros");
        assertThat(query.object("time_micros").whole(cause)).isBetween(total * 9 / 10, total);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT v FROM kv WHERE k = 0",
                "SELECT v FROM kv",
                "INSERT INTO kv (k, v) VALUES (0, 0)",
                "INSERT INTO kv (k, v) VALUES (0, 0) IF NOT EXISTS",
                "BEGIN BATCH INSERT INTO kv (k) VALUES (0); INSERT INTO kv (k) VALUES (1); APPLY BATCH"
            })
    void aLateReplica(String statement, Script script) {
        start(script, 3);
        script.faults.filter(frame ->
                frame.isRequest(Verb.READ, Verb.WRITE, Verb.PAXOS)
                        ? 200 * MILLI
                        : MessageFilter.DELIVER);
        script.execute(script.node(0), ALL, statement);
        assertCause(script, "replica");
    }

    @Test
    void aReadFromASlowDisk(Script script) {
        start(script, 1);
        script.insert(script.node(0), ONE, 1);
        script.post(script.node(0), "/v1/flush");
        script.node(0).disk.setLatency(20 * SECOND);
        script.execute(ONE, "SELECT v FROM kv WHERE k = 0");
        script.node(0).disk.setLatency(0);
        assertCause(script, "disk");
    }

    @Test
    void aWriteThatWaitsForItsFsync(Script script) {
        script.settings.put("commitlog_sync", "batch");
        start(script, 1);
        var stall = script.faults.stallDisk(script.node(0));
        var write = script.send(script.node(0), ONE, "INSERT INTO kv (k, v) VALUES (0, 0)");
        script.sleep(SECOND);
        stall.close();
        assertThat(write.join().failure()).isNull();
        assertCause(script, "disk");
    }

    @Test
    void aWriteThatWaitsForStorageToCatchUp(Script script) {
        script.cluster.segmentBytes = 1 << 20;
        start(script, 1, "CREATE TABLE t (k int PRIMARY KEY, b blob)");
        SimulatedNode node = script.node(0);
        String insert = "INSERT INTO t (k, b) VALUES (?, ?)";
        script.execute(ONE, insert, -1, ByteBuffer.allocate(1));
        var stall = script.faults.stallDisk(node);
        for (int k = 0; script.inside(node, node.node().storage()::mayWrite); k++) {
            var _ = script.send(node, ONE, insert, k, ByteBuffer.allocate(20_000));
            script.sleep(10 * MILLI);
        }
        var write = script.send(node, ONE, "INSERT INTO kv (k, v) VALUES (0, 0)");
        script.sleep(SECOND);
        stall.close();
        assertThat(write.join().failure()).isNull();

        assertThat(script.get(node, "/v1/slow-queries").objects("queries"))
                .filteredOn(query -> query.text("statement").contains("kv"))
                .map(query -> query.text("cause"))
                .containsExactly("backpressure");
    }
}
