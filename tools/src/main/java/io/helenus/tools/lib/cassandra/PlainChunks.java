package io.helenus.tools.lib.cassandra;

import java.io.IOException;
import java.nio.file.Path;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/// The chunks of an uncompressed file, verified against `CRC.db` if there is one.
final class PlainChunks implements ChunkSource {
    private static final int CHUNK_BYTES = 64 << 10;

    private final ComponentFile file;
    private final @Nullable ByteInput checksums;
    private final CRC32 crc = new CRC32();
    private final byte[] chunk;

    private PlainChunks(ComponentFile file, @Nullable ByteInput checksums, int chunkBytes) {
        this.file = file;
        this.checksums = checksums;
        chunk = new byte[(int) Math.min(chunkBytes, file.remaining())];
    }

    /// Without checksums. Takes over the file.
    PlainChunks(ComponentFile file) {
        this(file, null, CHUNK_BYTES);
    }

    /// Takes over the file, unless this fails.
    static PlainChunks verified(ComponentFile file, Path crcFile) throws IOException {
        ByteInput checksums = ByteInput.open(crcFile);
        try {
            return new PlainChunks(
                    file, checksums, CompressionInfo.chunkLength(crcFile, checksums.readInt()));
        } catch (IOException e) {
            checksums.close();
            throw e;
        }
    }

    @Override
    public int next() throws IOException {
        if (file.remaining() == 0) {
            verifyEnd();
            return -1;
        }
        long start = file.position();
        int length = (int) Math.min(chunk.length, file.remaining());
        file.read(chunk, length);
        if (checksums != null) {
            crc.reset();
            crc.update(chunk, 0, length);
            if ((int) crc.getValue() != checksums.readInt()) {
                throw new CassandraFileException(
                        file.path(),
                        "checksum mismatch in the chunk at byte %s: the file is corrupt or truncated"
                                .formatted(start));
            }
        }
        return length;
    }

    private void verifyEnd() throws IOException {
        // A writer may end with an empty chunk, whose CRC32 is 0.
        while (checksums != null && !checksums.isAtEnd()) {
            if (checksums.readInt() != 0) {
                throw new CassandraFileException(
                        file.path(),
                        "the file is truncated at byte %s: CRC.db lists more chunks"
                                .formatted(file.position()));
            }
        }
        file.verifyDigest();
    }

    @Override
    public byte[] array() {
        return chunk;
    }

    @Override
    public void close() throws IOException {
        try (file) {
            if (checksums != null) {
                checksums.close();
            }
        }
    }
}
