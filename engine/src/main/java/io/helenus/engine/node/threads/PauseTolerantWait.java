package io.helenus.engine.node.threads;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Waits with a timeout that counts only the time in which the process runs. A plain timeout expires as soon as a
/// suspended process or virtual machine resumes, before the awaited thread has had a chance to finish.
public final class PauseTolerantWait {
    /// A pause of any length uses up at most this much of the timeout.
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private PauseTolerantWait() {}

    /// Otherwise like [Future#get(long, TimeUnit)].
    public static <T extends @Nullable Object> T get(Future<T> future, long timeout, TimeUnit unit)
            throws ExecutionException, InterruptedException, TimeoutException {
        for (long left = unit.toNanos(timeout); ; left -= SLICE_NANOS) {
            try {
                return future.get(Math.min(left, SLICE_NANOS), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (left <= SLICE_NANOS) {
                    throw e;
                }
            }
        }
    }
}
