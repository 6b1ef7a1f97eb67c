package io.helenus.engine.batchlog;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.coordinator.request.ClientErrors;
import io.helenus.engine.coordinator.request.ReplicaClient;
import io.helenus.engine.coordinator.request.WriteType;
import io.helenus.engine.coordinator.write.MutationBatch;
import io.helenus.engine.coordinator.write.ReplicatedWrites;
import io.helenus.engine.coordinator.write.WriteCompletion;
import io.helenus.engine.coordinator.write.WriteGroup;
import io.helenus.engine.coordinator.write.WriteRound;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.messaging.Message;
import io.helenus.engine.messaging.RequestFailure;
import io.helenus.engine.messaging.ResponseHandler;
import io.helenus.engine.placement.ClusterReplicas;
import io.helenus.engine.placement.ReplicaNode;
import io.helenus.engine.replica.protocol.ReplicaFailedException;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.gossip.Endpoint;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Coordinates a logged batch over several partitions: stores it in the [Batchlog] of other nodes, writes it, and
/// removes the entries. If this node dies in between, those nodes replay the batch. Any thread; nothing blocks.
public final class LoggedBatchWriter {
    private final ReplicaClient calls;
    private final Batchlog here;
    private final ClusterReplicas cluster;
    private final BatchIds ids;
    private final RandomGenerator random;

    /// @param here keeps what no other can
    /// @param random for any thread
    public LoggedBatchWriter(
            ReplicaClient calls,
            Batchlog here,
            ClusterReplicas cluster,
            BatchIds ids,
            RandomGenerator random) {
        this.calls = calls;
        this.here = here;
        this.cluster = cluster;
        this.ids = ids;
        this.random = random;
    }

    /// @param end told if this returns false
    /// @return whether it is done
    /// @throws CqlException.Unavailable if nobody can keep it, or too few replicas are up
    public boolean write(MutationBatch batch, WriteCompletion end) {
        List<ReplicaNode> keepers = keepers(end.consistency());
        Logged logged = new Logged(ids.next(), keepers, WriteGroup.of(batch), end);
        logged.begin(BatchlogEntry.keep(logged.id, batch.writes()));
        return logged.together.isDone();
    }

    private List<ReplicaNode> keepers(ConsistencyLevel level) {
        List<ReplicaNode> neighbours = cluster.neighbours();
        List<ReplicaNode> keepers = BatchlogReplicas.choose(neighbours, cluster.rack(), random);
        if (!keepers.isEmpty()) {
            return keepers;
        }
        List<ReplicaNode> self =
                level == ConsistencyLevel.ANY
                        ? neighbours.stream().filter(ReplicaNode::isSelf).toList()
                        : List.of();
        if (self.isEmpty()) {
            ConsistencyLevel wanted = ConsistencyLevel.TWO;
            throw new CqlException.Unavailable(
                    wanted.code(), 2, 0, "Cannot achieve consistency level " + wanted);
        }
        return self;
    }

    private final class Logged implements WriteRound.Listener {
        final UUID id;
        final ReplicatedWrites.Together together;
        private final List<ReplicaNode> keepers;
        private final List<WriteRound> rounds = new ArrayList<>();
        private int kept; // guarded by this, as the rest
        private boolean isKeepingOver;
        private int unsettled;
        private boolean isWritten = true;

        Logged(UUID id, List<ReplicaNode> keepers, List<WriteGroup> groups, WriteCompletion end) {
            this.id = id;
            this.keepers = keepers;
            together = new ReplicatedWrites.Together(groups.size(), end);
            unsettled = groups.size();
            for (WriteGroup group : groups) {
                rounds.add(group.round(calls, end.consistency(), end.type(), 0, this));
            }
        }

        void begin(byte[] message) {
            for (ReplicaNode keeper : keepers) {
                tell(keeper, message, new Keeping(keeper));
            }
        }

        private void tell(ReplicaNode keeper, byte[] message, Keeping answer) {
            if (keeper.isSelf()) {
                here.take(message, answer);
            } else {
                calls.log(keeper, ByteBuffer.wrap(message), answer);
            }
        }

        /// The answer of one who is to keep it.
        private final class Keeping implements ResponseHandler, WriteCallback {
            private final ReplicaNode keeper;

            Keeping(ReplicaNode keeper) {
                this.keeper = keeper;
            }

            @Override
            public void applied() {
                synchronized (Logged.this) {
                    if (++kept < keepers.size() || isKeepingOver) {
                        return;
                    }
                    isKeepingOver = true;
                }
                rounds.forEach(WriteRound::begin);
            }

            @Override
            public void onResponse(Endpoint from, Message response) {
                applied();
            }

            @Override
            public void onFailure(Endpoint from, RequestFailure failure) {
                notKept(keeper, ReplicaFailedException.of(failure));
            }

            @Override
            public void failed(Throwable failure) {
                notKept(keeper, ReplicaFailedException.of(failure));
            }
        }

        /// This node writes nothing then. Who keeps the batch all the same writes all of it later, if it has not begun
        /// by now: so nobody is told to forget it.
        ///
        /// @param failure null if he said nothing
        private void notKept(ReplicaNode keeper, @Nullable RuntimeException failure) {
            int received;
            synchronized (this) {
                if (isKeepingOver) {
                    return;
                }
                isKeepingOver = true;
                received = kept;
            }
            int required = keepers.size();
            ConsistencyLevel level = required == 1 ? ConsistencyLevel.ONE : ConsistencyLevel.TWO;
            ClientErrors answers = calls.failures();
            CqlException why =
                    failure == null
                            ? answers.writeTimeout(level, WriteType.BATCH_LOG, received, required)
                            : answers.writeFailure(
                                    level,
                                    WriteType.BATCH_LOG,
                                    received,
                                    required,
                                    Map.of(keeper, failure));
            rounds.forEach(_ -> together.failed(why));
        }

        /// Who does not hear it writes the batch once more, which changes nothing.
        private void forget() {
            byte[] message = BatchlogEntry.forget(id);
            for (ReplicaNode keeper : keepers) {
                tell(keeper, message, new Keeping(keeper));
            }
        }

        @Override
        public void written() {
            together.written();
        }

        @Override
        public void failed(CqlException failure) {
            together.failed(failure);
        }

        @Override
        public void settled(boolean isEnough) {
            synchronized (this) {
                isWritten &= isEnough;
                if (--unsettled > 0 || !isWritten) {
                    return;
                }
            }
            forget();
        }
    }
}
