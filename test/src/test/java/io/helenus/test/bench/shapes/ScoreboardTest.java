package io.helenus.test.bench.shapes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ScoreboardTest {
    private final Scoreboard scores = new Scoreboard(List.of("first", "other"));

    @Test
    void comparesTheBestRoundsOfTheShapesThatBothServersHave() {
        add("unmatched", "first", 1);
        assertThat(scores.ratios("other")).isEmpty();

        add("read", "first", 4, 2, 3);
        add("read", "other", 20, 90);
        add("write", "first", 5);
        add("write", "other", 30, 20);

        assertThat(scores.ratios("other")).contains(new Scoreboard.Ratios(2, 7, 4, "write"));
        assertThat(scores.toString()).contains("unmatched", "median 7.00, worst 4.00 (write)");
    }

    private void add(String shape, String server, double... micros) {
        for (double round : micros) {
            scores.add(
                    shape, server, new Measurement(1, 1, new CpuTimes.Usage(1e3 * round, 0, "")));
        }
    }
}
