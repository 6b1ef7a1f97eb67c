package io.helenus.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.testing.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class ConfigCommandTest {
    private final Console console = new Console();

    @TempDir Path directory;

    private Path data() {
        return directory.resolve("data");
    }

    private int check(String yaml) throws IOException {
        Path file = Files.writeString(directory.resolve("cassandra.yaml"), yaml);
        return console.run("config", "check", file.toString(), "--data", data().toString());
    }

    private Path writeSstable(String table) throws IOException {
        return Files.createFile(
                Files.createDirectories(data().resolve(table)).resolve("nb-1-big-Data.db"));
    }

    @Test
    void showsTheOutcomeAndWritesNothing() throws IOException {
        int code =
                check(
                        """
                        read_request_timeout_in_ms: 7000
                        row_cache_size: 0MiB
                        cluster_name: "a\\e[2J"
                        client_encryption_options: {keystore_password: hunter2}
                        """);

        assertThat(code).isZero();
        assertThat(console.out())
                .containsSubsequence(
                        "Translated:",
                        "read_request_timeout_in_ms -> read_request_timeout: 7000ms",
                        "Ignored:",
                        "block_cache_size",
                        "row_cache_size",
                        "In effect",
                        "cluster_name: a\\x1b[2J",
                        "read_request_timeout: 7s",
                        "cassandra.yaml is valid.")
                .doesNotContain("hunter2");
        assertThat(data()).doesNotExist();
    }

    @Test
    void listsAllErrorsWithTheirLines() throws IOException {
        assertThat(check("cdc_enabled: true\nrow_cache_size: 0\nnum_token: 4\n")).isEqualTo(2);
        assertThat(console.out())
                .containsSubsequence(
                        "row_cache_size",
                        "Errors:",
                        "cdc_enabled is 'true'",
                        "line 1",
                        "did you mean 'num_tokens'?",
                        "line 3",
                        "is not valid");
    }

    @Test
    void aServerWritesNotEvenItsLogIntoCassandrasDirectory() throws IOException {
        Path sstable = writeSstable("shop/items-1a");

        assertThat(console.run("server", "--data", data().toString())).isEqualTo(2);
        assertThat(console.err()).contains("Helenus never writes there", sstable.toString());
        assertThat(data().toFile().list()).containsExactly("shop");
    }

    @Test
    void anExistingNodeMayKeepSnapshotsToLoad() throws IOException {
        Helenus.embedded().dataDirectory(data()).start().close();
        writeSstable("import/shop/items-1a");

        assertThat(check("")).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "client_encryption_options: {enabled: true, keystore: KEY, cipher_suites: [TLS_RSA_WITH_AES_128_CBC_SHA]} | none of the cipher_suites",
                "client_encryption_options: {enabled: true, keystore: cassandra.yaml} | client_encryption_options: ",
                "transparent_data_encryption_options: {enabled: true, key_file: none} | the file does not exist",
                "admin_port: 9042 | native_transport_port and admin_port are both 9042",
                "commitlog_directory: KEY/log | is not a directory"
            })
    void failsWhatWouldNotStart(String yaml, String error) throws IOException {
        Path key = TestAuthority.create(directory, "ca").host("n", "127.0.0.1").keyAndCertificate();

        assertThat(check(yaml.replace("KEY", key.toString()))).isEqualTo(2);
        assertThat(console.out()).containsSubsequence("Errors:", error, "is not valid");
    }

    @Test
    void namesTheDefaultThatRejectsASharedCertificate() throws IOException {
        Path key =
                TestAuthority.create(directory, "ca")
                        .host("shared", "127.0.73.9")
                        .keyAndCertificate();
        String tls =
                "server_encryption_options:\n  internode_encryption: all\n  truststore: ca.pem\n  keystore: "
                        + key;

        assertThat(check("seeds: 127.0.73.2\n" + tls + "\n  require_endpoint_verification: false"))
                .isZero();
        assertThat(console.out()).doesNotContain("verification: false (Cassandra", "will reject");
        assertThat(check("seeds: 127.0.0.1\n" + tls)).isZero();
        assertThat(console.out())
                .containsSubsequence(
                        "require_endpoint_verification: true (Cassandra: false)",
                        "Warnings:",
                        "will reject");
        assertThat(check("seeds: 127.0.73.2\n" + tls)).isEqualTo(2);
    }
}
