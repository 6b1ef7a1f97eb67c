package io.helenus.engine.replication.replica;

import io.helenus.engine.replication.replica.protocol.GracePeriod;
import io.helenus.engine.replication.replica.protocol.KeyRange;
import io.helenus.engine.replication.replica.protocol.ReadRequest;
import io.helenus.engine.replication.replica.protocol.ReadResponseWriter;
import io.helenus.engine.replication.replica.protocol.RequestDroppedException;
import io.helenus.engine.replication.replica.protocol.ReversePurge;
import io.helenus.engine.replication.replica.protocol.SSTableTrailer;
import io.helenus.engine.replication.replica.protocol.TombstoneGaps;
import io.helenus.engine.replication.replica.protocol.WorkCounts;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.budget.Job;
import io.helenus.engine.storage.coverage.Purpose;
import io.helenus.engine.storage.tombstone.TombstoneRules;
import io.helenus.engine.util.metrics.Counts;
import io.helenus.engine.util.metrics.Measure;
import io.helenus.engine.util.threads.StripedPool;
import io.helenus.engine.util.tracing.Trace;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.MergeCursor;
import io.helenus.sstable.model.PurgingCursor;
import io.helenus.sstable.model.RestartException;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.selection.UnknownLivenessException;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/// Serves read requests from this node's storage. Any thread.
public final class ReplicaReader {
    /// Receives a response, on the calling thread or on a reader thread.
    public interface Requester {
        /// @param response belongs to the requester from now on
        void responded(ByteWriter response);

        /// @param hasAllTombstones false if the request's grace period may have omitted some
        default void responded(ByteWriter response, boolean hasAllTombstones) {
            responded(response);
        }

        void failed(RuntimeException failure);

        /// Whether the client request of a local coordinator has been cancelled.
        default boolean isCancelled() {
            return false;
        }

        /// Whether the deadline has passed, so that work that has not begun should be dropped.
        default boolean isExpired() {
            return false;
        }
    }

    /// The reusable state of a read. One thread at a time.
    private static final class Buffers {
        final ReadContext context;
        final ReadResponseWriter writer;
        final ByteWriter response = new ByteWriter(0);

        Buffers(StorageEngine storage) {
            context = storage.newReadContext();
            // A row that fits one write is not split, so it is read atomically.
            writer = new ReadResponseWriter(Math.min(RESPONSE_BYTES_MAX, storage.recordBytesMax()));
        }
    }

    /// Less than the lowest limit that messages can have.
    private static final int RESPONSE_BYTES_MAX = 16 << 20;

    /// Of all responses that wait for a reader thread. Further ones start again there.
    private static final int SUSPENDED_BYTES_MAX = 8 << 20;

    private final AtomicLong suspendedBytes = new AtomicLong();
    private final StorageEngine storage;
    private final Executor readers;
    private final RecoveryGate gate;
    private final StripedPool<Buffers> idle = new StripedPool<>();

    /// @param readers run the reads that need the disk
    public ReplicaReader(StorageEngine storage, Executor readers, RecoveryGate gate) {
        this.gate = gate;
        this.storage = storage;
        this.readers = readers;
    }

    public RecoveryGate gate() {
        return gate;
    }

    /// Responds within this call if the data is small and in memory, and otherwise from a reader thread.
    public void read(ReadRequest request, Requester requester) {
        read(request, requester, UnaryOperator.identity());
    }

    /// @param restriction removes the rows that the requester must not get
    void read(ReadRequest request, Requester requester, UnaryOperator<RowCursor> restriction) {
        if (!gate.admits(request.table(), Purpose.REPLICA_READ)
                && !request.grace().equals(GracePeriod.OF_SYNC)) {
            gate.defer(requester, () -> read(request, requester, restriction));
            return;
        }
        ResponseDraft draft = new ResponseDraft(request, restriction);
        try {
            // A profile counts one attempt, and the caller may be a virtual thread.
            if (!request.profiled() && writeResponse(request, requester, false, draft)) {
                requester.responded(draft.out, !draft.purge.hasOmittedTombstones);
                return;
            }
        } catch (RuntimeException e) {
            requester.failed(e);
            return;
        }
        Trace trace = Trace.current();
        int held =
                suspendedBytes.get() + draft.heldBytes() <= SUSPENDED_BYTES_MAX
                        ? draft.heldBytes()
                        : 0;
        suspendedBytes.addAndGet(held);
        ResponseDraft next = held > 0 ? draft : new ResponseDraft(request, restriction);
        Runnable again =
                () -> {
                    suspendedBytes.addAndGet(-held);
                    readWithDisk(request, requester, next);
                };
        if (trace != null && !request.profiled()) {
            trace.add("Block cache miss: moving the read to a reader thread");
        }
        try {
            readers.execute(trace == null ? again : () -> trace.run(again));
        } catch (RejectedExecutionException e) {
            suspendedBytes.addAndGet(-held);
            requester.failed(e);
        }
    }

    private void readWithDisk(ReadRequest request, Requester requester, ResponseDraft draft) {
        if (requester.isExpired()) {
            requester.failed(RequestDroppedException.expired());
            return;
        }

        try {
            boolean _ = writeResponse(request, requester, true, draft);
        } catch (RuntimeException e) {
            requester.failed(e);
            return;
        }
        requester.responded(draft.out, !draft.purge.hasOmittedTombstones);
    }

    /// @return false if the read has to continue on a reader thread
    private boolean writeResponse(
            ReadRequest request, Requester requester, boolean mayBlock, ResponseDraft draft) {
        try {
            return attempt(request, requester, mayBlock, draft);
        } catch (UnknownLivenessException e) {
            draft.projection.stopSkippingInReverse();
            return attempt(request, requester, mayBlock, draft);
        }
    }

    private boolean attempt(
            ReadRequest request, Requester requester, boolean mayBlock, ResponseDraft draft) {
        ResponseProjection projection = draft.projection;
        ByteWriter out = draft.out;
        TableStore table = storage.lookup(request.table()).orElseThrow();
        Buffers buffers = takeBuffers();
        Set<Long> generations = request.profiled() ? new HashSet<>() : null;
        buffers.context.collectGenerations(generations);
        TombstoneGaps gaps = request.gaps();
        TombstoneRules rules = gaps == null ? null : gaps.rules(request.grace());
        WorkCounts work = request.profiled() ? WorkCounts.soFar(buffers.context.work()) : null;
        Runnable checkpoint = () -> requireWaiting(requester);
        boolean isBorrowed = draft.borrow(buffers.response);
        try (ReadView view = table.read(buffers.context);
                ReplicaSearches searches =
                        ReplicaSearches.of(view, request, mayBlock, checkpoint)) {
            view.project(projection.values());
            view.readFor(request.grace().equals(GracePeriod.OF_SYNC) ? Job.REPAIR : null);
            draft.begin(view);
            for (KeyRange range = draft.range();
                    range != null;
                    draft.nextSection(), range = draft.range()) {
                int left = draft.bytesLeft();
                ReadResponseWriter begun = draft.suspended();
                ReadResponseWriter writer = begun == null ? buffers.writer : begun;
                ByteWriter digests = writer.expectGaps(range.search == null ? rules : null);
                if (searches != null && range.search != null) {
                    searches.write(range, writer, left, out);
                    continue;
                }
                try {
                    RowCursor merged =
                            draft.restriction.apply(
                                    open(
                                            view,
                                            begun == null ? range : begun.remaining(range),
                                            mayBlock));
                    if (rules != null) {
                        merged = view.skipTombstones(merged, rules, digests, checkpoint);
                    }
                    if (!draft.write(
                            writer,
                            purged(projection.apply(merged, range), range, draft.purge),
                            range.reversed)) {
                        break;
                    }
                } catch (RestartException e) {
                    draft.suspend(view, writer);
                    return false;
                } finally {
                    draft.purge.hasOmittedTombstones |=
                            rules != null && view.hasSkippedTombstones();
                }
            }
            recordSSTables(table, request, view.sstablesRead());
            Trace trace = Trace.current();
            if (trace != null) {
                trace.add(
                        "Read %s bytes of %s in %s ranges"
                                .formatted(out.length(), table.name(), request.ranges().size()));
            }
        } catch (RestartException e) {
            return false;
        } finally {
            if (isBorrowed) {
                draft.giveBack(buffers.response);
            }
            if (work != null) {
                work = WorkCounts.soFar(buffers.context.work()).minus(work);
            }
            idle.add(buffers);
        }
        if (generations != null) {
            SSTableTrailer.append(generations, Objects.requireNonNull(work), out);
        }
        if (request.countsOmitted()) {
            out.writeLong(projection.filteredRows());
        }
        if (request.isFiltered()) {
            out.writeLong(projection.filterDigest());
        }
        if (request.unneeded() != null) {
            out.writeByte(projection.hasOmissions() ? 1 : 0);
        }
        return true;
    }

    /// Index searches and the reads of anti-entropy repair do not count.
    private static void recordSSTables(TableStore table, ReadRequest request, int sstables) {
        if (request.ranges().isEmpty()
                || request.ranges().getFirst().search != null
                || request.grace().equals(GracePeriod.OF_SYNC)) {
            return;
        }
        table.metrics().counts(Counts.SHARED_SLOT).add(Measure.SSTABLES_PER_READ, sstables);
        Trace trace = Trace.current();
        if (trace != null) {
            trace.add("Merged data from memtables and %s sstables".formatted(sstables));
        }
    }

    private Buffers takeBuffers() {
        Buffers known = idle.poll();
        return known == null ? new Buffers(storage) : known;
    }

    private static RowCursor open(ReadView view, KeyRange range, boolean mayBlock) {
        byte[] start = range.startOfRow();
        RowCursor all =
                view.cursor(
                        start,
                        0,
                        start.length,
                        range.end,
                        0,
                        range.end.length,
                        range.reversed,
                        mode(range, mayBlock));
        return range.rowBytes > 0 ? restOfRow(all, range) : all;
    }

    /// The spans that have been decoded stay cached, so a retry gets further.
    private static void requireWaiting(Requester requester) {
        if (requester.isExpired()) {
            throw RequestDroppedException.expired();
        }
    }

    private static RowCursor purged(RowCursor all, KeyRange range, ObservedPurge purge) {
        if (purge.grace.isEndless()) {
            return all;
        }
        return range.reversed ? ReversePurge.of(all, purge) : new PurgingCursor(all, purge);
    }

    /// Seeks to a start within a row through that row and its column's header, so that the merge drops the elements that
    /// they delete: the coordinator does not get purgeable tombstones. Each seek reads an entry without returning it.
    private static RowCursor restOfRow(RowCursor fromRow, KeyRange range) {
        RowCursor rest = new MergeCursor().open(new RowCursor[] {fromRow}, 1, false);
        try {
            rest.skipTo(range.start, 0, range.rowBytes);
            rest.skipTo(range.start, 0, range.rowBytes + RowKeys.COLUMN_ID_BYTES);
            rest.skipTo(range.start, 0, range.start.length);
        } catch (RuntimeException e) {
            rest.close();
            throw e;
        }
        return rest;
    }

    private static ReadMode mode(KeyRange range, boolean mayBlock) {
        if (!mayBlock) {
            return ReadMode.CACHED;
        }
        return range.isScan() && !range.fillsCache ? ReadMode.SCAN : ReadMode.FILL;
    }
}
