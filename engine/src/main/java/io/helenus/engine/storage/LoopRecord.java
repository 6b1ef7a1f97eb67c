package io.helenus.engine.storage;

import io.helenus.commitlog.CommitLogBusyException;
import io.helenus.commitlog.CommitLogException;
import io.helenus.commitlog.DurabilityCallback;
import io.helenus.commitlog.LogRecord;
import io.helenus.commitlog.QueuedAppend;
import io.helenus.commitlog.RecordBuffer;
import io.helenus.engine.storage.memtable.Memtable;
import io.helenus.engine.storage.memtable.MemtablePrefetcher;
import io.helenus.engine.storage.mutation.MutationFormatException;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.sstable.model.PartitionBatch;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The writes of an event loop that share one commit log record. The loop fills it, and applies and reuses it
/// once it has been appended and, if necessary, fsynced. Until then the writes stay in their write groups, and are
/// neither visible nor acknowledged: a reader must not see a write that `kill -9` could take back.
final class LoopRecord implements QueuedAppend, DurabilityCallback, Runnable {
    private static final int INITIAL_WRITES = 4;

    /// Fewer writes have too few cache misses to overlap.
    private static final int PREFETCHED_WRITES_MIN = 4;

    /// Appends on the calling thread. Leaves the record without an outcome if the log has no prepared space.
    final Runnable directAppend = this::tryAppend;

    private final LogAppender appender;
    private final RecordBuffer record = new RecordBuffer();
    private Memtable[] memtables = new Memtable[INITIAL_WRITES];
    private WriteCallback[] callbacks = new WriteCallback[INITIAL_WRITES];
    private @Nullable Prefetch prefetch;
    private long position;
    private @Nullable RuntimeException failure;

    private record Prefetch(MemtablePrefetcher prefetcher, PartitionBatch partitions) {}

    LoopRecord(LogAppender appender) {
        this.appender = appender;
    }

    void add(
            TableStore table,
            Memtable memtable,
            byte[] mutation,
            int offset,
            int length,
            WriteCallback callback) {
        int write = record.count();
        if (write == memtables.length) {
            memtables = Arrays.copyOf(memtables, 2 * write);
            callbacks = Arrays.copyOf(callbacks, 2 * write);
        }
        record.add(table.idHigh(), table.idLow(), mutation, offset, length);
        memtables[write] = memtable;
        callbacks[write] = callback;
    }

    @Override
    public LogRecord record() {
        return record;
    }

    @Override
    public void beforeAppend() {
        appender.markArrival();
    }

    @Override
    public void onAppended(long at) {
        position = at;
        appender.onAppended(this, at);
    }

    @Override
    public void onDurable(long at) {
        appender.passBack(this);
    }

    @Override
    public void onFailure(long at, CommitLogException met) {
        onFailure(met);
    }

    @Override
    public void onFailure(RuntimeException met) {
        failure = met;
        appender.passBack(this);
    }

    @Override
    public void run() {
        appender.onReturn(this);
    }

    private void tryAppend() {
        try {
            position = appender.append(record);
        } catch (CommitLogBusyException _) {
            position = 0;
        } catch (RuntimeException e) {
            failure = e;
        } catch (Error e) {
            failure = new IllegalStateException("Cannot append to the commit log", e);
        }
    }

    boolean hasOutcome() {
        return position != 0 || failure != null;
    }

    /// Applies or fails all writes, and empties the record.
    void complete() {
        int count = record.count();
        for (int write = 0; write < count; write++) {
            if (write % PartitionBatch.CAPACITY == 0 && count - write >= PREFETCHED_WRITES_MIN) {
                prefetch(write, Math.min(count, write + PartitionBatch.CAPACITY));
            }
            try {
                complete(write);
            } catch (RuntimeException | Error e) {
                // A callback that throws must not keep the other writes in their write groups.
                Thread thread = Thread.currentThread();
                thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
            }
        }
        Arrays.fill(memtables, 0, count, null);
        Arrays.fill(callbacks, 0, count, null);
        record.clear();
        position = 0;
        failure = null;
    }

    private void complete(int write) {
        Memtable memtable = memtables[write];
        WriteCallback callback = callbacks[write];
        if (callback instanceof SyncedWrite batch) { // which applies its parts in order
            if (write == 0 || !batch.equals(callbacks[write - 1])) {
                batch.complete(position, failure);
            }
            return;
        }
        if (failure != null) {
            memtable.group().leave();
            callback.failed(failure);
            return;
        }
        memtable.group().logged(position);
        boolean isApplied;
        try {
            isApplied =
                    memtable.apply(
                            record.array(), record.offset(write), record.length(write), callback);
        } catch (RuntimeException e) {
            callback.failed(e);
            return;
        }
        if (isApplied) {
            callback.applied();
        }
    }

    /// Overlaps the CPU cache misses of the writes that go to the same memtable as the first. Their write group keeps it
    /// from being freed.
    @SuppressWarnings("ReferenceEquality")
    private void prefetch(int from, int to) {
        if (prefetch == null) {
            prefetch = new Prefetch(new MemtablePrefetcher(), new PartitionBatch());
        }
        PartitionBatch partitions = prefetch.partitions();
        partitions.clear();
        byte[] array = record.array();
        try {
            for (int write = from; write < to; write++) {
                if (memtables[write] == memtables[from]) {
                    int offset = record.offset(write);
                    partitions.addToken(
                            array,
                            MutationReader.partitionOffset(array, offset, record.length(write)));
                }
            }
        } catch (MutationFormatException _) {
            return; // applying the write reports it
        }
        if (MemtablePrefetcher.isWorthwhile(memtables[from], partitions)) {
            int _ = prefetch.prefetcher().prefetch(memtables[from], partitions);
        }
    }
}
