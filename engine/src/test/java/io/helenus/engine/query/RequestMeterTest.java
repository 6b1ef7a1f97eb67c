package io.helenus.engine.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.query.execution.RequestMeter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RequestMeterTest {
    /// What a client writes is nobody's business who reads the log.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "INSERT INTO users (name, password) VALUES ('ada', 'it''s 7')|INSERT INTO users (name, password) VALUES (?, ?)",
                "UPDATE t SET v = 0xcafe, b = true WHERE k = -12 AND c = ?|UPDATE t SET v = ?, b = ? WHERE k = -? AND c = ?",
                "INSERT INTO t (k) VALUES ($$it$$) -- 'pin 42'|INSERT INTO t (k) VALUES (?) ?",
                "DELETE FROM \"T\" WHERE k = 'never ends|DELETE FROM \"T\" WHERE k = ?"
            })
    void constantsOfWritesAreLeftOut(String text, String logged) {
        assertThat(RequestMeter.withoutValues(text)).isEqualTo(logged);
    }

    @Test
    void nothingIsToldOfAConstantThatALongTextIsCutIn() {
        String end = "', 5e8f4a2b-1234-4d5e-9abc-def012345678)";
        for (int length = 3_930; length < 4_000; length++) {
            String text = "INSERT INTO t (k, v) VALUES ('" + "x".repeat(length) + end;
            assertThat(RequestMeter.withoutValues(text))
                    .startsWith("INSERT INTO t (k, v) VALUES (?")
                    .doesNotContain("5e", "4a2b", "xx");
        }
    }
}
