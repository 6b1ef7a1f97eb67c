package io.helenus.test.simulation.cluster.directed.disk;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// `DROP TABLE` meets a flush of the same table.
@ExtendWith(Directed.class)
final class DropDuringFlushTest {
    private static SimulatedNode start(Script script) {
        script.start(1);
        script.insert(script.node(0), ONE, 5);
        return script.node(0);
    }

    @Test
    void theLossOfItsFileIsNoDiskFailure(Script script) {
        SimulatedNode node = start(script);
        AtomicBoolean hasDropped = new AtomicBoolean();
        node.disk.setObserver(_ -> {
            boolean isRenamed =
                    node.disk.files().stream().anyMatch(file -> file.toString().endsWith(".sst"));
            if (isRenamed && !hasDropped.getAndSet(true)) {
                script.fork(() -> script.execute(node, ONE, "DROP TABLE kv")).join();
            }
        });

        script.post(node, "/v1/flush");

        assertThat(hasDropped).isTrue();
        assertThat(script.execute(node, ONE, "SELECT key FROM system.local")).hasSize(1);
    }

    @Test
    void aFlushBehindAFailedOneEnds(Script script) {
        SimulatedNode node = start(script);
        node.disk.setFull(true);
        assertThat(script.scenario.admin.post(node, "/v1/flush").error()).contains("No space left");
        node.disk.setFull(false);
        var waiting = script.inside(node, () -> script.table(node, "kv").flush());

        script.define("DROP TABLE kv");

        script.await("the flush ends", 10, waiting::isDone);
    }

    @Tag("ci")
    @Test
    void injectedBugsAreFound() throws IOException {
        KnownBug bug =
                KnownBug.of(
                        "a flush outlives its table",
                        0,
                        "",
                        "storage/TableFlusher.java",
                        "isDropped = true; retry();",
                        "");
        Directed.assertExposes(
                bug, "cannot be written", getClass(), "theLossOfItsFileIsNoDiskFailure");
        Directed.assertExposes(bug, "the flush ends", getClass(), "aFlushBehindAFailedOneEnds");
    }
}
