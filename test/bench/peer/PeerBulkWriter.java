import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Locale;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.cassandra.config.DatabaseDescriptor;
import org.apache.cassandra.dht.Murmur3Partitioner;
import org.apache.cassandra.io.sstable.CQLSSTableWriter;

/**
 * The counterpart of BulkBench: writes the same rows with Cassandra's writer, and prints the CPU time of the process from
 * opening the writer to closing it. Arguments: sorted|unsorted ROWS DIRECTORY.
 */
public final class PeerBulkWriter {
    private static final int VALUE_BYTES = 100;
    private static final int BUFFER_MIB = 128;

    public static void main(String[] arguments) throws Exception {
        boolean isSorted = arguments[0].equals("sorted");
        int rows = Integer.parseInt(arguments[1]);
        DatabaseDescriptor.clientInitialization();
        long[] keys = isSorted ? inTokenOrder(rows) : LongStream.range(0, rows).toArray();
        byte[] noise = new byte[1 << 20];
        new Random(42).nextBytes(noise);
        CQLSSTableWriter.Builder builder =
                CQLSSTableWriter.builder()
                        .inDirectory(arguments[2])
                        .forTable("CREATE TABLE bench.kv (pk bigint, ck int, v blob, PRIMARY KEY (pk, ck))")
                        .using("INSERT INTO bench.kv (pk, ck, v) VALUES (?, ?, ?)");

        long before = cpuNanos();
        try (CQLSSTableWriter writer = (isSorted ? builder.sorted() : builder.withBufferSizeInMiB(BUFFER_MIB)).build()) {
            for (long key : keys) {
                int offset = (int) ((key * 0x9E3779B97F4A7C15L) >>> 44) % (noise.length - VALUE_BYTES);
                writer.addRow(key, 0, ByteBuffer.wrap(noise, offset, VALUE_BYTES).slice());
            }
        }
        long nanos = cpuNanos() - before;
        System.out.printf(
                Locale.ROOT,
                "{\"server\":\"cassandra\",\"mode\":\"%s\",\"rows\":%d,\"cpu_s\":%.2f,\"cpu_us_per_row\":%.3f}%n",
                arguments[0], rows, nanos / 1e9, nanos / 1e3 / rows);
        System.exit(0); // the writer leaves threads behind
    }

    private static long[] inTokenOrder(int rows) {
        record Key(long value, long token) {}
        return LongStream.range(0, rows)
                .mapToObj(key -> new Key(key, token(key)))
                .sorted(Comparator.comparingLong(Key::token))
                .mapToLong(Key::value)
                .toArray();
    }

    private static long token(long key) {
        return Murmur3Partitioner.instance.getToken(ByteBuffer.allocate(Long.BYTES).putLong(0, key)).getLongValue();
    }

    private static long cpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    private PeerBulkWriter() {}
}
