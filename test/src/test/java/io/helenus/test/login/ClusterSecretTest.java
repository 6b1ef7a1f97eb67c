package io.helenus.test.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.helenus.engine.Helenus;
import io.helenus.engine.cluster.messaging.connection.Hello;
import io.helenus.engine.config.Machine;
import io.helenus.engine.config.Settings;
import io.helenus.test.node.PatientDriver;
import io.helenus.test.node.Waiting;
import io.helenus.testing.Reserved;
import io.helenus.tls.CertificateAuthority;
import io.helenus.tls.KeyStoreSource;
import io.helenus.tls.TlsClients;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Nodes that share only `cluster_secret`, on real sockets.
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
@Tag("ci")
final class ClusterSecretTest {
    private static final String OLD = "old-0123456789abcdef0123456789abcdef";
    private static final String NEW = "new-0123456789abcdef0123456789abcdef";

    @TempDir Path directory;
    private final String network = Reserved.network();
    private final Map<Integer, Helenus> nodes = new TreeMap<>();

    @AfterEach
    void stop() {
        nodes.values().forEach(Helenus::close);
    }

    private void restart(int number, String... secrets) throws IOException {
        if (nodes.containsKey(number)) {
            nodes.remove(number).close();
        }
        Settings settings =
                Settings.builder(Machine.ofProcess())
                        .set("data_file_directories", directory.resolve("n" + number).toString())
                        .set("commitlog_segment_size", "1MiB")
                        .set("listen_address", network + number)
                        .set("seeds", network + 1)
                        .set("start_admin", "false")
                        .set("cluster_secret", String.join(",", secrets))
                        .build();
        nodes.put(number, Helenus.start(settings));
    }

    /// Sends the first bytes of a node that has this secret, and reads the response.
    private int greet(String secret) throws Exception {
        CertificateAuthority.Issued own =
                CertificateAuthority.derive(secret, new SecureRandom())
                        .issueNode(
                                "visitor",
                                List.of(),
                                List.of(InetAddress.ofLiteral(network + 9)),
                                CertificateAuthority.Validity.UNLIMITED);
        try (Socket socket =
                TlsClients.context(
                                KeyStoreSource.of(directory.resolve("n1/ca.pem"), null),
                                KeyStoreSource.ofText("own", own.key() + own.certificate()))
                        .getSocketFactory()
                        .createSocket(network + 1, 7000)) {
            socket.setSoTimeout(120_000);
            socket.getOutputStream().write(Hello.hello(Hello.MESSAGES).array());
            return new DataInputStream(socket.getInputStream()).readInt();
        }
    }

    private void assertThatBothReplicasRespond() throws IOException {
        try (CqlSession session = PatientDriver.open(nodes.get(1).nativeAddress().orElseThrow())) {
            var read =
                    SimpleStatement.newInstance("SELECT v FROM ks.t WHERE k = 1")
                            .setConsistencyLevel(ConsistencyLevel.ALL);
            Waiting.until(
                    "both replicas are up",
                    () -> {
                        try {
                            assertThat(session.execute(read).one().getInt(0)).isEqualTo(7);
                            return null;
                        } catch (DriverException notYet) {
                            return notYet.toString();
                        }
                    });
        }
    }

    @Test
    void aRotationKeepsTheNodesTogetherAndShutsOutTheOldSecret() throws Exception {
        restart(1, OLD);
        restart(2, OLD, NEW);
        var session = nodes.get(1).session();
        session.execute(
                "CREATE KEYSPACE ks WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 2}");
        session.execute("CREATE TABLE ks.t (k int PRIMARY KEY, v int)");
        session.execute("INSERT INTO ks.t (k, v) VALUES (1, 7)");
        assertThatBothReplicasRespond();
        assertThat(greet(OLD)).isEqualTo(Hello.MAGIC);
        assertThatThrownBy(() -> greet(NEW)).isInstanceOf(IOException.class);

        restart(1, NEW, OLD);
        assertThatBothReplicasRespond();
        restart(2, NEW);
        assertThatBothReplicasRespond();
        restart(1, NEW);
        assertThatBothReplicasRespond();

        assertThat(greet(NEW)).isEqualTo(Hello.MAGIC);
        assertThatThrownBy(() -> greet(OLD)).isInstanceOf(IOException.class);
    }
}
