package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Reads that begin before a ring change, and end after the former replicas have deleted their rows.
@Tag("ci")
@ExtendWith(Directed.class)
final class LongReadTest {
    private static final int ROWS = 120;

    @ParameterizedTest
    @CsvSource({"bootstrap, 1, 1", "bootstrap, 3, 1", "bootstrap, 3, 2", "decommission, 3, 1"})
    void theyReturnEveryRow(String operation, int steps, int factor, Script script) {
        script.settings.put("handover_steps", String.valueOf(steps));
        script.settings.put("read_request_timeout", "300s");
        script.settings.put("range_request_timeout", "300s");
        script.start(3, "CREATE INDEX ON kv (v) USING 'sai'");
        script.topology.alter(factor);
        script.insert(script.node(0), ALL, ROWS);
        script.postAll("/v1/flush");
        String keys =
                IntStream.range(0, ROWS).mapToObj(String::valueOf).collect(Collectors.joining(","));
        List<String> conditions =
                List.of("", "WHERE v >= 0", "WHERE v < 50 OR v >= 50", "WHERE k IN (" + keys + ")");
        SimulatedNode coordinator = script.node(0);

        var slow =
                script.faults.filter(frame ->
                        frame.isResponseTo(Verb.READ) ? 60 * SECOND : MessageFilter.DELIVER);
        var reads =
                conditions.stream()
                        .map(where -> script.send(coordinator, ALL, "SELECT k FROM kv " + where))
                        .toList();
        script.sleep(SECOND);
        slow.close();
        if (operation.equals("bootstrap")) {
            script.topology.beginBootstrap();
        } else {
            var _ = script.topology.beginDecommission(script.node(2));
        }
        script.sleep(5 * SECOND);
        script.topology.awaitMovement();

        assertThat(reads).noneMatch(CompletableFuture::isDone);
        for (int i = 0; i < reads.size(); i++) {
            Response response = reads.get(i).join();
            assertThat(response.isOk()).as("%s", response).isTrue();
            assertThat(response.rows()).as(conditions.get(i)).hasSize(ROWS);
        }
    }
}
