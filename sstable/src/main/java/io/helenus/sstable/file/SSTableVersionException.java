package io.helenus.sstable.file;

import java.nio.file.Path;

/// The file is intact, but a later release wrote it.
public final class SSTableVersionException extends RuntimeException {
    public SSTableVersionException(Path file, int version, int versionMax) {
        super(
                "%s is of a newer version %s, this build reads up to %s"
                        .formatted(file, Integer.toUnsignedString(version), versionMax));
    }
}
