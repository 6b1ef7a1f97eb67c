package io.helenus.tools.command.bench.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.helenus.engine.Helenus;
import io.helenus.shell.ClientSecurity;
import io.helenus.tools.command.bench.workload.Request;
import io.helenus.tools.command.bench.workload.SimpleWorkload;
import io.helenus.tools.command.bench.workload.Workload;
import io.helenus.tools.lib.client.DriverSessions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The clock jumps once after the start and then stands still, so the latencies are exact.
@Tag("ci")
final class PhaseTest {
    private static final long LONG_WAIT = TimeUnit.MINUTES.toNanos(2);
    private static Helenus node;
    private static CqlSession session;

    private final Tally tally = new Tally(1);

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        node =
                Helenus.embedded()
                        .dataDirectory(directory)
                        .nativeAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .start();
        session =
                DriverSessions.connect(
                        node.nativeAddress().orElseThrow(),
                        ClientSecurity.NONE,
                        Duration.ofMinutes(1));
    }

    @AfterAll
    static void stop() {
        session.close();
        node.close();
    }

    private Histogram runAfterStall(Duration stall, LoadShape shape, String cql)
            throws InterruptedException {
        AtomicLong now = new AtomicLong();
        Workload workload =
                new SimpleWorkload(
                        List.of("read"),
                        0,
                        () -> Request.unchecked(0, SimpleStatement.newInstance(cql)));
        Phase phase = new Phase(session, workload, shape, tally, now::get);
        now.set(stall.toNanos());
        phase.start();
        assertThat(phase.awaitEnd(LONG_WAIT)).isTrue();
        return tally.takeInterval();
    }

    @Test
    void everyRequestThatWasDueDuringAStallSeesIt() throws InterruptedException {
        LoadShape shape = new LoadShape(2, 100, Duration.ofSeconds(1), Long.MAX_VALUE);

        Histogram micros =
                runAfterStall(Duration.ofSeconds(1), shape, "SELECT key FROM system.local");

        assertThat(tally.successes.sum()).isEqualTo(100);
        assertThat(tally.unsent.sum()).isZero();
        assertThat(micros.getMaxValue()).isCloseTo(1_000_000, within(1_000L));
        assertThat(micros.getValueAtPercentile(50)).isCloseTo(500_000, within(1_000L));
        assertThat(micros.getMinValue()).isCloseTo(10_000, within(10L));
    }

    @Test
    void unsentRequestsCountWithTheTimeThatTheyWaited() throws InterruptedException {
        LoadShape shape = new LoadShape(2, 1_000_001, Duration.ofSeconds(1), Long.MAX_VALUE);

        Histogram micros =
                runAfterStall(Duration.ofSeconds(5), shape, "SELECT key FROM system.local");

        assertThat(tally.unsent.sum()).isEqualTo(1_000_001);
        assertThat(micros.getTotalCount()).isEqualTo(1_000_001);
        assertThat(micros.getValueAtPercentile(50)).isCloseTo(4_500_000, within(5_000L));
    }

    @Test
    void aClosedLoopContinuesAfterErrors() throws InterruptedException {
        Histogram micros =
                runAfterStall(
                        Duration.ZERO,
                        new LoadShape(4, 0, null, 12),
                        "SELECT * FROM system.absent");

        assertThat(micros.getTotalCount()).isEqualTo(12);
        assertThat(tally.operations.sum()).isZero();
        assertThat(tally.errors.total().count()).isEqualTo(12);
        assertThat(tally.errors.total().first()).contains("absent");
    }
}
