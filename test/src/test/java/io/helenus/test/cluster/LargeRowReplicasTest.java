package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A row that is larger than a message between these nodes (31 MiB), and lies in several files of one of them.
@Timeout(600)
@Tag("ci")
final class LargeRowReplicasTest {
    private static final int NODES = 2;
    private static final int ELEMENTS = 33;

    @TempDir Path directory;

    @Test
    void everyNodeReadsIt() throws IOException {
        try (MemberCluster cluster = MemberCluster.start(directory, NODES);
                NodeSessions clients = cluster.clients()) {
            clients.execute(
                    0,
                    "CREATE KEYSPACE ks WITH replication ="
                            + " {'class': 'SimpleStrategy', 'replication_factor': 1}");
            clients.execute(0, "CREATE TABLE ks.t (k int PRIMARY KEY, v int, m map<int, blob>)");
            clients.execute(0, "CREATE INDEX ON ks.t (v)");
            clients.execute(0, "INSERT INTO ks.t (k, v) VALUES (1, 5)");
            ByteBuffer value = ByteBuffer.allocate(1 << 20);
            for (int i = 0; i < ELEMENTS; i++) {
                clients.execute(
                        0,
                        SimpleStatement.newInstance(
                                "UPDATE ks.t SET m[?] = ? WHERE k = 1", i, value));
            }

            for (int node = 0; node < NODES; node++) {
                for (String where : List.of(" WHERE k = 1", "", " WHERE v = 5")) {
                    String select = "SELECT collection_count(m) FROM ks.t" + where;
                    assertThat(clients.execute(node, select).map(row -> row.getInt(0)).all())
                            .as("%s through node %d", select, node)
                            .containsExactly(ELEMENTS);
                }
            }
        }
    }
}
