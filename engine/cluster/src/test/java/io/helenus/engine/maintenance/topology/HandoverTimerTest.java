package io.helenus.engine.maintenance.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.Handover;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The operation has 16 steps of one token each.
class HandoverTimerTest {
    private final HandoverTimer timer = new HandoverTimer();
    private int steps;

    private static RangeSet tokens(int from, int to) {
        return from == to ? RangeSet.EMPTY : new RangeSet(List.of(new TokenRange(from, to)));
    }

    private void at(int second, int switched, boolean streams) {
        steps = switched;
        timer.changed(tokens(0, steps), streams, TimeUnit.SECONDS.toNanos(second));
    }

    private @Nullable Duration leftAt(int second) {
        var step = new Handover.Step(tokens(steps, steps + 1), 1, false);
        return timer.timeLeft(
                new Handover(tokens(0, steps), List.of(step), false),
                set -> set.ranges().stream().mapToLong(r -> r.right() - r.left()).sum() / 16.0,
                TimeUnit.SECONDS.toNanos(second));
    }

    @Test
    void countsDownFromTheFirstSwitchButNotBeyondTheCurrentStep() {
        at(0, 0, true);
        assertThat(leftAt(9)).isNull();
        at(10, 1, true);
        assertThat(leftAt(10)).hasSeconds(150);
        assertThat(leftAt(14)).hasSeconds(146);
        assertThat(leftAt(500)).hasSeconds(140);
    }

    @Test
    void leavesPausesOut() {
        at(0, 0, true);
        at(10, 1, true);
        at(14, 1, false);
        assertThat(leftAt(900)).hasSeconds(146);
        at(1000, 1, true);
        at(1006, 2, true);
        assertThat(leftAt(1006)).hasSeconds(140);
    }

    @Test
    void followsANewRateOnANodeThatHasMissedTheStart() {
        at(0, 3, true);
        at(100, 4, true);
        assertThat(leftAt(100)).hasSeconds(1200);
        for (int i = 1; i <= 4; i++) {
            at(100 + i, 4 + i, true);
        }
        assertThat(leftAt(104)).hasSeconds(8);
    }
}
