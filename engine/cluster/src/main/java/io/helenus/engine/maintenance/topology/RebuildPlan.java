package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;

/// The ranges that a rebuild streams to this node, and their sources, for one cluster state. Most messages begin
/// as Cassandra's do. Planning throws `InvalidTransformationException`
/// if the request names something that does not exist or contradicts itself
record RebuildPlan(ClusterState state, ClusterNode self, RebuildRequest request) {

    public RebuildPlan {
        requireDataCenter(state, self, request);
        if (!request.keyspace().isEmpty() && state.schema().keyspace(request.keyspace()) == null) {
            throw new InvalidTransformationException(
                    "Keyspace %s does not exist".formatted(request.keyspace()));
        }
        if (request.keyspace().isEmpty() && !request.ranges().isEmpty()) {
            throw new InvalidTransformationException("Cannot specify tokens without keyspace.");
        }
        if (request.sources().contains(self.hostId())) {
            throw new InvalidTransformationException(
                    "This host was specified as a source for rebuilding. Sources for a rebuild can only be other nodes in the cluster.");
        }
    }

    private static void requireDataCenter(
            ClusterState state, ClusterNode self, RebuildRequest request) {
        String name = request.sourceDataCenter();
        SortedSet<String> known = new TreeSet<>();
        state.nodes().values().forEach(node -> known.add(node.location().dataCenter()));
        if (!name.isEmpty() && !known.contains(name)) {
            throw new InvalidTransformationException(
                    "Provided datacenter '%s' is not a valid datacenter, available datacenters are: %s"
                            .formatted(name, String.join(",", known)));
        }
        if (request.excludesLocalDataCenter() && name.equals(self.location().dataCenter())) {
            throw new InvalidTransformationException(
                    "Cannot set source data center to be local data center, when excludeLocalDataCenter flag is set");
        }
    }

    /// Leaves out the ranges that have no permitted source. That is an error only if the request names their
    /// keyspace.
    ///
    /// @throws InvalidTransformationException if a requested range is not this node's, or has no source
    /// @throws IllegalStateException if all sources of a range are down
    List<RangeFetch.Part> parts(Predicate<ClusterNode> isUp) {
        List<RangeFetch.Part> parts = new ArrayList<>();
        requireOwned(groups());
        for (ReplicationGroup group : groups()) {
            Placement placement = state.readPlacement(state.readBy(group));
            Map<Set<UUID>, List<TokenRange>> bySources = new LinkedHashMap<>();
            for (int i = 0; i < placement.rangeCount(); i++) {
                List<TokenRange> wanted = requested(placement.range(i));
                if (!wanted.isEmpty() && placement.naturalOfRange(i).contains(self.hostId())) {
                    Set<UUID> sources = sources(group, placement, i, isUp);
                    bySources.computeIfAbsent(sources, _ -> new ArrayList<>()).addAll(wanted);
                }
            }
            bySources.remove(Set.of());
            bySources.forEach((sources, ranges) ->
                    parts.add(new RangeFetch.Part(group, ranges, sources, sources, false)));
        }
        return parts;
    }

    /// The groups that the request covers, and that have something to stream.
    List<ReplicationGroup> groups() {
        return state.placedGroups().stream()
                .filter(group ->
                        request.keyspace().isEmpty()
                                || request.keyspace().equals(group.keyspace().name()))
                .toList();
    }

    private void requireOwned(List<ReplicationGroup> groups) {
        RangeSet owned =
                groups.stream()
                        .map(group -> new RangeSet(OwnedRanges.of(state, group, self.hostId())))
                        .reduce(RangeSet::plus)
                        .orElse(RangeSet.ALL);
        for (TokenRange range : request.ranges()) {
            if (!owned.covers(range)) {
                throw new InvalidTransformationException(
                        "The specified range %s is not a range that is owned by this node."
                                .formatted(range));
            }
        }
    }

    /// The parts of a range that the request asks for.
    private List<TokenRange> requested(TokenRange range) {
        if (request.ranges().isEmpty()) {
            return List.of(range);
        }
        return RangeSet.of(range).intersect(new RangeSet(request.ranges())).ranges();
    }

    private Set<UUID> sources(
            ReplicationGroup group, Placement placement, int index, Predicate<ClusterNode> isUp) {
        List<Member> permitted =
                placement.naturalOfRange(index).members().stream().filter(this::isSource).toList();
        Set<UUID> live = new TreeSet<>();
        for (Member member : permitted) {
            ClusterNode node = state.node(member.hostId());
            if (node != null && isUp.test(node)) {
                live.add(member.hostId());
            }
        }
        if (live.isEmpty()) {
            String text =
                    "Unable to find sufficient sources for streaming range %s in %s"
                            .formatted(placement.range(index), group);
            if (!permitted.isEmpty()) {
                throw new IllegalStateException(
                        "%s: %s are down or behind in the cluster metadata"
                                .formatted(text, permitted));
            }
            if (!request.keyspace().isEmpty() && group.owner() == null) {
                throw new InvalidTransformationException(
                        "%s: none of its other replicas is a permitted source".formatted(text));
            }
        }
        return live;
    }

    private boolean isSource(Member member) {
        String dataCenter = member.location().dataCenter();
        return !member.hostId().equals(self.hostId())
                && (request.sources().isEmpty() || request.sources().contains(member.hostId()))
                && (request.sourceDataCenter().isEmpty()
                        || request.sourceDataCenter().equals(dataCenter))
                && !(request.excludesLocalDataCenter()
                        && dataCenter.equals(self.location().dataCenter()));
    }
}
