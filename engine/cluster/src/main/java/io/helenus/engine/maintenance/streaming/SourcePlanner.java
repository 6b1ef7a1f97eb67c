package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.maintenance.streaming.QuorumOverlap.Copy;
import io.helenus.engine.maintenance.streaming.QuorumOverlap.Verdict;
import io.helenus.engine.maintenance.streaming.RangeFetch.Part;
import io.helenus.engine.maintenance.streaming.Sources.Completeness;
import io.helenus.engine.schema.TableSchema;
import io.helenus.gossip.Location;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeMovement;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.Replicas;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses the replicas from which a node fetches token ranges of one replication group, whatever the cause. Immutable.
///
/// Two rules hold for every cause:
///
/// - A replica that gives a range up is a source, because it deletes its copy afterwards and may have the only one. Only the
///   quorum writes of a global table make that unnecessary.
/// - Unless the receiver takes the place of one complete replica, the sources overlap every quorum ([QuorumOverlap]).
///   A replica that is rolled back or corrupt does not count for that.
///
/// | cause | sources | if a required one cannot stream |
/// |---|---|---|
/// | ring change | the replica whose place the receiver takes; without one, all live replicas | throws |
/// | replication change, rebuild | all live replicas | throws |
/// | rollback, crash | all live replicas, because some may be rolled back unnoticed | the part names the obstacle |
/// | corruption | the nearest replicas that suffice, because each sends all its files | throws |
///
/// A node that is written off is never a source: the operator has accepted the loss of its writes. The exception is an
/// [IllegalStateException] that names the replica.
public final class SourcePlanner {
    private record Choice(Sources sources, boolean isPending) {}

    private final RangeFetch.Request request;
    private final ClusterState state;
    private final UUID receiver;
    private final SourceHealth health;
    private final Predicate<Member> isPermitted;

    public SourcePlanner(RangeFetch.Request request, UUID receiver, SourceHealth health) {
        this(request, receiver, health, _ -> true);
    }

    /// @param isPermitted the replicas to which the operator has limited a rebuild
    public SourcePlanner(
            RangeFetch.Request request,
            UUID receiver,
            SourceHealth health,
            Predicate<Member> isPermitted) {
        this.request = request;
        this.receiver = receiver;
        this.health = health;
        this.isPermitted = isPermitted;
        state = request.state();
    }

    /// Plans those of some ranges that the receiver replicates already, from the replicas that serve their reads.
    public List<Part> planOwned(RangeSet ranges) {
        RangeSet wanted =
                ranges.intersect(new RangeSet(OwnedRanges.of(state, request.group(), receiver)));
        Placement placement = state.readPlacement(state.readBy(request.group()));
        List<RangeMovement> unmoved = new ArrayList<>();
        for (int i = 0; state.node(receiver) != null && i < placement.rangeCount(); i++) {
            Replicas replicas = placement.naturalOfRange(i);
            for (TokenRange range : wanted.intersect(RangeSet.of(placement.range(i))).ranges()) {
                unmoved.add(new RangeMovement(range, replicas, replicas));
            }
        }
        return parts(unmoved, each -> new Choice(sources(each), false));
    }

    /// Plans ranges whose replicas change.
    public List<Part> planMoved(List<RangeMovement> movements) {
        return parts(
                movements, each -> new Choice(sources(each), !each.before().contains(receiver)));
    }

    /// Plans new ranges that another new replica has fetched completely.
    public List<Part> planRelayed(List<RangeMovement> movements, Member relay) {
        return parts(movements, each -> new Choice(relayed(each, relay), true));
    }

    private List<Part> parts(List<RangeMovement> movements, Function<RangeMovement, Choice> rule) {
        Map<Choice, List<TokenRange>> ranges = new LinkedHashMap<>();
        for (RangeMovement movement : movements) {
            ranges.computeIfAbsent(rule.apply(movement), _ -> new ArrayList<>())
                    .add(movement.range());
        }
        List<Part> parts = new ArrayList<>();
        ranges.forEach((choice, its) ->
                parts.add(new Part(request, its, choice.sources(), choice.isPending())));
        return parts;
    }

    private Sources sources(RangeMovement movement) {
        return switch (request.cause()) {
            case RING_CHANGE -> {
                List<Member> predecessors = predecessors(movement);
                yield !predecessors.isEmpty() && predecessors.stream().allMatch(this::isComplete)
                        ? exactly(movement, predecessors)
                        : overlapping(movement);
            }
            case REPLICATION_CHANGE, REBUILD, ROLLBACK, CRASH -> overlapping(movement);
            case CORRUPTION -> nearest(movement);
        };
    }

    private Sources relayed(RangeMovement movement, Member relay) {
        if (isComplete(relay)) {
            return exactly(movement, List.of(relay));
        }
        return overlapping(movement);
    }

    /// The outgoing replicas whose copies the receiver takes over, so that every write keeps its number of copies. Where a range
    /// exchanges several replicas, each new one has a different predecessor in its data centre. Empty if the range gains more
    /// replicas than it loses.
    private List<Member> predecessors(RangeMovement movement) {
        List<Member> gained = movement.gained().members();
        List<Member> outgoing = outgoing(movement);
        if (gained.size() <= 1 && gained.size() <= outgoing.size()) {
            return outgoing;
        }
        List<Member> local = inReceiversDatacenter(gained);
        List<Member> partners = inReceiversDatacenter(outgoing);
        int index = local.stream().map(Member::hostId).toList().indexOf(receiver);
        return index >= 0 && local.size() == partners.size()
                ? List.of(partners.get(index))
                : List.of();
    }

    /// By rack, so that partners tend to share one, and then by host id, so that all nodes pair them alike.
    private List<Member> inReceiversDatacenter(List<Member> members) {
        return members.stream()
                .filter(each -> each.location().dataCenter().equals(location().dataCenter()))
                .sorted(Comparator.comparing(Member::location).thenComparing(Member::hostId))
                .toList();
    }

    /// The replicas that give the range up, without a dead one that is being removed.
    private List<Member> outgoing(RangeMovement movement) {
        return candidates(movement).stream()
                .filter(each -> !movement.after().contains(each.hostId()))
                .filter(each -> movement.before().contains(receiver) || !isDeadAndLeaving(each))
                .toList();
    }

    private boolean isDeadAndLeaving(Member replica) {
        ClusterNode node = state.node(replica.hostId());
        return request.cause() == FetchCause.RING_CHANGE
                && node != null
                && node.state() == NodeState.LEAVING
                && !state.operations().isInGroup(replica.hostId())
                && health.isDown(replica);
    }

    /// The replicas whose copies count. The receiver's own does, unless that is what has been lost.
    private List<Member> candidates(RangeMovement movement) {
        boolean isOwnCopyLost =
                request.cause().isCatchUp() || request.cause() == FetchCause.CORRUPTION;
        return movement.before().members().stream()
                .filter(each -> !state.operations().isWrittenOff(each.hostId()))
                .filter(each -> isReceiver(each) ? !isOwnCopyLost : isPermitted.test(each))
                .toList();
    }

    /// The candidates that can come back: a dead node that is being removed cannot.
    private List<Member> remaining(RangeMovement movement) {
        List<Member> outgoing = outgoing(movement);
        return candidates(movement).stream()
                .filter(each -> movement.after().contains(each.hostId()) || outgoing.contains(each))
                .toList();
    }

    private Sources exactly(RangeMovement movement, List<Member> sources) {
        requireAvailable(sources);
        return new Sources(
                hostIds(sources), fallback(movement, sources), Completeness.COMPLETE, false, null);
    }

    private Sources overlapping(RangeMovement movement) {
        List<Member> all = remaining(movement);
        List<Member> outgoing = outgoing(movement);
        List<Member> chosen =
                all.stream()
                        .filter(each ->
                                isAvailable(each)
                                        || (outgoing.contains(each) && !hasOnlyQuorumWrites())
                                        || health.isAwaited().test(each))
                        .toList();
        // A rebuild that finds only its own copy would report success without any work.
        boolean isIdle = request.cause() == FetchCause.REBUILD && others(chosen).isEmpty();
        boolean suffices = !isIdle && judge(movement, all, chosen) == Verdict.SUFFICIENT;
        String obstacle = obstacle(suffices ? chosen : all);
        if (obstacle != null && !request.cause().isCatchUp()) {
            throw new IllegalStateException(obstacle);
        }
        return new Sources(
                hostIds(others(chosen)),
                obstacle == null ? fallback(movement, chosen) : hostIds(chosen),
                obstacle == null ? Completeness.COMPLETE : Completeness.PARTIAL,
                obstacle == null && chosen.size() < all.size(),
                obstacle);
    }

    private Sources nearest(RangeMovement movement) {
        List<Member> all = new ArrayList<>(movement.before().closestTo(location()).members());
        all.retainAll(candidates(movement));
        List<Member> intact =
                all.stream().filter(each -> health.copies().apply(each) != Copy.CORRUPT).toList();
        if (intact.isEmpty()) {
            return new Sources(hostIds(all), hostIds(all), Completeness.REMAINS, false, null);
        }
        List<Member> chosen = new ArrayList<>();
        for (Member replica : intact.stream().filter(this::isAvailable).toList()) {
            chosen.add(replica);
            if (judge(movement, intact, chosen) != Verdict.INSUFFICIENT) {
                Completeness completeness =
                        judge(movement, all, chosen) == Verdict.SUFFICIENT
                                ? Completeness.COMPLETE
                                : Completeness.PARTIAL;
                return new Sources(hostIds(chosen), hostIds(chosen), completeness, false, null);
            }
        }
        throw new IllegalStateException(obstacle(intact));
    }

    /// The live replicas if they suffice without any one source, and otherwise all. A receiver that has lost rows, or that is
    /// rebuilt, does not make up for a corrupt source.
    private Set<UUID> fallback(RangeMovement movement, List<Member> sources) {
        List<Member> all = remaining(movement);
        List<Member> live = all.stream().filter(this::isAvailable).toList();
        boolean suffice =
                sources.stream()
                        .allMatch(corrupt ->
                                judge(movement, without(corrupt, all), without(corrupt, live))
                                        == Verdict.SUFFICIENT);
        Set<UUID> fallback = hostIds(sources);
        fallback.addAll(hostIds(suffice ? live : all));
        if (request.cause() == FetchCause.REBUILD) {
            fallback.remove(receiver);
        }
        return fallback;
    }

    /// Whether the group is a global table, whose regions acknowledge every write at a local quorum. Its replication changes without a
    /// replica that is down, if the sources overlap the quorums of all regions.
    private boolean hasOnlyQuorumWrites() {
        TableSchema owner = request.group().owner();
        return request.cause() == FetchCause.REPLICATION_CHANGE
                && owner != null
                && owner.options().dynamodb().isRegional();
    }

    /// The least verdict for the data centres whose local quorums have to be kept: the receiver's, or all if the quorums change.
    private Verdict judge(RangeMovement movement, List<Member> all, List<Member> sources) {
        Stream<Location> locations =
                request.cause() == FetchCause.REPLICATION_CHANGE
                        ? (hasOnlyQuorumWrites()
                                        ? Stream.concat(
                                                all.stream(), movement.after().members().stream())
                                        : movement.after().members().stream())
                                .map(Member::location)
                        : Stream.of(location());
        return locations
                .map(Location::dataCenter)
                .distinct()
                .map(datacenter ->
                        QuorumOverlap.judge(
                                state.readBy(request.group()),
                                datacenter,
                                all,
                                sources,
                                health.copies()))
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private void requireAvailable(List<Member> sources) {
        String obstacle = obstacle(sources);
        if (obstacle != null) {
            throw new IllegalStateException(obstacle);
        }
    }

    /// Why the first of some replicas that cannot stream does not; null if all can.
    private @Nullable String obstacle(List<Member> replicas) {
        for (Member replica : others(replicas)) {
            Impairment impairment = health.obstacle(replica);
            if (impairment != null) {
                return impairment.blocksStreamingFrom(replica);
            }
        }
        return null;
    }

    private boolean isAvailable(Member replica) {
        return isReceiver(replica) || health.obstacle(replica) == null;
    }

    private boolean isComplete(Member replica) {
        return health.copies().apply(replica) == Copy.COMPLETE;
    }

    private boolean isReceiver(Member replica) {
        return replica.hostId().equals(receiver);
    }

    private Location location() {
        return Objects.requireNonNull(state.node(receiver)).location();
    }

    private List<Member> others(List<Member> replicas) {
        return replicas.stream().filter(each -> !isReceiver(each)).toList();
    }

    private static List<Member> without(Member replica, List<Member> replicas) {
        return replicas.stream().filter(each -> !each.equals(replica)).toList();
    }

    private static Set<UUID> hostIds(List<Member> replicas) {
        Set<UUID> hostIds = new LinkedHashSet<>();
        replicas.forEach(replica -> hostIds.add(replica.hostId()));
        return hostIds;
    }
}
