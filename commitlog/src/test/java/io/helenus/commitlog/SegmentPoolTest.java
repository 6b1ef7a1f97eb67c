package io.helenus.commitlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.files.NioLogFiles;
import io.helenus.commitlog.files.SegmentPool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SegmentPoolTest {
    @ParameterizedTest
    @CsvSource({"100, 10", "20000, 10", "61000, 2"})
    void keepsASurplusOnlyWhileTheLogGrowsFast(
            int millisPerSegment, int kept, @TempDir Path directory) throws IOException {
        SegmentPool pool = new SegmentPool(new NioLogFiles(), 32 << 20, 2);
        long now = 0;
        for (int i = 0; i < 10; i++) {
            now += TimeUnit.MILLISECONDS.toNanos(millisPerSegment);
            assertThat(pool.take(now)).isNull();
        }
        for (int i = 0; i < 10 && pool.wantsMore(); i++) {
            pool.add(Files.createFile(directory.resolve(i + ".recycle")));
        }
        long wait = pool.shrink(now, 10);
        assertThat(directory.toFile().list()).hasSize(kept);

        while (wait != Long.MAX_VALUE) {
            now += wait;
            wait = pool.shrink(now, 10);
        }
        assertThat(directory.toFile().list()).hasSize(2);
        assertThat(pool.take(now)).exists();
    }

    @Test
    void releasesItsFilesWhenSpaceIsShortAlthoughTheLogGrowsFast(@TempDir Path directory)
            throws IOException {
        SegmentPool pool = new SegmentPool(new NioLogFiles(), 256 << 20, 2);
        assertThat(pool.take(0)).isNull();
        assertThat(pool.take(0)).isNull();
        pool.add(Files.createFile(directory.resolve("1.recycle")));

        assertThat(pool.shrink(0, 0)).isZero();
        assertThat(directory).isEmptyDirectory();
    }
}
