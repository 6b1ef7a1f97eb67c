package io.helenus.engine.replication.changefeed.horizon;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ChangeClockTest {
    private final ChangeClock clock = new ChangeClock(() -> 1_000);

    @Test
    void theOldestOpenWriteOfAnyThreadHoldsTheHorizonBack() {
        List<ChangeClock.Ticket> tickets =
                Stream.generate(() ->
                                CompletableFuture.supplyAsync(
                                                clock::begin, Thread::startVirtualThread)
                                        .join())
                        .limit(100)
                        .toList();

        for (ChangeClock.Ticket oldest : tickets) {
            assertThat(clock.finishedUntil(5_000, true)).isEqualTo(oldest.time - 1);
            oldest.acknowledge();
            assertThat(clock.finishedUntil(5_000, true)).isGreaterThanOrEqualTo(oldest.time);
            assertThat(clock.finishedUntil(5_000, false)).isEqualTo(oldest.time - 1);
            oldest.end();
            oldest.end();
        }
        assertThat(clock.finishedUntil(5_000, false)).isEqualTo(5_000);
    }

    @Test
    void concurrentWritesGetDifferentTimes() {
        assertThat(
                        IntStream.range(0, 20_000)
                                .parallel()
                                .mapToLong(_ -> clock.begin().time)
                                .distinct()
                                .count())
                .isEqualTo(20_000);
    }
}
