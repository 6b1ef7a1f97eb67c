package io.helenus.shell.client;

import io.helenus.shell.client.CqlClient.Page;
import io.helenus.shell.format.Paint;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Caches schema names for highlighting and completion. They are fetched from the server on first use, and kept until a
/// statement may have changed them. A query that the server rejects counts as an empty result.
public final class SchemaNames {
    private final ClientHolder holder;
    private final Map<String, Map<String, Paint>> columns = new HashMap<>();
    private final Map<String, List<String>> tables = new HashMap<>();
    private final Map<String, List<String>> others = new HashMap<>();
    private @Nullable List<String> keyspaces;

    public SchemaNames(ClientHolder holder) {
        this.holder = holder;
    }

    public void forget() {
        columns.clear();
        tables.clear();
        others.clear();
        keyspaces = null;
    }

    /// The columns of a table by name, with the colour of their role.
    public Map<String, Paint> columns(String keyspace, String table) throws InterruptedException {
        String key = keyspace + "." + table;
        Map<String, Paint> known = columns.get(key);
        if (known != null) {
            return known;
        }
        String where =
                " WHERE keyspace_name = %s AND table_name = %s"
                        .formatted(literal(keyspace), literal(table));
        Map<String, Paint> found = new TreeMap<>();
        for (String schema : List.of("system_schema", "system_virtual_schema")) {
            if (found.isEmpty()) {
                Page page = ask("SELECT column_name, kind FROM " + schema + ".columns" + where);
                for (List<@Nullable ByteBuffer> row : page.rows()) {
                    String name = Cells.text(page, row, "column_name");
                    String kind = Cells.text(page, row, "kind");
                    if (name != null && kind != null) {
                        found.put(name, paint(kind));
                    }
                }
            }
        }
        columns.put(key, found);
        return found;
    }

    private static Paint paint(String kind) {
        return switch (kind) {
            case "partition_key" -> Paint.PARTITION_KEY_COLUMN;
            case "clustering" -> Paint.CLUSTERING_COLUMN;
            case "static" -> Paint.STATIC_COLUMN;
            default -> Paint.COLUMN;
        };
    }

    public List<String> keyspaces() throws InterruptedException {
        List<String> known = keyspaces;
        if (known == null) {
            known = new ArrayList<>();
            for (String schema : List.of("system_schema", "system_virtual_schema")) {
                known.addAll(
                        names(
                                "SELECT keyspace_name FROM " + schema + ".keyspaces",
                                "keyspace_name"));
            }
            keyspaces = known;
        }
        return known;
    }

    /// Tables and views of a keyspace.
    public List<String> tables(String keyspace) throws InterruptedException {
        List<String> known = tables.get(keyspace);
        if (known == null) {
            String where = " WHERE keyspace_name = " + literal(keyspace);
            known = new ArrayList<>();
            known.addAll(
                    names("SELECT table_name FROM system_schema.tables" + where, "table_name"));
            known.addAll(names("SELECT view_name FROM system_schema.views" + where, "view_name"));
            if (known.isEmpty()) {
                known.addAll(
                        names(
                                "SELECT table_name FROM system_virtual_schema.tables" + where,
                                "table_name"));
            }
            tables.put(keyspace, known);
        }
        return known;
    }

    /// The roles that the user may list. Not cached, as no schema change announces a new one.
    public List<String> roles() throws InterruptedException {
        return names("LIST ROLES", "role");
    }

    /// The service levels, if the client may list them.
    public List<String> serviceLevels() throws InterruptedException {
        return names("LIST ALL SERVICE LEVELS", "service_level");
    }

    /// User types of a keyspace.
    public List<String> types(String keyspace) throws InterruptedException {
        return others("type", keyspace);
    }

    public List<String> indexes(String keyspace) throws InterruptedException {
        return others("index", keyspace);
    }

    public List<String> views(String keyspace) throws InterruptedException {
        return others("view", keyspace);
    }

    private List<String> others(String kind, String keyspace) throws InterruptedException {
        String key = kind + " " + keyspace;
        List<String> known = others.get(key);
        if (known == null) {
            String tableName = kind.equals("index") ? "indexes" : kind + "s";
            known =
                    names(
                            "SELECT %s_name FROM system_schema.%s WHERE keyspace_name = %s"
                                    .formatted(kind, tableName, literal(keyspace)),
                            kind + "_name");
            others.put(key, known);
        }
        return known;
    }

    private List<String> names(String cql, String column) throws InterruptedException {
        Page page = ask(cql);
        List<String> names = new ArrayList<>();
        for (List<@Nullable ByteBuffer> row : page.rows()) {
            String name = Cells.text(page, row, column);
            if (name != null) {
                names.add(name);
            }
        }
        return names;
    }

    private Page ask(String cql) throws InterruptedException {
        try {
            return holder.query(cql);
        } catch (CqlException e) {
            return new Page(List.of(), List.of(), List.of(), null, true, null);
        }
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
