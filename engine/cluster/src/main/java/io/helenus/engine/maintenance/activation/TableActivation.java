package io.helenus.engine.maintenance.activation;

import static io.helenus.engine.maintenance.topology.TopologyChangeDriver.await;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.replication.Coordinator;
import io.helenus.engine.replication.sync.AntiEntropyRepair;
import io.helenus.engine.replication.sync.ReplicaSyncException;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.util.throttle.Throttle;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One attempt to move a table from `ENABLING` to `FULL` or from `DISABLING` to `OFF`, in the steps that the package lists. Blocks.
///
/// @param start the cluster state that has the table
record TableActivation(
        ClusterMetadata cluster,
        Coordinator coordinator,
        WriteDrain drain,
        Throttle throttle,
        ClusterState start,
        TableSchema table) {
    /// @return false if the table or its placement has changed meanwhile
    /// @throws IOException with the reason why a later attempt is needed
    boolean run() throws IOException, ReplicaSyncException {
        if (!start.ringChanges().isEmpty() || start.relocationOf(group(start)) != null) {
            throw new IOException("token ranges are moving");
        }
        drainAllNodes();
        var _ = await(coordinator.environment().writeBarrier().earlierWrites());
        drainAllNodes();
        drainAllNodes();
        repair();
        Outcome outcome = await(cluster.propose(this::plan));
        return switch (outcome) {
            case Outcome.Committed _ -> true;
            case Outcome.Unchanged _ -> false;
            default -> throw new IOException(outcome.told("the metadata change was not committed"));
        };
    }

    private void drainAllNodes() throws IOException, ReplicaSyncException {
        drain.await(coordinator.sync().live(start.nodes().keySet()), start.epoch(), null, 0);
    }

    private void repair() throws ReplicaSyncException {
        var _ =
                new AntiEntropyRepair(cluster, coordinator.sync(), throttle)
                        .run(start, List.of(table));
    }

    /// The table is compared by identity: one that was switched off and on again is equal, but has had plain writes.
    @SuppressWarnings("ReferenceEquality")
    private @Nullable ClusterTransformation plan(ClusterState now) {
        if (now.schema().table(table.id()) != table
                || !now.ring().equals(start.ring())
                || !now.ringChanges().isEmpty()
                || !group(now).replication().equals(group(start).replication())) {
            return null;
        }
        return new ClusterTransformation.ChangeSchema(
                new SchemaTransformation.AlterOptions(
                        table.keyspace(),
                        table.name(),
                        table.options()
                                .withTransactionalMode(
                                        table.options().transactionalMode().target())));
    }

    private ReplicationGroup group(ClusterState state) {
        return Objects.requireNonNull(state.schema().groupOf(table.id()));
    }
}
