package io.helenus.sstable.file;

import io.helenus.sstable.block.BlockCompressor;
import io.helenus.sstable.block.BlockFormat;
import io.helenus.sstable.block.Compression;
import io.helenus.sstable.block.DictionaryEncoder;
import io.helenus.sstable.block.RawBlock;
import io.helenus.sstable.codec.Checksums;
import io.helenus.sstable.codec.ZstdDictionary;
import io.helenus.sstable.columnar.BlockLayout;
import io.helenus.sstable.columnar.LayoutChooser;
import io.helenus.sstable.file.SSTableVersion.Feature;
import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Compresses, checksums and writes blocks sequentially, through one buffer, with the header before the first one.
/// Does not own the file. Not thread-safe.
final class BlockOutput implements AutoCloseable {
    /// Uncompressed bytes between two yields: up to a millisecond of a flush or compaction.
    private static final int YIELD_BYTES = 128 << 10;

    /// A block that shrinks so much in columns is not tried with LZ4.
    private static final int OBVIOUS_RATIO = 12;

    private final Compression compression;
    private final BlockCompressor compressor;
    private final OutputBuffer buffer;
    private final CRC32C blockCrc = new CRC32C();
    private final ByteWriter trailer = new ByteWriter();

    private @Nullable ZstdDictionary dictionary;
    private final LayoutChooser chooser;
    private BlockLayout importedLayout = BlockLayout.ROWS;
    private long position;
    private int lastLength;
    private int bytesSinceYield;

    BlockOutput(BlockFile file, Compression compression) {
        this(file, compression, 0);
    }

    /// @param position where the next byte is thought to be in the file
    BlockOutput(BlockFile file, Compression compression, long position) {
        this.position = position;
        buffer = new OutputBuffer(file);
        this.compression = compression;
        compressor = new BlockCompressor(compression);
        chooser = new LayoutChooser(compression.layout());
        file.writeBehind();
    }

    /// What a file of this version begins with.
    static ByteWriter header(int version) {
        ByteWriter header = new ByteWriter(SSTableFormat.HEADER_BYTES);
        header.writeLong(SSTableFormat.MAGIC).writeInt(version);
        return header.writeInt(Checksums.crc32c(header.array(), 0, header.length()));
    }

    /// Gives the file a dictionary, before its first block. This object closes it.
    void useDictionary(ZstdDictionary given) {
        dictionary = given;
    }

    /// Whether the file has a dictionary that is not empty.
    boolean usesDictionary() {
        return dictionary != null && dictionary.length() > 0;
    }

    /// Sets the layout of a file whose blocks are imported, before the first one.
    void useLayout(BlockLayout layout) {
        importedLayout = layout;
    }

    /// The size at which the next data block ends.
    int blockBytes(int configured) {
        return chooser.blockBytes(configured);
    }

    /// Completes the statistics, after the last data block.
    byte[] withLayout(ByteWriter statistics) {
        if (version().has(Feature.BLOCK_LAYOUT)) {
            statistics.writeByte(
                    (importedLayout == BlockLayout.ROWS ? chooser.result() : importedLayout)
                            .code());
        }
        return statistics.toArray();
    }

    private SSTableVersion version() {
        Set<Feature> features = EnumSet.of(Feature.COUNTERS);
        if (dictionary != null) {
            features.add(Feature.DICTIONARY);
        } else if (importedLayout != BlockLayout.ROWS || compression.layout() != BlockLayout.ROWS) {
            features.add(Feature.BLOCK_LAYOUT);
        }
        return SSTableVersion.oldestWith(features);
    }

    private void writeDictionary() throws IOException {
        if (dictionary != null) {
            byte[] stored = dictionary.stored();
            long _ =
                    write(
                            stored,
                            stored.length,
                            dictionary.length(),
                            BlockFormat.CODEC_DICTIONARY_BLOCK);
        }
    }

    /// Writes what follows the index pages.
    ///
    /// @return where the statistics are
    long writeEnd(ByteWriter root, byte[] schemaHeader, byte[] statistics) throws IOException {
        ByteWriter footer = new ByteWriter(SSTableFormat.FOOTER_BYTES);
        footer.writeLong(writeCompressed(root)).writeInt(lastLength);
        footer.writeLong(writeRaw(schemaHeader, schemaHeader.length)).writeInt(lastLength);
        long statisticsOffset = writeRaw(statistics, statistics.length);
        footer.writeLong(statisticsOffset).writeInt(lastLength);
        writeDictionary();
        footer.writeLong(position + SSTableFormat.FOOTER_BYTES);
        footer.writeInt(SSTableFormat.FOOTER_BYTES);
        footer.writeInt(0).writeInt(version().number()).writeLong(SSTableFormat.MAGIC);
        footer.setInt(SSTableFormat.FOOTER_CRC_AT, SSTableFormat.footerCrc(footer.array()));
        writeBytes(footer.array(), footer.length());
        flush();
        return statisticsOffset;
    }

    /// Writes a data block.
    ///
    /// @param encoder null if the file has no dictionary
    /// @return its offset
    long writeData(RawBlock block, @Nullable DictionaryEncoder encoder) throws IOException {
        int length = block.length();
        ByteWriter columns = chooser.triesNextBlock() ? tryColumns(block.join(), length) : null;
        if (columns != null) {
            return write(columns.array(), columns.length(), length, BlockFormat.CODEC_COLUMNS);
        }
        if (compressor.skips(block)) {
            long offset = beginBlock();
            writePayload(block.array(), 0, block.gapAt());
            writePayload(block.value(), block.valueOffset(), block.valueLength());
            writePayload(block.array(), block.gapEnd(), length - block.gapEnd());
            return endBlock(offset, length, BlockFormat.CODEC_NONE);
        }
        byte[] raw = block.join();
        if (encoder == null || !encoder.takes(length)) {
            return writeCompressed(raw, length);
        }
        ByteWriter payload = encoder.encode(raw, length);
        if (payload == null) {
            compressor.expectRandomBlocks();
        }
        return payload == null
                ? writeRaw(raw, length)
                : write(
                        payload.array(),
                        payload.length(),
                        length,
                        BlockFormat.CODEC_ZSTD_DICTIONARY);
    }

    /// @return null if the block is to be stored as rows
    private @Nullable ByteWriter tryColumns(byte[] raw, int length) {
        ByteWriter columns = compression.columns().compress(raw, length);
        int columnBytes =
                columns == null || columns.length() > compression.lengthMax(length)
                        ? length
                        : columns.length();
        boolean isObvious = columnBytes == length || columnBytes < length / OBVIOUS_RATIO;
        int rowBytes = isObvious ? -1 : compressor.compress(raw, length);
        return chooser.prefersColumns(rowBytes < 0 ? length : rowBytes, columnBytes)
                ? columns
                : null;
    }

    void releaseBuffers() {
        compressor.releaseBuffer();
    }

    /// Where the next byte goes: the file's length so far.
    long position() {
        return position;
    }

    /// Length in the file of the block written last.
    int lastLength() {
        return lastLength;
    }

    /// Checksum of the file's bytes, once all are written and flushed.
    int fileChecksum() {
        return buffer.checksum();
    }

    /// Writes a block, compressed if that saves enough.
    ///
    /// @return its offset
    long writeCompressed(ByteWriter raw) throws IOException {
        return writeCompressed(raw.array(), raw.length());
    }

    private long writeCompressed(byte[] raw, int length) throws IOException {
        if (compression.codec() == BlockFormat.CODEC_NONE) {
            return writeRaw(raw, length);
        }
        int size = compressor.compress(raw, length);
        return size < 0
                ? writeRaw(raw, length)
                : write(compressor.array(), size, length, compression.codec());
    }

    /// Writes a block as it is.
    ///
    /// @return its offset
    long writeRaw(byte[] raw, int length) throws IOException {
        return write(raw, length, length, BlockFormat.CODEC_NONE);
    }

    private long write(byte[] payload, int length, int rawLength, int codec) throws IOException {
        return write(payload, 0, length, rawLength, codec);
    }

    /// Writes a block that is encoded already.
    ///
    /// @return its offset
    long write(byte[] payload, int from, int length, int rawLength, int codec) throws IOException {
        long offset = beginBlock();
        writePayload(payload, from, length);
        return endBlock(offset, rawLength, codec);
    }

    private long beginBlock() throws IOException {
        if (position == 0) {
            writeBytes(header(version().number()).array(), SSTableFormat.HEADER_BYTES);
            writeDictionary();
        }
        blockCrc.reset();
        return position;
    }

    private void writePayload(byte[] bytes, int from, int length) throws IOException {
        blockCrc.update(bytes, from, length);
        writeBytes(bytes, from, length);
    }

    private long endBlock(long offset, int rawLength, int codec) throws IOException {
        trailer.clear().writeInt(rawLength).writeByte(codec);
        // The offset is part of the checksum only: a block in the wrong place does not pass.
        trailer.writeLong(offset);
        blockCrc.update(trailer.array(), 0, trailer.length());
        trailer.setLength(Integer.BYTES + 1).writeInt((int) blockCrc.getValue());
        writeBytes(trailer.array(), trailer.length());
        lastLength = (int) (position - offset);
        yieldIfDue(rawLength);
        return offset;
    }

    /// Linux may let a busy thread run until the next timer tick, typically 4 ms, while an event loop waits for the same
    /// CPU. Each yield forfeits the rest of a time slice, so more frequent ones would starve flushes on a saturated node.
    @SuppressWarnings("ThreadPriorityCheck") // affects latency only
    private void yieldIfDue(int rawLength) {
        bytesSinceYield += rawLength;
        if (bytesSinceYield >= YIELD_BYTES) {
            bytesSinceYield = 0;
            Thread.yield();
        }
    }

    /// Writes bytes that are no block: header and footer.
    private void writeBytes(byte[] bytes, int length) throws IOException {
        writeBytes(bytes, 0, length);
    }

    private void writeBytes(byte[] bytes, int from, int length) throws IOException {
        buffer.write(bytes, from, length);
        position += length;
    }

    void flush() throws IOException {
        buffer.flush();
    }

    void bypassPageCacheForLargeBlocks() {
        buffer.bypassPageCacheForLargeBlocks();
    }

    @Override
    public void close() {
        buffer.close();
        compressor.close();
        if (dictionary != null) {
            dictionary.close();
        }
    }
}
