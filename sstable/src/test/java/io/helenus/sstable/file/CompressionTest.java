package io.helenus.sstable.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.helenus.sstable.block.BlockCompressor;
import io.helenus.sstable.block.BlockDecompressor;
import io.helenus.sstable.block.Compression;
import io.helenus.sstable.block.RawBlock;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CompressionTest {
    /// More than any codec looks back.
    private static final int LARGE_BYTES = 150_000;

    static Stream<Named<Compression>> codecs() {
        return Stream.concat(
                Stream.of(
                        Named.of("LZ4", Compression.lz4()),
                        Named.of("LZ4, level 1", Compression.lz4High(1)),
                        Named.of("LZ4, level 17", Compression.lz4High(17))),
                codecsWithSizes());
    }

    /// Their decompressors tell how much they have made. That of LZ4 throws.
    static Stream<Named<Compression>> codecsWithSizes() {
        return Stream.of(
                Named.of("Snappy", Compression.snappy()),
                Named.of("Deflate", Compression.deflate()),
                Named.of("Zstandard", Compression.zstd(Compression.ZSTD_LEVEL_DEFAULT)),
                Named.of("Zstandard, level -5", Compression.zstd(-5)),
                Named.of("Zstandard, level 19", Compression.zstd(19)));
    }

    private static byte[] text(int length) {
        Random random = new Random(7);
        byte[] text = new byte[length];
        for (int i = 0; i < length; i++) {
            text[i] = (byte) ('a' + random.nextInt(4));
        }
        return text;
    }

    /// Rows as a bulk load has them: a little that repeats itself, and much that does not.
    private static byte[] rows(int seed) {
        Random random = new Random(seed);
        byte[] rows = new byte[16 << 10];
        random.nextBytes(rows);
        for (int at = 0; at + 12 < rows.length; at += 110) {
            Arrays.fill(rows, at, at + 12, (byte) 0);
        }
        return rows;
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void skipsMostRandomBlocksButNoText(Compression compression) {
        Random random = new Random(1);
        byte[] noise = new byte[10_000];
        byte[] text = text(10_000);
        try (BlockCompressor compressor = new BlockCompressor(compression)) {
            int attempts = 0;
            for (int i = 0; i < 100; i++) {
                random.nextBytes(noise);
                if (!compressor.skips(new RawBlock(noise, noise.length))) {
                    attempts++;
                    assertThat(compressor.compress(noise, noise.length)).isNegative();
                }
            }
            assertThat(attempts).isBetween(7, 10);
            assertThat(compressor.skips(new RawBlock(text, text.length))).isFalse();
            assertThat(compressor.compress(text, text.length)).isPositive();
            assertThat(compressor.skips(new RawBlock(noise, noise.length))).isFalse();
        }
    }

    private static byte[] decompressed(Compression compression, byte[] from, int size, int length) {
        byte[] back = new byte[length];
        int got =
                BlockDecompressor.decompress(
                        compression.codec(), null, from, 0, size, back, 0, length);
        assertThat(got).isEqualTo(length);
        return back;
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void blocksOfAnyKindComeBack(Compression compression) {
        try (BlockCompressor compressor = new BlockCompressor(compression)) {
            for (int round = 0; round < 3; round++) {
                for (byte[] raw :
                        List.of(text(1_000), rows(1), rows(2), text(16 << 10), text(LARGE_BYTES))) {
                    int size = compressor.compress(raw, raw.length);
                    assertThat(size).isBetween(1, compression.lengthMax(raw.length));
                    assertThat(decompressed(compression, compressor.array(), size, raw.length))
                            .isEqualTo(raw);
                }
            }
        }
    }

    @Test
    void aLargeZstandardBlockComesBackAtItsOffsetAndADamagedOneFails() {
        Compression zstd = Compression.zstd(1);
        byte[] raw = text(600_000);
        try (BlockCompressor compressor = new BlockCompressor(zstd)) {
            int size = compressor.compress(raw, raw.length);
            byte[] stored = new byte[3 + size];
            System.arraycopy(compressor.array(), 0, stored, 3, size);
            byte[] back = new byte[5 + raw.length];

            assertThat(
                            BlockDecompressor.decompress(
                                    zstd.codec(), null, stored, 3, size, back, 5, raw.length))
                    .isEqualTo(raw.length);
            assertThat(Arrays.copyOfRange(back, 5, back.length)).isEqualTo(raw);
            assertThat(
                            BlockDecompressor.decompress(
                                    zstd.codec(), null, stored, 3, size - 1, back, 5, raw.length))
                    .isNegative();
        }
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void whatSavesTooLittleIsRefused(Compression compression) {
        byte[] noise = new byte[16 << 10];
        new Random(3).nextBytes(noise);
        try (BlockCompressor compressor = new BlockCompressor(compression)) {
            assertThat(compressor.compress(noise, noise.length)).isEqualTo(-1);
            assertThat(compressor.compress(new byte[1], 1)).isEqualTo(-1);
        }
    }

    @Test
    void whatHardlyShrinksIsSearchedLessCloselyForLittleMoreRoom() {
        try (BlockCompressor compressor = new BlockCompressor(Compression.lz4())) {
            int close = compressor.compress(rows(1), 16 << 10);
            int quick = compressor.compress(rows(1), 16 << 10);
            assertThat(quick).isCloseTo(close, withinPercentage(2));
            byte[] text = text(16 << 10);
            compressor.compress(text, text.length);
            assertThat(compressor.compress(rows(1), 16 << 10)).isEqualTo(close);
        }
    }

    @Test
    void aClosedOneMayBeClosedAgain() {
        BlockCompressor compressor = new BlockCompressor(Compression.lz4());
        compressor.close();
        compressor.close();
    }

    @ParameterizedTest
    @MethodSource("codecsWithSizes")
    void whatACodecMadeComesBackAndNothingElse(Compression compression) {
        int codec = compression.codec();
        byte[] raw = text(10_000);
        try (BlockCompressor compressor = new BlockCompressor(compression)) {
            int size = compressor.compress(raw, raw.length);
            byte[] made = compressor.array();
            byte[] back = new byte[raw.length + 1];
            assertThat(
                            BlockDecompressor.decompress(
                                    codec, null, made, 0, size, back, 0, raw.length))
                    .isEqualTo(raw.length);
            assertThat(Arrays.copyOf(back, raw.length)).isEqualTo(raw);
            for (int length : new int[] {0, 1, size / 2, size - 1}) {
                assertThat(
                                BlockDecompressor.decompress(
                                        codec, null, made, 0, length, back, 0, raw.length))
                        .isNotEqualTo(raw.length);
            }
            assertThat(
                            BlockDecompressor.decompress(
                                    codec, null, made, 0, size, back, 0, raw.length - 1))
                    .isEqualTo(-1);
            assertThat(
                            BlockDecompressor.decompress(
                                    codec, null, made, 0, size, back, 0, raw.length + 1))
                    .isNotEqualTo(raw.length + 1);
            assertThat(BlockDecompressor.decompress(codec, null, raw, 0, 100, back, 0, raw.length))
                    .isEqualTo(-1);
        }
    }

    @Test
    void aBlockMustShrinkByTheRatioThatIsAskedFor() {
        Compression lz4 = Compression.lz4();
        assertThat(lz4.lengthMax(800)).isEqualTo(699);
        assertThat(lz4.withRatioMin(0).lengthMax(800)).isEqualTo(699);
        assertThat(lz4.withRatioMin(2).lengthMax(800)).isEqualTo(400);
    }

    @Test
    void levelsHaveLimits() {
        for (int level : new int[] {0, 18}) {
            assertThatThrownBy(() -> Compression.lz4High(level))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("must be from 1 to 17");
        }
        for (int level : new int[] {-131_073, 23}) {
            assertThatThrownBy(() -> Compression.zstd(level))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("must be from -131072 to 22");
        }
    }
}
