package io.helenus.engine.replication.changefeed.read;

import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.RequestDeadline;
import io.helenus.engine.replication.request.ResponseWaiter;
import io.helenus.engine.storage.changefeed.ChangeId;
import io.helenus.engine.storage.changefeed.ChangeRecord;
import io.helenus.engine.storage.changefeed.ChangeStreams;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.ByteWriter;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One read of a change feed: merges the changes of as many replicas as the consistency level requires. If a replica
/// fails or the ring changes, it chooses the replicas again and goes on after the last change. One thread, which blocks.
public final class ChangeRead implements AutoCloseable {
    /// Lets the caller end a long read by throwing.
    public interface Monitor {
        /// Called every few thousand changes, whether they are selected or not.
        ///
        /// @param time all earlier changes have been read
        void checkpoint(long time);

        /// A replica has purged a change that the query covers.
        RuntimeException expired(long time);
    }

    private static final int CHANGES_PER_CHECKPOINT = 4_096;

    /// For the responses of one replica of every range together.
    private static final int RESPONSE_BYTES = 2 << 20;

    private static final int RESPONSE_BYTES_MIN = 64 << 10;

    /// Some changes too many cost less than another request.
    private static final double MARGIN = 1.15;

    private static final int MARGIN_CHANGES = 16;

    /// After which a silent replica is replaced, if another one is up.
    private static final long REPLACE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ReplicaClient calls;
    private final ChangeServer server;
    private final ReplicatedTable log;
    private final ChangeQuery query;
    private final ConsistencyLevel level;
    private final Monitor monitor;
    private final ResponseWaiter waiter = new BlockingWaiter();
    private final Set<ReplicaNode> lost = new HashSet<>(); // never iterated
    private final Map<ReplicaNode, RuntimeException> failures = new LinkedHashMap<>();
    private final ChangeRecord record = new ChangeRecord();
    private final ChangeRecord following = new ChangeRecord();

    /// The change that [#next] has moved to.
    private final LoggedChange current = new LoggedChange();

    /// The id of the last change that came out of the merge, if `scanned` is positive.
    private final LoggedChange reached = new LoggedChange();

    private long scanned;
    private long nextCheckpoint = CHANGES_PER_CHECKPOINT;
    private int wanted;
    private @Nullable ChangeMerge merge;
    private long epoch; // at which the replicas were chosen
    private ChangeId openedAt;
    private boolean hasPeeked;
    private @Nullable LoggedChange peeked;

    /// @param wanted after how many changes the caller is likely to stop
    ChangeRead(
            ReplicaClient calls,
            ChangeServer server,
            ReplicatedTable log,
            ChangeQuery query,
            ConsistencyLevel level,
            int wanted,
            Monitor monitor) {
        this.calls = calls;
        this.server = server;
        this.log = log;
        this.query = query;
        this.level = level;
        this.wanted = wanted;
        this.monitor = monitor;
        openedAt = query.from();
    }

    /// The next change, which is valid until the next call; null at the horizon.
    ///
    /// @throws CqlException if too few replicas are up or respond
    public @Nullable ChangeRecord next() {
        LoggedChange change = hasPeeked ? peeked : nextSelected(record);
        if (change == null) {
            return null;
        }
        if (hasPeeked) {
            hasPeeked = false;
            boolean _ = change.decode(record);
        }
        current.setId(change.time, change.origin, change.index);
        current.setValue(change.array, change.offset, change.length);
        wanted--;
        return record;
    }

    /// Of the current change.
    public ChangeId id() {
        return new ChangeId(current.time, current.origin, current.index);
    }

    /// Appends the log row of the current change with its length, for [ChangeRecord#wrap].
    public void copyTo(ByteWriter out) {
        out.writeSized(current.array, current.offset, current.length);
    }

    /// Whether the query selects no further change of the current one's batch or transaction. At most once a change.
    public boolean isLastOfRequest() {
        byte[] copy = new byte[current.length]; // the source reuses its buffer
        System.arraycopy(current.array, current.offset, copy, 0, copy.length);
        boolean _ = record.wrap(copy, 0, copy.length);
        LoggedChange next = nextSelected(following);
        peeked = next;
        hasPeeked = true;
        return next == null || next.time != current.time || next.origin != current.origin;
    }

    private @Nullable LoggedChange nextSelected(ChangeRecord into) {
        while (true) {
            LoggedChange change = nextMerged();
            if (change != null && !change.decode(into)) {
                throw monitor.expired(change.time);
            }
            if (change == null || query.selects(into)) {
                return change;
            }
        }
    }

    private @Nullable LoggedChange nextMerged() {
        if (scanned >= nextCheckpoint) {
            nextCheckpoint = scanned + CHANGES_PER_CHECKPOINT;
            monitor.checkpoint(reached.time);
        }
        while (true) {
            try {
                LoggedChange change = (merge == null ? open() : merge).next();
                // After a ring change, a former replica may have discarded its streams.
                if (calls.epoch() == epoch) {
                    if (change != null) {
                        assert scanned == 0 || reached.isBefore(change) : "Changes out of order";
                        assert change.time <= query.horizon() : "A change is beyond the horizon";
                        reached.setId(change.time, change.origin, change.index);
                        scanned++;
                    }
                    return change;
                }
            } catch (ReplicaLostException e) {
                lost.add(e.node);
                if (e.failure != null) {
                    failures.put(e.node, e.failure);
                }
            }
            close();
        }
    }

    private ChangeMerge open() {
        ChangeMerge replicas = new ChangeMerge();
        merge = replicas;
        epoch = calls.epoch();
        ChangeQuery rest = scanned == 0 ? query : query.from(reached.nextId());
        openedAt = rest.from();
        if (rest.isEmpty()) {
            return replicas;
        }
        TokenRange tokens = query.tokens();
        TokenRange streams =
                TokenRange.between(tokens.first(), ChangeStreams.bucketEnd(tokens.right()));
        if (log.replicas().areHereOnly()) {
            replicas.add(new LocalShare(null, List.of(streams), rest));
            return replicas;
        }
        ReplicaShare local = null;
        for (ReplicaShare share : assign(streams)) {
            if (share.node.isSelf()) {
                local = share;
            } else {
                RemoteChanges remote =
                        new RemoteChanges(
                                share.node, waiter, (from, to) -> request(share, from, to));
                remote.request(rest.from());
                replicas.add(remote);
            }
        }
        if (local != null) {
            replicas.add(new LocalShare(local.node, local.streams, rest));
        }
        return replicas;
    }

    private Collection<ReplicaShare> assign(TokenRange streams) {
        try {
            return ReplicaShare.assign(log.replicas(), streams, level, lost);
        } catch (ReplicaShare.TooFewReplicasException e) {
            int required = log.replicas().required(level);
            throw failures.isEmpty()
                    ? calls.failures().readTimeout(level, e.usable, required)
                    : calls.failures().readFailure(level, e.usable, required, failures);
        }
    }

    private void request(ReplicaShare share, ChangeId from, RemoteChanges handler) {
        if (scanned > 0) {
            nextCheckpoint = scanned; // the replica may have scanned much more than it has sent
        }
        RequestDeadline deadline = RequestDeadline.current();
        long nanos =
                deadline == null ? calls.timeouts().range().toNanos() : deadline.requireTimeLeft();
        // A replica that needs a second request may have a hot partition, and so most of the
        // changes.
        double expected = from.equals(openedAt) ? share.fraction * MARGIN : 1;
        int changes = (int) (Math.max(0, wanted) * expected + MARGIN_CHANGES);
        int bytes =
                handler.reserve(
                        Math.max(RESPONSE_BYTES_MIN, (int) (RESPONSE_BYTES * share.fraction)));
        calls.readChanges(
                share.node,
                new ChangesRequest(log.id(), query.from(from), changes, bytes, share.streams)
                        .encode(),
                share.isReplaceable ? Math.min(nanos, REPLACE_AFTER_NANOS) : nanos,
                handler);
    }

    @Override
    public void close() {
        if (merge != null) {
            merge.close();
            merge = null;
        }
    }

    /// This node's share, which it reads without a copy. It fails as another replica does.
    private final class LocalShare implements ChangeCursor {
        private final @Nullable ReplicaNode self; // null without a cluster
        private final List<TokenRange> streams;
        private final ChangeQuery rest;
        private @Nullable ChangeCursor cursor;

        LocalShare(@Nullable ReplicaNode self, List<TokenRange> streams, ChangeQuery rest) {
            this.self = self;
            this.streams = streams;
            this.rest = rest;
        }

        @Override
        public @Nullable LoggedChange next() {
            try {
                if (cursor == null) {
                    var _ = BlockingWaiter.resultOf(server.fence(log.id(), rest));
                    cursor = server.open(log.id(), rest, streams);
                }
                return cursor.next();
            } catch (RuntimeException e) {
                calls.admission().noteFailure(e);
                throw self == null
                        ? calls.failures().ofRead(e, level)
                        : new ReplicaLostException(self, e);
            }
        }

        @Override
        public void close() {
            if (cursor != null) {
                cursor.close();
            }
        }
    }
}
