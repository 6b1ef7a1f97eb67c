package io.helenus.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The files in `resources/tls` were written by OpenSSL 3.0, and protect nothing.
class KeyStoresTest {
    private static final Path FILES =
            Path.of(System.getProperty("helenus.root"), "engine/tls/src/test/resources/tls");

    @TempDir Path directory;

    private static KeyStoreSource source(String key, @Nullable String password, String crt) {
        return KeyStoreSource.of(FILES.resolve(key), password).withCertificate(FILES.resolve(crt));
    }

    private static String text(String... names) throws IOException {
        StringBuilder all = new StringBuilder();
        for (String name : names) {
            all.append(Files.readString(FILES.resolve(name)));
        }
        return all.toString();
    }

    private KeyStoreSource file(byte[] bytes) throws IOException {
        return KeyStoreSource.of(Files.write(directory.resolve("store"), bytes), null);
    }

    private static List<String> subjects(List<X509Certificate> chain) {
        return chain.stream().map(each -> each.getSubjectX500Principal().getName()).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "rsa-pkcs1.key,,rsa",
        "ec-sec1.key,,ec",
        "ed25519-pkcs8.key,,ed25519",
        "rsa-legacy-aes.key,geheim-ü,rsa",
        "ec-legacy-des3.key,geheim-ü,ec",
        "ec-pbes2-aes.key,geheim-ü,ec",
        "ec-pbes2-des3.key,geheim-ü,ec",
        "ec-pbes1.key,secret,ec",
        "ec-scrypt.key,secret,ec",
        "ec.p12,secret,ec"
    })
    void keysOfOpenSslAreRead(String key, @Nullable String password, String name)
            throws IOException {
        assertThat(subjects(KeyStores.identity(source(key, password, name + ".crt")).chain()))
                .startsWith("CN=" + name);
    }

    @ParameterizedTest
    @CsvSource({
        "ec-pbes2-aes.key,hunter2,ec.crt,the password does not decrypt",
        "rsa-legacy-aes.key,hunter2,rsa.crt,the password does not decrypt",
        "ec-pbes2-aes.key,,ec.crt,no password is set",
        "ec.p12,hunter2,ec.crt,the password is wrong",
        "ec.p12,,ec.crt,it needs a password",
        "ec-sec1.key,,intermediate.crt,does not match the certificate",
        "rsa-pkcs1.key,,root.crt,does not match the certificate",
        "dsa-pkcs8.key,,dsa.crt,it has a DSA key",
        "ec.crt,,ec.crt,it has no private key",
        "absent.key,,ec.crt,there is no such file"
    })
    void refusalsNameTheFileAndTheCause(
            String key, @Nullable String password, String certificate, String cause) {
        assertThatThrownBy(() -> KeyStores.identity(source(key, password, certificate)))
                .isInstanceOf(TlsException.class)
                .hasMessageContaining(key)
                .hasMessageContaining(cause)
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource({"dsa-pkcs8.key", "dsa-traditional.key"})
    void aClientKeyMayBeDsa(String name) throws IOException {
        var key = KeyStores.privateKey(KeyStoreSource.of(FILES.resolve(name), null), "password");
        var certificates =
                KeyStores.certificates(KeyStoreSource.ofText("both", text("ec.crt", "dsa.crt")));

        assertThat(certificates)
                .map(each -> KeyStores.matches(key, each))
                .containsExactly(false, true);
    }

    @Test
    void chainsAreOrderedHoweverTheFileWasSaved() throws IOException {
        String pem = text("root.crt", "rsa.crt", "ec.crt", "ec-sec1.key", "intermediate.crt");
        String edited = "\uFEFFBag Attributes\n" + pem.indent(4).replace("\n", " \r\n");

        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            assertThat(subjects(KeyStores.identity(file(edited.getBytes(charset))).chain()))
                    .containsExactly("CN=ec", "CN=intermediate", "CN=root");
        }
    }

    @Test
    void pkcs7BundlesAreRead() throws Exception {
        List<X509Certificate> both =
                KeyStores.certificates(
                        KeyStoreSource.ofText("both", text("intermediate.crt", "root.crt")));
        byte[] der =
                CertificateFactory.getInstance("X.509").generateCertPath(both).getEncoded("PKCS7");
        String pem =
                "-----BEGIN PKCS7-----\n%s\n-----END PKCS7-----"
                        .formatted(Base64.getEncoder().encodeToString(der));

        assertThat(KeyStores.certificates(file(der))).hasSameElementsAs(both);
        assertThat(KeyStores.certificates(KeyStoreSource.ofText("pem", pem)))
                .hasSameElementsAs(both);
    }

    @Test
    void incompleteAndForeignFilesAreRefused() throws IOException {
        String pem = text("ec-sec1.key", "ec.crt", "intermediate.crt");
        KeyStoreSource cut = KeyStoreSource.ofText("cut", pem.substring(0, pem.length() - 100));
        KeyStoreSource other = file("not a store".getBytes(StandardCharsets.UTF_8));

        assertThatThrownBy(() -> KeyStores.identity(cut)).hasMessageContaining("incomplete");
        assertThatThrownBy(() -> KeyStores.identity(other))
                .hasMessageContaining("not in PEM, PKCS#12 or JKS format");
    }

    @ParameterizedTest
    @CsvSource({"JKS,PKCS12", "PKCS12,JKS", "JCEKS,JCEKS", "JCEKS,JKS"})
    void javaStoresAreRead(String type, String declared) throws Exception {
        KeyStores.Identity identity = KeyStores.identity(source("ec-sec1.key", null, "ec.crt"));
        X509Certificate root =
                KeyStores.certificates(KeyStoreSource.of(FILES.resolve("root.crt"), null))
                        .getFirst();
        char[] password = "secret".toCharArray();
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry(
                "node", identity.key(), password, new X509Certificate[] {identity.leaf()});
        store.setCertificateEntry("root", root);
        Path file = directory.resolve("store.bin");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, password);
        }
        KeyStoreSource source = KeyStoreSource.of(file, "secret").withType(declared);

        assertThat(KeyStores.identity(source)).isEqualTo(identity);
        assertThat(KeyStores.certificates(source)).contains(root);
        assertThat(KeyStores.certificates(file(root.getEncoded()))).containsExactly(root);
    }

    @ParameterizedTest
    @CsvSource({"PKCS12, ''", "JKS, ''", "JKS, secret"})
    void aStoreMayNeedNoPassword(String type, String password) throws Exception {
        KeyStores.Identity identity = KeyStores.identity(source("ec-sec1.key", null, "ec.crt"));
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry(
                "node", identity.key(), new char[0], new X509Certificate[] {identity.leaf()});
        Path file = directory.resolve("store.bin");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, password.toCharArray());
        }

        assertThat(KeyStores.identity(KeyStoreSource.of(file, null))).isEqualTo(identity);
        assertThat(KeyStores.certificates(KeyStoreSource.of(file, null)))
                .containsExactly(identity.leaf());
    }
}
