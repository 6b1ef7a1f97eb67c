package io.helenus.engine.rebalance;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.coordinator.ReplicaSync;
import io.helenus.engine.coordinator.ReplicaSyncException;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.SystemSchema;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives all nodes that have ranges of a table, or are about to, what one of them lacks. Waits, so it is for virtual
/// threads; any number of them.
public final class Repair {
    private static final Logger LOG = LoggerFactory.getLogger(Repair.class);

    /// Of which ranges.
    public enum Ranges {
        ALL,
        /// Those that this node has a replica of.
        OF_NODE,
        /// Those of which this node is the first replica: if all nodes repair theirs, each is repaired once.
        PRIMARY
    }

    /// What was done.
    ///
    /// @param bytes that nodes have sent
    /// @param partitions that a node lacked something of; one that comes in several pages counts as often
    public record Report(int tables, long bytes, long partitions) {}

    private final ClusterMetadata cluster;
    private final ReplicaSync sync;
    private final Throttle throttle;

    Repair(ClusterMetadata cluster, ReplicaSync sync, Throttle throttle) {
        this.cluster = cluster;
        this.sync = sync;
        this.throttle = throttle;
    }

    /// @param tables of keyspaces that are replicated
    /// @throws ReplicaSyncException if a node does not do its part, such as one that is down; what was done before stays
    public Report run(ClusterState state, Collection<TableSchema> tables, Ranges ranges)
            throws ReplicaSyncException {
        Progress all = new Progress();
        int count = 0;
        for (TableSchema table : tables) {
            KeyspaceSchema keyspace = state.schema().keyspace(table.keyspace());
            List<RepairPlan.Part> parts =
                    keyspace == null
                            ? List.of()
                            : RepairPlan.of(state, keyspace, ranges, cluster.hostId());
            if (parts.isEmpty()) {
                continue;
            }
            count++;
            Progress one = new Progress();
            for (RepairPlan.Part part : parts) {
                repair(table, part, one);
            }
            LOG.info(
                    "Table {} is repaired: its replicas lacked something of {} partitions, {} bytes were sent",
                    table,
                    one.partitions,
                    one.bytes);
            all.bytes += one.bytes;
            all.partitions += one.partitions;
        }
        return new Report(count, all.bytes, all.partitions);
    }

    /// Those who are about to have rows of a keyspace learn what others know of the ballots of conditional writes to them:
    /// else a change could be forgotten that was decided and not yet written.
    public void moveBallots(ClusterState state, KeyspaceSchema keyspace)
            throws ReplicaSyncException {
        UUID ballots = SystemSchema.paxos().id();
        for (RepairPlan.Part part : RepairPlan.of(state, keyspace, Ranges.ALL, cluster.hostId())) {
            if (!part.gaining().isEmpty()) {
                sync.run(ballots, part.ranges(), part.known(), part.gaining(), new Progress());
            }
        }
    }

    private void repair(TableSchema table, RepairPlan.Part part, Progress progress)
            throws ReplicaSyncException {
        try {
            sync.run(table.id(), part.ranges(), part.known(), part.lacking(), progress);
        } catch (ReplicaSyncException e) {
            if (cluster.state().schema().table(table.id()) != null) {
                LOG.warn("Table {} is not repaired: {}", table, e.getMessage());
                throw e.in(table);
            } // else it was dropped meanwhile
        }
    }

    /// Of one thread.
    private final class Progress implements ReplicaSync.Pace {
        private long bytes;
        private long partitions;

        @Override
        public void passed(long more, int mutations) {
            bytes += more;
            partitions += mutations;
            throttle.passed(more);
        }
    }
}
