package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.helenus.test.node.PatientDriver;
import io.helenus.test.node.ServerProgram;
import io.helenus.test.node.Waiting;
import io.helenus.testing.Reserved;
import io.helenus.tools.command.nodetool.NodeTool;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The steps of Cassandra runbooks, on two server processes.
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
@Tag("ci")
final class RunbookCommandsTest {
    private final String network = Reserved.network();
    @TempDir private Path directory;

    @Test
    void aNodeLeavesGossipReturnsAndStops() throws IOException, InterruptedException {
        try (ServerProgram _ = start(1);
                ServerProgram second = start(2)) {
            awaitSecond("UN");
            assertThat(nodetool(1, "failuredetector")).contains("/" + network + "2,");
            assertThat(nodetool(2, "getseeds")).endsWith("/" + network + "1:7000\n");
            nodetool(2, "setstreamthroughput", "80");
            assertThat(nodetool(2, "getstreamthroughput"))
                    .isEqualTo("Current stream throughput: 80 Mb/s\n");

            nodetool(2, "disablegossip");
            assertThat(nodetool(2, "statusgossip")).isEqualTo("not running\n");
            awaitSecond("DN");
            nodetool(2, "enablegossip");
            awaitSecond("UN");

            nodetool(2, "stopdaemon");
            assertThat(second.awaitExit()).isZero();
        }
    }

    /// At the configured rate, the repair of the row that the second node misses would take 17 minutes.
    @Test
    void theStreamThroughputAppliesToEnablingTransactions()
            throws IOException, InterruptedException {
        try (ServerProgram first = start(1, "stream_throughput_outbound=1KiB/s");
                ServerProgram _ = start(2);
                CqlSession session = PatientDriver.open(first.client())) {
            awaitSecond("UN");
            session.execute(
                    "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2}");
            session.execute("CREATE TABLE k.t (p int PRIMARY KEY, v text)");
            nodetool(1, "disablehandoff");
            nodetool(2, "disablegossip");
            awaitSecond("DN");
            Node coordinator = session.getMetadata().findNode(first.client()).orElseThrow();
            session.execute(
                    SimpleStatement.newInstance(
                                    "INSERT INTO k.t (p, v) VALUES (1, ?)", "x".repeat(1 << 20))
                            .setConsistencyLevel(ConsistencyLevel.ONE)
                            .setNode(coordinator));
            nodetool(2, "enablegossip");
            awaitSecond("UN");

            nodetool(1, "setstreamthroughput", "0");
            session.execute("ALTER TABLE k.t WITH transactional_mode = 'full'");

            Waiting.until("activated", () -> transactionError(session));
        }
    }

    private static String transactionError(CqlSession session) {
        try {
            session.execute(
                    "BEGIN TRANSACTION UPDATE k.t SET v = 'y' WHERE p = 2; COMMIT TRANSACTION");
            return null;
        } catch (DriverException e) {
            return e.getMessage();
        }
    }

    private ServerProgram start(int node, String... settings)
            throws IOException, InterruptedException {
        ServerProgram server =
                new ServerProgram(
                        directory.resolve("node" + node),
                        new InetSocketAddress(network + node, 9042),
                        new InetSocketAddress(network + node, 7000),
                        List.of(network + 1));
        List<String> all = new ArrayList<>(List.of(settings));
        all.addAll(List.of("start_admin=true", "admin_address=" + network + node));
        server.start(all.toArray(String[]::new));
        server.awaitReady();
        return server;
    }

    private void awaitSecond(String status) throws IOException {
        Waiting.until(
                status,
                () -> {
                    String seen = nodetool(1, "status");
                    return seen.contains(status + "  " + network + "2 ") ? null : seen;
                });
    }

    private String nodetool(int node, String... command) {
        List<String> arguments = new ArrayList<>(List.of("-h", network + node));
        arguments.addAll(List.of(command));
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        assertThat(NodeTool.run(arguments, out, out)).as(text::toString).isZero();
        return text.toString();
    }
}
