package io.helenus.engine.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.protocol.internal.Frame;
import com.datastax.oss.protocol.internal.ProtocolConstants;
import com.datastax.oss.protocol.internal.request.Query;
import com.datastax.oss.protocol.internal.response.Error;
import com.datastax.oss.protocol.internal.response.Result;
import io.helenus.engine.query.Request;
import io.helenus.engine.util.budget.AdmissionQueue;
import io.helenus.sstable.model.RestartException.Reason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class AdmissionTest {
    private static final int FLOOD = 200 + 40 * Runtime.getRuntime().availableProcessors();

    private final AtomicLong nanos = new AtomicLong();
    private final Semaphore mayFinish = new Semaphore(0);
    private final AtomicInteger started = new AtomicInteger();

    /// Sends a flood of reads that leave the event loop, and behind it a cheap one, which gets its response.
    private AdmissionQueue flood(TestServer server, TestClient client, Reason reason)
            throws IOException {
        server.handler.on(
                "SELECT large",
                (request, body, mayBlock, later) -> {
                    if (!mayBlock) {
                        return request.restart(reason);
                    }
                    started.incrementAndGet();
                    mayFinish.acquireUninterruptibly();
                    return FakeHandler.VOID.run(request, body, true, later);
                });
        ByteArrayOutputStream burst = new ByteArrayOutputStream();
        for (int stream = 0; stream < FLOOD; stream++) {
            burst.writeBytes(client.encode(stream, false, new Query("SELECT large")));
        }
        burst.writeBytes(client.encode(FLOOD, false, new Query("SELECT small")));
        client.sendBytes(burst.toByteArray());
        assertThat(client.receive().streamId).isEqualTo(FLOOD);
        Request last = Objects.requireNonNull(server.handler.lastRequest);
        return Objects.requireNonNull(last.budget).admissions();
    }

    private void receiveResults(TestClient client, int count) throws IOException {
        mayFinish.release(FLOOD);
        for (int i = 0; i < count; i++) {
            assertThat(client.receive().message).isInstanceOf(Result.class);
        }
    }

    @Test
    void aBurstOfCostlyRequestsWaitsAndCompletes() throws IOException {
        try (TestServer server = TestServer.withClock(TransportOptions.defaults(), nanos::get);
                TestClient client = TestClient.ready(server.address, 4)) {
            AdmissionQueue queue = flood(server, client, Reason.WORK);
            int waiting = queue.waiting();

            receiveResults(client, FLOOD);

            assertThat(waiting).isGreaterThan(FLOOD * 3 / 4);
            assertThat(queue.waiting()).isZero();
        }
    }

    @Test
    void aLastingOverloadFailsOnlyTheRequestsThatHaveNotStarted() throws IOException {
        try (TestServer server = TestServer.withClock(TransportOptions.defaults(), nanos::get);
                TestClient client = TestClient.ready(server.address, 4)) {
            int waiting = flood(server, client, Reason.WORK).waiting();

            nanos.addAndGet(TimeUnit.SECONDS.toNanos(6));

            try {
                for (int i = 0; i < waiting; i++) {
                    Frame response = client.receive();
                    assertThat(((Error) response.message).code)
                            .isEqualTo(ProtocolConstants.ErrorCode.OVERLOADED);
                }
            } finally {
                receiveResults(client, FLOOD - waiting);
            }
            assertThat(started).hasValue(FLOOD - waiting);
        }
    }

    @Test
    void requestsThatOnlyNeedTheDiskAreNotHeldBack() throws IOException {
        try (TestServer server = TestServer.withClock(TransportOptions.defaults(), nanos::get);
                TestClient client = TestClient.ready(server.address, 4)) {
            int waiting = flood(server, client, Reason.DISK).waiting();

            receiveResults(client, FLOOD);

            assertThat(waiting).isZero();
        }
    }
}
