package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.disk.DiskUsage;
import io.helenus.engine.maintenance.streaming.RangeFetch.Part;
import io.helenus.engine.maintenance.streaming.TransferException.Reason;
import io.helenus.engine.replication.sync.ReplicaSync;
import io.helenus.engine.replication.sync.ReplicaSyncException;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.file.CorruptSSTableException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches the ranges of one table whose SSTables come from one source, and compares them with the other sources. It
/// remembers its progress, so a call after a failure resumes. Blocks; one thread at a time.
final class TableFetch {
    private static final Logger LOG = LoggerFactory.getLogger(TableFetch.class);

    /// As much as a repair segment, for which a replica lists its changed tokens.
    private static final long COMPARED_BYTES_MAX = 64 << 20;

    /// For so long a comparison is repeated with sources that are up, but lack a repair session or do not respond.
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Transfers transfers;
    private final Transfer transfer;
    private final TableStore table;
    private final UUID source;
    private final List<Part> parts;
    private final SSTableReceiver receiver;
    private @Nullable List<Step> steps; // that are left; null before they are planned
    private boolean hasSourceFlushed;
    private boolean receivesFiles;
    private long bytesDone;

    /// One segment.
    private static final class Step {
        final List<SizedRange> segment;
        final boolean isMostlyHere;
        boolean hasFiles;

        Step(List<SizedRange> segment, boolean isMostlyHere) {
            this.segment = segment;
            this.isMostlyHere = isMostlyHere;
        }
    }

    /// @param parts whose sources include `source`
    TableFetch(
            Transfers transfers,
            Transfer transfer,
            TableStore table,
            UUID source,
            List<Part> parts) {
        this.transfers = transfers;
        this.transfer = transfer;
        this.table = table;
        this.source = source;
        this.parts = parts;
        receiver = new SSTableReceiver(transfers, transfer, table, source);
    }

    TableStore table() {
        return table;
    }

    RangeSet pending() {
        return new RangeSet(
                parts.stream()
                        .filter(Part::isPending)
                        .flatMap(part -> part.ranges().stream())
                        .toList());
    }

    UUID source() {
        return source;
    }

    /// Makes the source flush, and plans the segments. Only the first successful call does anything.
    void prepare() throws TransferException {
        if (steps != null) {
            return;
        }
        RangeSet all =
                new RangeSet(parts.stream().flatMap(part -> part.ranges().stream()).toList());
        List<SizedRange> there = flushAndMeasure(all);
        List<SizedRange> here =
                SizedRange.measure(table, there.stream().map(SizedRange::range).toList());
        List<SizedRange> absent = new ArrayList<>();
        List<SizedRange> present = new ArrayList<>();
        for (int i = 0; i < there.size(); i++) {
            long bytesHere = here.get(i).bytes();
            boolean isMostlyHere =
                    bytesHere > 0
                            && 2 * bytesHere >= there.get(i).bytes()
                            && (2 * (bytesHere - here.get(i).remoteBytes()) >= there.get(i).bytes()
                                    || hasColdData(here.get(i).range()));
            (isMostlyHere ? present : absent).add(there.get(i));
        }
        List<Step> planned = new ArrayList<>();
        SizedRange.segments(present).forEach(segment -> planned.add(new Step(segment, true)));
        SizedRange.segments(absent).forEach(segment -> planned.add(new Step(segment, false)));
        steps = planned;
    }

    /// The estimate for a cold SSTable also counts a block that merely spans the range.
    private boolean hasColdData(TokenRange range) {
        List<SSTable> pinned = SSTableSlice.pinAll(table);
        try {
            return pinned.stream()
                    .anyMatch(file ->
                            file.isOpen()
                                    && file.isCold()
                                    && new SSTableSlice(file, RangeSet.of(range)).hasData());
        } catch (CorruptSSTableException e) {
            table.engine().noteDamage(e);
            return false;
        } finally {
            pinned.forEach(SSTable::release);
        }
    }

    /// Sizes are 0 if the source sends no files; its rows can still be read.
    private List<SizedRange> flushAndMeasure(RangeSet ranges) throws TransferException {
        List<SizedRange> sizes = measure(ranges, true);
        hasSourceFlushed = sizes != null;
        if (sizes == null && transfers.environment().coldOffload().accepts(table)) {
            sizes = measure(ranges, false); // as rows, cold data would land on the local disk
        }
        receivesFiles = sizes != null;
        return sizes != null
                ? sizes
                : ranges.ranges().stream().map(range -> new SizedRange(range, 0, 0)).toList();
    }

    /// @return null if the source rejects the request
    private @Nullable List<SizedRange> measure(RangeSet ranges, boolean flushes)
            throws TransferException {
        try {
            return receiver.prepare(ranges, flushes);
        } catch (TransferException e) {
            if (e.reason() != Reason.REJECTED) {
                throw e;
            }
            // A full disk is a reason to add nodes, so it must not prevent that.
            LOG.warn("{}: {}; streaming rows instead", transfer, e.getMessage());
            return null;
        }
    }

    private List<Step> steps() {
        return steps == null ? List.of() : steps;
    }

    boolean isDone() {
        return steps != null && steps.isEmpty();
    }

    long bytesDone() {
        return bytesDone;
    }

    long bytesLeft() {
        return steps().stream()
                .filter(step -> !step.hasFiles)
                .mapToLong(step -> SizedRange.bytes(step.segment))
                .sum();
    }

    /// Without the source's dead data, which sweeps remove here as the disk fills.
    long diskBytesNeeded() {
        return withoutDeadData(bytesToStore());
    }

    private long withoutDeadData(long bytes) {
        ClusterNode node = transfers.environment().cluster().state().node(source);
        DiskUsage usage = node == null ? null : transfers.environment().disks().of(node.endpoint());
        return (long) (bytes * (usage == null ? 1 : usage.keptShare()));
    }

    private long bytesToStore() {
        boolean takesFiles = table.followers() == null || baseTableFiles() != null;
        return steps().stream()
                .filter(step -> !step.hasFiles && !step.isMostlyHere)
                .mapToLong(step ->
                        takesFiles
                                ? receiver.diskBytes(step.segment)
                                : SizedRange.bytes(step.segment))
                .sum();
    }

    private @Nullable BaseTableFiles baseTableFiles() {
        return BaseTableFiles.of(transfers, transfer, table, parts);
    }

    void run() throws TransferException, ReplicaSyncException {
        while (!steps().isEmpty()) {
            Step step = steps().getFirst();
            boolean hasViews = table.followers() != null;
            BaseTableFiles base = hasViews ? baseTableFiles() : null;
            if (!step.hasFiles
                    && !step.isMostlyHere
                    && (!hasViews || base != null)
                    && receivesFiles) {
                if (halveIfTooLarge(step)) {
                    continue;
                }
                receiveFiles(step, base);
            }
            compare(step);
            steps().removeFirst();
        }
    }

    private boolean halveIfTooLarge(Step step) {
        if (receiver.diskBytes(step.segment) <= transfers.segmentBytesMax()) {
            return false;
        }
        List<SizedRange> ranges =
                step.segment.size() > 1
                        ? step.segment
                        : SegmentBoundaries.EVEN.split(
                                step.segment, Math.ceilDiv(SizedRange.bytes(step.segment), 2));
        int half = ranges.size() / 2;
        if (half > 0) {
            steps().set(0, new Step(ranges.subList(half, ranges.size()), false));
            steps().addFirst(new Step(ranges.subList(0, half), false));
        }
        return half > 0;
    }

    private void receiveFiles(Step step, @Nullable BaseTableFiles base) throws TransferException {
        long bytes = receiver.diskBytes(step.segment);
        transfers.requireSweepsAhead(bytes);
        // The check before the first segment knows neither the indexes nor the writes of clients.
        transfers.requireCapacity(table, withoutDeadData(bytes));
        try {
            if (!receiver.receive(step.segment, false, SSTableReceiver.ColdMode.SHARED, base)) {
                return;
            }
        } catch (TransferException e) {
            if (e.reason() == Reason.CORRUPT) {
                return; // comparing rows isolates the damage and reads it from other replicas
            }
            throw e;
        }
        step.hasFiles = true;
        bytesDone += SizedRange.bytes(step.segment);
    }

    /// Writes the rows that this node lacks and a source has outside the SSTables that it has sent.
    private void compare(Step step) throws TransferException, ReplicaSyncException {
        RangeSet segment = SizedRange.ranges(step.segment);
        long estimate = step.hasFiles ? 0 : SizedRange.bytes(step.segment);
        Set<UUID> here = Set.of(transfers.environment().cluster().hostId());
        try (SegmentProgress progress = new SegmentProgress(transfer, estimate)) {
            for (Part part : parts) {
                List<TokenRange> ranges = segment.intersect(new RangeSet(part.ranges())).ranges();
                Set<UUID> sources = new LinkedHashSet<>(part.from());
                if (step.hasFiles && hasSourceFlushed) {
                    sources.remove(source);
                }
                ReplicaSync.Pace pace = pace(progress);
                boolean differsLittle = (step.hasFiles && hasSourceFlushed) || step.isMostlyHere;
                if (differsLittle && !ranges.isEmpty() && !sources.isEmpty()) {
                    ranges = pullSingleRows(step, part, sources, pace).ranges();
                }
                if (!ranges.isEmpty() && !sources.isEmpty()) {
                    transfers
                            .sync()
                            .copyRows(
                                    table.name().id(),
                                    ranges,
                                    new ReplicaSync.Nodes(sources, here, part.fallback()),
                                    pace);
                }
            }
            progress.complete();
        }
        bytesDone += estimate;
    }

    private ReplicaSync.Pace pace(SegmentProgress progress) {
        ReplicaSync.Pace pace = RangeFetch.pace(transfer, progress);
        return (bytes, mutations) -> {
            if (mutations > 0 && table.followers() != null) {
                transfer.noteViewUpdates();
            }
            pace.passed(bytes, mutations);
        };
    }

    /// @return the ranges in which pages have to be compared instead, which also works around corrupt blocks
    private RangeSet pullSingleRows(Step step, Part part, Set<UUID> sources, ReplicaSync.Pace pace)
            throws TransferException {
        RowPuller puller = transfers.puller();
        TableSchema schema =
                transfers.environment().cluster().state().schema().table(table.name().id());
        RangeSet ofPart = new RangeSet(part.ranges());
        if (puller == null || schema == null) {
            return SizedRange.ranges(step.segment).intersect(ofPart);
        }
        UUID copied = step.hasFiles && hasSourceFlushed && part.isPending() ? source : null;
        List<RangeSet> pieces =
                SizedRange.pieces(step.segment, COMPARED_BYTES_MAX).stream()
                        .map(ofPart::intersect)
                        .filter(piece -> !piece.isEmpty())
                        .toList();
        Set<RangeSet> done = ConcurrentHashMap.newKeySet();
        ParallelTasks.Action<RangeSet> pull =
                piece -> {
                    if (compareTrees(
                            sources,
                            () -> puller.pull(schema, piece.ranges(), sources, copied, pace))) {
                        done.add(piece);
                    }
                };
        int extra = transfers.extraComparisons().drainPermits();
        try {
            ParallelTasks.runUntilFailure(
                    transfers.environment().workers(), 1 + extra, pieces, pull);
        } catch (TransferException e) {
            if (!(e.getCause() instanceof ReplicaSyncException)) {
                throw e;
            }
            LOG.debug("{}: cannot compare table {} by Merkle trees", transfer, table, e);
        } finally {
            transfers.extraComparisons().release(extra);
        }
        return new RangeSet(
                pieces.stream()
                        .filter(piece -> !done.contains(piece))
                        .flatMap(piece -> piece.ranges().stream())
                        .toList());
    }

    @FunctionalInterface
    private interface Comparison {
        void run() throws ReplicaSyncException;
    }

    /// @return false if a node cannot read the piece
    /// @throws TransferException if a source stays unreachable, so that the other pieces would fail too
    private boolean compareTrees(Set<UUID> sources, Comparison comparison)
            throws TransferException {
        while (true) {
            transfer.requireWanted();
            try {
                comparison.run();
                transfer.unreachableSince.remove(sources);
                return true;
            } catch (ReplicaSyncException e) {
                if (e.reason() != ReplicaSyncException.Reason.UNREACHABLE) {
                    LOG.debug(
                            "{}: cannot compare a part of table {} by Merkle trees",
                            transfer,
                            table,
                            e);
                    return false;
                }
                long now = transfers.environment().nanoTime().getAsLong();
                long waited =
                        now
                                - transfer.unreachableSince.computeIfAbsent(
                                        Set.copyOf(sources), _ -> now);
                if (waited >= RETRY_NANOS || !areUp(sources)) {
                    throw TransferException.of(e);
                }
            }
            transfers.environment().timer().sleep(PAUSE_NANOS);
        }
    }

    private boolean areUp(Set<UUID> sources) throws TransferException {
        for (UUID each : sources) {
            if (!transfers.isUp(SourceRequest.node(transfers, each).endpoint())) {
                return false;
            }
        }
        return true;
    }
}
