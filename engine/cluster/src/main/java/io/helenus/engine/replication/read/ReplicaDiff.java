package io.helenus.engine.replication.read;

import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.replication.replica.protocol.KeyRange;
import io.helenus.engine.replication.replica.protocol.ReadResponse;
import io.helenus.engine.storage.Erasure;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.EntryEquality;
import io.helenus.sstable.model.MergeCursor;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowCursor.Kind;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowReader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Computes the mutations that each replica is missing, by comparing its response with the merge of all responses. One
/// thread.
public final class ReplicaDiff {
    /// What one replica has to be told of one partition.
    public record Missing(ReplicaNode replica, ByteWriter mutation) {}

    /// A replica's answer beside what all of them together know.
    private final class Side {
        private final ReplicaNode replica;
        private final RowCursor cursor;
        private final Map<ByteBuffer, MutationWriter> mutations = new LinkedHashMap<>();
        private final @Nullable ReversedEntries buffered;
        private boolean isAtEnd;

        Side(ReplicaNode replica, RowCursor response) {
            this.replica = replica;
            int deciding = erasure.purgesDeadViewRows() ? erasure.deciding() : RowReader.ALL;
            buffered = reversed ? new ReversedEntries(deciding) : null;
            cursor = response;
            isAtEnd = cursor.next() == Kind.END;
        }

        /// What it lacks of the partition of a key: entries and deletions in one, so that they are seen together.
        MutationWriter mutation(byte[] key, int offset) {
            int prefix = RowKeys.partitionLength(key, offset);
            return mutations.computeIfAbsent(
                    ByteBuffer.wrap(Arrays.copyOfRange(key, offset, offset + prefix)),
                    _ ->
                            new MutationWriter(new ByteWriter())
                                    .begin(
                                            incarnation,
                                            RowKeys.token(key, offset),
                                            key,
                                            offset + RowKeys.PARTITION_KEY_OFFSET,
                                            RowKeys.partitionKeyLength(key, offset)));
        }

        /// Moves to a key or behind it.
        ///
        /// @return whether the replica has an entry there that says the same
        boolean knows(RowCursor merged, boolean reversed, EntryEquality equality) {
            while (!isAtEnd) {
                int order =
                        RowKeys.compare(
                                cursor.keyArray(),
                                cursor.keyOffset(),
                                cursor.keyLength(),
                                merged.keyArray(),
                                merged.keyOffset(),
                                merged.keyLength());
                if (order == 0 && cursor.kind() == merged.kind()) {
                    return equality.isSame(
                            cursor.valueArray(),
                            cursor.valueOffset(),
                            cursor.valueLength(),
                            merged.valueArray(),
                            merged.valueOffset(),
                            merged.valueLength());
                }
                if (reversed ? order < 0 : order > 0) {
                    return false;
                }
                isAtEnd = cursor.next() == Kind.END;
            }
            return false;
        }
    }

    private final EntryEquality equality = new EntryEquality();
    private final List<Missing> missing = new ArrayList<>();
    private final long incarnation;
    private final Erasure erasure;
    private boolean reversed;

    /// @param incarnation of the table before the replicas were read, so that they discard the rows if it has ended since
    public ReplicaDiff(long incarnation, Erasure erasure) {
        this.erasure = erasure;
        this.incarnation = incarnation;
    }

    /// @return nothing if all have answered the same
    public List<Missing> compare(ReadRound.Result result) {
        List<ReadResponse> answers = result.responses();
        boolean isSame = true;
        for (int i = 1; i < answers.size(); i++) {
            isSame &= answers.getFirst().isSame(answers.get(i));
        }
        if (isSame) {
            return List.of();
        }
        int sections = result.request().ranges().size();
        for (ReadResponse answer : answers) {
            sections = Math.min(sections, answer.sections());
        }
        for (int i = 0; i < sections; i++) {
            compare(result, i);
        }
        return missing;
    }

    private void compare(ReadRound.Result result, int section) {
        KeyRange range = result.request().ranges().get(section);
        reversed = range.reversed;
        List<ReadResponse> answers = result.responses();
        RowCursor[] sources = new RowCursor[answers.size()];
        List<Side> sides = new ArrayList<>();
        byte[] end = null;
        for (int i = 0; i < sources.length; i++) {
            sources[i] = open(answers.get(i), section);
            sides.add(new Side(result.from().get(i), open(answers.get(i), section)));
            end = nearer(end, answers.get(i).rest(section));
        }
        byte[] deletionsEnd =
                end == null
                        ? (reversed ? range.start : range.end)
                        : endOfRows(result, section, end);
        Deletions all = new Deletions(range, deletionsEnd);
        try (RowCursor merged =
                erasure.withoutDeadViewRows(
                        new MergeCursor().open(sources, sources.length, reversed))) {
            Kind kind = merged.next();
            all.begin(merged);
            while (kind != Kind.END
                    && (end == null || merged.precedes(end, 0, end.length, reversed))) {
                if (kind == Kind.BOUNDARY) {
                    all.change(merged);
                } else {
                    for (Side side : sides) {
                        if (side.buffered != null) {
                            side.buffered.dropShadowedBy(merged);
                        }
                        if (!side.knows(merged, reversed, equality)) {
                            add(side, merged);
                        }
                    }
                }
                kind = merged.next();
            }
        }
        all.end();
        for (int i = 0; i < sources.length; i++) {
            Side side = sides.get(i);
            if (side.buffered != null) {
                side.buffered.forEach((key, value) -> add(side, key, value));
            }
            Deletions known = new Deletions(range, deletionsEnd);
            known.read(answers.get(i).open(section, reversed), end);
            for (Deletion deletion : all.found) {
                if (!known.found.contains(deletion)) {
                    add(side, deletion);
                }
            }
            finish(side);
        }
    }

    private RowCursor open(ReadResponse response, int section) {
        return DeadRowFilter.open(response, section, reversed, erasure.deciding());
    }

    /// Where answers end or, if that is within a row, behind it: a deletion of a range is of whole rows.
    private static byte[] endOfRows(ReadRound.Result result, int section, byte[] end) {
        int rowBytes = result.rowBytesAt(section, end);
        return rowBytes == 0 ? end : PositionRange.row(Arrays.copyOf(end, rowBytes)).end();
    }

    private byte @Nullable [] nearer(byte @Nullable [] end, byte @Nullable [] other) {
        if (end == null || other == null) {
            return end == null ? other : end;
        }
        int order = Arrays.compareUnsigned(end, other);
        return (reversed ? order > 0 : order < 0) ? end : other;
    }

    private static void add(Side side, byte[] key, byte[] value) {
        int prefix = RowKeys.partitionLength(key, 0);
        side.mutation(key, 0).entry(key, prefix, key.length - prefix, value, 0, value.length);
    }

    private static void add(Side side, RowCursor entry) {
        if (side.buffered != null) {
            side.buffered.add(entry);
            return;
        }
        byte[] key = entry.keyArray();
        int offset = entry.keyOffset();
        int prefix = RowKeys.partitionLength(key, offset);
        side.mutation(key, offset)
                .entry(
                        key,
                        offset + prefix,
                        entry.keyLength() - prefix,
                        entry.valueArray(),
                        entry.valueOffset(),
                        entry.valueLength());
    }

    private static void add(Side side, Deletion deletion) {
        byte[] start = deletion.start;
        byte[] end = deletion.end;
        assert RowKeys.samePartition(start, 0, end, 0) : "A range tombstone spans partitions";
        int prefix = RowKeys.partitionLength(start, 0);
        side.mutation(start, 0)
                .rangeDeletion(
                        start,
                        prefix,
                        start.length - prefix,
                        end,
                        prefix,
                        end.length - prefix,
                        deletion.timestamp,
                        deletion.time);
    }

    private void finish(Side side) {
        for (MutationWriter mutation : side.mutations.values()) {
            if (!mutation.isEmpty()) {
                missing.add(new Missing(side.replica, mutation.finish()));
            }
        }
    }

    /// Between two bounds of one partition. Compared by what it says.
    @SuppressWarnings("ArrayRecordComponent") // equals compares the contents
    private record Deletion(byte[] start, byte[] end, long timestamp, int time) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Deletion that
                    && timestamp == that.timestamp
                    && time == that.time
                    && Arrays.equals(start, that.start)
                    && Arrays.equals(end, that.end);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(start);
        }
    }

    /// A question or an answer may begin and end at an entry; a deletion begins and ends between them, before or after
    /// all that belongs to a row.
    private static byte[] bound(byte[] key) {
        int last = key.length - 1;
        byte wanted =
                switch (key[last]) {
                    case RowKeys.ROW_END -> RowKeys.BOUND_BEFORE;
                    case RowKeys.ROW_END + 1 -> RowKeys.BOUND_AFTER;
                    case RowKeys.POSITION_STATIC -> RowKeys.POSITION_PARTITION;
                    default -> key[last];
                };
        if (wanted == key[last] || key.length <= RowKeys.PARTITION_KEY_OFFSET) {
            return key;
        }
        byte[] bound = key.clone();
        bound[last] = wanted;
        return bound;
    }

    /// The range deletions that a cursor shows, as far as they are in the range that was read.
    private final class Deletions {
        final Set<Deletion> found = new LinkedHashSet<>();
        private final KeyRange range;
        private final byte[] until;
        private byte[] since = {};
        private long timestamp = RowCursor.NO_DELETION;
        private int time;

        /// @param until up to where it was read, between rows
        Deletions(KeyRange range, byte[] until) {
            this.range = range;
            this.until = until;
        }

        void read(RowCursor cursor, byte @Nullable [] end) {
            Kind kind = cursor.next();
            begin(cursor);
            while (kind != Kind.END
                    && (end == null || cursor.precedes(end, 0, end.length, reversed))) {
                if (kind == Kind.BOUNDARY) {
                    change(cursor);
                }
                kind = cursor.next();
            }
            end();
        }

        /// @param cursor at its first item
        void begin(RowCursor cursor) {
            since = reversed ? range.end : range.startOfRow();
            timestamp = cursor.beforeTimestamp();
            time = cursor.beforeDeletionTime();
        }

        /// @param cursor at a boundary
        void change(RowCursor cursor) {
            byte[] key =
                    Arrays.copyOfRange(
                            cursor.keyArray(),
                            cursor.keyOffset(),
                            cursor.keyOffset() + cursor.keyLength());
            close(key);
            since = key;
            timestamp = cursor.afterTimestamp();
            time = cursor.afterDeletionTime();
        }

        void end() {
            close(until);
        }

        private void close(byte[] to) {
            if (timestamp != RowCursor.NO_DELETION) {
                byte[] start = bound(reversed ? to : since);
                byte[] end = bound(reversed ? since : to);
                if (start.length > RowKeys.PARTITION_KEY_OFFSET
                        && end.length > RowKeys.PARTITION_KEY_OFFSET) {
                    found.add(new Deletion(start, end, timestamp, time));
                }
            }
        }
    }
}
