package io.helenus.test.simulation.cluster.directed.topology;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The cluster metadata never outgrows the snapshot that a node can read.
@Tag("extended")
@ExtendWith(Directed.class)
final class MetadataSizeTest {
    @Test
    void aNodeRestartsAfterTooManyLargeDefinitions(Script script) {
        script.start(1);
        SimulatedNode node = script.node(0);
        String create = "CREATE TABLE t%s (k int PRIMARY KEY) WITH comment = '%s'";
        String comment = "x".repeat(1 << 20);
        for (int i = 0; i < 425; i++) { // the 500th entry writes a snapshot
            script.define("ALTER TABLE kv WITH gc_grace_seconds = " + i);
        }
        int tables = 0;
        while (tables < 66 && script.attempt(node, ONE, create.formatted(tables, comment)).isOk()) {
            tables++;
        }
        for (int i = 0; i < 20; i++) {
            script.define("ALTER TABLE kv WITH gc_grace_seconds = " + i);
        }
        script.sleep(10 * SECOND);

        node.kill();
        script.startAll();

        assertThat(script.failure(node, ONE, create.formatted(tables, comment)).toString())
                .contains("cluster metadata", "the limit is 62914560");
        script.define("DROP TABLE t0", create.formatted(tables, comment));
    }
}
