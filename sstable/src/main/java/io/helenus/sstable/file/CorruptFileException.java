package io.helenus.sstable.file;

import java.io.IOException;
import java.nio.file.Path;

/// A [BlockFile] that authenticates its content has found a damaged range, and returns none of its bytes. The
/// rest of the file can still be read.
public final class CorruptFileException extends IOException {
    private final transient Path file;
    private final long offset;
    private final long end;
    private final String reason;

    public CorruptFileException(Path file, long offset, long end, String reason) {
        super(file + CorruptSSTableException.MARKER + offset + ": " + reason);
        this.file = file;
        this.offset = offset;
        this.end = end;
        this.reason = reason;
    }

    /// The offset after the damaged range.
    public long end() {
        return end;
    }

    /// The same damage, for a file that is an SSTable.
    public CorruptSSTableException inSSTable() {
        return inSSTable(offset);
    }

    /// @param blockOffset of the block that could not be read
    CorruptSSTableException inSSTable(long blockOffset) {
        CorruptSSTableException corrupt = new CorruptSSTableException(file, blockOffset, reason);
        corrupt.initCause(this);
        return corrupt;
    }
}
