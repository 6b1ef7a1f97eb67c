package io.helenus.commitlog;

import io.helenus.commitlog.files.SegmentFormat;
import java.nio.file.Path;

/// The segment is intact, but a later release wrote it. This error is never ignored, because the data is still
/// recoverable.
public final class SegmentVersionException extends CommitLogException {
    SegmentVersionException(Path file, int version) {
        super(
                "%s is of a newer version %s, this build reads up to %s"
                        .formatted(file, Integer.toUnsignedString(version), SegmentFormat.VERSION),
                null);
    }
}
