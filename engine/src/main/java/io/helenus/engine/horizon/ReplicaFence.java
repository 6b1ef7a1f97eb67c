package io.helenus.engine.horizon;

import io.helenus.engine.changelog.ChangeMark;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replica.ChangeFence;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.mutation.WriteCallback;
import java.util.concurrent.CompletionStage;

/// Advances the clock to the changes that this replica stores, and fails a client's write whose time is closed.
///
/// The fence is checked after the write is visible, and a reader raises it before it reads. So either the reader finds the
/// change or the write finds the fence, without a lock between them. Any thread.
final class ReplicaFence implements ChangeFence {
    private final ChangeClock clock;
    private final ClockLimit limit;
    private final HorizonReplica local;
    private final HorizonStatistics statistics;

    ReplicaFence(
            ChangeClock clock,
            ClockLimit limit,
            HorizonReplica local,
            HorizonStatistics statistics) {
        this.clock = clock;
        this.limit = limit;
        this.local = local;
        this.statistics = statistics;
    }

    @Override
    public WriteCallback guard(WriteBatch batch, boolean isFenced, WriteCallback callback) {
        for (int i = 0; i < batch.count(); i++) {
            if (batch.table(i).changeLog() != null) {
                int mark = ChangeMark.find(batch.array(i), batch.offset(i), batch.length(i));
                if (mark != ChangeMark.NONE) { // the changes of one request have one time
                    return new Guarded(ChangeMark.time(batch.array(i), mark), isFenced, callback);
                }
            }
        }
        return callback;
    }

    private final class Guarded implements WriteCallback {
        private final long time;
        private final boolean isFenced;
        private final WriteCallback callback;

        Guarded(long time, boolean isFenced, WriteCallback callback) {
            this.time = time;
            this.isFenced = isFenced;
            this.callback = callback;
        }

        @Override
        public void applied() {
            if (local.isLoaded()) {
                observe();
            } else {
                after(local.loaded(), this::observe);
            }
        }

        private void observe() {
            try {
                clock.observe(time);
            } catch (FutureChangeTimeException e) {
                end(e);
                return;
            }
            CompletionStage<Void> stored = limit.write(time);
            if (stored == null) {
                checkFence();
            } else {
                after(stored, this::checkFence);
            }
        }

        private void checkFence() {
            if (isFenced && clock.isClosed(time)) {
                statistics.countFencedWrite();
                callback.failed(new FencedWriteException());
            } else {
                callback.applied();
            }
        }

        /// A hint or a Paxos commit would be repeated for ever.
        private void end(FutureChangeTimeException failure) {
            if (isFenced) {
                callback.failed(failure);
            } else {
                callback.applied();
            }
        }

        private void after(CompletionStage<Void> stage, Runnable next) {
            Callbacks.whenComplete(
                    stage,
                    (_, failure) -> {
                        if (failure == null) {
                            next.run();
                        } else {
                            callback.failed(Callbacks.cause(failure));
                        }
                    });
        }

        @Override
        public void failed(Throwable failure) {
            callback.failed(failure);
        }

        @Override
        public boolean isExpired() {
            return callback.isExpired();
        }
    }
}
