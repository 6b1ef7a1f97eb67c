package io.helenus.cql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class BoundedRedactionTest {
    @Test
    void aStatementWithTooManyTokensIsCutOffWhereAPasswordMayBegin() {
        String select = "SELECT * FROM t WHERE password = 'x' AND k IN (%s1)";
        String small = select.formatted("");
        assertThat(PasswordRedaction.redactBounded(small)).isEqualTo(small);
        assertThat(PasswordRedaction.redactBounded(select.formatted("1,".repeat(5_000))))
                .startsWith("SELECT * FROM t WHERE password")
                .endsWith(PasswordRedaction.MASK)
                .doesNotContain("'x'");
    }
}
