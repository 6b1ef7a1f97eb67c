package io.helenus.tools.lib.security;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// Writes files that have their final permissions from the first byte on.
final class SecurityFiles {
    private static final Set<OpenOption> NEW =
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);

    private SecurityFiles() {}

    /// Fails if the file exists.
    static void create(Path file, String text, boolean isSecret) throws IOException {
        var mode = PosixFilePermissions.fromString(isSecret ? "rw-------" : "rw-r--r--");
        try (FileChannel out =
                FileChannel.open(file, NEW, PosixFilePermissions.asFileAttribute(mode))) {
            ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
            while (bytes.hasRemaining()) {
                int _ = out.write(bytes);
            }
            out.force(true);
        }
    }

    /// Writes the next version of a file beside it, for [#publish].
    static void draft(Path file, String text, boolean isSecret) throws IOException {
        boolean _ = Files.deleteIfExists(draftOf(file));
        create(draftOf(file), text, isSecret);
    }

    /// Replaces a file with its draft atomically, because a node may be reading it.
    static void publish(Path file) throws IOException {
        Path _ = Files.move(draftOf(file), file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path draftOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".tmp");
    }
}
