package io.helenus.commitlog;

import java.util.Comparator;

/// A table's 16-byte id as an object, for use where a pair of `long`s is impractical.
public record TableId(long high, long low) {
    static final Comparator<TableId> ORDER =
            Comparator.comparingLong(TableId::high).thenComparingLong(TableId::low);

    @Override
    public String toString() {
        return "%016x%016x".formatted(high, low);
    }
}
