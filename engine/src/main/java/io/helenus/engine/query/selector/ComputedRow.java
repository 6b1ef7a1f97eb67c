package io.helenus.engine.query.selector;

import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.sstable.model.ByteWriter;
import org.jspecify.annotations.Nullable;

/// A row that was computed, not stored: it has values and no cells.
public abstract class ComputedRow implements RowValues {
    private final Evaluation evaluation;
    private final CellTimes noTimes = new CellTimes();

    public ComputedRow(Evaluation evaluation) {
        this.evaluation = evaluation;
    }

    /// @param index of the fetched column
    public abstract byte @Nullable [] value(int index);

    /// Writes a value as the protocol's `[bytes]`.
    static void write(byte @Nullable [] value, ByteWriter out) {
        if (value == null) {
            out.writeInt(-1);
        } else {
            out.writeInt(value.length).writeBytes(value);
        }
    }

    @Override
    public final void get(int index, Slice out) {
        out.set(value(index));
    }

    @Override
    public final void write(int index, ByteWriter out) {
        write(value(index), out);
    }

    @Override
    public final CellTimes cellTimes(int index) {
        return noTimes.clear(true);
    }

    @Override
    public final Evaluation evaluation() {
        return evaluation;
    }
}
