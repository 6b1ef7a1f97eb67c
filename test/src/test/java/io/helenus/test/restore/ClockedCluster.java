package io.helenus.test.restore;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import io.helenus.test.node.Administration;
import io.helenus.test.node.FreePorts;
import io.helenus.test.node.PatientDriver;
import io.helenus.test.node.Program;
import io.helenus.test.node.Waiting;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A cluster of [ClockedNode]s that archive to one directory and can be killed. One test thread.
final class ClockedCluster implements AutoCloseable {
    private static final String NETWORK = "127.0.47.";
    private static final int FIRST_HOST = 101;
    private static final int PAGE_ROWS = 17;
    private static final Pattern READY = Pattern.compile("ready (\\d+) (\\d+)");

    private record Running(Program program, CqlSession session, Administration admin) {}

    private final Path directory;
    private final Path clock;
    private final Path location;
    private final int storagePort;
    private final SortedMap<Integer, Running> running = new TreeMap<>();

    ClockedCluster(Path directory, Path clock, Path location) throws IOException {
        this.directory = directory;
        this.clock = clock;
        this.location = location;
        storagePort = FreePorts.at(host(0)).getPort();
    }

    private static String host(int node) {
        return NETWORK + (FIRST_HOST + node);
    }

    /// Where the bulk tool connects.
    String storageAddress(int node) {
        return host(node) + ":" + storagePort;
    }

    /// Starts a new node, or one that was killed; returns when it serves.
    void start(int node) throws IOException, InterruptedException {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                clock.toString(),
                                directory.resolve("node" + node).toString(),
                                host(node),
                                "backup_location=" + location.toUri(),
                                "storage_port=" + storagePort,
                                "seeds=" + host(0),
                                "num_tokens=4",
                                "memory_total=128MiB",
                                "commitlog_segment_size=1MiB",
                                "auto_snapshot=false",
                                "start_admin=true",
                                "admin_address=127.0.0.1",
                                "admin_port=0"));
        for (String request : List.of("read", "range", "write", "counter_write")) {
            arguments.add(request + "_request_timeout=60s"); // for a busy machine
        }
        Program program =
                Program.start("node" + node, List.of(), ClockedNode.class.getName(), arguments);
        try {
            MatchResult ports = program.awaitLine(READY);
            running.put(
                    node,
                    new Running(
                            program,
                            connect(
                                    new InetSocketAddress(
                                            host(node), Integer.parseInt(ports.group(1)))),
                            new Administration("127.0.0.1:" + ports.group(2))));
        } finally {
            if (!running.containsKey(node)) {
                program.close();
            }
        }
    }

    /// A session with that node alone, whose writes get the node's timestamps.
    private static CqlSession connect(InetSocketAddress address) {
        return PatientDriver.builder(
                        address,
                        PatientDriver.configuration()
                                .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                                .withBoolean(DefaultDriverOption.REQUEST_LOG_WARNINGS, false)
                                .withDuration(
                                        DefaultDriverOption.CONTROL_CONNECTION_AGREEMENT_TIMEOUT,
                                        Duration.ZERO)
                                .withString(
                                        DefaultDriverOption.TIMESTAMP_GENERATOR_CLASS,
                                        "ServerSideTimestampGenerator"))
                .withNodeDistanceEvaluator((node, _) ->
                        node.getEndPoint().resolve().equals(address) ? null : NodeDistance.IGNORED)
                .build();
    }

    /// SIGKILL.
    void kill(int node) throws InterruptedException {
        Running killed = Objects.requireNonNull(running.remove(node));
        killed.session.close();
        killed.program.kill();
    }

    List<Integer> liveNodes() {
        return List.copyOf(running.keySet());
    }

    ResultSet execute(int node, ConsistencyLevel level, String statement) {
        return Objects.requireNonNull(running.get(node))
                .session
                .execute(
                        SimpleStatement.newInstance(statement)
                                .setConsistencyLevel(level)
                                .setPageSize(PAGE_ROWS));
    }

    Administration admin(int node) {
        return Objects.requireNonNull(running.get(node)).admin;
    }

    /// Waits until every live node knows which nodes are up.
    void awaitGossip() throws IOException {
        for (int node : liveNodes()) {
            Waiting.until(
                    "agreed on the live nodes",
                    () -> {
                        long up =
                                admin(node).get("/v1/status").objects("datacenters").stream()
                                        .flatMap(dataCenter -> dataCenter.objects("nodes").stream())
                                        .filter(seen -> seen.text("status").equals("UP"))
                                        .filter(seen -> seen.text("state").equals("NORMAL"))
                                        .count();
                        return up == running.size() ? null : "node " + node + " sees " + up;
                    });
        }
    }

    void awaitSchemaAgreement() throws IOException {
        Waiting.until(
                "agreed on the schema",
                () -> {
                    List<String> versions =
                            liveNodes().stream().map(this::schemaVersion).distinct().toList();
                    return versions.size() == 1 ? null : versions.toString();
                });
    }

    private String schemaVersion(int node) {
        return execute(node, ConsistencyLevel.ONE, "SELECT schema_version FROM system.local")
                .all()
                .getFirst()
                .getFormattedContents();
    }

    @Override
    public void close() {
        try {
            for (int node : liveNodes()) {
                kill(node);
            }
        } catch (InterruptedException _) {
            running.values().forEach(node -> node.program.close());
            Thread.currentThread().interrupt();
        }
    }
}
