package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.maintenance.streaming.TransferException.Reason;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.util.throttle.RecentRate;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The progress, throttling and cancellation of one operation that streams to this node. It is listed in `netstats`
/// until it is closed. Any thread.
public final class Transfer implements AutoCloseable {
    /// The time since which all comparisons with these sources have failed, so that not every table waits for them again.
    final Map<Set<UUID>, Long> unreachableSince = new ConcurrentHashMap<>();

    private final Transfers transfers;
    private final String operation;
    private final FetchHistory history;
    private volatile boolean isCancelled;
    private volatile boolean hasViewUpdates;
    private volatile BooleanSupplier isPlanCurrent = () -> true;
    private volatile @Nullable BlockingWaiter pausing;

    // Guarded by this.
    private final Map<TableStore, IncomingRuns> runs = new HashMap<>(); // never iterated
    private long bytesDone;
    private long bytesTotal;
    private long bytesReceived;
    private long partitions;
    private int tablesLeft;
    private String obstacle = "";
    private RecentRate receiveRate; // of the current attempt, as the next two
    private long doneAtStart;
    private long receivedAtStart;
    private long bytesDoneMax; // of all attempts: repeating a segment is no progress
    private @Nullable Stall stall; // as of the latest failure
    private long stalledAtNanos;

    Transfer(Transfers transfers, String operation, FetchHistory history) {
        this.transfers = transfers;
        this.operation = operation;
        this.history = history;
        receiveRate = new RecentRate(now());
    }

    private long now() {
        return transfers.environment().nanoTime().getAsLong();
    }

    public FetchHistory history() {
        return history;
    }

    synchronized IncomingRuns runsOf(TableStore table) {
        return runs.computeIfAbsent(table, IncomingRuns::new);
    }

    /// Makes the files of a table continue the runs of earlier transfers.
    synchronized void continueRuns(TableStore table, IncomingRuns earlier) {
        runs.put(table, earlier);
    }

    void noteViewUpdates() {
        hasViewUpdates = true;
    }

    /// Whether it has written rows to a table with materialized views since the last call. Call it while nothing is written.
    boolean takeViewUpdates() {
        boolean had = hasViewUpdates;
        hasViewUpdates = false;
        return had;
    }

    /// Starts an attempt, and with it a new estimate of the remaining time.
    ///
    /// @param done bytes that earlier attempts have completed
    synchronized void begin(long done, long left) {
        bytesDone = done;
        bytesTotal = done + left;
        receiveRate = new RecentRate(now());
        doneAtStart = done;
        receivedAtStart = bytesReceived;
    }

    /// Counts bytes from the network, and blocks for as long as the throttle demands.
    void received(long bytes) {
        synchronized (this) {
            bytesReceived += bytes;
            receiveRate.add(bytes, now());
            obstacle = "";
        }
        transfers.received(bytes);
        requireCurrentPlan();
    }

    void setPlanCheck(BooleanSupplier isCurrent) {
        isPlanCurrent = isCurrent;
    }

    /// @throws IllegalStateException if the attempt must store nothing more, and be planned again
    void requireCurrentPlan() {
        if (!isPlanCurrent.getAsBoolean()) {
            throw new IllegalStateException("token ranges have moved meanwhile");
        }
    }

    synchronized void advance(long bytes) {
        bytesDone += bytes;
        if (bytesDone > bytesDoneMax) {
            bytesDoneMax = bytesDone;
            noteProgress();
        }
    }

    synchronized void noteProgress() {
        stall = null;
    }

    /// Null while streaming makes progress. The duration does not grow while a retry receives data.
    synchronized @Nullable Stall stall() {
        return stall == null || obstacle.isEmpty() ? stall : stallUntilNow();
    }

    private Stall stallUntilNow() {
        return new Stall(Duration.ofNanos(now() - stalledAtNanos), obstacle);
    }

    synchronized void wrote(long partitionCount) {
        partitions += partitionCount;
        if (partitionCount > 0 && bytesTotal == 0) { // rows of unknown size
            noteProgress();
        }
    }

    /// How many partitions were written; one that is in several SSTables counts as often.
    public synchronized long partitions() {
        return partitions;
    }

    public synchronized void setTablesLeft(int tables) {
        tablesLeft = tables;
    }

    /// @return whether it differs from the last one
    public synchronized boolean setObstacle(String why) {
        boolean isNew = !why.equals(obstacle);
        obstacle = why;
        if (stall == null) {
            stalledAtNanos = now();
        }
        stall = stallUntilNow();
        return isNew;
    }

    public synchronized TransferProgress progress() {
        double rate = obstacle.isEmpty() ? receiveRate.perSecond(now()) : 0;
        // A segment that is only compared transfers few bytes, and counts as done at its end.
        double pace =
                rate * (bytesDone - doneAtStart) / Math.max(1, bytesReceived - receivedAtStart);
        long secondsLeft = pace > 0 ? (long) Math.ceil((bytesTotal - bytesDone) / pace) : -1;
        return new TransferProgress(
                operation,
                bytesDone,
                bytesTotal,
                bytesReceived,
                Math.round(rate),
                secondsLeft,
                tablesLeft,
                obstacle);
    }

    /// Blocks for some time. One thread at a time.
    public void pause(long nanos) throws TransferException {
        BlockingWaiter waiter = new BlockingWaiter();
        AtomicBoolean isOver = new AtomicBoolean();
        pausing = waiter;
        requireWanted();
        transfers
                .environment()
                .timer()
                .after(
                        nanos,
                        () -> {
                            isOver.set(true);
                            waiter.wake();
                        });
        waiter.await(() -> isOver.get() || isCancelled);
        requireWanted();
    }

    /// Stops the operation at its next chunk.
    public void cancel() {
        isCancelled = true;
        BlockingWaiter waiter = pausing;
        if (waiter != null) {
            waiter.wake();
        }
    }

    public boolean isCancelled() {
        return isCancelled;
    }

    public void requireWanted() throws TransferException {
        if (isCancelled) {
            throw new TransferException(Reason.CANCELLED, operation + " was cancelled");
        }
    }

    @Override
    public void close() {
        cancel();
        transfers.closed(this);
    }

    @Override
    public String toString() {
        return operation;
    }
}
