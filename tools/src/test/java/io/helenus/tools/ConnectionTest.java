package io.helenus.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.testing.Reserved;
import io.helenus.tools.reference.CommandReference;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Every command connects to the host that its settings name, and to no other. Each source of settings names its own
/// listener, which records a connection and closes it.
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class ConnectionTest {
    private static final String NETWORK = Reserved.network();
    private static final Map<String, String> HOSTS =
            Map.of(
                    "local",
                    "127.0.0.1",
                    "option",
                    NETWORK + "1",
                    "variable",
                    NETWORK + "2",
                    "named",
                    NETWORK + "3",
                    "default",
                    NETWORK + "4");

    /// The commands that connect to one cluster, with the arguments that they need.
    private static final Map<String, String> CLIENTS =
            Map.ofEntries(
                    Map.entry("shell", "-e USE"),
                    Map.entry("sql", "-e SELECT --retries 0"),
                    Map.entry("node", "version"),
                    Map.entry("rolling", "--exec false{} --timeout 1"),
                    Map.entry("diagnostics", "-o DIR/report.zip"),
                    Map.entry("upgradecheck", ""),
                    Map.entry("changes", "k.t --retries 0"),
                    Map.entry("trigger", "k.t --name n --status"),
                    Map.entry("bench", "load"),
                    Map.entry("backup create", "--name b"),
                    Map.entry("backup list", ""),
                    Map.entry("backup verify", "--name b"),
                    Map.entry("backup delete", "--name b"),
                    Map.entry("backup restore", "--name b"),
                    Map.entry("backup rehearse", "--name b"),
                    Map.entry("bulk load", "--table k.t --source DIR/1.sst --retries 0"),
                    Map.entry("bulk import", "--table k.t --input DIR/in.csv --retries 0"),
                    Map.entry("bulk export", "--table k.t --output DIR/out.csv --retries 0"),
                    Map.entry("bulk copy", "--from k.t --to k.u --work DIR/copy --retries 0"));

    /// The commands that contact no cluster, only their own nodes, or hosts that a required option names.
    private static final Set<String> OTHERS =
            Set.of(
                    "quickstart",
                    "demo",
                    "server",
                    "sstable",
                    "version",
                    "kubernetes",
                    "migrate",
                    "cluster",
                    "config",
                    "login",
                    "security",
                    "encryption",
                    "bulk write",
                    "bulk sstableloader");

    private static final Set<String> CONTACTED = ConcurrentHashMap.newKeySet();
    private static final List<ServerSocket> LISTENERS = new ArrayList<>();

    @TempDir static Path directory;
    private static int port;

    private final Console console = new Console();

    @BeforeAll
    static void listen() throws IOException {
        port = Reserved.port();
        for (Map.Entry<String, String> host : HOSTS.entrySet()) {
            listenAs(host.getKey(), new InetSocketAddress(host.getValue(), port));
        }
        listenAs("another node", new InetSocketAddress(HOSTS.get("named"), 7000));
        Files.createDirectory(directory.resolve(".helenus"));
        writeCqlshrc(".helenus/cqlshrc", NETWORK + "4", port);
        writeCqlshrc("named", NETWORK + "3", port);
        Files.writeString(directory.resolve("in.csv"), "id\n1\n");
        Files.writeString(directory.resolve("1.sst"), "");
    }

    private static void listenAs(String name, InetSocketAddress address) throws IOException {
        ServerSocket listener = new ServerSocket();
        listener.bind(address);
        LISTENERS.add(listener);
        Thread.ofVirtual().start(() -> record(listener, name));
    }

    private static void record(ServerSocket listener, String name) {
        while (!listener.isClosed()) {
            try (Socket _ = listener.accept()) {
                CONTACTED.add(name);
            } catch (IOException _) {
                // closed
            }
        }
    }

    private static Path writeCqlshrc(String name, String host, int cqlPort) throws IOException {
        return Files.writeString(
                directory.resolve(name),
                "[connection]\nhostname = %s\nport = %s\n[authentication]\nusername = ada\npassword = secret\n"
                        .formatted(host, cqlPort));
    }

    @AfterAll
    static void close() throws IOException {
        for (ServerSocket listener : LISTENERS) {
            listener.close();
        }
    }

    @Test
    void everyCommandIsListed() {
        Stream<String> commands =
                subcommands("--help").stream()
                        .flatMap(name ->
                                OTHERS.contains(name) || CLIENTS.containsKey(name)
                                        ? Stream.of(name)
                                        : Stream.concat(
                                                subcommands(name, "--help").stream()
                                                        .map(sub -> name + " " + sub),
                                                subcommands(name, "--help").isEmpty()
                                                        ? Stream.of(name)
                                                        : Stream.empty()));
        assertThat(Stream.concat(commands, Stream.of("node")))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(CLIENTS.keySet().stream(), OTHERS.stream()).toList());
    }

    private List<String> subcommands(String... arguments) {
        int _ = console.run(arguments);
        return CommandReference.subcommands(console.out());
    }

    /// A host of `none` is a refusal.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --cqlshrc DIR/named                   | false | named    | named
                    --cqlshrc DIR/named --host OPTION     | true  | option   | option
                    --cqlshrc DIR/named                   | true  | none     | none
                    --cqlshrc DIR/missing                 | false | none     | none
                    --credentials DIR/missing             | false | none     | none
                    -u ada                                | false | default  | default
                    -u ada                                | true  | none     | none
                    -u bob --password other               | false | local    | default
                    -u bob --password other               | true  | variable | variable
                    ''                                    | false | local    | default
                    ''                                    | true  | variable | none
                    """)
    void aCommandContactsOnlyTheHostOfItsSettings(
            String options, boolean hasHostVariable, String ofTool, String ofShell) {
        Map<String, String> variables = new HashMap<>(Map.of("HOME", directory.toString()));
        if (hasHostVariable) {
            variables.put("CQLSH_HOST", NETWORK + "2");
        }
        if (hasHostVariable || ofTool.equals("local")) {
            variables.put("CQLSH_PORT", String.valueOf(port));
        }
        CLIENTS.forEach((command, arguments) -> {
            String line =
                    String.join(" ", command, arguments, options)
                            .replace("DIR", directory.toString())
                            .replace("OPTION", NETWORK + "1:" + port);
            String expected = command.equals("shell") ? ofShell : ofTool;
            CONTACTED.clear();
            int code = console.run(variables, line.strip().split(" +"));
            assertThat(CONTACTED)
                    .as(line + ": " + console.err())
                    .isEqualTo(expected.equals("none") ? Set.of() : Set.of(expected));
            assertThat(code)
                    .as(line + ": " + console.err())
                    .isEqualTo(expected.equals("none") ? 2 : 1);
        });
    }

    @Test
    void anOptionThatCannotApplyIsRefused() {
        assertThat(
                        console.run(
                                "backup",
                                "list",
                                "--from",
                                "file://" + directory,
                                "-h",
                                NETWORK + "1"))
                .isEqualTo(2);
        assertThat(console.err()).contains("--host does not apply with --from");
    }

    @Test
    void anAdminPortOnLoopbackIsUsedOnlyIfItBelongsToTheConfiguredNode(@TempDir Path data)
            throws IOException {
        String admin = String.valueOf(Reserved.port());
        try (Helenus _ =
                Helenus.embedded()
                        .dataDirectory(data)
                        .nativeAddress(new InetSocketAddress(NETWORK + "5", 9042))
                        .set("start_admin", "true")
                        .set("start_metrics", "false")
                        .set("admin_address", "127.0.0.1")
                        .set("admin_port", admin)
                        .start()) {
            String own = writeCqlshrc("own", NETWORK + "5", 9042).toString();
            String other = writeCqlshrc("other", NETWORK + "6", 9042).toString();
            assertThat(console.run("node", "--cqlshrc", other, "--port", admin, "disablebinary"))
                    .isEqualTo(1);
            assertThat(console.err())
                    .contains(NETWORK + "6", "The host is from [connection] of " + other);
            assertThat(console.run("node", "--cqlshrc", own, "disablebinary"))
                    .as(console.err())
                    .isZero();
            assertThat(console.run("node", "--cqlshrc", own, "--port", admin, "enablebinary"))
                    .as(console.err())
                    .isZero();
        }
    }

    @Test
    void bothPortsAreFoundIfOnlyTheAdminPortIsOnLoopback(@TempDir Path data, @TempDir Path store)
            throws IOException {
        String host = NETWORK + "7";
        int admin = Reserved.port();
        try (Helenus _ =
                Helenus.embedded()
                        .dataDirectory(data)
                        .nativeAddress(new InetSocketAddress(host, 9042))
                        .set("start_admin", "true")
                        .set("start_metrics", "false")
                        .set("admin_address", "127.0.0.1")
                        .set("admin_port", String.valueOf(admin))
                        .set("backup_location", store.toUri().toString())
                        .start()) {
            String schema =
                    "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};"
                            + "CREATE TABLE shop.items (id int PRIMARY KEY); INSERT INTO shop.items (id) VALUES (4711)";
            succeeds("shell", host, "-e", schema);
            succeeds("node", "-h", host, "version");
            succeeds("backup", "create", "--name", "one", "--host", host);
            for (String node : List.of("--host=" + host, "--port=" + admin)) {
                succeeds("shell", host, "-e", "DROP KEYSPACE shop");
                succeeds("backup", "restore", "--name", "one", "--keyspace", "shop", node);
                Path rows = Files.createTempDirectory(directory, "rows").resolve("items.csv");
                succeeds("shell", host, "-e", "COPY shop.items TO '" + rows + "'");
                assertThat(rows).content().contains("4711");
            }
            assertThat(console.run("node", "-h", NETWORK + "8", "--port=" + admin, "version"))
                    .isEqualTo(1);
            assertThat(console.err()).contains("Failed to connect to '" + NETWORK + "8:");
        }
    }

    private void succeeds(String... arguments) {
        int code = console.run(arguments);
        assertThat(code).as(console.err()).isZero();
    }
}
