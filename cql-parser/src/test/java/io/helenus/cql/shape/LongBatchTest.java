package io.helenus.cql.shape;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.cql.CqlParser;
import org.junit.jupiter.api.Test;

class LongBatchTest {
    private static final String EIGHT_TOKENS = "DELETE FROM t WHERE k = 1; ";

    private static String batch(int statements) {
        return "BEGIN BATCH " + EIGHT_TOKENS.repeat(statements) + "APPLY BATCH";
    }

    @Test
    void aBatchHasAShapeOnlyWithinTheTokenLimitOfTheParser() {
        String within = batch(CqlParser.TOKENS_MAX / 16);
        assertThat(within.length()).isGreaterThan(CqlParser.TOKENS_MAX);
        assertThat(BatchShape.of(within, () -> {}) != null).isTrue();
        assertThat(BatchShape.of(batch(CqlParser.TOKENS_MAX / 8), () -> {}) == null).isTrue();
    }
}
