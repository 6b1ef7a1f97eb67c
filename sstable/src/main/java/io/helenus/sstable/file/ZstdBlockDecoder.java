package io.helenus.sstable.file;

import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import io.helenus.sstable.codec.DictionaryContext;
import io.helenus.sstable.codec.ZstdDictionary;
import io.helenus.sstable.codec.ZstdLibrary;
import io.helenus.sstable.columnar.ColumnDecoder;
import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Decodes Zstandard blocks, with or without a dictionary. An instance owns native contexts and is used by one thread at a
/// time. Instances are pooled, so their number depends on the CPUs and not on files, cursors or threads.
final class ZstdBlockDecoder {
    /// Slots are this far apart, to be in separate cache lines.
    private static final int SLOT_STRIDE = 16;

    private static final int SLOTS = 2 * Runtime.getRuntime().availableProcessors() + 2;
    private static final AtomicReferenceArray<@Nullable ZstdBlockDecoder> POOL =
            new AtomicReferenceArray<>(SLOTS * SLOT_STRIDE);

    private final ZstdDecompressCtx context = new ZstdDecompressCtx();
    private final ColumnDecoder columns = new ColumnDecoder();
    private final BlockBuilder block = new BlockBuilder(1);

    private @Nullable DictionaryContext dictionaryContext;

    private ZstdBlockDecoder() {}

    private DictionaryContext dictionaryContext() {
        if (dictionaryContext == null) {
            dictionaryContext = new DictionaryContext();
        }
        return dictionaryContext;
    }

    /// @param dictionary null for a block of [SSTableFormat#CODEC_ZSTD]
    /// @return the decoded length, or -1 if the payload is malformed or does not fit
    static int decode(
            @Nullable ZstdDictionary dictionary,
            byte[] source,
            int at,
            int length,
            byte[] target,
            int targetAt,
            int rawLength) {
        int home = (int) (Thread.currentThread().threadId() % SLOTS);
        ZstdBlockDecoder decoder = take(home);
        try {
            if (dictionary == null) {
                return decoder.context.decompressByteArray(
                        target, targetAt, rawLength, source, at, length);
            } else if (source[at] == SSTableFormat.ROW_LAYOUT) {
                return dictionary.decompress(
                        decoder.dictionaryContext(),
                        source,
                        at + 1,
                        length - 1,
                        target,
                        targetAt,
                        rawLength);
            }
            ByteWriter raw = decoder.decodeColumns(dictionary, source, at, at + length);
            if (raw == null || raw.length() != rawLength) {
                return -1;
            }
            System.arraycopy(raw.array(), 0, target, targetAt, rawLength);
            return rawLength;
        } catch (ZstdException | IndexOutOfBoundsException e) {
            return -1;
        } finally {
            decoder.giveBack(home);
        }
    }

    private @Nullable ByteWriter decodeColumns(
            ZstdDictionary dictionary, byte[] source, int start, int end) {
        int restartInterval = SSTableFormat.varint(source, start);
        int at = start + SSTableFormat.varintBytes(restartInterval);
        int textLength =
                Objects.checkIndex(SSTableFormat.varint(source, at), ColumnDecoder.BYTES_MAX + 1);
        at += SSTableFormat.varintBytes(textLength);
        int numbersLength =
                Objects.checkIndex(SSTableFormat.varint(source, at), ColumnDecoder.BYTES_MAX + 1);
        at += SSTableFormat.varintBytes(numbersLength);
        int frameAt = Objects.checkIndex(at + numbersLength, end + 1);
        byte[] text = columns.textBuffer(textLength);
        if (textLength > 0
                && dictionary.decompress(
                                dictionaryContext(),
                                source,
                                frameAt,
                                end - frameAt,
                                text,
                                0,
                                textLength)
                        != textLength) {
            return null;
        }
        block.clear(restartInterval);
        return columns.decode(source, at, numbersLength, block) ? block.finish() : null;
    }

    private static ZstdBlockDecoder take(int home) {
        for (int i = home; i < home + SLOTS; i++) {
            int slot = i % SLOTS * SLOT_STRIDE;
            ZstdBlockDecoder idle = POOL.get(slot);
            if (idle != null && POOL.compareAndSet(slot, idle, null)) {
                return idle;
            }
        }
        try {
            ZstdLibrary.load();
        } catch (IOException e) {
            // Not an I/O error of the file, which must not be marked as damaged.
            throw new IllegalStateException(e.getMessage(), e);
        }
        return new ZstdBlockDecoder();
    }

    private void giveBack(int home) {
        for (int i = home; i < home + SLOTS; i++) {
            if (POOL.compareAndSet(i % SLOTS * SLOT_STRIDE, null, this)) {
                return;
            }
        }
        context.close();
        if (dictionaryContext != null) {
            dictionaryContext.close();
        }
    }
}
