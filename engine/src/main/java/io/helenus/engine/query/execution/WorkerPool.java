package io.helenus.engine.query.execution;

import io.helenus.engine.util.metrics.Counts;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntFunction;

/// Lends a [Worker] to each running request. Any thread.
///
/// Each event loop keeps one worker. Other threads are short-lived and may be virtual, so they borrow one. The number
/// of workers, and of their pins in storage, is thus bounded by the number of concurrent requests.
public final class WorkerPool {
    /// A worker whose buffers grew larger is discarded.
    private static final int WORKER_BYTES_KEPT = 1 << 20;

    private final RequestMeter meter;
    private final IntFunction<Worker> newWorker;
    private final ThreadLocal<Worker> loopWorkers;
    private final Queue<Worker> idleWorkers = new ConcurrentLinkedQueue<>();

    /// @param newWorker creates a worker for a metrics slot
    public WorkerPool(RequestMeter meter, IntFunction<Worker> newWorker) {
        this.meter = meter;
        this.newWorker = newWorker;
        loopWorkers = ThreadLocal.withInitial(() -> newWorker.apply(meter.takeSlot()));
    }

    /// @param ioAllowed false for the calling event loop's own worker
    public Worker take(boolean ioAllowed) {
        if (!ioAllowed) {
            return loopWorkers.get();
        }
        Worker idle = idleWorkers.poll();
        return idle == null ? newWorker.apply(Counts.SHARED_SLOT) : idle;
    }

    /// @param ioAllowed as passed to [#take]
    public void giveBack(Worker worker, boolean ioAllowed) {
        if (ioAllowed) { // no others call user-defined functions
            worker.select.discardGroup();
        }
        if (worker.bytes() > WORKER_BYTES_KEPT) {
            worker.close();
            if (!ioAllowed) {
                meter.giveSlot(worker.slot);
                loopWorkers.remove();
            }
        } else if (ioAllowed) {
            idleWorkers.add(worker);
        }
    }
}
