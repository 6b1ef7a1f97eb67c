package io.helenus.engine.config;

import java.nio.file.Path;

/// What defaults depend on.
///
/// @param heapBytesMax what the JVM may use (`-Xmx`)
/// @param processors that this process may use
/// @param home the user's directory
public record Machine(long heapBytesMax, int processors, Path home) {
    public Machine {
        if (heapBytesMax < 1 || processors < 1) {
            throw new IllegalArgumentException(
                    "heapBytesMax is %s and processors is %s, both must be at least 1"
                            .formatted(heapBytesMax, processors));
        }
    }

    /// The one that this process runs on.
    public static Machine ofProcess() {
        Runtime runtime = Runtime.getRuntime();
        return new Machine(
                runtime.maxMemory(),
                runtime.availableProcessors(),
                Path.of(System.getProperty("user.home")));
    }

    /// The default of `concurrent_reads`. Reader threads both compute and wait for the disk, and each needs buffers.
    int readerThreads() {
        return Math.clamp(Math.min(4L * processors, heapBytesMax / (16 << 20)), 16, 256);
    }

    /// The default number of threads for flushes, and again for compactions.
    int storageThreads() {
        return Math.clamp(processors / 2, 1, 32);
    }
}
