package io.helenus.engine.query.selector;

import io.helenus.cql.ast.Term;
import org.jspecify.annotations.Nullable;

/// Binds functions that exist only for a certain source of rows, such as `operation()` of a change feed.
@FunctionalInterface
public interface RowFunctions {
    RowFunctions NONE = _ -> null;

    /// Null if the call is of an ordinary function.
    @Nullable Selector bind(Term.FunctionCall call);
}
