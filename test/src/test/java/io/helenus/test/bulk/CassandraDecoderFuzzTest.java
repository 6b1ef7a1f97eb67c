package io.helenus.test.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.EntryCheck;
import io.helenus.sstable.model.RowKeys;
import io.helenus.testing.Effort;
import io.helenus.tools.lib.cassandra.CassandraFileException;
import io.helenus.tools.lib.cassandra.CassandraSSTable;
import io.helenus.tools.lib.cassandra.ColumnMapping;
import io.helenus.tools.lib.cassandra.DataDecoder;
import io.helenus.tools.lib.cassandra.EntrySink;
import io.helenus.tools.lib.cassandra.TargetTable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32;
import net.jpountz.lz4.LZ4Factory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Mutated golden files end in a [CassandraFileException] or in well-formed entries, within limits on CPU time and
/// allocation. `-Dhelenus.fuzz.seed=N` tries other mutations.
@Tag("ci")
final class CassandraDecoderFuzzTest {
    private static final long ALLOCATED_BYTES_MAX = 64 << 20;
    private static final long CPU_NANOS_MAX = 10_000_000_000L;
    private static final String REFUSED = "refused";
    private static final byte[] EDGE_BYTES = {0, 1, 2, 0x7f, (byte) 0x80, (byte) 0xf0, (byte) 0xff};
    private static final ThreadMXBean THREAD =
            ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    private final long seed = Long.getLong("helenus.fuzz.seed", 1);
    private final Random random = new Random(seed);
    private final int tries = Effort.tries(6_000, 100_000);
    private final List<Path> dataFiles = new ArrayList<>();
    private int refused;

    @BeforeEach
    void unpack(@TempDir Path directory) throws IOException {
        for (String format : List.of("nb", "da")) {
            dataFiles.addAll(
                    GoldenSSTables.files(
                            GoldenSSTables.unpack(format, directory).root(), "-Data.db"));
        }
    }

    @Test
    void checksumsFindEveryMutationThatChangesTheResult() throws IOException {
        for (int i = 0; i < tries / 3; i++) {
            Path data = any(dataFiles);
            String intact = decode(data);
            Path file =
                    any(
                            GoldenSSTables.files(data.resolveSibling(""), "").stream()
                                    .filter(path -> data.equals(CassandraSSTable.dataFileOf(path)))
                                    .toList());
            assertThat(intact).isNotEqualTo(REFUSED);
            assertThat(decodeMutated(data, file, _ -> {}))
                    .as("seed %d, %s", seed, file)
                    .isIn(intact, REFUSED);
        }
        assertThat(refused).isGreaterThan(tries / 6);
    }

    @Test
    void mutatedDataWithoutChecksumsIsRefusedOrWellFormed() throws IOException {
        for (Path data : dataFiles) {
            Files.delete(component(data, "Digest.crc32"));
            Files.delete(component(data, "TOC.txt"));
            Files.deleteIfExists(component(data, "CRC.db"));
            decompressIfLz4(data);
        }
        for (int i = 0; i < tries; i++) {
            Path data = any(dataFiles);
            boolean isCompressed = Files.exists(component(data, "CompressionInfo.db"));
            var _ =
                    decodeMutated(
                            data,
                            data,
                            bytes -> {
                                if (isCompressed) { // these files have one chunk
                                    repairChecksum(bytes, 0);
                                }
                            });
        }
        assertThat(refused).isBetween(tries / 4, tries - 1);
    }

    @Test
    void mutatedHeadersWithValidChecksumsAreRefusedOrGiveWellFormedEntries() throws IOException {
        for (int i = 0; i < tries / 3; i++) {
            Path data = any(dataFiles);
            Path file = component(data, "Statistics.db");
            // The header is the fourth and last section.
            int header = ByteBuffer.wrap(Files.readAllBytes(file)).getInt(36);
            var _ = decodeMutated(data, file, header, bytes -> repairChecksum(bytes, header));
        }
        assertThat(refused).isBetween(tries / 12, tries / 3 - 1);
    }

    private static void repairChecksum(byte[] bytes, int from) {
        int end = bytes.length - Integer.BYTES;
        if (end >= from) {
            CRC32 crc = new CRC32();
            crc.update(bytes, from, end - from);
            ByteBuffer.wrap(bytes).putInt(end, (int) crc.getValue());
        }
    }

    /// Lets mutations reach the row decoder. The other compressors keep theirs, which tests the decompression.
    private static void decompressIfLz4(Path data) throws IOException {
        Path info = component(data, "CompressionInfo.db");
        if (List.of("/natives-", "/compact_keys-", "/wide-").stream()
                .anyMatch(data.toString()::contains)) {
            byte[] stored = Files.readAllBytes(data);
            byte[] raw = new byte[Integer.reverseBytes(ByteBuffer.wrap(stored).getInt())];
            LZ4Factory.safeInstance()
                    .safeDecompressor()
                    .decompress(stored, Integer.BYTES, stored.length - 2 * Integer.BYTES, raw, 0);
            Files.write(data, raw);
            Files.delete(info);
        }
    }

    private <T> T any(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    private static Path component(Path data, String name) {
        return Path.of(data.toString().replace("-Data.db", "-" + name));
    }

    private interface Repair {
        void apply(byte[] mutated);
    }

    private String decodeMutated(Path data, Path file, Repair repair) throws IOException {
        return decodeMutated(data, file, 0, repair);
    }

    /// @param from the first byte that may change
    private String decodeMutated(Path data, Path file, int from, Repair repair) throws IOException {
        byte[] original = Files.readAllBytes(file);
        byte[] mutated = mutate(original.clone(), from);
        repair.apply(mutated);
        Files.write(file, mutated);
        long allocated = THREAD.getCurrentThreadAllocatedBytes();
        long cpu = THREAD.getCurrentThreadCpuTime();
        try {
            String result = decode(data);
            assertThat(THREAD.getCurrentThreadAllocatedBytes() - allocated)
                    .isLessThan(ALLOCATED_BYTES_MAX);
            assertThat(THREAD.getCurrentThreadCpuTime() - cpu).isLessThan(CPU_NANOS_MAX);
            refused += result.equals(REFUSED) ? 1 : 0;
            return result;
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("seed %d, %s".formatted(seed, file), e);
        } finally {
            Files.write(file, original);
        }
    }

    private byte[] mutate(byte[] bytes, int from) {
        for (int i = random.nextInt(3); i >= 0; i--) {
            int at = random.nextInt(from, bytes.length);
            int end = Math.min(bytes.length, at + 1 + random.nextInt(9));
            switch (random.nextInt(10)) {
                case 0 -> {
                    return Arrays.copyOf(bytes, at);
                }
                case 1 -> Arrays.fill(bytes, at, end, (byte) 0xff);
                case 2 -> System.arraycopy(bytes, end, bytes, at, bytes.length - end);
                case 3, 4, 5 -> bytes[at] = EDGE_BYTES[random.nextInt(EDGE_BYTES.length)];
                default -> bytes[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            }
        }
        return bytes;
    }

    /// @return a checksum of the entries, or [#REFUSED]
    private static String decode(Path data) throws IOException {
        CheckingSink sink = new CheckingSink();
        try {
            CassandraSSTable sstable = CassandraSSTable.open(data);
            TargetTable table = TargetTable.describedBy(sstable, List.of());
            var _ = DataDecoder.decode(ColumnMapping.of(sstable, table), sink, _ -> {});
            return Long.toString(sink.crc.getValue());
        } catch (CassandraFileException e) {
            assertThat(e.getMessage())
                    .startsWith(data.toString().replace("Data.db", ""))
                    .doesNotContain("\n");
            return REFUSED;
        }
    }

    private static final class CheckingSink implements EntrySink {
        private final EntryCheck check = new EntryCheck();
        private final CRC32 crc = new CRC32();

        @Override
        public void entry(ByteWriter key, ByteWriter value) {
            assertThat(check.wrongWith(value.array(), 0, value.length())).isNull();
            crc.update(key.toArray());
            crc.update(value.toArray());
        }

        @Override
        public void rangeDeletion(ByteWriter start, ByteWriter end, long timestamp, int time) {
            assertThat(RowKeys.samePartition(start.array(), 0, end.array(), 0)).isTrue();
            assertThat(Arrays.compareUnsigned(start.toArray(), end.toArray())).isNegative();
            crc.update(start.toArray());
            crc.update(
                    new ByteWriter()
                            .writeBytes(end.toArray())
                            .writeLong(timestamp)
                            .writeInt(time)
                            .toArray());
        }
    }
}
