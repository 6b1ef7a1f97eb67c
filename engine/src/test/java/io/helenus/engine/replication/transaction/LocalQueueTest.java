package io.helenus.engine.replication.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.replication.paxos.PaxosKey;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class LocalQueueTest {
    private final LocalQueue queue = new LocalQueue();
    private final List<String> woken = new ArrayList<>();

    /// Each letter is a partition.
    private LocalQueue.Ticket join(String partitions) {
        List<PaxosKey> keys =
                partitions
                        .chars()
                        .mapToObj(key -> new byte[] {0, 0, 0, 0, 0, 0, 0, 0, 0, 1, (byte) key})
                        .map(partition -> new PaxosKey(new UUID(1, 1), partition))
                        .toList();
        return queue.join(keys, () -> woken.add(partitions));
    }

    @Test
    void aLargeTransactionIsNotOvertaken() {
        LocalQueue.Ticket first = join("a");
        LocalQueue.Ticket large = join("ab");
        LocalQueue.Ticket small = join("b");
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
        LocalQueue.Ticket timedOut = join("ab");
        join("a");
        join("b");

        timedOut.leave();

        assertThat(woken).containsExactly("b");
    }
}
