package io.helenus.kafka;

import io.helenus.tools.lib.feed.Progress;
import org.jspecify.annotations.Nullable;

/// The source offset of a range (format: see the package).
///
/// @param fieldNames null in an offset of version 1
/// @param waitsAt the position of the truncation before which the range has stopped
/// @param seen the number of the last truncate record that cannot have erased a live row of this range
/// @param sent the last truncate record that this range has published
record RangeOffset(
        Progress progress,
        @Nullable FieldNames fieldNames,
        @Nullable String waitsAt,
        long seen,
        Sent sent) {

    /// @param number counts the table's truncate records from 1
    record Sent(long number, String position) {
        static final Sent NONE = new Sent(0, "0x");
    }

    RangeOffset with(Progress reached) {
        return new RangeOffset(reached, fieldNames, waitsAt, seen, sent);
    }

    RangeOffset withBarrier(@Nullable String truncation, long lastSeen, Sent lastSent) {
        return new RangeOffset(progress, fieldNames, truncation, lastSeen, lastSent);
    }

    boolean isPast(String truncation) {
        return progress.position().compareTo(truncation) >= 0;
    }

    /// Whether the range has published everything before a truncation, including the corrections.
    boolean hasReached(String truncation) {
        return isPast(truncation)
                || (waitsAt != null
                        && waitsAt.compareTo(truncation) >= 0
                        && progress.verifyFrom() == null);
    }
}
