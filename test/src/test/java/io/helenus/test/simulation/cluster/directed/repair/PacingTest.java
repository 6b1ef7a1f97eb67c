package io.helenus.test.simulation.cluster.directed.repair;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The latency of real requests reaches the pacer, and so does the work of repair.
@ExtendWith(Directed.class)
final class PacingTest {
    private static long limit(Script script) {
        return script.get(script.node(0), "/v1/pacing").whole("limit_bytes_per_second");
    }

    private static void readFor(Script script, int seconds) {
        for (int i = 0; i < 20 * seconds; i++) {
            var _ = script.send(script.node(0), ALL, Script.SELECT, i);
            script.sleep(50 * MILLI);
        }
    }

    @Test
    void aRepairSlowsDownOnlyWhileClientsSuffer(Script script) {
        script.start(2, "CREATE TABLE t (k int PRIMARY KEY, b blob)");
        for (int k = 0; k < 60; k++) {
            script.execute(
                    ALL, "INSERT INTO t (k, b) VALUES (?, ?)", k, ByteBuffer.allocate(4_000));
        }
        readFor(script, 4);
        assertThat(limit(script)).isEqualTo(32 << 20);

        var repairs =
                script.fork(() -> {
                    for (int i = 0; i < 10; i++) {
                        script.post(
                                script.node(0),
                                "/v1/repair",
                                Json.object().put("keyspace", "ks").put("full", true));
                        script.sleep(200 * MILLI);
                    }
                    return true;
                });
        readFor(script, 1);
        script.faults.filter(frame ->
                frame.isResponseTo(Verb.READ, Verb.READ_DIGEST)
                        ? 100 * MILLI
                        : MessageFilter.DELIVER);
        readFor(script, 3);
        assertThat(limit(script)).isEqualTo(4 << 20);
        assertThat(
                        script.post(script.node(0), "/v1/pacing/disable")
                                .whole("limit_bytes_per_second"))
                .isZero();
        script.post(script.node(0), "/v1/pacing/enable");

        repairs.join();
        script.sleep(3 * SECOND);
        assertThat(limit(script)).isZero();
    }
}
