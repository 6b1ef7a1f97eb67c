package io.helenus.test.simulation.cluster.directed.reads;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// If a column has two indexes, the one that is searched also decides which values match.
@ExtendWith(Directed.class)
@Tag("extended")
final class TwoIndexesTest {
    @Test
    void anOverwrittenValueDoesNotChangeTheResult(Script script) {
        script.start(3);
        script.define(
                "CREATE TABLE t (k int PRIMARY KEY, v text)",
                "CREATE INDEX exact ON t (v)",
                "CREATE INDEX folded ON t (v) USING 'sai' WITH OPTIONS = {'case_sensitive': 'false'}");
        script.execute(ALL, "UPDATE t SET v = 'a' WHERE k IN (1, 2)");
        script.execute(ALL, "UPDATE t SET v = 'A' WHERE k IN (2, 3)");
        String select = "SELECT k FROM t WHERE v = 'a'";
        assertThat(script.execute(ALL, select + " WITH included_indexes = {folded}")).hasSize(3);
        assertThat(script.execute(ALL, select + " WITH included_indexes = {exact}"))
                .hasToString("[[1]]");
        assertThat(script.execute(ALL, select)).hasToString("[[1]]");
    }
}
