package io.helenus.sstable.file;

import java.nio.file.Path;

/// An SSTable is corrupt. Only reads that need the corrupt bytes fail.
public final class CorruptSSTableException extends RuntimeException {
    /// Other nodes, of any release, recognise the error by this text.
    static final String MARKER = ": corrupt at offset ";

    private final transient Path file;
    private final long offset;

    public CorruptSSTableException(Path file, long offset, String what) {
        super(file + MARKER + offset + ": " + what);
        this.file = file;
        this.offset = offset;
    }

    public CorruptSSTableException(
            Path file, long offset, String what, long actual, long expected) {
        this(file, offset, "%s is %s, expected %s".formatted(what, actual, expected));
    }

    static CorruptSSTableException checksum(Path file, long offset, int actual, int expected) {
        return new CorruptSSTableException(
                file, offset, "checksum is 0x%08x, expected 0x%08x".formatted(actual, expected));
    }

    /// Whether an error text, such as one received from another node, is that of this exception.
    public static boolean isReportedBy(String text) {
        return text.contains(MARKER);
    }

    public Path file() {
        return file;
    }

    /// Where the damaged block or section begins.
    public long offset() {
        return offset;
    }
}
