package io.helenus.engine.schema.ddl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.cql.CqlParser;
import io.helenus.cql.ast.SchemaStatement;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.describe.KeyspaceText;
import io.helenus.engine.schema.system.SystemSchema;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The replication that a keyspace gets in a cluster of two data centres.
final class KeyspaceReplicationTest {
    private static final String ALTER = "ALTER KEYSPACE ks WITH ";

    private Map<String, Integer> nodes = Map.of("east", 5, "west", 1);
    private Schema schema = SystemSchema.initial(List.of());

    /// @return the warnings
    private List<String> run(String statement) {
        DdlContext context =
                new DdlContext(
                        nodes,
                        1,
                        () -> 0,
                        () -> new UUID(1, 1),
                        false,
                        FunctionSupport.NONE,
                        ViewSupport.NONE);
        DdlPlan plan =
                new DdlAnalyzer(schema, context, null)
                        .analyze((SchemaStatement) CqlParser.parse(statement));
        SchemaTransformation change = plan.transformation();
        schema = change == null ? schema : schema.apply(change);
        return plan.warnings();
    }

    private ReplicationParams replication() {
        return Objects.requireNonNull(schema.keyspace("ks")).replication();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NetworkTopologyStrategy",
                "SingleRegionStrategy",
                "com.amazonaws.cassandra.DefaultReplication"
            })
    void aClassWithoutFactorsFollowsTheNodes(String name) {
        run("CREATE KEYSPACE ks WITH replication = {'class': '%s'}".formatted(name));
        assertThat(replication())
                .isEqualTo(
                        ReplicationParams.networkTopology(Map.of("east", 3, "west", 1))
                                .withAutoFactor(3));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    durable_writes = false | 3
                    sloppy_quorum = true | 3
                    auto_replication_factor = 0 | 0
                    replication = {'class': 'SingleRegionStrategy'} | 3
                    replication = {'class': 'NetworkTopologyStrategy', 'east': 3, 'west': 1} | 0
                    replication = {'class': 'NetworkTopologyStrategy', 'east': 3} AND auto_replication_factor = 5 | 5
                    """)
    void onlyAChoiceOfFactorsFixesThem(String options, int autoFactor) {
        run("CREATE KEYSPACE ks");
        run(ALTER + options);
        assertThat(replication().autoFactor()).isEqualTo(autoFactor);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE KEYSPACE other WITH ", ALTER})
    void anAutomaticFactorIsNeverBelowItsTarget(String statement) {
        run("CREATE KEYSPACE ks");
        run(
                statement
                        + "replication = {'class': 'NetworkTopologyStrategy', 'east': 1} AND auto_replication_factor = 3");
        assertThat(schema.userKeyspaces())
                .allMatch(each -> each.replication().factorIn("east") == 3);
    }

    @Test
    void aNegativeLimitIsRefused() {
        run("CREATE KEYSPACE ks");
        assertThatThrownBy(() -> run(ALTER + "auto_replication_factor = -1"))
                .hasMessage("auto_replication_factor must be 0 or more, found -1");
    }

    @Test
    void itsDescriptionFitsASmallerCluster() {
        run("CREATE KEYSPACE ks");
        String description = KeyspaceText.keyspace(Objects.requireNonNull(schema.keyspace("ks")));
        run("DROP KEYSPACE ks");
        nodes = Map.of("east", 2, "west", 1);
        run(description);
        assertThat(replication())
                .isEqualTo(ReplicationParams.networkTopology(nodes).withAutoFactor(3));
    }

    @Test
    void onlyAnOmittedDataCentreCausesAWarning() {
        String east = ALTER + "replication = {'class': 'NetworkTopologyStrategy', 'east': 3";
        run("CREATE KEYSPACE ks");
        assertThat(run(east + "}"))
                .singleElement()
                .asString()
                .contains("no longer replicated to data centre west");
        assertThat(run(east + ", 'west': 1}")).isEmpty();
        assertThat(run(east + ", 'west': 0}")).isEmpty();
    }
}
