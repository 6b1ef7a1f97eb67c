package io.helenus.test.explain;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.helenus.engine.Helenus;
import io.helenus.engine.util.json.Json;
import io.helenus.test.node.Administration;
import io.helenus.test.node.PatientDriver;
import io.helenus.test.node.QueryCluster;
import io.helenus.test.node.Waiting;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Each replica's share of a read is measured on that replica.
@Tag("ci")
@ExtendWith(QueryCluster.Extension.class)
final class ClusterExplainTest {
    private static final int PARTITIONS = 30;

    private static Plan run(CqlSession session, String statement) {
        return Plan.of(
                session.execute(
                        SimpleStatement.newInstance(statement)
                                .setConsistencyLevel(ConsistencyLevel.ALL)));
    }

    @Test
    void reportsEachReplica(QueryCluster cluster) throws IOException {
        try (CqlSession session =
                PatientDriver.open(cluster.nodes().getFirst().nativeAddress().orElseThrow())) {
            load(session, cluster);

            Plan planned = run(session, "EXPLAIN SELECT * FROM explained.t WHERE k = 1");
            Plan partition = run(session, "EXPLAIN ANALYZE SELECT * FROM explained.t WHERE k = 1");
            Plan scan = run(session, "EXPLAIN ANALYZE SELECT count(*) FROM explained.t");
            String search = "EXPLAIN ANALYZE SELECT * FROM explained.t WHERE v = 7";
            Waiting.until(
                    "the index is built",
                    () -> run(session, search).details("error").stream().findAny().orElse(null));
            Plan indexed = run(session, search);
            Plan batch =
                    run(
                            session,
                            "EXPLAIN BEGIN BATCH DELETE FROM explained.t WHERE k IN (1, 2) APPLY BATCH");

            assertThat(addresses(planned)).hasSize(2).isEqualTo(addresses(partition));
            assertThat(partition.rows("replica"))
                    .map(Plan::counts)
                    .containsOnly(List.of(2L, 1L, 1L, 2L));
            assertThat(Plan.counts(partition.total())).containsExactly(2L, 1L, 1L, 4L);
            for (String column : List.of("entries", "cursors", "allocated")) {
                long[] counts =
                        partition.rows("replica").stream()
                                .mapToLong(row -> row.getLong(column))
                                .toArray();
                assertThat(Math.min(counts[0], counts[1])).as(column).isGreaterThanOrEqualTo(2);
                assertThat(partition.total().getLong(column)).isEqualTo(counts[0] + counts[1]);
            }
            assertThat(
                            scan.rows("replica").stream()
                                    .mapToLong(row -> row.getLong("rows_returned"))
                                    .sum())
                    .isEqualTo(2 * PARTITIONS);
            assertThat(Plan.counts(scan.total()))
                    .startsWith(2L * PARTITIONS, 1L, (long) PARTITIONS);
            assertThat(indexed.details("access")).containsExactly("index search");
            assertThat(Plan.counts(indexed.total())).startsWith(1L, 1L, 0L);
            assertThat(batch.details("access")).singleElement().asString().contains("batchlog");
        }
    }

    private static List<String> addresses(Plan plan) {
        return plan.details("replica").stream().map(text -> text.split(" ", -1)[0]).toList();
    }

    /// Gives each partition a row in one SSTable and a tombstone in another.
    private static void load(CqlSession session, QueryCluster cluster) throws IOException {
        run(
                session,
                "CREATE KEYSPACE explained WITH replication ="
                        + " {'class': 'NetworkTopologyStrategy', 'datacenter1': 2}");
        run(
                session,
                "CREATE TABLE explained.t (k int, c int, v int, PRIMARY KEY (k, c)) WITH"
                        + " compaction = {'class': 'SizeTieredCompactionStrategy', 'enabled': false}");
        run(session, "CREATE INDEX ON explained.t (v) USING 'sai'");
        for (String write :
                List.of(
                        "INSERT INTO explained.t (k, c, v) VALUES (%1$d, 1, %1$d)",
                        "DELETE FROM explained.t WHERE k = %d AND c = 2")) {
            for (int k = 0; k < PARTITIONS; k++) {
                run(session, write.formatted(k));
            }
            for (Helenus node : cluster.nodes()) {
                new Administration(node.adminAddress().orElseThrow())
                        .post("/v1/flush", Json.object().put("keyspace", "explained"));
            }
        }
    }
}
