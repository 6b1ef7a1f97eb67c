package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.Row;
import io.helenus.test.node.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Four nodes, of which two have each row, and often others the row of a materialized view that follows from it. One is
/// away for a while: in the end the view has what its table has.
@Timeout(600)
@Tag("ci")
final class ViewedReplicasTest {
    private static final int NODES = 4;
    private static final int AWAY = 3;
    private static final int WRITES = 300;

    @TempDir Path directory;
    private final Random random = new Random(1);

    @Test
    void viewHasWhatItsTableHasThoughANodeWasAway() throws IOException {
        try (MemberCluster cluster = MemberCluster.start(directory, NODES);
                NodeSessions clients = cluster.clients()) {
            clients.execute(
                    0,
                    "CREATE KEYSPACE ks WITH replication ="
                            + " {'class': 'SimpleStrategy', 'replication_factor': 2}");
            clients.execute(
                    0, "CREATE TABLE ks.base (p int, c int, v int, w int, PRIMARY KEY (p, c))");
            clients.execute(
                    0,
                    "CREATE MATERIALIZED VIEW ks.by_v AS SELECT * FROM ks.base WHERE v IS NOT NULL"
                            + " AND p IS NOT NULL AND c IS NOT NULL PRIMARY KEY (v, p, c)");
            write(clients);
            awaitSame(clients);
            cluster.stop(AWAY);
            write(clients);
            cluster.restart(AWAY);
            write(clients);
            awaitSame(clients);
        }
    }

    private void write(NodeSessions clients) {
        for (int i = 0; i < WRITES; i++) {
            int p = random.nextInt(40);
            int c = random.nextInt(3);
            clients.execute(
                    random.nextInt(AWAY),
                    switch (random.nextInt(8)) {
                        case 0 -> "DELETE FROM ks.base WHERE p = " + p;
                        case 1 -> "DELETE FROM ks.base WHERE p = %d AND c = %d".formatted(p, c);
                        case 2 ->
                                "UPDATE ks.base SET w = %d WHERE p = %d AND c = %d"
                                        .formatted(i, p, c);
                        default ->
                                "INSERT INTO ks.base (p, c, v, w) VALUES (%d, %d, %d, %d)"
                                        .formatted(p, c, random.nextInt(30), i);
                    });
        }
    }

    /// Views follow after the client has been answered.
    private static void awaitSame(NodeSessions clients) throws IOException {
        Waiting.until(
                "the same",
                () -> {
                    Set<String> base = rows(clients, "base");
                    Set<String> view = rows(clients, "by_v");
                    return base.equals(view) ? null : "base %s, view %s".formatted(base, view);
                });
        assertThat(rows(clients, "base")).hasSizeGreaterThan(10);
    }

    private static Set<String> rows(NodeSessions clients, String table) {
        Set<String> rows = new TreeSet<>();
        for (Row row : clients.execute(0, "SELECT p, c, v, w FROM ks." + table).all()) {
            if (row.getObject("v") != null) {
                rows.add(
                        "%d %d %d %s"
                                .formatted(
                                        row.getInt("p"),
                                        row.getInt("c"),
                                        row.getInt("v"),
                                        row.getObject("w")));
            }
        }
        return rows;
    }
}
