package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.helenus.engine.Helenus;
import io.helenus.engine.config.Machine;
import io.helenus.engine.config.Settings;
import io.helenus.test.node.FreePorts;
import io.helenus.test.node.PatientDriver;
import io.helenus.test.node.Waiting;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Two nodes that listen at all addresses, as containers do, and tell others which ones to use.
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
@Tag("ci")
final class BroadcastAddressTest {
    @TempDir Path directory;

    /// A node's addresses for nodes and for clients, and its ports.
    private record Place(String forNodes, String forClients, int storagePort, int nativePort) {
        static Place of(String forNodes, String forClients) throws IOException {
            return new Place(
                    forNodes,
                    forClients,
                    FreePorts.at("0.0.0.0").getPort(),
                    FreePorts.at("0.0.0.0").getPort());
        }
    }

    private Helenus start(Place place, String seeds) throws IOException {
        Settings.Builder settings = Settings.builder(Machine.ofProcess());
        settings.set("cluster_name", "Containers");
        settings.set("data_file_directories", directory.resolve(place.forNodes()).toString());
        settings.set("listen_address", "0.0.0.0");
        settings.set("broadcast_address", place.forNodes());
        settings.set("storage_port", Integer.toString(place.storagePort()));
        settings.set("rpc_address", "0.0.0.0");
        settings.set("broadcast_rpc_address", place.forClients());
        settings.set("native_transport_port", Integer.toString(place.nativePort()));
        settings.set("admin_port", "0");
        settings.set("seeds", seeds);
        settings.set("allow_unauthenticated_access", "true");
        return Helenus.start(settings.build());
    }

    @Test
    void othersAreToldWhereToConnect() throws IOException {
        Place one = Place.of("127.0.0.60", "127.0.0.61");
        Place two = Place.of("127.0.0.62", "127.0.0.63");
        InetSocketAddress contact = new InetSocketAddress(two.forClients(), two.nativePort());
        try (Helenus first = start(one, "");
                Helenus second = start(two, one.forNodes() + ":" + one.storagePort())) {
            awaitPeer(first);
            awaitPeer(second);
            try (CqlSession session = PatientDriver.open(contact)) {
                look(session, one, two);
            }
        }
    }

    /// Drivers pass over a peer that has said nothing of itself yet.
    private static void awaitPeer(Helenus node) throws IOException {
        Waiting.until(
                "told by its peer which schema it has",
                () -> {
                    String peers =
                            node.session()
                                    .execute("SELECT schema_version FROM system.peers_v2")
                                    .rows()
                                    .toString();
                    return peers.contains("-") ? null : peers;
                });
    }

    private static void look(CqlSession session, Place one, Place two) {
        assertThat(
                        session.getMetadata().getNodes().values().stream()
                                .map(node -> String.valueOf(node.getEndPoint().resolve())))
                .containsExactlyInAnyOrder(
                        "/%s:%d".formatted(one.forClients(), one.nativePort()),
                        "/%s:%d".formatted(two.forClients(), two.nativePort()));
        for (Node node : session.getMetadata().getNodes().values()) {
            boolean isFirst =
                    ((InetSocketAddress) node.getEndPoint().resolve()).getPort()
                            == one.nativePort();
            Place self = isFirst ? one : two;
            Place other = isFirst ? two : one;
            assertThat(texts(session, node, "broadcast_address, rpc_address", "local"))
                    .containsExactly(self.forNodes(), self.forClients());
            assertThat(texts(session, node, "peer, rpc_address", "peers"))
                    .containsExactly(other.forNodes(), other.forClients());
            assertThat(texts(session, node, "peer, native_address", "peers_v2"))
                    .containsExactly(other.forNodes(), other.forClients());
        }
    }

    private static List<String> texts(CqlSession session, Node node, String columns, String table) {
        Row row =
                Objects.requireNonNull(
                        session.execute(
                                        SimpleStatement.newInstance(
                                                        "SELECT %s FROM system.%s"
                                                                .formatted(columns, table))
                                                .setNode(node))
                                .one());
        return List.of(
                Objects.requireNonNull(row.getInetAddress(0)).getHostAddress(),
                Objects.requireNonNull(row.getInetAddress(1)).getHostAddress());
    }
}
