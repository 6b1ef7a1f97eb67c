package io.helenus.engine.query.selector;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.types.Names;
import io.helenus.engine.util.budget.Charge;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/// Checks that a selector beside an aggregate has the same value in all rows of a group. The result shows its value in the first
/// row, which would otherwise be an arbitrary one. The check looks at the rows, because a denormalized column is equal throughout
/// a group without the schema saying so.
public final class SingleValue extends Aggregate {
    private final Selector argument;
    private final ColumnSchema column;

    private SingleValue(Selector argument, ColumnSchema column) {
        super(argument.type());
        this.argument = argument;
        this.column = column;
    }

    /// Adds a check for each part of a select item that is outside its aggregates.
    ///
    /// @param isExempt whether a column needs no check
    public static void addChecks(
            Selector item, Predicate<ColumnSchema> isExempt, List<Aggregate> aggregates) {
        if (!item.isAggregated()) {
            List<ColumnSchema> columns = new ArrayList<>();
            item.addColumns(columns);
            columns.removeIf(isExempt);
            if (!columns.isEmpty()) {
                aggregates.add(new SingleValue(item, columns.getFirst()));
            }
        } else if (item instanceof Selector.Call call) {
            call.arguments().forEach(argument -> addChecks(argument, isExempt, aggregates));
        } else if (item instanceof PartOfValue part) {
            addChecks(part.of, isExempt, aggregates);
        }
    }

    /// The check is not made if all results are those of the group's first row.
    @Override
    public boolean needsOnlyFirstRow(RowOrder order) {
        return order.isWholeGroup();
    }

    @Override
    public State start() {
        return new Comparison();
    }

    private final class Comparison implements State {
        private final Slice value = new Slice();
        private final ByteWriter first = Charge.writer(16, "the state of aggregates");
        private boolean hasRow;
        private boolean isNull;
        private boolean differs;

        @Override
        public void add(RowValues row) {
            if (differs) {
                return;
            }
            argument.evaluate(row, value);
            if (hasRow) {
                differs = value.hasBytes() ? isNull || !equalsFirst() : !isNull;
                return;
            }
            hasRow = true;
            isNull = !value.hasBytes();
            if (!isNull) {
                first.writeBytes(value.array(), value.offset(), value.length());
            }
        }

        private boolean equalsFirst() {
            int from = value.offset();
            return Arrays.equals(
                    value.array(), from, from + value.length(), first.array(), 0, first.length());
        }

        @Override
        public boolean agreesWithFirstRow() {
            return true;
        }

        @Override
        public void requireSingleValue() {
            if (differs) {
                throw CqlException.invalid(
                        "Column %1$s is selected beside an aggregate, but differs between the aggregated rows. Aggregate it, as in min(%1$s), group by it, or select it in another query"
                                .formatted(Names.maybeQuote(column.name())));
            }
        }

        @Override
        public void result(Evaluation evaluation, Slice out) {
            throw new IllegalStateException("No selector refers to a check");
        }

        @Override
        public void reset() {
            hasRow = false;
            differs = false;
            first.clear();
        }
    }
}
