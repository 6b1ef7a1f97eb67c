package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.ReadTimeoutException;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.ClientState;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.RequestHandler;
import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One replica takes long to apply a schema change, as when `DROP` flushes a large memtable.
@Tag("ci")
final class SlowSchemaChangeTest {
    private static SimpleStatement atAll(String text) {
        return SimpleStatement.newInstance(text).setConsistencyLevel(ConsistencyLevel.ALL);
    }

    /// Not through the driver, which would wait for schema agreement.
    private static void change(RequestHandler node, String statement) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        node.query(
                statement,
                new Request().reset(4, new ClientState("test")),
                new ByteWriter(),
                true,
                new RequestHandler.Completion() {
                    @Override
                    public void done(byte[] body, List<String> warnings) {
                        done.complete(true);
                    }

                    @Override
                    public void failed(CqlException error) {
                        done.completeExceptionally(error);
                    }
                });
        done.join();
    }

    @Test
    void onlyRequestsForTheChangedTablesWait(@TempDir Path directory) throws IOException {
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        try (MemberCluster cluster = MemberCluster.start(directory, 3);
                NodeSessions clients = cluster.clients()) {
            clients.execute(
                    0,
                    "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}");
            for (String table : List.of("dropped", "altered", "other")) {
                clients.execute(0, "CREATE TABLE ks.%s (k int PRIMARY KEY)".formatted(table));
            }
            cluster.node(2)
                    .cluster()
                    .addListener((_, after) -> {
                        if (after.schema().keyspace("ks").table("dropped") == null) {
                            resumed.join();
                        }
                    });
            try {
                change(cluster.node(0).requests(), "DROP TABLE ks.dropped");
                change(cluster.node(0).requests(), "ALTER TABLE ks.altered ADD v int");

                clients.execute(0, atAll("INSERT INTO ks.other (k) VALUES (1)"));
                assertThat(clients.execute(0, atAll("SELECT k FROM ks.other WHERE k = 1")))
                        .hasSize(1);
                assertThatThrownBy(() ->
                                clients.execute(
                                        0,
                                        atAll(
                                                "SELECT v FROM ks.altered WHERE k = 1 USING TIMEOUT 200ms")))
                        .isInstanceOf(ReadTimeoutException.class);
            } finally {
                resumed.complete(true);
            }
            assertThat(clients.execute(0, atAll("SELECT v FROM ks.altered WHERE k = 1"))).isEmpty();
        }
    }
}
