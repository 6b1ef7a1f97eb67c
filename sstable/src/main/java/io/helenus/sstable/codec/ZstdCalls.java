package io.helenus.sstable.codec;

import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.ToIntBiFunction;

/// Compresses and decompresses one Zstandard frame without holding up safepoints. Any thread.
///
/// zstd-jni passes arrays in a critical downcall, so a garbage collection stops all other threads until that returns. A call
/// that may take more than about a millisecond therefore works on copies outside the heap, whose downcalls are not critical.
public final class ZstdCalls {
    /// Higher levels can take milliseconds for a small block, too.
    private static final int FAST_LEVEL_MAX = 3;

    private static final int COMPRESSED_IN_PLACE_MAX = 128 << 10;
    private static final int DECOMPRESSED_IN_PLACE_MAX = 512 << 10;

    private ZstdCalls() {}

    /// Compresses the first `length` bytes of `source`.
    ///
    /// @param level that the context has
    /// @return the length of the frame
    public static int compress(
            ZstdCompressCtx context,
            int level,
            byte[] source,
            int length,
            byte[] target,
            int targetAt,
            int capacity) {
        if (level <= FAST_LEVEL_MAX && length <= COMPRESSED_IN_PLACE_MAX) {
            return context.compressByteArray(target, targetAt, capacity, source, 0, length);
        }
        return offHeap(
                slice(source, 0, length),
                slice(target, targetAt, capacity),
                (from, to) -> context.compressDirectByteBuffer(to, 0, capacity, from, 0, length));
    }

    /// @return the decompressed length
    public static int decompress(
            ZstdDecompressCtx context,
            byte[] source,
            int sourceAt,
            int length,
            byte[] target,
            int targetAt,
            int capacity) {
        if (capacity <= DECOMPRESSED_IN_PLACE_MAX) {
            return context.decompressByteArray(
                    target, targetAt, capacity, source, sourceAt, length);
        }
        return offHeap(
                slice(source, sourceAt, length),
                slice(target, targetAt, capacity),
                (from, to) -> context.decompressDirectByteBuffer(to, 0, capacity, from, 0, length));
    }

    private static MemorySegment slice(byte[] array, int at, int length) {
        return MemorySegment.ofArray(array)
                .asSlice(Objects.checkFromIndexSize(at, length, array.length), length);
    }

    private static int offHeap(
            MemorySegment source,
            MemorySegment target,
            ToIntBiFunction<ByteBuffer, ByteBuffer> call) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment input = arena.allocate(source.byteSize()).copyFrom(source);
            MemorySegment output = arena.allocate(target.byteSize());
            int written = call.applyAsInt(input.asByteBuffer(), output.asByteBuffer());
            target.copyFrom(output.asSlice(0, written));
            return written;
        }
    }
}
