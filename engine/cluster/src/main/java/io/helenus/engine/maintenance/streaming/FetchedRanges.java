package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.maintenance.streaming.RangeFetch.Part;
import io.helenus.engine.maintenance.streaming.Sources.Completeness;
import io.helenus.gossip.ring.RangeSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

/// The token ranges of one table that a fetch has copied, by their sources. A later plan fetches only the rest, however it divides
/// the ranges. Thread-safe.
public final class FetchedRanges {
    /// @param isFinal whether the ranges stay fetched when their replicas change. That holds for a catch-up, which needs the writes
    ///     from before its start, and not those of a certain replica
    private record Origin(Set<UUID> sources, boolean isFinal) {}

    private final Predicate<UUID> isRolledBack;
    private final Map<Origin, RangeSet> fetched = new LinkedHashMap<>(); // guarded by this
    private RangeSet remains = RangeSet.EMPTY; // guarded by this

    FetchedRanges(Predicate<UUID> isRolledBack) {
        this.isRolledBack = isRolledBack;
    }

    /// Records that the receiver has all that the sources of a part have in some of its ranges.
    synchronized void add(Part part, RangeSet ranges) {
        Completeness completeness = part.sources().completeness();
        boolean isFinal = part.cause().isCatchUp() && completeness == Completeness.COMPLETE;
        fetched.merge(new Origin(part.from(), isFinal), ranges, RangeSet::plus);
        if (completeness == Completeness.REMAINS) {
            remains = remains.plus(ranges);
        }
    }

    /// The ranges of a part that have yet to be fetched.
    synchronized RangeSet left(Part part) {
        RangeSet left = new RangeSet(part.ranges());
        for (Map.Entry<Origin, RangeSet> each : fetched.entrySet()) {
            Set<UUID> sources = each.getKey().sources();
            if (sources.containsAll(part.from())
                    || (each.getKey().isFinal() && sources.stream().noneMatch(isRolledBack))) {
                left = left.minus(each.getValue());
            }
        }
        return left;
    }

    /// Makes the next plan fetch some ranges again.
    public synchronized void forget(RangeSet ranges) {
        fetched.replaceAll((_, all) -> all.minus(ranges));
    }

    /// What each source has sent that is not rolled back, without the ranges of which it may have discarded a part.
    public synchronized SortedMap<UUID, RangeSet> byCompleteSource() {
        SortedMap<UUID, RangeSet> sent = new TreeMap<>();
        fetched.forEach((origin, ranges) ->
                origin.sources().stream()
                        .filter(isRolledBack.negate())
                        .forEach(each -> sent.merge(each, ranges.minus(remains), RangeSet::plus)));
        return sent;
    }
}
