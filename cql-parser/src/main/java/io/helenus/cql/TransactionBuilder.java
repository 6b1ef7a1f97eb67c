package io.helenus.cql;

import io.helenus.cql.ast.Identifier;
import io.helenus.cql.ast.Modification;
import io.helenus.cql.ast.Select;
import io.helenus.cql.ast.Term;
import io.helenus.cql.ast.Transaction;
import io.helenus.cql.grammar.CqlGrammar;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds the tree of a transaction from its parse context.
final class TransactionBuilder {
    private final TermBuilder terms;
    private final DataBuilder data;

    TransactionBuilder(TermBuilder terms, DataBuilder data) {
        this.terms = terms;
        this.data = data;
    }

    Transaction build(CqlGrammar.TransactionContext context) {
        @Nullable Term requestToken = null;
        @Nullable Term timeout = null;
        for (CqlGrammar.TransactionOptionContext option : context.transactionOption()) {
            boolean isTimeout = option.timeout() != null;
            if ((isTimeout ? timeout : requestToken) != null) {
                throw DataBuilder.repeatedInUsing(option);
            }
            if (isTimeout) {
                timeout = data.timeout(option.timeout());
            } else {
                requestToken = terms.stringValue(option.stringValue());
            }
        }
        terms.allowReferences();
        List<Transaction.Let> lets = new ArrayList<>();
        for (CqlGrammar.LetContext let : context.let()) {
            Identifier name = terms.identifier(let.identifier());
            lets.add(new Transaction.Let(name, data.select(let.select())));
        }
        Transaction.Returning returning =
                context.returning() == null ? null : returning(context.returning());
        List<Transaction.Predicate> conditions = Syntax.each(context.predicate(), this::predicate);
        List<Modification> writes = Syntax.each(context.modification(), data::modification);
        return new Transaction(requestToken, timeout, lets, returning, conditions, writes);
    }

    private Transaction.Returning returning(CqlGrammar.ReturningContext context) {
        CqlGrammar.ProjectionContext projection = context.projection();
        if (context.fromClause() != null) {
            return new Transaction.Rows(data.select(projection, context.fromClause()));
        }
        if (projection.SELECT_JSON() != null
                || projection.SELECT_DISTINCT() != null
                || projection.selection().STAR() != null) {
            throw Syntax.error(
                    projection.getStart(), "a SELECT with *, JSON or DISTINCT needs a FROM clause");
        }
        List<Select.Selector> selectors = new ArrayList<>();
        for (CqlGrammar.SelectorContext selector : projection.selection().selector()) {
            Term term = rowOrValue(selector.term());
            selectors.add(new Select.Selector(term, terms.optionalName(selector.identifier())));
        }
        return new Transaction.References(selectors);
    }

    private Transaction.Predicate predicate(CqlGrammar.PredicateContext context) {
        Term left = rowOrValue(context.left);
        return context.IS() == null
                ? new Transaction.Compare(
                        left,
                        DataBuilder.comparator(context.comparator()),
                        rowOrValue(context.right))
                : new Transaction.IsNull(left, context.NOT() != null);
    }

    private Term rowOrValue(CqlGrammar.TermContext context) {
        @Nullable Identifier row = terms.bareName(context);
        return row == null ? terms.value(context) : new Term.Column(row);
    }
}
