package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.helenus.engine.Helenus;
import io.helenus.test.node.PatientDriver;
import io.helenus.testing.TestCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Concurrent clients of three nodes with 16 event loops each, while memtables flush and commit log segments switch.
@Timeout(600)
@Tag("extended")
final class ManyEventLoopsTest {
    private static final int NODES = 3;
    private static final int LOOPS = 16;
    private static final int CLIENTS = 64;
    private static final int ROWS = 80;

    @TempDir Path directory;

    @Test
    void everyAcknowledgedWriteIsReadAndSurvivesARestart() throws Exception {
        try (TestCluster<Helenus> cluster =
                new TestCluster<>(directory, ManyEventLoopsTest::start)) {
            try (CqlSession session = startAndConnect(cluster);
                    ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
                session.execute(
                        "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2}");
                session.execute("CREATE TABLE ks.t (k int, c int, v text, PRIMARY KEY (k, c))");
                List<Future<?>> running = new ArrayList<>();
                for (int i = 0; i < CLIENTS; i++) {
                    int client = i;
                    running.add(clients.submit(() -> writeAndRead(session, client)));
                }
                for (Future<?> client : running) {
                    client.get();
                }
            }
            cluster.numbers().forEach(cluster::stop);

            try (CqlSession session = startAndConnect(cluster)) {
                assertThat(session.execute("SELECT k, c, v FROM ks.t").all())
                        .hasSize(CLIENTS * ROWS)
                        .allMatch(row ->
                                value(row.getInt(0), row.getInt(1)).equals(row.getString(2)));
            }
        }
    }

    /// All clients write to the same partitions, so they also meet in the memtable.
    private static void writeAndRead(CqlSession session, int client) {
        PreparedStatement write = session.prepare("INSERT INTO ks.t (k, c, v) VALUES (?, ?, ?)");
        PreparedStatement read = session.prepare("SELECT v FROM ks.t WHERE k = ? AND c = ?");
        for (int key = 0; key < ROWS; key++) {
            session.execute(write.bind(key, client, value(key, client)));
            assertThat(session.execute(read.bind(key, client)).map(row -> row.getString(0)).all())
                    .containsExactly(value(key, client));
        }
    }

    private static String value(int key, int client) {
        return (key + "/" + client + " ").repeat(10 * client);
    }

    private static Helenus start(TestCluster.Member member) throws IOException {
        Helenus.Builder node =
                Helenus.embedded()
                        .dataDirectory(member.directory())
                        .nativeAddress(new InetSocketAddress(member.host(), 0))
                        .set("native_transport_event_loops", Integer.toString(LOOPS))
                        .set("memory_total", "256MiB")
                        .set("memtable_space", "8MiB")
                        .set("commitlog_segment_size", "1MiB")
                        .set(
                                "commitlog_access",
                                "channel") // holds the log's lock longer, so that loops contend
                        .set("read_request_timeout", "30s")
                        .set("range_request_timeout", "30s")
                        .set("write_request_timeout", "30s");
        member.settings().forEach(node::set);
        return node.start();
    }

    private static CqlSession startAndConnect(TestCluster<Helenus> cluster) throws IOException {
        cluster.startNodes(NODES);
        cluster.awaitGossip(node -> node.adminAddress().orElseThrow());
        return PatientDriver.builder(
                        cluster.node(0).nativeAddress().orElseThrow(),
                        PatientDriver.configuration()
                                .withInt(DefaultDriverOption.CONNECTION_POOL_LOCAL_SIZE, LOOPS)
                                .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "ALL"))
                .build();
    }
}
