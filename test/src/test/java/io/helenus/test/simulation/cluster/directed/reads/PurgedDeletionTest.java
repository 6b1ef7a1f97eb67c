package io.helenus.test.simulation.cluster.directed.reads;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.storage.TableStore;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Read repair does not copy a tombstone that every replica may purge.
@ExtendWith(Directed.class)
final class PurgedDeletionTest {
    private static final int GRACE_SECONDS = 20;
    private static final String ROW = " WHERE k = 1 AND c = 1";
    private static final String SELECT = "SELECT * FROM d WHERE k = 1";

    private static void start(Script script) {
        script.disableHints();
        script.start(
                3,
                "CREATE TABLE d (k int, c int, v int, m map<int, int>, PRIMARY KEY (k, c)) WITH tombstone_gc = {'mode': 'timeout'} AND gc_grace_seconds = "
                        + GRACE_SECONDS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM d" + ROW,
                "DELETE FROM d WHERE k = 1 AND c > 0",
                "DELETE v FROM d" + ROW,
                "DELETE FROM d WHERE k = 1",
                "INSERT INTO d (k, c, v) VALUES (1, 1, null) USING TTL 1"
            })
    void aPurgeableTombstoneIsNotCopied(String deletion, Script script) {
        start(script);
        script.writeOnlyTo(script.node(0), deletion);
        script.sleep((GRACE_SECONDS + 2) * SECOND);

        for (SimulatedNode node : script.nodes()) {
            assertThat(script.execute(node, ALL, SELECT)).isEmpty();
            assertThat(script.execute(node, ALL, SELECT + " ORDER BY c DESC")).isEmpty();
        }
        assertThat(replicasWithData(script)).containsExactly(script.node(0));
    }

    @Test
    void aRecentTombstoneIsCopied(Script script) {
        start(script);
        script.writeOnlyTo(script.node(0), "DELETE FROM d" + ROW);

        assertThat(script.execute(ALL, SELECT)).isEmpty();
        assertThat(replicasWithData(script)).hasSize(3);
    }

    /// In reverse, a replica reads elements before the tombstone of their collection or row.
    @ParameterizedTest
    @ValueSource(strings = {"DELETE m FROM d", "DELETE FROM d"})
    void aPurgeableTombstoneStillDeletesInReverse(String deletion, Script script) {
        start(script);
        script.execute(ALL, "UPDATE d SET m[1] = 1" + ROW);
        script.execute(ALL, deletion + ROW);
        script.execute(ALL, "UPDATE d SET m[2] = 2" + ROW);
        script.sleep((GRACE_SECONDS + 2) * SECOND);

        assertThat(script.execute(ALL, "SELECT m FROM d WHERE k = 1 ORDER BY c DESC"))
                .hasToString("[[{2=2}]]");
    }

    private static Stream<SimulatedNode> replicasWithData(Script script) {
        return script.nodes().stream()
                .filter(node -> {
                    TableStore table = script.table(node, "d");
                    return table.memtablePartitions() > 0 || !table.sstables().isEmpty();
                });
    }
}
