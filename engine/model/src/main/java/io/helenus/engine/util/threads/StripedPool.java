package io.helenus.engine.util.threads;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Idle objects for reuse. Each of the [ThreadStripes] keeps one, so that event loops do not share a queue. Virtual threads,
/// which get arbitrary stripes and keep an object while they wait, use only the queue behind the stripes. Any thread.
public final class StripedPool<T> {
    private final AtomicReferenceArray<@Nullable T> byStripe =
            new AtomicReferenceArray<>(ThreadStripes.ARRAY_LENGTH);
    private final Queue<T> others = new ConcurrentLinkedQueue<>();

    /// Null if the caller has to make a new one.
    public @Nullable T poll() {
        T own = hasStripe() ? byStripe.getAndSet(ThreadStripes.cell(), null) : null;
        return own == null ? others.poll() : own;
    }

    public void add(T idle) {
        if (!hasStripe() || !byStripe.compareAndSet(ThreadStripes.cell(), null, idle)) {
            others.add(idle);
        }
    }

    /// The number of idle objects, apart from those in the stripes. Visits them.
    public int size() {
        return others.size();
    }

    private static boolean hasStripe() {
        return !Thread.currentThread().isVirtual();
    }
}
