package io.helenus.engine.storage;

import io.helenus.commitlog.CommitLog;
import io.helenus.commitlog.CommitLogBusyException;
import io.helenus.commitlog.CommitLogException;
import io.helenus.commitlog.DurabilityCallback;
import io.helenus.commitlog.RecordBuffer;
import io.helenus.commitlog.RecordParts;
import io.helenus.engine.storage.memtable.Memtable;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.ArrivalMarks;
import io.helenus.engine.storage.write.MissingViewUpdatesException;
import io.helenus.engine.storage.write.WriteRefusals;
import io.helenus.engine.util.threads.CurrentLoop;
import io.helenus.engine.util.threads.LatencySensitiveThreads;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The write path: each write enters the write groups of its tables, is appended to the commit log, and is then applied
/// to the memtables. Thread-safe.
///
/// | write | appended by | applied by |
/// |---|---|---|
/// | on an event loop, in a [LoopRecord] | that loop or an agent: see [LogAppender] | that loop |
/// | any other that needs an fsync | the sync agent | the sync agent |
/// | too large for a [LoopRecord], or on another of the [LatencySensitiveThreads] | the write agent | the write agent |
/// | on any other thread | that thread | that thread |
///
/// Every mutation passes through here, so this is the one place that discards those of an ended incarnation.
final class LoggedWrites {
    private final WriteRefusals refusals;
    private final FlushScheduler flushes;
    private volatile @Nullable CommitLog log; // null until it is replayed
    private volatile @Nullable ArrivalMarks marks; // null unless the log is archived

    LoggedWrites(WriteRefusals refusals, FlushScheduler flushes) {
        this.refusals = refusals;
        this.flushes = flushes;
    }

    /// All that the log had is in the tables.
    void begin(CommitLog replayed) {
        log = replayed;
    }

    void markArrivals(ArrivalMarks with) {
        marks = with;
    }

    void markArrival(CommitLog appendTo) {
        ArrivalMarks wanted = marks;
        if (wanted != null) {
            wanted.appendIfDue(appendTo);
        }
    }

    /// Whether every write is applied after it has been forced.
    boolean isForcedFirst() {
        CommitLog opened = log;
        return opened != null && opened.acknowledgesAfterForce();
    }

    /// Complete when everything appended so far is durable.
    CompletableFuture<Void> sync() {
        CommitLog opened = log;
        if (opened == null || opened.isDurable(opened.position())) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> durable = new CompletableFuture<>();
        opened.whenDurable(
                opened.position(),
                new DurabilityCallback() {
                    @Override
                    public void onDurable(long position) {
                        durable.complete(null);
                    }

                    @Override
                    public void onFailure(long position, CommitLogException failure) {
                        durable.completeExceptionally(failure);
                    }
                });
        return durable;
    }

    /// One mutation.
    WriteOutcome write(
            TableStore table, byte[] mutation, int offset, int length, WriteCallback later) {
        boolean isDurable = table.settings().durableWrites();
        boolean forced = isDurable && isForcedFirst();
        if (forced || table.changeLog() != null) {
            return write(new WriteBatch().add(table, mutation, offset, length), forced, later);
        }
        return writeSingle(table, isDurable, mutation, offset, length, later);
    }

    WriteOutcome writeUnlogged(TableStore table, byte[] mutation, int length, WriteCallback later) {
        return writeSingle(table, false, mutation, 0, length, later);
    }

    /// One mutation that needs no fsync, no change feed row and no view update. Allocates nothing.
    private WriteOutcome writeSingle(
            TableStore table,
            boolean isDurable,
            byte[] mutation,
            int offset,
            int length,
            WriteCallback later) {
        requireResolved(mutation, offset);
        refusals.requireNone();
        flushes.refuseIfFull();
        Memtable memtable = table.enterWrite();
        if (table.discards(mutation, offset, length)) {
            memtable.group().leave();
            return WriteOutcome.APPLIED;
        }
        if (table.followers() != null) {
            memtable.group().leave();
            throw new MissingViewUpdatesException(table.toString());
        }
        if (isDurable) {
            CommitLog appendTo = requireLog(memtable);
            try {
                appendTo.requireAppendable(RecordBuffer.recordBytes(1, length));
                LogAppender appender = LogAppender.current(this, appendTo, false);
                if (appender != null && appender.reserve(1, length)) {
                    appender.add(table, memtable, mutation, offset, length, later);
                    return WriteOutcome.LATER;
                }
                if (mustQueue()) {
                    WriteBatch single = new WriteBatch().add(table, mutation, offset, length);
                    new QueuedWrite(this, appendTo, single.copyIn(memtable), false, later)
                            .enqueue();
                    return WriteOutcome.LATER;
                }
                markArrival(appendTo);
                memtable.group()
                        .logged(
                                appendTo.append(
                                        table.idHigh(), table.idLow(), mutation, offset, length));
            } catch (CommitLogBusyException e) {
                memtable.group().leave();
                WriteBatch copy = new WriteBatch().add(table, mutation, offset, length).copy();
                retry(appendTo, copy, later);
                return WriteOutcome.LATER;
            } catch (RuntimeException e) {
                memtable.group().leave();
                throw e;
            }
        }
        return memtable.apply(mutation, offset, length, later)
                ? WriteOutcome.APPLIED
                : WriteOutcome.LATER;
    }

    private static boolean mustQueue() {
        return LatencySensitiveThreads.includesCurrent() || CurrentLoop.executor() != null;
    }

    private CommitLog requireLog(Memtable entered) {
        CommitLog opened = log;
        if (opened == null) {
            entered.group().leave();
            throw new IllegalStateException("Storage has not been started");
        }
        return opened;
    }

    /// What is added to a counter depends on what is there, which storage does not look at.
    private static void requireResolved(byte[] mutation, int offset) {
        if (MutationReader.hasIncrements(mutation, offset)) {
            throw new IllegalArgumentException(
                    "The mutation has counter increments that no replica has converted to shards");
        }
    }

    /// Several mutations, and the log rows of their changes, as one record.
    ///
    /// @param forced applied after that has been forced
    WriteOutcome write(WriteBatch batch, boolean forced, WriteCallback later) {
        if (!batch.mayHaveChanges()) {
            if (!forced && batch.isSingle()) {
                TableStore table = batch.table(0);
                return writeSingle(
                        table,
                        table.settings().durableWrites(),
                        batch.array(0),
                        batch.offset(0),
                        batch.length(0),
                        later);
            }
            return writeRecord(batch, forced, later);
        }
        WriteBatch all = batch.withLogRows();
        try {
            return writeRecord(all, forced, later);
        } catch (IllegalStateException e) {
            if (!all.hasClosedTable() || batch.hasClosedTable()) {
                throw e;
            }
            return writeRecord(batch.withLogRows(), forced, later); // a feed was disabled meanwhile
        }
    }

    private WriteOutcome writeRecord(WriteBatch batch, boolean forced, WriteCallback later) {
        for (int i = 0; i < batch.count(); i++) {
            requireResolved(batch.array(i), batch.offset(i));
        }
        refusals.requireNone();
        flushes.refuseIfFull();
        batch.enter();
        if (batch.firstEnded() != null) {
            batch.leave(0, batch.count());
            return writeRecord(batch.withoutEnded(), forced, later);
        }
        RecordParts parts;
        try {
            batch.requireFollowed();
            parts = batch.loggedParts();
        } catch (RuntimeException e) {
            batch.leave(0, batch.count());
            throw e;
        }
        if (parts.count() > 0) {
            CommitLog appendTo = log;
            if (appendTo == null) {
                batch.leave(0, batch.count());
                throw new IllegalStateException("Storage has not been started");
            }
            try {
                appendTo.requireAppendable(parts.recordBytes());
                if (forced || mustQueue()) {
                    enqueue(appendTo, batch, parts, forced, later);
                    return WriteOutcome.LATER;
                }
                markArrival(appendTo);
                batch.logged(appendTo.append(parts));
            } catch (CommitLogBusyException e) {
                batch.leave(0, batch.count());
                retry(appendTo, batch.copy(), later);
                return WriteOutcome.LATER;
            } catch (RuntimeException e) {
                batch.leave(0, batch.count());
                throw e;
            }
        }
        return new PendingWrite(batch, later).apply() ? WriteOutcome.APPLIED : WriteOutcome.LATER;
    }

    private void enqueue(
            CommitLog to,
            WriteBatch batch,
            RecordParts parts,
            boolean forced,
            WriteCallback later) {
        boolean mayShareRecord = parts.count() == batch.count();
        LogAppender appender = mayShareRecord ? LogAppender.current(this, to, forced) : null;
        if (appender == null || !appender.reserve(batch.count(), batch.bytes())) {
            new QueuedWrite(this, to, batch.copy(), forced, later).enqueue();
            return;
        }
        if (batch.count() == 1) {
            addParts(appender, batch, later);
        } else if (forced) {
            addParts(appender, batch, new SyncedWrite(batch.copy(), later));
        } else {
            PendingWrite all = new PendingWrite(batch, later);
            addParts(appender, batch, all);
            all.leaveToOthers();
        }
    }

    private static void addParts(LogAppender appender, WriteBatch batch, WriteCallback callback) {
        for (int i = 0; i < batch.count(); i++) {
            appender.add(
                    batch.table(i),
                    batch.memtable(i),
                    batch.array(i),
                    batch.offset(i),
                    batch.length(i),
                    callback);
        }
    }

    /// Writes again when the log has prepared room.
    private void retry(CommitLog to, WriteBatch copy, WriteCallback later) {
        to.whenMayAppend(
                (int) copy.bytes(),
                () -> {
                    try {
                        if (writeRecord(copy, false, later) == WriteOutcome.APPLIED) {
                            later.applied();
                        }
                    } catch (RuntimeException e) {
                        later.failed(e);
                    }
                });
    }
}
