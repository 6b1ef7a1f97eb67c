package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What monitoring reads of a cluster in `system_views`, and Spark in `system`.
@Timeout(600)
@Tag("ci")
final class PeerViewsTest {
    private static final int NODES = 3;
    private static MemberCluster cluster;
    private static NodeSessions clients;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        cluster = MemberCluster.start(directory, NODES);
        clients = cluster.clients();
    }

    @AfterAll
    static void stop() {
        clients.close();
        cluster.close();
    }

    private static List<Row> rows(int node, String table) {
        return clients.execute(node, "SELECT * FROM system_views." + table).all();
    }

    private static Set<UUID> hostIds(int node) {
        Set<UUID> ids =
                clients.execute(node, "SELECT host_id FROM system.peers_v2").all().stream()
                        .map(row -> row.getUuid("host_id"))
                        .collect(Collectors.toSet());
        ids.add(
                Objects.requireNonNull(
                                clients.execute(node, "SELECT host_id FROM system.local").one())
                        .getUuid("host_id"));
        return ids;
    }

    /// Spark's connector adds these up.
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void estimatesOfAllNodesTogetherAreTheTable(int replicas) {
        int partitions = 900;
        String keyspace = "estimated" + replicas;
        clients.execute(
                0,
                "CREATE KEYSPACE %s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': %d}"
                        .formatted(keyspace, replicas));
        clients.execute(0, "CREATE TABLE %s.t (k int PRIMARY KEY)".formatted(keyspace));
        String batch =
                IntStream.range(0, partitions)
                        .mapToObj(k -> "INSERT INTO %s.t (k) VALUES (%d);".formatted(keyspace, k))
                        .collect(Collectors.joining(" ", "BEGIN UNLOGGED BATCH ", " APPLY BATCH"));
        clients.execute(
                0,
                SimpleStatement.newInstance(batch)
                        .setConsistencyLevel(DefaultConsistencyLevel.ALL));

        long estimated = 0;
        for (int node = 0; node < NODES; node++) {
            String query =
                    "SELECT sum(partitions_count) FROM system.size_estimates WHERE keyspace_name = '%s'"
                            .formatted(keyspace);
            estimated += clients.execute(node, query).all().getFirst().getLong(0);
        }

        assertThat(estimated).isCloseTo(partitions, withinPercentage(10));
    }

    @Test
    void everyNodeKnowsAllByGossip() {
        for (int node = 0; node < NODES; node++) {
            List<Row> known = rows(node, "gossip_info");
            assertThat(known)
                    .extracting(row -> UUID.fromString(row.getString("host_id")))
                    .containsExactlyInAnyOrderElementsOf(hostIds(node));
            assertThat(known)
                    .allSatisfy(row -> {
                        String address =
                                Objects.requireNonNull(row.getInetAddress("address"))
                                        .getHostAddress();
                        assertThat(row.getString("hostname")).isEqualTo(address);
                        assertThat(row.getString("rpc_address")).isEqualTo(address);
                        assertThat(row.getString("native_address_and_port"))
                                .startsWith(address + ":");
                        assertThat(row.getString("rpc_ready")).isEqualTo("true");
                        assertThat(row.getString("rack")).isEqualTo("rack");
                        assertThat(row.getString("status")).matches("NORMAL,-?\\d+");
                        assertThat(row.getInt("tokens_version")).isPositive();
                        assertThat(row.getInt("generation")).isGreaterThan(1_700_000_000);
                        assertThat(row.isNull("severity")).isTrue();
                    });
        }
        InetAddress other = cluster.address(1);
        assertThat(
                        clients.execute(
                                        0,
                                        "SELECT dc FROM system_views.gossip_info WHERE address = '%s'"
                                                .formatted(other.getHostAddress()))
                                .all())
                .singleElement()
                .satisfies(row -> assertThat(row.getString("dc")).isNotEmpty());
    }

    @Test
    void messagesWithEachOtherNodeAreCounted() {
        for (int node = 0; node < NODES; node++) {
            List<InetAddress> others = new ArrayList<>();
            for (int other = 0; other < NODES; other++) {
                if (other != node) {
                    others.add(cluster.address(other));
                }
            }
            List<Row> sent = rows(node, "internode_outbound");
            assertThat(sent)
                    .extracting(row -> row.getInetAddress("address"))
                    .containsExactlyInAnyOrderElementsOf(others);
            assertThat(sent)
                    .allSatisfy(row -> {
                        assertThat(row.getString("rack")).isEqualTo("rack");
                        assertThat(row.getLong("sent_count")).isPositive();
                        assertThat(row.getLong("sent_bytes"))
                                .isGreaterThan(row.getLong("sent_count"));
                        assertThat(row.getLong("active_connections"))
                                .isBetween(1L, row.getLong("successful_connection_attempts"));
                        assertThat(row.getLong("connection_attempts"))
                                .isGreaterThanOrEqualTo(
                                        row.getLong("successful_connection_attempts"));
                        assertThat(row.getLong("overload_count")).isZero();
                    });
            List<Row> received = rows(node, "internode_inbound");
            assertThat(received)
                    .extracting(row -> row.getInetAddress("address"))
                    .containsExactlyInAnyOrderElementsOf(others);
            assertThat(received)
                    .allSatisfy(row -> {
                        assertThat(row.getLong("processed_count")).isPositive();
                        assertThat(row.getLong("received_count"))
                                .isEqualTo(
                                        row.getLong("processed_count")
                                                + row.getLong("expired_count")
                                                + row.getLong("scheduled_count"));
                        assertThat(row.getLong("received_bytes"))
                                .isGreaterThanOrEqualTo(row.getLong("processed_bytes"));
                        assertThat(row.getLong("corrupt_frames_unrecovered")).isZero();
                    });
        }
    }

    @Test
    void nodeIsFoundByAddressAndPort() {
        Row known = rows(0, "internode_outbound").getFirst();
        assertThat(
                        clients.execute(
                                        0,
                                        "SELECT dc FROM system_views.internode_outbound WHERE address = '%s' AND port = %d"
                                                .formatted(
                                                        Objects.requireNonNull(
                                                                        known.getInetAddress(
                                                                                "address"))
                                                                .getHostAddress(),
                                                        known.getInt("port")))
                                .all())
                .singleElement()
                .satisfies(row -> assertThat(row.getString("dc")).isEqualTo(known.getString("dc")));
    }
}
