package io.helenus.engine.replication.view.update;

import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.MutationReader.Operation;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.util.Arrays;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The rows and deleted ranges of a table that some writes have touched, in key order. Static rows are in no view, and are
/// left out. Not thread-safe.
final class RowSpans {
    /// The keys `[from, to)` of one partition.
    @SuppressWarnings("ArrayRecordComponent") // compared by ORDER
    record Span(byte[] from, byte[] to) {}

    private static final Comparator<Span> ORDER =
            Comparator.comparing(Span::from, Arrays::compareUnsigned)
                    .thenComparing(Span::to, Arrays::compareUnsigned);

    private static final int SPAN_OVERHEAD_BYTES = 96;

    private final NavigableSet<Span> spans = new TreeSet<>(ORDER);
    private long bytes;
    private boolean hasRanges;

    NavigableSet<Span> all() {
        return spans;
    }

    /// The heap that they take.
    long bytes() {
        return bytes;
    }

    /// Whether a span may have any number of rows.
    boolean hasRanges() {
        return hasRanges;
    }

    /// @param mutation at its first operation
    void add(MutationReader mutation) {
        byte[] array = mutation.array();
        byte[] partition = copy(array, mutation.partitionOffset(), mutation.partitionLength());
        for (Operation next = mutation.next(); next != Operation.END; next = mutation.next()) {
            if (next == Operation.RANGE_DELETION) {
                addRange(
                        RowKeys.concat(
                                partition,
                                copy(array, mutation.startOffset(), mutation.startLength())),
                        RowKeys.concat(
                                partition,
                                copy(array, mutation.endOffset(), mutation.endLength())));
            } else {
                int length =
                        mutation.positionLength()
                                - ElementView.suffixLength(array, mutation.valueOffset());
                addRow(RowKeys.concat(partition, copy(array, mutation.positionOffset(), length)));
            }
        }
    }

    /// Adds the items of a cursor, until the spans take about so much heap.
    ///
    /// @param start of the cursor: a token, or what this method has returned
    /// @return the key of the first item that was left out; null if there is none
    byte @Nullable [] add(RowCursor items, byte[] start, long bytesMax) {
        byte[] deletionStart = start;
        while (items.next() != RowCursor.Kind.END) {
            boolean isDeleted = items.beforeTimestamp() != RowCursor.NO_DELETION;
            byte[] key = copy(items.keyArray(), items.keyOffset(), items.keyLength());
            if (!isDeleted && bytes >= bytesMax) {
                return key;
            }
            if (items.kind() == RowCursor.Kind.BOUNDARY) {
                if (isDeleted) {
                    addRange(deletionStart, key);
                }
                deletionStart = key;
            } else if (!isDeleted) {
                int suffix = ElementView.suffixLength(items.valueArray(), items.valueOffset());
                addRow(Arrays.copyOf(key, key.length - suffix));
            }
        }
        return null;
    }

    private void addRow(byte[] key) {
        if (key[RowKeys.partitionLength(key, 0)] != RowKeys.POSITION_STATIC) {
            add(bound(key, RowKeys.BOUND_BEFORE), bound(key, RowKeys.BOUND_AFTER));
        }
    }

    private static byte[] bound(byte[] rowKey, byte side) {
        byte[] bound = rowKey.clone();
        bound[bound.length - 1] = side;
        return bound;
    }

    private void addRange(byte[] from, byte[] to) {
        hasRanges = true;
        add(from, to);
    }

    private void add(byte[] from, byte[] to) {
        if (Arrays.compareUnsigned(from, to) < 0 && spans.add(new Span(from, to))) {
            bytes += from.length + to.length + SPAN_OVERHEAD_BYTES;
        }
    }

    private static byte[] copy(byte[] array, int offset, int length) {
        return Arrays.copyOfRange(array, offset, offset + length);
    }
}
