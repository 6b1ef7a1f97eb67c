package io.helenus.engine.storage.search;

import io.helenus.engine.storage.index.format.PositionIterator;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/// The union of position iterators, which it closes. A partition replaces the rows within it.
public final class PositionUnion implements PositionIterator {
    private final List<PositionIterator> sources;

    /// The sources that are at a position which has not been returned.
    private final PriorityQueue<PositionIterator> heads =
            new PriorityQueue<>((a, b) -> compare(a, b.array(), b.offset(), b.length()));

    /// The sources that have to advance first.
    private final List<PositionIterator> consumed;

    private final ByteWriter current = new ByteWriter(64);

    public PositionUnion(List<PositionIterator> sources) {
        this.sources = sources;
        consumed = new ArrayList<>(sources);
    }

    @Override
    public boolean next() {
        while (true) {
            while (!consumed.isEmpty()) {
                PositionIterator source = consumed.removeLast();
                if (source.next()) {
                    heads.add(source);
                }
            }
            PositionIterator first = heads.poll();
            if (first == null) {
                return false;
            }
            consumed.add(first);
            if (current.length() == 0 || !isCovered(first)) {
                current.clear().writeBytes(first.array(), first.offset(), first.length());
                return true;
            }
        }
    }

    private boolean isCovered(PositionIterator source) {
        return compare(source, array(), 0, length()) <= 0
                || isPartition()
                        && RowKeys.samePartition(source.array(), source.offset(), array(), 0);
    }

    private static int compare(PositionIterator source, byte[] key, int offset, int length) {
        return RowKeys.compare(
                source.array(), source.offset(), source.length(), key, offset, length);
    }

    @Override
    public void skipTo(byte[] key, int offset, int length) {
        while (!heads.isEmpty() && compare(heads.element(), key, offset, length) < 0) {
            consumed.add(heads.remove());
        }
        consumed.forEach(source -> source.skipTo(key, offset, length));
    }

    @Override
    public byte[] array() {
        return current.array();
    }

    @Override
    public int offset() {
        return 0;
    }

    @Override
    public int length() {
        return current.length();
    }

    @Override
    public void close() {
        sources.forEach(PositionIterator::close);
    }
}
