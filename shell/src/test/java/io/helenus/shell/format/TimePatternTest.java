package io.helenus.shell.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimePatternTest {
    private static final long TIME = 1_430_659_854_234L; // 2015-05-03 13:30:54.234 UTC

    /// The texts are what Python's strftime makes.
    @ParameterizedTest
    @CsvSource({
        "%Y-%m-%d %H:%M:%S.%f%z, 2015-05-03 13:30:54.234000+0000",
        "%d/%m/%y %I:%M %p, 03/05/15 01:30 PM",
        "%a %b %d %Y, Sun May 03 2015",
        "%A %B %j 100%%, Sunday May 123 100%",
        "%H%M%S%f, 133054234000"
    })
    void timesAreWrittenAsPythonWritesThem(String pattern, String text) {
        assertThat(TimePattern.of(pattern, false).format(TIME, ZoneOffset.UTC)).isEqualTo(text);
    }

    @Test
    void copyHasMilliseconds() {
        assertThat(TimePattern.of("%S.%f %f", true).format(TIME, ZoneOffset.UTC))
                .isEqualTo("54.234 234000");
        StringBuilder text = new StringBuilder();
        TimePattern.appendDefault(TIME, text);
        assertThat(text)
                .hasToString(
                        TimePattern.of(TimePattern.DEFAULT, true).format(TIME, ZoneOffset.UTC));
        text.setLength(0);
        TimePattern.appendDefault(Long.MAX_VALUE / 1000, text);
        assertThat(text).hasToString(String.valueOf(Long.MAX_VALUE / 1000));
    }

    @Test
    void whatIsUnknownIsNamed() {
        assertThatThrownBy(() -> TimePattern.of("%Y %Q", false)).hasMessageContaining("%Q");
    }
}
