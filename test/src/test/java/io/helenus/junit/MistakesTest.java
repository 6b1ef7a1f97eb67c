package io.helenus.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.config.SettingsException;
import io.helenus.engine.error.CqlException;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/// What people are told who configure their tests wrongly, and that nodes tidy up.
@Tag("ci")
final class MistakesTest {
    @Test
    void settingsAreNamesWithValues() {
        assertThat(HelenusExtension.settings("")).isEmpty();
        assertThat(HelenusExtension.settings("a=1, b = x=y ,"))
                .isEqualTo(Map.of("a", "1", "b", "x=y"));
        assertThatThrownBy(() -> HelenusExtension.settings("a=1, b"))
                .isInstanceOf(ExtensionConfigurationException.class)
                .hasMessage("helenus.settings has b, which is not like name=value");
    }

    @Test
    void clocksStartAtInstants() {
        assertThatThrownBy(() -> HelenusExtension.start("2026-01-01"))
                .isInstanceOf(ExtensionConfigurationException.class)
                .hasMessage("The clockStart 2026-01-01 is not like 2026-01-01T00:00:00Z");
    }

    @Test
    void schemasAreResourcesOfCql() {
        TemporaryNode node = TemporaryNode.start(Clock.systemUTC(), Map.of());
        try (node) {
            KeyspaceLease lease = new KeyspaceLease(node, "schema", null, false);
            assertThatThrownBy(() -> lease.execute(MistakesTest.class, "none.cql"))
                    .isInstanceOf(ExtensionConfigurationException.class)
                    .hasMessage(
                            "io.helenus.junit.MistakesTest has the schema none.cql, and there is no"
                                    + " such resource");
            assertThatThrownBy(() -> lease.execute(MistakesTest.class, "MistakesTest.class"))
                    .isInstanceOf(CqlException.class);
            assertThat(node.directory()).isDirectory();
        }
        assertThat(node.directory()).doesNotExist();
    }

    @Test
    void unknownSettingsAreNamed() {
        Map<String, String> settings = Map.of("memory_totl", "96MiB");
        assertThatThrownBy(() -> TemporaryNode.start(Clock.systemUTC(), settings))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("memory_totl");
    }
}
