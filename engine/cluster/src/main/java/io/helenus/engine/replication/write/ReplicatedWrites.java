package io.helenus.engine.replication.write;

import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Coordinates writes to tables that have replicas on other nodes, with one [WriteRound] per replica set. Any thread.
public final class ReplicatedWrites {
    private final ReplicaClient calls;

    public ReplicatedWrites(ReplicaClient calls) {
        this.calls = calls;
    }

    /// @param end told if this returns false
    /// @return whether it is done
    public boolean write(ReplicatedTable table, ByteWriter mutation, WriteCompletion end) {
        MutationGroup group =
                new MutationGroup(table.replicas(), MutationGroup.replicas(table, mutation));
        group.add(table, mutation);
        return write(List.of(group), end);
    }

    /// @param end told if this returns false
    /// @return whether it is done
    public boolean write(MutationBatch batch, WriteCompletion end) {
        return write(MutationGroup.of(batch), end);
    }

    /// Writes what has been resolved for one row or several with the same replicas.
    ///
    /// @param tables of the parts, in their order
    /// @param end told if this returns false
    /// @return whether it is done
    public boolean write(List<ReplicatedTable> tables, WriteBatch resolved, WriteCompletion end) {
        int at =
                MutationReader.partitionOffset(
                        resolved.array(0), resolved.offset(0), resolved.length(0));
        TableReplicas placement = tables.getFirst().replicas();
        MutationGroup group =
                new MutationGroup(placement, placement.of(RowKeys.token(resolved.array(0), at)));
        for (int i = 0; i < resolved.count(); i++) {
            group.add(tables.get(i), resolved.array(i), resolved.offset(i), resolved.length(i));
        }
        return write(List.of(group), end);
    }

    /// Replicates a mutation that one replica has already stored.
    ///
    /// @param leader that replica; null to write to all
    /// @param end told if this returns false
    /// @return whether it is done
    public boolean writeToOthers(
            @Nullable ReplicaNode leader,
            ReplicatedTable table,
            ByteWriter mutation,
            WriteCompletion end) {
        MutationGroup group =
                new MutationGroup(table.replicas(), MutationGroup.replicas(table, mutation));
        group.add(table, mutation);
        Together together = new Together(1, end);
        group.round(calls, end.consistency(), end.type(), 0, together).beginAfter(leader);
        return together.isDone();
    }

    /// Writes a mutation again that replicas may lack, as a repair does.
    ///
    /// @param ageSeconds since it was first written; less than the table's grace period
    /// @param end told if this returns false
    /// @return whether it is done
    public boolean repeat(
            ReplicatedTable table, ByteWriter mutation, int ageSeconds, WriteCompletion end) {
        MutationGroup group =
                new MutationGroup(table.replicas(), MutationGroup.replicas(table, mutation));
        group.add(table, mutation);
        Together together = new Together(1, end);
        group.round(calls, end.consistency(), end.type(), ageSeconds, together)
                .begin(WriteOrigin.REPAIR);
        return together.isDone();
    }

    private boolean write(List<MutationGroup> groups, WriteCompletion end) {
        Together together = new Together(groups.size(), end);
        List<WriteRound> rounds = new ArrayList<>(groups.size());
        for (MutationGroup group : groups) { // nothing is written if one of them cannot be
            rounds.add(group.round(calls, end.consistency(), end.type(), 0, together));
        }
        rounds.forEach(WriteRound::begin);
        return together.isDone();
    }

    /// Ends when all rounds have ended, with the first failure if there is one. What ends within the call that
    /// writes is told by its result.
    public static final class Together implements WriteRound.Listener {
        private final WriteCompletion end;
        private int left; // guarded by this, as the rest
        private @Nullable CqlException failure;
        private boolean isLater;
        private int unsettled;

        public Together(int rounds, WriteCompletion end) {
            left = rounds;
            unsettled = rounds;
            this.end = end;
            end.replicating();
        }

        @Override
        public void settled(boolean isEnough) {
            synchronized (this) {
                if (--unsettled > 0) {
                    return;
                }
            }
            end.settled();
        }

        @Override
        public void acknowledgedBy(ReplicaNode replica) {
            if (replica.isSelf()) {
                end.endTurn(); // the next holder reads only this node's copy
            }
            end.acknowledgedBy(replica);
        }

        @Override
        public void declined() {
            end.declined();
        }

        @Override
        public void written() {
            ended(null);
        }

        @Override
        public void failed(CqlException why) {
            ended(why);
        }

        private void ended(@Nullable CqlException why) {
            CqlException first;
            synchronized (this) {
                failure = failure == null ? why : failure;
                if (--left > 0 || !isLater) {
                    return;
                }
                first = failure;
            }
            if (first == null) {
                end.applied();
            } else {
                end.failed(first);
            }
        }

        /// Called once, by who writes.
        public synchronized boolean isDone() {
            if (left > 0) {
                isLater = true;
                return false;
            }
            if (failure != null) {
                throw failure;
            }
            return true;
        }
    }
}
