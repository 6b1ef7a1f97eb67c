package io.helenus.tools.lib.cassandra;

import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/// `CompressionInfo.db` without the chunk offsets. A string is a u16 length and its bytes.
///
/// | field                 | type                  | meaning                                                |
/// |-----------------------|-----------------------|--------------------------------------------------------|
/// | compressor            | string                | a class name                                           |
/// | options               | i32 n, 2n strings     | ScyllaDB stores the parts of a dictionary here         |
/// | chunk length          | i32                   | before compression                                     |
/// | max compressed length | i32, from version `na`| a chunk of at least this length is stored uncompressed |
/// | data length           | i64                   | before compression                                     |
/// | offsets               | i32 n, n i64          | of the chunks in `Data.db`                             |
/// | dictionary, optional  | u8, i64, i32 n, bytes | Cassandra 6: kind, id, length, content; then a CRC32C  |
///
/// @param dictionary empty if there is none
record CompressionInfo(
        Compressor compressor,
        ByteWriter dictionary,
        int chunkLength,
        int maxCompressedLength,
        long dataLength,
        int chunkCount) {
    private static final int CHUNK_BYTES_MAX = 16 << 20;
    private static final String DICTIONARY_OPTION = ".dictionary.";

    /// Leaves the input at the first offset.
    static CompressionInfo read(Path file, ByteInput in, FormatVersion version) throws IOException {
        String className = in.readText(in.readUnsignedShort());
        Compressor compressor = Compressor.named(file, className);
        SortedMap<String, byte[]> parts = new TreeMap<>(); // their numbers are padded with zeros
        for (int options = in.readInt(); options > 0; options--) {
            String name = in.readText(in.readUnsignedShort());
            byte[] value = in.readBytes(in.readUnsignedShort());
            if (name.startsWith(DICTIONARY_OPTION)) {
                parts.put(name, value);
            }
        }
        ByteWriter dictionary = new ByteWriter(0);
        parts.values().forEach(dictionary::writeBytes);
        int chunkLength = chunkLength(file, in.readInt());
        int maxCompressed = version.hasMaxCompressedLength() ? in.readInt() : Integer.MAX_VALUE;
        long dataLength = in.readLong();
        int chunkCount = in.readInt();
        if (dataLength < 0 || dataLength > (long) chunkCount * chunkLength) {
            throw new CassandraFileException(
                    file,
                    "the file is corrupt: %s chunks of %s bytes cannot hold %s bytes"
                            .formatted(chunkCount, chunkLength, dataLength));
        }
        if (className.endsWith("ZstdDictionaryCompressor")) {
            dictionary.writeBytes(
                    trailingDictionary(file, Math.toIntExact(in.position()), chunkCount));
        }
        return new CompressionInfo(
                compressor, dictionary, chunkLength, maxCompressed, dataLength, chunkCount);
    }

    /// Empty if the file was written before a dictionary was trained. The checksum covers the id in little-endian order.
    private static byte[] trailingDictionary(Path file, int headerBytes, int chunkCount)
            throws IOException {
        try (ByteInput in = ByteInput.open(file)) {
            int _ = in.take(headerBytes);
            for (int i = 0; i < chunkCount; i++) {
                long _ = in.readLong();
            }
            if (in.isAtEnd()) {
                return new byte[0];
            }
            CRC32C crc = new CRC32C();
            crc.update(
                    new ByteWriter()
                            .writeByte(in.readUnsignedByte())
                            .writeLong(Long.reverseBytes(in.readLong()))
                            .toArray());
            int length = in.readInt();
            if (length < 0 || length > CHUNK_BYTES_MAX) {
                throw in.corrupt(
                        "the dictionary has %s bytes, the limit is %s"
                                .formatted(length, CHUNK_BYTES_MAX));
            }
            byte[] dictionary = in.readBytes(length);
            crc.update(dictionary);
            if ((int) crc.getValue() != in.readInt()) {
                throw in.corrupt("checksum mismatch in the dictionary");
            }
            return dictionary;
        }
    }

    /// Validates a chunk length that `file` states.
    static int chunkLength(Path file, int bytes) throws CassandraFileException {
        if (bytes < 1 || bytes > CHUNK_BYTES_MAX) {
            throw new CassandraFileException(
                    file,
                    "the chunk length is %s bytes, must be from 1 to %s"
                            .formatted(bytes, CHUNK_BYTES_MAX));
        }
        return bytes;
    }

    /// More than any of the compressors makes of a chunk.
    int storedLengthMax() {
        return chunkLength + chunkLength / 2 + 1024;
    }
}
