package io.helenus.commitlog.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/// The file system operations that the log needs, as an interface so that tests can discard unsynced data. Segments of
/// the two mapped kinds are also mapped by their path, in the default file system.
public interface LogFiles {
    /// Opens for reading and writing, and makes the file if it is not there.
    LogFile openForWrite(Path path) throws IOException;

    /// Opens an existing file as [LogFile#isDirect] where the file system supports that, and else as [#openForWrite] does.
    default LogFile openForDirectWrite(Path path) throws IOException {
        return openForWrite(path);
    }

    LogFile openForRead(Path path) throws IOException;

    default long size(Path path) throws IOException {
        try (LogFile file = openForRead(path)) {
            return file.size();
        }
    }

    /// The first bytes of a file, or as many as it has.
    default ByteBuffer readStart(Path path, int bytes) throws IOException {
        ByteBuffer start = ByteBuffer.allocate(bytes);
        try (LogFile file = openForRead(path)) {
            int count = 0;
            while (start.hasRemaining() && count >= 0) {
                count = file.read(start, start.position());
            }
        }
        return start.flip();
    }

    /// Files of a directory, sorted by name.
    List<Path> list(Path directory) throws IOException;

    /// Makes a directory and those above it where they are missing.
    void createDirectories(Path directory) throws IOException;

    /// Renames within one directory, atomically, replacing the target.
    void move(Path from, Path to) throws IOException;

    void delete(Path path) throws IOException;

    /// Makes the names in a directory durable.
    void forceDirectory(Path directory) throws IOException;

    /// The keys with which segments in this file system are encrypted.
    default SegmentKeys keys() {
        return SegmentKeys.NONE;
    }
}
