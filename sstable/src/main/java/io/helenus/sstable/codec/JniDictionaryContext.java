package io.helenus.sstable.codec;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdDictDecompress;
import com.github.luben.zstd.ZstdException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decompresses through the Java classes of zstd-jni, which all its releases have.
final class JniDictionaryContext extends DictionaryContext {
    private record Copy(ZstdDictDecompress dictionary) implements Loaded {
        @Override
        public void free() {
            dictionary.close();
        }
    }

    private final ZstdDecompressCtx context = new ZstdDecompressCtx().setMagicless(true);

    static Loaded copyOf(byte[] content) {
        try {
            return new Copy(new ZstdDictDecompress(content));
        } catch (IllegalStateException e) {
            throw new ZstdException(Zstd.errDictionaryCorrupted(), String.valueOf(e.getMessage()));
        }
    }

    @Override
    int decompress(
            @Nullable Loaded dictionary,
            byte[] source,
            int sourceAt,
            int length,
            byte[] target,
            int targetAt,
            int capacity) {
        Objects.checkFromIndexSize(sourceAt, length, source.length);
        Objects.checkFromIndexSize(targetAt, capacity, target.length);
        if (dictionary != null) {
            context.loadDict(((Copy) dictionary).dictionary());
        }
        try {
            return ZstdCalls.decompress(
                    context, source, sourceAt, length, target, targetAt, capacity);
        } catch (ZstdException _) {
            return -1;
        } finally {
            if (dictionary != null) {
                // A dictionary cannot be freed while a context refers to it.
                context.reset();
                context.setMagicless(true);
            }
        }
    }

    @Override
    public void close() {
        context.close();
    }
}
