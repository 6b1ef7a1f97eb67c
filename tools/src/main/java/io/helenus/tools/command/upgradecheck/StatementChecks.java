package io.helenus.tools.command.upgradecheck;

import io.helenus.cql.ast.CqlStatement;
import io.helenus.cql.ast.Modification;
import io.helenus.cql.ast.Select;
import io.helenus.cql.ast.Term;
import io.helenus.tools.command.upgradecheck.Catalog.Table;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds the recorded statements whose result can change. A keyword or function is found by a pattern, which also works for
/// texts that do not parse; a recorded text has no literal that could mislead it.
record StatementChecks(ClusterFacts cluster, Catalog catalog, Findings findings) {
    private static final Set<String> AGGREGATES = Set.of("count", "sum", "avg", "min", "max");
    private static final Pattern TRANSACTION = pattern("^BEGIN TRANSACTION");
    private static final Pattern PREPARED_STATEMENTS =
            pattern("\\bFROM (system\\.)?prepared_statements\\b");
    private static final Map<Break, Pattern> PATTERNS =
            Map.ofEntries(
                    rule(Break.FUTURE_TIMESTAMPS, "\\b(USING|AND) TIMESTAMP [?:]"),
                    rule(
                            Break.BATCH_ORDER,
                            "^BEGIN (\\w+ )?BATCH (?!.*\\b(USING|AND) TIMESTAMP [?:]).*;.*[;…]"),
                    rule(
                            Break.OVERFLOW,
                            "\\b(cast|sum|collection_sum|abs|exp|m(in|ax)_?timeuuid) ?\\(|\\? ?[-+*/%] ?\\?"),
                    rule(Break.EARLY_DATES, "\\bto_?date ?\\(|\\bAS date ?\\)"),
                    rule(Break.LIKE_PATTERNS, "\\bLIKE [?:]"),
                    rule(Break.CONSTRAINTS, "^ALTER TABLE .*\\bALTER .*(?<!DROP) CHECK\\b"),
                    rule(
                            Break.COLUMN_SNAPSHOTS,
                            "^ALTER TABLE (?!.*\\bALTER\\b).* DROP (?!COMPACT STORAGE)"),
                    rule(Break.VIEW_BUILDS, "^CREATE MATERIALIZED VIEW"),
                    rule(Break.TRUNCATION, "^TRUNCATE"),
                    rule(Break.NEW_PASSWORDS, "^(CREATE|ALTER) (ROLE|USER) .*\\bPASSWORD\\b"),
                    rule(
                            Break.PROTECTIONS,
                            "^(CREATE|ALTER) .*\\b(scylla_encryption_options|synchronous_updates|custom_properties|storage) ?="));

    private static Map.Entry<Break, Pattern> rule(Break found, String regex) {
        return Map.entry(found, pattern(regex));
    }

    private static Pattern pattern(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    }

    void run() {
        boolean hasLogins = cluster.anyNode(NodeFacts::hasAuthenticator);
        for (RecordedStatement recorded : cluster.statements()) {
            String text = recorded.text();
            PATTERNS.forEach((found, pattern) ->
                    findings.addIf(pattern.matcher(text).find(), found, recorded.label()));
            findings.addIf(
                    hasLogins && PREPARED_STATEMENTS.matcher(text).find(),
                    Break.PREPARED_STATEMENTS,
                    recorded.label());
            for (CqlStatement statement : recorded.parts()) {
                if (statement instanceof Select select
                        && select.selection() instanceof Select.Selectors(var selectors)) {
                    checkSelection(
                            recorded,
                            select,
                            selectors.stream().map(Select.Selector::term).toList());
                } else if (statement instanceof Modification write) {
                    checkWrite(recorded, write);
                }
            }
        }
    }

    private void checkSelection(RecordedStatement recorded, Select select, List<Term> terms) {
        findings.addIf(
                terms.stream().anyMatch(Term.Arithmetic.class::isInstance),
                Break.OVERFLOW,
                recorded.label());
        findings.addIf(
                terms.stream().anyMatch(StatementChecks::isAggregate)
                        && terms.stream()
                                .anyMatch(term ->
                                        term instanceof Term.OfRow
                                                && !isAggregate(term)
                                                && !select.groupBy().contains(term)),
                Break.AGGREGATES,
                recorded.label());
    }

    private static boolean isAggregate(Term term) {
        return term instanceof Term.CountRows
                || (term instanceof Term.FunctionCall call
                        && AGGREGATES.contains(call.name().name().text()));
    }

    private void checkWrite(RecordedStatement recorded, Modification write) {
        Table table = catalog.tables().get(recorded.resolve(write.table()));
        if (table == null) {
            return; // dropped since
        }
        switch (write) {
            case Modification.Delete delete ->
                    findings.addIf(
                            table.hasCounters() && !delete.deletions().isEmpty(),
                            Break.COUNTER_DELETION,
                            recorded.label());
            case Modification.Update update -> {
                boolean isConditional =
                        RecordedStatement.isConditional(update)
                                || TRANSACTION.matcher(recorded.text()).find();
                boolean sums =
                        update.assignments().stream()
                                .filter(each ->
                                        each instanceof Modification.Add
                                                || each instanceof Modification.Subtract)
                                .anyMatch(each -> table.isScalar(each.column().text()));
                findings.addIf(isConditional && sums, Break.CONDITIONAL_SUMS, recorded.label());
            }
            default -> {}
        }
    }
}
