package io.helenus.engine.storage;

import io.helenus.commitlog.CommitLog;
import io.helenus.commitlog.RecordBuffer;
import io.helenus.engine.storage.memtable.Memtable;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.util.threads.CurrentLoop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/// Collects the writes of one event loop into [LoopRecord]s, and queues each for the commit log's write agent. Confined
/// to that loop.
///
/// A record is queued at the end of the loop's turn. While the agent has one, the next goes on growing until that one is
/// back, so a busy loop pays for few thread switches.
final class LogAppender {
    /// Bounds the time for which applying one record occupies the loop.
    private static final int RECORD_BYTES_MAX = 128 << 10;

    private static final int IDLE_RECORDS_MAX = 2;

    private static final ThreadLocal<LogAppender> CURRENT = new ThreadLocal<>();

    private final LoggedWrites writes;
    private final CommitLog log;
    private final Executor loop;
    private final int bytesMax;
    private final Deque<LoopRecord> idle = new ArrayDeque<>();
    private final Runnable endOfTurn = this::endTurn;
    private @Nullable LoopRecord open;
    private int queued;
    private boolean isEndOfTurnPlanned;

    private LogAppender(LoggedWrites writes, CommitLog log, Executor loop) {
        this.writes = writes;
        this.log = log;
        this.loop = loop;
        bytesMax = Math.min(RECORD_BYTES_MAX, log.options().recordBytesMax());
    }

    /// Null unless the calling thread is an event loop.
    @SuppressWarnings("ReferenceEquality")
    static @Nullable LogAppender current(LoggedWrites writes, CommitLog log) {
        Executor loop = CurrentLoop.executor();
        if (loop == null) {
            return null;
        }
        LogAppender known = CURRENT.get();
        if (known == null || known.log != log || known.loop != loop) {
            known = new LogAppender(writes, log, loop);
            CURRENT.set(known);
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
            queueOpen();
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
            open = idle.isEmpty() ? new LoopRecord(this) : idle.pop();
        }
        open.add(table, memtable, mutation, offset, length, callback);
    }

    private void endTurn() {
        isEndOfTurnPlanned = false;
        queueOpen();
    }

    private void queueOpen() {
        LoopRecord record = open;
        if (record != null) {
            open = null;
            queued++;
            log.enqueue(record);
        }
    }

    /// The agent's thread.
    void markArrival() {
        writes.markArrival(log);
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
        if (--queued == 0) {
            queueOpen();
        }
        record.complete();
        if (idle.size() < IDLE_RECORDS_MAX) {
            idle.push(record);
        }
    }
}
