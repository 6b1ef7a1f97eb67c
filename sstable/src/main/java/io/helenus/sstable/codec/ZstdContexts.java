package io.helenus.sstable.codec;

import com.github.luben.zstd.ZstdCompressCtx;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// Compresses with pooled Zstandard contexts, so that no block pays for allocating one. The pool keeps one for each CPU at
/// most, however many files are being written. Thread-safe; needs [ZstdLibrary#load] first.
public final class ZstdContexts {
    private static final int IDLE_MAX = Runtime.getRuntime().availableProcessors();

    /// A context keeps the tables of its last input, which take up to 2 MiB for this size, and hundreds for large values.
    private static final int POOLED_INPUT_BYTES_MAX = 128 << 10;

    private static final ArrayDeque<ZstdCompressCtx> IDLE = new ArrayDeque<>();

    private ZstdContexts() {}

    /// Compresses the first `length` bytes of `source` to a frame that has its content size and no checksum.
    ///
    /// @param capacity at least Zstandard's bound for the length
    /// @return the length of the frame
    public static int compress(
            byte[] source, int length, byte[] target, int targetAt, int capacity, int level) {
        ZstdCompressCtx idle = length <= POOLED_INPUT_BYTES_MAX ? take() : null;
        ZstdCompressCtx context = idle == null ? new ZstdCompressCtx() : idle;
        try {
            return ZstdCalls.compress(
                    context.setLevel(level), level, source, length, target, targetAt, capacity);
        } finally {
            if (length > POOLED_INPUT_BYTES_MAX || !offer(context)) {
                context.close();
            }
        }
    }

    private static synchronized @Nullable ZstdCompressCtx take() {
        return IDLE.pollLast();
    }

    private static synchronized boolean offer(ZstdCompressCtx context) {
        return IDLE.size() < IDLE_MAX && IDLE.add(context);
    }
}
