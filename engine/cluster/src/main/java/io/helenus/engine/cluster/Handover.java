package io.helenus.engine.cluster;

import io.helenus.gossip.ring.RangeSet;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The progress of an operation that moves its token ranges in several steps. An operation without this record takes one step, which
/// covers the whole ring. [io.helenus.engine.maintenance.topology] has the design. Immutable.
///
/// @param switched the tokens whose reads go to the new replicas
/// @param steps those whose writes go to both the old and the new replicas, the oldest first
/// @param isPaused whether an operator has stopped its streaming
public record Handover(RangeSet switched, List<Step> steps, boolean isPaused) {
    static final Handover START = new Handover(RangeSet.EMPTY, List.of(), false);

    /// One that settles, one that streams, and the next one.
    static final int STEPS_MAX = 3;

    /// Token ranges whose reads switch in one log entry.
    ///
    /// @param startEpoch since which its pending replicas are the same; streaming must not miss a write of an earlier epoch
    /// @param hasSwitched whether it only waits until no node reads from the old replicas
    public record Step(RangeSet ranges, long startEpoch, boolean hasSwitched) {}

    public Handover {
        steps = List.copyOf(steps);
    }

    /// The oldest step that has not switched; null if there is none.
    public @Nullable Step current() {
        return steps.stream().filter(step -> !step.hasSwitched()).findFirst().orElse(null);
    }

    /// Whether the old replicas of a step still receive writes.
    public boolean isSettling() {
        return !steps.isEmpty() && steps.getFirst().hasSwitched();
    }

    /// Whether a step is open behind the current one.
    public boolean hasNextStep() {
        return steps.stream().filter(step -> !step.hasSwitched()).count() > 1;
    }

    /// Whether no token is left to switch after a step.
    public boolean isLast(Step step) {
        return switched.plus(step.ranges()).equals(RangeSet.ALL);
    }

    /// The tokens that have not switched, and that no step has.
    public RangeSet remaining() {
        return switched.plus(pending()).complement();
    }

    RangeSet pending() {
        return steps.stream().map(Step::ranges).reduce(RangeSet.EMPTY, RangeSet::plus);
    }

    Handover withSteps(List<Step> others) {
        return new Handover(switched, others, isPaused);
    }

    Handover withSwitched(Step step) {
        List<Step> next = new ArrayList<>(steps);
        next.set(steps.indexOf(step), new Step(step.ranges(), step.startEpoch(), true));
        return new Handover(switched.plus(step.ranges()), next, isPaused);
    }

    Handover withoutStreaming() {
        return new Handover(switched, steps.stream().filter(Step::hasSwitched).toList(), false);
    }

    /// The progress of the opposite operation, with the same replicas for every token.
    Handover reversed() {
        return new Handover(switched.complement(), withoutStreaming().steps, false);
    }
}
