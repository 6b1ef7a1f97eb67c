package io.helenus.sstable.codec;

import com.github.luben.zstd.ZstdException;
import org.jspecify.annotations.Nullable;

/// A Zstandard context that decompresses frames without a magic number. Needs [ZstdLibrary#load] first. One thread at a time.
///
/// The application that embeds a node chooses the release of zstd-jni, and its class loader. [DirectDictionaryContext] is used
/// where the library's C functions can be called, and [JniDictionaryContext] elsewhere. Both read the same frames.
public abstract sealed class DictionaryContext implements AutoCloseable
        permits DirectDictionaryContext, JniDictionaryContext {
    /// A dictionary in native memory, for all contexts of this process.
    interface Loaded {
        /// Call once, when no decompression uses it.
        void free();
    }

    DictionaryContext() {}

    public static DictionaryContext create() {
        return ZstdLibrary.exportsFunctions()
                ? new DirectDictionaryContext()
                : new JniDictionaryContext();
    }

    /// @throws ZstdException if the dictionary is malformed
    static Loaded load(byte[] dictionary) {
        return ZstdLibrary.exportsFunctions()
                ? DirectDictionaryContext.copyOf(dictionary)
                : JniDictionaryContext.copyOf(dictionary);
    }

    /// @param dictionary null for none
    /// @return the decompressed length, or -1 if the frame is malformed or does not fit
    abstract int decompress(
            @Nullable Loaded dictionary,
            byte[] source,
            int sourceAt,
            int length,
            byte[] target,
            int targetAt,
            int capacity);

    /// Call once.
    @Override
    public abstract void close();
}
