package io.helenus.engine.replication.read;

import io.helenus.engine.replication.replica.protocol.ReadResponse;
import io.helenus.engine.storage.read.DeadViewRows;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.ForwardingCursor;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowPurger;
import io.helenus.sstable.model.RowReader;
import io.helenus.sstable.model.RowReconciler.Remains;
import io.helenus.sstable.model.RowView;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Omits the values of the view rows that are dead in one replica's response, in either direction. Merged with the newer match marker of
/// another replica, they would be live again, although the base table may have deleted them. One thread.
final class DeadRowFilter extends ForwardingCursor {
    private final Set<ByteBuffer> deadRows; // by key; never iterated
    private final DeadViewRows rules;
    private final RowPurger purger = new RowPurger();
    private final ElementView element = new ElementView();
    private @Nullable ByteWriter trimmed; // the current entry, if it is not the source's

    private DeadRowFilter(RowCursor source, Set<ByteBuffer> deadRows, int deciding) {
        delegate = source;
        this.deadRows = deadRows;
        rules = new DeadViewRows(deciding);
    }

    /// @param deciding the view's match marker; [RowReader#ALL] for any other table
    static RowCursor open(ReadResponse response, int section, boolean reversed, int deciding) {
        Set<ByteBuffer> dead =
                deciding == RowReader.ALL
                        ? Set.of()
                        : deadRows(response.open(section, reversed), deciding);
        RowCursor all = response.open(section, reversed);
        return dead.isEmpty() ? all : new DeadRowFilter(all, dead, deciding);
    }

    /// A separate pass, because a reversed response has the elements before their row.
    private static Set<ByteBuffer> deadRows(RowCursor response, int deciding) {
        Set<ByteBuffer> dead = new HashSet<>();
        RowView row = new RowView();
        for (Kind kind = response.next(); kind != Kind.END; kind = response.next()) {
            if (kind != Kind.ROW) {
                continue;
            }
            row.wrap(response.valueArray(), response.valueOffset(), response.valueLength());
            while (row.nextCell()) {
                if (row.cell().columnId() == deciding && row.cell().isTombstone()) {
                    int at = response.keyOffset();
                    dead.add(
                            ByteBuffer.wrap(
                                    Arrays.copyOfRange(
                                            response.keyArray(), at, at + response.keyLength())));
                }
            }
        }
        return dead;
    }

    @Override
    public Kind next() {
        trimmed = null;
        Kind kind = source().next();
        while (kind == Kind.ELEMENT && isValueOfDeadRow()) {
            kind = source().next();
        }
        if (kind == Kind.ROW && isDead(keyLength())) {
            ByteWriter rest = new ByteWriter(32); // a point read keeps the array
            Remains remains =
                    purger.purge(
                            kind,
                            keyArray(),
                            keyOffset(),
                            keyLength(),
                            valueArray(),
                            valueOffset(),
                            valueLength(),
                            rules,
                            rest);
            assert remains != Remains.NONE : "The marker's tombstone stays";
            trimmed = remains == Remains.SOME ? rest : null;
        }
        return kind;
    }

    private boolean isValueOfDeadRow() {
        element.wrap(valueArray(), valueOffset(), valueLength());
        return !element.cell().isTombstone() && isDead(keyLength() - element.suffixLength());
    }

    private boolean isDead(int rowKeyLength) {
        return deadRows.contains(ByteBuffer.wrap(keyArray(), keyOffset(), rowKeyLength));
    }

    @Override
    public byte[] valueArray() {
        return trimmed == null ? super.valueArray() : trimmed.array();
    }

    @Override
    public int valueOffset() {
        return trimmed == null ? super.valueOffset() : 0;
    }

    @Override
    public int valueLength() {
        return trimmed == null ? super.valueLength() : trimmed.length();
    }
}
