package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.Handover;
import io.helenus.gossip.ring.RangeSet;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// Estimates the time left of one operation from the intervals between its latest switches. Every node applies these log entries, so
/// each has an estimate of its own. Not thread-safe.
public final class HandoverTimer {
    /// Few, so that the estimate follows a change of the throughput limit.
    private static final int MARKS_MAX = 5;

    private record Mark(RangeSet switched, long streamedNanos) {}

    private final Deque<Mark> marks = new ArrayDeque<>();
    private long streamedNanos; // until changedNanos, without pauses
    private long changedNanos;
    private boolean isStreaming;

    /// To be called with each state of the operation.
    ///
    /// @param streams false while it is paused, or waits for another operation
    public void changed(RangeSet switched, boolean streams, long nowNanos) {
        streamedNanos = streamedUntil(nowNanos);
        changedNanos = nowNanos;
        isStreaming = streams;
        if (marks.isEmpty() || !marks.getLast().switched.equals(switched)) {
            if (marks.size() == MARKS_MAX) {
                marks.removeFirst();
            }
            marks.addLast(new Mark(switched, streamedNanos));
        }
    }

    private long streamedUntil(long nowNanos) {
        return streamedNanos + (isStreaming ? nowNanos - changedNanos : 0);
    }

    /// How long the operation still has to stream; null until this node has seen a switch.
    ///
    /// @param share the part of the operation's work that lies in some tokens
    public @Nullable Duration timeLeft(
            Handover handover, ToDoubleFunction<RangeSet> share, long nowNanos) {
        Mark first = marks.getFirst();
        Mark last = marks.getLast();
        double done = share.applyAsDouble(last.switched);
        double measured = done - share.applyAsDouble(first.switched);
        if (measured <= 0) {
            return null;
        }
        double wholeNanos = (last.streamedNanos - first.streamedNanos) / measured;
        // A step that is late does not make the later ones any shorter.
        Handover.Step step = handover.current();
        double stepNanos = step == null ? 0 : wholeNanos * share.applyAsDouble(step.ranges());
        double spentNanos =
                Math.min(stepNanos, (double) (streamedUntil(nowNanos) - last.streamedNanos));
        return Duration.ofNanos((long) Math.max(0, wholeNanos * (1 - done) - spentNanos));
    }
}
