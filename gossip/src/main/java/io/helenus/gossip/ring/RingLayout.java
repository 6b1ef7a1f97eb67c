package io.helenus.gossip.ring;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// The ring that applies to each token, and the changes that have pending replicas there. A change that is carried out in steps is
/// complete for some tokens, in progress for others, and has not begun for the rest. Immutable.
///
/// @param regions not empty and disjoint; together they have every token
public record RingLayout(List<Region> regions) {
    public static final RingLayout EMPTY = of(Ring.EMPTY, List.of());

    /// Tokens whose natural replicas are those of one ring.
    public record Region(RangeSet tokens, Ring ring, List<RingChange> changes) {
        public Region {
            changes = List.copyOf(changes);
        }

        private Region limitedTo(RangeSet fewer) {
            return new Region(fewer, ring, changes);
        }

        private Region with(RingChange change) {
            List<RingChange> more = new ArrayList<>(changes);
            more.add(change);
            return new Region(tokens, ring, more);
        }
    }

    public RingLayout {
        regions = List.copyOf(regions);
    }

    /// A layout that is the same for all tokens.
    public static RingLayout of(Ring ring, List<RingChange> changes) {
        return new RingLayout(List.of(new Region(RangeSet.ALL, ring, changes)));
    }

    /// Adds a change that has reached only some tokens.
    ///
    /// @param switched the tokens whose natural replicas are those after the change
    /// @param pending the tokens whose writes go to the replicas both before and after the change
    public RingLayout with(RingChange change, RangeSet switched, RangeSet pending) {
        return mapped(pending.minus(switched), region -> region.with(change))
                .mapped(
                        pending.intersect(switched),
                        region -> region.with(change.inverse(region.ring)))
                .mapped(
                        switched,
                        region ->
                                new Region(
                                        region.tokens,
                                        change.applyTo(region.ring),
                                        region.changes));
    }

    private RingLayout mapped(RangeSet tokens, UnaryOperator<Region> mapping) {
        List<Region> next = new ArrayList<>();
        for (Region region : regions) {
            RangeSet outside = region.tokens.minus(tokens);
            RangeSet inside = region.tokens.intersect(tokens);
            if (!outside.isEmpty()) {
                next.add(region.limitedTo(outside));
            }
            if (!inside.isEmpty()) {
                next.add(mapping.apply(region.limitedTo(inside)));
            }
        }
        return new RingLayout(next);
    }

    /// The same natural replicas, and no pending ones.
    public RingLayout withoutChanges() {
        return mapped(RangeSet.ALL, region -> new Region(region.tokens, region.ring, List.of()));
    }

    /// The position in [#regions] of the region with a token.
    public int indexOf(long token) {
        int index = 0;
        while (!regions.get(index).tokens.contains(token)) {
            index++;
        }
        return index;
    }

    /// The members that are in the ring of any token, in their natural order.
    public List<Member> members() {
        return regions.stream()
                .flatMap(region -> region.ring.members().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /// Whether every token has the same natural replicas in both layouts, apart from their addresses.
    public boolean hasSameOwners(RingLayout other) {
        for (Region one : regions) {
            for (Region theirs : other.regions) {
                if (!one.tokens.intersect(theirs.tokens).isEmpty()
                        && !one.ring.hasSameOwners(theirs.ring)) {
                    return false;
                }
            }
        }
        return true;
    }
}
