package io.helenus.engine.compaction;

import io.helenus.engine.util.throttle.Throttle;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Runs started compactions step by step on the executor, and pauses them to keep the throughput limit and the node's pace. Thread-safe.
///
/// @param onEnd called once for each compaction, on the thread of its last step
record CompactionRunner(
        CompactionEnvironment environment,
        Throttle throttle,
        DiskSpaceBudget diskSpace,
        CompactionRecords records,
        BiConsumer<Running, CompactionJob.State> onEnd) {
    private static final long PAUSE_MIN_NANOS = 1_000_000;
    private static final long MICROS_PER_SECOND = 1_000_000;

    /// @param by null if the table's strategy chose it
    /// @param whole the compaction of which the job may be only a part
    record Running(
            CompactionJob job,
            TableState table,
            @Nullable OperatorRequest by,
            CompactionJob.Plan whole) {}

    void submit(Running each) {
        environment.executor().execute(() -> run(each));
    }

    private void run(Running each) {
        CompactionJob job = each.job();
        if (job.isNew() && each.by() != null) {
            diskSpace.refuseWithout(job);
        }
        CompactionJob.State state =
                job.step(
                        environment.wallMicros().getAsLong() / MICROS_PER_SECOND,
                        environment.itemsPerStep());
        long read = job.takeUnpaid();
        records.noteRead(read);
        long pacedNanos = job.table().engine().pacer().compacted(read);
        if (state != CompactionJob.State.RUNNING) {
            onEnd.accept(each, state);
            return;
        }
        long pauseNanos = Math.max(throttle.reserve(read, 0), pacedNanos);
        if (pauseNanos < PAUSE_MIN_NANOS) {
            submit(each);
            return;
        }
        job.paused().set(true);
        environment.timer().schedule(() -> resume(each), pauseNanos);
        if (job.isStopped()) {
            resume(each); // the stopping thread may not have seen it pause
        }
    }

    void resume(Running each) {
        if (each.job().paused().compareAndSet(true, false)) {
            submit(each);
        }
    }

    void stop(Running each) {
        each.job().stop();
        resume(each);
    }
}
