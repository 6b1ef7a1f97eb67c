package io.helenus.engine.replication.changefeed.horizon;

import io.helenus.engine.error.Callbacks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The stored change time before which this replica has audited all its changes; see
/// [io.helenus.engine.replication.changefeed.audit]. After a restart the audit resumes there. Any thread.
public final class AuditCheckpoint {
    /// The checkpoint of a node that has never stored an audited change.
    public static final long NONE = Long.MAX_VALUE;

    /// It moves in such steps, so that it is seldom written.
    private static final long STEP_MICROS = TimeUnit.SECONDS.toMicros(10);

    private final HorizonRows rows;

    /// No stored checkpoint is later. Written under the lock.
    private volatile long time = NONE;

    private boolean isLoaded; // guarded by this, as the rest
    private long timestamp;
    private long loweredTo;
    private @Nullable CompletionStage<Void> lowering;

    AuditCheckpoint(HorizonRows rows) {
        this.rows = rows;
    }

    /// Precedes every call but [#covers]. The first one blocks.
    public long load() {
        synchronized (this) {
            if (isLoaded) {
                return time;
            }
        }
        HorizonRows.Checkpoint stored = rows.readCheckpoint();
        synchronized (this) {
            if (!isLoaded && stored != null) {
                time = stored.time();
                timestamp = stored.timestamp();
            }
            isLoaded = true;
            return time;
        }
    }

    /// Whether a restart would audit a change of this time.
    public boolean covers(long changeTime) {
        return changeTime >= time;
    }

    /// Completes when it [#covers] a time, as durably as an ordinary write.
    public synchronized CompletionStage<Void> lower(long changeTime) {
        if (covers(changeTime)) {
            return CompletableFuture.completedStage(null);
        }
        if (lowering != null && changeTime >= loweredTo) {
            return lowering;
        }
        long to = changeTime - STEP_MICROS;
        CompletableFuture<Void> lowered = new CompletableFuture<>();
        loweredTo = to;
        lowering = lowered;
        Callbacks.whenComplete(
                write(to),
                (_, failure) -> {
                    ended(to, failure == null);
                    if (failure == null) {
                        lowered.complete(null);
                    } else {
                        lowered.completeExceptionally(failure);
                    }
                });
        return lowered;
    }

    private synchronized void ended(long to, boolean isStored) {
        if (to == loweredTo && lowering != null) { // else a lower one is in flight
            lowering = null;
            time = isStored ? to : time;
        }
    }

    /// Moves it towards the present.
    ///
    /// @param oldestOwed the time of the oldest change that awaits its audit. A write registers there before it calls [#covers],
    ///     so either this finds the write, or the write finds the new checkpoint
    public synchronized void raise(long nowMicros, LongSupplier oldestOwed) {
        long before = time;
        long to = Math.min(nowMicros - STEP_MICROS, oldestOwed.getAsLong());
        if (lowering != null || to - STEP_MICROS < before) {
            return;
        }
        time = to;
        if (oldestOwed.getAsLong() < to) {
            time = before;
        } else {
            var _ = write(to); // if it fails, a restart only repeats more
        }
    }

    private CompletionStage<Void> write(long to) {
        return rows.write(new HorizonRows.Checkpoint(to, ++timestamp));
    }
}
