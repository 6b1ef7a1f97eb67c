package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.maintenance.streaming.FetchCause;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.maintenance.streaming.SourceHealth;
import io.helenus.engine.maintenance.streaming.SourcePlanner;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// The ranges that a rebuild streams to this node, and the sources that it permits, for one cluster state. Most messages begin
/// as Cassandra's do. Planning throws `InvalidTransformationException`
/// if the request names something that does not exist or contradicts itself
record RebuildPlan(ClusterState state, ClusterNode self, RebuildRequest request) {
    private static final String NO_SOURCES = "Unable to find sufficient sources for streaming";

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
    /// @throws IllegalStateException if a required source cannot stream
    List<RangeFetch.Part> parts(SourceHealth health) {
        List<RangeFetch.Part> parts = new ArrayList<>();
        requireOwned(groups());
        for (ReplicationGroup group : groups()) {
            for (RangeFetch.Part part : plan(group, health)) {
                if (!part.from().isEmpty()) {
                    parts.add(part);
                } else if (!request.keyspace().isEmpty() && group.owner() == null) {
                    throw new InvalidTransformationException(
                            "%s range %s in %s: none of its other replicas is a permitted source"
                                    .formatted(NO_SOURCES, part.ranges().getFirst(), group));
                }
            }
        }
        return parts;
    }

    private List<RangeFetch.Part> plan(ReplicationGroup group, SourceHealth health) {
        RangeSet wanted =
                request.ranges().isEmpty() ? RangeSet.ALL : new RangeSet(request.ranges());
        var fetch = new RangeFetch.Request(FetchCause.REBUILD, state, group);
        try {
            return new SourcePlanner(fetch, self.hostId(), health, this::isSource)
                    .planOwned(wanted);
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    "%s %s: %s".formatted(NO_SOURCES, group, e.getMessage()), e);
        }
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

    private boolean isSource(Member member) {
        String dataCenter = member.location().dataCenter();
        return (request.sources().isEmpty() || request.sources().contains(member.hostId()))
                && (request.sourceDataCenter().isEmpty()
                        || request.sourceDataCenter().equals(dataCenter))
                && !(request.excludesLocalDataCenter()
                        && dataCenter.equals(self.location().dataCenter()));
    }
}
