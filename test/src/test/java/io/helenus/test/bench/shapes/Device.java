package io.helenus.test.bench.shapes;

import io.helenus.sstable.os.DirectIo;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/// The block device that holds the servers' data, as Linux counts it. The counts include all other processes.
final class Device {
    private static final int SECTORS_WRITTEN_FIELD = 6;
    private static final int FLUSHES_FIELD = 15;
    private static final int SECTOR_BYTES = 512;
    private static final int BLOCK_BYTES = DirectIo.ALIGNMENT;
    private static final int PROBES = 101;

    /// @param syncs cache flushes; a device without a volatile cache gets none
    record Writes(long syncs, long bytes) {
        Writes since(Writes earlier) {
            return new Writes(syncs - earlier.syncs, bytes - earlier.bytes);
        }
    }

    private final Path directory;
    private final Path statistics;

    Device(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        Path device = Path.of("/sys/dev/block", run("stat", "--format=%Hd:%Ld"));
        if (!Files.exists(device)) {
            throw new IOException(directory + " is not on a block device");
        }
        // Linux counts flushes only for the whole disk.
        boolean isPartition = Files.exists(device.resolve("partition"));
        statistics = device.toRealPath().resolve(isPartition ? "../stat" : "stat");
    }

    /// The totals so far. It first writes back the page cache, so that bytes count where they were caused.
    Writes writes() throws IOException, InterruptedException {
        run("sync", "--file-system");
        long[] fields =
                Arrays.stream(Files.readString(statistics).strip().split(" +"))
                        .mapToLong(Long::parseLong)
                        .toArray();
        return new Writes(fields[FLUSHES_FIELD], fields[SECTORS_WRITTEN_FIELD] * SECTOR_BYTES);
    }

    /// The median time of the cheapest durable write: a direct, synchronous overwrite of one block.
    long syncNanos() throws IOException {
        Path file = Files.createTempFile(directory, "sync", null);
        try (Arena arena = Arena.ofConfined();
                FileChannel channel =
                        DirectIo.open(file, StandardOpenOption.WRITE, StandardOpenOption.DSYNC)) {
            if (channel == null) {
                throw new IOException(directory + " does not support direct I/O");
            }
            ByteBuffer blocks = arena.allocate(PROBES * BLOCK_BYTES, BLOCK_BYTES).asByteBuffer();
            channel.write(blocks, 0);
            long[] nanos = new long[PROBES];
            for (int i = 0; i < PROBES; i++) {
                long start = System.nanoTime();
                channel.write(blocks.slice(0, BLOCK_BYTES), (long) i * BLOCK_BYTES);
                nanos[i] = System.nanoTime() - start;
            }
            Arrays.sort(nanos);
            return nanos[PROBES / 2];
        } finally {
            Files.delete(file);
        }
    }

    private String run(String program, String option) throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(program, option, directory.toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        String output = process.inputReader().readAllAsString().strip();
        if (process.waitFor() != 0) {
            throw new IOException(program + " failed on " + directory);
        }
        return output;
    }
}
