package io.helenus.test.simulation.cluster.directed.disk;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.storage.manifest.Manifest;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A manifest loses its end after the commit log has released the rows of the last flush.
@ExtendWith(Directed.class)
final class CutManifestTest {
    private static final int ROWS = 20;
    private static final int EDIT_OVERHEAD_BYTES = 16;

    private static Path manifest(Script script) {
        return script.table(script.node(0), "kv").directory().resolve(Manifest.FILE_NAME);
    }

    private static void flush(Script script, int rows) {
        script.insert(script.node(0), ALL, rows);
        script.postAll("/v1/flush");
    }

    private static void cut(Script script, IntUnaryOperator length) throws IOException {
        SimulatedNode node = script.node(0);
        script.postAll("/v1/flush");
        node.kill(); // the next process releases the segment
        script.startAll();
        script.postAll("/v1/flush");
        script.sleep(SECOND);
        Path path = manifest(script);
        node.kill();
        byte[] whole = Files.readAllBytes(path);
        Files.write(path, Arrays.copyOf(whole, length.applyAsInt(whole.length)));
        script.startAll();
    }

    @Tag("ci")
    @Test
    void theLastEditHoldsNoRows(Script script) throws IOException {
        script.start(1);
        flush(script, ROWS);

        cut(script, length -> length - 1);

        assertThat(script.execute(ONE, CorruptFiles.SCAN)).hasSize(ROWS);
    }

    @Tag("extended")
    @Test
    void aCutInsideTheAddingEditHeals(Script script) throws IOException {
        assertHeals(script, announcement -> announcement + 20);
    }

    @Tag("extended")
    @Test
    void aCutJustBeforeTheAddingEditHeals(Script script) throws IOException {
        assertHeals(script, announcement -> announcement);
    }

    @Tag("extended")
    @Test
    void aCutBeforeTheAnnouncementHeals(Script script) throws IOException {
        assertHeals(script, _ -> 0);
    }

    /// @param kept the bytes that remain of the last flush's edits, given the size of the first one
    private static void assertHeals(Script script, IntUnaryOperator kept) throws IOException {
        script.settings.put("auto_repair_enabled", "true");
        script.start(3);
        SimulatedNode node = script.node(0);
        flush(script, 1);
        int before = (int) Files.size(manifest(script));
        flush(script, ROWS);
        int items = ByteBuffer.wrap(Files.readAllBytes(manifest(script))).getInt(before);
        script.sleep(420 * SECOND); // repair verifies the table

        cut(script, _ -> before + kept.applyAsInt(items + EDIT_OVERHEAD_BYTES));

        assertThat(node.disk.files())
                .filteredOn(file -> file.getParent().endsWith("lost+found"))
                .hasSize(1);
        assertThat(script.execute(node, ONE, CorruptFiles.SCAN)).hasSize(ROWS);
        script.await("the healing", 60, () -> script.table(node, "kv").missingRanges() == null);
        script.stop(script.node(1));
        script.stop(script.node(2));
        assertThat(script.execute(node, ONE, CorruptFiles.SCAN)).hasSize(ROWS);
    }
}
