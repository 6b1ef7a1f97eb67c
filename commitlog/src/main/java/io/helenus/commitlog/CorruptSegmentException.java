package io.helenus.commitlog;

import java.nio.file.Path;

/// A segment is missing, or corrupt in a region that had been fsynced.
public final class CorruptSegmentException extends CommitLogException {
    private final transient Path file;
    private final long offset;
    private final boolean isMissing;

    public CorruptSegmentException(Path file, long offset, String what) {
        super("%s: corrupt at offset %s: %s".formatted(file, offset, what), null);
        this.file = file;
        this.offset = offset;
        isMissing = false;
    }

    private CorruptSegmentException(Path file) {
        super("Commit log segment " + file + " is missing and may have had unflushed writes", null);
        this.file = file;
        offset = 0;
        isMissing = true;
    }

    static CorruptSegmentException missing(Path file) {
        return new CorruptSegmentException(file);
    }

    public boolean isMissing() {
        return isMissing;
    }

    public Path file() {
        return file;
    }

    public long offset() {
        return offset;
    }
}
