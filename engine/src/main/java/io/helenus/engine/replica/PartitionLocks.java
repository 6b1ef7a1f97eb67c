package io.helenus.engine.replica;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Serializes read-before-write operations on a partition, from the read to the end of the write. A waiter is called
/// back when it gets the lock; no thread blocks. Locks are striped by token. Any thread.
public final class PartitionLocks {
    private static final int QUEUES = 1024;

    private final Queue<Turn>[] waiting;
    private final @Nullable Turn[] holders = new Turn[QUEUES]; // each guarded by its queue
    private final Executor executor;

    /// @param executor runs what had to wait; it may wait for a disk
    @SuppressWarnings({"unchecked", "rawtypes"}) // there are no arrays of Queue<Turn>
    public PartitionLocks(Executor executor) {
        this.executor = executor;
        waiting = new Queue[QUEUES];
        for (int i = 0; i < QUEUES; i++) {
            waiting[i] = new ArrayDeque<>(0);
        }
    }

    /// Takes a turn if nobody is before it in any of the queues.
    ///
    /// @return null if it would have to wait
    public @Nullable Turn tryEnter(long... tokens) {
        Turn turn = new Turn(queuesOf(tokens), null);
        while (turn.entered < turn.queues.length) {
            int queue = turn.queues[turn.entered];
            synchronized (waiting[queue]) {
                if (holders[queue] != null) {
                    break;
                }
                holders[queue] = turn;
            }
            turn.entered++;
        }
        if (turn.entered == turn.queues.length) {
            return turn;
        }
        turn.end();
        return null;
    }

    /// Queues for these partitions.
    ///
    /// @param task gets the turn when it has come, on the executor
    public void enter(Task task, long... tokens) {
        goOn(new Turn(queuesOf(tokens), task));
    }

    /// Queues for all partitions that there are.
    ///
    /// @param task gets the turn when it has come, on the executor
    public void enterAll(Task task) {
        goOn(new Turn(IntStream.range(0, QUEUES).toArray(), task));
    }

    /// What is done in a turn, which it has to end.
    @FunctionalInterface
    public interface Task {
        void run(Turn turn);
    }

    /// Always in the same order, so nobody waits for somebody who waits for him.
    private static int[] queuesOf(long[] tokens) {
        int[] queues = new int[tokens.length];
        for (int i = 0; i < queues.length; i++) {
            queues[i] = Math.floorMod(Long.hashCode(tokens[i]), QUEUES);
        }
        return queues.length == 1 ? queues : Arrays.stream(queues).sorted().distinct().toArray();
    }

    private void goOn(Turn turn) {
        while (turn.entered < turn.queues.length) {
            int queue = turn.queues[turn.entered];
            synchronized (waiting[queue]) {
                if (holders[queue] != null) {
                    waiting[queue].add(turn);
                    return;
                }
                holders[queue] = turn;
            }
            turn.entered++;
        }
        executor.execute(turn);
    }

    /// The right to read and write some partitions, until it is given back.
    public final class Turn implements Runnable {
        private final int[] queues;
        private final @Nullable Task task;
        private int entered; // by whoever moves it on: the queues order that
        private boolean ended;

        private Turn(int[] queues, @Nullable Task task) {
            this.queues = queues;
            this.task = task;
        }

        @Override
        public void run() {
            if (task != null) {
                task.run(this);
            }
        }

        /// Any thread, more than once if need be.
        public void end() {
            synchronized (this) {
                if (ended) {
                    return;
                }
                ended = true;
            }
            for (int i = 0; i < entered; i++) {
                int queue = queues[i];
                Turn next;
                synchronized (waiting[queue]) {
                    next = waiting[queue].poll();
                    holders[queue] = next;
                }
                if (next != null) {
                    next.entered++;
                    goOn(next);
                }
            }
        }
    }
}
