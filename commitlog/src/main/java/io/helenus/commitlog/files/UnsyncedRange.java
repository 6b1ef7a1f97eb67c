package io.helenus.commitlog.files;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/// Bytes that an earlier process has written to a file, and that may exist only in the page cache.
public record UnsyncedRange(Path path, long fromByte, long toByte) {
    private static final int CHUNK_BYTES = 256 << 10;

    /// Writes the bytes again before it syncs them. After a failed fsync, Linux keeps the pages but marks them clean, so
    /// another fsync alone would succeed without writing them.
    public void makeDurable(LogFiles files) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, toByte - fromByte));
        try (LogFile file = files.openForWrite(path)) {
            long at = fromByte;
            while (at < toByte) {
                int read =
                        file.read(
                                chunk.clear().limit((int) Math.min(CHUNK_BYTES, toByte - at)), at);
                if (read < 0) {
                    throw new EOFException(path + " has been truncated while it was read");
                }
                try {
                    file.write(chunk.flip(), at);
                } catch (IOException _) {
                    // An overwrite needs space on a copy-on-write volume, and a node has to start
                    // on a full one.
                    break;
                }
                at += read;
            }
            file.force();
        }
    }
}
