package io.helenus.engine.query;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.helenus.engine.Helenus;
import io.helenus.gossip.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Default timestamps follow the node's clock whatever the client's says, except those that were chosen on purpose.
final class DriverClockTest {
    private static final Instant INSTANT = Instant.parse("2026-01-01T00:00:00Z");
    private static final long START = SECONDS.toMicros(INSTANT.getEpochSecond()) + 1;
    private static final long MILLI = MILLISECONDS.toMicros(1);
    private static final long SECOND = SECONDS.toMicros(1);

    /// How long a request takes to reach a node.
    private static final long TRANSIT = 200;

    private final DriverClock clock = new DriverClock();
    private final ClockOffsets offsets = new ClockOffsets();
    private long now = START;

    /// A request that comes alone, some time after the last one.
    ///
    /// @return how far its corrected timestamp is before the time at which it was sent
    private long send(long pause, LongUnaryOperator clientClock) {
        now += pause;
        return now - arrive(clock, clientClock.applyAsLong(now), now + TRANSIT);
    }

    private long arrive(DriverClock connection, long timestamp, long arrival) {
        connection.onData(arrival, true);
        return connection.correct(timestamp, offsets);
    }

    @ParameterizedTest
    @ValueSource(
            longs = {
                -3_600_000_000L,
                -120_000_000,
                -800_000,
                -300_123,
                5_500,
                300_123,
                8_000_000,
                3_600_000_000L,
                31_536_000_000_000L
            })
    void aWrongClockIsCorrectedFromTheFirstRequest(long error) {
        for (int i = 0; i < 5; i++) {
            assertThat(send(10 * MILLI, time -> time + error)).isBetween(-TRANSIT, 2 * MILLI);
        }
    }

    @Test
    void aSlightlySlowClockIsCorrectedFromTheThirdRequest() {
        assertThat(send(0, time -> time - 20 * MILLI)).isEqualTo(20 * MILLI);
        assertThat(send(SECOND, time -> time - 20 * MILLI)).isEqualTo(20 * MILLI);
        assertThat(send(SECOND, time -> time - 20 * MILLI)).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {-4_000, 0, 4_000})
    void aRightClockIsLeftAlone(long error) {
        for (int i = 0; i < 5; i++) {
            assertThat(send(10 * MILLI, time -> time + error)).isEqualTo(-error);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {-3_600_000_000L, -61_000_000, 10_000, 3_600_000_000L})
    void aJumpIsFollowedAtOnce(long jump) {
        var _ = send(0, time -> time);
        assertThat(send(10 * MILLI, time -> time + jump)).isZero();
    }

    @Test
    void aSmallJumpBackIsFollowedAfterAMinute() {
        var _ = send(0, time -> time);
        var _ = send(10 * MILLI, time -> time - 5 * SECOND);
        assertThat(send(61 * SECOND, time -> time - 5 * SECOND)).isZero();
    }

    /// The generators of the Java, Python and Node.js drivers do this while the clock is behind their last timestamp.
    @Test
    void aDriverThatCountsOnIsFollowed() {
        var _ = send(0, time -> time);
        for (long count = 3; count < 30; count += 3) {
            long timestamp = START + count;
            assertThat(send(50 * MILLI, _ -> timestamp)).isBetween(-TRANSIT, 2 * MILLI);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -3_600_000_000L, 3_600_000_000L})
    void aRetryKeepsTheTimeOfItsFirstAttempt(long error) {
        var _ = send(0, time -> time + error);
        for (int i = 0; i < 5; i++) { // each has waited for the timeout of another node
            assertThat(send(2 * SECOND + 10 * MILLI, time -> time + error - 2 * SECOND))
                    .isEqualTo(2 * SECOND);
        }
        assertThat(send(MILLI, time -> time + error - 50 * SECOND)).isEqualTo(50 * SECOND);
    }

    @Test
    void speculativeExecutionsKeepTheirTime() {
        var _ = send(0, time -> time);
        for (int i = 0; i < 20; i++) {
            assertThat(send(100 * MILLI, time -> time - 80 * MILLI)).isEqualTo(80 * MILLI);
        }
    }

    /// The nodes measure offsets on both sides of a step.
    @Test
    void twoNodesAgreeOnTheOffsetOfAClient() {
        ClockOffsets ofPeer = new ClockOffsets();
        DriverClock atPeer = new DriverClock();
        long error = -HOURS.toMicros(1) + 300;
        for (long sent = START; sent < START + 3 * MILLI; sent += MILLI) {
            atPeer.onData(sent + 200, true);
            var _ = atPeer.correct(sent + error, ofPeer);
            var _ = arrive(clock, sent + error + 1, sent + 400);
        }
        ofPeer.tell((key, value) ->
                offsets.changed(Endpoint.of("192.0.2.1", 7000), key.number(), value));

        long sent = START + SECOND;
        atPeer.onData(sent + 200, true);
        assertThat(atPeer.correct(sent + error + 1, ofPeer))
                .isEqualTo(arrive(clock, sent + error, sent + 400) + 1);
    }

    /// The requests are 10 µs apart, and queue for up to a second before they reach one of three nodes.
    @ParameterizedTest
    @ValueSource(longs = {0, -3_600_000_000L, 3_600_000_000L})
    void aClientsOrderSurvivesQueuesOnSeveralConnections(long error) {
        RandomGenerator random = new SplittableRandom(error);
        List<DriverClock> connections = Stream.generate(DriverClock::new).limit(3).toList();
        long[] arrivals = new long[connections.size()];
        connections.forEach(each -> arrive(each, START + error, START + random.nextLong(50, 900)));
        long previous = 0;
        for (long sent = START + SECOND; sent < START + SECOND + 100 * MILLI; sent += 10) {
            int node = random.nextInt(connections.size());
            boolean isFirst = arrivals[node] == 0;
            arrivals[node] = Math.max(arrivals[node], sent + TRANSIT) + random.nextLong(600);
            connections.get(node).onData(arrivals[node], isFirst);
            long corrected = connections.get(node).correct(sent + error, offsets);
            assertThat(corrected).isGreaterThan(previous);
            previous = corrected;
        }
    }

    @Test
    void backpressureIsNotBlamedOnTheClock() {
        var _ = send(0, time -> time);
        clock.onBackpressure();
        for (long delay = SECOND; delay < 300 * SECOND; delay += 7 * SECOND) {
            long queued = delay;
            assertThat(send(10 * SECOND, time -> time - queued)).isEqualTo(delay);
        }
    }

    /// A version number, Cadence's milliseconds, the time of a Kafka record, and nanoseconds.
    @ParameterizedTest
    @ValueSource(
            longs = {
                Long.MIN_VALUE,
                -5,
                1,
                1_767_225_600_001L,
                1_767_225_480_000_000L,
                1_767_225_600_000_000_001L
            })
    void aChosenTimestampIsKept(long chosen) {
        assertThat(arrive(clock, chosen, now)).isEqualTo(chosen);
    }

    @ParameterizedTest
    @ValueSource(longs = {1_000, 1_767_225_480_000_000L})
    void aReadRevealsAClockThatLooksChosen(long timestamp) {
        clock.onRead(timestamp, now);
        assertThat(arrive(clock, timestamp + MILLI, now + MILLI))
                .isCloseTo(now + MILLI, within(2 * MILLI));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Apache Cassandra Node.js Driver", "DataStax Python Driver"})
    void wholeMillisecondsAreTheClockOfSomeDrivers(String name) {
        clock.setDriver(name);
        assertThat(send(0, time -> (time - HOURS.toMicros(1)) / MILLI * MILLI))
                .isBetween(0L, 3 * MILLI);
    }

    @Test
    void theLastAcknowledgedWriteWinsOnANode(@TempDir Path directory) throws IOException {
        AtomicLong micros = new AtomicLong(START);
        InstantSource source = () -> Instant.EPOCH.plus(micros.get(), ChronoUnit.MICROS);
        try (Helenus node = start(directory, source, true);
                PeerConnection fast = connect(node);
                PeerConnection slow = connect(node)) {
            long hour = HOURS.toMicros(1);
            for (String deletion :
                    List.of(
                            "DELETE FROM k.t WHERE p = 0",
                            "BEGIN BATCH DELETE FROM k.t WHERE p = 0; APPLY BATCH")) {
                for (String condition : List.of("", " IF NOT EXISTS")) {
                    var _ =
                            fast.queryAt(
                                    micros.addAndGet(10 * MILLI) + hour,
                                    "INSERT INTO k.t (p) VALUES (0)" + condition);
                    assertThat(count(slow)).isEqualTo("1");
                    var _ = slow.queryAt(micros.addAndGet(10 * MILLI) - hour, deletion);
                    assertThat(count(slow)).isEqualTo("0");
                }
            }
            var _ =
                    slow.queryAt(
                            micros.get() - hour + 1,
                            "INSERT INTO k.t (p, v) VALUES (1, 1) USING TIMESTAMP 5");
            assertThat(slow.query("SELECT writetime(v) FROM k.t").lines().getLast()).endsWith(" 5");
        }
    }

    @Test
    void noStoredTimestampMayBeMoreThanThreeDaysAhead(@TempDir Path directory) throws IOException {
        try (Helenus node = start(directory, InstantSource.fixed(INSTANT), false);
                PeerConnection client = connect(node)) {
            long limit = START - 1 + DAYS.toMicros(3);
            String write = "INSERT INTO k.t (p) VALUES (0)";
            String batch = "BEGIN BATCH %s " + write + "; APPLY BATCH";
            String beyond = " USING TIMESTAMP " + (limit + 1);
            assertThat(
                            List.of(
                                    client.queryAt(limit + 1, write),
                                    client.queryAt(limit + 1, batch.formatted("")),
                                    client.query(write + beyond),
                                    client.query(batch.formatted(beyond))))
                    .allSatisfy(error ->
                            assertThat(error.lines().getFirst())
                                    .contains(
                                            "maximum_timestamp",
                                            "2026-01-04T00:00:00.000001Z",
                                            "2026-01-01T00:00:00Z"));
            assertThat(client.queryAt(limit, write).lines()).containsExactly("done");
        }
    }

    private static Helenus start(Path directory, InstantSource source, boolean corrects)
            throws IOException {
        Helenus node =
                Helenus.embedded()
                        .dataDirectory(directory)
                        .nativeAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .set("maximum_timestamp_fail_threshold", "3d")
                        .set("correct_client_clocks", Boolean.toString(corrects))
                        .clock(source.withZone(ZoneOffset.UTC))
                        .start();
        new LocalNode(node).run("CREATE KEYSPACE k", "CREATE TABLE k.t (p int PRIMARY KEY, v int)");
        return node;
    }

    private static PeerConnection connect(Helenus node) throws IOException {
        InetSocketAddress address = node.nativeAddress().orElseThrow();
        return new PeerConnection(address.getAddress().getHostAddress(), address.getPort());
    }

    private static String count(PeerConnection client) throws IOException {
        return client.query("SELECT count(*) FROM k.t").lines().getLast().replaceFirst("^: ", "");
    }
}
