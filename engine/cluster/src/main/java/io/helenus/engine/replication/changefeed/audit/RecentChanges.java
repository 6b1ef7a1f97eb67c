package io.helenus.engine.replication.changefeed.audit;

import io.helenus.engine.storage.changefeed.ChangeId;
import io.helenus.engine.util.threads.ThreadStripes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/// The changes that this replica has stored lately, as one digest for each stream and *window* of change times. Equal digests
/// prove that two replicas have the same changes in time, without reading them. Any thread.
final class RecentChanges {
    /// About a second.
    private static final int WINDOW_BITS = 20;

    /// A window is due after it has had no change for this many rounds, and its digests serve the other replicas for some more.
    private static final int ROUNDS_UNTIL_DUE = 2;

    private static final int ROUNDS_KEPT = 10;

    /// The changes of one stream in one window.
    record Slice(long window, UUID log, long stream) {
        long from() {
            return window << WINDOW_BITS;
        }

        Spans.Span span() {
            return new Spans.Span(log, from(), from() + (1L << WINDOW_BITS) - 1);
        }
    }

    /// @param isComplete false if the digest omits a change, because that was late or its write has failed
    record Due(Slice slice, boolean isComplete) {}

    /// One slice in one stripe. Guarded by the stripe.
    static final class Tally {
        private final Map<Slice, Tally> stripe;
        private long digest;
        private int openWrites;
        private int idleRounds;
        private boolean isComplete = true;

        private Tally(Map<Slice, Tally> stripe) {
            this.stripe = stripe;
        }

        /// Ends a write that [RecentChanges#begin] has counted.
        ///
        /// @param isTimely whether the replica has stored the change before any consumer read past it
        void end(ChangeId id, boolean isTimely) {
            synchronized (stripe) {
                openWrites--;
                idleRounds = 0;
                isComplete &= isTimely;
                digest += isTimely ? hash(id) : 0;
            }
        }

        private boolean isOwed() {
            return idleRounds < ROUNDS_UNTIL_DUE;
        }
    }

    private final List<Map<Slice, Tally>> stripes =
            Stream.<Map<Slice, Tally>>generate(HashMap::new).limit(ThreadStripes.COUNT).toList();
    private final Runnable onNewSlice;

    RecentChanges(Runnable onNewSlice) {
        this.onNewSlice = onNewSlice;
    }

    /// To be called before a change is stored.
    Tally begin(UUID log, long stream, long time) {
        Slice slice = new Slice(time >> WINDOW_BITS, log, stream);
        Map<Slice, Tally> stripe = stripes.get(ThreadStripes.current());
        Tally tally;
        boolean isNew;
        synchronized (stripe) {
            tally = stripe.get(slice);
            isNew = tally == null;
            if (tally == null) {
                tally = new Tally(stripe);
                stripe.put(slice, tally);
            }
            tally.openWrites++;
            tally.idleRounds = 0;
        }
        if (isNew) {
            onNewSlice.run();
        }
        return tally;
    }

    /// The sum of the hashes must not depend on which changes are paired, so each field is mixed in turn.
    private static long hash(ChangeId id) {
        return mix(mix(mix(id.time()) + id.origin()) + id.index());
    }

    /// The finalizer of Murmur3.
    private static long mix(long value) {
        long mixed = (value ^ value >>> 33) * 0xff51afd7ed558ccdL;
        mixed = (mixed ^ mixed >>> 33) * 0xc4ceb9fe1a85ec53L;
        return mixed ^ mixed >>> 33;
    }

    long digest(Slice slice) {
        long digest = 0;
        for (Map<Slice, Tally> stripe : stripes) {
            synchronized (stripe) {
                Tally tally = stripe.get(slice);
                digest += tally == null ? 0 : tally.digest;
            }
        }
        return digest;
    }

    /// Begins a round. The caller has to audit the result, which is sorted.
    ///
    /// @param isUrgent whether to include the slices that may still get changes
    List<Due> takeDue(boolean isUrgent) {
        Map<Slice, Boolean> due =
                new TreeMap<>(
                        Comparator.comparingLong(Slice::window)
                                .thenComparing(Slice::log)
                                .thenComparingLong(Slice::stream));
        for (Map<Slice, Tally> stripe : stripes) {
            synchronized (stripe) {
                stripe.forEach((slice, tally) -> {
                    boolean wasOwed = tally.isOwed();
                    if (tally.openWrites == 0) {
                        tally.idleRounds += wasOwed && isUrgent ? ROUNDS_UNTIL_DUE : 1;
                    }
                    if (wasOwed && !tally.isOwed()) {
                        due.merge(slice, tally.isComplete, Boolean::logicalAnd);
                    }
                });
                stripe.values().removeIf(tally -> tally.idleRounds > ROUNDS_KEPT);
            }
        }
        return due.entrySet().stream()
                .map(each -> new Due(each.getKey(), each.getValue()))
                .toList();
    }

    /// No change that [#takeDue] has yet to return is older.
    long oldestOwed() {
        long oldest = Long.MAX_VALUE;
        for (Map<Slice, Tally> stripe : stripes) {
            synchronized (stripe) {
                for (Map.Entry<Slice, Tally> each : stripe.entrySet()) {
                    oldest =
                            each.getValue().isOwed()
                                    ? Math.min(oldest, each.getKey().from())
                                    : oldest;
                }
            }
        }
        return oldest;
    }

    boolean isEmpty() {
        for (Map<Slice, Tally> stripe : stripes) {
            synchronized (stripe) {
                if (!stripe.isEmpty()) {
                    return false;
                }
            }
        }
        return true;
    }
}
