package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.Helenus;
import io.helenus.engine.config.Machine;
import io.helenus.engine.config.Settings;
import io.helenus.testing.Reserved;
import io.helenus.testing.TestAuthority;
import io.helenus.testing.TestAuthority.Issued;
import io.helenus.tls.KeyStoreSource;
import io.helenus.tls.TlsClients;
import io.helenus.tls.TlsProbe;
import io.helenus.tools.command.nodetool.NodeTool;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `client_encryption_options` on a real port, with native TLS where it loads.
@Tag("ci")
class ClientTlsTest {
    private static final String HOST = "127.0.0.1";
    private static final byte[] OPTIONS = {4, 0, 0, 1, 5, 0, 0, 0, 0};
    private static final int SUPPORTED = 6;

    @TempDir Path directory;
    private final LoggedWarnings log = LoggedWarnings.open();
    private TestAuthority authority;
    private Path keystore;
    private Helenus node;

    @BeforeEach
    void issue() throws IOException {
        authority = TestAuthority.create(directory, "ca");
        keystore = directory.resolve("node.pem");
        install(authority.host("first", HOST));
    }

    @AfterEach
    void stop() {
        log.close();
        if (node != null) {
            node.close();
        }
    }

    private void install(Issued issued) throws IOException {
        Files.move(issued.keyAndCertificate(), keystore, StandardCopyOption.ATOMIC_MOVE);
    }

    private void start(String... overrides) throws IOException {
        String section = "client_encryption_options.";
        Settings.Builder settings =
                Settings.builder(Machine.ofProcess())
                        .set("data_file_directories", directory.resolve("data").toString())
                        .set("commitlog_segment_size", "1MiB")
                        .set("native_transport_port", String.valueOf(Reserved.port()))
                        .set("admin_port", String.valueOf(Reserved.port()))
                        .set("metrics_port", "0")
                        .set("storage_port", "0")
                        .set(section + "enabled", "true")
                        .set(section + "keystore", keystore.toString())
                        .set(section + "truststore", authority.certificate().toString());
        List.of(overrides).forEach(each -> settings.assignment(section + each));
        node = Helenus.start(settings.build());
    }

    private int port() {
        return node.nativeAddress().orElseThrow().getPort();
    }

    private Socket plain() throws IOException {
        return new Socket(InetAddress.ofLiteral(HOST), port());
    }

    private SSLSocket secure(@Nullable Issued own) throws IOException {
        return (SSLSocket) sockets(own).createSocket(HOST, port());
    }

    private SSLSocketFactory sockets(@Nullable Issued own) throws IOException {
        return TlsClients.context(
                        KeyStoreSource.of(authority.certificate(), null),
                        own == null ? null : KeyStoreSource.of(own.keyAndCertificate(), null))
                .getSocketFactory();
    }

    private static void request(Socket socket) throws IOException {
        socket.setSoTimeout((int) Duration.ofMinutes(2).toMillis());
        socket.getOutputStream().write(OPTIONS);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.skipNBytes(4);
        assertThat(in.readUnsignedByte()).isEqualTo(SUPPORTED);
        in.skipNBytes(in.readInt());
    }

    private static void assertServed(Socket socket) throws IOException {
        try (socket) {
            request(socket);
        }
    }

    private void assertRefused(Socket socket, String logged) throws Exception {
        assertThatThrownBy(() -> assertServed(socket)).isInstanceOf(IOException.class);
        log.await("WARN", "native_transport_port", logged);
    }

    private String reloadSsl(int exitCode) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        String port = String.valueOf(node.adminAddress().orElseThrow().getPort());
        assertThat(NodeTool.run(List.of("-p", port, "reloadssl"), out, out))
                .as("%s", text)
                .isEqualTo(exitCode);
        return text.toString();
    }

    private String servedSubject() throws IOException {
        try (SSLSocket socket = secure(null)) {
            request(socket);
            return socket.getSession().getPeerPrincipal().getName();
        }
    }

    @Test
    void requiredClientCertificatesAreVerified() throws Exception {
        start("require_client_auth=true");

        assertServed(secure(authority.client("alice")));
        assertRefused(plain(), "requires TLS");
        assertRefused(secure(null), "presented no certificate");
        assertRefused(secure(authority.expiredClient("bob")), "has expired");
        TestAuthority namesake = TestAuthority.create(directory.resolve("other"), "ca");
        assertRefused(secure(namesake.client("eve")), "not signed by a trusted authority");
    }

    @Test
    void anOptionalPortServesBothAndAppliesItsRestrictions() throws Exception {
        String suite = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";
        start(
                "optional=true",
                "cipher_suites=" + suite,
                "require_client_auth=optional",
                "require_endpoint_verification=true");

        assertServed(plain());
        try (SSLSocket socket = secure(authority.host("here", HOST))) {
            request(socket);
            assertThat(socket.getSession().getCipherSuite()).isEqualTo(suite);
        }
        assertRefused(secure(authority.host("there", "127.0.0.9")), "is for 127.0.0.9");
        SSLSocket newest = secure(null);
        newest.setEnabledProtocols(new String[] {"TLSv1.3"});
        assertRefused(newest, "no common TLS version");
    }

    /// BoringSSL lacks the second suite, so that case uses the JDK's provider.
    @ParameterizedTest
    @ValueSource(strings = {"", "TLS_AES_256_GCM_SHA384"})
    void aRevokedCertificateLosesItsConnectionsAndItsSession(String suites) throws Exception {
        Issued alice = authority.client("alice");
        Issued bob = authority.client("bob");
        Path crl = Files.writeString(directory.resolve("crl.pem"), authority.revocationList());
        start("require_client_auth=optional", "crl_file=" + crl, "cipher_suites=" + suites);
        log.await("WARN", "crl_file", "was due for an update");
        SSLSocketFactory resuming = sockets(alice);
        try (Socket revoked = resuming.createSocket(HOST, port());
                Socket kept = secure(bob)) {
            request(revoked);
            request(kept);

            Files.writeString(crl, authority.revocationList(alice));
            assertThat(reloadSsl(0)).contains("Reloaded");
            log.await("WARN", "Closing the connection", "CN=alice");
            assertThat(revoked.getInputStream().read()).isEqualTo(-1);
            assertRefused(resuming.createSocket(HOST, port()), "is revoked by crl_file");

            TestAuthority namesake = TestAuthority.create(directory.resolve("other"), "ca");
            for (String bad : List.of("", "garbage", namesake.revocationList())) {
                Files.writeString(crl, bad);
                assertThat(reloadSsl(1)).contains("cannot use crl_file " + crl);
                assertThatThrownBy(() -> assertServed(secure(alice)))
                        .isInstanceOf(IOException.class);
            }
            request(kept);
            assertServed(secure(bob));
        }
    }

    @Test
    void aRevokedAuthorityInTheTruststoreEndsEverythingBelowIt() throws Exception {
        TestAuthority upper = authority.intermediate("upper");
        TestAuthority lower = upper.intermediate("lower");
        TestAuthority other = authority.intermediate("other");
        Path trust = directory.resolve("trust.pem");
        for (TestAuthority each : List.of(lower, upper, other, authority)) {
            Files.write(
                    trust,
                    Files.readAllBytes(each.certificate()),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
        Path crl = Files.writeString(directory.resolve("crl.pem"), authority.revocationList());
        start("require_client_auth=optional", "truststore=" + trust, "crl_file=" + crl);
        Issued alice = upper.client("alice");
        Issued bob = lower.client("bob");
        Issued carol = other.client("carol");
        try (Socket first = secure(alice);
                Socket second = secure(bob);
                Socket kept = secure(carol)) {
            for (Socket each : List.of(first, second, kept)) {
                request(each);
            }
            Files.writeString(crl, authority.revocationList(true, upper.certificate()));
            assertThat(reloadSsl(1)).contains("delta CRL");

            Files.writeString(crl, authority.revocationList(false, upper.certificate()));
            assertThat(reloadSsl(0)).contains("Reloaded");
            assertThat(first.getInputStream().read()).isEqualTo(-1);
            assertThat(second.getInputStream().read()).isEqualTo(-1);
            request(kept);
        }
        // The JDK withholds a certificate of an authority that the node does not name, so one is
        // required from here on.
        node.close();
        start("require_client_auth=true", "truststore=" + trust, "crl_file=" + crl);
        for (Issued revoked : List.of(alice, bob)) {
            assertThatThrownBy(() -> assertServed(secure(revoked))).isInstanceOf(IOException.class);
        }
        assertServed(secure(carol));
    }

    @ParameterizedTest
    @CsvSource({"true, false, false", "true, true, false", "false, false, true"})
    void aProbeFindsTls(boolean enabled, boolean optional, boolean isPlain) throws Exception {
        start("enabled=" + enabled, "optional=" + optional);
        int timeout = (int) Duration.ofMinutes(2).toMillis();
        InetSocketAddress cql = node.nativeAddress().orElseThrow();

        assertThat(TlsProbe.CQL.respondsInPlainText(cql, timeout)).isEqualTo(isPlain);
        assertThat(TlsProbe.HTTP.respondsInPlainText(node.adminAddress().orElseThrow(), timeout))
                .isEqualTo(isPlain);
        assertThat(TlsProbe.CQL.choosesTls(cql, timeout)).as("on loopback").isFalse();
        try (Socket socket = plain()) {
            socket.setTcpNoDelay(true);
            for (byte each : TlsProbe.CQL.request().array()) {
                socket.getOutputStream().write(each);
            }
            assertThat(socket.getInputStream().read()).isEqualTo(isPlain ? 0x84 : TlsProbe.OFFERED);
        }
    }

    @Test
    void aPlainPortLogsATlsClient() throws Exception {
        start("enabled=false", "optional=false");

        assertRefused(secure(null), "TLS is not enabled");
        assertServed(plain());
    }

    @Test
    void changedFilesAreReloadedUnlessTheyAreUnusable() throws Exception {
        start();
        try (Socket open = secure(null)) {
            request(open);

            install(authority.host("second", Duration.ofDays(10), HOST));
            log.await("WARN", "CN=second", "expires on");
            assertThat(servedSubject()).isEqualTo("CN=second");

            install(authority.expiredHost("third", HOST));
            assertThat(reloadSsl(1)).contains("expired on");
            Files.writeString(keystore, "garbage");
            log.await("ERROR", "Keeping the previous TLS certificates", keystore.toString());
            assertThat(servedSubject()).isEqualTo("CN=second");

            install(authority.host("fourth", HOST));
            assertThat(reloadSsl(0)).contains("Reloaded client_encryption_options");
            assertThat(servedSubject()).isEqualTo("CN=fourth");
            request(open);
        }
    }
}
