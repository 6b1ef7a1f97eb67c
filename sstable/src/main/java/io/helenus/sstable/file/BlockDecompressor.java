package io.helenus.sstable.file;

import io.helenus.sstable.codec.Snappy;
import io.helenus.sstable.codec.ZstdDictionary;
import io.helenus.sstable.columnar.ColumnDecoder;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4SafeDecompressor;

/// Decompresses the payload of a block with the codec that its trailer names. Stateless.
final class BlockDecompressor {
    private BlockDecompressor() {}

    /// Loads LZ4 when the first block needs it.
    private static final class Lz4 {
        static final LZ4SafeDecompressor INSTANCE = Compression.lz4Decompressor();
    }

    /// The most that a payload can decode to.
    static long rawLengthMax(int codec, int payload) {
        long lengthMax =
                switch (codec) {
                    case SSTableFormat.CODEC_LZ4 -> (long) payload * SSTableFormat.LZ4_RATIO_MAX;
                    case SSTableFormat.CODEC_ZSTD, SSTableFormat.CODEC_ZSTD_DICTIONARY ->
                            SSTableFormat.BLOCK_BYTES_MAX;
                    case SSTableFormat.CODEC_SNAPPY -> (long) payload * Snappy.RATIO_MAX;
                    case SSTableFormat.CODEC_DEFLATE ->
                            (long) payload * SSTableFormat.DEFLATE_RATIO_MAX;
                    case SSTableFormat.CODEC_COLUMNS -> ColumnDecoder.BYTES_MAX;
                    default -> payload;
                };
        return Math.min(lengthMax, SSTableFormat.BLOCK_BYTES_MAX);
    }

    /// Fills exactly `rawLength` bytes of `target`, and writes nothing outside them.
    ///
    /// @param offset of the block in the reader's file
    /// @throws CorruptSSTableException if the payload does not decode to that length
    static void decompress(
            SSTableReader reader,
            long offset,
            int codec,
            byte[] source,
            int sourceAt,
            int length,
            byte[] target,
            int targetAt,
            int rawLength) {
        int got;
        switch (codec) {
            case SSTableFormat.CODEC_NONE -> {
                if (rawLength != length) {
                    throw new CorruptSSTableException(
                            reader.path(), offset, "length", length, rawLength);
                }
                System.arraycopy(source, sourceAt, target, targetAt, length);
                return;
            }
            case SSTableFormat.CODEC_LZ4 -> {
                try {
                    got =
                            Lz4.INSTANCE.decompress(
                                    source, sourceAt, length, target, targetAt, rawLength);
                } catch (LZ4Exception e) {
                    CorruptSSTableException corrupt =
                            new CorruptSSTableException(reader.path(), offset, "LZ4 data");
                    corrupt.initCause(e);
                    throw corrupt;
                }
            }
            case SSTableFormat.CODEC_ZSTD,
                    SSTableFormat.CODEC_COLUMNS,
                    SSTableFormat.CODEC_SNAPPY,
                    SSTableFormat.CODEC_DEFLATE ->
                    got =
                            Compression.decompress(
                                    codec, source, sourceAt, length, target, targetAt, rawLength);
            case SSTableFormat.CODEC_ZSTD_DICTIONARY -> {
                ZstdDictionary dictionary = reader.dictionary();
                if (dictionary == null) {
                    throw new CorruptSSTableException(
                            reader.path(), offset, "the compression dictionary is missing");
                }
                got =
                        PooledBlockDecoder.decode(
                                dictionary, source, sourceAt, length, target, targetAt, rawLength);
            }
            default ->
                    throw new CorruptSSTableException(
                            reader.path(), offset, "codec %s is unknown".formatted(codec));
        }
        if (got != rawLength) {
            throw new CorruptSSTableException(
                    reader.path(), offset, "decompressed length", got, rawLength);
        }
    }
}
