package io.helenus.engine.util.metrics;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The metrics of one table. Each event loop has its own slot, numbered from 1 across the node; other threads share
/// [Counts#SHARED_SLOT]. Any thread may merge and read them.
///
/// A table takes 2 KiB for each loop that reads and writes it, and an unused table takes nothing.
public final class TableMetrics {
    private volatile @Nullable Counts[] slots = new Counts[0]; // replaced under the lock

    private volatile Distribution reads = Distribution.NONE;

    private final RequestCounts requests = new RequestCounts();

    // Guarded by this.
    private boolean tellsReads; // somebody asks for them again and again
    private final @Nullable DecayingHistogram[] recents = new DecayingHistogram[Measure.COUNT];
    private final int[] @Nullable [] seen = new int[Measure.COUNT][];

    /// The client requests that this node coordinates.
    public RequestCounts requests() {
        return requests;
    }

    /// What the thread that has this slot counts in.
    public Counts counts(int slot) {
        @Nullable Counts[] all = slots;
        Counts mine = slot < all.length ? all[slot] : null;
        return mine == null ? make(slot) : mine;
    }

    private synchronized Counts make(int slot) {
        Counts made = slot < slots.length ? slots[slot] : null;
        if (made == null) {
            made = new Counts(slot == Counts.SHARED_SLOT);
            @Nullable Counts[] all = Arrays.copyOf(slots, Math.max(slots.length, slot + 1));
            all[slot] = made;
            slots = all;
        }
        return made;
    }

    /// Takes in what was counted since the last call.
    ///
    /// @param node gets it too
    synchronized void merge(long nowNanos, NodeMetrics node) {
        if (slots.length == 0) {
            return;
        }
        int[] counts = new int[Buckets.COUNT];
        for (Measure measure : Measure.values()) {
            if (sum(measure, counts) && takeNew(measure, counts)) {
                DecayingHistogram recent = recents[measure.ordinal()];
                if (recent == null) {
                    recent = new DecayingHistogram(nowNanos);
                    recents[measure.ordinal()] = recent;
                }
                recent.add(counts, nowNanos);
                node.add(measure, counts, nowNanos);
                if (tellsReads && measure == Measure.COORDINATOR_READ) {
                    reads = recent.distribution(nowNanos);
                }
            }
        }
    }

    private boolean sum(Measure measure, int[] out) {
        Arrays.fill(out, 0);
        boolean any = false;
        for (Counts counts : slots) {
            any |= counts != null && counts.addTo(out, measure);
        }
        return any;
    }

    /// Turns sums into what was added to them.
    private boolean takeNew(Measure measure, int[] sums) {
        int[] before = seen[measure.ordinal()];
        if (before == null) {
            before = new int[Buckets.COUNT];
            seen[measure.ordinal()] = before;
        }
        boolean any = false;
        for (int i = 0; i < sums.length; i++) {
            int sum = sums[i];
            sums[i] = sum - before[i];
            before[i] = sum;
            any |= sums[i] != 0;
        }
        return any;
    }

    /// [Measure#COORDINATOR_READ] as of the last merge, for who asks with each request.
    public Distribution reads() {
        Distribution known = reads;
        if (known == Distribution.NONE) {
            beginToTellReads();
        }
        return known;
    }

    private synchronized void beginToTellReads() {
        tellsReads = true;
    }

    /// As of the last merge.
    synchronized Distribution distribution(Measure measure, long nowNanos) {
        DecayingHistogram recent = recents[measure.ordinal()];
        return recent == null ? Distribution.NONE : recent.distribution(nowNanos);
    }
}
