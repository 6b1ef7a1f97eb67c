package io.helenus.engine.replication.replica;

import io.helenus.engine.cluster.barrier.WritesInFlight;
import io.helenus.engine.cluster.messaging.LogLimiter;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.placement.ClusterEpochs;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.replica.protocol.IndexNotBuiltException;
import io.helenus.engine.replication.replica.protocol.RequestDroppedException;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.lookup.UnknownTableException;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.gossip.Endpoint;
import io.helenus.sstable.file.CorruptSSTableException;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The entry point for all work that this node does as one of several replicas, for other coordinators and for its own.
/// Writes, reads and requests from a later epoch have a [ReplicaBudget] each, so a stalled flush does not stop reads, and a
/// node that is catching up still serves requests of its own epoch. Any thread.
public final class ReplicaAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaAdmission.class);

    /// Waiting writes may take a quarter of `memtable_space`: by default as much as the requests of clients may take.
    private static final int WRITE_SHARE = 4;

    private static final long WRITE_BYTES_MIN = 8 << 20;

    /// Of the budget for writes.
    private static final int OTHER_SHARE = 4;

    private final StorageEngine storage;
    private final WritesInFlight inFlight;
    private final MonotonicClock nanoTime;
    private final Timer timer;
    private final LogLimiter logged;
    private final StorageWaitQueue storageQueue;
    private final ReplicaBudget writes;
    private final ReplicaBudget reads;
    private final EpochWaitQueue epochQueue;

    public ReplicaAdmission(
            StorageEngine storage,
            ClusterEpochs epochs,
            WritesInFlight inFlight,
            MonotonicClock nanoTime,
            Timer timer) {
        this.inFlight = inFlight;
        this.storage = storage;
        this.nanoTime = nanoTime;
        this.timer = timer;
        logged = new LogLimiter(nanoTime);
        storageQueue = new StorageWaitQueue(storage);
        long bytes = Math.max(WRITE_BYTES_MIN, storage.options().memtableBytesMax() / WRITE_SHARE);
        writes =
                new ReplicaBudget(
                        "replica writes", bytes, nanoTime, timer, storageQueue::dropExpired);
        reads = new ReplicaBudget("replica reads", bytes / OTHER_SHARE, nanoTime, timer, () -> {});
        epochQueue = new EpochWaitQueue(epochs, bytes / OTHER_SHARE, nanoTime, timer);
    }

    /// Admits a mutation, a hint, a counter increment, a batchlog entry or a Paxos request.
    public void write(ReplicaTask task) {
        task.ticket = inFlight.begin();
        writes.run(task);
    }

    public WritesInFlight writesInFlight() {
        return inFlight;
    }

    /// Whether another coordinator waits for a write that this node leads.
    public boolean isLeadingWrites() {
        return writes.anyWaiting(
                task -> task instanceof ReplicaRequest from && from.verb().isLed());
    }

    public void read(ReplicaTask task) {
        reads.run(task);
    }

    /// Stops the reads that another coordinator has sent with these message ids.
    ///
    /// @return how many of them were still running
    public int cancelReads(Endpoint coordinator, Set<Long> ids) {
        return reads.cancel(task ->
                task instanceof ReplicaRequest read
                        && read.coordinator().equals(coordinator)
                        && ids.contains(read.id()));
    }

    /// Stops the reads of the cancelled requests that this node coordinates.
    ///
    /// @return their number
    public int cancelLocalReads() {
        return reads.cancel(task -> task instanceof LocalQueryTask read && read.isCancelled());
    }

    /// Where requests wait until this node has the epoch of their coordinator.
    EpochWaitQueue epochQueue() {
        return epochQueue;
    }

    /// Where writes wait for memtable memory or the commit log.
    StorageWaitQueue storageQueue() {
        return storageQueue;
    }

    public long nanoTime() {
        return nanoTime.getAsLong();
    }

    public Timer timer() {
        return timer;
    }

    /// Records why a task has failed. The client learns nothing if other replicas meet its consistency level, so without
    /// this nobody would know.
    public void noteFailure(Throwable failure) {
        if (failure instanceof CorruptSSTableException damage) {
            storage.noteDamage(damage); // which logs it
            return;
        }
        boolean isExpected =
                RequestDroppedException.isCauseOf(failure)
                        || failure instanceof CqlException
                        || failure instanceof UnknownTableException
                        || failure instanceof IndexNotBuiltException;
        if (!isExpected && logged.permits(failure.getClass().getName())) {
            LOG.warn(
                    "A replica request failed on this node: {}. Logged at most once a minute",
                    failure.toString());
        }
    }
}
