package io.helenus.tools.client;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A small text file from which a command resumes. One process uses it at a time, by a lock on `FILE.lock`. After a crash or
/// power loss it has either its old or its new content.
public final class CheckpointFile implements Closeable {
    /// Keeps a large file that was named by mistake out of memory.
    private static final int MAX_BYTES = 32 << 20;

    private final Path file;
    private final FileChannel lock;

    private CheckpointFile(Path file, FileChannel lock) {
        this.file = file;
        this.lock = lock;
    }

    /// @return null if the file is in use
    public static @Nullable CheckpointFile tryLock(Path file) throws IOException {
        FileChannel lock =
                FileChannel.open(
                        sibling(file, ".lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
        boolean isLocked = false;
        try {
            isLocked = lock.tryLock() != null;
            return isLocked ? new CheckpointFile(file, lock) : null;
        } catch (OverlappingFileLockException _) {
            return null;
        } finally {
            if (!isLocked) {
                lock.close();
            }
        }
    }

    private static Path sibling(Path file, String suffix) {
        return Path.of(file + suffix);
    }

    /// @return null if the file does not exist
    public @Nullable List<String> read() throws IOException {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8).lines().toList();
        } catch (NoSuchFileException _) {
            return null;
        }
    }

    /// Replaces the content atomically and durably.
    public void write(List<String> lines) throws IOException {
        Path temporary = sibling(file, ".tmp");
        Files.write(
                temporary,
                lines,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel directory = FileChannel.open(file.toAbsolutePath().resolveSibling("."))) {
            directory.force(true);
        }
    }

    public void delete() throws IOException {
        Files.deleteIfExists(file);
    }

    /// Releases the lock.
    @Override
    public void close() throws IOException {
        try (lock) {
            Files.deleteIfExists(sibling(file, ".lock"));
        }
    }
}
