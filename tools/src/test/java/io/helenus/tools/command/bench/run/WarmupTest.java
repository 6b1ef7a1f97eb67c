package io.helenus.tools.command.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class WarmupTest {
    /// @param jitPercents of the server's CPU time in each second
    private static int lastSecond(int... jitPercents) {
        Warmup warmup = new Warmup(Duration.ofSeconds(4), Duration.ofMinutes(1));
        int second = 1;
        while (!warmup.isOver(
                TimeUnit.SECONDS.toNanos(second),
                new ServerCpu.Reading(100, jitPercents[second - 1]))) {
            second++;
        }
        return second;
    }

    @Test
    void endsAfterItsMinimumAndThreeQuietSeconds() {
        assertThat(lastSecond(0, 0, 0, 0, 0)).isEqualTo(4);
        assertThat(lastSecond(50, 1, 1, 20, 2, 2, 2, 2)).isEqualTo(7);
    }
}
