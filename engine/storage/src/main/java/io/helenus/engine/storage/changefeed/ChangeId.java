package io.helenus.engine.storage.changefeed;

/// Identifies a change on all replicas, and orders the feed.
///
/// @param time the change time, in microseconds since 1970
/// @param origin distinguishes the requests that have the same time
/// @param index distinguishes the changes of one batch or transaction
public record ChangeId(long time, long origin, int index) implements Comparable<ChangeId> {
    /// No change with this time or a later one is before the result.
    public static ChangeId first(long time) {
        return new ChangeId(time, Long.MIN_VALUE, Integer.MIN_VALUE);
    }

    /// The least id after this one.
    public ChangeId next() {
        return new ChangeId(time, origin, index + 1);
    }

    @Override
    public int compareTo(ChangeId other) {
        if (time != other.time) {
            return Long.compare(time, other.time);
        }
        return origin != other.origin
                ? Long.compare(origin, other.origin)
                : Integer.compare(index, other.index);
    }
}
