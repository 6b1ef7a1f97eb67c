package io.helenus.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.compaction.Compactions;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Compactions of SSTables that each have one large block among many small ones.
class CompactionMemoryTest {
    private static final int LARGE_BYTES = 400_000;

    private final CompactedTable t = new CompactedTable(new Random(1));

    @AfterEach
    void close() throws IOException {
        assertThat(t.events).noneMatch(event -> event.contains("failure"));
        t.close();
    }

    private void start(long memoryBytes, int files) throws IOException {
        t.memoryBytes = memoryBytes;
        t.itemsPerStep = 50;
        t.node.segmentBytes = 1 << 20;
        t.start();
        t.compactions().setEnabled(false);
        for (int file = 0; file < files; file++) {
            for (int row = 0; row < 100; row++) {
                String value = "x".repeat(row == 0 ? LARGE_BYTES : 100);
                var _ =
                        t.node.write(
                                t.table(), Cql.insertMutation(1, Cql.row(row, file), 1, value));
            }
            t.flush();
        }
        t.node.runExecutor();
    }

    /// Runs all compactions, and returns the most inputs that were being merged at a time after the first block.
    private int mostInputs() {
        int most = 0;
        while (!t.node.executor.isEmpty()) {
            t.node.executor.remove().run();
            int inputs =
                    t.compactions().running().stream()
                            .filter(task -> task.bytesDone() > 0)
                            .mapToInt(Compactions.Task::files)
                            .sum();
            most = Math.max(most, inputs);
        }
        return most;
    }

    @Test
    void aBacklogIsMergedAFewFilesAtATime() throws IOException {
        start(6_000_000, 12);
        Map<String, NaiveTable.Item> before = t.stored();
        t.compactions().setEnabled(true);
        assertThat(mostInputs()).isEqualTo(3);
        assertThat(t.table().sstables()).hasSizeLessThan(4);
        assertThat(t.stored()).isEqualTo(before);
    }

    @Test
    void aMajorCompactionTakesSeveralPasses() throws IOException {
        start(6_000_000, 12);
        Map<String, NaiveTable.Item> before = t.stored();
        var done = t.compactions().major(t.table(), false);
        assertThat(mostInputs()).isEqualTo(3);
        assertThat(done.resultNow().stopped()).isZero();
        assertThat(t.table().sstables()).hasSize(1);
        assertThat(t.stored()).isEqualTo(before);
    }

    private void dieDuringAMerge() throws IOException {
        t.compactions().setEnabled(true);
        t.compactions().tick();
        while (t.compactions().running().stream().noneMatch(task -> task.bytesDone() > 0)) {
            t.node.executor.remove().run();
        }
        t.node.kill();
        t.node.start();
        t.open();
    }

    @Test
    void anOversizedMergeThatEndsTheNodeTwiceIsSkipped() throws IOException {
        start(1_000_000, 8);
        dieDuringAMerge();
        dieDuringAMerge();
        t.compactions().tick();
        assertThat(mostInputs()).isZero();
        assertThat(t.table().sstables()).hasSize(8);

        var done = t.compactions().major(t.table(), false);
        assertThat(mostInputs()).isEqualTo(2);
        assertThat(done).isCompleted();
        assertThat(t.table().sstables()).hasSize(1);
    }
}
