package io.helenus.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.type.DataTypes;
import io.helenus.shell.client.ClientFactory;
import io.helenus.shell.client.CqlException;
import io.helenus.shell.client.ShellVersion;
import io.helenus.shell.tls.TlsOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ShellCommandTest {
    @TempDir Path folder;
    private ShellFixture shell;

    @BeforeEach
    void start() {
        shell = new ShellFixture(folder);
    }

    @Test
    void withoutArgumentsItConnectsToThisMachine() {
        assertThat(shell.run("")).isZero();
        assertThat(shell.targets).hasSize(1);
        assertThat(shell.targets.getFirst())
                .isEqualTo(
                        new ClientFactory.Target(
                                "127.0.0.1",
                                9042,
                                null,
                                null,
                                null,
                                TlsOptions.unasked(TlsOptions.Use.PREFERRED, null, true),
                                Duration.ofSeconds(5),
                                Duration.ofSeconds(10),
                                null,
                                null));
    }

    @Test
    void optionsReachTheConnection() {
        assertThat(
                        shell.run(
                                "",
                                "10.0.0.1",
                                "9999",
                                "-k",
                                "MyKs",
                                "-u",
                                "alice",
                                "-p",
                                "secret",
                                "--insecure-password-without-warning",
                                "--ssl",
                                "--connect-timeout=7",
                                "--request-timeout=8",
                                "--protocol-version=4"))
                .isZero();
        assertThat(shell.targets.getFirst())
                .isEqualTo(
                        new ClientFactory.Target(
                                "10.0.0.1",
                                9999,
                                "MyKs",
                                "alice",
                                "secret",
                                new TlsOptions(null, null, null, true, true, null, null),
                                Duration.ofSeconds(7),
                                Duration.ofSeconds(8),
                                4,
                                null));
        assertThat(shell.err).isEmpty();
    }

    @Test
    void theEnvironmentNamesTheServerUnlessTheCommandLineDoes() {
        shell.variables.put("CQLSH_HOST", "10.0.0.2");
        shell.variables.put("CQLSH_PORT", "1234");
        shell.run("");
        shell.run("", "10.0.0.3", "1235");
        assertThat(shell.targets.stream().map(Object::toString))
                .containsExactly("10.0.0.2:1234", "10.0.0.3:1235");
    }

    @Test
    void theEnvironmentNamesTheCertificatesToTrust() {
        shell.variables.put("SSL_CERTFILE", "ca.pem");
        shell.run("", "--ssl");
        assertThat(shell.targets.getFirst().tls())
                .isEqualTo(
                        new TlsOptions(
                                folder.resolve("ca.pem"), null, null, true, true, null, null));
    }

    @Test
    void tlsIsPreferredUnlessItIsTurnedOff() throws IOException {
        shell.variables.put("SSL_CERTFILE", "ca.pem");
        shell.run("");
        assertThat(shell.targets.getLast().tls())
                .isEqualTo(
                        new TlsOptions(
                                folder.resolve("ca.pem"),
                                null,
                                null,
                                true,
                                true,
                                null,
                                null,
                                TlsOptions.Use.PREFERRED));
        write(folder.resolve("rc"), "[connection]\nssl = false\n");
        shell.run("", "--cqlshrc", "rc");
        assertThat(shell.targets.getLast().tls()).isNull();
    }

    @Test
    void aPasswordOnTheCommandLineIsWarnedOf() {
        shell.run("", "-u", "alice", "-p", "secret");
        assertThat(shell.err).contains("Using a password on the command line");
    }

    @Test
    void aUserNameAloneFailsWhereNobodyCanBeAsked() {
        assertThat(shell.run("", "-u", "alice")).isEqualTo(1);
        assertThat(shell.err).contains("-p");
        assertThat(shell.targets).isEmpty();
    }

    @Test
    void noConnectionIsOneLineAndAFailure() {
        shell.clients =
                _ -> {
                    throw new CqlException("Connection error: 10.0.0.1:9042: nobody there");
                };
        assertThat(shell.run("SELECT 1;")).isEqualTo(1);
        assertThat(shell.err).isEqualTo("Connection error: 10.0.0.1:9042: nobody there\n");
    }

    @Test
    void theVersionIsThatOfTheBuild() {
        assertThat(shell.run("", "--version")).isZero();
        assertThat(shell.out).isEqualTo("cqlsh helenus-" + ShellVersion.get() + "\n");
        assertThat(ShellVersion.get()).matches("[0-9].*");
    }

    @Test
    void anotherEncodingIsUsedForTheOutput() {
        shell.client.on(
                "SELECT", FakeClient.rows(FakeClient.columns("ks", "t", "v"), List.of("é漢")));
        shell.run("", "--encoding", "us-ascii", "-e", "SELECT v FROM t");
        assertThat(shell.out).contains(" \\xe9\\u6f22\n");
    }

    @Test
    void timestampsAreInTheZoneOfTz() {
        shell.variables.put("TZ", "Europe/Berlin");
        shell.client.on(
                "SELECT",
                FakeClient.rows(
                        List.of(FakeClient.column("v", DataTypes.TIMESTAMP)),
                        List.of(Instant.EPOCH)));
        shell.run("", "-e", "SELECT v FROM t");
        assertThat(shell.out).contains(" 1970-01-01 01:00:00.000000+0100\n");
    }

    record Wrong(List<String> arguments, String named) {}

    static Stream<Wrong> wrong() {
        return Stream.of(
                new Wrong(List.of("--nonsense"), "--nonsense"),
                new Wrong(List.of("host", "9042", "more"), "more"),
                new Wrong(List.of("host", "port"), "'port'"),
                new Wrong(List.of("host", "70000"), "70000"),
                new Wrong(List.of("-e", "x", "-f", "y"), "-f"),
                new Wrong(List.of("-p", "secret"), "-u"),
                new Wrong(List.of("-C", "--no-color"), "--no-color"),
                new Wrong(List.of("--encoding", "klingon"), "klingon"),
                new Wrong(List.of("--protocol-version", "2"), "--protocol-version"),
                new Wrong(List.of("--protocol-version", "x"), "--protocol-version"),
                new Wrong(List.of("--connect-timeout", "0"), "--connect-timeout"),
                new Wrong(List.of("--request-timeout", "-1"), "--request-timeout"),
                new Wrong(List.of("--cqlversion=2.0"), "'2.0.0' is not a supported CQL version"),
                new Wrong(List.of("--coverage"), "--coverage"));
    }

    @ParameterizedTest
    @MethodSource("wrong")
    void aWrongCommandLineIsNamedAndExitsWithTwo(Wrong row) {
        assertThat(shell.run("", row.arguments.toArray(String[]::new))).isEqualTo(2);
        assertThat(shell.err).contains(row.named);
        assertThat(shell.targets).isEmpty();
    }

    @Test
    void aWrongPortInTheEnvironmentIsNamed() {
        shell.variables.put("CQLSH_PORT", "many");
        assertThat(shell.run("")).isEqualTo(2);
        assertThat(shell.err).contains("'many'").contains("$CQLSH_PORT");
    }

    @Test
    void theServerMustHaveTheVersionOfCqlThatIsAskedFor() {
        assertThat(shell.run("", "--cqlversion", "3.4.7")).isZero();
        assertThat(shell.run("", "--cqlversion", "3.4")).isEqualTo(1);
        assertThat(shell.err)
                .contains("cql_version '3.4.0' is not supported")
                .contains("Supported versions: ['3.4.7']");
    }

    private void write(Path file, String text) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, text);
    }

    @Test
    void theConfigurationSaysWhatTheCommandLineDoesNot() throws IOException {
        write(
                folder.resolve(".cassandra").resolve("cqlshrc"),
                """
                ; as of cqlsh
                [authentication]
                keyspace = ks1

                [connection]
                hostname = 10.0.0.9
                port: 9999
                ssl = on
                timeout = 7
                request_timeout = 8

                [protocol]
                version = 4

                [ssl]
                certfile = ~/all.pem

                [certfiles]
                10.0.0.9 = ~/nine.pem
                """);
        assertThat(shell.run("")).as(shell.err).isZero();
        assertThat(shell.targets.getFirst())
                .isEqualTo(
                        new ClientFactory.Target(
                                "10.0.0.9",
                                9999,
                                "ks1",
                                null,
                                null,
                                new TlsOptions(
                                        folder.resolve("nine.pem"),
                                        null,
                                        null,
                                        true,
                                        true,
                                        null,
                                        null),
                                Duration.ofSeconds(7),
                                Duration.ofSeconds(8),
                                4,
                                null));
        shell.variables.put("CQLSH_HOST", "10.0.0.2");
        shell.run("", "-k", "ks2", "--request-timeout", "9");
        ClientFactory.Target other = shell.targets.getLast();
        assertThat(other.host()).isEqualTo("10.0.0.2");
        assertThat(other.keyspace()).isEqualTo("ks2");
        assertThat(other.tls())
                .isEqualTo(
                        new TlsOptions(
                                folder.resolve("all.pem"), null, null, true, true, null, null));
        assertThat(other.requestTimeout()).isEqualTo(Duration.ofSeconds(9));
    }

    @Test
    void credentialsAreTakenFromAFileThatNobodyElseReads() throws IOException {
        Path file = folder.resolve("secrets");
        write(file, "[PlainTextAuthProvider]\nusername = alice\npassword = 100%#;\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertThat(shell.run("", "--credentials", "secrets")).as(shell.err).isZero();
        assertThat(shell.targets.getFirst().username()).isEqualTo("alice");
        assertThat(shell.targets.getFirst().password()).isEqualTo("100%#;");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(shell.run("", "--credentials", "secrets")).isZero();
        assertThat(shell.targets.getLast().username()).isNull();
        assertThat(shell.err).contains("Warning").contains("chmod 600");
    }

    @Test
    void theCqlshrcAndTheEnvironmentConfigureTls() throws IOException {
        write(
                folder.resolve("rc"),
                "[ssl]\nusercert = ~/me.pem\nuserkey = me.key\ncheck_hostname = false\n");
        assertThat(shell.run("", "--cqlshrc", "rc", "--ssl")).isZero();
        Path certificate = folder.resolve("me.pem");
        Path key = folder.resolve("me.key");
        assertThat(shell.targets.getLast().tls())
                .isEqualTo(new TlsOptions(null, certificate, key, true, false, null, null));
        shell.variables.put("SSL_VALIDATE", "false");
        shell.variables.put("SSL_CHECK_HOSTNAME", "true");
        assertThat(shell.run("", "--cqlshrc", "rc", "--ssl")).isZero();
        assertThat(shell.targets.getLast().tls())
                .isEqualTo(new TlsOptions(null, certificate, key, false, true, null, null));
        assertThat(shell.err).contains("certificate is not validated");
    }

    @Test
    void aStoredPasswordIsSentOnlyForItsUser() throws IOException {
        write(folder.resolve("rc"), "[authentication]\nusername = alice\npassword = of-alice\n");
        assertThat(shell.run("", "--cqlshrc", "rc", "-u", "bob")).isEqualTo(1);
        assertThat(shell.targets).isEmpty();
        shell.variables.put("HELENUS_USERNAME", "bob");
        shell.variables.put("HELENUS_PASSWORD", "of-bob");
        shell.run("", "--cqlshrc", "rc");
        shell.run("", "--cqlshrc", "rc", "-u", "alice");
        shell.run("", "--cqlshrc", "rc", "-p", "-k");
        assertThat(shell.targets.stream().map(t -> t.username() + " " + t.password()))
                .containsExactly("bob of-bob", "alice of-alice", "bob -k");
    }

    @Test
    void aWrongConfigurationIsNamed() throws IOException {
        write(folder.resolve("rc"), "[connection]\nport = x\n");
        assertThat(shell.run("", "--cqlshrc", "rc")).isEqualTo(2);
        assertThat(shell.err).contains("'x'").contains("[connection]");
        write(folder.resolve("rc"), "[connection]\nnonsense\n");
        assertThat(shell.run("", "--cqlshrc", "rc")).isEqualTo(2);
        assertThat(shell.err).contains("line 2");
        write(folder.resolve("rc"), "[ssl]\nvalidate = perhaps\n");
        assertThat(shell.run("", "--cqlshrc", "rc", "--ssl")).isEqualTo(2);
        assertThat(shell.err).contains("validate in [ssl]");
        assertThat(shell.run("", "--cqlshrc", "none")).isEqualTo(2);
        assertThat(shell.err).contains("none: there is no such file");
    }

    @Test
    void theConfigurationSaysHowValuesAreShown() throws IOException {
        write(
                folder.resolve("rc"),
                """
                [ui]
                time_format = %d.%m.%Y %H:%M:%S.%f %z
                timezone = Europe/Berlin
                float_precision = 2
                double_precision = 9
                """);
        shell.client.on(
                "SELECT",
                FakeClient.rows(
                        List.of(
                                FakeClient.column("t", DataTypes.TIMESTAMP),
                                FakeClient.column("f", DataTypes.FLOAT),
                                FakeClient.column("d", DataTypes.DOUBLE)),
                        List.of(Instant.EPOCH, 0.12345f, 0.1234567891)));
        shell.run("", "--cqlshrc", "rc", "-e", "SELECT v FROM t");
        assertThat(shell.out)
                .contains(" 01.01.1970 01:00:00.000000 +0100 | 0.123 | 0.1234567891\n");
        write(folder.resolve("rc"), "[ui]\ntime_format = %Q\n");
        assertThat(shell.run("", "--cqlshrc", "rc")).isEqualTo(2);
        assertThat(shell.err).contains("%Q");
    }
}
