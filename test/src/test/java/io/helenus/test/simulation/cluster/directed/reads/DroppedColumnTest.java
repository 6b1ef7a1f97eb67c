package io.helenus.test.simulation.cluster.directed.reads;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A column was dropped and added again. Its replicas have dropped it once more, but the coordinator has not.
@ExtendWith(Directed.class)
final class DroppedColumnTest {
    @ParameterizedTest
    @CsvSource({"int, 47", "int static, 47", "list<int>, [47]"})
    void theValueFromBeforeTheFirstDropStaysHidden(String type, String value, Script script) {
        script.start(
                3,
                "CREATE TABLE t (p int, c int, v int, x %s, PRIMARY KEY (p, c))".formatted(type));
        script.topology.alter(2);
        script.execute(ALL, "INSERT INTO t (p, c, v, x) VALUES (0, 0, 1, %s)".formatted(value));
        script.sleep(SECOND);
        script.define("ALTER TABLE t DROP x", "ALTER TABLE t ADD x " + type);
        SimulatedNode outdated = script.topology.nonReplica(0);

        try (var _ = script.faults.stallDisk(outdated)) {
            script.execute(script.topology.replicas(0).getFirst(), QUORUM, "ALTER TABLE t DROP x");

            for (String where : List.of("WHERE p = 0 AND c = 0", "WHERE p = 0", "")) {
                assertThat(script.execute(outdated, QUORUM, "SELECT v, x FROM t " + where))
                        .containsExactly(Arrays.asList(1, null));
            }
            String update = "UPDATE t SET v = 2 WHERE p = 0 AND c = 0 IF v = 1 AND x = " + value;
            assertThat(script.execute(outdated, QUORUM, update))
                    .containsExactly(Arrays.asList(false, 1, null));
        }
    }
}
