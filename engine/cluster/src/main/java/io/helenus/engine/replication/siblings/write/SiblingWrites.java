package io.helenus.engine.replication.siblings.write;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.SloppyQuorumSubstitutes;
import io.helenus.engine.cluster.placement.TableCatalog;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.replica.ReplicaRequest;
import io.helenus.engine.replication.replica.ReplicaTask;
import io.helenus.engine.replication.replica.protocol.ReplicaFailedException;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.LeaderOrder;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.siblings.Dot;
import io.helenus.engine.replication.siblings.SiblingLimit;
import io.helenus.engine.replication.write.ReplicatedWrites;
import io.helenus.engine.replication.write.WriteCompletion;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.lookup.TableUnavailableException;
import io.helenus.engine.storage.write.Durability;
import io.helenus.gossip.Endpoint;
import io.helenus.sstable.model.ByteWriter;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Coordinates writes to tables with siblings: asks a replica to assign the dot, then replicates the version (protocol:
/// see the package). Any thread.
public final class SiblingWrites {
    /// Writes a mutation as in any other table.
    @FunctionalInterface
    public interface OrdinaryWrites {
        /// @param end called if this returns false
        /// @return whether the write is done
        boolean write(ReplicatedTable table, ByteWriter mutation, WriteCompletion end);
    }

    private final ReplicaClient calls;
    private final ReplicatedWrites replicated;
    private final OrdinaryWrites ordinary;
    private final TableCatalog tables;
    private final Actors actors;
    private final Supplier<SiblingLeader> newLeader;
    private volatile @Nullable SiblingLeader local; // created by the first write

    public SiblingWrites(
            StorageEngine storage,
            CoordinatorEnvironment environment,
            ReplicaClient calls,
            OrdinaryWrites ordinary) {
        this.calls = calls;
        this.ordinary = ordinary;
        replicated = new ReplicatedWrites(calls);
        tables = environment.tables();
        actors = new Actors(environment.random(), environment.wallMicros());
        newLeader = () -> new SiblingLeader(storage, calls, actors, environment);
    }

    private SiblingLeader localLeader() {
        SiblingLeader known = local;
        return known == null ? createLocalLeader() : known;
    }

    private synchronized SiblingLeader createLocalLeader() {
        SiblingLeader known = local;
        if (known == null) {
            known = newLeader.get();
            local = known;
        }
        return known;
    }

    /// Writes a new version of a row.
    ///
    /// @param draft one row, followed by the tombstones of its context
    /// @param dot null unless the client has chosen it; the write then needs no leader
    /// @param warnings gets a warning for the client, before the write ends
    /// @param end called if this returns false
    /// @return whether the write is done
    public boolean write(
            ReplicatedTable table,
            ByteWriter draft,
            @Nullable Dot dot,
            Consumer<String> warnings,
            WriteCompletion end) {
        if (dot != null) {
            return ordinary.write(
                    table, new DraftVersion(draft.array(), 0, draft.length()).withDot(dot), end);
        }
        return end.counted(
                calls.admission().writesInFlight(),
                () -> new Write(table, draft.toArray(), warnings, end).begin());
    }

    /// Leads a write for another coordinator.
    public void serve(ReplicaRequest request) {
        ReplicatedTable table;
        DraftVersion draft;
        try {
            WriteBatch batch = WritePayload.read(request.bytes(), false, id -> table(id).store());
            table = table(batch.table(0).name().id());
            draft = new DraftVersion(batch.array(0), batch.offset(0), batch.length(0));
        } catch (TableUnavailableException _) {
            new RemoteCoordinator(request).respond(new LeaderResponse.Declined());
            return;
        } catch (RuntimeException e) {
            request.failed(e);
            return;
        }
        localLeader().lead(table, draft, new RemoteCoordinator(request));
    }

    private ReplicatedTable table(UUID id) {
        return tables.lookup(id).orElseThrow();
    }

    private record RemoteCoordinator(ReplicaRequest request) implements SiblingLeader.Callback {
        @Override
        public void respond(LeaderResponse response) {
            request.responded(response.encode());
        }

        @Override
        public void failed(Throwable failure) {
            request.failed(failure);
        }

        @Override
        public boolean isExpired() {
            return request.isExpired();
        }
    }

    /// One write on its coordinator. Its steps run one after the other, on any thread.
    private final class Write extends WriteCompletion {
        private final ReplicatedTable table;
        private final byte[] mutation;
        private final DraftVersion draft;
        private final Consumer<String> warnings;
        private final ReplicatedWrites.Together result;
        private final ReplicaSet replicas;
        private @Nullable LeaderOrder leaders; // null if this node is the only replica

        Write(
                ReplicatedTable table,
                byte[] mutation,
                Consumer<String> warnings,
                WriteCompletion end) {
            super(end.consistency(), end.type());
            this.table = table;
            this.mutation = mutation;
            this.warnings = warnings;
            draft = new DraftVersion(mutation, 0, mutation.length);
            result = new ReplicatedWrites.Together(1, end);
            replicas = table.replicas().of(draft.token());
        }

        boolean begin() {
            TableReplicas placement = table.replicas();
            if (placement.areHereOnly()) {
                // As for other tables, a write to the only replica has no deadline.
                new LocalLeader(null).start();
            } else {
                // UNAVAILABLE promises that nothing was written, so it has to be found before the
                // leader writes.
                SloppyQuorumSubstitutes substitutes = SloppyQuorumSubstitutes.of(replicas);
                int _ = placement.requireAliveForWrite(replicas, consistency(), substitutes);
                leaders = new LeaderOrder(calls, replicas, consistency());
                tryNextLeader();
            }
            return result.isDone();
        }

        private void tryNextLeader() {
            ReplicaNode leader = leaders == null ? null : leaders.next();
            if (leader == null) {
                replicate(() -> ordinary.write(table, draft.withDot(actors.singleUse()), this));
            } else if (leader.isSelf()) {
                calls.admission().write(new LocalLeader(leader));
            } else {
                ByteWriter payload = WritePayload.begin(Durability.CONFIGURED);
                WritePayload.add(payload, table.id(), mutation, 0, mutation.length);
                calls.leadSibling(leader, payload, new RemoteLeader(leader));
            }
        }

        /// @param leader null if it was the keyspace's only replica
        private void onLeaderResponse(@Nullable ReplicaNode leader, LeaderResponse response) {
            String name = table.store().toString();
            switch (response) {
                case LeaderResponse.Declined() -> tryNextLeader();
                case LeaderResponse.Full(int siblings) ->
                        result.failed(SiblingLimit.exceeded(name, siblings));
                case LeaderResponse.Stored(Dot dot, int siblings) -> {
                    if (siblings > SiblingLimit.WARN) {
                        warnings.accept(SiblingLimit.warning(name, siblings));
                    }
                    replicate(() -> table.replicas().areHereOnly() || sendToOthers(leader, dot));
                }
            }
        }

        private boolean sendToOthers(@Nullable ReplicaNode leader, Dot dot) {
            try {
                return replicated.writeToOthers(leader, table, draft.withDot(dot), this);
            } catch (CqlException.Unavailable _) { // but the leader has the write
                throw timeout();
            }
        }

        /// @param write returns whether it is done; otherwise it ends this completion
        private void replicate(BooleanSupplier write) {
            try {
                WriteCompletion _ = with(calls.failures());
                if (!write.getAsBoolean()) {
                    return;
                }
            } catch (RuntimeException e) {
                failed(e);
                return;
            }
            result.written();
        }

        private CqlException timeout() {
            return calls.failures().writeTimeout(consistency(), type(), 0, required());
        }

        private int required() {
            return table.replicas().required(consistency());
        }

        @Override
        protected void written() {
            result.written();
        }

        @Override
        protected void notWritten(CqlException failure) {
            result.failed(failure);
        }

        private final class LocalLeader extends ReplicaTask implements SiblingLeader.Callback {
            private final @Nullable ReplicaNode self;

            LocalLeader(@Nullable ReplicaNode self) {
                super(calls.admission().nanoTime() + calls.timeouts().write().toNanos());
                this.self = self;
            }

            @Override
            public void start() {
                localLeader().lead(table, draft, this);
            }

            @Override
            public long payloadBytes() {
                return mutation.length;
            }

            @Override
            public void rejected() {
                tryNextLeader();
            }

            @Override
            public void timedOut() {
                result.failed(timeout());
            }

            @Override
            public void respond(LeaderResponse response) {
                if (finish()) {
                    onLeaderResponse(self, response);
                }
            }

            @Override
            public void failed(Throwable failure) {
                calls.admission().noteFailure(failure);
                if (finish()) {
                    result.failed(calls.failures().ofWrite(failure, consistency(), type()));
                }
            }
        }

        private final class RemoteLeader implements ResponseHandler {
            private final ReplicaNode leader;

            RemoteLeader(ReplicaNode leader) {
                this.leader = leader;
            }

            @Override
            public void onResponse(Endpoint from, Message message) {
                LeaderResponse response;
                try {
                    response = LeaderResponse.decode(message.payload().duplicate());
                } catch (ReplicaFormatException e) {
                    fail(e);
                    return;
                }
                onLeaderResponse(leader, response);
            }

            @Override
            public void onFailure(Endpoint from, RequestFailure failure) {
                if (failure.reason().mayHaveHappened()) {
                    fail(ReplicaFailedException.of(failure));
                } else {
                    tryNextLeader();
                }
            }

            /// @param failure null if the leader has not responded
            private void fail(@Nullable RuntimeException failure) {
                result.failed(
                        failure == null
                                ? timeout()
                                : calls.failures()
                                        .writeFailure(
                                                consistency(),
                                                type(),
                                                0,
                                                required(),
                                                Map.of(leader, failure)));
            }
        }
    }
}
