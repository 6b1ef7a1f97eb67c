package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.Row;
import io.helenus.test.node.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A replica is away while others are written to. The node that kept its writes ends, too, and is started again; then
/// the replica has all of them, and can serve alone.
@Timeout(600)
@Tag("ci")
final class HintedHandoffTest {
    private static final int NODES = 3;
    private static final int AWAY = 2;
    private static final int ROWS = 200;

    @TempDir Path directory;

    @Test
    void replicaThatWasAwayHasEverything() throws IOException {
        try (MemberCluster cluster = MemberCluster.start(directory, NODES);
                NodeSessions clients = cluster.clients()) {
            clients.execute(
                    0,
                    "CREATE KEYSPACE ks WITH replication ="
                            + " {'class': 'SimpleStrategy', 'replication_factor': 3}");
            clients.execute(0, "CREATE TABLE ks.t (k int PRIMARY KEY, v text)");
            clients.execute(0, "INSERT INTO ks.t (k, v) VALUES (0, 'old')");
            clients.execute(0, "INSERT INTO ks.t (k, v) VALUES (-1, 'deleted later')");
            cluster.stop(AWAY);
            for (int k = 0; k < ROWS; k++) {
                clients.execute(0, "INSERT INTO ks.t (k, v) VALUES (%d, 'new')".formatted(k));
            }
            clients.execute(0, "DELETE FROM ks.t WHERE k = -1");
            // One that is up may have been late with a write on a busy machine.
            assertThat(pending(clients))
                    .filteredOn(row -> "DOWN".equals(row.getString("status")))
                    .hasSize(1);
            cluster.stop(0);
            cluster.restart(0);
            cluster.restart(AWAY);
            Waiting.until(
                    "delivered", () -> pending(clients).isEmpty() ? null : "there are still hints");
            cluster.stop(0);
            cluster.stop(1);
            assertThat(clients.execute(AWAY, "SELECT v FROM ks.t").all())
                    .hasSize(ROWS)
                    .allSatisfy(row -> assertThat(row.getString("v")).isEqualTo("new"));
        }
    }

    private static List<Row> pending(NodeSessions clients) {
        return clients.execute(0, "SELECT * FROM system_views.pending_hints").all();
    }
}
