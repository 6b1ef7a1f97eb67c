package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.maintenance.streaming.TransferException.Reason;
import io.helenus.engine.maintenance.streaming.TransferMessages.Opened;
import io.helenus.engine.maintenance.streaming.TransferMessages.Read;
import io.helenus.engine.maintenance.streaming.TransferMessages.Selection;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.options.CompactionParams;
import io.helenus.engine.storage.FragmentSet;
import io.helenus.engine.storage.Ingestion;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.gossip.ring.RangeSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The receiving side of streaming: fetches token ranges of one table's SSTables from one source. Blocks; one thread at
/// a time.
///
/// The caller keeps the table from purging tombstones from before [#prepare] until the last [#receive]: a tombstone that
/// is written in between may cover data that has yet to arrive.
final class SSTableReceiver {
    private static final Logger LOG = LoggerFactory.getLogger(SSTableReceiver.class);

    private final Transfers transfers;
    private final TransferEnvironment environment;
    private final Transfer transfer;
    private final TableStore table;
    private final UUID source;

    /// Those that no file is using.
    private final Queue<RequestWindow> windows = new ConcurrentLinkedQueue<>();

    /// What becomes of an SSTable that is cold on the source.
    enum ColdMode {
        /// It stays on the local disk for now.
        LOCAL,
        /// Its copy goes to the object store at once.
        UPLOADED,
        /// This node refers to the source's object if it can, and otherwise uploads a copy.
        SHARED
    }

    /// @param source a host id
    SSTableReceiver(Transfers transfers, Transfer transfer, TableStore table, UUID source) {
        this.transfers = transfers;
        environment = transfers.environment();
        this.transfer = transfer;
        this.table = table;
        this.source = source;
    }

    /// Measures ranges on the source.
    ///
    /// @param flushes whether it flushes first, so that later calls of [#receive] include every write that it has
    ///     acknowledged
    /// @return the ranges with their sizes, cut so that none exceeds a segment
    List<SizedRange> prepare(RangeSet ranges, boolean flushes) throws TransferException {
        ByteBuffer request = new Selection(table.name().id(), ranges, !flushes).encode();
        return TransferMessages.decodeSizes(
                request(Verb.STREAM_PREPARE, request).await().payload());
    }

    /// The local disk space that ranges take once they have been received and their cold SSTables offloaded.
    long diskBytes(List<SizedRange> sizes) {
        return SizedRange.bytes(sizes)
                - (environment.coldOffload().accepts(table)
                        ? sizes.stream().mapToLong(SizedRange::remoteBytes).sum()
                        : 0);
    }

    /// A run would join the windows of a time-window table that is not split by time, such as one of counters.
    private boolean formsRuns() {
        TableSchema schema = environment.cluster().state().schema().table(table.name().id());
        return schema == null
                || schema.options().compaction().strategy() != CompactionParams.Strategy.TIME_WINDOW
                || table.settings().windows() != null;
    }

    /// Fetches a segment and adds it to the table: all of it, durably, or nothing.
    ///
    /// @param acceptsIncomplete whether to take what is left on a source that has discarded an SSTable of the ranges
    /// @param base null if the table has no views, or if they are to be built again
    /// @return false if nothing was added, because the views need the rows to take the write path
    boolean receive(
            List<SizedRange> segment,
            boolean acceptsIncomplete,
            ColdMode cold,
            @Nullable BaseTableFiles base)
            throws TransferException {
        long estimate = SizedRange.bytes(segment);
        transfers.requireDiskSpace(table, cold == ColdMode.LOCAL ? estimate : diskBytes(segment));
        SegmentProgress progress = new SegmentProgress(transfer, estimate);
        Selection selection =
                new Selection(table.name().id(), SizedRange.ranges(segment), acceptsIncomplete);
        try (progress;
                IncomingSSTables incoming = new IncomingSSTables(table)) {
            Message response = request(Verb.STREAM_OPEN, selection.encode()).await();
            Opened opened = opened(response);
            try (IncomingRuns.Placement placement =
                    transfer.runsOf(table).place(formsRuns() ? opened.offers() : List.of())) {
                try {
                    awaitSchema(response.epoch());
                    if (base != null && !base.areViewsCovered(opened.builtViews())) {
                        return false;
                    }
                    new SegmentFiles(opened, placement, incoming, progress, cold, estimate)
                            .receive();
                } finally {
                    close(opened.session());
                }
                transfer.requireWanted();
                transfer.requireCurrentPlan();
                if (base == null) {
                    transfer.wrote(incoming.publish(Ingestion.Origin.REPLICA));
                } else if (!base.publish(incoming, selection.ranges(), opened.builtViews())) {
                    return false;
                }
                placement.keep();
            }
            progress.complete();
            return true;
        } catch (IOException e) {
            throw writeFailure(e);
        }
    }

    private TransferException writeFailure(IOException cause) {
        return new TransferException(
                Reason.REJECTED,
                "Cannot write a streamed SSTable of table %s: %s"
                        .formatted(table, cause.getMessage()),
                cause);
    }

    /// Asks the source whether it is rolled back, without streaming anything.
    void checkRollback() throws TransferException {
        ByteBuffer request = new Selection(table.name().id(), RangeSet.EMPTY, true).encode();
        close(opened(request(Verb.STREAM_OPEN, request).await()).session());
    }

    private Opened opened(Message response) {
        Opened opened = Opened.decode(response.payload());
        if (opened.isRolledBack()) {
            transfer.history().noteRollback(source);
        }
        return opened;
    }

    /// @return false if that has failed, and the segment stays on the local disk
    private boolean offload(SSTable received, long segmentBytes) throws TransferException {
        try {
            environment.coldOffload().offload(received, transfer::isCancelled);
            return true;
        } catch (IOException e) {
            transfer.requireWanted();
            String text =
                    "Cannot move a streamed SSTable of table %s to cold storage: %s"
                            .formatted(table, e.getMessage());
            if (!transfers.hasSpaceFor(segmentBytes)) {
                throw new TransferException(Reason.TRANSIENT, text, e);
            }
            LOG.warn("{}; keeping it on the local disk for now", text);
            return false;
        }
    }

    /// The source's files may have columns that this node has not heard of.
    private void awaitSchema(long epoch) throws TransferException {
        if (environment.cluster().epoch() < epoch
                && BlockingWaiter.failureOf(
                                environment.cluster().reached(epoch, SourceRequest.TIMEOUT_NANOS))
                        != null) {
            throw new TransferException(
                    Reason.TRANSIENT, "This node has not reached metadata epoch " + epoch);
        }
    }

    /// Receives the files of an open segment, several at a time.
    private final class SegmentFiles {
        private final Opened opened;
        private final IncomingRuns.Placement placement;
        private final IncomingSSTables all;
        private final SegmentProgress progress;
        private final long bytes;
        private ColdMode cold; // of the calling thread

        SegmentFiles(
                Opened opened,
                IncomingRuns.Placement placement,
                IncomingSSTables all,
                SegmentProgress progress,
                ColdMode cold,
                long bytes) {
            this.opened = opened;
            this.placement = placement;
            this.all = all;
            this.progress = progress;
            this.cold = cold;
            this.bytes = bytes;
        }

        void receive() throws TransferException {
            List<Integer> local = new ArrayList<>();
            for (int file = 0; file < opened.files(); file++) {
                if (opened.coldBytes().get(file) > 0) {
                    receive(file); // the disk may have space for only one of them
                } else {
                    local.add(file);
                }
            }
            local.sort(
                    Comparator.comparingLong(
                            file -> -opened.offer(file).bytes())); // the threads then end together
            long roundTripNanos =
                    windows.stream()
                            .mapToLong(RequestWindow::roundTripNanos)
                            .filter(nanos -> nanos < Long.MAX_VALUE)
                            .min()
                            .orElse(0);
            ParallelTasks.runUntilFailure(
                    environment.workers(),
                    environment.limits().files(roundTripNanos),
                    local,
                    this::receive);
        }

        private void receive(int file) throws TransferException {
            RequestWindow window =
                    Objects.requireNonNullElseGet(windows.poll(), RequestWindow::new);
            Read first = new Read(opened.session(), file, SSTableSlice.NO_POSITION);
            FileReceiver receiver =
                    new FileReceiver(
                            transfers,
                            table,
                            SourceRequest.node(transfers, source),
                            SSTableReceiver.this::read,
                            first,
                            opened.offer(file),
                            window,
                            progress);
            try (IncomingSSTables incoming = new IncomingSSTables(table)) {
                FragmentSet run = placement.runOf(file);
                incoming.continueRun(run, opened.offer(file).level());
                long coldBytes = opened.coldBytes().get(file);
                SSTable received =
                        coldBytes > 0
                                ? receiveCold(receiver, incoming, coldBytes)
                                : receiver.byValue(incoming);
                if (received != null && run != null) {
                    transfer.runsOf(table).noteReceived(received);
                }
                all.takeFrom(incoming);
            } catch (IOException e) {
                throw writeFailure(e);
            } finally {
                windows.add(window);
            }
        }

        private @Nullable SSTable receiveCold(
                FileReceiver receiver, IncomingSSTables incoming, long coldBytes)
                throws IOException, TransferException {
            SSTable shared = cold == ColdMode.SHARED ? receiver.byReference(incoming) : null;
            if (shared != null) {
                progress.skipped(coldBytes);
                return shared;
            }
            transfers.requireDiskSpace(table, coldBytes);
            SSTable copy = receiver.byValue(incoming);
            if (copy != null && cold != ColdMode.LOCAL && !offload(copy, bytes)) {
                cold = ColdMode.LOCAL;
            }
            return copy;
        }
    }

    private SourceRequest read(ByteBuffer payload) throws TransferException {
        transfer.requireWanted();
        return request(Verb.STREAM_READ, payload);
    }

    /// Does not wait: if the request is lost, the session expires.
    private void close(long session) throws TransferException {
        var _ = request(Verb.STREAM_CLOSE, ByteBuffer.allocate(Long.BYTES).putLong(0, session));
    }

    private SourceRequest request(Verb verb, ByteBuffer payload) throws TransferException {
        return new SourceRequest(transfers, transfer, table, source, verb, payload);
    }
}
