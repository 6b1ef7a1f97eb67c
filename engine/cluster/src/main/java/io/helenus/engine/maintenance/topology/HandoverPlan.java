package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.Handover;
import io.helenus.engine.cluster.LastCopies;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.Replicas;
import io.helenus.gossip.ring.ReplicationStrategy;
import io.helenus.gossip.ring.Ring;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/// The token ranges that an operation hands over, and how much of its work each one is. The *weight* of a range is its share of
/// the ring times its new replicas, summed over the replication strategies. Immutable.
public final class HandoverPlan {
    /// A range between neighbouring tokens, whose replicas change.
    ///
    /// @param losing its old replicas, once for each strategy by which they lose it; likewise `gaining`
    /// @param source an old replica, by whose data the size of the range is estimated
    record Piece(TokenRange range, List<Member> losing, List<Member> gaining, Member source) {
        double weight() {
            return range.share() * gaining.size();
        }

        Piece limitedTo(TokenRange part) {
            return new Piece(part, losing, gaining, source);
        }
    }

    private final List<Piece> pieces = new ArrayList<>();
    private final Map<Member, Double> owned = new TreeMap<>();
    private final RangeSet switched;
    private boolean needsSingleStep;

    /// @param subject a node whose operation is streaming
    public HandoverPlan(ClusterState state, ClusterNode subject) {
        Handover handover = state.handoverOf(subject);
        switched = handover == null ? RangeSet.EMPTY : handover.switched();
        Set<ReplicationStrategy> strategies = new LinkedHashSet<>();
        for (ReplicationGroup group : state.placedGroups()) {
            strategies.add(state.readBy(group).onRing());
        }
        Ring after = state.ringAfter(subject);
        List<Placement> from = strategies.stream().map(s -> Placement.of(state.ring(), s)).toList();
        List<Placement> to = strategies.stream().map(s -> Placement.of(after, s)).toList();
        from.forEach(each ->
                each.ownership().forEach((node, share) -> owned.merge(node, share, Double::sum)));
        for (TokenRange range : state.ring().rangesWith(after)) {
            add(range, from, to);
        }
        // Taking the removal back would replace the node's only copy with an empty range.
        needsSingleStep |=
                OperationKind.of(state, subject) == OperationKind.REMOVAL
                        && !LastCopies.on(state, Set.of(subject.hostId())).isEmpty();
        // The quorums of an automatic factor grow with its replicas, and for all ranges at once.
        needsSingleStep |=
                state.placedGroups().stream()
                        .map(state::readBy)
                        .filter(ReplicationParams::isAutomatic)
                        .distinct()
                        .anyMatch(each ->
                                !each.limitedTo(state.ring().members())
                                        .equals(each.limitedTo(after.members())));
    }

    private void add(TokenRange range, List<Placement> from, List<Placement> to) {
        List<Member> losing = new ArrayList<>();
        List<Member> gaining = new ArrayList<>();
        List<Member> old = new ArrayList<>();
        for (int i = 0; i < from.size(); i++) {
            Replicas before = from.get(i).natural(range.right());
            Replicas after = to.get(i).natural(range.right());
            losing.addAll(before.minus(after).members());
            gaining.addAll(after.minus(before).members());
            old.addAll(before.members());
            // Quorums count the replicas of a keyspace, not those of a range.
            needsSingleStep |= after.size() < before.size();
        }
        if (!gaining.isEmpty() && !old.isEmpty()) {
            Member source = (losing.isEmpty() ? old : losing).getFirst();
            pieces.add(new Piece(range, losing, gaining, source));
        }
    }

    /// Whether all ranges have to switch at once, or none moves.
    boolean needsSingleStep() {
        return needsSingleStep || pieces.isEmpty();
    }

    /// The parts of the pieces that lie in some tokens, in ring order.
    List<Piece> piecesIn(RangeSet tokens) {
        List<Piece> inside = new ArrayList<>();
        int first = 0;
        for (TokenRange range : tokens.ranges()) {
            while (first < pieces.size() && pieces.get(first).range.right() <= range.left()) {
                first++;
            }
            for (int i = first; i < pieces.size(); i++) {
                TokenRange common = pieces.get(i).range.intersect(range);
                if (common == null) {
                    break;
                }
                inside.add(pieces.get(i).limitedTo(common));
            }
        }
        return inside;
    }

    /// The part of the operation's work that lies in some tokens, from 0 to 1.
    public double shareOf(RangeSet tokens) {
        double total = weight(pieces);
        return total == 0 ? 0 : Math.min(1, weight(piecesIn(tokens)) / total);
    }

    /// The part whose reads go to the new replicas already, from 0 to 1.
    public double handedOver() {
        return shareOf(switched);
    }

    private static double weight(List<Piece> some) {
        return some.stream().mapToDouble(Piece::weight).sum();
    }

    /// The shares of the ring that a node has before the operation, summed over the strategies.
    double ownedBy(Member node) {
        return owned.getOrDefault(node, 0.0);
    }

    /// The nodes that have ranges before the operation.
    List<Member> owners() {
        return List.copyOf(owned.keySet());
    }

    /// About how many bytes the node that gains most receives in the whole operation.
    double bytesOfLargestReceiver(ToDoubleFunction<Member> dataBytes) {
        Map<Member, Double> bytes = new TreeMap<>();
        for (Piece piece : pieces) {
            double each =
                    dataBytes.applyAsDouble(piece.source)
                            * piece.range.share()
                            / ownedBy(piece.source);
            piece.gaining.forEach(node -> bytes.merge(node, each, Double::sum));
        }
        return bytes.values().stream().max(Double::compare).orElse(0.0);
    }
}
