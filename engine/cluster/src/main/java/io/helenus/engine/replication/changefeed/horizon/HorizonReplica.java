package io.helenus.engine.replication.changefeed.horizon;

import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// This node's side of the protocol: it serves its clock, drains its writes, takes holds and raises its fence. It reads
/// its stored state on first use, so that a node without change feeds does nothing. Any thread.
final class HorizonReplica {
    private static final long DRAIN_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long DRAIN_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final ChangeClock clock;
    private final ClockLimit limit;
    private final LoggedTimes logged;
    private final RewindEvents rewinds;
    private final Holds holds;
    private final SnapshotFence snapshots;
    final ServedTimes served;
    private final CoordinatorEnvironment environment;
    private volatile boolean isLoaded;
    private @Nullable CompletableFuture<Void> loading; // guarded by this

    HorizonReplica(
            ChangeClock clock,
            ClockLimit limit,
            LoggedTimes logged,
            RewindEvents rewinds,
            Holds holds,
            SnapshotFence snapshots,
            CoordinatorEnvironment environment) {
        this.clock = clock;
        this.limit = limit;
        this.logged = logged;
        this.rewinds = rewinds;
        this.holds = holds;
        this.snapshots = snapshots;
        served = new ServedTimes(clock, environment);
        this.environment = environment;
    }

    boolean isLoaded() {
        return isLoaded;
    }

    /// Runs an operation once the stored state is in memory. What the operation throws fails the stage.
    <T extends @Nullable Object> CompletionStage<T> whenLoaded(
            Supplier<CompletionStage<T>> operation) {
        if (!isLoaded) {
            return loaded().thenCompose(_ -> operation.get());
        }
        try {
            return operation.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    synchronized CompletionStage<Void> loaded() {
        if (loading == null || loading.isCompletedExceptionally()) {
            loading = CompletableFuture.runAsync(this::load, environment.queued());
        }
        return loading;
    }

    private void load() {
        clock.close(limit.load());
        served.loaded(clock.seen());
        clock.observe(logged.latest(clock.seen(), clock.latestPlausible()));
        holds.load();
        snapshots.load();
        rewinds.start();
        environment.clock().track(clock);
        isLoaded = true;
    }

    CompletionStage<Long> time() {
        return whenLoaded(() -> CompletableFuture.completedStage(clock.seen()));
    }

    /// Advances the clock to a proposed horizon, and waits briefly for the writes and holds before it.
    ///
    /// @return the latest horizon of the table, not after the proposed one, that this node allows
    CompletionStage<Long> drain(UUID table, long horizon) {
        return whenLoaded(() -> {
            clock.observe(horizon);
            CompletableFuture<Long> drained = new CompletableFuture<>();
            awaitDrained(table, horizon, 0, drained);
            return limit.sync(horizon).thenCompose(_ -> drained);
        });
    }

    /// The horizon of a table that no other node has. If the disk is full, it stops at the stored limit.
    CompletionStage<Long> drainAlone(UUID table) {
        return drain(table, clock.issue()).exceptionallyCompose(_ -> drain(table, limit.synced()));
    }

    private void awaitDrained(
            UUID table, long horizon, long waitedNanos, CompletableFuture<Long> drained) {
        boolean isOver = waitedNanos >= DRAIN_NANOS_MAX;
        long allowed = holds.allowedUntil(table, clock.finishedUntil(horizon, isOver));
        if (allowed == horizon || isOver) {
            drained.complete(allowed);
            return;
        }
        long step = Math.max(DRAIN_STEP_NANOS, waitedNanos / 4);
        environment
                .timer()
                .after(step, () -> awaitDrained(table, horizon, waitedNanos + step, drained));
    }

    /// Raises the fence. Completes when it survives a power loss.
    ///
    /// @param isRegional whether only the nodes of this region were drained for the horizon
    CompletionStage<Void> close(UUID log, long horizon, boolean isRegional) {
        return whenLoaded(() -> {
            clock.observe(horizon);
            served.raise(log, horizon);
            if (isRegional) {
                clock.closeRegion(horizon);
            } else {
                clock.close(horizon);
            }
            return limit.sync(horizon);
        });
    }

    /// Raises the fence, and stops acknowledging writes that have no change in the feed. Completes after an fsync.
    CompletionStage<SnapshotFence.Response> fence(UUID log, long horizon, long epoch) {
        return whenLoaded(() ->
                close(log, horizon, false)
                        .thenCombine(
                                snapshots.raise(log, epoch),
                                (_, _) -> snapshots.response(log, horizon)));
    }

    /// A drain either finds the hold, or has advanced the clock before it is read here.
    ///
    /// @return the clock, after an fsync of the hold
    CompletionStage<Long> hold(HoldEntry hold) {
        return whenLoaded(() -> {
            clock.observe(hold.floor());
            // The held change must stay plausible if the wall clock steps back across a crash.
            CompletionStage<Void> covered = limit.sync(hold.floor());
            return holds.take(hold).thenCombine(covered, (_, _) -> clock.seen());
        });
    }

    void release(UUID hold) {
        if (isLoaded) {
            holds.release(hold);
        } else {
            Callbacks.whenComplete(loaded(), (_, _) -> holds.release(hold));
        }
    }

    /// The clock and the holds, for a node that takes ranges over from this one.
    ///
    /// @param isNeeded whether that node needs the holds of a table. It gets no others, because a hold names keys of all
    ///     tables of its transaction
    CompletionStage<ByteWriter> state(Predicate<UUID> isNeeded) {
        return whenLoaded(() -> {
            ByteWriter out = new ByteWriter().writeLong(clock.seen());
            holds.all().stream()
                    .filter(hold -> hold.tables().stream().anyMatch(isNeeded))
                    .forEach(hold -> hold.write(out));
            return CompletableFuture.completedStage(out);
        });
    }

    /// Adopts another node's [#state]. Completes after an fsync.
    CompletionStage<Void> inherit(ByteBuffer state) {
        return whenLoaded(() -> {
            long time = state.getLong();
            clock.observe(time);
            CompletionStage<Void> all = limit.sync(time);
            while (state.hasRemaining()) {
                all = all.thenAcceptBoth(holds.take(HoldEntry.read(state)), (_, _) -> {});
            }
            return all;
        });
    }
}
