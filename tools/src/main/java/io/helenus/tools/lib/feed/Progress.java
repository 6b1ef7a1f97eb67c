package io.helenus.tools.lib.feed;

import org.jspecify.annotations.Nullable;

/// Where a consumer resumes. All values are the server's, in hexadecimal with `0x`. Positions compare as strings.
///
/// @param position in the feed
/// @param snapshotPage the paging state of an unfinished snapshot, `0x` before its first page; otherwise null
/// @param verifyFrom the position after which changes are delivered but not yet verified; null if there are none
public record Progress(
        String position, @Nullable String snapshotPage, @Nullable String verifyFrom) {
    public Progress(String position, @Nullable String snapshotPage) {
        this(position, snapshotPage, null);
    }

    /// Before a snapshot, which the changes after the position follow.
    public static Progress beforeSnapshot(String position) {
        return new Progress(position, "0x");
    }

    /// For a consumer that stores only one position, and so receives the unverified changes again.
    public Progress verified() {
        return verifyFrom == null ? this : new Progress(verifyFrom, snapshotPage);
    }

    static String later(String position, String other) {
        return position.compareTo(other) >= 0 ? position : other;
    }
}
