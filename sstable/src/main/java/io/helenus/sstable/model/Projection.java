package io.helenus.sstable.model;

import java.util.BitSet;

/// The columns whose content a read does not need, and how much of that its [ProjectingCursor]s have omitted. Belongs to
/// one read and one thread.
public final class Projection {
    /// Values up to this size, and this many live elements of a collection, are kept. Omitting them would save little, and
    /// read repair can use the entries of a read that has omitted nothing.
    public static final int VALUE_BYTES_KEPT = 256;

    public static final int ELEMENTS_KEPT = 16;

    final int valueBytesKept;
    private final BitSet unneeded;
    private long omittedBytes;

    /// @param unneeded column ids; not modified
    public Projection(BitSet unneeded) {
        this(unneeded, VALUE_BYTES_KEPT);
    }

    /// @param valueBytesKept at least the eight bytes of a counter
    public Projection(BitSet unneeded, int valueBytesKept) {
        this.valueBytesKept = valueBytesKept;
        this.unneeded = unneeded;
    }

    /// Returns the source with empty values in place of the large values of unneeded columns. Such cursors can be merged.
    public RowCursor omitValues(RowCursor source) {
        return new ProjectingCursor(source, this, false, 0);
    }

    /// As [#omitValues], and also without the elements of large unneeded collections that cannot decide whether their row
    /// exists.
    ///
    /// @param merged a forward merge of all sources, so that no deletion shadows an element that it emits
    public RowCursor omitValuesAndElements(RowCursor merged, long nowSeconds) {
        return new ProjectingCursor(merged, this, true, nowSeconds);
    }

    /// 0 if the cursors have shown everything unchanged. Otherwise their entries must never be stored. Elements that were
    /// skipped without being read are not counted.
    public long omittedBytes() {
        return omittedBytes;
    }

    boolean isUnneeded(int columnId) {
        return unneeded.get(columnId);
    }

    void countOmitted(int bytes) {
        omittedBytes += bytes;
    }

    /// Whether a source may replace the value of a row's cell by an empty one. If so, the value counts as omitted.
    public boolean omitValue(CellView cell) {
        boolean omits = cell.valueLength > VALUE_BYTES_KEPT && isUnneeded(cell.columnId);
        omittedBytes += omits ? cell.valueLength : 0;
        return omits;
    }
}
