package io.helenus.engine.storage.search;

import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.index.format.PositionCursor;
import io.helenus.engine.storage.index.format.PositionIterator;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.ForwardingCursor;
import io.helenus.sstable.model.RowKeys;

/// Restricts a forward cursor over a range to given positions. Returns their rows and, optionally, each partition's
/// static row before its first row. Closes the position iterator.
public final class NarrowedCursor extends ForwardingCursor {
    private final ReadView view;
    private final PositionIterator places;
    private final boolean withStatics;
    private final ReadMode mode;
    private final ByteWriter start = new ByteWriter(64);
    private final byte[] end;

    /// Whose static row was shown last.
    private final ByteWriter partition = new ByteWriter(64);

    private final ByteWriter from = new ByteWriter(64);
    private final ByteWriter to = new ByteWriter(64);
    private boolean atStatics; // the place itself comes after them
    private Kind kind = Kind.END;

    /// @param start of the range
    /// @param end after it
    public NarrowedCursor(
            ReadView view,
            PositionIterator places,
            byte[] start,
            byte[] end,
            boolean withStatics,
            ReadMode mode) {
        this.view = view;
        this.places = places;
        this.withStatics = withStatics;
        this.mode = mode;
        this.start.writeBytes(start);
        this.end = end;
        // A partition in which the range begins comes before it.
        places.skipTo(start, 0, PositionCursor.prefixLength(start));
    }

    @Override
    public Kind next() {
        kind = nextHere();
        while (kind == Kind.END) {
            if (atStatics) {
                atStatics = false;
                openPlace();
            } else if (!nextPlace() || isAfterEnd()) {
                return kind;
            } else if (withStatics && !places.isPartition() && !isInPartition()) {
                atStatics = true;
                openStatics();
            } else {
                openPlace();
            }
            kind = nextHere();
        }
        return kind;
    }

    private boolean nextPlace() {
        boolean found = places.next();
        if (found && !places.isPartition() && isBeforeStart()) {
            places.skipTo(start.array(), 0, start.length());
            found = places.next();
        }
        return found;
    }

    private boolean isBeforeStart() {
        return RowKeys.compare(places.array(), places.offset(), places.length(), start) < 0;
    }

    private Kind nextHere() {
        return delegate == null ? Kind.END : delegate.next();
    }

    private boolean isAfterEnd() {
        return compare(places.array(), places.offset(), places.length(), end) >= 0;
    }

    private static int compare(byte[] key, int offset, int length, byte[] other) {
        return RowKeys.compare(key, offset, length, other, 0, other.length);
    }

    private boolean isInPartition() {
        return partition.length() > 0
                && RowKeys.startsWith(places.array(), places.offset(), places.length(), partition);
    }

    private void openStatics() {
        int length = RowKeys.partitionLength(places.array(), places.offset());
        partition.clear().writeBytes(places.array(), places.offset(), length);
        from.clear().writeBytes(places.array(), places.offset(), length);
        to.clear().writeBytes(places.array(), places.offset(), length);
        open(RowKeys.POSITION_STATIC, RowKeys.POSITION_STATIC + 1);
    }

    private void openPlace() {
        int length = places.length() - 1;
        from.clear().writeBytes(places.array(), places.offset(), length);
        to.clear().writeBytes(places.array(), places.offset(), length);
        if (places.isPartition()) {
            open(RowKeys.POSITION_PARTITION, RowKeys.BOUND_AFTER + 1);
        } else {
            open(RowKeys.ROW_END, RowKeys.ROW_END + 1);
        }
    }

    /// Opens the part of the range between two keys, which lack their last byte.
    private void open(int first, int afterLast) {
        from.writeByte(first);
        to.writeByte(afterLast);
        if (compare(to.array(), 0, to.length(), end) > 0) {
            to.clear().writeBytes(end);
        }
        if (RowKeys.compare(start.array(), 0, start.length(), from) > 0) {
            from.clear().writeBytes(start.array(), 0, start.length());
        }
        if (RowKeys.compare(from.array(), 0, from.length(), to) >= 0) {
            delegate = null;
            return;
        }
        delegate =
                view.cursor(
                        from.array(), 0, from.length(), to.array(), 0, to.length(), false, mode);
    }

    @Override
    public void skipTo(byte[] key, int offset, int length) {
        if (RowKeys.compare(start.array(), 0, start.length(), key, offset, length) < 0) {
            start.clear().writeBytes(key, offset, length);
        }
        if (kind != Kind.END) {
            source().skipTo(key, offset, length);
        }
        places.skipTo(key, offset, length);
    }

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public void close() {
        super.close();
        delegate = null;
        places.close();
        kind = Kind.END;
    }
}
