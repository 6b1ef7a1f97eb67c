package io.helenus.tools;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `-p` is the port in some commands and the password in others.
class ShortOptionTest {
    private final Console console = new Console();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node -p hunter2 status",
                "node status -p -hunter2",
                "node -phunter2 status",
                "node -p 777777 status",
                "node --port 1 -p 7777 status",
                "node -p 7777 --port 1 status",
                "backup list -p hunter2",
                "rolling restart -p=hunter2",
                "bulk sstableloader -p hunter2",
                "changes ks.t -u ada -pw hunter2"
            })
    void aPasswordInPlaceOfThePortIsNotEchoed(String line) {
        assertThat(console.run(line.split(" "))).isEqualTo(2);
        assertThat(console.err()).contains("use --password").doesNotContain("hunter2", "7777");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node status -phunter2",
                "node status -pwhunter2",
                "node status --pasword=hunter2",
                "backup -p hunter2 list",
                "migrate --from 127.0.0.1 --to 127.0.0.1 -p hunter2",
                "changes ks.t --passwd hunter2",
                "quickstart -phunter2"
            })
    void aPasswordOfAnUnknownOptionIsNotEchoed(String line) {
        assertThat(console.run(line.split(" "))).isEqualTo(2);
        assertThat(console.err()).containsIgnoringCase("unknown option").doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bench load -p 9043", "changes ks.t -p 9043"})
    void aPortInPlaceOfThePasswordIsExplained(String line) {
        assertThat(console.run(line.split(" "))).isEqualTo(2);
        assertThat(console.err()).contains("use --host HOST:PORT").doesNotContain("9043");
    }
}
