package io.helenus.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import io.helenus.engine.Helenus;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.shell.ClientSecurity;
import io.helenus.shell.ShellCommand;
import io.helenus.shell.options.ShellEnvironment;
import io.helenus.shell.tls.TlsOptions;
import io.helenus.testing.Reserved;
import io.helenus.testing.TestAuthority;
import io.helenus.tls.KeyStoreSource;
import io.helenus.tools.command.bulk.BulkTool;
import io.helenus.tools.command.nodetool.NodeTool;
import io.helenus.tools.command.sql.SqlCommand;
import io.helenus.tools.lib.client.DriverSessions;
import io.helenus.tools.lib.client.Retries;
import io.helenus.tools.lib.client.UnmaskCheck;
import io.helenus.tools.lib.settings.LoaderSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// `nodetool` and the bulk tool against a node with authentication, authorization and required TLS.
@Tag("ci")
@SuppressWarnings("NullAway.Init")
class SecureToolsTest {
    private static final int OPEN = 1;
    private static final int GET_REPLICAS = 9;
    private static final int START = 13;

    @TempDir static Path folder;
    private static Helenus node;
    private static int storagePort;
    private static Path cqlshrc;

    private record Outcome(int code, String text) {
        void failsWith(int expected, String message) {
            assertThat(text).contains(message).doesNotContain("secret");
            assertThat(code).isEqualTo(expected);
        }

        void succeeds() {
            assertThat(code).as(text).isZero();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        TestAuthority authority = TestAuthority.create(folder, "ca");
        cqlshrc = trusting(authority, "cqlshrc");
        storagePort = Reserved.port();
        node =
                Helenus.embedded()
                        .dataDirectory(folder.resolve("node"))
                        .nativeAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .set("storage_port", Integer.toString(storagePort))
                        .set("start_admin", "true")
                        .set("admin_port", "0")
                        .set("authenticator", "PasswordAuthenticator")
                        .set("authorizer", "CassandraAuthorizer")
                        .set("dynamic_data_masking_enabled", "true")
                        .set("client_encryption_options.enabled", "true")
                        .set(
                                "client_encryption_options.keystore",
                                authority.host("n1", "127.0.0.1").keyAndCertificate().toString())
                        .start();
        execute(
                "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
                "CREATE TABLE ks.t (k int PRIMARY KEY, hidden_column text)",
                "CREATE TABLE ks.other (k int PRIMARY KEY, hidden_column text)");
        for (String role : List.of("monitor", "operator", "loader")) {
            execute("CREATE ROLE %s WITH LOGIN = true AND PASSWORD = '-secret:ü'".formatted(role));
        }
        execute(
                "GRANT SELECT ON ALL MBEANS TO monitor",
                "GRANT EXECUTE ON ALL MBEANS TO operator",
                "GRANT MODIFY ON ks.t TO loader",
                "GRANT SELECT ON ks.t TO loader");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Path trusting(TestAuthority authority, String name) throws IOException {
        return Files.writeString(
                folder.resolve(name),
                "[connection]\nssl = true\n[ssl]\ncertfile = " + authority.certificate());
    }

    private static void execute(String... statements) {
        for (String statement : statements) {
            var _ = node.session().execute(statement);
        }
    }

    private static int adminPort() {
        return node.adminAddress().orElseThrow().getPort();
    }

    /// Replaces each `%s` of the line with a value, which stays one argument.
    private static List<String> arguments(String line, Object... values) {
        Iterator<Object> next = List.of(values).iterator();
        List<String> arguments = new ArrayList<>();
        for (String word : line.split(" ", -1)) {
            arguments.add(word.contains("%s") ? word.replace("%s", next.next().toString()) : word);
        }
        return arguments;
    }

    private static Outcome nodetool(String line, Object... values) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        List<String> all = arguments("-p " + adminPort() + " " + line, values);
        return new Outcome(NodeTool.run(all, out, out), text.toString());
    }

    private static Outcome bulk(String line, Object... values) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        List<String> arguments = arguments(line, values);
        return new Outcome(
                BulkTool.run(arguments, InputStream.nullInputStream(), out, out), text.toString());
    }

    /// Everything that the node sends before it closes the connection.
    private static String exchange(int port, byte[]... parts) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(30_000);
            ByteBuffer all = ByteBuffer.allocate(1024);
            List.of(parts).forEach(all::put);
            socket.getOutputStream().write(all.array(), 0, all.position());
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private static String http(String request, String header) throws IOException {
        String text = request + " HTTP/1.1\r\n" + header + "\r\n";
        return exchange(adminPort(), text.getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void theAdminPortAsksForCredentialsBeforeItLooksAtThePath() throws IOException {
        for (String request :
                List.of("GET /v1/version", "POST /v1/drain", "PUT /v1/info", "GET /no/route")) {
            assertThat(http(request, "")).startsWith("HTTP/1.1 401").contains("Basic realm");
        }
        for (String header : List.of("Bearer abc", "Basic !!", "Basic Og==", "Basic", "")) {
            assertThat(http("GET /v1/version", "Authorization: " + header + "\r\n"))
                    .startsWith("HTTP/1.1 401");
        }
        nodetool("status").failsWith(1, "the node requires authentication (-u");
        nodetool("-u monitor -pw wrong-secret status").failsWith(1, "authentication failed");
    }

    @Test
    void readingAndOperatingAreSeparatePermissions() {
        String line = "--cqlshrc " + cqlshrc + " -u %s -pw -secret:ü %s";
        nodetool(line, "monitor", "status").succeeds();
        nodetool(line, "monitor", "disablebinary")
                .failsWith(1, "monitor has no EXECUTE permission");
        nodetool(line, "loader", "status").failsWith(1, "loader has no SELECT permission");
        nodetool(line, "operator", "flush").succeeds();
        execute("REVOKE EXECUTE ON ALL MBEANS FROM operator");
        nodetool(line, "operator", "flush").failsWith(1, "operator has no EXECUTE permission");
        assertThat(nodetool(line, "monitor", "statusbinary").text().strip()).isEqualTo("running");
    }

    @Test
    void aMonitoringRoleSeesNoPartitionKeys() {
        String login = "-u monitor -pw -secret:ü ";
        CompletableFuture<Outcome> sample =
                CompletableFuture.supplyAsync(
                        () -> nodetool(login + "toppartitions ks t 1000 -a READS"));
        while (!sample.isDone()) {
            execute("SELECT * FROM ks.t WHERE k = 987654321");
        }
        assertThat(sample.join().text())
                .containsPattern("ks.t +\\(no permission\\) +[0-9]+")
                .doesNotContain("987654321");
        nodetool(login + "getsstables ks t 1")
                .failsWith(1, "monitor may not read the partition keys of ks.t");
    }

    @Test
    void nodetoolReadsCassandrasPasswordFileAndOptionsAfterTheCommand() throws IOException {
        Path file = folder.resolve("jmxremote.password");
        Files.writeString(file, "# monitor old\nloader other\nmonitor \t-secret:ü\n");
        nodetool("-u monitor -pwf %s status", file).succeeds();
        nodetool("status ks -u monitor --password-file=%s --json", file).succeeds();
        nodetool("-u operator -pwf %s status", file).failsWith(2, "no line 'operator PASSWORD'");
        nodetool("-u monitor -pwf %s.none status", file).failsWith(2, "no such file");
    }

    @Test
    void aCertificateOfAnotherAuthorityOrHostIsRejected() throws IOException {
        Path other = trusting(TestAuthority.create(folder, "other"), "other-cqlshrc");
        nodetool("--cqlshrc %s status", other).failsWith(1, "certificate is not trusted");
        nodetool("--cqlshrc %s -h localhost status", cqlshrc)
                .failsWith(1, "is for 127.0.0.1, not for localhost");
        bulk("import --table ks.t --input - --host 127.0.0.1:%s --cqlshrc %s", storagePort, other)
                .failsWith(1, "certificate is not trusted");
    }

    @Test
    void tlsOptionsOfCassandrasToolsWorkOrAreRefused() throws IOException {
        nodetool("-Djavax.net.ssl.trustStorePassword=secret status").failsWith(2, "use --ssl");
        Path table = Files.createDirectories(folder.resolve("ks/t"));
        String load =
                "sstableloader -d 127.0.0.1:%s -u loader -pw wrong-secret %s "
                        .formatted(node.nativeAddress().orElseThrow().getPort(), table);
        bulk(load + "-prtcl TLSv1.3").failsWith(2, "accepted_protocols");
        bulk(load + "-ap com.example.Kerberos").failsWith(2, "is not supported");
        Path file =
                Files.writeString(
                        folder.resolve("cassandra.yaml"),
                        """
                        partitioner: RandomPartitioner
                        stream_throughput_outbound_megabits_per_sec: 8
                        client_encryption_options: {enabled: true, keystore: absent, truststore: ca.pem}
                        """);
        LoaderSettings read = LoaderSettings.read(file);
        assertThat(read.bytesPerSecond()).isEqualTo(1 << 20);
        assertThat(read.requiresTls()).isTrue();
        assertThat(read.trust())
                .extracting(KeyStoreSource::file)
                .isEqualTo(folder.resolve("ca.pem"));
    }

    @Test
    void theBulkToolConnectsToTheHostOfTheCqlshrc() throws IOException {
        Path input = Files.writeString(folder.resolve("one.csv"), "k,hidden_column\n1,a\n");
        Path withHost =
                Files.writeString(
                        folder.resolve("cqlshrc-with-host"),
                        Files.readString(cqlshrc)
                                .replace(
                                        "[ssl]",
                                        "hostname = 127.0.0.1:" + storagePort + "\n[ssl]"));

        bulk(
                        "import --table ks.other --input %s --cqlshrc %s -u loader -p -secret:ü",
                        input, withHost)
                .failsWith(1, "no MODIFY permission on <table ks.other>");
    }

    @Test
    void aLoadIntoATableWithAViewNeedsWhatAnInsertNeeds() throws IOException {
        execute(
                "CREATE TABLE ks.base (k int PRIMARY KEY, v int)",
                "CREATE MATERIALIZED VIEW ks.by_v AS SELECT * FROM ks.base WHERE v IS NOT NULL AND k IS NOT NULL PRIMARY KEY (v, k)",
                "GRANT MODIFY ON ks.base TO loader");
        Path input = Files.writeString(folder.resolve("base.csv"), "k,v\n1,2\n");
        String load =
                "import --table ks.base --input %s --host 127.0.0.1:%s --cqlshrc %s -u loader -p -secret:ü";

        bulk(load, input, storagePort, cqlshrc)
                .failsWith(1, "no SELECT permission on <table ks.base>");
        execute("GRANT SELECT ON ks.base TO loader");
        bulk(load, input, storagePort, cqlshrc)
                .failsWith(1, "no MODIFY permission on <table ks.by_v>");
        assertThat(node.session().execute("SELECT k FROM ks.by_v").rows()).isEmpty();
        execute("GRANT MODIFY ON ks.by_v TO loader");
        bulk(load, input, storagePort, cqlshrc).succeeds();
    }

    @Test
    void aLoadNeedsTlsALoginAndModifyOnItsTable() throws IOException {
        StringBuilder rows = new StringBuilder("k,hidden_column\n");
        Random random = new Random(1);
        byte[] value = new byte[2000];
        for (int k = 0; k < 500; k++) { // several frames, of many TLS records each
            random.nextBytes(value);
            rows.append(k).append(",x").append(HexFormat.of().formatHex(value)).append('\n');
        }
        Path input = Files.writeString(folder.resolve("rows.csv"), rows);
        String plain =
                "import --input " + input + " --host 127.0.0.1:" + storagePort + " --table %s";
        String secure = plain + " --cqlshrc " + cqlshrc;
        String loader = " -u loader -p -secret:ü";
        bulk(plain + loader, "ks.t").failsWith(1, "requires TLS (--ssl)");
        bulk(secure, "ks.t").failsWith(1, "requires authentication");
        bulk(secure + " -u loader -p wrong-secret", "ks.t").failsWith(1, "authentication failed");
        bulk(secure + loader, "ks.other").failsWith(1, "no MODIFY permission on <table ks.other>");
        bulk(secure + loader, "ks.none").failsWith(1, "no MODIFY permission on <table ks.none>");
        assertThat(node.session().execute("SELECT k FROM ks.t").rows()).isEmpty();

        bulk(secure + loader, "ks.t").succeeds();
        Path output = folder.resolve("exported.csv");
        int port = node.nativeAddress().orElseThrow().getPort();
        bulk(
                        "export --table ks.t --output %s --host 127.0.0.1:%s --cqlshrc %s" + loader,
                        output,
                        port,
                        cqlshrc)
                .succeeds();
        assertThat(Files.readAllLines(output))
                .containsExactlyInAnyOrderElementsOf(rows.toString().lines().toList());
    }

    @Test
    void theBulkPortTellsNothingBeforeTheLogin() throws IOException {
        byte[] open = frame(OPEN, "00026b73" + "000174" + "0000000000000000");
        for (int version = 0; version <= MessagingVersion.CURRENT; version++) {
            String refusal =
                    version < MessagingVersion.OLDEST_PEER
                            ? "a release before 2.0"
                            : "expected message type " + START;
            for (byte[] request : List.of(open, frame(GET_REPLICAS, ""))) {
                assertThat(exchange(storagePort, hello(version), request))
                        .contains(refusal)
                        .doesNotContain("hidden_column");
            }
        }
        assertThat(
                        exchange(
                                storagePort,
                                hello(MessagingVersion.CURRENT),
                                frame(START, "0101"),
                                open))
                .contains("before the previous one was answered");
        assertThat(
                        exchange(
                                storagePort,
                                hello(MessagingVersion.CURRENT),
                                HexFormat.of().parseHex("7fffffff0d")))
                .contains("bytes before the login");
    }

    private static byte[] hello(int version) {
        return new byte[] {'H', 'E', 'L', 'N', 1, 1, (byte) version, 0};
    }

    private static byte[] frame(int type, String hex) {
        byte[] payload = HexFormat.of().parseHex(hex);
        ByteBuffer frame = ByteBuffer.allocate(payload.length + 9);
        frame.putInt(payload.length).put((byte) type).put(payload);
        CRC32C crc = new CRC32C();
        crc.update(frame.array(), 0, frame.position());
        return frame.putInt((int) crc.getValue()).array();
    }

    @Test
    void sqlDoesNotStoreMasks() {
        execute(
                "CREATE KEYSPACE masks",
                "CREATE TABLE masks.t (id int PRIMARY KEY, card text MASKED WITH mask_inner(0, 2), land text)",
                "INSERT INTO masks.t (id, card, land) VALUES (1, '4111', 'de')",
                "GRANT SELECT ON masks.t TO loader",
                "GRANT MODIFY ON masks.t TO loader");
        sqlInto("SELECT * REPLACE (upper(land) AS land) FROM masks.t").failsWith(1, "lacks UNMASK");
        sqlInto("FROM cql('SELECT id, card AS land FROM masks.t')").failsWith(1, "lacks UNMASK");
        sqlInto("SELECT id, upper(land) AS land FROM masks.t").succeeds();
        execute("GRANT UNMASK ON masks.t TO loader");
        sqlInto("FROM masks.t").succeeds();
        assertThat(node.session().execute("SELECT * FROM masks.t").rows().toString())
                .contains("card='4111'", "land='DE'");
    }

    @Test
    void anExportHasNoMasksUnlessAsked() throws IOException {
        execute(
                "CREATE KEYSPACE cards",
                "CREATE TABLE cards.old (id int PRIMARY KEY, card text MASKED WITH mask_inner(0, 2))",
                "ALTER TABLE cards.old RENAME TO t",
                "INSERT INTO cards.t (id, card) VALUES (1, '4111')",
                "GRANT SELECT ON cards.t TO loader");
        Path file = folder.resolve("cards.csv");
        Map<List<String>, List<String>> withConsent =
                Map.of(
                        List.of("shell", "-e", "COPY cards.t TO '%s'"),
                        List.of("shell", "-e", "COPY cards.t TO '%s' WITH ALLOWMASKS = true"),
                        List.of("shell", "-e", "COPY (SELECT card AS c FROM cards.t) TO '%s'"),
                        List.of(
                                "shell",
                                "-e",
                                "COPY (SELECT card AS c FROM cards.t) TO '%s' WITH ALLOWMASKS = true"),
                        List.of(
                                "shell",
                                "-e",
                                "SQL COPY (FROM cql('SELECT * FROM cards.t')) TO '%s'"),
                        List.of(
                                "shell",
                                "-e",
                                "SQL SET VARIABLE allow_masks = true; SQL COPY (FROM cql('SELECT * FROM cards.t')) TO '%s'"),
                        List.of("shell", "-e", "COPY (SELECT JSON * FROM cards.t) TO '%s'"),
                        List.of(
                                "shell",
                                "-e",
                                "COPY (SELECT JSON * FROM cards.t) TO '%s' WITH ALLOWMASKS = true"),
                        List.of("bulk", "export", "--table=cards.t", "--output=%s"),
                        List.of(
                                "bulk",
                                "export",
                                "--table=cards.t",
                                "--output=%s",
                                "--allow-masks"),
                        List.of("sql", "-e", "COPY cards.t TO '%s'"),
                        List.of("sql", "-e", "COPY cards.t TO '%s'", "--allow-masks"));
        for (var command : withConsent.entrySet()) {
            Outcome refused = export(command.getKey(), file);
            assertThat(refused.code()).isNotZero();
            assertThat(refused.text()).contains("would store the masks", "lacks UNMASK");
            assertThat(Files.exists(file) ? Files.readString(file) : "").doesNotContain("*");
            export(command.getValue(), file).succeeds();
            assertThat(file).content().contains("**11");
            Files.delete(file);
        }
        export(List.of("shell", "-e", "COPY (SELECT JSON count(*) FROM cards.t) TO '%s'"), file)
                .succeeds();
        export(List.of("sql", "-e", "COPY cards.t (id) TO '%s'"), file).succeeds();
        execute("GRANT UNMASK ON cards.t TO loader");
        for (List<String> command : withConsent.keySet()) {
            Files.delete(file);
            export(command, file).succeeds();
            assertThat(file).content().contains("4111");
        }
    }

    @Test
    void unmaskIsCheckedWithoutKnowingTheRolesName() throws Exception {
        execute(
                "CREATE KEYSPACE pins",
                "CREATE TABLE pins.t (id int PRIMARY KEY, pin int MASKED WITH DEFAULT)",
                "CREATE ROLE seer",
                "GRANT UNMASK ON KEYSPACE pins TO seer");
        ClientSecurity password =
                new ClientSecurity(
                        "monitor", "-secret:ü", ClientSecurity.read(cqlshrc, "127.0.0.1").tls());
        ClientSecurity certificate =
                new ClientSecurity(
                        null, null, new TlsOptions(null, cqlshrc, null, true, true, null, null));
        Retries once = new Retries(0, _ -> {});
        try (CqlSession session =
                DriverSessions.connect(
                        node.nativeAddress().orElseThrow(), password, Duration.ofMinutes(1))) {
            assertThatThrownBy(() ->
                            UnmaskCheck.require(session, certificate, once, "pins.t", "table"))
                    .hasMessageContaining("the role lacks UNMASK");
            execute("GRANT seer TO monitor");
            UnmaskCheck.require(session, certificate, once, "pins.t", "table");
        }
    }

    private static Outcome export(List<String> command, Path file) {
        List<String> line = new ArrayList<>();
        command.stream().skip(1).forEach(word -> line.add(word.formatted(file)));
        line.addAll(
                arguments(
                        "--host 127.0.0.1:%s --cqlshrc %s -u loader --password -secret:ü",
                        node.nativeAddress().orElseThrow().getPort(), cqlshrc));
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintWriter out = new PrintWriter(text, true, StandardCharsets.UTF_8);
        InputStream in = InputStream.nullInputStream();
        ShellEnvironment environment =
                new ShellEnvironment(
                        in,
                        text,
                        text,
                        Map.of(),
                        folder,
                        folder,
                        false,
                        false,
                        _ -> {
                            throw new IOException("there is no terminal");
                        },
                        System::nanoTime,
                        _ -> {});
        int code =
                switch (command.getFirst()) {
                    case "sql" -> SqlCommand.run(line, in, out, out);
                    case "bulk" -> BulkTool.run(line, in, out, out);
                    default ->
                            new CommandLine(new ShellCommand(environment))
                                    .execute(line.toArray(String[]::new));
                };
        out.flush();
        return new Outcome(code, text.toString(StandardCharsets.UTF_8));
    }

    private static Outcome sqlInto(String query) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        List<String> line =
                arguments(
                        "--host 127.0.0.1:%s --cqlshrc %s -u loader --password -secret:ü --into masks.t -e %s",
                        node.nativeAddress().orElseThrow().getPort(), cqlshrc, query);
        return new Outcome(
                SqlCommand.run(line, InputStream.nullInputStream(), out, out), text.toString());
    }
}
