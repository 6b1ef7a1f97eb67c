package io.helenus.engine.replication.changefeed.capture;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.read.PositionRange;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.engine.replication.read.UndroppedRows;
import io.helenus.engine.storage.changefeed.ChangeKind;
import io.helenus.engine.storage.changefeed.ChangeLogWriter;
import io.helenus.engine.storage.changefeed.ChangeMark;
import io.helenus.engine.storage.changefeed.ChangeRecord;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.MutationReader.Operation;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Makes the change that delivers a late write at the present. It never takes a row back in the feed:
///
/// | the rows that the write covers now have | the change has |
/// |---|---|
/// | nothing of the write | nothing |
/// | the write, and nothing newer | the write |
/// | a part of the write, and newer data | the write's range deletions, and then those rows |
///
/// One thread, which blocks.
public final class LateChange {
    /// Of the rows in the last case, as a part of a commit log record. They are stored twice, and perhaps as an image.
    private static final int RECORD_DIVISOR = 8;

    private final ReplicatedTable table;
    private final ChangeRecord original;
    private final MutationReader reader = new MutationReader();
    private final RowView row = new RowView();
    private final Set<Long> written = new HashSet<>(); // timestamps; never iterated
    private final List<PositionRange> ranges = new ArrayList<>();
    private final MutationWriter current = new MutationWriter();
    private long oldestWritten = Long.MAX_VALUE;
    private boolean coversStatics;
    private boolean isStored;
    private boolean hasNewer;

    private LateChange(ReplicatedTable table, ChangeRecord original) {
        this.table = table;
        this.original = original;
    }

    /// @param reads opens the rows on replicas that have the write
    /// @param audience the tag of the consumers that get the change
    /// @return a mutation with an unstamped mark; null if the write has been superseded
    /// @throws CqlException if a read fails, and as `Invalid` if the rows do not fit into a change
    public static @Nullable ByteWriter of(
            ReplicatedTable table,
            ChangeRecord original,
            Function<ReadCommand, RowAccess> reads,
            long nowSeconds,
            long audience) {
        LateChange late = new LateChange(table, original);
        late.findRows();
        late.readRows(reads);
        if (!late.isStored) {
            return null;
        }
        ByteWriter mutation =
                late.hasNewer ? late.currentRows() : copy(original.delta(late.reader));
        late.mark(mutation, reads, nowSeconds, audience);
        return mutation;
    }

    private void findRows() {
        var _ = original.delta(reader).beginCopy(current);
        byte[] array = reader.array();
        for (Operation each = reader.next(); each != Operation.END; each = reader.next()) {
            if (each == Operation.ENTRY) {
                forEachTimestamp(
                        array, reader.valueOffset(), reader.valueLength(), this::noteWritten);
                int end =
                        reader.positionOffset()
                                + reader.positionLength()
                                - ElementView.suffixLength(array, reader.valueOffset());
                addRow(Arrays.copyOfRange(array, reader.positionOffset(), end));
            } else {
                noteWritten(reader.timestamp());
                reader.copyRangeDeletion(current);
                addDeletedRange();
            }
        }
    }

    private void noteWritten(long timestamp) {
        written.add(timestamp);
        oldestWritten = Math.min(oldestWritten, timestamp);
    }

    private void addRow(byte[] position) {
        if (position[0] == RowKeys.POSITION_STATIC) {
            coversStatics = true;
        } else {
            ranges.add(PositionRange.row(position));
        }
    }

    private void addDeletedRange() {
        byte[] array = reader.array();
        int start = reader.startOffset();
        int end = reader.endOffset();
        if (array[start] == RowKeys.POSITION_PARTITION) {
            coversStatics = table.hasStatic();
            ranges.add(PositionRange.rows());
        } else {
            ranges.add(
                    new PositionRange(
                            Arrays.copyOfRange(array, start, start + reader.startLength()),
                            Arrays.copyOfRange(array, end, end + reader.endLength())));
        }
    }

    private void readRows(Function<ReadCommand, RowAccess> reads) {
        List<PositionRange> union = PositionRange.union(ranges);
        ReadCommand command = new ReadCommand();
        command.partition(table, null, union, false)
                .writeBytes(reader.array(), reader.partitionOffset(), reader.partitionLength());
        try (RowAccess rows = UndroppedRows.of(reads.apply(command), table.droppedCells())) {
            if (coversStatics) {
                read(rows.statics(0));
            }
            for (int range = 0; range < union.size(); range++) {
                read(rows.range(0, range));
            }
        }
    }

    private void read(RowCursor rows) {
        int prefix = reader.partitionLength();
        try (rows) {
            RowCursor.Kind kind;
            do {
                kind = rows.next();
                noteStored(rows.beforeTimestamp());
                noteStored(rows.afterTimestamp());
                if (kind != RowCursor.Kind.END && kind != RowCursor.Kind.BOUNDARY) {
                    forEachTimestamp(
                            rows.valueArray(),
                            rows.valueOffset(),
                            rows.valueLength(),
                            this::noteStored);
                    if (current.length() <= bytesMax()) {
                        current.entry(
                                rows.keyArray(),
                                rows.keyOffset() + prefix,
                                rows.keyLength() - prefix,
                                rows.valueArray(),
                                rows.valueOffset(),
                                rows.valueLength());
                    }
                }
            } while (kind != RowCursor.Kind.END);
        }
    }

    private void noteStored(long timestamp) {
        if (written.contains(timestamp)) {
            isStored = true;
        } else if (timestamp > oldestWritten) {
            hasNewer = true;
        }
    }

    private void forEachTimestamp(byte[] entry, int offset, int length, LongConsumer action) {
        if (ElementView.kind(entry, offset) != RowCursor.Kind.ROW) {
            action.accept(ElementView.timestamp(entry, offset));
            return;
        }
        if (row.wrap(entry, offset, length).hasDeletion()) {
            action.accept(row.deletionTimestamp());
        }
        if (row.hasLiveness()) {
            action.accept(row.timestamp());
        }
        while (row.nextCell()) {
            action.accept(row.cell().timestamp());
        }
    }

    private int bytesMax() {
        return table.store().engine().recordBytesMax() / RECORD_DIVISOR;
    }

    private ByteWriter currentRows() {
        if (current.length() > bytesMax()) {
            throw CqlException.invalid(
                    "the rows that it covers have newer data, and take more than %s bytes"
                            .formatted(bytesMax()));
        }
        return current.finish();
    }

    /// The preimage stays, because the table no longer has those rows. The postimage may have been stale from the start.
    private void mark(
            ByteWriter mutation,
            Function<ReadCommand, RowAccess> reads,
            long nowSeconds,
            long audience) {
        ByteWriter before = original.hasPreimage() ? copy(original.preimage(reader)) : null;
        ByteWriter after =
                table.changeFeed().postimage()
                        ? RowImages.read(table, mutation, reads, nowSeconds, bytesMax()).after()
                        : null;
        int deltaBytes = mutation.length();
        ChangeMark.append(
                mutation, 0, new ChangeMark.Details(ChangeKind.WRITE, null, 0, before, after));
        ChangeMark.restrict(mutation, audience);
        ChangeCapture.requireFits(
                table, (long) deltaBytes + mutation.length() + ChangeLogWriter.OVERHEAD_BYTES);
    }

    /// The mutation that a reader has just been pointed at.
    public static ByteWriter copy(MutationReader in) {
        MutationWriter out = in.beginCopy(new MutationWriter());
        for (Operation each = in.next(); each != Operation.END; each = in.next()) {
            if (each == Operation.ENTRY) {
                in.copyEntry(out);
            } else {
                in.copyRangeDeletion(out);
            }
        }
        return out.finish();
    }
}
