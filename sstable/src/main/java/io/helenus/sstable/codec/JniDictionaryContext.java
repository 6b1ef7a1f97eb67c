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

    // A context keeps its last dictionary, which may have been freed since.
    private final ZstdDecompressCtx withDictionary = new ZstdDecompressCtx().setMagicless(true);
    private final ZstdDecompressCtx withoutDictionary = new ZstdDecompressCtx().setMagicless(true);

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
        ZstdDecompressCtx context =
                dictionary == null
                        ? withoutDictionary
                        : withDictionary.loadDict(((Copy) dictionary).dictionary());
        try {
            return context.decompressByteArray(
                    target, targetAt, capacity, source, sourceAt, length);
        } catch (ZstdException _) {
            return -1;
        }
    }

    @Override
    public void close() {
        withDictionary.close();
        withoutDictionary.close();
    }
}
