package io.helenus.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.util.threads.CurrentLoop;
import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// An event loop that finds the commit log's lock contended appends its writes together.
class LogAppenderTest {
    private final OneTable t = new OneTable(new Random(5), TestNode.smallBlocks());
    private final Queue<Runnable> loop = new ArrayDeque<>();
    private final List<TestNode.Outcome> outcomes = new ArrayList<>();

    /// Defers row 0: another thread holds the log's lock while it waits for the disk's monitor.
    @BeforeEach
    void contend() throws IOException, InterruptedException {
        t.node.start();
        CurrentLoop.bind(loop::add);
        t.put(2, 0, 1, "uncontended");
        ByteWriter other = Cql.insertMutation(2, Cql.row(1), 1, "holder");
        Thread holder =
                new Thread(() -> {
                    var _ = t.node.engine().write(t.store(), other, new TestNode.Outcome());
                });
        synchronized (t.disk) {
            holder.start();
            while (holder.isAlive() && !waitsForDisk(holder)) {
                Thread.onSpinWait();
            }
            write("a");
        }
        holder.join();
    }

    private static boolean waitsForDisk(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().startsWith(SimulatedDisk.class.getName()));
    }

    @AfterEach
    void unbind() {
        CurrentLoop.bind(null);
    }

    private void write(String value) {
        ByteWriter mutation = Cql.insertMutation(1, Cql.row(outcomes.size()), 1, value);
        outcomes.add(new TestNode.Outcome());
        assertThat(t.node.engine().write(t.store(), mutation, outcomes.getLast()))
                .isEqualTo(WriteOutcome.LATER);
        Arrays.fill(mutation.array(), (byte) 0); // the caller reuses it
    }

    private void endTurn() {
        while (!loop.isEmpty()) {
            loop.remove().run();
        }
    }

    @Test
    void writesAreVisibleOnlyAfterTheirSharedRecord() throws IOException {
        long before = t.node.log().position();
        write("b");
        assertThat(t.get(1, 0) + t.get(1, 1)).isEmpty();
        assertThat(outcomes).noneMatch(outcome -> outcome.applied);

        endTurn();

        assertThat(outcomes).allMatch(outcome -> outcome.applied);
        List<Integer> parts = new ArrayList<>();
        t.node.log().read(before, t.node.log().position(), record -> parts.add(record.parts()));
        assertThat(parts).containsExactly(2);
        t.put(1, 2, 1, "c");
        t.node.restart();
        assertThat(t.get(1, 0) + t.get(1, 1) + t.get(1, 2)).isEqualTo("abc");
    }

    @Test
    void aFlushWaitsForDeferredWrites() throws IOException {
        var flushed = t.store().flush();
        t.node.runExecutor();
        assertThat(flushed).isNotDone();
        write("b");

        endTurn();
        t.node.runAgents();
        t.node.runExecutor();
        t.node.runAgents();
        t.node.runExecutor();

        assertThat(flushed).isCompleted();
        t.node.restart();
        assertThat(t.get(1, 0) + t.get(1, 1)).isEqualTo("ab");
    }

    @Test
    void batchesBeyondTheSegmentWaitForTheNextOne() throws IOException {
        String value = "x".repeat(900);
        for (int i = 0; i < 90; i++) {
            write(value);
        }
        endTurn();
        assertThat(outcomes.getLast().applied).isFalse();

        t.node.runAgents();

        assertThat(outcomes).allMatch(outcome -> outcome.applied);
        t.node.restart();
        for (int row = 1; row <= 90; row++) {
            assertThat(t.get(1, row)).isEqualTo(value);
        }
    }

    @Test
    void aFailedAppendFailsEveryWriteAndBlocksNoFlush() {
        write("b");
        t.node.mayThrow = true;
        t.disk.failAfter(0);

        endTurn();

        t.disk.failAfter(Long.MAX_VALUE);
        assertThat(outcomes).allMatch(outcome -> outcome.failure != null && !outcome.applied);
        assertThat(t.get(1, 0) + t.get(1, 1)).isEmpty();
        t.flush();
    }
}
