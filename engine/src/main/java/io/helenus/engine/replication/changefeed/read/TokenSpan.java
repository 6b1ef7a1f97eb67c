package io.helenus.engine.replication.changefeed.read;

/// The tokens from `first` to `last`, both included; none if `last` is less.
public record TokenSpan(long first, long last) {
    boolean isEmpty() {
        return last < first;
    }

    boolean contains(long token) {
        return token >= first && token <= last;
    }

    /// Approximately how many tokens it has.
    double size() {
        return Math.max(1, (double) last - (double) first);
    }
}
