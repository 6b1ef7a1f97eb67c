package io.helenus.commitlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.files.NioLogFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Written pages leave the process's resident memory and keep their records.
@EnabledOnOs(OS.LINUX)
class ResidentMemoryTest {
    private static final int MIB = 1 << 20;
    private static final int RECORDS = 700;

    @TempDir Path directory;

    @ParameterizedTest
    @EnumSource(names = {"MAPPED", "MEMORY_SEGMENT"})
    void staysSmallWithAndWithoutThePrepareAgent(SegmentKind kind) throws IOException {
        byte[] bytes = new byte[10 << 10];
        Arrays.fill(bytes, (byte) 7);
        try (LogHarness harness =
                new LogHarness(
                        LogHarness.options(directory, kind).withSegmentBytes(32 * MIB),
                        new NioLogFiles())) {
            harness.work();
            for (int i = 0; i < RECORDS; i++) {
                harness.append(1, bytes);
            }
            assertThat(residentBytes()).isBetween(1L, (long) Segment.RESIDENT_BYTES_MAX);
            harness.work();
            assertThat(residentBytes()).isLessThan(2 * MIB);
        }

        List<Integer> lengths = new ArrayList<>();
        new CommitLogReplay(new NioLogFiles(), ReplayOptions.DEFAULT)
                .run(directory, record -> lengths.add(record.length(0)));
        assertThat(lengths).hasSize(RECORDS).containsOnly(bytes.length);
    }

    private long residentBytes() throws IOException {
        return Pattern.compile(
                        Pattern.quote(directory.getFileName() + "/") + ".*?Rss: +(\\d+) kB",
                        Pattern.DOTALL)
                .matcher(Files.readString(Path.of("/proc/self/smaps")))
                .results()
                .mapToLong(match -> Long.parseLong(match.group(1)) << 10)
                .sum();
    }
}
