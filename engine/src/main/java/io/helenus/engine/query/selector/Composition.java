package io.helenus.engine.query.selector;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.function.ScalarFunction;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.query.value.Values;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.MapType;
import io.helenus.engine.types.SetType;
import java.util.Collections;
import java.util.List;

/// Builds a collection, tuple, vector or user-defined type value from its elements.
record Composition(CqlType returnType, int parts) implements ScalarFunction {
    @Override
    public String name() {
        return "composition";
    }

    @Override
    public List<CqlType> argumentTypes() {
        return Collections.nCopies(parts, returnType);
    }

    @Override
    public boolean isPure() {
        return true;
    }

    @Override
    public void execute(Evaluation evaluation, Slice[] arguments, Slice out) {
        byte[][] values = new byte[arguments.length][];
        for (int i = 0; i < values.length; i++) {
            values[i] = arguments[i].copy();
            if (values[i] == null && isSorted()) {
                throw CqlException.invalid("null is not supported inside sets and maps");
            }
        }
        out.set(
                isSorted()
                        ? Values.pack(returnType, values)
                        : Values.packAsGiven(returnType, values));
    }

    private boolean isSorted() {
        return returnType instanceof SetType || returnType instanceof MapType;
    }

    /// The same bytes as another type.
    record Same(CqlType from, CqlType returnType) implements ScalarFunction {
        @Override
        public String name() {
            return "same";
        }

        @Override
        public List<CqlType> argumentTypes() {
            return List.of(from);
        }

        @Override
        public boolean isPure() {
            return true;
        }

        @Override
        public void execute(Evaluation evaluation, Slice[] arguments, Slice out) {
            out.set(arguments[0]);
        }
    }
}
