package io.helenus.engine.replication.request;

import io.helenus.engine.cluster.fairness.ReadSlot;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.util.budget.Cancellable;
import io.helenus.engine.util.budget.Charge;
import io.helenus.engine.util.metrics.Delay;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Parks the thread of a request until its replicas respond. The thread is virtual, so a wait costs only the memory
/// that the request holds.
public final class BlockingWaiter implements ResponseWaiter {
    private final Thread waiting = Thread.currentThread();
    private final @Nullable Cancellable request = Charge.requestAccount();

    /// Blocks until a stage has ended.
    ///
    /// @return null if it has succeeded
    public static @Nullable Throwable failureOf(CompletionStage<?> stage) {
        BlockingWaiter waiter = new BlockingWaiter();
        AtomicReference<@Nullable Optional<Throwable>> end = new AtomicReference<>();
        Callbacks.whenComplete(
                stage,
                (_, failure) -> {
                    end.set(Optional.ofNullable(failure));
                    waiter.wake();
                });
        waiter.await(() -> end.get() != null);
        Optional<Throwable> failure = end.get();
        return failure == null ? null : failure.orElse(null);
    }

    /// Blocks until a stage has ended, and returns its result or throws its failure.
    public static <T extends @Nullable Object> @Nullable T resultOf(CompletionStage<T> stage) {
        CompletableFuture<T> result = stage.toCompletableFuture();
        Throwable failure = failureOf(result);
        if (failure == null) {
            return result.resultNow();
        }
        Throwable cause = Callbacks.cause(failure);
        throw cause instanceof RuntimeException e ? e : new IllegalStateException(cause);
    }

    @Override
    public @Nullable CqlException readCancellation() {
        return request == null ? null : request.readCancellation();
    }

    @Override
    public boolean mayBlock() {
        return true;
    }

    @Override
    public void await(BooleanSupplier done) {
        if (!done.getAsBoolean()) {
            ReadSlot.releaseDuring(() -> park(done));
        }
    }

    private void park(BooleanSupplier done) {
        try (var _ = Charge.waitForRemote(Delay.REPLICA)) {
            while (!done.getAsBoolean()) {
                LockSupport.park(this);
            }
        }
    }

    @Override
    public void wake() {
        LockSupport.unpark(waiting);
    }
}
