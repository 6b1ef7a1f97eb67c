package io.helenus.engine.schema.ddl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.cql.CqlParser;
import io.helenus.cql.ast.SchemaStatement;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.describe.SnapshotText;
import io.helenus.engine.schema.options.NodeProtections;
import io.helenus.engine.schema.system.SystemSchema;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Statements with the table option `replication`, in a cluster of two data centres.
final class TableReplicationDdlTest {
    private static final String OWN = "replication = {'class': 'NetworkTopologyStrategy', %s}";
    private static final String CREATE = "CREATE TABLE ks.t (p int PRIMARY KEY) WITH " + OWN;

    private Map<String, Integer> nodes = Map.of("east", 5, "west", 1);
    private Schema schema = SystemSchema.initial(List.of());
    private long ids;

    @BeforeEach
    void createKeyspace() {
        run("CREATE KEYSPACE ks");
    }

    /// @return the warnings
    private List<String> run(String statement) {
        DdlContext context =
                new DdlContext(
                        nodes,
                        1,
                        () -> 0,
                        () -> new UUID(1, ++ids),
                        false,
                        FunctionSupport.NONE,
                        ViewSupport.NONE,
                        ReplicationGroup::replication,
                        DdlContext::usualFactor,
                        NodeProtections.ALL);
        DdlPlan plan =
                new DdlAnalyzer(schema, context, null)
                        .analyze((SchemaStatement) CqlParser.parse(statement));
        SchemaTransformation change = plan.transformation();
        schema = change == null ? schema : schema.apply(change);
        return plan.warnings();
    }

    private TableSchema table(String name) {
        return Objects.requireNonNull(schema.table("ks", name));
    }

    private ReplicationParams replication(String name) {
        return Objects.requireNonNull(schema.groupOf(table(name).id())).replication();
    }

    @Test
    void itWarnsOfTooManyReplicasAndOfADataCentreThatIsLeft() {
        run("CREATE TABLE ks.t (p int PRIMARY KEY)");

        assertThat(run("ALTER TABLE ks.t WITH " + OWN.formatted("'west': 2")))
                .containsExactly(
                        "Your replication factor 2 for table ks.t is higher than the number of nodes 1 for datacenter west",
                        "Table ks.t is no longer replicated to data centre east. Its data there is streamed to the remaining replicas, and then deleted.");
        assertThat(run("ALTER TABLE ks.t WITH comment = 'other'")).isEmpty();
    }

    @Test
    void aCopyARenamedTableAndTheSchemaTextKeepIt() {
        run(CREATE.formatted("'east': 3, 'auto_replication_factor': 3"));
        ReplicationParams own =
                ReplicationParams.networkTopology(Map.of("east", 3)).withAutoFactor(3);
        String text = SnapshotText.of(table("t"), Objects.requireNonNull(schema.keyspace("ks")));

        run("CREATE TABLE ks.copy LIKE ks.t");
        run("CREATE TABLE ks.plain LIKE ks.t WITH replication = {}");
        run("ALTER TABLE ks.copy RENAME TO renamed");
        run("DROP TABLE ks.t");
        run(text);

        assertThat(replication("renamed")).isEqualTo(own);
        assertThat(replication("t")).isEqualTo(own);
        assertThat(replication("plain").factorByDatacenter()).containsOnlyKeys("east", "west");
    }

    @Test
    void onlyAToolWithoutAClusterAcceptsAnUnknownDataCentre() {
        String statement = CREATE.formatted("'north': 3, 'auto_replication_factor': 3");
        assertThatThrownBy(() -> run(statement))
                .hasMessageContaining("'north', which has no nodes");

        nodes = Map.of();
        run(statement);

        assertThat(replication("t").factorByDatacenter()).isEqualTo(Map.of("north", 3));
    }
}
