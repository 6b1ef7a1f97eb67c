package io.helenus.commitlog.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// Makes the names in a directory durable. Java cannot open a directory on Windows, where this is left to the file
/// system's journal. Thread-safe.
public final class DirectorySync {
    private DirectorySync() {}

    public static void sync(Path directory) throws IOException {
        if (!directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
