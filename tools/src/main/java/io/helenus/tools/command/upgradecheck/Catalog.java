package io.helenus.tools.command.upgradecheck;

import io.helenus.cql.CqlParser;
import io.helenus.cql.CqlSyntaxException;
import io.helenus.cql.StatementSplitter;
import io.helenus.cql.ast.ColumnDefinition;
import io.helenus.cql.ast.NativeType;
import io.helenus.cql.ast.QualifiedName;
import io.helenus.cql.ast.SchemaStatement;
import io.helenus.cql.ast.TypeName;
import io.helenus.engine.schema.options.Properties;
import io.helenus.tools.lib.client.SchemaScript;
import io.helenus.tools.lib.rows.Endpoint;
import io.helenus.tools.lib.rows.SystemRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The keyspaces, tables and views of a cluster, without the system's. They come from `DESCRIBE`, because `system_schema`
/// lacks the options that Cassandra does not have.
///
/// @param replication the option of each keyspace
record Catalog(Map<String, Map<String, String>> replication, Map<QualifiedName, Table> tables) {
    /// @param columns empty for a view
    /// @param base null unless it is a view
    record Table(
            QualifiedName name,
            List<ColumnDefinition> columns,
            Properties options,
            @Nullable QualifiedName base) {
        String keyspace() {
            return Objects.requireNonNull(name.keyspace()).text();
        }

        Map<String, String> option(String option) {
            return options.isText(option)
                    ? Map.of()
                    : Objects.requireNonNullElse(options.map(option), Map.of());
        }

        boolean hasMasks() {
            return columns.stream().anyMatch(column -> column.mask() != null);
        }

        boolean hasCounters() {
            return columns.stream()
                    .anyMatch(column ->
                            column.type().equals(new TypeName.Native(NativeType.COUNTER)));
        }

        boolean isScalar(String column) {
            return columns.stream()
                    .anyMatch(each ->
                            each.name().text().equals(column)
                                    && each.type() instanceof TypeName.Native);
        }
    }

    static Catalog read(Endpoint cluster, Findings findings) throws InterruptedException {
        Catalog catalog = new Catalog(new HashMap<>(), new HashMap<>());
        for (SystemRow row : cluster.execute("DESCRIBE SCHEMA")) {
            String script = SchemaScript.withCompactTables(row.text("create_statement"));
            try {
                StatementSplitter.split(script)
                        .statements()
                        .forEach(each -> catalog.add(each.text()));
            } catch (CqlSyntaxException e) {
                findings.add(
                        Break.INCOMPLETE,
                        "the definition of %s.%s cannot be read: %s"
                                .formatted(
                                        row.text("keyspace_name"),
                                        row.text("name"),
                                        e.getMessage()));
            }
        }
        return catalog;
    }

    private void add(String statement) {
        switch (CqlParser.parse(statement)) {
            case SchemaStatement.CreateKeyspace keyspace ->
                    replication.put(
                            keyspace.name().text(),
                            Objects.requireNonNull(
                                    Properties.of(keyspace.properties()).map("replication")));
            case SchemaStatement.CreateTable table ->
                    tables.put(
                            table.name(),
                            new Table(
                                    table.name(),
                                    table.columns(),
                                    Properties.of(table.properties()),
                                    null));
            case SchemaStatement.CreateView view ->
                    tables.put(
                            view.name(),
                            new Table(
                                    view.name(),
                                    List.of(),
                                    Properties.of(view.properties()),
                                    view.base()));
            default -> {}
        }
    }
}
