package io.helenus.engine.util.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class SlowQueriesTest {
    private final AtomicLong nanos = new AtomicLong();

    private int takeAll(LineBudget budget) {
        int lines = 0;
        while (budget.take()) {
            lines++;
        }
        return lines;
    }

    /// However much there is to tell.
    @Test
    void aLogGetsSoManyLinesAMinute() {
        LineBudget budget = new LineBudget(20, nanos::get);
        assertThat(takeAll(budget)).isEqualTo(20);
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(30));
        assertThat(takeAll(budget)).isEqualTo(10);
        nanos.addAndGet(TimeUnit.HOURS.toNanos(3));
        assertThat(takeAll(budget)).isEqualTo(20);
    }

    @Test
    void noTimeIsSlowIfThereIsNoLimit() {
        assertThat(new SlowQueries(0, nanos::get).isSlow(Long.MAX_VALUE - 1)).isFalse();
        assertThat(new SlowQueries(500, nanos::get).isSlow(500)).isTrue();
        assertThat(new SlowQueries(500, nanos::get).isSlow(499)).isFalse();
    }

    @Test
    void keepsTheLatestHundredDistinctStatements() {
        SlowQueries slow = new SlowQueries(1, nanos::get);
        slow.add("repeated", "a", 900, 7);
        for (int i = 0; i < 150; i++) {
            slow.add("statement " + i, "b", 10, 1);
            slow.add("repeated", "c", 20, 1);
        }
        slow.tick();
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(3));
        assertThat(slow.recent())
                .hasSize(100)
                .startsWith(new SlowQueries.Summary("repeated", 151, 900, 7, "a", 3_000))
                .endsWith(new SlowQueries.Summary("statement 51", 1, 10, 1, "b", 3_000));
    }

    @Test
    void aStatementIsOneShortLine() {
        assertThat(LogText.line(" SELECT *\n\tFROM t\u001b[1m ", 100))
                .isEqualTo("SELECT * FROM t [1m");
        assertThat(LogText.line("x".repeat(50), 10)).isEqualTo("x".repeat(10) + "…");
        assertThat(LogText.line("x".repeat(10) + " \n", 10)).isEqualTo("x".repeat(10));
        assertThat(LogText.line(" \n", 10)).isEmpty();
    }
}
