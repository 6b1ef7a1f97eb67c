package io.helenus.sstable.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// What was just written lies in the system's memory.
class PageCacheTest {
    private static final int BYTES = 300_000;

    @TempDir Path directory;

    private final byte[] content = new byte[BYTES];

    private BlockFile file() throws IOException {
        new Random(3).nextBytes(content);
        Path path = Files.write(directory.resolve("a b.sst"), content);
        return new ChannelFiles().open(path);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void whatTheSystemHasInMemoryIsReadWithoutWaiting() throws IOException {
        ReadBuffer buffer = new ReadBuffer();
        try (BlockFile file = file()) {
            for (int bytes : new int[] {1, 100, 16 << 10, BYTES - 7}) {
                assertThat(file.readNow(buffer, bytes, 7)).as("%d bytes", bytes).isTrue();
                assertThat(Arrays.copyOf(buffer.array(), bytes))
                        .isEqualTo(Arrays.copyOfRange(content, 7, 7 + bytes));
            }
        }
    }

    @Test
    void whatIsNotThereIsNotRead() throws IOException {
        ReadBuffer buffer = new ReadBuffer();
        BlockFile file = file();
        assertThat(file.readNow(buffer, 10, BYTES - 9)).isFalse();
        assertThat(file.readNow(buffer, 10, BYTES)).isFalse();
        file.close();
        file.close();
        assertThat(file.readNow(buffer, 10, 0)).isFalse();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aMissStartsNoRead() throws IOException {
        Path path = directory.resolve("sparse.sst");
        try (RandomAccessFile sparse = new RandomAccessFile(path.toFile(), "rw")) {
            sparse.setLength(64 << 20);
        }
        int descriptor = PageCache.open(path);
        try (BlockFile file = new ChannelFiles().open(path);
                Arena arena = Arena.ofConfined()) {
            MemorySegment memory = arena.allocate(64);
            assumeTrue(PageCache.cachedPages(descriptor, memory, 64 << 20, 0) == 0);

            assertThat(file.readNow(new ReadBuffer(), 16 << 10, 1 << 20)).isFalse();

            assertThat(PageCache.cachedPages(descriptor, memory, 64 << 20, 0)).isZero();
        } finally {
            PageCache.close(descriptor);
        }
    }

    @Test
    void filesOfOtherKindsSayNothing() throws IOException {
        MemoryFiles files = new MemoryFiles();
        try (BlockFile file = files.create(Path.of("1.sst"))) {
            assertThat(file.readNow(new ReadBuffer(), 1, 0)).isFalse();
        }
    }

    @Test
    void longReadsOfALargeFileReturnItsBytesUpToItsEnd() throws IOException {
        byte[] large = new byte[17 << 20];
        new SplittableRandom(4).nextBytes(large);
        BlockFile file = new ChannelFiles().open(Files.write(directory.resolve("1.sst"), large));
        for (int from : new int[] {0, 4_097, large.length - 5, large.length}) {
            assertThat(file.readBytes(from, 3 << 20))
                    .isEqualTo(
                            Arrays.copyOfRange(
                                    large, from, Math.min(from + (3 << 20), large.length)));
        }
        file.close();
        assertThatThrownBy(() -> file.readBytes(0, 1 << 20))
                .isInstanceOf(ClosedChannelException.class);
    }
}
