package io.helenus.commitlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.commitlog.files.NioLogFiles;
import io.helenus.commitlog.files.SegmentList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Segments that are deleted while the log is not open.
class MissingSegmentTest {
    @TempDir Path directory;
    @TempDir Path elsewhere;
    private CrashingFiles files = new CrashingFiles();

    private LogHarness open(Path in) throws IOException {
        files = new CrashingFiles();
        files.adopt(in);
        return new LogHarness(LogHarness.options(in, SegmentKind.CHANNEL), files);
    }

    private Path segment(long id) {
        return SegmentName.of(directory, id, SegmentName.LOG);
    }

    private static long fillThreeSegments(LogHarness harness) {
        harness.appendIntoNextSegment(1);
        long end = harness.appendIntoNextSegment(1);
        harness.work();
        return end;
    }

    private long crashWithThreeSegments() throws IOException {
        try (LogHarness harness = open(elsewhere)) {
            long end = fillThreeSegments(harness);
            files.crash(directory, new SplittableRandom(1));
            return end;
        }
    }

    private List<LogHarness.Replayed> restart() throws IOException {
        try (LogHarness harness = open(directory)) {
            return harness.replay();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void nothingIsReplayedUntilTheSegmentIsBack(int id) throws IOException {
        long end = crashWithThreeSegments();
        Path moved = Files.move(segment(id), elsewhere.resolve("moved"));

        for (int start = 0; start < 2; start++) {
            try (LogHarness harness = open(directory)) {
                harness.work();
                List<ReplayedRecord> seen = new ArrayList<>();
                assertThatThrownBy(() -> harness.log.replay(seen::add, ReplayOptions.DEFAULT))
                        .isInstanceOf(CorruptSegmentException.class)
                        .hasMessageContaining(segment(id) + " is missing");
                assertThat(seen).isEmpty();
            }
        }

        Files.move(moved, segment(id));
        assertThat(restart().getLast().position()).isEqualTo(end);
    }

    @Test
    void theLossHasToBeAcceptedOnlyOnce() throws IOException {
        long end = crashWithThreeSegments();
        Files.delete(segment(2));

        try (LogHarness harness = open(directory)) {
            var ignoring = new ReplayOptions(ReplayOptions.OnDamage.IGNORE, ReplayProgress.NONE);
            assertThat(harness.log.replay(record -> record.retain(0), ignoring).damages())
                    .extracting(CorruptSegmentException::file)
                    .containsExactly(segment(2));
        }

        assertThat(restart().getLast().position()).isEqualTo(end);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aFlushedSegmentIsOnlyAGapForTheArchive(int id) throws IOException {
        long start;
        try (LogHarness harness = open(directory)) {
            start = harness.log.position();
            harness.log.retainFrom(start);
            harness.log.markClean(1, 1, fillThreeSegments(harness));
        }
        assertThat(isReadableAfterRestart(start)).isTrue();

        Files.delete(segment(id));

        assertThat(isReadableAfterRestart(start)).isFalse();
        assertThat(isReadableAfterRestart(start)).isFalse();
    }

    private boolean isReadableAfterRestart(long from) throws IOException {
        try (LogHarness harness = open(directory)) {
            harness.log.retainFrom(from);
            harness.log.replay(_ -> {}, ReplayOptions.DEFAULT);
            return harness.log.isReadableFrom(from);
        }
    }

    @Test
    void allSegmentsMayBeDeletedAfterAFlushAndAShutdown() throws IOException {
        try (LogHarness harness = open(directory)) {
            harness.log.markClean(1, 1, fillThreeSegments(harness));
        }
        deleteAll(SegmentName.LOG);

        assertThat(restart()).isEmpty();
    }

    /// Release 1.0 deletes temporary segments when it starts, and then the segments that it has flushed.
    @Test
    void anEarlierReleaseMayRunInBetween() throws IOException {
        long end = crashWithThreeSegments();
        deleteAll(SegmentName.TEMPORARY);
        Files.delete(segment(1));

        assertThat(restart().getLast().position()).isEqualTo(end);
    }

    @Test
    void segmentsAreReleasedOnAFullDisk() throws IOException {
        try (LogHarness harness = open(elsewhere)) {
            long end = fillThreeSegments(harness);
            files.limitWrites(0);
            harness.log.markClean(1, 1, end);
            harness.work();
            files.forceDirectory(elsewhere);
            files.crash(directory, new SplittableRandom(1));
            files.limitWrites(Long.MAX_VALUE);
        }

        assertThat(restart()).hasSize(1);
    }

    @Test
    void theListHasTheNameAndBytesOfVersionOne() throws IOException {
        String fields = "48534547 00000001 00000002 0000000700 0000010201 d76be620";
        SegmentList written = new SegmentList(new NioLogFiles(), directory);
        written.add(7);
        written.add(258);
        written.markFlushed(List.of(7L));

        assertThat(directory.resolve("commitlog-0000000000.tmp"))
                .hasBinaryContent(HexFormat.of().parseHex(fields.replace(" ", "")));
        SegmentList read = new SegmentList(new NioLogFiles(), directory);
        assertThat(read.load(List.of())).isEqualTo(258);
        assertThat(read.lost()).containsExactly(258L);
    }

    private void deleteAll(String ending) throws IOException {
        for (Path file : files.list(directory)) {
            if (SegmentName.matches(file, ending)) {
                Files.delete(file);
            }
        }
    }
}
