package io.helenus.engine.storage;

import io.helenus.commitlog.CommitLog;
import io.helenus.commitlog.CommitLogBusyException;
import io.helenus.commitlog.RecordParts;
import io.helenus.engine.storage.memtable.Memtable;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.util.threads.CurrentLoop;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Appends the single mutations of one thread to a commit log. Confined to that thread.
///
/// All threads share the log's lock. An event loop that finds it contended does not queue for it: it collects this
/// mutation and the following ones, and appends them as one record at the end of its turn. They stay in their write groups
/// meanwhile, and are neither visible nor acknowledged before they are in the log. Their requests remain in flight, so the
/// budgets of clients and replicas bound them.
final class LogAppender {
    /// Bounds the time for which a batch holds the lock.
    private static final int BATCH_BYTES_MAX = 32 << 10;

    private static final ThreadLocal<LogAppender> CURRENT =
            ThreadLocal.withInitial(LogAppender::new);

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Deferred(
            TableStore table, Memtable memtable, byte[] mutation, WriteCallback callback) {}

    private final RecordParts single = new RecordParts();
    private @Nullable Batch open;

    private LogAppender() {}

    static LogAppender current() {
        return CURRENT.get();
    }

    /// Appends a mutation now, or defers it. Throws as [CommitLog#append(RecordParts)] does.
    ///
    /// @param memtable whose write group the caller has entered
    /// @return true if the caller has to apply the mutation; false if a batch will do that and call `later`
    boolean append(
            LoggedWrites writes,
            CommitLog log,
            TableStore table,
            Memtable memtable,
            byte[] mutation,
            int offset,
            int length,
            WriteCallback later) {
        single.add(table.idHigh(), table.idLow(), mutation, offset, length);
        try {
            long position = open == null ? log.tryAppend(single) : CommitLog.CONTENDED;
            if (position == CommitLog.CONTENDED) {
                Batch batch = batchFor(writes, log, single.recordBytes());
                if (batch != null) {
                    byte[] copy = Arrays.copyOfRange(mutation, offset, offset + length);
                    batch.add(new Deferred(table, memtable, copy, later));
                    return false;
                }
                position = log.append(single);
            }
            memtable.group().logged(position);
            return true;
        } finally {
            single.clear();
        }
    }

    /// Null if the record is too large for a batch, or the thread is not a running event loop.
    private @Nullable Batch batchFor(LoggedWrites writes, CommitLog log, long recordBytes) {
        int bytesMax = Math.min(BATCH_BYTES_MAX, log.options().recordBytesMax());
        if (open != null && open.log == log && open.parts.recordBytes() + recordBytes <= bytesMax) {
            return open;
        }
        Executor loop = CurrentLoop.executor();
        if (loop == null || recordBytes > bytesMax) {
            return null;
        }
        Batch batch = new Batch(writes, log);
        try {
            loop.execute(batch);
        } catch (RejectedExecutionException _) {
            return null;
        }
        open = batch;
        return batch;
    }

    /// The deferred mutations that become one record.
    private final class Batch implements Runnable {
        private final LoggedWrites writes;
        private final CommitLog log;
        private final RecordParts parts = new RecordParts();
        private final List<Deferred> deferred = new ArrayList<>();

        Batch(LoggedWrites writes, CommitLog log) {
            this.writes = writes;
            this.log = log;
        }

        void add(Deferred write) {
            parts.add(
                    write.table.idHigh(),
                    write.table.idLow(),
                    write.mutation,
                    0,
                    write.mutation.length);
            deferred.add(write);
        }

        @Override
        public void run() {
            open = null;
            long position;
            try {
                writes.markArrival(log);
                position = log.append(parts);
            } catch (RuntimeException e) {
                forEach(write -> notAppended(write, e));
                return;
            }
            forEach(write -> apply(write, position));
        }

        /// A callback that throws must not keep the other writes in their write groups.
        private void forEach(Consumer<Deferred> action) {
            for (Deferred write : deferred) {
                try {
                    action.accept(write);
                } catch (RuntimeException | Error e) {
                    Thread thread = Thread.currentThread();
                    thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
                }
            }
        }

        private void notAppended(Deferred write, RuntimeException failure) {
            write.memtable.group().leave();
            if (failure instanceof CommitLogBusyException) {
                WriteBatch again =
                        new WriteBatch().add(write.table, write.mutation, 0, write.mutation.length);
                writes.retry(log, again, false, write.callback);
            } else {
                write.callback.failed(failure);
            }
        }

        private static void apply(Deferred write, long position) {
            write.memtable.group().logged(position);
            boolean isApplied;
            try {
                isApplied =
                        write.memtable.apply(
                                write.mutation, 0, write.mutation.length, write.callback);
            } catch (RuntimeException e) {
                write.callback.failed(e);
                return;
            }
            if (isApplied) {
                write.callback.applied();
            }
        }
    }
}
