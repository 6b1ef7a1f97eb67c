package io.helenus.gossip.snitch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.gossip.Location;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class SnitchTest {
    private static final String FILE = "cassandra-rackdc.properties";

    @Test
    void theFileNamesDataCenterAndRack() {
        String text = "# ours\n\n! yes\n  dc = east 1\nrack:r=1\nprefer_local= True\n";
        assertThat(RackDcProperties.parse(FILE, text))
                .isEqualTo(new RackDcProperties(new Location("east 1", "r=1"), true));
        assertThat(RackDcProperties.parse(FILE, "rack=b\r\ndc=a\r\n"))
                .isEqualTo(new RackDcProperties(new Location("a", "b"), false));
    }

    record Refused(String text, String message) {}

    static Stream<Refused> refused() {
        return Stream.of(
                new Refused("dc=a", ": rack is missing"),
                new Refused("", ": dc is missing"),
                new Refused("dc=a\nrack", ", line 2: 'rack' is not NAME=VALUE"),
                new Refused("dc=a\ndc=b", ", line 2: dc is there twice"),
                new Refused("dc=\nrack=b", ", line 1: dc has no value"),
                new Refused(
                        "\nrak=b",
                        ", line 2: unknown name 'rak', expected one of [dc, rack, prefer_local]"),
                new Refused("dc=a\\u0020", ", line 1: the value of dc has a backslash"),
                new Refused("prefer_local=yes", "prefer_local is 'yes', must be true or false"),
                new Refused("dc_suffix=_1", "dc_suffix is for cloud snitches"));
    }

    @ParameterizedTest
    @MethodSource("refused")
    void whatIsWrongIsNamedWithItsLine(Refused refused) {
        assertThatThrownBy(() -> RackDcProperties.parse(FILE, refused.text))
                .isInstanceOf(RackDcProperties.InvalidException.class)
                .hasMessageStartingWith(FILE)
                .hasMessageContaining(refused.message);
    }
}
