package io.helenus.engine.cluster.placement;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.clock.ClockProbe;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.Location;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.Replicas;
import io.helenus.gossip.ring.Ring;
import io.helenus.gossip.ring.RingChange;
import io.helenus.gossip.ring.RingLayout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The replica placement of all tables, updated as the cluster metadata and gossip change. Any thread.
public final class ClusterReplicas {
    /// Further candidates for a sloppy quorum, because the next nodes may be full or down themselves.
    private static final int EXTRA_SUBSTITUTES = 2;

    private static final long MIX = 0x9e3779b97f4a7c15L;

    private record Bound(String keyspace, TableReplicas replicas) {}

    private final UUID self;
    private final Location location;
    private final TableReplicas.Gate gate;
    private final Map<String, Bound> bound = new HashMap<>(); // by base table id, or keyspace name
    private final Map<Replication, ReplicaLayout> layouts = new HashMap<>(); // of this ring
    private final Set<Endpoint> up = new HashSet<>();
    private Map<UUID, ReplicaNode> nodes = Map.of();
    private volatile List<ReplicaNode> neighbours = List.of();
    private volatile List<ReplicaNode> all = List.of();
    private volatile Schema schema = Schema.empty();
    private Ring ring = Ring.EMPTY;
    private List<RingChange> changes = List.of();
    private RingLayout regions = RingLayout.EMPTY;
    private GrowingRing growth = GrowingRing.withoutJoiners(RingLayout.EMPTY);
    private Map<String, String> outages = Map.of(); // by base table id; never iterated
    private volatile Map<String, Replication> replications = Map.of();
    private Set<UUID> beingRemoved = Set.of(); // never iterated
    private long version;
    private long epoch; // of the state that the placement has
    private volatile long downDigest;

    /// @param self host id of this node
    public ClusterReplicas(UUID self, Location location, TableReplicas.Gate gate) {
        this.self = self;
        this.location = location;
        this.gate = gate;
    }

    /// The replicas of a table and of its views and change log.
    ///
    /// @param table the [base id][TableSchema#baseId]
    /// @param params its replication, which applies until the cluster state has the table: a node installs the schema first
    public synchronized TableReplicas of(String keyspace, UUID table, ReplicationParams params) {
        String id = table.toString();
        Bound known = bound.get(id);
        if (known != null) {
            return known.replicas();
        }
        Replication replication = replicationOf(id, keyspace);
        boolean isAhead =
                replication == null
                        || (schema.table(table) == null && !replication.target().equals(params));
        return bind(
                id,
                keyspace,
                replication == null || isAhead ? new Replication(params) : replication);
    }

    /// The replicas of a table, view or change log; null if the cluster does not have it.
    public synchronized @Nullable TableReplicas find(UUID tableId) {
        TableSchema table = schema.table(tableId);
        return table == null ? null : find(table.baseId().toString(), table.keyspace());
    }

    /// The replicas of the group with a [ReplicationGroup#id]; null if the cluster does not have it.
    public synchronized @Nullable TableReplicas findGroup(String id) {
        ReplicationGroup group = schema.group(id);
        return group == null ? null : find(id, group.keyspace().name());
    }

    private @Nullable TableReplicas find(String id, String keyspace) {
        Bound known = bound.get(id);
        if (known != null) {
            return known.replicas();
        }
        Replication replication = replicationOf(id, keyspace);
        return replication == null ? null : bind(id, keyspace, replication);
    }

    private @Nullable Replication replicationOf(String id, String keyspace) {
        return replications.getOrDefault(id, replications.get(keyspace));
    }

    private TableReplicas bind(String id, String keyspace, Replication replication) {
        TableReplicas replicas = new TableReplicas(layout(replication), gate);
        replicas.setOutage(outages.get(id));
        bound.put(id, new Bound(keyspace, replicas));
        return replicas;
    }

    /// @param byTable the error of each table that must not be served, by its base id
    synchronized void setOutages(Map<String, String> byTable) {
        if (!byTable.equals(outages)) {
            outages = byTable;
            bound.forEach((id, each) -> each.replicas().setOutage(byTable.get(id)));
        }
    }

    /// Applies a cluster state. Dropped tables are forgotten first: their requests in flight would otherwise go to the
    /// keyspace's replicas, which may be in other data centres.
    synchronized void changed(
            ClusterState state, Set<UUID> dead, Map<String, Replication> byGroup) {
        Schema now = state.schema();
        for (TableSchema table : schema.tablesNotIn(now)) {
            if (now.table(table.id()) == null) {
                bound.remove(table.id().toString());
            }
        }
        schema = now;
        changed(
                state.ring(),
                state.ringChanges(),
                state.layout(),
                GrowingRing.of(state),
                dead,
                byGroup);
        epoch = state.epoch();
    }

    /// Whether a data centre must store nothing of a table, view or change log: the table has a replication of its own, which
    /// gives that data centre no replica, not even a pending one. Takes no lock.
    public boolean excludes(UUID tableId, String datacenter) {
        TableSchema table = schema.table(tableId);
        Replication own = table == null ? null : replications.get(table.baseId().toString());
        return own != null && own.excludes(datacenter);
    }

    /// Increases whenever the ring or any replication changes.
    public synchronized long version() {
        return version;
    }

    /// Applies a change of the ring or of a replication.
    ///
    /// @param present nodes that own ranges
    /// @param underWay what is about to change them
    /// @param byGroup the replication of each [ReplicationGroup#id]
    /// @param dead the nodes that `removenode` has taken out of the ring, but not yet out of the cluster
    public synchronized void changed(
            Ring present,
            List<RingChange> underWay,
            Set<UUID> dead,
            Map<String, Replication> byGroup) {
        RingLayout whole = RingLayout.of(present, underWay);
        changed(present, underWay, whole, GrowingRing.withoutJoiners(whole), dead, byGroup);
    }

    private synchronized void changed(
            Ring present,
            List<RingChange> underWay,
            RingLayout byToken,
            GrowingRing growing,
            Set<UUID> dead,
            Map<String, Replication> byGroup) {
        boolean isSameRing =
                present.equals(ring)
                        && underWay.equals(changes)
                        && byToken.equals(regions)
                        && growing.equals(growth)
                        && dead.equals(beingRemoved);
        beingRemoved = dead;
        regions = byToken;
        growth = growing;
        if (!isSameRing) {
            moved(present, underWay);
        } else if (byGroup.equals(replications)) {
            return;
        }
        version++;
        replications = Map.copyOf(byGroup);
        bound.values().removeIf(each -> !replications.containsKey(each.keyspace()));
        layouts.keySet().retainAll(Set.copyOf(replications.values()));
        bound.forEach((id, each) ->
                each.replicas()
                        .areAt(
                                layout(Objects.requireNonNull(replicationOf(id, each.keyspace()))),
                                epoch));
    }

    private void moved(Ring present, List<RingChange> underWay) {
        ring = present;
        changes = List.copyOf(underWay);
        Map<UUID, ReplicaNode> next = new HashMap<>();
        List<Member> members = new ArrayList<>(present.members());
        for (RingChange change : underWay) {
            if (change instanceof RingChange.Join join) {
                members.add(join.member());
            } else if (change instanceof RingChange.Replace replace) {
                members.add(replace.member());
            } else if (change instanceof RingChange.Group group) {
                members.addAll(group.added().members());
            }
        }
        for (Member member : members) {
            ReplicaNode known = nodes.get(member.hostId());
            next.put(
                    member.hostId(),
                    known != null && known.member().equals(member) ? known : node(member));
        }
        for (ReplicaNode before : nodes.values()) {
            ReplicaNode now = next.get(before.member().hostId());
            if (now != null && !now.endpoint().equals(before.endpoint())) {
                now.setStaleness(before.staleness());
                before.setUp(false); // work in progress must not reach the address's next owner
            }
        }
        nodes = next;
        all =
                next.values().stream()
                        .sorted(
                                Comparator.comparing((ReplicaNode node) -> !node.isSelf())
                                        .thenComparing(ReplicaNode::member))
                        .toList();
        neighbours =
                regions.members().stream()
                        .map(member -> next.get(member.hostId()))
                        .filter(ReplicaNode::isInLocalDatacenter)
                        .toList();
        layouts.clear();
        digestDownNodes();
    }

    private ReplicaNode node(Member member) {
        return new ReplicaNode(
                member,
                member.hostId().equals(self),
                member.location().dataCenter().equals(location.dataCenter()),
                member.location().equals(location),
                up.contains(member.endpoint()));
    }

    private ReplicaLayout layout(Replication replication) {
        ReplicaLayout known = layouts.get(replication);
        if (known == null) {
            known = place(replication);
            layouts.put(replication, known);
        }
        return known;
    }

    private ReplicaLayout place(Replication replication) {
        ReplicationParams reads = replication.reads();
        ReplicaCounts counts = new ReplicaCounts(growth.counted(reads), location.dataCenter());
        if (reads.strategy() == ReplicationParams.Strategy.LOCAL || isAlone()) {
            return ReplicaLayout.alone(counts);
        }
        ReplicationParams others = replication.others();
        Placement placement = Placement.of(regions, reads.onRing());
        Placement more = others == null ? null : Placement.of(regions, others.onRing());
        Map<List<List<ReplicaNode>>, ReplicaSet> known = new HashMap<>(); // asked, never iterated
        ReplicaSet[] sets = new ReplicaSet[placement.rangeCount()];
        for (int i = 0; i < sets.length; i++) {
            Replicas having = placement.naturalOfRange(i);
            long last = placement.range(i).right();
            Set<Member> gaining = new LinkedHashSet<>(placement.pendingOfRange(i).members());
            if (more != null) { // its ranges are the same: they are those of the ring
                gaining.addAll(more.writes(last).minus(having).members());
            } else {
                gaining.removeIf(member -> isRemovedWithoutSuccessor(member, having, reads));
            }
            List<ReplicaNode> natural = nearestFirst(having);
            List<ReplicaNode> pending = nearestFirst(gaining);
            List<ReplicaNode> next =
                    reads.hasSloppyQuorum() ? following(last, natural, pending) : List.of();
            List<ReplicaNode> relocated =
                    more == null
                            ? List.of()
                            : replication.hasMoved()
                                    ? outgoing(more, placement, last)
                                    : outgoing(placement, more, last);
            List<ReplicaNode> outgoing = withLeaving(last, relocated, natural, pending);
            sets[i] =
                    pending.isEmpty()
                            ? known.computeIfAbsent(
                                    List.of(natural, next, outgoing),
                                    _ -> new ReplicaSet(natural, List.of(), next, outgoing, sets))
                            : new ReplicaSet(natural, pending, next, outgoing, sets);
        }
        return ReplicaLayout.spread(counts, otherCounts(replication), placement, sets);
    }

    /// The counts by which other nodes may read during a replication change, or a bootstrap that adds replicas.
    private List<ReplicaCounts> otherCounts(Replication replication) {
        ReplicationParams others = replication.others();
        return Stream.of(
                        others == null ? null : growth.counted(others),
                        growth.countedAcrossSwitch(replication.reads()))
                .filter(Objects::nonNull)
                .map(factors -> new ReplicaCounts(factors, location.dataCenter()))
                .toList();
    }

    /// A former replica stays pending so that reads by the old ring find new writes. If no node has taken its place, all
    /// natural replicas are in the old ring too, and counting the dead node would only make writes unavailable.
    private boolean isRemovedWithoutSuccessor(
            Member member, Replicas natural, ReplicationParams replication) {
        if (!beingRemoved.contains(member.hostId()) || natural.isEmpty()) {
            return false;
        }
        String datacenter = member.location().dataCenter();
        Integer factor = replication.factorByDatacenter().get(datacenter);
        return factor == null
                ? natural.size() < replication.totalFactor()
                : natural.countIn(datacenter) < factor;
    }

    /// Adds the replicas that leave the ring, unless no other would remain. After a forced decommission a range has no new
    /// replica, whose acknowledgement a write would otherwise wait for. A joiner counts until all nodes read from it, for the same reason.
    private List<ReplicaNode> withLeaving(
            long token,
            List<ReplicaNode> outgoing,
            List<ReplicaNode> natural,
            List<ReplicaNode> pending) {
        List<RingChange> here = regions.regions().get(regions.indexOf(token)).changes();
        if (here.isEmpty()) {
            return outgoing;
        }
        Set<ReplicaNode> more = new LinkedHashSet<>(outgoing);
        for (ReplicaNode node : natural) {
            if (here.contains(new RingChange.Leave(node.member().hostId()))
                    || growth.arrived().contains(node.member())) {
                more.add(node);
            }
        }
        return more.size() < natural.size() + pending.size() ? List.copyOf(more) : outgoing;
    }

    /// The replicas that lose a token. Empty if the new replication has none, because no write can outlast that.
    private List<ReplicaNode> outgoing(Placement before, Placement after, long token) {
        Replicas remaining = after.writes(token);
        return remaining.members().isEmpty()
                ? List.of()
                : nearestFirst(before.writes(token).minus(remaining));
    }

    /// Nodes of the data centres of some replicas, in the order of the ring, without these and without those who are
    /// about to be some: as many for each data centre as it has replicas, plus [#EXTRA_SUBSTITUTES].
    private List<ReplicaNode> following(
            long token, List<ReplicaNode> natural, List<ReplicaNode> pending) {
        Map<String, Integer> missing = new HashMap<>(); // asked, never iterated
        int left = 0;
        for (ReplicaNode node : nodes.values()) {
            if (!natural.contains(node) && !pending.contains(node)) {
                missing.merge(node.datacenter(), 1, Integer::sum);
            }
        }
        for (String datacenter : Set.copyOf(missing.keySet())) {
            int replicas = 0;
            for (ReplicaNode replica : natural) {
                replicas += replica.datacenter().equals(datacenter) ? 1 : 0;
            }
            int candidates = replicas == 0 ? 0 : replicas + EXTRA_SUBSTITUTES;
            int wanted = Math.min(candidates, missing.getOrDefault(datacenter, 0));
            missing.put(datacenter, wanted);
            left += wanted;
        }
        List<ReplicaNode> following = new ArrayList<>();
        int first = ring.tokenCount() == 0 ? 0 : ring.indexOf(token);
        for (int i = 0; i < ring.tokenCount() && left > 0; i++) {
            ReplicaNode node = nodes.get(ring.owner((first + i) % ring.tokenCount()).hostId());
            if (node == null
                    || natural.contains(node)
                    || pending.contains(node)
                    || following.contains(node)
                    || missing.getOrDefault(node.datacenter(), 0) == 0) {
                continue;
            }
            following.add(node);
            missing.merge(node.datacenter(), -1, Integer::sum);
            left--;
        }
        return List.copyOf(following);
    }

    private boolean isAlone() {
        return changes.isEmpty()
                && (ring.members().isEmpty()
                        || ring.members().size() == 1
                                && ring.members().getFirst().hostId().equals(self));
    }

    /// Among those that are as near in an order of this node's own, so that equal sets are one, and the nodes
    /// together ask all of them.
    private List<ReplicaNode> nearestFirst(Iterable<Member> replicas) {
        List<ReplicaNode> sorted = new ArrayList<>();
        for (Member member : replicas) {
            ReplicaNode node = nodes.get(member.hostId());
            if (node != null) {
                sorted.add(node);
            }
        }
        sorted.sort(
                Comparator.comparing(ReplicaNode::isSelf)
                        .reversed()
                        .thenComparingInt(node -> node.member().location().distanceTo(location))
                        .thenComparingLong(node ->
                                (node.member().hostId().getLeastSignificantBits()
                                                ^ self.getLeastSignificantBits())
                                        * MIX)
                        .thenComparing(ReplicaNode::member));
        return List.copyOf(sorted);
    }

    /// Gossip has heard of a node, or no longer does.
    public synchronized void setUp(Endpoint endpoint, boolean isUp) {
        if (isUp) {
            up.add(endpoint);
        } else {
            up.remove(endpoint);
        }
        for (ReplicaNode node : nodes.values()) {
            if (node.endpoint().equals(endpoint)) {
                node.setUp(isUp);
            }
        }
        digestDownNodes();
    }

    private void digestDownNodes() {
        downDigest = digest(nodes.values().stream().filter(node -> !node.isUp()).toList());
    }

    /// The [#digest] of the nodes that are down.
    public long downDigest() {
        return downDigest;
    }

    /// A hash of the nodes' host ids that does not depend on their order; 0 for none.
    public static long digest(List<ReplicaNode> some) {
        long sum = 0;
        for (ReplicaNode node : some) {
            UUID host = node.member().hostId();
            sum += host.getMostSignificantBits() ^ host.getLeastSignificantBits();
        }
        return sum;
    }

    /// Whether it has been told of any node.
    public synchronized boolean areKnown() {
        return !ring.members().isEmpty();
    }

    public synchronized @Nullable ReplicaNode node(UUID hostId) {
        return nodes.get(hostId);
    }

    /// False for a host that is not in the cluster.
    public boolean isUp(UUID hostId) {
        ReplicaNode node = node(hostId);
        return node != null && node.isUp();
    }

    /// Nodes of this one's data centre that own ranges, itself included.
    public List<ReplicaNode> neighbours() {
        return neighbours;
    }

    /// The nodes that own ranges or are about to, this one first. Takes no lock.
    public List<ReplicaNode> all() {
        return all;
    }

    /// Of this node.
    public String datacenter() {
        return location.dataCenter();
    }

    /// Of this node.
    public String rack() {
        return location.rack();
    }

    /// The nodes that can store a write for a node that is away: those of this data centre if there are any.
    ///
    /// @param writesTo whether the write concerns any of some tables; no data centre gets it that one of them [#excludes]
    public synchronized List<ReplicaNode> keepersFor(
            ReplicaNode away, Predicate<Predicate<UUID>> writesTo) {
        List<ReplicaNode> keepers = new ArrayList<>(others());
        // A node outside the ring may leave, or abort its bootstrap, with the hint.
        keepers.removeIf(node ->
                !node.takesWrites()
                        || node.equals(away)
                        || ring.member(node.member().hostId()) == null
                        || writesTo.test(table -> excludes(table, node.datacenter())));
        if (keepers.stream().anyMatch(ReplicaNode::isInLocalDatacenter)) {
            keepers.removeIf(node -> !node.isInLocalDatacenter());
        }
        return keepers;
    }

    /// The nodes with which this one compares its clock.
    public ClockProbe.Peers peers() {
        return new ClockProbe.Peers() {
            @Override
            public boolean exist() {
                return !others().isEmpty();
            }

            @Override
            public List<Endpoint> live() {
                return others().stream()
                        .filter(ReplicaNode::isUp)
                        .map(ReplicaNode::endpoint)
                        .toList();
            }
        };
    }

    /// All nodes but this one.
    public synchronized List<ReplicaNode> others() {
        List<ReplicaNode> others = new ArrayList<>();
        for (ReplicaNode node : nodes.values()) {
            if (!node.isSelf()) {
                others.add(node);
            }
        }
        others.sort(Comparator.comparing(ReplicaNode::member));
        return others;
    }
}
