package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeMovement;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/// Which nodes fetch which ranges of a keyspace whose replication has changed, and from where. Immutable.
///
/// | round | node | sources |
/// |---|---|---|
/// | 1 | a new replica | all old replicas, as a write may be on only one of them |
/// | 1 | a replica that stays, if another one goes | the other old replicas: the new quorums need not overlap the old ones |
/// | 2 | a further replica in a data centre that had none | the first one there, so that the range crosses the link once |
final class ReplicationPlan {
    static final int ROUNDS = 2;

    private record Sources(Set<UUID> from, Set<UUID> fallback, boolean isPending) {}

    private record Fetch(int round, Member target, TokenRange range, Sources sources) {}

    private final KeyspaceSchema keyspace;
    private final List<Fetch> fetches = new ArrayList<>();

    /// @param state in which reads of the keyspace still go to its old replicas
    ReplicationPlan(ClusterState state, KeyspaceSchema keyspace) {
        this.keyspace = keyspace;
        if (!keyspace.tables().isEmpty()) {
            RangeMovement.between(
                            Placement.of(state.ring(), state.readBy(keyspace).onRing()),
                            Placement.of(state.ring(), keyspace.replication().onRing()))
                    .forEach(this::add);
        }
    }

    private void add(RangeMovement movement) {
        Set<UUID> old = new LinkedHashSet<>();
        movement.before().forEach(member -> old.add(member.hostId()));
        Map<String, UUID> relays = new TreeMap<>(); // by data centre
        for (Member target : movement.after()) {
            Set<UUID> from = new LinkedHashSet<>(old);
            boolean isNew = !from.remove(target.hostId());
            String datacenter = target.location().dataCenter();
            UUID relay =
                    movement.before().countIn(datacenter) == 0
                            ? relays.putIfAbsent(datacenter, target.hostId())
                            : null;
            if (from.isEmpty()) {
                continue;
            }
            if (relay != null) {
                fetches.add(
                        new Fetch(
                                2,
                                target,
                                movement.range(),
                                new Sources(Set.of(relay), with(old, relay), true)));
            } else if (isNew || !movement.lost().isEmpty()) {
                fetches.add(new Fetch(1, target, movement.range(), new Sources(from, old, isNew)));
            }
        }
    }

    private static Set<UUID> with(Set<UUID> some, UUID more) {
        Set<UUID> all = new LinkedHashSet<>(some);
        all.add(more);
        return all;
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

    List<RangeFetch.Part> of(UUID hostId, int round) {
        Map<Sources, List<TokenRange>> bySources = new LinkedHashMap<>();
        for (Fetch fetch : fetches) {
            if (fetch.round() == round && fetch.target().hostId().equals(hostId)) {
                bySources
                        .computeIfAbsent(fetch.sources(), _ -> new ArrayList<>())
                        .add(fetch.range());
            }
        }
        List<RangeFetch.Part> parts = new ArrayList<>();
        bySources.forEach((sources, ranges) ->
                parts.add(
                        new RangeFetch.Part(
                                keyspace,
                                ranges,
                                sources.from(),
                                sources.fallback(),
                                sources.isPending())));
        return parts;
    }
}
