package io.helenus.test.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.DriverException;
import io.helenus.test.node.ServerProgram;
import io.helenus.testing.Reserved;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Authentication is switched on in a cluster of three processes, whose superuser's password is then lost.
@Tag("ci")
class SuperuserClusterTest {
    private static final String[] SECURED = {
        "authenticator=PasswordAuthenticator", "authorizer=CassandraAuthorizer"
    };
    private static final String LOCAL = "SELECT key FROM system.local";

    @TempDir Path directory;

    private final List<ServerProgram> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(ServerProgram::close);
    }

    @Test
    void oneNodeCreatesTheSuperuserAndAnyNodeResetsIt() throws Exception {
        String network = Reserved.network();
        for (int i = 1; i <= 3; i++) {
            nodes.add(
                    new ServerProgram(
                            directory.resolve("node" + i),
                            new InetSocketAddress(network + i, 9042),
                            new InetSocketAddress(network + i, 7000),
                            List.of(network + 1)));
        }
        startAll();
        for (ServerProgram node : nodes) {
            assertThat(node.terminate()).isZero();
        }
        startAll(SECURED);

        List<ServerProgram> winners =
                nodes.stream().filter(node -> Files.exists(passwordFile(node))).toList();
        assertThat(winners).hasSize(1);
        Path file = passwordFile(winners.getFirst());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        String generated = Files.readString(file).strip();
        assertThat(winners.getFirst().logged()).contains(file.toString()).doesNotContain(generated);
        for (ServerProgram node : nodes) {
            assertThat(node.data().resolve("superuser-password.pending")).doesNotExist();
            as(node, "cassandra", generated).build().close();
        }
        Logins.assertRefused(as(nodes.get(0), "cassandra", "cassandra"), "are incorrect");
        Logins.assertRefused(Logins.at(nodes.get(0).client()), "requires authentication");

        try (CqlSession admin = as(nodes.get(0), "cassandra", generated).build()) {
            admin.execute("CREATE ROLE app WITH LOGIN = true AND PASSWORD = 'open-sesame'");
            admin.execute("CREATE ROLE gone WITH LOGIN = true AND PASSWORD = 'open-sesame'");
            try (CqlSession app = as(nodes.get(1), "gone", "open-sesame").build()) {
                admin.execute("DROP ROLE gone");
                // Unauthorized, or no connection: that depends on whether the close has arrived.
                assertThatThrownBy(() -> app.execute(LOCAL)).isInstanceOf(DriverException.class);
            }
            admin.execute("ALTER ROLE cassandra WITH PASSWORD = 'forgotten'");
        }

        recover(nodes.get(2));

        nodes.get(0).kill();
        nodes.get(2).kill();
        as(nodes.get(1), "app", "open-sesame").build().close();
    }

    /// The steps of the manual.
    private void recover(ServerProgram node) throws IOException, InterruptedException {
        Path request = Files.createFile(node.data().resolve("reset-superuser"));
        assertThat(node.terminate()).isZero();
        node.start(SECURED);
        node.awaitReady();

        assertThat(request).doesNotExist();
        String password = Files.readString(passwordFile(node)).strip();
        try (CqlSession admin = as(node, "cassandra", password).build()) {
            assertThat(admin.execute("LIST ROLES").map(row -> row.getString("role")).all())
                    .containsExactly("app", "cassandra");
        }
        Logins.assertRefused(as(node, "cassandra", "forgotten"), "are incorrect");
    }

    private void startAll(String... settings) throws IOException, InterruptedException {
        for (ServerProgram node : nodes) {
            node.start(settings);
        }
        for (ServerProgram node : nodes) {
            node.awaitReady();
        }
    }

    private static Path passwordFile(ServerProgram node) {
        return node.data().resolve("superuser-password");
    }

    private static CqlSessionBuilder as(ServerProgram node, String role, String password) {
        return Logins.at(node.client()).withAuthCredentials(role, password);
    }
}
