package io.helenus.engine.query.selector;

import io.helenus.engine.query.function.Computation;
import io.helenus.engine.query.term.FunctionTerm;
import io.helenus.engine.query.term.ValueTerm;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.util.budget.Charge;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// One item of a select list, computed for each row. Immutable.
public abstract class Selector {
    /// The budget for rows covers so many selectors.
    private static final int FREE_ITEMS = 32;

    private static final int ITEM_WORK = 30;

    private final CqlType type;

    Selector(CqlType type) {
        this.type = type;
    }

    public final CqlType type() {
        return type;
    }

    /// Puts the value for the current row into `out`; good until the next row.
    public abstract void evaluate(RowValues row, Slice out);

    /// Refuses a request's values that it cannot be computed with, whether there are rows or not. The parts that it has
    /// are asked for themselves.
    public void checkValues(Evaluation evaluation, Slice scratch) {}

    /// Whether an aggregate is a part of it: then it has a value only for all rows together.
    boolean isAggregated() {
        return false;
    }

    /// When the cells were written that its value is made of; good until the next call. Only columns and their parts
    /// have such.
    CellTimes cellTimes(RowValues row) {
        throw new IllegalStateException("What is computed has no cells");
    }

    /// Adds the columns that it is computed from and that are not there yet, in the order of its text.
    void addColumns(List<ColumnSchema> columns) {}

    /// Whether it may have another value in another row.
    public final boolean dependsOnRow() {
        List<ColumnSchema> columns = new ArrayList<>();
        addColumns(columns);
        return !columns.isEmpty();
    }

    /// The item as a group of rows has it: aggregates are of all its rows, columns of the first.
    ///
    /// @param aggregates of the statement, to which those are added that it takes
    public Selector ofGroup(List<Aggregate> aggregates) {
        aggregates.add(new Aggregate.First(this));
        return new Aggregated(type, aggregates.size() - 1);
    }

    /// A value that the source of the rows supplies; see [RowFunctions].
    public static Selector ofRow(CqlType type, BiConsumer<RowValues, Slice> value) {
        return new Selector(type) {
            @Override
            public void evaluate(RowValues row, Slice out) {
                value.accept(row, out);
            }
        };
    }

    /// Writes the values of one row of a result.
    public static void writeAll(
            List<Selector> items, RowValues row, Slice scratch, ByteWriter out) {
        if (items.size() > FREE_ITEMS) {
            Charge.work((long) items.size() * ITEM_WORK);
        }
        for (int i = 0; i < items.size(); i++) {
            items.get(i).write(row, scratch, out);
        }
    }

    /// Writes the value as the protocol's `[bytes]`.
    void write(RowValues row, Slice scratch, ByteWriter out) {
        evaluate(row, scratch);
        int length = scratch.hasBytes() ? scratch.length() : -1;
        out.writeInt(length);
        if (length > 0) {
            out.writeBytes(scratch.array(), scratch.offset(), length);
        }
    }

    public static final class Column extends Selector {
        private final int index;
        private final ColumnSchema column;

        public Column(int index, ColumnSchema column) {
            super(column.type());
            this.index = index;
            this.column = column;
        }

        ColumnSchema schema() {
            return column;
        }

        /// Among the fetched columns.
        public int index() {
            return index;
        }

        @Override
        void addColumns(List<ColumnSchema> columns) {
            if (!columns.contains(column)) {
                columns.add(column);
            }
        }

        @Override
        public void evaluate(RowValues row, Slice out) {
            row.get(index, out);
        }

        @Override
        void write(RowValues row, Slice scratch, ByteWriter out) {
            row.write(index, out);
        }

        @Override
        CellTimes cellTimes(RowValues row) {
            return row.cellTimes(index);
        }
    }

    /// A literal or bind marker.
    static final class Value extends Selector {
        private final ValueTerm term;
        private final @Nullable String function;

        Value(ValueTerm term, CqlType type) {
            this(term, type, null);
        }

        private Value(ValueTerm term, CqlType type, @Nullable String function) {
            super(type);
            this.term = term;
            this.function = function;
        }

        /// The same as an argument, which has to be set.
        Value toFunction(String name) {
            return new Value(term, type(), name);
        }

        boolean isConstant() {
            return term instanceof ValueTerm.Constant;
        }

        @Override
        public void evaluate(RowValues row, Slice out) {
            term.evaluate(row.evaluation(), out);
        }

        @Override
        public void checkValues(Evaluation evaluation, Slice scratch) {
            term.evaluate(evaluation, scratch);
            if (function != null && scratch.isUnset()) {
                throw FunctionTerm.unsetArgument(function);
            }
        }

        @Override
        public Selector ofGroup(List<Aggregate> aggregates) {
            return this;
        }
    }

    public static final class Call extends Selector {
        private final Computation function;
        private final List<Selector> arguments;

        public Call(CqlType type, Computation function, List<Selector> arguments) {
            super(type.freeze()); // what is computed has no cells
            this.function = function;
            this.arguments = List.copyOf(arguments);
        }

        public Computation function() {
            return function;
        }

        public List<Selector> arguments() {
            return arguments;
        }

        @Override
        public void addColumns(List<ColumnSchema> columns) {
            arguments.forEach(argument -> argument.addColumns(columns));
        }

        @Override
        public void evaluate(RowValues row, Slice out) {
            Slice[] values = new Slice[arguments.size()];
            Evaluation evaluation = row.evaluation();
            long held = 0;
            for (int i = 0; i < values.length; i++) {
                values[i] = new Slice();
                arguments.get(i).evaluate(row, values[i]);
                held += evaluation.hold(values[i]);
            }
            function.execute(evaluation, values, out);
            evaluation.release(held);
        }

        @Override
        boolean isAggregated() {
            return arguments.stream().anyMatch(Selector::isAggregated);
        }

        @Override
        public Selector ofGroup(List<Aggregate> aggregates) {
            List<Selector> ofGroup = new ArrayList<>();
            for (Selector argument : arguments) {
                ofGroup.add(argument.ofGroup(aggregates));
            }
            return new Call(type(), function, ofGroup);
        }
    }

    /// The result of an aggregate, by its number in the statement.
    static final class Aggregated extends Selector {
        private final int index;

        Aggregated(CqlType type, int index) {
            super(type);
            this.index = index;
        }

        @Override
        public void evaluate(RowValues row, Slice out) {
            row.aggregate(index, out);
        }

        @Override
        boolean isAggregated() {
            return true;
        }

        @Override
        public Selector ofGroup(List<Aggregate> aggregates) {
            return this;
        }
    }
}
