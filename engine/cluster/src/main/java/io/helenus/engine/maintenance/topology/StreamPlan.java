package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.Handover;
import io.helenus.engine.cluster.NodeOperation;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.maintenance.streaming.QuorumOverlap;
import io.helenus.engine.maintenance.streaming.QuorumOverlap.Copy;
import io.helenus.engine.maintenance.streaming.QuorumOverlap.Verdict;
import io.helenus.engine.maintenance.streaming.RangeFetch.Part;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeMovement;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.Replicas;
import io.helenus.gossip.ring.ReplicationStrategy;
import io.helenus.gossip.ring.RingLayout;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/// The token ranges that change replicas in the current step of a ring change, with their streaming targets and sources.
/// Immutable.
final class StreamPlan {
    private record Sources(Set<UUID> from, Set<UUID> fallback) {}

    private final Map<ReplicationGroup, List<RangeMovement>> movements =
            new TreeMap<>(Comparator.comparing(ReplicationGroup::name));
    private final ClusterState state;
    private final boolean isLeaving;
    private final boolean isRemoval;
    private final boolean isGroup;
    private final boolean isDecommission;

    /// @param subject the node that joins, leaves or moves
    StreamPlan(ClusterState state, ClusterNode subject) {
        this.state = state;
        isLeaving = subject.state() == NodeState.LEAVING;
        isRemoval = state.operations().of(subject.hostId()) instanceof NodeOperation.Removal;
        isGroup = state.operations().isInGroup(subject.hostId());
        isDecommission = isLeaving && !isRemoval;
        RingLayout before = state.layout().withoutChanges();
        RingLayout after = state.layoutAfter(subject, tokens(state, subject));
        for (ReplicationGroup group : state.placedGroups()) {
            ReplicationStrategy strategy = state.readBy(group).onRing();
            movements.put(
                    group,
                    RangeMovement.between(
                            Placement.of(before, strategy), Placement.of(after, strategy)));
        }
    }

    private static RangeSet tokens(ClusterState state, ClusterNode subject) {
        Handover handover = state.handoverOf(subject);
        if (handover == null) {
            return RangeSet.ALL;
        }
        Handover.Step step = handover.current();
        return step == null ? RangeSet.EMPTY : step.ranges();
    }

    /// Nodes that need something, by host id.
    SortedMap<UUID, Member> gaining() {
        TreeMap<UUID, Member> gaining = new TreeMap<>();
        for (List<RangeMovement> ofGroup : movements.values()) {
            for (RangeMovement movement : ofGroup) {
                movement.gained().forEach(member -> gaining.put(member.hostId(), member));
                remainingTargets(movement).forEach(member -> gaining.put(member.hostId(), member));
            }
        }
        if (isRemoval) { // a lost node gets nothing; its own replacement or removal streams these
            // ranges
            gaining.keySet().removeAll(state.operations().lost());
        }
        return gaining;
    }

    /// The remaining replicas that stream a range because a forced decommission leaves it without a new one. The leaving node
    /// may have the only copy of a write. Replicas of other data centres take part only if its own has none left.
    private List<Member> remainingTargets(RangeMovement movement) {
        if (!isDecommission || !movement.gained().isEmpty()) {
            return List.of();
        }
        List<Member> all = usable(movement.after());
        List<Member> local = inDatacenterOf(movement.lost().members().getFirst(), all);
        return local.isEmpty() ? all : local;
    }

    /// What a node has to stream, and from where.
    ///
    /// If a replica hands a range over, that replica is the source: every acknowledged write then has as many copies as
    /// before. Otherwise (the old replica is dead, or the range had fewer replicas than its replication factor) no single
    /// replica is known to have every write, so all live replicas are sources, and they must overlap every quorum.
    ///
    /// @param canStream a live node that cannot is left out where others suffice, but is never taken for dead
    /// @throws IllegalStateException if a required source is down
    List<Part> of(
            UUID hostId,
            Predicate<Endpoint> isUp,
            Predicate<Member> canStream,
            Function<Member, Copy> copies) {
        List<Part> parts = new ArrayList<>();
        movements.forEach((group, ofGroup) -> {
            Map<Sources, List<TokenRange>> bySources = new LinkedHashMap<>();
            Map<Sources, List<TokenRange>> owned = new LinkedHashMap<>();
            for (RangeMovement movement : ofGroup) {
                if (hostIds(remainingTargets(movement)).contains(hostId)) {
                    Sources leaving =
                            requireUp(movement.lost().members(), usable(movement.after()), isUp);
                    owned.computeIfAbsent(leaving, _ -> new ArrayList<>()).add(movement.range());
                }
                for (Member gaining : movement.gained()) {
                    if (gaining.hostId().equals(hostId)) {
                        Sources sources =
                                isGroup
                                        ? sourcesInGroup(movement, gaining, isUp)
                                        : sources(
                                                state.readBy(group),
                                                movement,
                                                gaining,
                                                isUp,
                                                canStream,
                                                copies);
                        bySources
                                .computeIfAbsent(sources, _ -> new ArrayList<>())
                                .add(movement.range());
                    }
                }
            }
            bySources.forEach((sources, ranges) ->
                    parts.add(new Part(group, ranges, sources.from(), sources.fallback(), true)));
            owned.forEach((sources, ranges) ->
                    parts.add(new Part(group, ranges, sources.from(), sources.fallback(), false)));
        });
        assert parts.stream().noneMatch(part -> part.from().contains(hostId))
                : hostId + " would stream from itself";
        return parts;
    }

    private Sources sources(
            ReplicationParams replication,
            RangeMovement movement,
            Member gaining,
            Predicate<Endpoint> isUp,
            Predicate<Member> canStream,
            Function<Member, Copy> copies) {
        List<Member> staying = usable(movement.before().minus(movement.lost()));
        List<Member> live =
                staying.stream()
                        .filter(each -> isUp.test(each.endpoint()))
                        .filter(canStream)
                        .toList();
        String datacenter = gaining.location().dataCenter();
        Verdict verdict = QuorumOverlap.judge(replication, datacenter, staying, live, copies);
        List<Member> others = verdict == Verdict.SUFFICIENT ? live : staying;
        List<Member> lost = usable(movement.lost());
        boolean isLostDead =
                isLeaving && lost.stream().noneMatch(each -> isUp.test(each.endpoint()));
        return requireUp(lost.isEmpty() || isLostDead ? others : lost, others, isUp);
    }

    /// A range may exchange several replicas at once. Each new one streams from a different old one of its data centre, so a
    /// write keeps its number of copies there. Without such a partner it streams from all old replicas.
    private Sources sourcesInGroup(
            RangeMovement movement, Member gaining, Predicate<Endpoint> isUp) {
        List<Member> gained = inDatacenterOf(gaining, movement.gained().members());
        List<Member> lost = inDatacenterOf(gaining, usable(movement.lost()));
        List<Member> all = usable(movement.before());
        return requireUp(
                gained.size() == lost.size() ? List.of(lost.get(gained.indexOf(gaining))) : all,
                all,
                isUp);
    }

    /// By rack, so that partners tend to share one, and then by host id, so that all nodes pair them alike.
    private static List<Member> inDatacenterOf(Member gaining, List<Member> members) {
        return members.stream()
                .filter(each ->
                        each.location().dataCenter().equals(gaining.location().dataCenter()))
                .sorted(Comparator.comparing(Member::location).thenComparing(Member::hostId))
                .toList();
    }

    private static Sources requireUp(
            List<Member> from, List<Member> others, Predicate<Endpoint> isUp) {
        for (Member member : from) {
            if (!isUp.test(member.endpoint())) {
                throw new IllegalStateException(
                        "%s is down and is needed as a streaming source: start it"
                                .formatted(member));
            }
        }
        Set<UUID> fallback = hostIds(from);
        fallback.addAll(hostIds(others));
        return new Sources(hostIds(from), fallback);
    }

    /// Without the nodes that are lost or being replaced.
    private List<Member> usable(Replicas replicas) {
        return replicas.members().stream()
                .filter(each -> !state.operations().isWrittenOff(each.hostId()))
                .toList();
    }

    private static Set<UUID> hostIds(Collection<Member> members) {
        Set<UUID> hostIds = new LinkedHashSet<>();
        members.forEach(member -> hostIds.add(member.hostId()));
        return hostIds;
    }
}
