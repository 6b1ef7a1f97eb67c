package io.helenus.engine.replication.read;

import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.replica.protocol.KeyRange;
import io.helenus.engine.replication.replica.protocol.ReadResponse;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.ResponseWaiter;
import io.helenus.engine.storage.index.format.IndexSearch;
import io.helenus.engine.util.Preconditions;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.MergeCursor;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Merges the responses of several replicas to one read command, which [ReplicaReads] requests and repairs. It
/// requests the data in rounds, ahead of the reader and several ranges at a time. The reader blocks on the request's
/// virtual thread, unless it is an [AsyncRead].
///
/// A replica may end its response early. Only the keys that all responses cover are merged, and the rest is requested
/// again. So a row whose tombstone is beyond the end of one response never appears live, and deleted rows never make a
/// page short.
public final class ReplicaReadMerger implements RowAccess {

    /// A range that all have answered, up to a key.
    private record Fetched(ReadRound.Result result, int section) {}

    /// @param indexes of the ranges that each round asks for
    private record Requests(List<ReadRound> rounds, List<List<Integer>> indexes) {}

    private static final byte[] NO_ROW = {};

    private final ReadCommand command;
    private final ReplicaReads reads;
    private final TableReplicas placement;
    private final List<KeyRange> ranges; // in the order of reading
    private final List<ReplicaSet> sets; // by range
    private final Map<Integer, Fetched> fetched = new HashMap<>(); // by range
    private final RangeReadAhead scanned;
    private int ahead;
    private byte[] rowArray = NO_ROW;
    private int rowOffset;
    private int rowLength;
    private @Nullable ReplicaIndexScan narrowed;
    private @Nullable Requests early;
    private @Nullable Requests firstRequests; // of askForAll
    private boolean hasResumed;
    private boolean hasResumedWithGaps;
    private boolean resumesWithGaps = true;

    /// @param waiting who reads
    public ReplicaReadMerger(
            ReplicaClient calls,
            ReadCommand command,
            ConsistencyLevel level,
            ResponseWaiter waiting) {
        this.command = command;
        placement = command.table().replicas();
        reads = new ReplicaReads(calls, command, level, waiting);
        scanned = new RangeReadAhead(command.rowsMax());
        switch (command.kind()) {
            case ROW -> {
                byte[] key = command.key().toArray();
                KeyRange range = new KeyRange(key, PositionRange.row(key).end(), false);
                ranges = List.of(range);
                sets = List.of(placement.of(range.token()));
                ahead = 1;
            }
            case PARTITIONS -> {
                PartitionRanges partitions = new PartitionRanges(command);
                ranges = partitions;
                sets = partitions.replicas();
                ahead = partitions.rangesPerRound();
            }
            default -> {
                ranges = new ArrayList<>();
                sets = new ArrayList<>();
                addSegments(command.key().toArray(), command.endKey());
                int here = (int) sets.stream().filter(ReplicaSet::hasSelf).count();
                ahead = scanned.first(command.table().store(), here);
            }
        }
    }

    /// Records the work of the replicas in a profile, if there is one. Before anything is read.
    ReplicaReadMerger profiledBy(@Nullable ReadProfile into) {
        reads.profileInto(into);
        return this;
    }

    /// Charges the responses to the calling thread's request, which may wait for memory. Call [#close] afterwards.
    public ReplicaReadMerger charged() {
        reads.startCharging();
        return this;
    }

    /// The size of the responses that [#askForAll] has received so far.
    long earlyBytes() {
        long bytes = 0;
        for (int i = 0; firstRequests != null && i < firstRequests.rounds().size(); i++) {
            bytes += firstRequests.rounds().get(i).responseBytes();
        }
        return bytes;
    }

    /// Cuts a range of the whole table where other nodes have the keys.
    private void addSegments(byte[] from, byte[] to) {
        placement.segments((replicas, lastToken) -> {
            byte[] start = ranges.isEmpty() ? from : ranges.getLast().end;
            byte[] end = lastToken == Long.MAX_VALUE ? to : RowKeys.afterToken(lastToken);
            KeyRange segment =
                    new KeyRange(start, Arrays.compareUnsigned(end, to) < 0 ? end : to, false);
            if (!segment.isEmpty()) {
                ranges.add(command.fillsCache() ? segment.fillingCache() : segment);
                sets.add(replicas);
            }
        });
    }

    /// What all have answered to a range, or to the begin of it.
    private Fetched fetched(int index) {
        Fetched known = fetched.get(index);
        if (known == null && early != null) {
            // The early requests began at range 0, and their responses may end before this range.
            Requests asked = early;
            early = null;
            take(asked);
            known = fetched.get(index);
        }
        if (known == null) {
            reads.requireTime();
            take(ask(index));
            known = fetched.get(index);
        }
        return Preconditions.present(known, "A replica's response lacks the first requested range");
    }

    /// Asks for everything at once, before it is read.
    ///
    /// @return false if it is too much for that
    boolean askForAll() {
        if (!isOneQuestion()) {
            return false;
        }
        early = ask(0);
        firstRequests = early;
        return true;
    }

    /// Whether the requests of [#askForAll] have succeeded.
    boolean hasSucceeded() {
        return firstRequests != null
                && firstRequests.rounds().stream().allMatch(ReadRound::hasEnough);
    }

    /// Starts with the responses to another merger's [#askForAll], unless the ring has changed since.
    ReplicaReadMerger continuing(ReplicaReadMerger other) {
        boolean isSame = sets.equals(other.sets);
        for (int i = 0;
                isSame && command.kind() == ReadCommand.Kind.SCAN && i < ranges.size();
                i++) {
            isSame = Arrays.equals(ranges.get(i).end, other.ranges.get(i).end);
        }
        early = isSame ? other.firstRequests : null;
        return this;
    }

    private boolean isOneQuestion() {
        return !ranges.isEmpty() && ahead >= ranges.size();
    }

    /// The whole read of one partition as a round that a Paxos prepare carries.
    ///
    /// @return null if it needs several rounds
    public @Nullable ReadRound unasked() {
        reads.limitGapsToRows();
        return isOneQuestion() ? reads.round(sets.getFirst(), ranges) : null;
    }

    /// Continues with the responses to [#unasked].
    public void begin(ReadRound answered) {
        List<Integer> all = new ArrayList<>(ranges.size());
        for (int i = 0; i < ranges.size(); i++) {
            all.add(i);
        }
        early = new Requests(List.of(answered), List.of(all));
    }

    /// The size of the responses that have been read, which it may still refer to.
    public long receivedBytes() {
        return reads.receivedBytes();
    }

    /// Whether all that has been read came from one round, whose responses were compared and found equal.
    public boolean isUnanimous() {
        return reads.isUnanimous();
    }

    /// After [#askForAll].
    boolean areAnswered() {
        Requests asked = early;
        if (asked != null) {
            for (ReadRound round : asked.rounds()) {
                if (!round.isOver()) {
                    return false;
                }
            }
        }
        return true;
    }

    private void take(Requests asked) {
        int round = 0;
        for (List<Integer> indexes : asked.indexes()) {
            take(asked.rounds().get(round++), indexes);
        }
    }

    /// Requests a range and some of those after it.
    private Requests ask(int first) {
        if (first > 0 && command.kind() == ReadCommand.Kind.SCAN) {
            ahead = scanned.next(first);
        }
        fetched.keySet().removeIf(index -> index < first); // nobody comes back to them
        Map<ReplicaSet, List<Integer>> bySet = new LinkedHashMap<>();
        int last = first + Math.min(ranges.size() - first, ahead);
        for (int i = first; i < last; i++) {
            if (!fetched.containsKey(i)) {
                bySet.computeIfAbsent(sets.get(i), _ -> new ArrayList<>()).add(i);
            }
        }
        List<ReadRound> rounds = new ArrayList<>();
        bySet.forEach((set, indexes) -> rounds.add(reads.begin(set, ranges(indexes))));
        return new Requests(rounds, List.copyOf(bySet.values()));
    }

    private List<KeyRange> ranges(List<Integer> indexes) {
        List<KeyRange> some = new ArrayList<>(indexes.size());
        for (int index : indexes) {
            some.add(ranges.get(index));
        }
        return some;
    }

    /// Notes the ranges of which every replica has said something.
    private void take(ReadRound round, List<Integer> indexes) {
        ReadRound.Result result = reads.await(round);
        int sections = indexes.size();
        for (ReadResponse answer : result.responses()) {
            sections = Math.min(sections, answer.sections());
            scanned.answered(answer.length());
        }
        for (int i = 0; i < sections; i++) {
            fetched.put(indexes.get(i), new Fetched(result, i));
        }
    }

    @Override
    public boolean row() {
        try (RowCursor cursor = new Cursor(0)) {
            boolean found = cursor.next() == RowCursor.Kind.ROW;
            // The array is a response or the buffer of a merge, and neither is reused.
            rowArray = found ? cursor.valueArray() : NO_ROW;
            rowOffset = found ? cursor.valueOffset() : 0;
            rowLength = found ? cursor.valueLength() : 0;
            return found;
        }
    }

    @Override
    public byte[] rowArray() {
        return rowArray;
    }

    @Override
    public int rowOffset() {
        return rowOffset;
    }

    @Override
    public int rowLength() {
        return rowLength;
    }

    @Override
    public RowCursor statics(int partition) {
        if (ranges instanceof PartitionRanges partitions) {
            return new Cursor(partitions.indexOfStatics(partition));
        }
        // of the partition in which the scan begins
        byte[] key = command.key().toArray();
        byte[] prefix = Arrays.copyOf(key, RowKeys.partitionLength(key, 0));
        return new Cursor(PartitionRanges.statics(prefix), placement.of(RowKeys.token(key, 0)));
    }

    @Override
    public RowCursor range(int partition, int range) {
        if (!(ranges instanceof PartitionRanges partitions)) {
            throw new IllegalStateException("The command does not read partitions by their keys");
        }
        return new Cursor(partitions.indexOf(partition, range));
    }

    @Override
    public RowCursor scan() {
        if (ranges.isEmpty()) { // the paging state is past the end of the token range
            return new MergeCursor().open(new RowCursor[0], 0, false);
        }
        List<IndexSearch> searches = searches();
        if (searches.isEmpty()) {
            return new Cursor(0);
        }
        ReplicaIndexScan places =
                new ReplicaIndexScan(
                        reads,
                        searches,
                        command.union(),
                        command.table().hasStatic(),
                        ranges,
                        sets,
                        scanned,
                        ahead,
                        IndexScanCosts.of(command));
        places.reportStaleTo(command.staleVectors());
        narrowed = places;
        return places;
    }

    /// What narrows the scan: conditions, or without one where the nearest vectors are.
    private List<IndexSearch> searches() {
        IndexSearch nearest = command.nearest();
        return command.searches().isEmpty() && nearest != null
                ? List.of(nearest)
                : command.searches();
    }

    @Override
    public boolean hasResumed() {
        return hasResumed;
    }

    @Override
    public boolean hasResumedWithGaps() {
        return hasResumedWithGaps;
    }

    @Override
    public void resumeWithoutGaps() {
        resumesWithGaps = false;
    }

    @Override
    public boolean hasFarther() {
        ReplicaIndexScan last = narrowed;
        narrowed = null;
        return last != null && last.hasFarther();
    }

    @Override
    public int replicasRead() {
        return reads.replicasRead();
    }

    @Override
    public long omittedRows() {
        return reads.omittedRows();
    }

    @Override
    public void close() {
        reads.refund();
    }

    /// Over one range, or, in a scan, over one after the other.
    private final class Cursor implements RowCursor {
        private int index;
        private KeyRange range;
        private ReplicaSet replicas;
        private RowCursor current;
        private byte @Nullable [] restAt; // behind which not all have answered
        private int restRowBytes; // see KeyRange.rowBytes
        private @Nullable SplitRowCheck split;
        private final ByteWriter wanted = new ByteWriter(0);
        private boolean isSkipping;
        private Kind kind = Kind.END;

        Cursor(int index) {
            this.index = index;
            range = ranges.get(index);
            replicas = sets.get(index);
            Fetched known = fetched(index);
            current = merge(known.result(), known.section());
        }

        Cursor(KeyRange range, ReplicaSet replicas) {
            index = ranges.size();
            this.range = range;
            this.replicas = replicas;
            current = merge(reads.await(reads.begin(replicas, List.of(range))), 0);
        }

        private RowCursor merge(ReadRound.Result result, int section) {
            List<ReadResponse> answers = result.responses();
            RowCursor[] sources = new RowCursor[result.isIdentical(section) ? 1 : answers.size()];
            int deciding =
                    sources.length == 1
                            ? RowReader.ALL
                            : command.table().store().settings().erasure().deciding();
            restAt = null;
            for (int i = 0; i < sources.length; i++) {
                sources[i] = DeadRowFilter.open(answers.get(i), section, range.reversed, deciding);
                hasResumedWithGaps |= hasResumed && answers.get(i).hasGaps();
                byte[] rest = answers.get(i).rest(section);
                if (rest != null && (restAt == null || isBefore(rest, 0, rest.length, restAt))) {
                    restAt = rest;
                    restRowBytes = answers.get(i).restRowBytes(section);
                }
            }
            split = SplitRowCheck.follow(split, reads, replicas, result, section, restAt);
            return sources.length == 1
                    ? sources[0]
                    : new MergeCursor().open(sources, sources.length, range.reversed);
        }

        /// In the direction of reading. In reverse the rest ends before its key.
        private boolean isBefore(byte[] key, int offset, int length, byte[] other) {
            int order = RowKeys.compare(key, offset, length, other, 0, other.length);
            return range.reversed ? order > 0 : order < 0;
        }

        @Override
        public Kind next() {
            while (true) {
                kind = current.next();
                byte[] end = restAt;
                if (kind != Kind.END
                        && (end == null || current.precedes(end, 0, end.length, range.reversed))) {
                    isSkipping = false;
                    if (kind == Kind.ROW) {
                        scanned.row();
                    }
                    return kind;
                }
                if (end != null) {
                    goOn(end);
                } else if (command.kind() == ReadCommand.Kind.SCAN && index + 1 < ranges.size()) {
                    goToNextRange();
                } else {
                    kind = Kind.END;
                    return kind;
                }
            }
        }

        /// Asks for what comes behind a key, or behind what is skipped.
        private void goOn(byte[] end) {
            assert Arrays.compareUnsigned(range.start, end) <= 0
                            && Arrays.compareUnsigned(end, range.end) <= 0
                    : "A short read resumes outside its range";
            reads.requireTime();
            boolean isSkipped = isSkipping && isBefore(end, 0, end.length, wanted.toArray());
            range = isSkipped ? range.rest(wanted.toArray(), 0) : range.rest(end, restRowBytes);
            reads.enlarge();
            hasResumed = true;
            if (!resumesWithGaps) {
                reads.dropGaps();
            }
            if (range.isEmpty()) {
                if (split != null) {
                    split.finish(range.start);
                    split = null;
                }
                restAt = null;
                current = new MergeCursor().open(new RowCursor[0], 0, range.reversed);
                return;
            }
            if (split == null && IndexScanCosts.continuesByIndex(command)) {
                restAt = null;
                current = ReplicaIndexScan.inPartition(reads, command, range, replicas);
                return;
            }
            current = merge(reads.await(reads.begin(replicas, List.of(range))), 0);
            skipInCurrent();
        }

        private void goToNextRange() {
            fetched.remove(index); // nobody comes back to it
            index++;
            while (isSkipping
                    && index + 1 < ranges.size()
                    && !isBefore(wanted.array(), 0, wanted.length(), ranges.get(index).end)) {
                index++;
            }
            range = ranges.get(index);
            replicas = sets.get(index);
            Fetched known = fetched(index);
            current = merge(known.result(), known.section());
            skipInCurrent();
        }

        private void skipInCurrent() {
            if (isSkipping) {
                current.skipTo(wanted.array(), 0, wanted.length());
            }
        }

        @Override
        public void skipTo(byte[] key, int offset, int length) {
            wanted.clear().writeBytes(key, offset, length);
            isSkipping = true;
            current.skipTo(key, offset, length);
        }

        @Override
        public Kind kind() {
            return kind;
        }

        @Override
        public byte[] keyArray() {
            return current.keyArray();
        }

        @Override
        public int keyOffset() {
            return current.keyOffset();
        }

        @Override
        public int keyLength() {
            return current.keyLength();
        }

        @Override
        public byte[] valueArray() {
            return current.valueArray();
        }

        @Override
        public int valueOffset() {
            return current.valueOffset();
        }

        @Override
        public int valueLength() {
            return current.valueLength();
        }

        @Override
        public long beforeTimestamp() {
            return current.beforeTimestamp();
        }

        @Override
        public int beforeDeletionTime() {
            return current.beforeDeletionTime();
        }

        @Override
        public long afterTimestamp() {
            return current.afterTimestamp();
        }

        @Override
        public int afterDeletionTime() {
            return current.afterDeletionTime();
        }

        @Override
        public void close() {
            current.close();
        }
    }
}
