package io.helenus.test.bench.jmh;

import io.helenus.sstable.model.ByteWriter;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// A model of a point read's last step, in slabs on the heap and in native memory: it searches the hints of a random
/// block, walks to a row, and copies it to a response. Rows are decoded from arrays, so a native one is copied twice.
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
public class SlabBenchmark {
    private static final int BLOCK_BYTES = 4 << 10;
    private static final int BLOCKS = 1 << 14;
    private static final int HINTS = 4;
    private static final ValueLayout.OfLong LONG =
            ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.BIG_ENDIAN);

    @Param({"100", "1000"})
    public int rowBytes;

    private final SplittableRandom random = new SplittableRandom(1);
    private final byte[] array = new byte[BLOCKS * BLOCK_BYTES];
    private final MemorySegment segment = Arena.ofAuto().allocate(array.length, BLOCK_BYTES);
    private final byte[] row = new byte[BLOCK_BYTES];
    private final byte[] response = new byte[BLOCK_BYTES];

    @Setup
    public void fill() {
        random.nextBytes(array);
        segment.copyFrom(MemorySegment.ofArray(array));
    }

    @Benchmark
    public byte[] heap() {
        int block = random.nextInt(BLOCKS) * BLOCK_BYTES;
        int at = block;
        for (int i = 1; i <= HINTS; i++) {
            at += (int) (ByteWriter.getLong(array, block + BLOCK_BYTES - i * Long.BYTES) >>> 55);
        }
        for (int i = 0; i < HINTS; i++) {
            at += array[at] & 0xff;
        }
        System.arraycopy(array, at, response, 0, rowBytes);
        return response;
    }

    @Benchmark
    public byte[] nativeMemory() {
        int block = random.nextInt(BLOCKS) * BLOCK_BYTES;
        int at = block;
        for (int i = 1; i <= HINTS; i++) {
            at += (int) (segment.get(LONG, block + BLOCK_BYTES - (long) i * Long.BYTES) >>> 55);
        }
        for (int i = 0; i < HINTS; i++) {
            at += segment.get(ValueLayout.JAVA_BYTE, at) & 0xff;
        }
        MemorySegment.copy(segment, ValueLayout.JAVA_BYTE, at, row, 0, rowBytes);
        System.arraycopy(row, 0, response, 0, rowBytes);
        return response;
    }
}
