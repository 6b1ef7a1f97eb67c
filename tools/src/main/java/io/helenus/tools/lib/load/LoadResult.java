package io.helenus.tools.lib.load;

import java.util.List;

/// The outcome of a successful load. Counts and bytes are those of the source files.
///
/// @param loaded files of which something was sent
/// @param present files that all their replicas already had
/// @param renumbered files that were rewritten because the table has other column ids
/// @param split files that were split by token range
/// @param ignored addresses of the replicas that were skipped on request
public record LoadResult(
        int loaded,
        int present,
        int renumbered,
        int split,
        long bytes,
        double seconds,
        List<Replica> replicas,
        List<String> ignored) {
    public static final LoadResult NOTHING = new LoadResult(0, 0, 0, 0, 0, 0, List.of(), List.of());

    public LoadResult {
        replicas = List.copyOf(replicas);
        ignored = List.copyOf(ignored);
    }

    /// What one replica received.
    ///
    /// @param loaded SSTables that were sent to it
    /// @param present SSTables that it already had
    /// @param bytes of the SSTables that were sent
    public record Replica(String address, int loaded, int present, long bytes) {}
}
