package io.helenus.tools.lib.feed;

import org.jspecify.annotations.Nullable;

/// Where a consumer resumes. Both values are the server's, in hexadecimal with `0x`.
///
/// @param position in the feed
/// @param snapshotPage the paging state of an unfinished snapshot, `0x` before its first page; otherwise null
public record Progress(String position, @Nullable String snapshotPage) {
    static final String FIRST_PAGE = "0x";
}
