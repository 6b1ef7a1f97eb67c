package io.helenus.shell.count;

import com.datastax.oss.driver.api.core.type.DataTypes;
import io.helenus.cql.CqlFormatter;
import io.helenus.cql.CqlParser;
import io.helenus.cql.CqlSyntaxException;
import io.helenus.cql.ast.ComparisonOperator;
import io.helenus.cql.ast.Identifier;
import io.helenus.cql.ast.Relation;
import io.helenus.cql.ast.Select;
import io.helenus.cql.ast.Term;
import io.helenus.shell.client.ClientHolder;
import io.helenus.shell.client.CqlClient.Column;
import io.helenus.shell.client.TableKey;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A `SELECT count(*)` whose result is the sum of its results over token ranges.
///
/// @param column of the result
/// @param partitionKey in the order of the key
public record CountQuery(Select select, Column column, List<Identifier> partitionKey) {
    private static final Pattern CANDIDATE = Pattern.compile("(?i)\\s*SELECT\\s+count\\s*\\(");
    private static final Set<String> ROW_COUNTS = Set.of("count(*)", "count(1)");

    /// Whether [#of] is worth calling. This test spares other statements the parser.
    public static boolean isCandidate(String cql) {
        return CANDIDATE.matcher(cql).lookingAt();
    }

    /// Returns null if the statement is not such a count, or its table is virtual or unknown.
    public static @Nullable CountQuery of(String cql, ClientHolder holder)
            throws InterruptedException {
        Select select = parse(cql);
        if (select == null
                || !isAdditive(select)
                || !(select.selection() instanceof Select.Selectors(var selectors))
                || selectors.size() != 1) {
            return null;
        }
        String term = CqlFormatter.format(selectors.getFirst().term());
        Identifier qualifier = select.table().keyspace();
        String keyspace = qualifier == null ? holder.client().keyspace() : qualifier.text();
        if (keyspace == null || !ROW_COUNTS.contains(term.toLowerCase(Locale.ROOT))) {
            return null;
        }
        String table = select.table().name().text();
        List<TableKey> keys = TableKey.read(holder, keyspace, table);
        if (keys.isEmpty()) {
            return null;
        }
        Identifier alias = selectors.getFirst().alias();
        String name = alias == null ? "count" : alias.text();
        return new CountQuery(
                select,
                new Column(keyspace, table, name, DataTypes.BIGINT),
                keys.getFirst().partitionKey().stream().map(Identifier::of).toList());
    }

    private static @Nullable Select parse(String cql) {
        try {
            return CqlParser.parse(cql) instanceof Select parsed ? parsed : null;
        } catch (CqlSyntaxException _) {
            return null; // the server reports it
        }
    }

    /// `USING TIMEOUT` is excluded because the user has asked for that deadline.
    private static boolean isAdditive(Select select) {
        return select.groupBy().isEmpty()
                && select.orderBy().isEmpty()
                && select.perPartitionLimit() == null
                && select.timeout() == null
                && select.changes() == null;
    }

    /// Whether the statement already selects partitions, by token or by the whole key. Other conditions on the key scan.
    boolean restrictsPartitions() {
        return select.where().stream().anyMatch(Relation.CompareToken.class::isInstance)
                || partitionKey.stream()
                        .allMatch(key ->
                                select.where().stream().anyMatch(each -> isEquality(each, key)));
    }

    private static boolean isEquality(Relation relation, Identifier key) {
        return switch (relation) {
            case Relation.Compare compare ->
                    compare.operator() == ComparisonOperator.EQ && key.equals(compare.column());
            case Relation.In in -> !in.negated() && key.equals(in.column());
            default -> false;
        };
    }

    /// The restrictions for the tokens in `(after, last]`.
    List<Relation> bounds(long after, long last) {
        return List.of(bound(ComparisonOperator.GT, after), bound(ComparisonOperator.LE, last));
    }

    private Relation bound(ComparisonOperator operator, long token) {
        Term value = Term.Literal.of(Term.Kind.INTEGER, Long.toString(token));
        return new Relation.CompareToken(partitionKey, operator, value);
    }

    String aggregate(List<Relation> bounds) {
        return rewrite(new Term.CountRows(), bounds);
    }

    /// A query that returns one short row for each counted row.
    String rows(List<Relation> bounds) {
        return rewrite(new Term.Column(partitionKey.getFirst()), bounds);
    }

    /// Drops `LIMIT`, which applies to the single result row and not to the counted rows.
    private String rewrite(Term selected, List<Relation> bounds) {
        return CqlFormatter.format(
                new Select(
                        false,
                        false,
                        new Select.Selectors(List.of(new Select.Selector(selected, null))),
                        select.table(),
                        Stream.concat(bounds.stream(), select.where().stream()).toList(),
                        List.of(),
                        List.of(),
                        null,
                        null,
                        select.allowFiltering(),
                        select.hints(),
                        null,
                        null));
    }
}
