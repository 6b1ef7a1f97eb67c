package io.helenus.engine.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.cluster.settings.ClusterSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LiveSettingsTest {
    private static final String NAME = "concurrent_compactors";

    private ClusterSettings cluster = ClusterSettings.NONE;
    private long epoch;

    private static Settings.Builder builder() {
        return Settings.builder(Machine.ofProcess());
    }

    private static LiveSettings configured() {
        return new LiveSettings(builder().set(NAME, "4").build(), false);
    }

    private void alter(LiveSettings settings, String name, @Nullable String value) {
        cluster = cluster.with(name, value, ++epoch);
        settings.follow(cluster);
    }

    private static String shown(LiveSettings settings) {
        Settings now = settings.current();
        return now.texts().get(NAME) + " " + now.sources().get(NAME);
    }

    @Test
    void eachSourceTakesPrecedenceOverTheEarlierOnes(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("helenus.yaml"), NAME + ": 3\n");
        assertThat(builder().build().sources()).containsEntry(NAME, "default");
        assertThat(builder().file(file).build().sources()).containsEntry(NAME, "file");
        var settings = new LiveSettings(builder().file(file).set(NAME, "4").build(), false);
        List<Integer> applied = new ArrayList<>();
        List<String> announced = new ArrayList<>();
        settings.bind(Setting.CONCURRENT_COMPACTORS, applied::add);
        settings.addListener(change -> announced.add(change.before() + ">" + change.after()));
        assertThat(shown(settings)).isEqualTo("4 command_line");

        alter(settings, NAME, "5");
        assertThat(shown(settings)).isEqualTo("5 cluster");
        settings.override(NAME, "6");
        alter(settings, "max_hint_window", "1h");
        assertThat(shown(settings)).isEqualTo("6 node");
        alter(settings, NAME, "5");
        assertThat(shown(settings)).isEqualTo("5 cluster");
        alter(settings, NAME, null);
        assertThat(shown(settings)).isEqualTo("4 command_line");

        assertThat(applied).containsExactly(5, 6, 5, 4);
        assertThat(announced).containsExactly("4>5", "5>6", "3h>1h", "6>5", "5>4");
    }

    @Test
    void aValueThatCannotBeAppliedIsReportedAndLeavesTheOldOneInForce() {
        LiveSettings settings = configured();
        alter(settings, NAME, "9");
        settings.bind(
                Setting.CONCURRENT_COMPACTORS,
                count -> {
                    if (count > 8) {
                        throw new IllegalStateException("too many threads");
                    }
                });
        assertThat(shown(settings)).isEqualTo("4 command_line");
        assertThat(settings.problems()).containsEntry(NAME, "too many threads");

        alter(settings, NAME, "5");
        assertThatThrownBy(() -> settings.override(NAME, "10")).hasMessage("too many threads");

        assertThat(shown(settings)).isEqualTo("5 cluster");
        assertThat(settings.problems()).isEmpty();
    }

    @Test
    void namesAndValuesOfAnotherReleaseAreSkippedAndCanBeReset() {
        LiveSettings settings = configured();
        alter(settings, "of_the_future", "1");
        alter(settings, NAME, "auto");
        alter(settings, "max_hint_window", "1h");

        assertThat(settings.problems()).containsOnlyKeys("of_the_future", NAME);
        assertThat(settings.current().texts()).containsEntry("max_hint_window", "1h");
        assertThat(settings.validate("of_the_future", null, cluster)).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    read_request_timeout        | 1ms | must be a duration from 10ms
                    request_timeout             | 1s  | cannot change at run time
                    read_request_timeot         | 1s  | did you mean 'read_request_timeout'
                    tombstone_failure_threshold | 10  | tombstone_warn_threshold is 1000, must be at most
                    """)
    void invalidChangesAreRefused(String name, String value, String error) {
        assertThatThrownBy(() -> configured().validate(name, value, cluster))
                .hasMessageContaining(error);
    }

    @Test
    void aConflictThatAResetLeavesBlocksNoOtherChange() {
        LiveSettings settings = configured();
        alter(settings, "tombstone_failure_threshold", "10");

        assertThat(settings.validate("max_hint_window", "60m", cluster)).isEqualTo("1h");
        assertThat(settings.current().get(Setting.TOMBSTONE_FAILURE_THRESHOLD)).isEqualTo(10);
    }

    @Test
    void reportsShowNoSecret() {
        Settings configured =
                builder().set("client_encryption_options.keystore_password", "hunter2").build();
        LiveSettings settings = new LiveSettings(configured, false);
        alter(settings, NAME, "5");

        assertThat(settings.statuses().toString()).doesNotContain("hunter2");
        assertThat(RedactedSettings.text(settings.current()))
                .doesNotContain("hunter2")
                .contains(NAME + ": 5 # source: cluster\n");
    }
}
