package io.helenus.tools.lib.cassandra;

import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.zip.CRC32;

/// The chunks of a compressed `Data.db`. Each ends with the CRC32 of its stored bytes. The offsets are read along with
/// the chunks, so memory does not depend on the size of the file.
final class CompressedChunks implements ChunkSource {
    /// More than any of the compressors makes of no bytes.
    private static final int EMPTY_CHUNK_BYTES_MAX = 16;

    private final ComponentFile file;
    private final ByteInput offsets;
    private final CompressionInfo info;
    private final Compressor.Decompressor decompressor;
    private final CRC32 crc = new CRC32();
    private final ByteWriter stored = new ByteWriter(0);
    private final byte[] raw;
    private int chunksLeft;
    private long rawLeft;

    private CompressedChunks(ComponentFile file, ByteInput offsets, CompressionInfo info)
            throws IOException {
        this.file = file;
        this.offsets = offsets;
        this.info = info;
        chunksLeft = info.chunkCount();
        rawLeft = info.dataLength();
        if (chunksLeft > 0 && offsets.readLong() != 0) {
            throw offsets.corrupt("the offset of the first chunk is not 0");
        }
        raw = new byte[(int) Math.min(info.chunkLength(), rawLeft)];
        decompressor = info.compressor().open(info.dictionary());
    }

    /// Takes over the file, unless this fails.
    static CompressedChunks open(ComponentFile file, Path infoFile, FormatVersion version)
            throws IOException {
        ByteInput in = ByteInput.open(infoFile);
        try {
            return new CompressedChunks(file, in, CompressionInfo.read(infoFile, in, version));
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    @Override
    public int next() throws IOException {
        if (chunksLeft <= 0) {
            if (file.remaining() > 0) {
                throw failure("CompressionInfo.db lists no chunk at byte %s", file.position());
            }
            file.verifyDigest();
            return -1;
        }
        long start = file.position();
        int length = readStored();
        int rawLength = (int) Math.min(raw.length, rawLeft);
        rawLeft -= rawLength;
        if (rawLength == 0 && length <= EMPTY_CHUNK_BYTES_MAX) {
            return 0; // a writer may end with an empty chunk
        }
        if (length >= info.maxCompressedLength() && length >= rawLength && rawLength > 0) {
            // The last chunk is padded to that length.
            System.arraycopy(stored.array(), 0, raw, 0, rawLength);
        } else if (rawLength == 0
                || decompressor.decompress(stored.array(), length, raw, rawLength) != rawLength) {
            throw failure(
                    "the chunk at byte %s does not decompress to the length that CompressionInfo.db states",
                    start);
        }
        return rawLength;
    }

    /// @return the length of the chunk without its checksum
    private int readStored() throws IOException {
        long start = file.position();
        chunksLeft--;
        long bytes = chunksLeft == 0 ? file.remaining() : offsets.readLong() - start;
        if (bytes > file.remaining() || chunksLeft == 0 && bytes < Integer.BYTES) {
            throw failure("the file is truncated in the chunk at byte %s", start);
        }
        if (bytes < Integer.BYTES || bytes > info.storedLengthMax()) {
            throw failure(
                    "the chunk at byte %s does not match the offsets in CompressionInfo.db", start);
        }
        int length = (int) bytes - Integer.BYTES;
        file.read(stored.setLength((int) bytes).array(), (int) bytes);
        crc.reset();
        crc.update(stored.array(), 0, length);
        if ((int) crc.getValue() != ByteWriter.getInt(stored.array(), length)) {
            throw failure(
                    "checksum mismatch in the chunk at byte %s: the file is corrupt or truncated",
                    start);
        }
        return length;
    }

    @SuppressWarnings("AnnotateFormatMethod") // the format has exactly this one argument
    private CassandraFileException failure(String format, long position) {
        return new CassandraFileException(file.path(), format.formatted(position));
    }

    @Override
    public byte[] array() {
        return raw;
    }

    @Override
    public void close() throws IOException {
        try (file;
                offsets) {
            decompressor.close();
        }
    }
}
