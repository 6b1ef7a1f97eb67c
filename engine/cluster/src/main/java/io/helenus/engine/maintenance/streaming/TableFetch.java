package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.disk.DiskUsage;
import io.helenus.engine.maintenance.streaming.RangeFetch.Part;
import io.helenus.engine.maintenance.streaming.TransferException.Reason;
import io.helenus.engine.replication.sync.ReplicaSyncException;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches the ranges of one table whose SSTables come from one source, and compares them with the other sources. It
/// remembers its progress, so a call after a failure resumes. Blocks; one thread at a time.
final class TableFetch {
    private static final Logger LOG = LoggerFactory.getLogger(TableFetch.class);

    private final Transfers transfers;
    private final Transfer transfer;
    private final TableStore table;
    private final UUID source;
    private final List<Part> parts;
    private final FetchCause.Method method;
    private final FetchedRanges fetched;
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
        method = parts.getFirst().cause().method();
        fetched = transfer.history().rowsOf(table);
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

    /// Plans the segments of the ranges that earlier attempts have left. Only the first successful call does anything.
    void prepare() throws TransferException {
        if (steps != null) {
            return;
        }
        RangeSet left = parts.stream().map(fetched::left).reduce(RangeSet.EMPTY, RangeSet::plus);
        if (left.isEmpty()) {
            steps = List.of();
            return;
        }
        steps =
                switch (method) {
                    case FILES_AND_ROWS -> stepsByPresence(flushAndMeasure(left));
                    case ROWS -> stepsOf(SizedRange.measure(table, left.ranges()), true);
                    case FILES -> stepsOf(receiver.prepare(left, true), false);
                };
    }

    private static List<Step> stepsOf(List<SizedRange> ranges, boolean areMostlyHere) {
        List<Step> planned = new ArrayList<>();
        SizedRange.segments(ranges).forEach(each -> planned.add(new Step(each, areMostlyHere)));
        return planned;
    }

    /// @param there the sizes on the source
    private List<Step> stepsByPresence(List<SizedRange> there) {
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
        List<Step> planned = stepsOf(present, true);
        planned.addAll(stepsOf(absent, false));
        return planned;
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
        if (method == FetchCause.Method.FILES) {
            receiveAllFiles();
            return;
        }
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

    private void receiveAllFiles() throws TransferException {
        Part any = parts.getFirst();
        // The object store may be the cause of the damage, so the rows stay local if they fit.
        SSTableReceiver.ColdMode cold =
                transfers.hasSpaceFor(bytesLeft())
                        ? SSTableReceiver.ColdMode.LOCAL
                        : SSTableReceiver.ColdMode.UPLOADED;
        try {
            while (!steps().isEmpty()) {
                List<SizedRange> segment = steps().getFirst().segment;
                boolean _ = receiver.receive(segment, any.isOfRemains(), cold, null);
                fetched.add(any, SizedRange.ranges(segment));
                bytesDone += SizedRange.bytes(segment);
                steps().removeFirst();
            }
        } catch (TransferException e) {
            if (any.isOfRemains()) {
                transfer.history().retryCorruptSources(); // one of them may have healed by now
            } else if (e.reason() == Reason.CORRUPT) {
                transfer.history().noteCorruption(source);
            }
            throw e;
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
        long estimate = step.hasFiles ? 0 : SizedRange.bytes(step.segment);
        boolean hasAllOfSource = step.hasFiles && hasSourceFlushed;
        try (SegmentProgress progress = new SegmentProgress(transfer, estimate)) {
            for (Part part : parts) {
                Set<UUID> sources = new LinkedHashSet<>(part.from());
                if (hasAllOfSource) {
                    sources.remove(source);
                }
                new RowComparison(transfers, transfer, table, part, sources, progress)
                        .run(
                                step.segment,
                                hasAllOfSource || step.isMostlyHere,
                                hasAllOfSource && part.isPending() ? source : null);
            }
            progress.complete();
        }
        bytesDone += estimate;
    }
}
