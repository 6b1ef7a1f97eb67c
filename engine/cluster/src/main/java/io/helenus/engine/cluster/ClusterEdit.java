package io.helenus.engine.cluster;

import io.helenus.engine.cluster.ClusterTransformation.AddMember;
import io.helenus.engine.cluster.ClusterTransformation.AdvanceGroup;
import io.helenus.engine.cluster.ClusterTransformation.CancelLeave;
import io.helenus.engine.cluster.ClusterTransformation.ChangeSchema;
import io.helenus.engine.cluster.ClusterTransformation.ConfirmHandover;
import io.helenus.engine.cluster.ClusterTransformation.FinishJoin;
import io.helenus.engine.cluster.ClusterTransformation.PauseAutomation;
import io.helenus.engine.cluster.ClusterTransformation.PlaceRows;
import io.helenus.engine.cluster.ClusterTransformation.RaiseFeatureLevel;
import io.helenus.engine.cluster.ClusterTransformation.Register;
import io.helenus.engine.cluster.ClusterTransformation.Relocate;
import io.helenus.engine.cluster.ClusterTransformation.Remove;
import io.helenus.engine.cluster.ClusterTransformation.RemoveMember;
import io.helenus.engine.cluster.ClusterTransformation.SetStopPermit;
import io.helenus.engine.cluster.ClusterTransformation.StartGroupJoin;
import io.helenus.engine.cluster.ClusterTransformation.StartGroupLeave;
import io.helenus.engine.cluster.ClusterTransformation.StartLeave;
import io.helenus.engine.cluster.ClusterTransformation.StartShift;
import io.helenus.engine.cluster.ClusterTransformation.TakeOver;
import io.helenus.engine.cluster.ClusterTransformation.Update;
import io.helenus.engine.cluster.auth.Resource;
import io.helenus.engine.cluster.auth.RoleCatalog;
import io.helenus.engine.cluster.auth.RoleChange;
import io.helenus.engine.cluster.settings.ClusterSettings;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.TableRestore;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.metadatalog.Obligation;
import io.helenus.gossip.Endpoint;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Builds the next [ClusterState]. One thread.
final class ClusterEdit {
    private final TreeMap<UUID, ClusterNode> nodes;
    private final TreeSet<UUID> members;
    private Schema schema;
    private RoleCatalog roles;

    private Automation automation;
    private ClusterSettings settings;
    private int featureLevel;
    private final TopologyEdit topology;
    private final ReplicationEdit replication;
    private final long epoch;

    ClusterEdit(ClusterState before) {
        nodes = new TreeMap<>(before.nodes());
        members = new TreeSet<>(before.members());
        schema = before.schema();
        roles = before.roles();

        automation = before.automation();
        settings = before.settings();
        featureLevel = before.featureLevel();
        epoch = before.epoch() + 1;
        topology = new TopologyEdit(before, this);
        replication = new ReplicationEdit(before.rows(), this, topology);
    }

    NavigableMap<UUID, ClusterNode> nodes() {
        return nodes;
    }

    SortedSet<UUID> members() {
        return members;
    }

    Schema schema() {
        return schema;
    }

    RoleCatalog roles() {
        return roles;
    }

    DataPlacement rows() {
        return replication.rows();
    }

    TopologyOperations operations() {
        return topology.operations();
    }

    Automation automation() {
        return automation;
    }

    ClusterSettings settings() {
        return settings;
    }

    int featureLevel() {
        return featureLevel;
    }

    /// Applies the transformation of an entry.
    void applyWhole(ClusterTransformation transformation) {
        apply(transformation);
        topology.handovers().finish();
    }

    /// Applies a transformation, which may be a part of another.
    void apply(ClusterTransformation transformation) {
        requireLevel(transformation.requiredFeatureLevel());
        switch (transformation) {
            case RaiseFeatureLevel(int level) -> raiseFeatureLevel(level);
            case ChangeSchema(SchemaTransformation change) -> change(change);
            case ClusterTransformation.ChangeRoles(var changes) -> changeRoles(changes);
            case ClusterTransformation.CreateWithGrants(var change, var grants) -> {
                change(change);
                changeRoles(grants);
            }
            case ClusterTransformation.ChangeSetting(var name, var value) -> set(name, value);
            case Register(ClusterNode node) -> register(node);
            case FinishJoin(UUID hostId) -> {
                advance(hostId, NodeState.NORMAL, NodeState.JOINING, NodeState.ARRIVED);
                topology.onNormal(hostId);
            }
            case StartLeave(UUID hostId) -> {
                topology.onStartLeave(require(hostId));
                advance(hostId, NodeState.LEAVING, NodeState.NORMAL, NodeState.ARRIVED);
            }
            case CancelLeave(UUID hostId) -> {
                topology.onCancelLeave(require(hostId));
                advance(hostId, NodeState.NORMAL, NodeState.LEAVING, NodeState.LEAVING);
                topology.onNormal(hostId);
            }
            case TakeOver(UUID hostId) -> takeOver(hostId);
            case Remove(UUID hostId) -> {
                ClusterNode node = require(hostId);
                boolean isUnusedJoiner = topology.isUnusedJoiner(node);
                topology.onRemove(node);
                drop(hostId);
                if (isUnusedJoiner) {
                    followJoiner(node, false);
                }
            }
            case Update(UUID hostId, var endpoint, var clients, String release) -> {
                ClusterNode node = require(hostId);
                requireFree(endpoint, hostId);
                ClusterNode updated = node.withAddresses(endpoint, clients, release);
                requireSupport(updated, featureLevel);
                nodes.put(hostId, updated);
            }
            case AddMember(UUID hostId) -> addMember(hostId);
            case RemoveMember(UUID hostId) -> removeMember(hostId);
            case PlaceRows() -> replication.placeRows();
            case Relocate(String group) -> replication.advance(group);
            case ClusterTransformation.Operation change -> topology.apply(change);
            case ClusterTransformation.HandoverChange change -> topology.handovers().apply(change);
            case StartGroupJoin(var joining) -> topology.group().startJoin(joining);
            case StartGroupLeave(var hostIds) -> topology.group().startLeave(hostIds);
            case StartShift(var tokens) -> topology.group().startShift(tokens);
            case AdvanceGroup() -> topology.group().advance();
            case ConfirmHandover(UUID hostId) -> topology.group().confirmHandover(require(hostId));
            case SetStopPermit(UUID hostId, boolean isHeld) ->
                    automation = automation.withPermit(require(hostId).hostId(), isHeld);
            case PauseAutomation(boolean isPaused) -> automation = automation.withPause(isPaused);
            case ClusterTransformation.ChangeJobs(var stored, var removed) ->
                    automation = automation.withJobs(stored, removed);
            case ClusterTransformation.Owe(var obligations) -> obligations.forEach(this::owe);
            case ClusterTransformation.Discharge(var done) ->
                    automation = automation.withObligations(all -> all.remove(done));
        }
    }

    private void set(String name, @Nullable String value) {
        settings = settings.with(name, value, epoch);
        if (settings.entries().size() > ClusterSettings.ENTRIES_MAX) {
            throw new InvalidTransformationException(
                    "The cluster has %s settings, that is the limit"
                            .formatted(ClusterSettings.ENTRIES_MAX));
        }
    }

    private void owe(Obligation obligation) {
        automation = automation.withObligations(all -> all.put(obligation, epoch));
    }

    /// A node that goes without a handover takes its hints and repair requests with it. Nothing else records for which nodes they
    /// were, so all others repair themselves.
    void oweRepairsFor(UUID gone) {
        if (featureLevel >= FeatureLevel.REPAIR_AFTER_LOSS) {
            nodes.keySet().stream()
                    .filter(host -> !host.equals(gone))
                    .forEach(host -> owe(Obligation.Kind.REPAIR_REQUEST.of(host)));
        }
    }

    private void oweEvent(Obligation.Kind kind, @Nullable TableSchema table) {
        if (featureLevel >= FeatureLevel.OBLIGATIONS
                && table != null
                && table.changeLog() != null
                && !table.isIncomplete()) {
            owe(kind.of(table.id()));
        }
    }

    private void requireLevel(int level) {
        if (level > featureLevel) {
            boolean isHeld =
                    nodes.values().stream().anyMatch(node -> Release.of(node).holds(featureLevel));
            throw new InvalidTransformationException(
                    "This change requires feature level %s, but the cluster is at level %s: %s"
                            .formatted(
                                    level,
                                    featureLevel,
                                    isHeld
                                            ? "the upgrade is held, see 'nodetool upgradestatus'"
                                            : "upgrade all nodes first"));
        }
    }

    private void raiseFeatureLevel(int level) {
        if (level <= featureLevel || level > FeatureLevel.CURRENT) {
            throw new InvalidTransformationException(
                    "The feature level cannot change from %s to %s; this release supports levels up to %s"
                            .formatted(featureLevel, level, FeatureLevel.CURRENT));
        }
        nodes.values().forEach(node -> requireSupport(node, level));
        featureLevel = level;
    }

    private static void requireSupport(ClusterNode node, int level) {
        int supported = Release.of(node).featureLevel();
        if (supported < level) {
            throw new InvalidTransformationException(
                    "The Helenus release of node %s supports feature level %s, but the cluster requires level %s: upgrade that node"
                            .formatted(node, supported, level));
        }
    }

    private void changeRoles(List<RoleChange> changes) {
        try {
            roles = roles.apply(changes);
        } catch (IllegalArgumentException e) {
            throw new InvalidTransformationException(String.valueOf(e.getMessage()), e);
        }
    }

    private void change(SchemaTransformation change) {
        Schema before = schema;
        try {
            schema = before.apply(change);
        } catch (IllegalStateException | IllegalArgumentException | CqlException e) {
            throw new InvalidTransformationException(String.valueOf(e.getMessage()), e);
        }
        if (change instanceof SchemaTransformation.RenameTable rename) {
            roles =
                    roles.withGrantsMoved(
                            Resource.table(rename.keyspace(), rename.table()),
                            Resource.table(rename.keyspace(), rename.storedName()));
        } else if (!(change instanceof SchemaTransformation.CreateTable)) {
            roles = roles.withoutDropped(before, schema);
        }
        if (change instanceof SchemaTransformation.TruncateTable(var keyspace, var table, _)) {
            oweEvent(Obligation.Kind.TRUNCATE_EVENT, schema.table(keyspace, table));
        } else if (change instanceof SchemaTransformation.UpdateRestore update
                && update.restore().status() == TableRestore.Status.FAILED) {
            // A failed merge leaves some of its rows. A completed restore has written its event.
            oweEvent(Obligation.Kind.LOAD_EVENT, schema.table(update.keyspace(), update.table()));
        }
        replication.changed(before, schema, change.keyspace());
    }

    /// Checks all but the tokens of a new node.
    void requireAdmissible(ClusterNode node) {
        if (nodes.containsKey(node.hostId())) {
            throw new InvalidTransformationException(
                    "A node with host id %s is registered already: %s"
                            .formatted(node.hostId(), nodes.get(node.hostId())));
        }
        if (operations().isAbortedSince(node.hostId(), 0)) {
            throw new InvalidTransformationException(
                    "The bootstrap of node %s was aborted; keep a copy of its data and start it with an empty directory"
                            .formatted(node));
        }
        if (nodes.size() == ClusterCodec.NODES_MAX) {
            throw new InvalidTransformationException(
                    "The cluster has %s nodes, that is the limit".formatted(nodes.size()));
        }
        requireSupport(node, featureLevel);
        requireFree(node.endpoint(), node.hostId());
    }

    private void register(ClusterNode node) {
        requireAdmissible(node);
        TreeSet<Long> wanted = new TreeSet<>(node.tokens());
        for (long token : wanted) {
            if (topology.reserves(token)) {
                throw new InvalidTransformationException(
                        "Token %s is reserved for a node that is moving".formatted(token));
            }
        }
        int count = wanted.size();
        for (ClusterNode other : nodes.values()) {
            count += other.tokens().size();
            for (long token : other.tokens()) {
                if (wanted.contains(token)) {
                    throw new InvalidTransformationException(
                            "Token %s already belongs to %s".formatted(token, other));
                }
            }
        }
        if (count > ClusterCodec.TOKENS_MAX) {
            throw new InvalidTransformationException(
                    "The nodes would have %s tokens, the limit is %s"
                            .formatted(count, ClusterCodec.TOKENS_MAX));
        }
        followJoiner(node, true);
        nodes.put(node.hostId(), node);
    }

    /// Adapts the automatic factors to a bootstrapping node that is not among the nodes: not yet, or no longer.
    private void followJoiner(ClusterNode joiner, boolean isAdded) {
        TopologyOperations operations = operations();
        if (featureLevel < FeatureLevel.JOIN_ADDS_REPLICAS
                || operations.failovers().containsKey(joiner.location().dataCenter())) {
            return;
        }
        List<ClusterNode> others =
                nodes.values().stream()
                        .filter(node -> operations.replacementOf(node.hostId()) == null)
                        .toList();
        schema =
                replication.resize(
                        schema,
                        factors ->
                                AutomaticReplication.following(factors, joiner, isAdded, others));
    }

    private void requireFree(Endpoint endpoint, UUID hostId) {
        for (ClusterNode other : nodes.values()) {
            if (other.endpoint().equals(endpoint) && !other.hostId().equals(hostId)) {
                throw new InvalidTransformationException(
                        "Address %s belongs to node %s".formatted(endpoint, other.hostId()));
            }
        }
    }

    private void advance(UUID hostId, NodeState to, NodeState from, NodeState orFrom) {
        ClusterNode node = require(hostId);
        if (node.state() != from && node.state() != orFrom) {
            throw new InvalidTransformationException(
                    "Node %s is %s, only one that is %s or %s can become %s"
                            .formatted(node, node.state(), from, orFrom, to));
        }
        nodes.put(hostId, node.withState(to));
    }

    private void takeOver(UUID hostId) {
        boolean isJoining = require(hostId).state() == NodeState.JOINING;
        advance(
                hostId,
                isJoining ? NodeState.ARRIVED : NodeState.DEPARTED,
                NodeState.JOINING,
                NodeState.LEAVING);
        topology.onTakeOver(hostId);
    }

    void drop(UUID hostId) {
        ClusterNode node = require(hostId);
        if (members.contains(hostId)) {
            throw new InvalidTransformationException(
                    "Node %s is a metadata member and must be replaced in that role first"
                            .formatted(node));
        }
        nodes.remove(hostId);
        automation = automation.withPermit(hostId, false);
    }

    private void addMember(UUID hostId) {
        ClusterNode node = require(hostId);
        if (node.state() != NodeState.NORMAL) {
            throw new InvalidTransformationException(
                    "Node %s is %s, only a normal one can be a metadata member"
                            .formatted(node, node.state()));
        }
        topology.requireEligibleMember(node);
        if (members.size() == ClusterCodec.MEMBERS_MAX) {
            throw new InvalidTransformationException(
                    "There are %s metadata members, that is the limit".formatted(members.size()));
        }
        if (!members.add(hostId)) {
            throw new InvalidTransformationException(
                    "Node %s is a metadata member already".formatted(node));
        }
    }

    private void removeMember(UUID hostId) {
        ClusterNode node = require(hostId);
        if (!members.contains(hostId)) {
            throw new InvalidTransformationException(
                    "Node %s is not a metadata member".formatted(node));
        }
        if (members.size() == 1) {
            throw new InvalidTransformationException(
                    "Node %s is the only metadata member".formatted(node));
        }
        members.remove(hostId);
    }

    ClusterNode require(UUID hostId) {
        ClusterNode node = nodes.get(hostId);
        if (node == null) {
            throw new InvalidTransformationException("The cluster has no node " + hostId);
        }
        return node;
    }
}
