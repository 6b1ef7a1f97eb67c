package io.helenus.engine.query.function;

import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.types.CqlType;
import java.util.List;

/// A function that returns null for null arguments.
record SimpleFunction(
        String name,
        List<CqlType> argumentTypes,
        CqlType returnType,
        boolean isPure,
        Computation body)
        implements ScalarFunction {

    SimpleFunction {
        argumentTypes = List.copyOf(argumentTypes);
    }

    @Override
    public void execute(Evaluation evaluation, Slice[] arguments, Slice out) {
        for (int i = 0; i < arguments.length; i++) {
            if (isNull(arguments[i], argumentTypes.get(i))) {
                out.setNull();
                return;
            }
        }
        body.execute(evaluation, arguments, out);
    }

    /// Values without bytes are nulls, too, where they have no meaning.
    static boolean isNull(Slice value, CqlType type) {
        return !value.hasBytes() || value.length() == 0 && type.isEmptyMeaningless();
    }
}
