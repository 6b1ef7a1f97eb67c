package io.helenus.commitlog.memory;

import java.io.IOException;

/// The bytes of one segment as the log writes them. Appenders call [#put] inside the log's critical
/// section and only on the active segment; the agents call the rest, and close it only after no
/// appender can reach it any more.
public abstract sealed class SegmentMemory implements RecordTarget
        permits BufferedMemory, ChannelMemory, ChronicleMemory, ForeignMemory {
    /// Only on Linux does forcing a file promise to write what was changed through a mapping of it.
    public static final boolean FORCE_COVERS_MAPPINGS =
            System.getProperty("os.name").equals("Linux");

    /// Called before the puts of a record that ends at this offset. They throw if the record cannot be written.
    public abstract void beginRecord(int end);

    /// May wait for the disk, except in [BufferedMemory].
    @Override
    public abstract void put(int at, byte[] source, int offset, int length);

    /// Makes the first put to the pages from `from` to `to` cheaper, and leaves what is in them. The
    /// range may be one that appenders write to at this moment.
    public void touch(int from, int to) {}

    /// Removes whole pages from the process's page tables. Their bytes stay in the operating system's page cache, and a
    /// sync still writes them.
    public void unload(int from, int to) {}

    /// Starts sending full pages to the disk, where the platform allows that. May wait for the disk's queue.
    public void startWriteback(int from, int to) {}

    /// Hands changed bytes up to `to` to the file, so that forcing the file makes them durable.
    public abstract void flush(int to) throws IOException;

    /// Whether a sync still needs this memory. If not, that of a full segment can be closed at once.
    public boolean needsFlush() {
        return !FORCE_COVERS_MAPPINGS;
    }

    /// Idempotent.
    public abstract void close();
}
