package io.helenus.sstable.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.sstable.cache.BlockCache;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor.Kind;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Large values are written without a copy into their block, and may bypass the page cache.
class LargeValuesTest {
    private static final int ROWS = 2_000;

    /// Runs of large random values, with a few that compress, between runs of small ones.
    private static ByteWriter value(int row) {
        Random random = new Random(row);
        boolean isLarge = row % 500 < 70;
        byte[] bytes = new byte[isLarge ? 30_000 + random.nextInt(200_000) : random.nextInt(2_000)];
        if (row % 23 != 0) {
            random.nextBytes(bytes);
        }
        ByteWriter value = new ByteWriter();
        new RowWriter().beginLiveRow(value, 1).cell(1, 1, bytes, 0, bytes.length).end();
        return value;
    }

    private static ByteWriter key(int row) {
        ByteWriter key = new ByteWriter();
        RowKeys.writePartition(key, row, new byte[] {1}, 0, 1);
        return key.writeByte(RowKeys.ROW_END);
    }

    /// @return the checksum that the writer reports
    private static int write(Path path, boolean bypassesCache) throws IOException {
        try (SSTableWriter writer =
                new SSTableWriter(
                        new ChannelFiles().create(path), SSTableOptions.defaults(), new byte[0])) {
            if (bypassesCache) {
                writer.bypassPageCacheForLargeBlocks();
            }
            for (int row = 0; row < ROWS; row++) {
                ByteWriter key = key(row);
                ByteWriter value = value(row);
                writer.append(
                        Kind.ROW, key.array(), 0, key.length(), value.array(), 0, value.length());
                Arrays.fill(value.array(), (byte) 0); // a cursor reuses its array
            }
            writer.finish();
            return writer.fileChecksum();
        }
    }

    @Test
    void fileIsTheSameWithDirectWritesAndHasEveryValue(@TempDir Path folder) throws IOException {
        Path cached = folder.resolve("1.sst");
        Path direct = folder.resolve("2.sst");
        assertThat(write(direct, true)).isEqualTo(write(cached, false)).isEqualTo(checksum(direct));
        assertThat(Files.size(direct)).isGreaterThan(2L * ChannelFiles.BULK_FILE_BYTES_MIN);
        assertThat(Files.mismatch(cached, direct)).isEqualTo(-1);

        try (SSTableReader reader = SSTableReader.open(new ChannelFiles(), direct, Items.cache());
                SSTableCursor cursor = new SSTableCursor().openAll(reader, false, ReadMode.SCAN)) {
            for (int row = 0; row < ROWS; row++) {
                assertThat(cursor.next()).isEqualTo(Kind.ROW);
                assertThat(
                                ByteBuffer.wrap(
                                        cursor.valueArray(),
                                        cursor.valueOffset(),
                                        cursor.valueLength()))
                        .isEqualTo(ByteBuffer.wrap(value(row).toArray()));
            }
            assertThat(cursor.next()).isEqualTo(Kind.END);
        }
    }

    @Test
    void aValueThatIsNotTransientOutlastsLaterLookups(@TempDir Path folder) throws IOException {
        Path path = folder.resolve("1.sst");
        int _ = write(path, false);
        Map<Integer, ByteBuffer> kept = new HashMap<>();
        try (SSTableReader reader =
                SSTableReader.open(new ChannelFiles(), path, new BlockCache(0))) {
            SSTablePoint point = new SSTablePoint();
            for (int row = 0; row < 100; row++) {
                ByteWriter key = key(row);
                assertThat(point.seekExact(reader, key.array(), 0, key.length(), ReadMode.FILL))
                        .isTrue();
                ByteBuffer found =
                        ByteBuffer.wrap(
                                point.valueArray(), point.valueOffset(), point.valueLength());
                assertThat(found).isEqualTo(ByteBuffer.wrap(value(row).toArray()));
                if (!point.isTransient()) {
                    kept.put(row, found);
                }
            }
        }
        assertThat(kept).hasSizeGreaterThan(20);
        kept.forEach(
                (row, found) -> assertThat(found).isEqualTo(ByteBuffer.wrap(value(row).toArray())));
    }

    private static int checksum(Path path) throws IOException {
        CRC32C crc = new CRC32C();
        crc.update(Files.readAllBytes(path));
        return (int) crc.getValue();
    }
}
