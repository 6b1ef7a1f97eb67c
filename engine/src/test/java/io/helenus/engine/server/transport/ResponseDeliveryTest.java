package io.helenus.engine.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.protocol.internal.request.Options;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.response.Error;
import com.datastax.oss.protocol.internal.response.Ready;
import com.datastax.oss.protocol.internal.response.Supported;
import com.datastax.oss.protocol.internal.response.result.Rows;
import com.datastax.oss.protocol.internal.response.result.Void;
import io.helenus.engine.query.RequestHandler.Completion;
import io.helenus.engine.query.RequestHandler.Outcome;
import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A healthy client keeps its responses on a slow link, under overload, and while its connection is drained.
@Timeout(300)
final class ResponseDeliveryTest {
    private static Completion startRequest(TestServer server, TestClient client)
            throws IOException {
        CompletableFuture<Completion> running = new CompletableFuture<>();
        server.handler.on(
                "SELECT later",
                (_, _, _, later) -> {
                    running.complete(later);
                    return Outcome.LATER;
                });
        client.send(3, new Query("SELECT later"));
        return running.join();
    }

    @Test
    void aHeartbeatSucceedsWhileStatementsAreRejected() throws IOException {
        try (TestServer server = new TestServer(Limits.streams(1));
                TestClient client = server.client(4, "THROW_ON_OVERLOAD", "1")) {
            var _ = startRequest(server, client);
            assertThat(client.ask(new Query("SELECT 1"))).isInstanceOf(Error.class);
            assertThat(client.ask(Options.INSTANCE)).isInstanceOf(Supported.class);
        }
    }

    @Test
    void anUnreadRequestDoesNotCostADrainedConnectionItsLastResponse() throws IOException {
        try (TestServer server = new TestServer();
                TestClient client = new TestClient(server.address, 4, 4096)) {
            assertThat(client.startup("DRIVER_NAME", "java")).isInstanceOf(Ready.class);
            Completion running = startRequest(server, client);
            server.server.drain(DriverKind.JAVA, false);
            Eventually.until("reading has stopped", () -> server.server.metrics().pauses() == 1);
            client.send(4, new Query("SELECT 1"));

            ByteWriter rows = new ByteWriter().writeInt(2).writeInt(4).writeInt(1).writeInt(1);
            running.done(rows.writeInt(1 << 20).writeBytes(new byte[1 << 20]).toArray(), List.of());

            assertThat(client.receive().message).isInstanceOf(Rows.class);
            assertThat(client.receiveToEnd()).isEmpty();
            assertThat(server.handler.calls).hasValue(1);
        }
    }

    /// The client reads at most 10 MiB a second, so the response takes more than two stalled timeouts.
    @Test
    @Tag("ci")
    void aClientThatReadsOneLargeResponseSlowlyIsNotStalled() throws IOException {
        int chunk = 256 << 10;
        try (TestServer server = new TestServer(Limits.patience(2000, 0));
                TestClient client = new TestClient(server.address, 4, chunk)) {
            server.handler.on("SELECT blobs", FakeHandler.blobs(50, 1 << 20));
            assertThat(client.startup()).isInstanceOf(Ready.class);
            client.send(1, new Query("SELECT blobs"));
            int left = ByteBuffer.wrap(client.receiveBytes(9)).getInt(5);
            while (left > 0) {
                left -= client.receiveBytes(Math.min(left, chunk)).length;
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(25));
            }
            assertThat(client.ask(new Query("SELECT 1"))).isInstanceOf(Void.class);
        }
    }
}
