package io.helenus.engine.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.protocol.internal.Frame;
import com.datastax.oss.protocol.internal.Message;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.response.Error;
import com.datastax.oss.protocol.internal.response.result.Rows;
import io.helenus.engine.Helenus;
import io.helenus.testing.TestCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each pipelined request gets its own, complete response from a real node, also under backpressure.
@Tag("ci")
@Timeout(300)
final class PipelinedResponsesTest {
    @TempDir private Path directory;

    private Helenus start(String... settings) throws IOException {
        Helenus.Builder builder =
                Helenus.embedded()
                        .dataDirectory(directory)
                        .nativeAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .set("cas_contention_timeout", "60s");
        for (int i = 0; i < settings.length; i += 2) {
            builder.set(settings[i], settings[i + 1]);
        }
        Helenus node = builder.start();
        for (String keyspace : List.of("a", "b")) {
            node.session().execute("CREATE KEYSPACE " + keyspace);
            node.session().execute("CREATE TABLE " + keyspace + ".t (k int PRIMARY KEY, v int)");
        }
        return node;
    }

    private static TestClient connect(Helenus node, int version) throws IOException {
        return TestClient.ready(node.nativeAddress().orElseThrow(), version);
    }

    /// Sends all statements at once, and returns the responses in the same order.
    private static List<Message> pipeline(TestClient client, List<String> statements)
            throws IOException {
        ByteArrayOutputStream burst = new ByteArrayOutputStream();
        for (int stream = 0; stream < statements.size(); stream++) {
            burst.writeBytes(client.encode(stream, false, new Query(statements.get(stream))));
        }
        client.sendBytes(burst.toByteArray());
        Message[] responses = new Message[statements.size()];
        for (int i = 0; i < responses.length; i++) {
            Frame response = client.receive();
            responses[response.streamId] = response.message;
        }
        assertThat(responses).noneMatch(Error.class::isInstance);
        return List.of(responses);
    }

    private static int value(Message response) {
        return ((Rows) response).getData().element().getFirst().getInt();
    }

    /// Identical aggregates are shared reads, which complete on the event loop as replicated reads do.
    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void aResponseThatEndsBackpressureHasItsOwnRows(int version) throws IOException {
        try (Helenus node = start("native_transport_max_requests_per_connection", "8");
                TestClient client = connect(node, version)) {
            node.session().execute("INSERT INTO a.t (k, v) VALUES (0, 0)");
            node.session().execute("INSERT INTO a.t (k, v) VALUES (1, 1)");
            List<String> reads =
                    List.of(
                            "SELECT max(v) AS v FROM a.t WHERE k = 0",
                            "SELECT v FROM a.t WHERE k = 1");
            List<Integer> keys = IntStream.range(0, 200).mapToObj(i -> i % 2).toList();
            for (int round = 0; round < 10; round++) {
                List<Message> responses = pipeline(client, keys.stream().map(reads::get).toList());
                assertThat(responses).map(PipelinedResponsesTest::value).isEqualTo(keys);
            }
        }
    }

    /// Some keys are local, and the others are read from the second node.
    @Test
    @EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
    void aReplicatedReadUnderBackpressureHasItsOwnRows() throws IOException {
        try (var cluster = new TestCluster<>(directory, PipelinedResponsesTest::startMember)) {
            cluster.startNodes(2);
            cluster.awaitGossip(node -> node.adminAddress().orElseThrow());
            Helenus node = cluster.node(0);
            node.session()
                    .execute(
                            "CREATE KEYSPACE a WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
            node.session().execute("CREATE TABLE a.t (k int PRIMARY KEY)");
            List<Integer> keys = IntStream.range(0, 200).boxed().toList();
            keys.forEach(key -> node.session().execute("INSERT INTO a.t (k) VALUES (?)", key));
            List<String> reads =
                    keys.stream().map(key -> "SELECT k FROM a.t WHERE k = " + key).toList();
            try (TestClient client = connect(node, 5)) {
                assertThat(pipeline(client, reads))
                        .map(PipelinedResponsesTest::value)
                        .isEqualTo(keys);
            }
        }
    }

    private static Helenus startMember(TestCluster.Member member) throws IOException {
        Helenus.Builder node =
                Helenus.embedded()
                        .dataDirectory(member.directory())
                        .nativeAddress(new InetSocketAddress(member.host(), 0))
                        .set("memory_total", "256MiB")
                        .set("read_request_timeout", "30s")
                        .set("write_request_timeout", "30s")
                        .set("native_transport_max_requests_per_connection", "8");
        member.settings().forEach(node::set);
        return node.start();
    }
}
