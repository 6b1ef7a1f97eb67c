package io.helenus.engine.replication.siblings.write;

import io.helenus.commitlog.RecordTooLargeException;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.replica.GroupCommit;
import io.helenus.engine.replication.replica.PartitionLocks;
import io.helenus.engine.replication.replica.PartitionLocks.Turn;
import io.helenus.engine.replication.replica.protocol.RequestDroppedException;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.siblings.CausalContext;
import io.helenus.engine.replication.siblings.Dot;
import io.helenus.engine.replication.siblings.SiblingLimit;
import io.helenus.engine.replication.siblings.VersionKeys;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.StorageFullException;
import io.helenus.engine.storage.write.WritesRefusedException;
import io.helenus.engine.util.threads.StripedPool;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.RestartException;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowCursor.Kind;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

/// Leads sibling writes on a replica: under the partition lock it reads the row's versions, assigns a dot, and stores
/// the new version locally. Writes that wait for the lock are stored together ([GroupCommit]). Any thread.
final class SiblingLeader {
    /// Gets one call of `respond` or `failed`, on any thread.
    interface Callback {
        void respond(LeaderResponse response);

        /// The version may have been stored.
        void failed(Throwable failure);

        boolean isExpired();
    }

    private final StorageEngine storage;
    private final ReplicaClient calls;
    private final Actors actors;
    private final Executor executor;
    private final PartitionLocks locks;
    private final GroupCommit<Request> groups;
    private final StripedPool<ReadContext> idleReads = new StripedPool<>();

    SiblingLeader(
            StorageEngine storage,
            ReplicaClient calls,
            Actors actors,
            CoordinatorEnvironment environment) {
        this.storage = storage;
        this.calls = calls;
        this.actors = actors;
        locks = environment.newLocks(RequestTimeouts::write);
        groups =
                new GroupCommit<>(
                        locks,
                        storage::recordBytesMax,
                        group -> new Write(group.members(), group.turn()).run(ReadMode.FILL));
        executor = environment.queued();
    }

    void lead(ReplicatedTable table, DraftVersion draft, Callback callback) {
        Request request = new Request(table, draft, callback, draft.asBatch(table.store()));
        Turn free = locks.tryEnter(draft.token());
        if (free == null) {
            groups.enqueue(request);
        } else if (callback.isExpired()) {
            free.end();
            callback.failed(RequestDroppedException.expired());
        } else {
            new Write(List.of(request), free).run(ReadMode.CACHED);
        }
    }

    private record Request(
            ReplicatedTable table, DraftVersion draft, Callback callback, WriteBatch batch)
            implements GroupCommit.Member {
        @Override
        public Object groupKey() {
            return table.id();
        }

        @Override
        public boolean isExpired() {
            return callback.isExpired();
        }

        @Override
        public void failed(Throwable failure) {
            callback.failed(failure);
        }
    }

    /// What the earlier members of a group have done to a row, which storage does not show yet.
    private static final class PendingRow {
        final List<Dot> versions = new ArrayList<>(1);
        CausalContext superseded = new CausalContext.Builder().build();

        void add(Dot version, CausalContext context) {
            versions.add(version);
            CausalContext.Builder both = new CausalContext.Builder();
            both.addAll(superseded);
            both.addAll(context);
            superseded = both.build();
        }
    }

    /// The writes of one commit log record, while they hold the partition lock.
    private final class Write implements WriteCallback {
        private final List<Request> requests;
        private final Turn lock;
        private final List<LeaderResponse> responses = new ArrayList<>(1);
        private final Map<ByteBuffer, PendingRow> pending = new HashMap<>(2); // never iterated

        Write(List<Request> requests, Turn lock) {
            this.requests = requests;
            this.lock = lock;
        }

        /// @param mode `CACHED` only for a single request
        void run(ReadMode mode) {
            WriteBatch versions = new WriteBatch();
            for (Request request : requests) {
                LeaderResponse response = new LeaderResponse.Declined();
                try {
                    response = decide(request.table(), request.draft(), mode);
                } catch (RestartException _) {
                    runOnExecutor(request);
                    return;
                } catch (RuntimeException e) { // another replica may be able to read the row
                    calls.admission().noteFailure(e);
                }
                responses.add(response);
                if (response instanceof LeaderResponse.Stored(Dot dot, _)) {
                    versions.add(request.table().store(), request.draft().withDot(dot));
                }
            }
            if (versions.count() > 0) {
                calls.localWrites().apply(versions, this);
            } else {
                applied();
            }
        }

        private void runOnExecutor(Request request) {
            try {
                executor.execute(() -> groups.resume(request, lock));
            } catch (RejectedExecutionException _) {
                decline();
            }
        }

        private LeaderResponse decide(ReplicatedTable table, DraftVersion draft, ReadMode mode) {
            Actors.Actor actor = actors.of(table);
            if (!table.replicas().areHereOnly() && !table.replicas().of(draft.token()).hasSelf()) {
                return new LeaderResponse.Declined();
            }
            ReadContext idle = idleReads.poll();
            ReadContext reads = idle == null ? storage.newReadContext() : idle;
            byte[] start = draft.bound(RowKeys.BOUND_BEFORE);
            byte[] end = draft.bound(RowKeys.BOUND_AFTER);
            PendingRow earlier =
                    pending.computeIfAbsent(ByteBuffer.wrap(start), _ -> new PendingRow());
            try (ReadView view = table.store().read(reads)) {
                RowCursor versions =
                        view.cursor(start, 0, start.length, end, 0, end.length, false, mode);
                return decide(table, draft.context(), actor, versions, start.length - 1, earlier);
            } finally {
                idleReads.add(reads);
            }
        }

        private LeaderResponse decide(
                ReplicatedTable table,
                CausalContext context,
                Actors.Actor actor,
                RowCursor versions,
                int prefixLength,
                PendingRow earlier) {
            CausalContext.Builder tombstones = new CausalContext.Builder();
            tombstones.addAll(earlier.superseded);
            Predicate<Dot> remains =
                    dot -> !context.contains(dot) && !earlier.superseded.contains(dot);
            RowView row = new RowView();
            long nowSeconds = calls.nowSeconds();
            long previous = 0;
            int remaining = 0;
            for (Kind kind = versions.next(); kind != Kind.END; kind = versions.next()) {
                byte[] key = versions.keyArray();
                int at = versions.keyOffset() + prefixLength;
                if (kind == Kind.BOUNDARY) {
                    tombstones.addTombstone(
                            key, at, versions.afterTimestamp(), versions.afterDeletionTime());
                } else if (kind == Kind.ROW) {
                    Dot dot = VersionKeys.dot(key, at);
                    previous = dot.actor() == actor.id ? dot.counter() : previous;
                    row.wrap(versions.valueArray(), versions.valueOffset(), versions.valueLength());
                    remaining += row.isLivenessLive(nowSeconds) && remains.test(dot) ? 1 : 0;
                }
            }
            for (Dot version : earlier.versions) {
                previous = version.actor() == actor.id ? version.counter() : previous;
                remaining += remains.test(version) ? 1 : 0;
            }
            CausalContext superseded = tombstones.build();
            // A write that supersedes anything new is allowed, even a version that this replica
            // lacks.
            if (remaining >= SiblingLimit.MAX && superseded.containsAll(context)) {
                return new LeaderResponse.Full(remaining);
            }
            previous = Math.max(previous, superseded.latestCounter(actor.id));
            previous = Math.max(previous, context.latestCounter(actor.id));
            Dot assigned = actor.next(table, previous);
            earlier.add(assigned, context);
            return new LeaderResponse.Stored(assigned, remaining + 1);
        }

        /// Releases the lock, and then ends each request.
        private void end(ObjIntConsumer<Callback> outcome) {
            lock.end();
            for (int i = 0; i < requests.size(); i++) {
                int at = i;
                Callbacks.logged(() -> outcome.accept(requests.get(at).callback(), at)).run();
            }
        }

        private void decline() {
            end((callback, _) -> callback.respond(new LeaderResponse.Declined()));
        }

        @Override
        public boolean isExpired() {
            return requests.stream().allMatch(Request::isExpired);
        }

        @Override
        public void applied() {
            end((callback, at) -> callback.respond(responses.get(at)));
        }

        @Override
        public void failed(Throwable failure) {
            if (failure instanceof StorageFullException
                    || failure instanceof WritesRefusedException
                    || failure instanceof RecordTooLargeException) {
                decline();
            } else {
                end((callback, _) -> callback.failed(failure));
            }
        }
    }
}
