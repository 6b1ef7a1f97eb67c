package io.helenus.commitlog;

import java.nio.file.Path;

/// A segment is corrupt in a region that had been fsynced.
public final class CorruptSegmentException extends CommitLogException {
    private final transient Path file;
    private final long offset;

    public CorruptSegmentException(Path file, long offset, String what) {
        super("%s: corrupt at offset %s: %s".formatted(file, offset, what), null);
        this.file = file;
        this.offset = offset;
    }

    public Path file() {
        return file;
    }

    public long offset() {
        return offset;
    }
}
