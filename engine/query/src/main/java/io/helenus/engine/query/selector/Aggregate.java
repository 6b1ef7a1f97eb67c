package io.helenus.engine.query.selector;

import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.util.budget.Charge;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import org.jspecify.annotations.Nullable;

/// An aggregate function. Immutable; its state belongs to one execution.
public abstract class Aggregate {
    /// What has been gathered so far of a group of rows.
    public interface State {
        void add(RowValues row);

        /// Good until [#reset].
        void result(Evaluation evaluation, Slice out);

        /// Begins another group.
        void reset();

        /// Whether the result describes the group's first row, so that the other values of that row may stand beside it.
        default boolean agreesWithFirstRow() {
            return false;
        }

        /// Fails if this is the state of a [SingleValue] whose rows differ.
        default void requireSingleValue() {}
    }

    /// The order of the rows that a group has in one partition.
    ///
    /// @param column by which they are sorted; null if that is not known
    /// @param isWholeGroup whether the group has no rows in other partitions
    public record RowOrder(
            @Nullable ColumnSchema column, boolean isDescending, boolean isWholeGroup) {}

    private final CqlType type;

    Aggregate(CqlType type) {
        this.type = type;
    }

    CqlType type() {
        return type;
    }

    public abstract State start();

    /// Whether the result is the same without the later rows of each partition, provided that this holds for all aggregates of
    /// the statement.
    public boolean needsOnlyFirstRow(RowOrder order) {
        return false;
    }

    /// Whether it is `COUNT(*)`, whose state uses no value of a row.
    public final boolean countsRows() {
        return this instanceof Count count && count.argument == null;
    }

    /// Whether it is `MIN` or `MAX`.
    public final boolean isExtreme() {
        return this instanceof Extreme;
    }

    /// `COUNT(*)`, and `COUNT(x)`, which leaves out nulls.
    static final class Count extends Aggregate {
        private final @Nullable Selector argument;

        Count(@Nullable Selector argument) {
            super(NativeType.BIGINT);
            this.argument = argument;
        }

        @Override
        public State start() {
            return new State() {
                private final Slice value = new Slice();
                private long count;

                @Override
                public void add(RowValues row) {
                    if (argument != null) {
                        argument.evaluate(row, value);
                        if (!value.hasBytes()) {
                            return;
                        }
                    }
                    count++;
                }

                @Override
                public void result(Evaluation evaluation, Slice out) {
                    ByteWriter arena = evaluation.arena();
                    int at = arena.length();
                    arena.writeLong(count);
                    out.set(arena.array(), at, Long.BYTES);
                }

                @Override
                public void reset() {
                    count = 0;
                }
            };
        }
    }

    /// `MIN(x)` and `MAX(x)` in the type's order; null if there is no value.
    static final class Extreme extends Aggregate {
        private final Selector argument;
        private final boolean max;

        Extreme(Selector argument, boolean max) {
            super(argument.type());
            this.argument = argument;
            this.max = max;
        }

        @Override
        public boolean needsOnlyFirstRow(RowOrder order) {
            return max == order.isDescending()
                    && argument instanceof Selector.Column column
                    && column.schema().equals(order.column());
        }

        @Override
        public State start() {
            return new ExtremeState();
        }

        /// Compares values by what they would be in a row's key.
        private final class ExtremeState implements State {
            private final Slice value = new Slice();
            private final ByteWriter best = Charge.writer(16, "the state of aggregates");
            private ByteWriter bestKey = Charge.writer(16, "the state of aggregates");
            private ByteWriter key = Charge.writer(16, "the state of aggregates");
            private long rows;
            private long bestRow; // counted from 1; 0 without a value

            @Override
            public void add(RowValues row) {
                rows++;
                argument.evaluate(row, value);
                if (!value.hasBytes()) {
                    return;
                }
                key.clear();
                type().encodeKey(value.array(), value.offset(), value.length(), false, key);
                int order =
                        RowKeys.compare(
                                key.array(), 0, key.length(), bestKey.array(), 0, bestKey.length());
                if (bestKey.length() == 0 || (max ? order > 0 : order < 0)) {
                    best.clear().writeBytes(value.array(), value.offset(), value.length());
                    ByteWriter spare = bestKey;
                    bestKey = key;
                    key = spare;
                    bestRow = rows;
                }
            }

            @Override
            public void result(Evaluation evaluation, Slice out) {
                if (bestKey.length() == 0) {
                    out.setNull();
                } else {
                    out.set(best.array(), 0, best.length());
                }
            }

            @Override
            public void reset() {
                bestKey.clear();
                rows = 0;
                bestRow = 0;
            }

            @Override
            public boolean agreesWithFirstRow() {
                return bestRow <= 1;
            }
        }
    }

    /// What stands beside aggregates: its value in the first row.
    static final class First extends Aggregate {
        private final Selector argument;

        First(Selector argument) {
            super(argument.type());
            this.argument = argument;
        }

        @Override
        public boolean needsOnlyFirstRow(RowOrder order) {
            return true;
        }

        @Override
        public State start() {
            return new State() {
                private final Slice value = new Slice();
                private final ByteWriter first = Charge.writer(16, "the state of aggregates");
                private boolean seen;
                private boolean isNull = true;

                @Override
                public void add(RowValues row) {
                    if (seen) {
                        return;
                    }
                    seen = true;
                    argument.evaluate(row, value);
                    isNull = !value.hasBytes();
                    if (!isNull) {
                        first.writeBytes(value.array(), value.offset(), value.length());
                    }
                }

                @Override
                public void result(Evaluation evaluation, Slice out) {
                    if (isNull) {
                        out.setNull();
                    } else {
                        out.set(first.array(), 0, first.length());
                    }
                }

                @Override
                public void reset() {
                    seen = false;
                    isNull = true;
                    first.clear();
                }

                @Override
                public boolean agreesWithFirstRow() {
                    return true;
                }
            };
        }
    }
}
