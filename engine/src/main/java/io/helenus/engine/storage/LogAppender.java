package io.helenus.engine.storage;

import io.helenus.commitlog.CommitLog;
import io.helenus.commitlog.RecordBuffer;
import io.helenus.engine.storage.memtable.Memtable;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.util.threads.CurrentLoop;
import io.helenus.engine.util.threads.HandoffLoop;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/// Collects the writes of one event loop into [LoopRecord]s, and submits them at the end of the loop's turn. Confined to
/// that loop, which has one appender for the writes that need an fsync and one for the others.
///
/// The former go to the commit log's sync agent. A [HandoffLoop] appends the latter itself, unless that is likely to wait
/// for the disk; otherwise they go to the write agent. While that agent has a record, the next goes on growing until the
/// first is back, so a busy loop pays for few thread switches.
final class LogAppender {
    /// Bounds the time for which applying one record occupies the loop.
    private static final int RECORD_BYTES_MAX = 128 << 10;

    /// Beyond this, records go to the agent, whose queue applies backpressure.
    private static final int READY_RECORDS_MAX = 16;

    private static final int IDLE_RECORDS_MAX = 2;
    private static final int SURPLUS_RECORDS_MAX = 64;

    private static final ThreadLocal<LogAppender> UNSYNCED = new ThreadLocal<>();
    private static final ThreadLocal<LogAppender> SYNCED = new ThreadLocal<>();

    private final LoggedWrites writes;
    private final CommitLog log;
    private final Executor loop;
    private final @Nullable HandoffLoop appendingLoop;
    private final boolean isSynced;
    private final int bytesMax;
    private final Deque<LoopRecord> ready = new ArrayDeque<>();
    private final Deque<LoopRecord> idle = new ArrayDeque<>();

    /// A stream of large writes reuses these, and the garbage collector frees them afterwards.
    private final Deque<WeakReference<LoopRecord>> surplus = new ArrayDeque<>();

    private final Runnable endOfTurn = this::endTurn;
    private @Nullable LoopRecord open;
    private int queued; // for the write agent
    private boolean isEndOfTurnPlanned;

    private LogAppender(LoggedWrites writes, CommitLog log, Executor loop, boolean isSynced) {
        this.writes = writes;
        this.log = log;
        this.loop = loop;
        this.isSynced = isSynced;
        appendingLoop = !isSynced && loop instanceof HandoffLoop handoff ? handoff : null;
        bytesMax = Math.min(RECORD_BYTES_MAX, log.options().recordBytesMax());
    }

    /// Null unless the calling thread is an event loop.
    ///
    /// @param isSynced whether the writes are applied only after an fsync
    @SuppressWarnings("ReferenceEquality")
    static @Nullable LogAppender current(LoggedWrites writes, CommitLog log, boolean isSynced) {
        Executor loop = CurrentLoop.executor();
        if (loop == null) {
            return null;
        }
        ThreadLocal<LogAppender> current = isSynced ? SYNCED : UNSYNCED;
        LogAppender known = current.get();
        if (known == null || known.log != log || known.loop != loop) {
            known = new LogAppender(writes, log, loop, isSynced);
            current.set(known);
        }
        return known;
    }

    /// Makes sure that the next calls of [#add] go to one record.
    ///
    /// @param bytes of the mutations together
    /// @return false if they are too large for that, or the loop is shutting down
    boolean reserve(int mutations, long bytes) {
        long recordBytes = RecordBuffer.recordBytes(mutations, bytes);
        if (recordBytes > bytesMax) {
            return false;
        }
        if (open != null && open.record().recordBytes() + recordBytes > bytesMax) {
            closeOpen();
            if (ready.size() > READY_RECORDS_MAX || !mayAppendOnLoop()) {
                queueReady();
            }
        }
        if (queued == 0 && !isEndOfTurnPlanned) {
            try {
                loop.execute(endOfTurn);
            } catch (RejectedExecutionException _) {
                return false;
            }
            isEndOfTurnPlanned = true;
        }
        return true;
    }

    /// Copies a mutation. It is applied, and the callback is called, in a later task of the loop.
    ///
    /// @param memtable whose write group the caller has entered
    void add(
            TableStore table,
            Memtable memtable,
            byte[] mutation,
            int offset,
            int length,
            WriteCallback callback) {
        if (open == null) {
            open = emptyRecord();
        }
        open.add(table, memtable, mutation, offset, length, callback);
    }

    private LoopRecord emptyRecord() {
        LoopRecord record = idle.poll();
        while (record == null && !surplus.isEmpty()) {
            record = surplus.pop().get();
        }
        return record == null ? new LoopRecord(this) : record;
    }

    private void endTurn() {
        isEndOfTurnPlanned = false;
        submit();
    }

    /// A store to a page that is being synced can wait for the disk.
    private boolean mayAppendOnLoop() {
        return appendingLoop != null
                && queued == 0
                && !log.isSyncing()
                && appendingLoop.acceptsCall();
    }

    private void submit() {
        closeOpen();
        while (appendingLoop != null && !ready.isEmpty() && mayAppendOnLoop()) {
            LoopRecord record = ready.remove();
            appendingLoop.call(record.directAppend);
            if (record.hasOutcome()) {
                complete(record);
            } else {
                queue(record); // the agent waits for prepared space
            }
        }
        queueReady();
    }

    private void closeOpen() {
        if (open != null) {
            ready.add(open);
            open = null;
        }
    }

    private void queueReady() {
        while (!ready.isEmpty()) {
            queue(ready.remove());
        }
    }

    private void queue(LoopRecord record) {
        if (isSynced) {
            log.enqueueForSync(record);
        } else {
            queued++;
            log.enqueue(record);
        }
    }

    /// Any thread.
    void markArrival() {
        writes.markArrival(log);
    }

    /// Any thread that may wait for the disk.
    long append(RecordBuffer record) {
        markArrival();
        return log.append(record);
    }

    /// The agent's thread.
    void onAppended(LoopRecord record, long position) {
        if (isSynced) {
            log.whenDurable(position, record);
        } else {
            passBack(record);
        }
    }

    /// The agent's thread: passes a record back to the loop. If that has ended, its writes must still leave their write
    /// groups.
    void passBack(LoopRecord record) {
        try {
            loop.execute(record);
        } catch (RejectedExecutionException _) {
            record.complete();
        }
    }

    /// A record is back on the loop.
    void onReturn(LoopRecord record) {
        if (isSynced || --queued > 0) {
            complete(record);
        } else if (mayAppendOnLoop()) {
            complete(record);
            submit();
        } else {
            closeOpen();
            queueReady(); // the agent appends while the loop applies
            complete(record);
        }
    }

    private void complete(LoopRecord record) {
        record.complete();
        if (idle.size() < IDLE_RECORDS_MAX) {
            idle.push(record);
        } else if (surplus.size() < SURPLUS_RECORDS_MAX) {
            surplus.push(new WeakReference<>(record));
        }
    }
}
