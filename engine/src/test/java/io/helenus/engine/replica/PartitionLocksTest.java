package io.helenus.engine.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class PartitionLocksTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final PartitionLocks queues = new PartitionLocks(tasks::add);

    @Test
    void aTurnThatIsFreeIsTakenAtOnce() {
        PartitionLocks.Turn turn = queues.tryEnter(1, 2);

        assertThat(turn).isNotNull();
        assertThat(queues.tryEnter(2, 3)).isNull();
        assertThat(queues.tryEnter(3)).as("not kept by who had to wait").isNotNull();
        turn.end();
        turn.end();
        assertThat(queues.tryEnter(1)).isNotNull();
    }

    @Test
    void whoCameFirstIsFirst() {
        List<Integer> order = new ArrayList<>();
        PartitionLocks.Turn first = queues.tryEnter(7);
        for (int i = 0; i < 5; i++) {
            int number = i;
            queues.enter(
                    turn -> {
                        order.add(number);
                        turn.end();
                    },
                    7);
        }
        assertThat(tasks).isEmpty();
        assertThat(first).isNotNull();
        first.end();
        runAll();

        assertThat(order).containsExactly(0, 1, 2, 3, 4);
    }

    /// Whatever the order in which turns begin and end.
    @Property(tries = 300, seed = "1")
    void everybodyHasHisPartitionsForHimselfAndAllHaveATurn(@ForAll long seed) {
        Random random = new Random(seed);
        Set<Long> taken = new HashSet<>();
        List<Runnable> ends = new ArrayList<>();
        int[] done = {0};
        int turns = 40;
        for (int i = 0; i < turns; i++) {
            Set<Long> wanted = new HashSet<>();
            for (int j = 0; j <= random.nextInt(3); j++) {
                wanted.add((long) random.nextInt(6));
            }
            queues.enter(
                    turn -> {
                        for (Long token : wanted) {
                            assertThat(taken.add(token)).as("token %s is free", token).isTrue();
                        }
                        ends.add(() -> {
                            taken.removeAll(wanted);
                            done[0]++;
                            turn.end();
                        });
                    },
                    wanted.stream().mapToLong(Long::longValue).toArray());
            if (random.nextBoolean()) {
                step(random, ends);
            }
        }
        while (!tasks.isEmpty() || !ends.isEmpty()) {
            step(random, ends);
        }

        assertThat(done[0]).isEqualTo(turns);
    }

    private void step(Random random, List<Runnable> ends) {
        Runnable task = random.nextBoolean() ? tasks.poll() : null;
        if (task != null) {
            task.run();
        } else if (!ends.isEmpty()) {
            ends.remove(random.nextInt(ends.size())).run();
        }
    }

    private void runAll() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }
}
