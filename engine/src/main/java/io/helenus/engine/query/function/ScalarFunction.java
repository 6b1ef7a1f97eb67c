package io.helenus.engine.query.function;

import io.helenus.engine.cluster.auth.Resource;
import io.helenus.engine.query.value.Evaluation;
import io.helenus.engine.query.value.Slice;
import io.helenus.engine.types.CqlType;
import java.util.List;

/// A scalar function. Immutable and thread-safe.
public interface ScalarFunction {
    /// Without keyspace; lower case.
    String name();

    /// As messages show it, e.g. `system.now`.
    default String qualifiedName() {
        return "system." + name();
    }

    List<CqlType> argumentTypes();

    /// The type of a column that is taken as an argument though it has a cell per element.
    default CqlType typeWithCells(int argument) {
        return argumentTypes().get(argument);
    }

    CqlType returnType();

    /// What a client needs EXECUTE on to call it; nothing for a built-in function.
    default List<Resource> resources() {
        return List.of();
    }

    /// Whether equal arguments always give equal results.
    boolean isPure();

    /// Computes the result into `out`, which may be one of the arguments.
    void execute(Evaluation evaluation, Slice[] arguments, Slice out);

    /// `name(type, type)`: how error messages list it.
    default String signature() {
        StringBuilder text = new StringBuilder(qualifiedName()).append(" : (");
        for (int i = 0; i < argumentTypes().size(); i++) {
            text.append(i == 0 ? "" : ", ").append(argumentTypes().get(i).cqlName());
        }
        return text.append(") -> ").append(returnType().cqlName()).toString();
    }
}
