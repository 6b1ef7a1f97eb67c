package io.helenus.engine.cluster;

import io.helenus.engine.cluster.auth.RoleCatalog;
import io.helenus.engine.cluster.settings.ClusterSettings;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.Location;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.ReplicationStrategy;
import io.helenus.gossip.ring.Ring;
import io.helenus.gossip.ring.RingChange;
import io.helenus.gossip.ring.RingLayout;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The committed cluster metadata at one epoch. Immutable.
public final class ClusterState {
    /// Metadata members that a cluster has if it has so many nodes.
    public static final int MEMBERS_TARGET = 3;

    /// How many of the latest entries are known by the proposal that they come from.
    public static final int RECENT_MAX = 512;

    private final UUID clusterId;
    private final String name;
    private final long epoch;
    private final UUID hash;
    private final UUID lastProposer;
    private final Schema schema;
    private final NavigableMap<UUID, ClusterNode> nodes;
    private final SortedSet<UUID> members;
    private final Map<UUID, Long> recentProposals; // the oldest first
    private final DataPlacement rows;
    private final TopologyOperations operations;
    private final Automation automation;
    private final ClusterSettings settings;
    private final RoleCatalog roles;
    private final int featureLevel;

    // Derived on first use; threads that race compute equal values.
    private volatile @Nullable Ring ring;
    private volatile @Nullable List<RingChange> ringChanges;
    private volatile @Nullable RingLayout layout;
    private final Map<ReplicationStrategy, Placement> placements =
            new ConcurrentHashMap<>(); // never iterated

    ClusterState(
            UUID clusterId,
            String name,
            long epoch,
            UUID hash,
            UUID lastProposer,
            Schema schema,
            NavigableMap<UUID, ClusterNode> nodes,
            SortedSet<UUID> members,
            Map<UUID, Long> recentProposals,
            DataPlacement rows,
            TopologyOperations operations,
            Automation automation,
            ClusterSettings settings,
            RoleCatalog roles,
            int featureLevel) {
        this.automation = automation;
        this.settings = settings;
        this.roles = roles;
        this.featureLevel = featureLevel;
        this.rows = rows;
        this.operations = operations;
        this.clusterId = clusterId;
        this.name = name;
        this.epoch = epoch;
        this.hash = hash;
        this.lastProposer = lastProposer;
        this.schema = schema;
        this.nodes = Collections.unmodifiableNavigableMap(nodes);
        this.members = Collections.unmodifiableSortedSet(members);
        this.recentProposals = Collections.unmodifiableMap(recentProposals);
    }

    /// The first state of a cluster: one node, which is its only member. Its epoch is that of the
    /// schema that the node has already, at least 1.
    public static ClusterState create(
            UUID clusterId, String name, ClusterNode first, Schema schema) {
        ClusterCodec.requireShort("cluster", name);
        if (clusterId.equals(new UUID(0, 0))) {
            throw new IllegalArgumentException("The id of a cluster is zero, which means none");
        }
        TreeMap<UUID, ClusterNode> nodes = new TreeMap<>();
        nodes.put(first.hostId(), first.withState(NodeState.NORMAL));
        TreeSet<UUID> members = new TreeSet<>();
        members.add(first.hostId());
        UUID hash =
                UUID.nameUUIDFromBytes(
                        (clusterId + name + first + first.tokens() + schema.version())
                                .getBytes(StandardCharsets.UTF_8));
        return new ClusterState(
                clusterId,
                name,
                Math.max(1, schema.epoch()),
                hash,
                first.hostId(),
                schema,
                nodes,
                members,
                Map.of(),
                DataPlacement.ON_RING,
                TopologyOperations.NONE,
                Automation.NONE,
                ClusterSettings.NONE,
                RoleCatalog.EMPTY,
                Release.of(first).automaticLevel());
    }

    /// The state of a node whose log is from before it was part of a cluster: it is one of this node
    /// alone from now on. The cluster's id follows from the node's, so if the node stops before this
    /// is on disk it makes the same again.
    public static ClusterState ofSingleNode(String name, ClusterNode node, Schema schema) {
        byte[] identity =
                ("cluster " + node.hostId() + " " + name).getBytes(StandardCharsets.UTF_8);
        return create(UUID.nameUUIDFromBytes(identity), name, node, schema);
    }

    public UUID clusterId() {
        return clusterId;
    }

    public String name() {
        return name;
    }

    /// The number of the last entry.
    public long epoch() {
        return epoch;
    }

    /// Of all entries up to this one, in their order.
    public UUID hash() {
        return hash;
    }

    /// The [FeatureLevel] that the cluster is at. It never falls.
    public int featureLevel() {
        return featureLevel;
    }

    /// The highest feature level that the announced releases of all nodes support.
    public int supportedFeatureLevel() {
        return nodes.values().stream()
                .mapToInt(node -> Release.of(node).featureLevel())
                .min()
                .orElse(featureLevel);
    }

    /// The lowest level at which a node holds an upgrade; empty if none does.
    public OptionalInt heldFeatureLevel() {
        return nodes.values().stream()
                .map(Release::of)
                .filter(release -> release.holds(featureLevel))
                .mapToInt(Release::automaticLevel)
                .min();
    }

    /// The level to which the cluster may rise without an operator.
    public int automaticFeatureLevel() {
        int supported = supportedFeatureLevel();
        return Math.min(supported, heldFeatureLevel().orElse(supported));
    }

    /// The node that proposed the last entry.
    public UUID lastProposer() {
        return lastProposer;
    }

    public Schema schema() {
        return schema;
    }

    /// Empty below feature level 3.
    public RoleCatalog roles() {
        return roles;
    }

    /// All nodes by host id.
    public NavigableMap<UUID, ClusterNode> nodes() {
        return nodes;
    }

    public @Nullable ClusterNode node(UUID hostId) {
        return nodes.get(hostId);
    }

    public @Nullable ClusterNode node(Endpoint endpoint) {
        for (ClusterNode node : nodes.values()) {
            if (node.endpoint().equals(endpoint)) {
                return node;
            }
        }
        return null;
    }

    public List<ClusterNode> nodesIn(String datacenter) {
        return nodes.values().stream()
                .filter(node -> node.location().dataCenter().equals(datacenter))
                .toList();
    }

    /// Host ids of those who decide on the next entry.
    public SortedSet<UUID> members() {
        return members;
    }

    public boolean isSoleMember(UUID hostId) {
        return members.size() == 1 && members.contains(hostId);
    }

    /// The epoch at which a proposal became an entry; null if it did not, or too long ago.
    public @Nullable Long epochOf(UUID proposalId) {
        return recentProposals.get(proposalId);
    }

    /// Whether a later state shows that it does not descend from this one. Hashes cannot tell without the
    /// entries in between, so this compares the proposals of the epochs that both states remember.
    public boolean isContradictedBy(ClusterState later) {
        long earliest = later.epoch - later.recentProposals.size() + 1;
        return recentProposals.entrySet().stream()
                .anyMatch(each ->
                        each.getValue() >= earliest
                                && !each.getValue().equals(later.epochOf(each.getKey())));
    }

    Map<UUID, Long> recentProposals() {
        return recentProposals;
    }

    /// Whether the rows of users are where the ring says. Nodes of an earlier release joined without the
    /// rows of their ranges.
    public boolean hasRowsPlaced() {
        return rows.areOnRing();
    }

    DataPlacement rows() {
        return rows;
    }

    /// The replication changes in progress, by [ReplicationGroup#id].
    public SortedMap<String, Relocation> relocations() {
        return rows.relocations();
    }

    /// Null unless the group's replication is changing.
    public @Nullable Relocation relocationOf(ReplicationGroup group) {
        return rows.relocations().get(group.id());
    }

    /// The groups whose replication is changing.
    public List<ReplicationGroup> relocatingGroups() {
        return relocations().keySet().stream()
                .map(id -> Objects.requireNonNull(schema.group(id)))
                .toList();
    }

    /// The replication whose replicas have all rows of a group, and serve its reads.
    public ReplicationParams readBy(ReplicationGroup group) {
        Relocation underWay = relocationOf(group);
        return underWay == null || underWay.hasMoved() ? group.replication() : underWay.before();
    }

    /// The other replication whose replicas get the group's writes during a change; null if there is none.
    public @Nullable ReplicationParams alsoWrittenBy(ReplicationGroup group) {
        Relocation underWay = relocationOf(group);
        if (underWay == null) {
            return null;
        }
        return underWay.hasMoved() ? underWay.before() : group.replication();
    }

    /// Whether a data centre has all replicas that serve a group's reads.
    public boolean isOnlyIn(ReplicationGroup group, String datacenter) {
        return isOnlyIn(readBy(group), datacenter);
    }

    /// Whether a data centre has all replicas that serve a group's reads, now or after its replication change.
    public boolean isOrWillBeOnlyIn(ReplicationGroup group, String datacenter) {
        return isOnlyIn(group, datacenter) || isOnlyIn(group.replication(), datacenter);
    }

    private boolean isOnlyIn(ReplicationParams replication, String datacenter) {
        return replication.factorIn(datacenter) > 0
                && !OperationChecks.hasReplicas(ring(), replication.withFactorIn(datacenter, 0));
    }

    /// The groups whose replication change a data centre's failover cancels, because it has all their sources or all their new
    /// replicas. Streaming would finish without them, and leave an incomplete table. None below feature level 10, whose entries
    /// must replay as they did.
    public List<ReplicationGroup> cancelledByFailover(String datacenter) {
        return featureLevel < FeatureLevel.FAILOVER_CHECKS
                ? List.of()
                : relocatingGroups().stream()
                        .filter(group -> !readBy(group).equals(group.replication()))
                        .filter(group -> isOrWillBeOnlyIn(group, datacenter))
                        .toList();
    }

    /// The failed-over data centre that has all rows of a group, until its failback has merged them; otherwise null. The nodes that
    /// join for a failback are empty replicas of such a group, so it must not be served.
    public @Nullable String awaitedDatacenter(ReplicationGroup group) {
        return operations.failovers().entrySet().stream()
                .filter(each ->
                        !each.getValue().isReturning()
                                || each.getValue().factors().containsKey(group.id()))
                .map(Map.Entry::getKey)
                .filter(datacenter -> isOnlyIn(group, datacenter))
                .findFirst()
                .orElse(null);
    }

    public TopologyOperations operations() {
        return operations;
    }

    public Automation automation() {
        return automation;
    }

    public ClusterSettings settings() {
        return settings;
    }

    /// The members of the group that joins, leaves or shifts tokens, by host id; empty if there is none.
    public List<ClusterNode> group() {
        return operations.inProgress().keySet().stream()
                .filter(operations::isInGroup)
                .map(this::require)
                .toList();
    }

    /// Whether a node only waits for the rest of its leaving group. It must serve no clients, whose hints would leave with it.
    public boolean hasDepartedInGroup(UUID hostId) {
        return operations.isInGroup(hostId) && require(hostId).state() == NodeState.DEPARTED;
    }

    public boolean hasUserTables() {
        return schema.keyspaces().values().stream()
                .anyMatch(keyspace ->
                        !SchemaNames.isSystem(keyspace.name()) && !keyspace.tables().isEmpty());
    }

    /// The groups that have users' tables, whose rows are placed on the ring.
    public List<ReplicationGroup> placedGroups() {
        return schema.groups().stream()
                .filter(group ->
                        !group.isSystem()
                                && !group.isEmpty()
                                && group.replication().strategy()
                                        != ReplicationParams.Strategy.LOCAL)
                .toList();
    }

    /// The nodes that own the ranges of their tokens, without the steps that an operation has taken so far. Use [#readPlacement] or
    /// [#placement] to find the replicas of a token.
    public Ring ring() {
        Ring known = ring;
        if (known == null) {
            known = ringOf(node -> node.state().ownsRanges());
            ring = known;
        }
        return known;
    }

    private Ring ringOf(Predicate<ClusterNode> isIncluded) {
        Ring.Builder builder = Ring.builder();
        nodes.values().stream()
                .filter(isIncluded)
                .forEach(node -> builder.add(node.member(), node.tokenArray()));
        return builder.build();
    }

    /// The node whose operation streams or finishes before all others; null if none is in progress.
    public @Nullable ClusterNode nextToMove() {
        return RingTransitions.next(this);
    }

    /// What is under way to or from [#ring], by host id: writes go also to those who would own ranges after it.
    public List<RingChange> ringChanges() {
        List<RingChange> known = ringChanges;
        if (known == null) {
            known = RingTransitions.changes(this);
            ringChanges = known;
        }
        return known;
    }

    /// The ring and the changes that apply to each token.
    public RingLayout layout() {
        RingLayout known = layout;
        if (known == null) {
            known = RingTransitions.layout(this);
            layout = known;
        }
        return known;
    }

    /// The progress of a node's operation; null if it has none, or one that takes a single step.
    public @Nullable Handover handoverOf(ClusterNode node) {
        return operations.handoverOf(node.hostId());
    }

    /// Whether some of the ranges of a joining or leaving node have switched to their new replicas, but not all.
    public boolean isPartlyHandedOver(ClusterNode node) {
        Handover handover = handoverOf(node);
        return handover != null && isStreamingFor(node) && !handover.switched().isEmpty();
    }

    /// Whether a node is in the ring of any token, so that reads may go to it.
    public boolean servesReads(ClusterNode node) {
        return node.state().ownsRanges() || isPartlyHandedOver(node);
    }

    /// Whether clients learn of a node and its tokens. They get a joining node's final tokens as soon as it serves reads, because most
    /// drivers do not reread them. A node that it replaces has the same tokens. A leaving node is withdrawn before it closes its
    /// connections, because drivers close them gracefully only to a node that is no longer listed.
    public boolean isKnownToClients(ClusterNode node) {
        UUID replacement = operations.replacementOf(node.hostId());
        return servesReads(node) && (replacement == null || !servesReads(require(replacement)));
    }

    /// The step that is to be streamed now; null if the operation that goes first has none open, is paused, or takes a single step.
    public Handover.@Nullable Step streamingStep() {
        ClusterNode subject = operations.handovers().isEmpty() ? null : nextToMove();
        Handover handover = subject == null ? null : handoverOf(subject);
        return handover == null || handover.isPaused() ? null : handover.current();
    }

    /// Whether a table's own replication has settled without a node's data centre, so that the node must keep nothing of it.
    public boolean excludes(UUID table, UUID hostId) {
        ReplicationGroup group = schema.groupOf(table);
        ClusterNode node = nodes.get(hostId);
        return group != null
                && node != null
                && group.owner() != null
                && relocationOf(group) == null
                && group.replication().factorIn(node.location().dataCenter()) == 0
                && OperationChecks.hasReplicas(ring(), group.replication());
    }

    /// The natural and pending replicas of a replication. It is computed once, because thousands of groups may share it.
    public Placement placement(ReplicationParams replication) {
        return placements.computeIfAbsent(
                replication.onRing(), strategy -> Placement.of(layout(), strategy));
    }

    /// The natural replicas of a replication, in ranges that no pending replica divides.
    public Placement readPlacement(ReplicationParams replication) {
        return Placement.of(layout().withoutChanges(), replication.onRing());
    }

    /// Whether the bootstrap, replacement, decommission, removal or move of a node is in its streaming phase.
    public boolean isStreamingFor(ClusterNode node) {
        return RingTransitions.isStreaming(this, node);
    }

    /// Whether streaming that was planned for an earlier state still has the right ranges, sources and targets.
    public boolean streamsAs(ClusterState earlier) {
        return StreamedLayout.Movement.of(this).equals(StreamedLayout.Movement.of(earlier));
    }

    /// The ring after the operation of a node that [is streaming][#isStreamingFor].
    public Ring ringAfter(ClusterNode node) {
        return Objects.requireNonNull(RingTransitions.change(this, node)).applyTo(ring());
    }

    /// The natural replicas once the operation of a node that is streaming has also switched some tokens.
    public RingLayout layoutAfter(ClusterNode node, RangeSet tokens) {
        Handover handover = handoverOf(node);
        return layout().withoutChanges()
                .with(
                        Objects.requireNonNull(RingTransitions.change(this, node)),
                        handover == null ? tokens : tokens.minus(handover.switched()),
                        RangeSet.EMPTY);
    }

    /// The ring once all operations in progress have ended.
    public Ring eventualRing() {
        Ring eventual = ring();
        Set<RingChange> applied = new HashSet<>(); // never iterated
        for (ClusterNode node : nodes.values()) {
            RingChange change = isStreamingFor(node) ? RingTransitions.change(this, node) : null;
            if (change != null && applied.add(change)) {
                eventual = change.applyTo(eventual);
            }
        }
        return eventual;
    }

    /// All tokens that are taken, those of joining nodes included.
    public Ring ringOfAll() {
        return ringOf(node -> operations.replacementOf(node.hostId()) == null);
    }

    /// The node that best makes the members more, or null if they are enough or nobody is left: a
    /// normal node, of a place where no member is if there is one.
    public @Nullable UUID suggestedMember() {
        return members.size() >= MEMBERS_TARGET ? null : bestCandidate();
    }

    @Nullable UUID bestCandidate() {
        UUID best = null;
        int bestDistance = -1;
        for (ClusterNode node : nodes.values()) {
            if (node.state() != NodeState.NORMAL
                    || members.contains(node.hostId())
                    || operations.isWrittenOff(node.hostId())) {
                continue;
            }
            int distance = distanceToMembers(node.location());
            if (distance > bestDistance) {
                best = node.hostId();
                bestDistance = distance;
            }
        }
        return best;
    }

    private int distanceToMembers(Location location) {
        int nearest = Integer.MAX_VALUE;
        for (UUID member : members) {
            nearest = Math.min(nearest, require(member).location().distanceTo(location));
        }
        return nearest;
    }

    /// The state of the next epoch.
    ///
    /// @throws InvalidTransformationException if the entry is not one for this state
    /// @throws ClusterFormatException if its transformation is none that this release knows
    public ClusterState apply(LogEntry entry) {
        ClusterEdit edit = edit(entry);
        assert !edit.members().isEmpty() && edit.nodes().keySet().containsAll(edit.members())
                : entry + " leaves no metadata member, or one that is not a node";
        assert edit.nodes().keySet().containsAll(edit.operations().inProgress().keySet())
                : entry + " leaves an operation without its node";
        assert edit.nodes().keySet().containsAll(edit.automation().stopPermits())
                : entry + " leaves a stop permit without its node";
        assert edit.featureLevel() >= featureLevel : entry + " lowers the feature level";
        Map<UUID, Long> proposals = new LinkedHashMap<>(recentProposals);
        proposals.put(entry.proposalId(), entry.epoch());
        if (proposals.size() > RECENT_MAX) {
            proposals.remove(proposals.keySet().iterator().next());
        }
        return new ClusterState(
                clusterId,
                name,
                entry.epoch(),
                nextHash(entry),
                entry.proposer(),
                edit.schema(),
                edit.nodes(),
                edit.members(),
                proposals,
                edit.rows(),
                edit.operations(),
                ViewObligations.after(this, edit),
                edit.settings(),
                edit.roles(),
                edit.featureLevel());
    }

    /// The state that a transformation would lead to, for planning.
    public ClusterState preview(ClusterTransformation change) {
        ByteBuffer bytes = ByteBuffer.wrap(ClusterCodec.encode(change));
        return apply(new LogEntry(epoch + 1, hash, lastProposer, bytes));
    }

    /// Throws what [#apply] would.
    public void requireApplicable(LogEntry entry) {
        ClusterEdit _ = edit(entry);
    }

    private ClusterEdit edit(LogEntry entry) {
        if (entry.epoch() != epoch + 1) {
            throw new InvalidTransformationException(
                    "entry %s does not follow epoch %s".formatted(entry.epoch(), epoch));
        }
        if (recentProposals.containsKey(entry.proposalId())) {
            throw new InvalidTransformationException(
                    "proposal %s is in the log already".formatted(entry.proposalId()));
        }
        ClusterEdit edit = new ClusterEdit(this);
        edit.applyWhole(ClusterCodec.decode(entry.transformation(), schema));
        return edit;
    }

    private UUID nextHash(LogEntry entry) {
        return UUID.nameUUIDFromBytes(new ClusterOutput().uuid(hash).entry(entry).toBytes());
    }

    ClusterNode require(UUID hostId) {
        ClusterNode node = nodes.get(hostId);
        if (node == null) {
            throw new InvalidTransformationException("The cluster has no node " + hostId);
        }
        return node;
    }

    /// @throws InvalidTransformationException if two nodes have the same address or token
    void requireConsistent() {
        try {
            RingTransitions.requireConsistent(this);
        } catch (IllegalArgumentException e) {
            throw new InvalidTransformationException(String.valueOf(e.getMessage()), e);
        }
    }

    @Override
    public String toString() {
        return "cluster %s at epoch %s, %s nodes, %s members"
                .formatted(name, epoch, nodes.size(), members.size());
    }

    /// Whether this is the state directly after another, and differs from it by a schema change that moves no data.
    public boolean isSchemaChangeOf(ClusterState before) {
        return epoch == before.epoch + 1
                && schema.epoch() != before.schema.epoch()
                && featureLevel == before.featureLevel
                && nodes.equals(before.nodes)
                && rows.equals(before.rows)
                && operations.equals(before.operations);
    }
}
