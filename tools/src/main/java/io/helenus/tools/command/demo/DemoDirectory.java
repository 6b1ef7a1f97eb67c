package io.helenus.tools.command.demo;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;

/// A temporary directory that is deleted however this process ends.
///
/// A shutdown hook would miss SIGKILL and crashes. Instead, a child process deletes the directory when its standard
/// input, a pipe from this process, closes. If both die at once, as in a power loss, the next demo deletes it.
final class DemoDirectory {
    private static final String PREFIX = "helenus-demo-";
    private static final String LOCK = "demo.lock";
    private static final long DELETE_SECONDS = 30;

    /// Ignores the signals that a terminal sends to the whole process group.
    private static final String CLEANER =
            "trap '' HUP INT QUIT TERM TSTP; read -r line; exec rm -rf -- \"$1\"";

    private final Path path;
    private final Process cleaner;
    private final FileChannel lock;

    DemoDirectory(Path parent) throws IOException {
        path = Files.createTempDirectory(parent, PREFIX).toAbsolutePath();
        cleaner = startCleaner(path);
        // Renamed once it is locked, so that another demo never finds it unlocked.
        Path pending = path.resolve(LOCK + ".new");
        lock = FileChannel.open(pending, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        var _ = lock.lock();
        Path _ = Files.move(pending, path.resolve(LOCK));
        try (DirectoryStream<Path> all =
                Files.newDirectoryStream(parent.toAbsolutePath(), PREFIX + "*")) {
            for (Path other : all) {
                if (!other.equals(path) && isAbandoned(other)) {
                    delete(startCleaner(other));
                }
            }
        }
    }

    Path path() {
        return path;
    }

    private boolean isAbandoned(Path other) {
        try {
            if (!Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(path))) {
                return false;
            }
            try (FileChannel file =
                    FileChannel.open(other.resolve(LOCK), StandardOpenOption.WRITE)) {
                return file.tryLock() != null;
            }
        } catch (IOException _) {
            return false; // not a demo's directory, or just deleted
        }
    }

    private static Process startCleaner(Path directory) throws IOException {
        return new ProcessBuilder("sh", "-c", CLEANER, "helenus-demo-cleaner", directory.toString())
                .inheritIO()
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .start();
    }

    private static void delete(Process cleaner) throws IOException {
        cleaner.getOutputStream().close();
        try {
            boolean _ = cleaner.waitFor(DELETE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the cleaner finishes on its own
        }
    }

    /// Deletes the directory now.
    void delete() throws IOException {
        try (lock) {
            delete(cleaner);
        }
    }
}
