package io.helenus.commitlog.memory;

import io.helenus.commitlog.files.LogFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/// Segment memory that writes through to the file. Nothing is buffered, so there are no pages to touch or flush.
public final class ChannelMemory extends SegmentMemory {
    private final LogFile file;

    public ChannelMemory(LogFile file) {
        this.file = file;
    }

    @Override
    public void beginRecord(int end) {
        // A write reports its own failure.
    }

    @Override
    public void put(int at, byte[] source, int offset, int length) {
        try {
            file.write(ByteBuffer.wrap(source, offset, length), at);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void flush(int to) {
        // Already in the file.
    }

    @Override
    public void close() {
        // The file belongs to the segment.
    }
}
