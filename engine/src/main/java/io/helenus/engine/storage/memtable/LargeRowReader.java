package io.helenus.engine.storage.memtable;

import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.CellView;
import io.helenus.sstable.model.RowReconciler;
import io.helenus.sstable.model.RowView;
import io.helenus.sstable.model.RowWriter;

/// Copies a version of a large row, merged with its base if it is an overlay ([EntryUpdate]). Reusable; not thread-safe.
final class LargeRowReader {
    /// Chooses the values that a read replaces by empty ones. Their cells stay, because they keep the row alive.
    @FunctionalInterface
    interface Omissions {
        Omissions NONE = _ -> false;

        boolean omits(CellView cell);
    }

    private final RowReconciler reconciler = new RowReconciler();
    private final RowView row = new RowView();
    private final RowWriter writer = new RowWriter();
    private final ByteWriter trimmedBase = new ByteWriter(0);

    /// Replaces the content of `out`.
    void read(StripeMemory memory, int version, Omissions omissions, ByteWriter out) {
        byte[] array = memory.chunk(version);
        int offset = memory.valueOffset(version);
        int length = memory.valueLength(version);
        int base = memory.base(version);
        out.clear();
        if (base == 0) {
            if (!trim(memory, version, omissions, out)) {
                out.writeBytes(array, offset, length);
            }
        } else if (trim(memory, base, omissions, trimmedBase.clear())) {
            reconciler.merge(
                    trimmedBase.array(), 0, trimmedBase.length(), array, offset, length, out);
        } else {
            int baseOffset = memory.valueOffset(base);
            int baseLength = memory.valueLength(base);
            out.ensure(baseLength + length + EntryUpdate.LARGE_BYTES); // or it would double
            reconciler.merge(
                    memory.chunk(base), baseOffset, baseLength, array, offset, length, out);
        }
    }

    /// @return false if there is nothing to omit; nothing is written then
    private boolean trim(StripeMemory memory, int version, Omissions omissions, ByteWriter out) {
        byte[] array = memory.chunk(version);
        CellView cell = row.cell();
        row.wrap(array, memory.valueOffset(version), memory.valueLength(version));
        boolean hasOmissions = false;
        while (!hasOmissions && row.nextCell()) {
            hasOmissions = omissions.omits(cell);
        }
        if (!hasOmissions) {
            return false;
        }
        row.wrap(array, memory.valueOffset(version), memory.valueLength(version));
        writer.beginAs(out, array, row, true, true);
        while (row.nextCell()) {
            if (omissions.omits(cell)) {
                writer.copyWithoutValue(cell);
            } else {
                writer.copy(array, cell);
            }
        }
        writer.end();
        return true;
    }
}
