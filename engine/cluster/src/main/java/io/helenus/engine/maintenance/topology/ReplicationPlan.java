package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.maintenance.streaming.FetchCause;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.maintenance.streaming.SourceHealth;
import io.helenus.engine.maintenance.streaming.SourcePlanner;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeMovement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Which nodes fetch which ranges of a group whose replication has changed. Immutable.
///
/// | round | node | sources |
/// |---|---|---|
/// | 1 | a new replica | all old replicas, as a write may be on only one of them |
/// | 1 | a replica that stays, if another one goes | the other old replicas: the new quorums need not overlap the old ones |
/// | 2 | a further replica in a data centre that had none | the first one there, so that the range crosses the link once |
///
/// A range that loses a replica waits for all its old and new replicas, so that no copy is deleted before the new replicas have every
/// write. Any other range can do without dead nodes, as can a global table without sources that are dead:
///
/// | dead node | is left out if |
/// |---|---|
/// | a source | the other old replicas overlap every old quorum ([SourcePlanner]) |
/// | a replica that stays | the live new replicas are a quorum, in all and in its data centre; repair updates it later |
/// | a new replica | never, because it would serve reads without any rows |
///
/// A node that is written off does not count as a replica that is lost: the operator has accepted the loss of its writes.
final class ReplicationPlan {
    static final int ROUNDS = 2;

    /// @param relay the source in round 2; null in round 1
    private record Fetch(Member target, RangeMovement movement, @Nullable Member relay) {
        int round() {
            return relay == null ? 1 : 2;
        }
    }

    private final ClusterState state;
    private final ReplicationGroup group;
    private final Set<UUID> dead;
    private final List<Fetch> fetches = new ArrayList<>();

    /// @param state in which reads of the keyspace still go to its old replicas
    /// @param dead the nodes that are not worth waiting for
    ReplicationPlan(ClusterState state, ReplicationGroup group, Set<UUID> dead) {
        this.state = state;
        this.group = group;
        this.dead = dead;
        if (group.isEmpty()) {
            return;
        }
        Placement before = Placement.of(state.ring(), state.readBy(group).onRing());
        Placement after = Placement.of(state.ring(), group.replication().onRing());
        if (!dropsRemovedReplicas(before)) {
            RangeMovement.between(before, after).forEach(each -> add(each, !each.lost().isEmpty()));
            return;
        }
        for (int i = 0; i < before.rangeCount(); i++) {
            add(
                    new RangeMovement(
                            before.range(i), before.naturalOfRange(i), after.naturalOfRange(i)),
                    true);
        }
    }

    /// Whether the old quorums counted replicas whose nodes have left the ring. The new quorums then need not overlap them,
    /// even if no range changes its nodes.
    private boolean dropsRemovedReplicas(Placement before) {
        int factor = state.readBy(group).totalFactor();
        return before.naturalOfRange(0).size() < factor
                && group.replication().totalFactor() < factor;
    }

    /// @param losesReplica whether the replicas that stay have to fetch from each other
    private void add(RangeMovement movement, boolean losesReplica) {
        List<Member> old = movement.before().members().stream().filter(this::isKept).toList();
        Map<String, Member> relays = new TreeMap<>(); // by data centre
        for (Member target : movement.after()) {
            boolean isNew = !movement.before().contains(target.hostId());
            boolean hasSource = old.stream().anyMatch(each -> !each.equals(target));
            if (!hasSource || (!isNew && isDispensable(target, movement))) {
                continue;
            }
            String datacenter = target.location().dataCenter();
            Member relay =
                    movement.before().countIn(datacenter) == 0
                            ? relays.putIfAbsent(datacenter, target)
                            : null;
            if (isNew || losesReplica) {
                fetches.add(new Fetch(target, movement, relay));
            }
        }
    }

    private boolean isDispensable(Member staying, RangeMovement movement) {
        boolean deletesCopies = movement.lost().members().stream().anyMatch(this::isKept);
        return !isLive(staying)
                && !(deletesCopies && isKept(staying))
                && hasQuorumsWithout(staying, movement);
    }

    private boolean hasQuorumsWithout(Member absent, RangeMovement movement) {
        String datacenter = absent.location().dataCenter();
        List<Member> live = movement.after().members().stream().filter(this::isLive).toList();
        long local =
                live.stream()
                        .filter(each -> each.location().dataCenter().equals(datacenter))
                        .count();
        Integer localFactor = group.replication().factorByDatacenter().get(datacenter);
        return 2 * live.size() > group.replication().totalFactor()
                && (localFactor == null || 2 * local > localFactor);
    }

    private boolean isLive(Member member) {
        return !dead.contains(member.hostId()) && isKept(member);
    }

    private boolean isKept(Member member) {
        return !state.operations().isWrittenOff(member.hostId());
    }

    /// The nodes that fetch something in a round, by host id.
    SortedMap<UUID, Member> targets(int round) {
        SortedMap<UUID, Member> targets = new TreeMap<>();
        for (Fetch fetch : fetches) {
            if (fetch.round() == round) {
                targets.put(fetch.target().hostId(), fetch.target());
            }
        }
        return targets;
    }

    /// @throws IllegalStateException if a required source cannot stream
    List<RangeFetch.Part> of(UUID hostId, int round, SourceHealth health) {
        List<RangeMovement> direct = new ArrayList<>();
        Map<Member, List<RangeMovement>> byRelay = new LinkedHashMap<>();
        for (Fetch fetch : fetches) {
            if (fetch.round() == round && fetch.target().hostId().equals(hostId)) {
                Member relay = fetch.relay();
                (relay == null ? direct : byRelay.computeIfAbsent(relay, _ -> new ArrayList<>()))
                        .add(fetch.movement());
            }
        }
        SourcePlanner planner =
                new SourcePlanner(
                        new RangeFetch.Request(FetchCause.REPLICATION_CHANGE, state, group),
                        hostId,
                        health.awaiting(this::isLive));
        List<RangeFetch.Part> parts = new ArrayList<>(planner.planMoved(direct));
        byRelay.forEach((relay, its) -> parts.addAll(planner.planRelayed(its, relay)));
        return parts;
    }
}
