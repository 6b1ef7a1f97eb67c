package io.helenus.engine.query.select;

import io.helenus.cql.ast.Identifier;
import io.helenus.cql.ast.QualifiedName;
import io.helenus.cql.ast.Relation;
import io.helenus.cql.ast.Select;
import io.helenus.cql.ast.Term;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.plan.ExtendedWhere;
import io.helenus.engine.query.plan.ExtendedWhereAnalyzer;
import io.helenus.engine.query.plan.Relations;
import io.helenus.engine.query.plan.RowFilter;
import io.helenus.engine.query.plan.WhereAnalyzer;
import io.helenus.engine.query.plan.WhereClause;
import io.helenus.engine.query.result.ResultMetadata;
import io.helenus.engine.query.selector.Aggregate;
import io.helenus.engine.query.selector.FetchedColumns;
import io.helenus.engine.query.selector.JsonObject;
import io.helenus.engine.query.selector.Masks;
import io.helenus.engine.query.selector.RowFunctions;
import io.helenus.engine.query.selector.SelectedElements;
import io.helenus.engine.query.selector.Selector;
import io.helenus.engine.query.selector.SelectorBinder;
import io.helenus.engine.query.selector.SingleValue;
import io.helenus.engine.query.term.ColumnSpec;
import io.helenus.engine.query.term.TermBinder;
import io.helenus.engine.query.term.ValueTerm;
import io.helenus.engine.schema.ColumnKind;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.view.HiddenCells;
import io.helenus.engine.storage.index.format.ColumnIndex;
import io.helenus.engine.types.NativeType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Binds SELECT to its table, with Apache Cassandra's rules and error texts.
public final class SelectAnalyzer {
    private final TableSchema table;
    private final TermBinder binder;
    private final FetchedColumns fetched;
    private final Masks masks;
    private final RowFunctions rowFunctions;
    private boolean isOnlyExplained;
    private boolean isPartitionRead;

    /// @param hidden what the table's rows have beside its columns
    /// @param rowFunctions further functions that the rows have
    public SelectAnalyzer(
            TableSchema table,
            HiddenCells hidden,
            TermBinder binder,
            Masks masks,
            RowFunctions rowFunctions) {
        this.rowFunctions = rowFunctions;
        this.masks = masks;
        this.table = table;
        this.binder = binder;
        this.fetched = new FetchedColumns(table, hidden);
    }

    /// For a plan that is never executed: it may need filtering without ALLOW FILTERING.
    public SelectAnalyzer onlyExplained(boolean is) {
        isOnlyExplained = is;
        return this;
    }

    /// For a plan without the shortcut for one row, so that its command reads ranges of partitions.
    public SelectAnalyzer asPartitionRead() {
        isPartitionRead = true;
        return this;
    }

    /// @param text of the statement, for the fingerprint of its paging states
    public SelectPlan analyze(Select select, String text) {
        Select.ByNearest byNearest = AnnAnalyzer.of(select);
        List<Selector> selectors = new ArrayList<>();
        List<ColumnSpec> specs = new ArrayList<>();
        SelectorBinder selectorBinder =
                new SelectorBinder(table, binder, fetched, masks, rowFunctions);
        selection(select, selectorBinder, selectors, specs);
        boolean aggregates = !selectorBinder.aggregates().isEmpty();
        select.orderBy().forEach(ordering -> column(ordering.column()));
        HintedIndexes hints = new HintedIndexes(table, select.hints());
        List<ColumnIndex> indexes = hints.candidates();
        boolean mayFilter = select.allowFiltering() || isOnlyExplained;
        WhereClause where = where(select.where(), indexes, mayFilter || byNearest != null);
        if (where.clusteringRestricted() && selectsOnlyStatics()) {
            throw CqlException.invalid(
                    "Cannot restrict clustering columns when selecting only static columns");
        }
        if (select.distinct()) {
            checkDistinct(select, where);
        }
        Grouping grouping = aggregates ? Grouping.ALL : null;
        if (!select.groupBy().isEmpty()) {
            grouping =
                    new GroupByAnalyzer(table, where, selectorBinder)
                            .analyze(select.groupBy(), select.distinct());
        }
        if (grouping != null && grouping.isAll() && select.perPartitionLimit() != null) {
            throw CqlException.invalid(
                    "PER PARTITION LIMIT is not allowed with aggregate queries.");
        }
        List<Aggregate> aggregateFunctions = new ArrayList<>(selectorBinder.aggregates());
        if (grouping != null) {
            if (aggregates) {
                addSingleValueChecks(selectors, where, grouping, aggregateFunctions);
            }
            selectors.replaceAll(selector -> selector.ofGroup(aggregateFunctions));
        }
        AnnOrdering nearest =
                byNearest == null
                        ? null
                        : new AnnAnalyzer(table, indexes)
                                .analyze(
                                        select,
                                        byNearest,
                                        binder,
                                        fetched,
                                        where,
                                        grouping != null);
        hints.requireIncludedUsed(where, nearest);
        List<Select.Ordering> orderings = orderings(select);
        ColumnOrdering ordering =
                nearest == null ? ordering(select, orderings, where, grouping != null) : null;
        boolean followsClustering = nearest == null && ordering == null && !orderings.isEmpty();
        if (SelectPlan.needsFiltering(where, ordering != null) && !mayFilter) {
            throw CqlException.invalid(WhereAnalyzer.NEEDS_FILTERING);
        }
        List<Integer> filterColumns = filterColumns(where);
        List<Selector> operands = operands(where.extended());
        int sortedColumns = 0;
        if (followsClustering && !where.partitions().isAtMostOneKey()) {
            sortedColumns = column(orderings.getLast().column()).position() + 1;
        }
        if (selectorBinder.selectsContext()) {
            checkContext(select, grouping != null, sortedColumns > 0 || ordering != null);
        }
        boolean isPlain = nearest == null && ordering == null && where.extended() == null;
        boolean returnsRowsAsStored =
                isPlain && grouping == null && !select.distinct() && !table.keepsSiblings();
        boolean copiesRows = returnsRowsAsStored && where.filters().isEmpty() && sortedColumns == 0;
        boolean reversed = followsClustering && isReversed(orderings.getFirst());
        return new SelectPlan(
                table,
                where,
                fetched,
                fetched.storedIds(),
                new SelectedElements(fetched),
                new SizeHistory(),
                selectors,
                copiesRows ? CopyPlan.of(selectors, fetched) : null,
                selectorBinder.ofRequest(),
                new ResultMetadata(specs),
                filterColumns,
                operands,
                limit(select.limit(), "[limit]"),
                limit(select.perPartitionLimit(), "[per_partition_limit]"),
                select.distinct(),
                select.allowFiltering(),
                reversed,
                sortedColumns,
                ordering,
                nearest,
                grouping == null
                        ? null
                        : grouping.computing(aggregateFunctions, table, where, reversed),
                aggregateFunctions,
                returnsRowsAsStored && !isPartitionRead && readsOneEntry(where),
                select.changes() == null && masksKey(),
                fingerprint(table, text, select.changes() != null));
    }

    /// With GROUP BY, a key column labels its group with the value of the first row. Beside `min` or `max`, it would be taken for
    /// the key of the row that has that value, unless the rows are grouped by it.
    private void addSingleValueChecks(
            List<Selector> selectors,
            WhereClause where,
            Grouping grouping,
            List<Aggregate> aggregates) {
        boolean isOnePartition = !grouping.isAll() || where.partitions().isAtMostOneKey();
        boolean keysAreLabels =
                !grouping.isAll() && aggregates.stream().noneMatch(Aggregate::isExtreme);
        int grouped = grouping.clusteringColumns() + (grouping.function() == null ? 0 : 1);
        Predicate<ColumnSchema> isExempt =
                column ->
                        switch (column.kind()) {
                            case PARTITION_KEY, STATIC -> isOnePartition;
                            case CLUSTERING ->
                                    keysAreLabels
                                            || column.position() < grouped
                                            || where.constants().contains(column);
                            case REGULAR -> false;
                        };
        selectors.forEach(selector -> SingleValue.addChecks(selector, isExempt, aggregates));
    }

    private List<Integer> filterColumns(WhereClause where) {
        List<Integer> columns = new ArrayList<>();
        for (RowFilter filter : where.filters()) {
            columns.add(fetched.addElement(filter.column(), filter.testedKey()));
        }
        return columns;
    }

    private boolean masksKey() {
        for (ColumnSchema column : table.columns()) {
            if (column.isPrimaryKey() && masks.appliesTo(column)) {
                return true;
            }
        }
        return false;
    }

    private WhereClause where(
            List<Relation> relations, List<ColumnIndex> indexes, boolean mayFilter) {
        return Relations.areExtended(relations)
                ? new ExtendedWhereAnalyzer(table, binder, indexes).analyze(relations, mayFilter)
                : new WhereAnalyzer(table, binder, indexes).analyze(relations, mayFilter);
    }

    /// Like all filters they see unmasked values, for which the statement needs SELECT_MASKED.
    private List<Selector> operands(@Nullable ExtendedWhere where) {
        if (where == null) {
            return List.of();
        }
        SelectorBinder unmasked =
                new SelectorBinder(table, binder, fetched, Masks.NONE, RowFunctions.NONE);
        List<Selector> selectors = new ArrayList<>();
        for (ExtendedWhere.Operand operand : where.operands()) {
            Identifier function = operand.function();
            if (function == null) {
                selectors.add(unmasked.column(operand.column()));
                continue;
            }
            List<Term> arguments = List.of(new Term.Column(Identifier.of(operand.column().name())));
            // A user's function of the same name could reveal the real value in its error.
            Identifier keyspace = operand.column().mask() == null ? null : Identifier.of("system");
            Selector call =
                    unmasked.bind(
                            new Term.FunctionCall(
                                    new QualifiedName(keyspace, function), arguments));
            if (!unmasked.aggregates().isEmpty()
                    || call.type() != NativeType.TEXT && call.type() != NativeType.ASCII) {
                throw CqlException.invalid(
                        "%s.%s can be used in a WHERE clause only if it is a scalar function that returns text"
                                .formatted(table.keyspace(), function));
            }
            selectors.add(call);
        }
        return List.copyOf(selectors);
    }

    /// A context must not cover siblings that the result does not show.
    private static void checkContext(Select select, boolean isGrouped, boolean isSorted) {
        if (isGrouped || select.distinct()) {
            throw CqlException.invalid(
                    "context() cannot be selected with DISTINCT, GROUP BY or aggregates");
        }
        if (isSorted && select.limit() != null) {
            throw CqlException.invalid(
                    "context() cannot be selected with LIMIT and an ORDER BY over several partitions or outside the clustering order");
        }
    }

    /// Whether the statement names one row, and all of that row is one stored entry.
    private boolean readsOneEntry(WhereClause where) {
        return where.partitions().isOneKey()
                && where.clustering().isOneRow()
                && !where.needsFiltering()
                && where.indexes() == null
                && !fetched.mayHaveElements()
                && !table.hasStatic()
                && !table.isVirtual();
    }

    static long fingerprint(TableSchema table, String text, boolean readsChanges) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        if (!table.options().originalName().isEmpty()) {
            // The same text may have begun to page through another table of this name.
            crc.update(table.id().toString().getBytes(StandardCharsets.UTF_8));
        }
        // A change feed and its table must not accept each other's paging states.
        return crc.getValue() << 32 ^ table.id().hashCode() ^ (readsChanges ? 1 : 0);
    }

    private void selection(
            Select select,
            SelectorBinder selectorBinder,
            List<Selector> selectors,
            List<ColumnSpec> specs) {
        switch (select.selection()) {
            case Select.All _ -> {
                for (ColumnSchema column : table.selectOrder()) {
                    selectors.add(selectorBinder.column(column));
                    specs.add(WhereAnalyzer.spec(table, column));
                }
            }
            case Select.Selectors(List<Select.Selector> items) -> {
                for (Select.Selector item : items) {
                    Selector selector = selectorBinder.bind(item.term());
                    selectors.add(selector);
                    String name =
                            item.alias() != null
                                    ? item.alias().text()
                                    : selectorBinder.name(item.term());
                    specs.add(
                            new ColumnSpec(table.keyspace(), table.name(), name, selector.type()));
                }
            }
        }
        if (select.json()) {
            Selector row = new Selector.Call(NativeType.TEXT, new JsonObject(specs), selectors);
            selectors.clear();
            selectors.add(row);
            specs.clear();
            specs.add(new ColumnSpec(table.keyspace(), table.name(), "[json]", NativeType.TEXT));
        }
    }

    private static boolean isOfPartition(ColumnSchema column) {
        return column.kind() == ColumnKind.PARTITION_KEY || column.isStatic();
    }

    /// Whether the select list has static columns, and none of the rows'.
    private boolean selectsOnlyStatics() {
        boolean any = false;
        for (int i = 0; i < fetched.size(); i++) {
            any |= fetched.get(i).isStatic();
            if (!isOfPartition(fetched.get(i))) {
                return false;
            }
        }
        return any;
    }

    private void checkDistinct(Select select, WhereClause where) {
        if (select.perPartitionLimit() != null) {
            throw CqlException.invalid(
                    "PER PARTITION LIMIT is not allowed with SELECT DISTINCT queries");
        }
        boolean isByNearest = AnnAnalyzer.of(select) != null;
        ExtendedWhere extended = where.extended();
        boolean restrictsRows =
                extended == null
                        ? where.clusteringRestricted() || where.regularRestricted()
                        : !extended.operands().stream()
                                .allMatch(one -> isOfPartition(one.column()));
        if (restrictsRows || isByNearest) {
            throw CqlException.invalid(
                    "SELECT DISTINCT with WHERE clause only supports restriction by partition key and/or static columns.");
        }
        for (int i = 0; i < fetched.size(); i++) {
            ColumnSchema column = fetched.get(i);
            if (!isOfPartition(column)) {
                throw notOfPartition(column);
            }
        }
        if (!select.orderBy().isEmpty() && !where.partitions().isAtMostOneKey()) {
            throw notOfPartition(column(select.orderBy().getFirst().column()));
        }
        if (where.partitions().isKeys()) {
            return;
        }
        for (ColumnSchema column : table.partitionKey()) {
            if (!fetched.has(column)) {
                throw CqlException.invalid(
                        "SELECT DISTINCT queries must request all the partition key columns (missing %s)"
                                .formatted(column.name()));
            }
        }
    }

    private static CqlException notOfPartition(ColumnSchema column) {
        return CqlException.invalid(
                "SELECT DISTINCT queries must only request partition key columns and/or static columns (not %s)"
                        .formatted(column.name()));
    }

    /// A column may be said several times: it keeps its first place, and has its last direction.
    private static List<Select.Ordering> orderings(Select select) {
        Map<Identifier, Select.Ordering> byColumn = new LinkedHashMap<>();
        select.orderBy().forEach(ordering -> byColumn.put(ordering.column(), ordering));
        return List.copyOf(byColumn.values());
    }

    /// @return null if rows can be read in the requested order
    private @Nullable ColumnOrdering ordering(
            Select select, List<Select.Ordering> orderings, WhereClause where, boolean isGrouped) {
        String mismatch = orderings.isEmpty() ? null : clusteringMismatch(orderings, where);
        if (mismatch == null) {
            return null;
        }
        if (select.limit() == null
                || isGrouped
                || select.distinct()
                || select.perPartitionLimit() != null) {
            throw CqlException.invalid(mismatch);
        }
        return ColumnOrdering.of(orderings, fetched);
    }

    /// Cassandra's error text if the ordering is not the clustering order or its reverse; otherwise null.
    private @Nullable String clusteringMismatch(
            List<Select.Ordering> orderings, WhereClause where) {
        if (where.usesIndexes()) {
            return "ORDER BY with 2ndary indexes is not supported, except for ANN queries.";
        }
        if (!where.partitions().isKeys()) {
            return "ORDER BY is only supported when the partition key is restricted by an EQ or an IN.";
        }
        int position = 0;
        for (Select.Ordering ordering : orderings) {
            ColumnSchema column = column(ordering.column());
            if (column.kind() != ColumnKind.CLUSTERING) {
                return "Order by is currently only supported on the clustered columns of the PRIMARY KEY, got "
                        + column.name();
            }
            // Columns that are equal in all rows may be left out.
            while (position < column.position()
                    && where.constants().contains(table.clustering().get(position))) {
                position++;
            }
            if (column.position() != position++) {
                return "Order by currently only supports the ordering of columns following their declared order in the PRIMARY KEY";
            }
            if (isReversed(ordering) != isReversed(orderings.getFirst())) {
                return "Unsupported order by relation";
            }
        }
        return null;
    }

    private boolean isReversed(Select.Ordering ordering) {
        return ordering.descending() != column(ordering.column()).descending();
    }

    private ColumnSchema column(Identifier name) {
        return WhereAnalyzer.column(table, name);
    }

    private @Nullable ValueTerm limit(@Nullable Term term, String name) {
        if (term == null) {
            return null;
        }
        return binder.bind(
                term, new ColumnSpec(table.keyspace(), table.name(), name, NativeType.INT));
    }
}
