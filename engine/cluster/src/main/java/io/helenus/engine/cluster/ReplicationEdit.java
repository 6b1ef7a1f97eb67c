package io.helenus.engine.cluster;

import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The part of a [ClusterEdit] that begins, advances and ends [Relocation]s. Used once, by one thread.
final class ReplicationEdit {
    private final ClusterEdit edit;
    private final TopologyEdit topology;
    private DataPlacement rows;

    ReplicationEdit(DataPlacement rows, ClusterEdit edit, TopologyEdit topology) {
        this.rows = rows;
        this.edit = edit;
        this.topology = topology;
    }

    DataPlacement rows() {
        return rows;
    }

    void placeRows() {
        rows = DataPlacement.ON_RING;
    }

    /// Changes factors in a way that changes no natural replica, and so begins no relocation. One in progress continues between the new factors.
    Schema resize(Schema schema, UnaryOperator<ReplicationParams> resized) {
        Schema next = schema;
        for (ReplicationGroup group : schema.groups()) {
            ReplicationParams factors = resized.apply(group.replication());
            if (!factors.equals(group.replication())) {
                next = next.apply(group.alter(factors));
            }
            Relocation underWay = rows.relocations().get(group.id());
            if (underWay != null && !resized.apply(underWay.before()).equals(underWay.before())) {
                set(
                        group.id(),
                        new Relocation(resized.apply(underWay.before()), underWay.hasMoved()));
            }
        }
        return next;
    }

    /// Follows a schema change of one keyspace.
    void changed(Schema before, Schema after, String name) {
        KeyspaceSchema was = before.keyspace(name);
        KeyspaceSchema is = after.keyspace(name);
        if (was == null) {
            return;
        }
        for (TableSchema old : was.tablesNotIn(is)) {
            if (!old.isView()) {
                changed(old, ReplicationGroup.of(was, old), after.groupOf(old.id()));
            }
        }
        if (is == null) {
            topology.forgetGroup(name);
        }
        if (is == null || ReplicationGroup.of(is).isEmpty()) {
            set(name, null);
        } else if (!was.replication().equals(is.replication())) {
            begin(ReplicationGroup.of(was), ReplicationGroup.of(is));
        }
    }

    /// @param is the group of the same table after the change; null if the table was dropped
    private void changed(TableSchema old, ReplicationGroup was, @Nullable ReplicationGroup is) {
        if (is == null || is.owner() == null) {
            if (was.owner() != null) {
                if (is != null) {
                    requireSameReplicas(was, is);
                }
                topology.forgetGroup(was.id());
                set(was.id(), null);
            }
            return;
        }
        if (was.owner() == null) {
            requireSettled(was, is);
            topology.copyGroup(was.id(), is.id());
        }
        // A failback must not restore a replica that was deleted while its region was failed over.
        SortedSet<String> deleted = old.options().dynamodb().namedRegions();
        deleted.removeAll(is.owner().options().dynamodb().namedRegions());
        deleted.forEach(region -> topology.forgetGroupIn(region, is.id()));
        if (!was.replication().equals(is.replication())) {
            begin(was, is);
        }
    }

    /// A table rejoins its keyspace's group without moving data, so that it never has two relocations.
    private void requireSameReplicas(ReplicationGroup table, ReplicationGroup keyspace) {
        requireSettled(table, table);
        requireSettled(keyspace, table);
        if (!table.replication().hasSamePlacement(keyspace.replication())) {
            throw new InvalidTransformationException(
                    "%s cannot follow its keyspace yet: first change its replication from %s to the keyspace's, %s"
                            .formatted(table.title(), table.replication(), keyspace.replication()));
        }
    }

    private void requireSettled(ReplicationGroup group, ReplicationGroup subject) {
        if (rows.relocations().containsKey(group.id())) {
            throw new InvalidTransformationException(
                    "Cannot change the replication of %s while that of %s is changing; wait for that to finish"
                            .formatted(subject, group));
        }
    }

    private void begin(ReplicationGroup was, ReplicationGroup is) {
        Relocation underWay = rows.relocations().get(is.id());
        if (underWay != null && underWay.hasMoved()) {
            // Some nodes still read from the replicas before the previous change.
            throw new InvalidTransformationException(
                    "The previous replication change of %s is still finishing: try again in a few seconds"
                            .formatted(is));
        }
        ReplicationParams before = underWay == null ? was.replication() : underWay.before();
        boolean isAway = !before.hasSamePlacement(is.replication());
        if (isAway) {
            topology.requireSource(was);
            if (edit.featureLevel() >= FeatureLevel.JOIN_ADDS_REPLICAS) {
                ReplicationChecks.requireReplicas(edit.nodes().values(), before, is);
            }
        }
        boolean isOnRing = rows.areOnRing() && edit.nodes().size() > 1 && !is.isSystem();
        // Entries of lower levels were accepted without the check, and must replay the same way.
        if (isOnRing && edit.featureLevel() >= FeatureLevel.CHECKED_REPLICATION_CHANGES) {
            TopologyOperations operations = topology.operations();
            List<ClusterNode> nodes =
                    edit.nodes().values().stream()
                            .filter(node -> !operations.isFailedOver(node.hostId()))
                            .toList();
            boolean isRevertedByFailover =
                    !isAway
                            && edit.featureLevel() >= FeatureLevel.FAILOVER_CHECKS
                            && operations.failovers().keySet().stream()
                                    .anyMatch(lost -> before.factorIn(lost) > 0);
            if (!isRevertedByFailover) {
                ReplicationChecks.requireNoAbandonedWrites(nodes, before, was.replication(), is);
            }
        }
        set(is.id(), isAway && isOnRing ? new Relocation(before, false) : null);
    }

    void advance(String group) {
        Relocation underWay = rows.relocations().get(group);
        if (underWay == null) {
            throw new InvalidTransformationException(
                    "Keyspace or table %s has no replication change in progress".formatted(group));
        }
        set(group, underWay.hasMoved() ? null : new Relocation(underWay.before(), true));
    }

    private void set(String group, @Nullable Relocation next) {
        SortedMap<String, Relocation> relocations = new TreeMap<>(rows.relocations());
        relocations.compute(group, (_, _) -> next);
        rows = new DataPlacement(rows.areOnRing(), relocations);
    }
}
