package io.helenus.engine.maintenance.topology;

import io.helenus.engine.maintenance.topology.HandoverPlan.Piece;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/// Chooses the token ranges of one step. The source with the highest load gives a range first, and its load falls by that range.
/// Every receiver gets the same part of its own work, so that all finish the step together. Used once, by one thread.
final class StepSelection {
    /// A quota counts as used, and a remainder as negligible, below this part of a step.
    private static final double TOLERANCE = 0.1;

    private final HandoverPlan plan;
    private final RangeSet remaining;
    private final double share;
    private final ToDoubleFunction<Member> load;
    private final Map<Member, Double> quotas = new TreeMap<>();
    private final Map<Member, Double> granted = new TreeMap<>();
    private final Map<Member, Double> relief = new TreeMap<>();
    private final List<TokenRange> chosen = new ArrayList<>();

    private StepSelection(
            HandoverPlan plan, RangeSet remaining, double share, ToDoubleFunction<Member> load) {
        this.plan = plan;
        this.remaining = remaining;
        this.share = share;
        this.load = load;
    }

    /// The last step also has the tokens whose replicas do not change.
    ///
    /// @param remaining not empty
    /// @param share of the operation's work that the step should have
    /// @param load how urgently each source needed relief when the operation began
    static RangeSet next(
            HandoverPlan plan, RangeSet remaining, double share, ToDoubleFunction<Member> load) {
        if (plan.needsSingleStep() || share >= 1) {
            return remaining;
        }
        RangeSet step = new StepSelection(plan, remaining, share, load).select();
        boolean isLast = step.isEmpty() || plan.shareOf(remaining.minus(step)) < share / 2;
        return isLast ? remaining : step;
    }

    private RangeSet select() {
        for (Piece piece : plan.piecesIn(RangeSet.ALL)) {
            add(quotas, piece.gaining(), share * piece.range().share());
        }
        for (Piece piece : plan.piecesIn(remaining.complement())) {
            add(relief, piece.losing(), piece.range().share());
        }
        Map<Member, Deque<Piece>> bySource = new TreeMap<>();
        for (Piece piece : plan.piecesIn(remaining)) {
            for (Member source :
                    piece.losing().isEmpty() ? List.of(piece.source()) : piece.losing()) {
                bySource.computeIfAbsent(source, _ -> new ArrayDeque<>()).add(piece);
            }
        }
        record Source(Member member, double pressure, Deque<Piece> pieces) {}
        PriorityQueue<Source> sources =
                new PriorityQueue<>(
                        Comparator.comparingDouble((Source each) -> -each.pressure)
                                .thenComparing(Source::member));
        bySource.forEach((node, pieces) -> sources.add(new Source(node, pressure(node), pieces)));
        Set<TokenRange> seen = new HashSet<>(); // never iterated
        while (!sources.isEmpty()) {
            Source source = sources.remove();
            Piece piece = source.pieces.remove();
            if (seen.add(piece.range())) {
                take(piece);
            }
            if (!source.pieces.isEmpty()) {
                sources.add(new Source(source.member, pressure(source.member), source.pieces));
            }
        }
        return new RangeSet(chosen);
    }

    private double pressure(Member source) {
        return load.applyAsDouble(source)
                * (1 - relief.getOrDefault(source, 0.0) / plan.ownedBy(source));
    }

    /// Takes as much of a piece as its receivers' quotas allow.
    private void take(Piece piece) {
        double allowed = Double.MAX_VALUE;
        for (Member node : piece.gaining()) {
            double quota = quotas.getOrDefault(node, 0.0);
            double left = quota - granted.getOrDefault(node, 0.0);
            if (left <= TOLERANCE * quota) {
                return;
            }
            // Cleanup can drop a whole range without rewriting files, and a single receiver keeps
            // no other one waiting.
            double slack = (quotas.size() == 1 ? 1 : TOLERANCE) * quota;
            long copies = piece.gaining().stream().filter(node::equals).count();
            if (piece.range().share() * copies > left + slack) {
                allowed = Math.min(allowed, left / copies);
            }
        }
        TokenRange range = piece.range().prefix(allowed);
        chosen.add(range);
        add(granted, piece.gaining(), range.share());
        add(relief, piece.losing(), range.share());
    }

    private static void add(Map<Member, Double> sums, List<Member> nodes, double amount) {
        nodes.forEach(node -> sums.merge(node, amount, Double::sum));
    }
}
