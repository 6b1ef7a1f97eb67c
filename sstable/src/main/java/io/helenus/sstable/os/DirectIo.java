package io.helenus.sstable.os;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Opens files for I/O that bypasses the page cache. Stateless.
public final class DirectIo {
    /// Of the file positions, the lengths and the memory of all reads and writes.
    public static final int ALIGNMENT = 4096;

    private DirectIo() {}

    /// @return null if the file cannot be opened this way, as on tmpfs before Linux 6.6
    public static @Nullable FileChannel open(Path path, OpenOption... options) {
        try {
            OpenOption[] all = Arrays.copyOf(options, options.length + 1);
            // By name, because the compiler's warning about this class cannot be suppressed.
            Class<?> extended = Class.forName("com.sun.nio.file.ExtendedOpenOption");
            all[options.length] = (OpenOption) extended.getField("DIRECT").get(null);
            return Files.getFileStore(path).getBlockSize() <= ALIGNMENT
                    ? FileChannel.open(path, all)
                    : null;
        } catch (IOException | UnsupportedOperationException | ReflectiveOperationException _) {
            return null;
        }
    }
}
