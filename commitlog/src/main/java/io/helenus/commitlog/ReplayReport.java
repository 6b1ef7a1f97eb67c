package io.helenus.commitlog;

import java.util.List;

/// The result of a replay.
///
/// @param bytes total size of the records
/// @param damages the corruption that was ignored, at most one entry per segment
public record ReplayReport(
        int segments, long records, long bytes, List<CorruptSegmentException> damages) {
    public ReplayReport {
        damages = List.copyOf(damages);
    }
}
