package io.helenus.tools.lib.cassandra;

import io.helenus.cql.CqlParser;
import io.helenus.cql.CqlSyntaxException;
import io.helenus.cql.StatementSplitter;
import io.helenus.cql.ast.CqlStatement;
import io.helenus.cql.ast.Identifier;
import io.helenus.cql.ast.SchemaStatement.AlterTable;
import io.helenus.cql.ast.SchemaStatement.CreateIndex;
import io.helenus.cql.ast.SchemaStatement.CreateTable;
import io.helenus.cql.ast.SchemaStatement.CreateView;
import io.helenus.cql.ast.SchemaStatement.DropColumns;
import io.helenus.tools.lib.client.SchemaScript;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The `schema.cql` of a snapshot: the statements that create one table or view with its types and indexes, and that
/// repeat the drops of its columns.
///
/// @param table null if the file creates no table
public record SchemaFile(Path path, List<Statement> statements, @Nullable CreateTable table) {
    public static final String NAME = "schema.cql";

    private static final int FILE_BYTES_MAX = 16 << 20;

    /// Statements without which the data would be misread. Others may use syntax that only ScyllaDB has.
    private static final Pattern ESSENTIAL =
            Pattern.compile("(?i)(?:CREATE|ALTER)\\s+(?:TABLE|TYPE)\\b");

    /// Cassandra 6.0-alpha2 prints the id of a compact table in a form that is not CQL.
    private static final Pattern SHORT_ID = Pattern.compile("(?m)^ +AND ID = tid:[-\\w]+$");

    private static final Pattern DERIVED =
            Pattern.compile("(?i)CREATE\\s+(?:(?:CUSTOM\\s+)?INDEX|MATERIALIZED\\s+VIEW)\\b");

    /// ScyllaDB's index, which may have a partition key before its column, and the options of its view after it.
    private static final Pattern SCYLLA_INDEX =
            Pattern.compile(
                    "(?is)(CREATE\\s+INDEX\\s[^(]+\\()(?:\\s*\\([^)]+\\)\\s*,)?((?:[^()]++|\\([^()]*\\))++\\))(?:\\s*WITH\\s+(?!OPTIONS\\b).*|\\s*;?)");

    /// @param parsed null if Helenus does not know the syntax
    public record Statement(String text, @Nullable CqlStatement parsed) {
        /// Null unless it creates an index or a view.
        @Nullable String baseTable() {
            return switch (parsed) {
                case CreateView view -> view.base().name().text();
                case CreateIndex index -> index.table().name().text();
                case null, default -> null;
            };
        }
    }

    /// @param tableName selects the table if the file creates several
    /// @throws CassandraFileException if the definition of a table or type is not valid CQL
    public static SchemaFile read(Path path, String tableName) throws IOException {
        if (Files.size(path) > FILE_BYTES_MAX) {
            throw new CassandraFileException(
                    path,
                    "the file is larger than the limit of %s bytes".formatted(FILE_BYTES_MAX));
        }
        // The definition of a compact table is approximate only if it was created with Thrift.
        // ColumnMapping refuses such a table if it does not match its files.
        String script =
                SchemaScript.withCompactTables(
                        new String(Files.readAllBytes(path), StandardCharsets.UTF_8));
        List<Statement> statements = new ArrayList<>();
        List<CreateTable> tables = new ArrayList<>();
        for (StatementSplitter.Statement each :
                StatementSplitter.split(SchemaScript.replace(SHORT_ID, script, _ -> "") + "\n;")
                        .statements()) {
            Matcher index = SCYLLA_INDEX.matcher(SchemaScript.withoutText(each.text()));
            String text =
                    index.matches()
                            ? SchemaScript.group(each.text(), index, 1)
                                    + SchemaScript.group(each.text(), index, 2)
                            : each.text();
            CqlStatement parsed = parse(path, text);
            statements.add(new Statement(text, parsed));
            if (parsed instanceof CreateTable table) {
                tables.add(table);
            }
        }
        if (tables.size() > 1) {
            tables.removeIf(table -> !table.name().name().text().equals(tableName));
        }
        return new SchemaFile(path, statements, tables.isEmpty() ? null : tables.getFirst());
    }

    private static @Nullable CqlStatement parse(Path path, String text) throws IOException {
        try {
            return CqlParser.parse(text);
        } catch (CqlSyntaxException e) {
            if (ESSENTIAL.matcher(text).lookingAt()) {
                throw new CassandraFileException(path, "invalid CQL: " + e.getMessage(), e);
            }
            return null;
        }
    }

    /// Whether the file belongs to a materialized view, or to one of ScyllaDB's indexes, which are views.
    boolean isDerived() {
        return table == null
                && statements.stream()
                        .anyMatch(each ->
                                each.baseTable() != null
                                        || DERIVED.matcher(each.text()).lookingAt());
    }

    /// The names of the primary key's columns; empty if the file creates no table.
    public List<String> keyNames() {
        return Stream.ofNullable(table)
                .flatMap(create -> create.primaryKeys().stream())
                .flatMap(key -> Stream.concat(key.partition().stream(), key.clustering().stream()))
                .map(Identifier::text)
                .toList();
    }

    /// The timestamps of `ALTER TABLE … DROP … USING TIMESTAMP`, by column.
    Map<String, Long> dropTimes() {
        Map<String, Long> times = new HashMap<>();
        for (Statement statement : statements) {
            if (statement.parsed() instanceof AlterTable alter
                    && table != null
                    && alter.name().name().text().equals(table.name().name().text())
                    && alter.change() instanceof DropColumns drop) {
                Long micros = drop.timestampMicros();
                if (micros != null) {
                    drop.columns().forEach(column -> times.merge(column.text(), micros, Math::max));
                }
            }
        }
        return times;
    }
}
