package io.helenus.sstable.block;

import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import io.helenus.sstable.codec.DictionaryContext;
import io.helenus.sstable.codec.ZstdCalls;
import io.helenus.sstable.codec.ZstdDictionary;
import io.helenus.sstable.codec.ZstdLibrary;
import io.helenus.sstable.columnar.ColumnDecoder;
import io.helenus.sstable.model.ByteWriter;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import net.jpountz.lz4.LZ4Exception;
import org.jspecify.annotations.Nullable;

/// Decodes the blocks that need working memory: Zstandard, with or without a dictionary, and columns. An instance is used by
/// one thread at a time. Instances are pooled, so their number depends on the CPUs and not on files, cursors or threads.
public final class PooledBlockDecoder {
    /// Slots are this far apart, to be in separate cache lines.
    private static final int SLOT_STRIDE = 16;

    private static final int SLOTS = 2 * Runtime.getRuntime().availableProcessors() + 2;
    private static final AtomicReferenceArray<@Nullable PooledBlockDecoder> POOL =
            new AtomicReferenceArray<>(SLOTS * SLOT_STRIDE);

    private final ColumnDecoder basicColumns = new ColumnDecoder(false);
    private final ColumnDecoder extendedColumns = new ColumnDecoder(true);
    private final BlockBuilder block = new BlockBuilder(1);

    private @Nullable ZstdDecompressCtx context;
    private @Nullable DictionaryContext dictionaryContext;

    private PooledBlockDecoder() {}

    private ZstdDecompressCtx context() {
        if (context == null) {
            ZstdLibrary.require();
            context = new ZstdDecompressCtx();
        }
        return context;
    }

    private DictionaryContext dictionaryContext() {
        if (dictionaryContext == null) {
            dictionaryContext = DictionaryContext.create();
        }
        return dictionaryContext;
    }

    /// @param dictionary null for a block of [BlockFormat#CODEC_ZSTD]
    /// @return the decoded length, or -1 if the payload is malformed or does not fit
    public static int decode(
            @Nullable ZstdDictionary dictionary,
            byte[] source,
            int at,
            int length,
            byte[] target,
            int targetAt,
            int rawLength) {
        int home = (int) (Thread.currentThread().threadId() % SLOTS);
        PooledBlockDecoder decoder = take(home);
        try {
            if (dictionary == null) {
                return ZstdCalls.decompress(
                        decoder.context(), source, at, length, target, targetAt, rawLength);
            } else if (source[at] == BlockFormat.ROW_LAYOUT) {
                return dictionary.decompress(
                        decoder.dictionaryContext(),
                        source,
                        at + 1,
                        length - 1,
                        target,
                        targetAt,
                        rawLength);
            }
            return copy(
                    decoder.joinColumns(dictionary, source, at, at + length),
                    target,
                    targetAt,
                    rawLength);
        } catch (ZstdException | IndexOutOfBoundsException e) {
            return -1;
        } finally {
            decoder.giveBack(home);
        }
    }

    /// The same for a block of [BlockFormat#CODEC_COLUMNS].
    public static int decodeColumns(
            byte[] source, int at, int length, byte[] target, int targetAt, int rawLength) {
        int home = (int) (Thread.currentThread().threadId() % SLOTS);
        PooledBlockDecoder decoder = take(home);
        try {
            return copy(
                    decoder.joinColumns(null, source, at, at + length),
                    target,
                    targetAt,
                    rawLength);
        } catch (ZstdException | LZ4Exception | IndexOutOfBoundsException e) {
            return -1;
        } finally {
            decoder.giveBack(home);
        }
    }

    private static int copy(@Nullable ByteWriter raw, byte[] target, int targetAt, int rawLength) {
        if (raw == null || raw.length() != rawLength) {
            return -1;
        }
        System.arraycopy(raw.array(), 0, target, targetAt, rawLength);
        return rawLength;
    }

    private @Nullable ByteWriter joinColumns(
            @Nullable ZstdDictionary dictionary, byte[] source, int start, int end) {
        ColumnDecoder columns = dictionary == null ? extendedColumns : basicColumns;
        int restartInterval = BlockFormat.varint(source, start);
        int at = start + BlockFormat.varintBytes(restartInterval);
        int textLength =
                Objects.checkIndex(BlockFormat.varint(source, at), ColumnDecoder.BYTES_MAX + 1);
        at += BlockFormat.varintBytes(textLength);
        int numbersLength =
                Objects.checkIndex(BlockFormat.varint(source, at), ColumnDecoder.BYTES_MAX + 1);
        at += BlockFormat.varintBytes(numbersLength);
        int frameAt = Objects.checkIndex(at + numbersLength, end + 1);
        byte[] text = columns.textBuffer(textLength);
        int got = 0;
        if (dictionary == null) {
            got =
                    decodeText(
                            source[Objects.checkIndex(frameAt, end)],
                            source,
                            frameAt + 1,
                            end - frameAt - 1,
                            text,
                            textLength);
        } else if (textLength > 0) {
            got =
                    dictionary.decompress(
                            dictionaryContext(),
                            source,
                            frameAt,
                            end - frameAt,
                            text,
                            0,
                            textLength);
        }
        if (got != textLength) {
            return null;
        }
        block.clear(restartInterval);
        return columns.decode(source, at, numbersLength, block) ? block.finish() : null;
    }

    private int decodeText(
            int codec, byte[] source, int at, int length, byte[] text, int textLength) {
        return switch (codec) {
            case BlockFormat.CODEC_NONE -> {
                System.arraycopy(source, at, text, 0, length);
                yield length;
            }
            case BlockFormat.CODEC_LZ4 ->
                    Compression.lz4Decompressor()
                            .decompress(source, at, length, text, 0, textLength);
            case BlockFormat.CODEC_ZSTD ->
                    ZstdCalls.decompress(context(), source, at, length, text, 0, textLength);
            default -> -1;
        };
    }

    private static PooledBlockDecoder take(int home) {
        for (int i = home; i < home + SLOTS; i++) {
            int slot = i % SLOTS * SLOT_STRIDE;
            PooledBlockDecoder idle = POOL.get(slot);
            if (idle != null && POOL.compareAndSet(slot, idle, null)) {
                return idle;
            }
        }
        return new PooledBlockDecoder();
    }

    private void giveBack(int home) {
        for (int i = home; i < home + SLOTS; i++) {
            if (POOL.compareAndSet(i % SLOTS * SLOT_STRIDE, null, this)) {
                return;
            }
        }
        if (context != null) {
            context.close();
        }
        if (dictionaryContext != null) {
            dictionaryContext.close();
        }
    }
}
