package io.helenus.tools.command.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.util.json.Json;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RollingRestartTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a1 a2 a3 b1 b2 c1 c2 | NetworkTopologyStrategy | 3 | [[a1], [a2, a3], [b1, b2], [c1, c2]]
                    a1 b1 b2 c1          | NetworkTopologyStrategy | 5 | [[a1], [b1], [b2], [c1]]
                    a1 b1 b2 c1          | SimpleStrategy          | 3 | [[a1], [b1], [b2], [c1]]
                    a1 b1 b2             | NetworkTopologyStrategy | 2 | [[a1], [b1], [b2]]
                    """)
    void aRackRestartsTogetherOnlyIfItHasOneReplica(
            String names, String strategy, String factor, String expected) {
        List<Json> nodes =
                Stream.of(names.split(" "))
                        .<Json>map(name ->
                                Json.object()
                                        .put("address", name)
                                        .put("rack", name.substring(0, 1)))
                        .toList();
        Json datacenter = Json.object().put("name", "dc").put("nodes", new Json.Items(nodes));
        Json keyspace =
                Json.object()
                        .put("name", "ks")
                        .put("strategy", strategy)
                        .put("options", Json.object().put("dc", factor));
        assertThat(
                        RollingRestart.batches(
                                Json.object()
                                        .put("datacenters", new Json.Items(List.of(datacenter))),
                                Json.object().put("keyspaces", new Json.Items(List.of(keyspace))),
                                false))
                .hasToString(expected);
    }
}
