package io.helenus.engine.backup.cold.files;

import io.helenus.sstable.file.BlockFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Reads a range of a file into memory.
final class FileBytes {
    private FileBytes() {}

    /// @return shorter than `length` only at the end of the file
    static byte[] read(BlockFile file, long offset, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining() && file.read(bytes, offset + bytes.position()) >= 0) {
            // read on
        }
        return bytes.hasRemaining()
                ? Arrays.copyOf(bytes.array(), bytes.position())
                : bytes.array();
    }
}
