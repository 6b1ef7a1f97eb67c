package io.helenus.cql.ast;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `BEGIN TRANSACTION [USING …] LET …; SELECT …; IF … THEN writes END IF COMMIT TRANSACTION`; every part is optional.
///
/// The terms of its conditions, writes and [References] may contain **references** to the rows of its `LET`s. A
/// reference `a.x` is a [Term.Field] of the [Term.Column] `a`; further fields and elements may follow.
///
/// @param requestToken of `USING REQUEST TOKEN`: a STRING literal or a marker
/// @param timeout of `USING TIMEOUT`: a DURATION literal or a marker
/// @param conditions empty without `IF`
public record Transaction(
        @Nullable Term requestToken,
        @Nullable Term timeout,
        List<Let> lets,
        @Nullable Returning returning,
        List<Predicate> conditions,
        List<Modification> writes)
        implements CqlStatement {
    public Transaction {
        lets = List.copyOf(lets);
        conditions = List.copyOf(conditions);
        writes = List.copyOf(writes);
    }

    /// The queries of its `LET`s, followed by its own if that has a `FROM`.
    public List<Select> selects() {
        List<Select> selects = new ArrayList<>(lets.stream().map(Let::select).toList());
        if (returning instanceof Rows(Select select)) {
            selects.add(select);
        }
        return selects;
    }

    /// `LET name = (select)`
    public record Let(Identifier name, Select select) {}

    /// What the transaction returns.
    public sealed interface Returning {}

    /// `SELECT … FROM …`
    public record Rows(Select select) implements Returning {}

    /// `SELECT a.x, b.y`, without `FROM`. The name of a row alone is a [Term.Column].
    public record References(List<Select.Selector> selectors) implements Returning {
        public References {
            selectors = List.copyOf(selectors);
        }
    }

    /// One condition of the `IF`; all must hold. The name of a row alone is a [Term.Column].
    public sealed interface Predicate {}

    /// `left operator right`, with one of the six symbols.
    public record Compare(Term left, ComparisonOperator operator, Term right)
            implements Predicate {}

    /// `term IS [NOT] NULL`
    public record IsNull(Term term, boolean negated) implements Predicate {}
}
