package io.helenus.sstable.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/// A part of an SSTable is in an object store and cannot be fetched now. This says nothing about the node's disks or
/// the SSTable's integrity, so it must not be treated as corruption.
public final class ColdReadException extends UncheckedIOException {
    private final boolean isObjectLost;

    public ColdReadException(Path file, IOException cause, boolean isObjectLost) {
        super("%s is in cold storage: %s".formatted(file, cause.getMessage()), cause);
        this.isObjectLost = isObjectLost;
    }

    /// Whether the store has responded, and the object is missing or has other content.
    public boolean isObjectLost() {
        return isObjectLost;
    }
}
