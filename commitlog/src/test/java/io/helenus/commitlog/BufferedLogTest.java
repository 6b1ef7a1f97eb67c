package io.helenus.commitlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.commitlog.LogHarness.Part;
import io.helenus.commitlog.LogHarness.Replayed;
import io.helenus.commitlog.files.NioLogFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The default mode, in which records collect in a log buffer until a sync writes them.
class BufferedLogTest {
    @TempDir Path directory;
    private final CrashingFiles files = new CrashingFiles();

    private CommitLogOptions options(SegmentKind kind, int segmentBytes) {
        return CommitLogOptions.defaults(directory)
                .withSegmentKind(kind)
                .withSegmentBytes(segmentBytes);
    }

    private LogHarness open(int segmentBytes) throws IOException {
        LogHarness harness = new LogHarness(options(SegmentKind.CHANNEL, segmentBytes), files);
        harness.work();
        return harness;
    }

    private static long appendDurably(LogHarness harness) {
        long position = harness.append(1, new byte[100]);
        harness.hear(position);
        harness.work();
        return position;
    }

    /// With direct I/O, growing buffers, and new and recycled segments.
    @ParameterizedTest
    @EnumSource
    void theFilesHoldExactlyTheRecordsThatAreDurable(SegmentKind kind) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        List<Replayed> expected = new ArrayList<>();
        try (LogHarness harness = new LogHarness(options(kind, 512 << 10), new NioLogFiles())) {
            long read = harness.log.position();
            for (int sync = 0; sync < 150; sync++) {
                expected.clear();
                for (int left = 1 + random.nextInt(5); left > 0; left--) {
                    byte[] bytes =
                            new byte[random.nextInt(random.nextInt(8) == 0 ? 150_000 : 5_000)];
                    random.nextBytes(bytes);
                    while (!harness.log.mayAppend(bytes.length)) {
                        harness.log.whenMayAppend(bytes.length, () -> {});
                        harness.work();
                    }
                    long position = harness.append(1, bytes);
                    expected.add(
                            new Replayed(position, List.of(Part.of(1, 1, bytes, 0, bytes.length))));
                }
                long end = harness.log.position();
                harness.hear(end);
                harness.pass(Duration.ofMillis(30));
                harness.work();

                List<Replayed> found = new ArrayList<>();
                harness.log.read(read, end, record -> found.add(LogHarness.copy(record)));
                assertThat(found).isEqualTo(expected);
                harness.log.markClean(1, 1, read);
                read = end;
            }
            assertThat(LogPosition.segmentId(read)).isGreaterThan(3);
            assertThat(LogHarness.read(directory)).endsWith(expected.getLast());
        }
    }

    @Test
    void aSyncIsOneWriteAndAnIdleLogWritesNothing() throws IOException {
        try (LogHarness harness = open(1 << 20)) {
            appendDurably(harness);
            int before = files.writes();
            for (int i = 0; i < 50; i++) {
                harness.hear(harness.append(1, new byte[300]));
            }
            assertThat(files.writes()).isEqualTo(before);
            harness.work();
            assertThat(harness.heard).hasSize(51);
            assertThat(files.writes()).isEqualTo(before + 1);

            for (int i = 0; i < 3; i++) {
                harness.pass(Duration.ofMinutes(1));
                harness.work();
            }
            assertThat(files.writes()).as("one more, for the mark").isEqualTo(before + 2);
        }
    }

    @Test
    void damageToTheLastRecordIsDetectedOnceItsMarkHasFollowed() throws IOException {
        try (LogHarness harness = open(1 << 20)) {
            appendDurably(harness);
            long last = appendDurably(harness);
            long waitNanos = harness.log.prepareAgent().doWork(harness.nowNanos);
            assertThat(Duration.ofNanos(waitNanos)).isEqualTo(Duration.ofMillis(100));
            harness.nowNanos += waitNanos;
            harness.work();

            Path segment = harness.log.active().path;
            byte[] bytes = Files.readAllBytes(segment);
            bytes[LogPosition.offset(last) - 1] ^= 1;
            Files.write(segment, bytes);
            assertThatThrownBy(() -> LogHarness.read(directory))
                    .isInstanceOf(CorruptSegmentException.class);
        }
    }

    @Test
    void appendsWaitWhileTheDiskIsBehind() throws IOException {
        try (LogHarness harness = open(32 << 20)) {
            int appended = 0;
            while (harness.log.mayAppend()) {
                harness.append(1, new byte[64 << 10]);
                appended++;
            }
            assertThat(appended).as("4 MiB").isEqualTo(64);
            assertThatThrownBy(() -> harness.append(1, new byte[1]))
                    .isInstanceOf(CommitLogBusyException.class);
            List<String> resumed = new ArrayList<>();
            harness.log.whenMayAppend(1, () -> resumed.add("resumed"));

            harness.work(); // although nobody waits for these records
            assertThat(resumed).hasSize(1);
            assertThat(harness.log.durablePosition()).isEqualTo(harness.log.position());
        }
    }

    @Test
    void aFullBufferIsNoFullDiskWhilePreparedSpaceRemains() throws IOException {
        try (LogHarness harness = open(32 << 20)) {
            files.limitWrites(0);
            harness.append(1, new byte[5 << 20]);
            long _ = harness.log.prepareAgent().doWork(harness.nowNanos);
            assertThat(harness.prepareFailures).hasSize(1);
            assertThatThrownBy(() -> harness.append(1, new byte[1]))
                    .isInstanceOf(CommitLogBusyException.class);
            files.limitWrites(Long.MAX_VALUE);
        }
    }

    @Test
    void aTruncatedSegmentStopsTheLog() throws IOException {
        try (LogHarness harness = open(1 << 20)) {
            try (var file = new RandomAccessFile(harness.log.active().path.toFile(), "rw")) {
                file.setLength(0);
            }
            appendDurably(harness);
            assertThatThrownBy(() -> harness.append(1, new byte[1]))
                    .hasMessageContaining("truncated");
        }
    }

    @Test
    void whatARestartReplaysAfterAFailedSyncSurvivesAPowerLoss() throws IOException {
        try (LogHarness failed = open(1 << 20)) {
            files.failForces(true);
            appendDurably(failed);
            assertThat(failed.heard).singleElement().asString().startsWith("failed");
        }
        files.failForces(false);
        try (LogHarness next = open(1 << 20)) {
            assertThat(next.replay()).hasSize(1);
            for (int seed = 0; seed < 10; seed++) {
                Path survivors = directory.resolve("survivors-" + seed);
                files.crash(survivors, new SplittableRandom(seed));
                assertThat(LogHarness.read(survivors)).hasSize(1);
            }
        }
    }
}
