package io.helenus.sstable.block;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import io.helenus.sstable.codec.DictionaryCache;
import io.helenus.sstable.codec.ZstdCalls;
import io.helenus.sstable.codec.ZstdDictionary;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import net.jpountz.lz4.LZ4Compressor;
import org.jspecify.annotations.Nullable;

/// Compresses the data blocks of one file with a dictionary. It collects the file's first blocks as a sample, trains the
/// dictionary, and then encodes each block by rows or by columns, whichever was smaller when both were last tried. Holds
/// native memory until it is closed. Not thread-safe.
public final class DictionaryEncoder implements AutoCloseable {
    /// Both layouts are tried for one block in so many.
    private static final int PROBE_PERIOD = 32;

    /// Estimates the stored size of the sample.
    private static final int TYPICAL_RATIO = 4;

    /// An optional dictionary has to save this share of the bytes that LZ4 takes, because it is slower to read and write.
    private static final double SAVING_MIN = 0.2;

    /// No dictionary is trained unless LZ4, or Zstandard alone, saves this share of the raw bytes.
    private static final double REDUNDANCY_MIN = 0.2;

    /// Optional columns have to save one byte in so many, because they take half as long again to decode.
    private static final int COLUMN_SAVING_DIVISOR = 16;

    /// A block's trailer and index entry.
    private static final int BLOCK_OVERHEAD_BYTES = 24;

    /// With an optional dictionary, larger blocks keep LZ4. Zstandard would hold up an event loop for milliseconds.
    private static final int OPTIONAL_BLOCK_BYTES_MAX = 128 << 10;

    /// A trial takes one in so many stretches of the sample.
    private static final int TRIAL_PERIOD = 8;

    private final Compression compression;
    private final DictionaryOptions options;
    private final ColumnCompressor columns;
    private final ByteWriter byRows = new ByteWriter();
    private final ArrayDeque<byte[]> sample = new ArrayDeque<>();
    private final ZstdCompressCtx context = new ZstdCompressCtx();
    private long sampleBytes;
    private long blocks;

    /// Bytes that columns have saved over rows in recent probes.
    private long columnGain;

    public DictionaryEncoder(Compression compression, int restartInterval) {
        this.compression = compression;
        options = Objects.requireNonNull(compression.dictionary());
        columns = new ColumnCompressor(restartInterval, false);
        context.setLevel(options.level()).setMagicless(true).setDictID(false).setContentSize(false);
    }

    /// The size at which the blocks of this encoder end.
    public int blockBytes(int configured) {
        return options.isOptional() ? options.blockBytes() : configured;
    }

    /// Whether a block of this size is for [#encode], and not for the writer's other codec.
    public boolean takes(int length) {
        return !options.isOptional() || length <= OPTIONAL_BLOCK_BYTES_MAX;
    }

    public boolean canSample(long bytes) {
        return sampleBytes + bytes <= options.trainer().sampleBytesMax();
    }

    public void addSample(ByteWriter raw) {
        sample.add(raw.toArray());
        sampleBytes += raw.length();
    }

    public long estimatedSampleBytes() {
        return sampleBytes / TYPICAL_RATIO;
    }

    /// Trains the dictionary on the sample.
    ///
    /// @param configuredBlockBytes the size of the blocks that LZ4 would get
    /// @return null if the dictionary is optional and saves too little
    public @Nullable ZstdDictionary train(boolean isWholeFile, int configuredBlockBytes) {
        if (!options.isOptional()) {
            return load(isWholeFile);
        }
        List<byte[]> tried = new ArrayList<>();
        long lz4Bytes = tryLz4(configuredBlockBytes, tried);
        long rawBytes = tried.stream().mapToLong(raw -> raw.length).sum();
        double redundantBelow = (1 - REDUNDANCY_MIN) * rawBytes;
        if (lz4Bytes >= redundantBelow && encodedBytes(tried) >= redundantBelow) {
            return null;
        }
        ZstdDictionary dictionary = load(isWholeFile);
        long copies = isWholeFile ? 2L * dictionary.stored().length * rawBytes / sampleBytes : 0;
        return encodedBytes(tried) + copies < (1 - SAVING_MIN) * lz4Bytes ? dictionary : null;
    }

    /// Compresses stretches of the sample that are as long as a block of LZ4.
    ///
    /// @param tried gets their blocks
    /// @return their compressed size
    private long tryLz4(int blockBytes, List<byte[]> tried) {
        LZ4Compressor lz4 = Compression.lz4Compressor();
        ByteWriter stretch = new ByteWriter();
        long bytes = 0;
        int stretches = 0;
        int stretchBytes = 0;
        int left = sample.size();
        for (byte[] raw : sample) {
            if (stretches % TRIAL_PERIOD == 0) {
                tried.add(raw);
                stretch.writeBytes(raw);
            }
            stretchBytes += raw.length;
            if (--left == 0 || stretchBytes + raw.length / 2 > blockBytes) {
                if (stretch.length() > 0) {
                    bytes += lz4.compress(stretch.array(), 0, stretch.length()).length;
                }
                stretch.clear();
                stretchBytes = 0;
                stretches++;
            }
        }
        return bytes;
    }

    private long encodedBytes(List<byte[]> rawBlocks) {
        long bytes = 0;
        for (byte[] raw : rawBlocks) {
            ByteWriter payload = takes(raw.length) ? encode(raw, raw.length) : null;
            bytes += BLOCK_OVERHEAD_BYTES + (payload == null ? raw.length : payload.length());
        }
        return bytes;
    }

    /// Trains on the bytes that will be compressed in the better layout, and uses the result from now on.
    private ZstdDictionary load(boolean isWholeFile) {
        int index = 0;
        for (byte[] raw : sample) {
            if (index++ % PROBE_PERIOD == 0) {
                var _ = encodeBothWays(raw, raw.length);
            }
        }
        List<byte[]> inputs = new ArrayList<>();
        for (byte[] raw : sample) {
            inputs.add(
                    columnGain > 0 && columns.split(raw, raw.length) != null
                            ? columns.text().toArray()
                            : raw);
        }
        byte[] content = options.trainer().dictionaryFor(inputs, isWholeFile);
        context.loadDict(content);
        return ZstdDictionary.of(content, DictionaryCache.SHARED);
    }

    /// Removes and returns the first block of the sample; null if none is left.
    public byte @Nullable [] takeSampled() {
        return sample.poll();
    }

    /// @return the payload, valid until the next call; null if too little is saved
    public @Nullable ByteWriter encode(byte[] raw, int length) {
        ByteWriter payload;
        if (blocks++ % PROBE_PERIOD == 0) {
            payload = encodeBothWays(raw, length);
        } else {
            ByteWriter byColumns = columnGain > 0 ? encodeColumns(raw, length) : null;
            payload = byColumns == null ? encodeRows(raw, length) : byColumns;
        }
        return payload.length() <= compression.lengthMax(length) ? payload : null;
    }

    private ByteWriter encodeBothWays(byte[] raw, int length) {
        int rowBytes = encodeRows(raw, length).length();
        ByteWriter byColumns = encodeColumns(raw, length);
        if (byColumns == null) {
            return byRows;
        }
        int margin = options.isOptional() ? rowBytes / COLUMN_SAVING_DIVISOR : 0;
        int gain = rowBytes - byColumns.length() - margin;
        columnGain = columnGain / 2 + gain;
        return gain > 0 ? byColumns : byRows;
    }

    private ByteWriter encodeRows(byte[] raw, int length) {
        compress(raw, length, byRows.clear().writeByte(BlockFormat.ROW_LAYOUT));
        return byRows;
    }

    private @Nullable ByteWriter encodeColumns(byte[] raw, int length) {
        ByteWriter payload = columns.encodeNumbers(raw, length);
        if (payload != null && columns.text().length() > 0) {
            compress(columns.text().array(), columns.text().length(), payload);
        }
        return payload;
    }

    private void compress(byte[] from, int length, ByteWriter to) {
        int bound = Math.toIntExact(Zstd.compressBound(length));
        to.ensure(bound);
        to.setLength(
                to.length()
                        + ZstdCalls.compress(
                                context,
                                options.level(),
                                from,
                                length,
                                to.array(),
                                to.length(),
                                bound));
    }

    /// Idempotent.
    @Override
    public void close() {
        sample.clear();
        context.close();
    }
}
