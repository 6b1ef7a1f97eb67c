package io.helenus.test.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.DriverException;
import io.helenus.engine.Helenus;
import io.helenus.testing.TestAuthority;
import io.helenus.tls.KeyStoreSource;
import io.helenus.tls.TlsClients;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Client certificates as credentials, first beside passwords and then alone.
@Tag("ci")
class CertificateLoginTest {
    @TempDir Path directory;

    @Test
    void aCertificateLogsInAsTheRoleOfItsIdentity() throws IOException {
        TestAuthority ca = TestAuthority.create(directory, "ca");
        Path alice = ca.client("alice").keyAndCertificate();
        Path stranger = ca.client("stranger").keyAndCertificate();
        String password;
        try (Helenus node = start(ca, "MutualTlsWithPasswordFallbackAuthenticator")) {
            password = Files.readString(directory.resolve("data/superuser-password")).strip();
            try (CqlSession admin =
                    client(node, ca, stranger).withAuthCredentials("cassandra", password).build()) {
                admin.execute("CREATE ROLE app WITH LOGIN = true");
                admin.execute("GRANT SELECT ON system_views.clients TO app");
                admin.execute("ADD IDENTITY 'spiffe://helenus/alice' TO ROLE 'app'");
                try (CqlSession app = client(node, ca, alice).build()) {
                    assertThat(users(app))
                            .containsOnly("app true TLSv1.3", "cassandra true TLSv1.3");
                }
            }
            Logins.assertRefused(client(node, ca, stranger), "requires authentication");
        }
        try (Helenus node = start(ca, "org.apache.cassandra.auth.MutualTlsAuthenticator")) {
            try (CqlSession app = client(node, ca, alice).withAuthCredentials("x", "y").build()) {
                node.session().execute("ALTER ROLE app WITH GENERATED PASSWORD");
                assertThat(users(app)).containsOnly("app true TLSv1.3");

                node.session().execute("DROP IDENTITY 'spiffe://helenus/alice'");
                assertThatThrownBy(() -> users(app)).isInstanceOf(DriverException.class);
            }
            Logins.assertRefused(
                    client(node, ca, stranger).withAuthCredentials("cassandra", password),
                    "Certificate identity 'spiffe://helenus/stranger' not authorized");
            Logins.assertRefused(
                    client(node, ca, null).withAuthCredentials("cassandra", password),
                    "No certificate present on connection");
            Logins.assertRefused(
                    client(node, ca, ca.host("n2", "127.0.0.2").keyAndCertificate())
                            .withAuthCredentials("x", "y"),
                    "Unable to extract Spiffe from the certificate");
        }
    }

    private static List<String> users(CqlSession session) {
        return session.execute("SELECT * FROM system_views.clients").all().stream()
                .filter(row -> "ready".equals(row.getString("connection_stage")))
                .map(row ->
                        "%s %s %s"
                                .formatted(
                                        row.getString("username"),
                                        row.getBoolean("ssl_enabled"),
                                        row.getString("ssl_protocol")))
                .toList();
    }

    private Helenus start(TestAuthority ca, String authenticator) throws IOException {
        return Helenus.embedded()
                .dataDirectory(directory.resolve("data"))
                .nativeAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .set("authenticator", authenticator)
                .set("client_encryption_options.enabled", "true")
                .set("client_encryption_options.require_client_auth", "optional")
                .set(
                        "client_encryption_options.keystore",
                        ca.host("n1", "127.0.0.1").keyAndCertificate().toString())
                .set("client_encryption_options.truststore", ca.certificate().toString())
                .start();
    }

    private static CqlSessionBuilder client(Helenus node, TestAuthority ca, @Nullable Path identity)
            throws IOException {
        return Logins.at(node.nativeAddress().orElseThrow())
                .withSslContext(
                        TlsClients.context(
                                KeyStoreSource.of(ca.certificate(), null),
                                identity == null ? null : KeyStoreSource.of(identity, null)));
    }
}
