package io.helenus.commitlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.commitlog.files.NioLogFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class QueuedAppendTest {
    @TempDir Path directory;

    private final List<Long> positions = new ArrayList<>();
    private final List<RuntimeException> failures = new ArrayList<>();

    private final class Append implements QueuedAppend {
        private final RecordBuffer record = new RecordBuffer();

        /// One part of 1,000 bytes for each table.
        Append(long... tables) {
            for (long table : tables) {
                record.add(0, table, new byte[1_002], 2, 1_000);
            }
        }

        @Override
        public LogRecord record() {
            return record;
        }

        @Override
        public void beforeAppend() {}

        @Override
        public void onAppended(long position) {
            positions.add(position);
        }

        @Override
        public void onFailure(RuntimeException failure) {
            failures.add(failure);
        }
    }

    private LogHarness open(SegmentKind kind) throws IOException {
        return new LogHarness(LogHarness.options(directory, kind), new NioLogFiles());
    }

    private LogHarness openLarge(SegmentKind kind) throws IOException {
        return new LogHarness(
                LogHarness.options(directory, kind).withSegmentBytes(1 << 20), new NioLogFiles());
    }

    private List<List<Long>> storedTables() throws IOException {
        return LogHarness.read(directory).stream()
                .map(record -> record.parts().stream().map(LogHarness.Part::low).toList())
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void recordsAreAppendedInOrderAcrossSegments(SegmentKind kind) throws IOException {
        List<List<Long>> expected = new ArrayList<>();
        try (LogHarness harness = open(kind)) {
            for (long i = 0; i < 20; i++) {
                harness.log.enqueue(new Append(i, i + 1, i + 2));
                expected.add(List.of(i, i + 1, i + 2));
            }
            for (int segment = 0; segment < 8; segment++) {
                long _ = harness.log.writeAgent().doWork(0);
                harness.work();
            }

            assertThat(positions).hasSize(20).isSorted();
            assertThat(storedTables()).as("before the log is closed").isEqualTo(expected);
        }
    }

    @Test
    void closingAppendsWhatIsQueuedAndFailsWhatFollows() throws IOException {
        try (LogHarness harness = open(SegmentKind.CHANNEL)) {
            harness.log.enqueue(new Append(1));
            harness.log.enqueue(new Append(2));
            harness.log.close();
            harness.log.enqueue(new Append(3));
        }

        assertThat(storedTables()).containsExactly(List.of(1L), List.of(2L));
        assertThat(failures).map(Throwable::getMessage).containsExactly("The commit log is closed");
    }

    @ParameterizedTest
    @EnumSource
    void smallAndLargeRecordsSharePages(SegmentKind kind) throws IOException {
        List<Integer> sizes = List.of(1, 9, 2, 130, 8, 9, 1);
        try (LogHarness harness = openLarge(kind)) {
            for (int parts : sizes) {
                long _ = harness.log.prepareAgent().doWork(0);
                harness.log.enqueue(new Append(new long[parts]));
                long _ = harness.log.writeAgent().doWork(0);
            }
        }

        assertThat(storedTables()).map(List::size).isEqualTo(sizes);
    }

    @ParameterizedTest
    @CsvSource({"MAPPED, 1", "MAPPED, 10", "MEMORY_SEGMENT, 1", "MEMORY_SEGMENT, 10"})
    @EnabledOnOs(OS.LINUX)
    void aMappingThatLostItsFileFailsTheLogAndNotTheProcess(SegmentKind kind, int parts)
            throws IOException {
        try (LogHarness harness = openLarge(kind)) {
            try (var file = new RandomAccessFile(harness.log.active().path.toFile(), "rw")) {
                file.setLength(0);
            }
            harness.log.enqueue(new Append(new long[parts]));
            long _ = harness.log.writeAgent().doWork(0);

            assertThat(failures).hasSize(1);
            assertThat(harness.failures).hasSize(1);
            assertThatThrownBy(() -> harness.log.requireAppendable(100))
                    .hasMessageContaining("truncated");
        }
    }
}
