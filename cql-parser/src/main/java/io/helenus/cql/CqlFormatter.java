package io.helenus.cql;

import io.helenus.cql.ast.Term;
import io.helenus.cql.ast.TypeName;

/// Formats terms and types as CQL that parses to an equal tree.
public final class CqlFormatter {
    private CqlFormatter() {}

    public static String format(Term term) {
        return new TermFormatter().term(term).text();
    }

    public static String format(TypeName type) {
        return new TermFormatter().type(type).text();
    }
}
