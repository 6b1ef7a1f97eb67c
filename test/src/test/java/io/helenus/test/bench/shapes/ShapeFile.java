package io.helenus.test.bench.shapes;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// Tables and shapes from a YAML file. `test/bench/shapes/documents.yaml` describes the format.
///
/// @param types each follows `CREATE TYPE`
record ShapeFile(@Nullable List<String> types, Map<String, TableEntry> tables) {
    /// @param cassandra the definition for Cassandra, if it differs
    record TableEntry(
            String definition,
            @Nullable String cassandra,
            @Nullable Rows load,
            Map<String, ShapeEntry> shapes) {}

    record Rows(int count, String cql, @Nullable Map<String, String> values) {}

    record ShapeEntry(
            String cql,
            @Nullable Map<String, String> values,
            int rows,
            @Nullable Integer clients,
            boolean unprepared) {}

    static ShapeFile read(Path file) throws IOException {
        Load yaml = new Load(LoadSettings.builder().setLabel(file.toString()).build());
        return new ObjectMapper()
                .convertValue(yaml.loadFromString(Files.readString(file)), ShapeFile.class);
    }

    void addTo(Catalog catalog) {
        Server server = catalog.server;
        for (String type : Objects.requireNonNullElse(types, List.<String>of())) {
            server.define("CREATE TYPE IF NOT EXISTS " + type);
        }
        tables.forEach((name, entry) -> {
            String definition =
                    server.isCassandra() && entry.cassandra != null
                            ? entry.cassandra
                            : entry.definition;
            Table table =
                    new Table(
                            name, definition, entry.load == null ? null : load(server, entry.load));
            entry.shapes.forEach((shape, request) -> add(catalog, shape, table, request));
        });
    }

    private static IntConsumer load(Server server, Rows rows) {
        StatementTemplate insert = new StatementTemplate(server, rows.cql, rows.values, true);
        return part -> {
            int first = part * rows.count / Table.SSTABLES;
            int end = (part + 1) * rows.count / Table.SSTABLES;
            server.executeAll(end - first, i -> insert.statement(first + i));
        };
    }

    private static void add(Catalog catalog, String name, Table table, ShapeEntry entry) {
        if (catalog.named(name) != null) {
            throw new IllegalArgumentException("There is already a shape named " + name);
        }
        StatementTemplate request =
                new StatementTemplate(catalog.server, entry.cql, entry.values, !entry.unprepared);
        Shape shape = new Shape(name, table, entry.rows, (_, n) -> request.statement(n));
        shape.flushed(!entry.cql.startsWith("SELECT"));
        catalog.add(entry.clients == null ? shape : shape.clients(entry.clients));
    }
}
