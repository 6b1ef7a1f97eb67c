package io.helenus.sstable.block;

import com.github.luben.zstd.Zstd;
import io.helenus.sstable.codec.Snappy;
import io.helenus.sstable.codec.ZstdContexts;
import java.util.BitSet;
import java.util.zip.Deflater;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4JNIFastResetCompressor;
import org.jspecify.annotations.Nullable;

/// Compresses the blocks of one file in sequence. Holds LZ4's native working memory until it is closed. Not
/// thread-safe.
///
/// Less effort is spent on data that barely compresses: when a block has shrunk by less than an eighth, LZ4 looks for
/// matches only at every second position of the next one. For rows of random bytes that saves a third of its time and
/// adds 0.2 % to the file.
///
/// After a block that has not shrunk, as with images or encrypted values, data blocks that look random are stored without an attempt.
public final class BlockCompressor implements AutoCloseable {
    private static final int THOROUGH = 1;
    private static final int QUICK = 2;

    /// Between two attempts. A sample does not show random values that repeat.
    private static final int SKIPPED_BLOCKS_MAX = 15;

    private static final int SAMPLE_BYTES = 256;

    /// A random sample has 162 different bytes, with a standard deviation of 5.
    private static final int RANDOM_DISTINCT_MIN = 148;

    private final Compression compression;
    private final @Nullable LZ4Compressor thorough;
    private final @Nullable LZ4Compressor quick;
    private @Nullable Deflater deflater;
    private byte[] compressed = new byte[0];
    private boolean isHardlySmaller;
    private int skipsLeft;
    private final BitSet sampled = new BitSet(1 << Byte.SIZE);

    public BlockCompressor(Compression compression) {
        this.compression = compression;
        thorough = compression.newLz4(THOROUGH);
        quick = compression.newLz4(QUICK);
    }

    /// Compresses a block to the front of [#array].
    ///
    /// @return its length there, or -1 if too little is saved
    public int compress(byte[] raw, int rawLength) {
        int size =
                switch (compression.codec()) {
                    case BlockFormat.CODEC_ZSTD -> zstd(raw, rawLength);
                    case BlockFormat.CODEC_SNAPPY -> snappy(raw, rawLength);
                    case BlockFormat.CODEC_DEFLATE -> deflate(raw, rawLength);
                    default -> lz4(raw, rawLength);
                };
        isHardlySmaller = isHardlySmaller(size, rawLength);
        skipsLeft = size > rawLength - rawLength / 128 ? SKIPPED_BLOCKS_MAX : 0;
        return size <= compression.lengthMax(rawLength) ? size : -1;
    }

    /// Reports that another codec has not shrunk a block.
    public void expectRandomBlocks() {
        skipsLeft = SKIPPED_BLOCKS_MAX;
    }

    /// Whether the next data block is to be stored without a call of [#compress].
    public boolean skips(RawBlock raw) {
        if (skipsLeft == 0) {
            return false;
        }
        skipsLeft--;
        sampled.clear();
        // An odd stride does not stay at one byte of fixed-width numbers.
        int stride = raw.length() / SAMPLE_BYTES | 1;
        for (int i = 0; i < SAMPLE_BYTES && i * stride < raw.length(); i++) {
            sampled.set(raw.at(i * stride) & 0xff);
        }
        return sampled.cardinality() >= RANDOM_DISTINCT_MIN;
    }

    /// Whether compression has saved less than an eighth.
    public static boolean isHardlySmaller(int storedLength, int rawLength) {
        return storedLength > rawLength - rawLength / 8;
    }

    public void releaseBuffer() {
        compressed = new byte[0];
    }

    /// What was compressed last.
    public byte[] array() {
        return compressed;
    }

    private int lz4(byte[] raw, int rawLength) {
        LZ4Compressor compressor = isHardlySmaller ? quick : thorough;
        if (compressor == null) {
            throw new IllegalStateException("No codec %s".formatted(compression.codec()));
        }
        ensure(compressor.maxCompressedLength(rawLength));
        return compressor.compress(raw, 0, rawLength, compressed, 0, compressed.length);
    }

    private int snappy(byte[] raw, int rawLength) {
        ensure(Snappy.compressedBytesMax(rawLength));
        return Snappy.compress(raw, rawLength, compressed);
    }

    /// What does not get smaller is given up, so the room of a plain block is enough.
    private int deflate(byte[] raw, int rawLength) {
        Deflater to = deflater;
        if (to == null) {
            to = new Deflater();
            deflater = to;
        }
        ensure(rawLength);
        to.reset();
        to.setInput(raw, 0, rawLength);
        to.finish();
        int size = to.deflate(compressed, 0, rawLength);
        return to.finished() ? size : rawLength;
    }

    private int zstd(byte[] raw, int rawLength) {
        ensure(Math.toIntExact(Zstd.compressBound(rawLength)));
        return ZstdContexts.compress(
                raw, rawLength, compressed, 0, compressed.length, compression.level());
    }

    private void ensure(int bytes) {
        if (compressed.length < bytes) {
            compressed = new byte[bytes];
        }
    }

    /// Idempotent.
    @Override
    public void close() {
        free(thorough);
        free(quick);
        Deflater held = deflater;
        if (held != null) {
            held.end();
            deflater = null;
        }
    }

    private static void free(@Nullable LZ4Compressor compressor) {
        if (compressor instanceof LZ4JNIFastResetCompressor held) {
            held.close();
        }
    }
}
