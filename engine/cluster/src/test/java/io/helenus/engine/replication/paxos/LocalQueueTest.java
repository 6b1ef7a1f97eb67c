package io.helenus.engine.replication.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class LocalQueueTest {
    private final LocalQueue<String> queue = new LocalQueue<>();
    private final List<String> woken = new ArrayList<>();

    /// Each letter is a partition, in a stripe of its own.
    private static List<PaxosKey> keys(String partitions) {
        return partitions
                .chars()
                .mapToObj(key -> new byte[] {0, (byte) key, 0, 0, 0, 0, 0, 0, 0, 1, (byte) key})
                .map(partition -> new PaxosKey(new UUID(1, 1), partition))
                .toList();
    }

    private LocalQueue<String>.Ticket join(String partitions) {
        return queue.join(keys(partitions), partitions, () -> woken.add(partitions));
    }

    @Test
    @Timeout(60)
    void concurrentStatementsNeverShareAPartitionAndEachRunsOnce() {
        record Statement(String partitions, Semaphore woken) {}
        LocalQueue<Statement> shared = new LocalQueue<>();
        int[] counts = new int['e' + 1]; // guarded only by the tickets
        Consumer<String> client =
                partitions -> {
                    for (int i = 0; i < 1_000; i++) {
                        Statement own = new Statement(partitions, new Semaphore(0));
                        var ticket = shared.join(keys(partitions), own, own.woken()::release);
                        if (!ticket.isFirst()) {
                            own.woken().acquireUninterruptibly();
                        }
                        List<Statement> group = new ArrayList<>(List.of(own));
                        if (ticket.start(group::add) == LocalQueue.Start.STARTED) {
                            group.forEach(each ->
                                    each.partitions().chars().forEach(key -> counts[key]++));
                            ticket.leave();
                            group.forEach(each -> each.woken().release());
                        }
                    }
                };

        Stream.of("a", "ab", "bc", "c", "cde", "ea", "d")
                .map(each ->
                        CompletableFuture.runAsync(
                                () -> client.accept(each), Thread.ofPlatform().daemon()::start))
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(Arrays.copyOfRange(counts, 'a', counts.length))
                .containsExactly(3_000, 2_000, 3_000, 2_000, 2_000);
        assertThat(shared.anyMatch(_ -> true)).isFalse();
    }

    @Test
    void aLargeTransactionIsNotOvertaken() {
        LocalQueue<String>.Ticket first = join("a");
        LocalQueue<String>.Ticket large = join("ab");
        LocalQueue<String>.Ticket small = join("b");
        assertThat(join("c").isFirst()).isTrue();
        assertThat(small.isFirst()).isFalse();

        first.leave();
        assertThat(woken).containsExactly("ab");
        large.leave();
        assertThat(woken).containsExactly("ab", "b");
        assertThat(small.isFirst()).isTrue();
    }

    @Test
    void aTimeoutFreesOnlyThePartitionsInWhichItWasFirst() {
        join("a");
        LocalQueue<String>.Ticket timedOut = join("ab");
        join("a");
        join("b");

        timedOut.leave();

        assertThat(woken).containsExactly("b");
    }

    @Test
    void aGroupTakesOverThePartitionsOfItsStatementsButNoneThatAnotherWaitsFor() {
        var first = join("a");
        var connected = join("c");
        join("abc");
        join("be");
        join("ea");
        join("d");
        List<String> group = new ArrayList<>();
        assertThat(first.start(each -> !each.equals("be") && group.add(each)))
                .isEqualTo(LocalQueue.Start.STARTED);
        assertThat(group).containsExactly("c", "abc");
        assertThat(connected.start(group::add)).isEqualTo(LocalQueue.Start.ABSORBED);
        connected.leave();
        assertThat(join("c").isFirst()).isFalse();
        first.leave();
        assertThat(woken).containsExactlyInAnyOrder("be", "c");
    }
}
