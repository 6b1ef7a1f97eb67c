package io.helenus.tools.command.migrate;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.helenus.testing.TestAuthority;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// Astra's metadata service and secure connect bundle, for one node that takes the place of the SNI proxy.
final class AstraMock implements AutoCloseable {
    private static final char[] PASSWORD = "secret".toCharArray();

    private final HttpsServer server;

    /// @param identity of both the service and the client
    AstraMock(Path bundle, Path authority, TestAuthority.Issued identity, UUID hostId, int port)
            throws IOException, GeneralSecurityException {
        KeyStore trust = emptyStore();
        trust.setCertificateEntry("ca", certificate(authority));
        byte[] key =
                Base64.getMimeDecoder()
                        .decode(Files.readString(identity.key()).replaceAll("-----.*-----", ""));
        KeyStore keys = emptyStore();
        keys.setKeyEntry(
                "key",
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
                PASSWORD,
                new Certificate[] {certificate(identity.certificate())});
        server =
                serve(
                        keys,
                        json(
                                "{'contact_info': {'local_dc': 'datacenter1', 'contact_points': ['%s'], 'sni_proxy_address': '127.0.0.1:%d'}}"
                                        .formatted(hostId, port)));
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(bundle))) {
            zip.putNextEntry(new ZipEntry("config.json"));
            zip.write(
                    json(
                            "{'host': '127.0.0.1', 'port': %d, 'keyStorePassword': 'secret', 'trustStorePassword': 'secret'}"
                                    .formatted(server.getAddress().getPort())));
            zip.putNextEntry(new ZipEntry("identity.jks"));
            keys.store(zip, PASSWORD);
            zip.putNextEntry(new ZipEntry("trustStore.jks"));
            trust.store(zip, PASSWORD);
        }
    }

    private static HttpsServer serve(KeyStore keys, byte[] metadata)
            throws IOException, GeneralSecurityException {
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(keys, PASSWORD);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        HttpsServer server =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext(
                "/metadata",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, metadata.length);
                        exchange.getResponseBody().write(metadata);
                    }
                });
        server.start();
        return server;
    }

    private static byte[] json(String singleQuoted) {
        return singleQuoted.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    private static Certificate certificate(Path file) throws IOException, GeneralSecurityException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(Files.readAllBytes(file)));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
