package io.helenus.engine.replication.changefeed.capture;

import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.schema.options.DecisionScope;
import io.helenus.engine.storage.changefeed.ChangeMark;
import io.helenus.engine.storage.changefeed.ChangeRecord;
import io.helenus.engine.storage.changefeed.RegionTag;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The consumers of a feed that read the same quorums, and so can miss the same changes. A table in one data centre has one
/// audience. A table in several has one for `LOCAL_QUORUM` in each, one for `QUORUM`, and one for `EACH_QUORUM` and `ALL`.
///
/// @param tag names it in change logs
/// @param datacenter null unless its consumers read only there
public record Audience(long tag, @Nullable String datacenter) {
    private static final Audience EVERYONE = new Audience(ChangeMark.EVERYONE, null);
    private static final Audience QUORUM = new Audience(-1, null);
    private static final Audience EACH_QUORUM = new Audience(-2, null);

    /// The audiences of a table.
    public static List<Audience> all(TableReplicas placement) {
        if (!placement.spansDatacenters()) {
            return List.of(EVERYONE);
        }
        List<Audience> all = new ArrayList<>(List.of(QUORUM, EACH_QUORUM));
        new TreeSet<>(placement.byDatacenter().keySet()).forEach(name -> all.add(local(name)));
        return all;
    }

    /// The audience of a read through this node. The positions of a global table continue those that its stream had at `QUORUM`.
    public static Audience ofRead(ReplicatedTable table, ConsistencyLevel level) {
        return table.scope() == DecisionScope.CLUSTER ? of(table.replicas(), level) : QUORUM;
    }

    /// The audience whose quorums a request of this node at the level meets.
    public static Audience of(TableReplicas placement, ConsistencyLevel level) {
        return switch (level) {
            case LOCAL_ONE, LOCAL_QUORUM, LOCAL_SERIAL -> local(placement.localDatacenter());
            case EACH_QUORUM, ALL -> EACH_QUORUM;
            case ANY, ONE, TWO, THREE, QUORUM, SERIAL -> QUORUM;
        };
    }

    private static Audience local(String datacenter) {
        return new Audience(RegionTag.of(datacenter), datacenter);
    }

    /// Whether the audit has to see that these consumers get a change.
    public boolean isOwed(ChangeRecord change) {
        if (change.isGuaranteed()) { // a quorum of each data centre includes every other quorum
            return tag != change.audience() && !equals(EACH_QUORUM) && !equals(EVERYONE);
        }
        return equals(EVERYONE) || change.isFor(tag);
    }

    /// Whether the consumers read from a node.
    public boolean reads(ReplicaNode node) {
        return datacenter == null || node.datacenter().equals(datacenter);
    }

    /// The level at which a replica that [they read][#reads] reads and writes for these consumers.
    public ConsistencyLevel level() {
        return datacenter == null ? ConsistencyLevel.QUORUM : ConsistencyLevel.LOCAL_QUORUM;
    }

    /// Whether a consumer can read a range only from the replicas that lack a change.
    public boolean canMiss(List<ReplicaNode> replicas, Predicate<ReplicaNode> lacks) {
        if (equals(EACH_QUORUM)) {
            return replicas.stream()
                    .allMatch(each -> local(each.datacenter()).canMiss(replicas, lacks));
        }
        List<ReplicaNode> read = replicas.stream().filter(this::reads).toList();
        return read.stream().filter(lacks).count() > read.size() / 2;
    }
}
