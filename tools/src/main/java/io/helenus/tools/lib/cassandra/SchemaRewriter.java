package io.helenus.tools.lib.cassandra;

import io.helenus.cql.CqlWords;
import io.helenus.cql.ast.QualifiedName;
import io.helenus.cql.ast.SchemaStatement.AlterTable;
import io.helenus.cql.ast.SchemaStatement.AlterType;
import io.helenus.cql.ast.SchemaStatement.CreateIndex;
import io.helenus.cql.ast.SchemaStatement.CreateTable;
import io.helenus.cql.ast.SchemaStatement.CreateType;
import io.helenus.cql.ast.SchemaStatement.CreateView;
import io.helenus.engine.bulk.BulkSchema;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.types.Names;
import io.helenus.tools.lib.client.SchemaScript;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Adapts the statements of a `schema.cql` to their target. It replaces the names of the keyspace and the table, and removes
/// the table id and the options that Helenus does not accept. The rest of the text stays as it is.
final class SchemaRewriter {
    private static final String NAME = "(?:\"(?:[^\"]|\"\")++\"|\\w++)";
    private static final String QUALIFIED = NAME + "(?:\\s*\\.\\s*" + NAME + ")?";
    private static final String IF = "(?:IF\\s+(?:NOT\\s+)?EXISTS\\s+)?";
    private static final Pattern HEAD =
            Pattern.compile("(?i)^\\w+\\s+(?:MATERIALIZED\\s+)?\\w+\\s+" + IF + QUALIFIED);
    private static final Pattern INDEXED = Pattern.compile("(?i)\\sON\\s+" + QUALIFIED);
    private static final Pattern BASE = Pattern.compile("(?i)\\sFROM\\s+" + QUALIFIED);
    private static final Pattern TOKEN = Pattern.compile("\\w++|[(){}]");
    private static final Pattern ID = Pattern.compile("(?i)ID\\s*=");
    private static final Pattern ORDER = Pattern.compile("(?i)CLUSTERING\\s");
    private static final Pattern STRUCTURAL = Pattern.compile("(?i)(?:CLUSTERING|COMPACT)\\s");

    private final String sourceTable;
    private final TableName target;
    private final Consumer<String> log;

    /// @param sourceTable the table's name in the statements
    /// @param log receives a line for each option that is removed
    SchemaRewriter(String sourceTable, TableName target, Consumer<String> log) {
        this.sourceTable = sourceTable;
        this.target = target;
        this.log = log;
    }

    /// @return null if the statement is not about a type, the table, or one of its indexes or views
    @Nullable String rewrite(SchemaFile.Statement statement) {
        String text = statement.text();
        return switch (statement.parsed()) {
            case CreateType type ->
                    replace(HEAD, text, "CREATE TYPE IF NOT EXISTS " + inKeyspace(type.name()));
            case AlterType type -> replace(HEAD, text, "ALTER TYPE " + inKeyspace(type.name()));
            case CreateTable table when isSource(table.name()) ->
                    withSupportedOptions(
                            replace(HEAD, text, "CREATE TABLE " + target),
                            table.primaryKeys().stream()
                                    .anyMatch(key -> !key.clustering().isEmpty()));
            case AlterTable table when isSource(table.name()) ->
                    replace(HEAD, text, "ALTER TABLE " + target);
            case CreateIndex index when isSource(index.table()) ->
                    replace(INDEXED, text, " ON " + target);
            case CreateView view when isSource(view.base()) ->
                    withSupportedOptions(
                            replace(
                                    HEAD,
                                    replace(BASE, text, " FROM " + target),
                                    "CREATE MATERIALIZED VIEW IF NOT EXISTS "
                                            + inKeyspace(view.name())),
                            true);
            case null, default -> null;
        };
    }

    private boolean isSource(QualifiedName name) {
        return name.name().text().equals(sourceTable);
    }

    private String inKeyspace(QualifiedName name) {
        return CqlWords.identifier(target.keyspace()) + "." + Names.typeName(name.name().text());
    }

    private static String replace(Pattern pattern, String text, String replacement) {
        return SchemaScript.replace(pattern, text, _ -> replacement);
    }

    /// @param hasClustering if not, an order is that of a compact table's hidden column
    private String withSupportedOptions(String text, boolean hasClustering) {
        List<String> parts = splitOptions(text);
        String definition = parts.removeFirst();
        parts.removeIf(option -> !hasClustering && ORDER.matcher(option).lookingAt());
        parts.removeIf(option -> ID.matcher(option).lookingAt() || !isSupported(option));
        return parts.isEmpty() ? definition : definition + " WITH " + String.join(" AND ", parts);
    }

    /// @return the text before `WITH`, then each option
    private static List<String> splitOptions(String text) {
        List<String> parts = new ArrayList<>();
        int start = 0;
        int depth = 0;
        for (Matcher token = TOKEN.matcher(SchemaScript.withoutText(text)); token.find(); ) {
            switch (token.group()) {
                case "(", "{" -> depth++;
                case ")", "}" -> depth--;
                default -> {
                    String separator = parts.isEmpty() ? "WITH" : "AND";
                    if (depth == 0 && token.group().equalsIgnoreCase(separator)) {
                        parts.add(text.substring(start, token.start()).strip());
                        start = token.end();
                    }
                }
            }
        }
        parts.add(text.substring(start).strip());
        return parts;
    }

    private boolean isSupported(String option) {
        if (STRUCTURAL.matcher(option).lookingAt()) {
            return true;
        }
        try {
            var _ = BulkSchema.of("CREATE TABLE k.t (k int PRIMARY KEY) WITH " + option, () -> 0);
            return true;
        } catch (CqlException e) {
            log.accept(
                    "%s: leaving out the option %s (%s)".formatted(target, option, e.getMessage()));
            return false;
        }
    }
}
