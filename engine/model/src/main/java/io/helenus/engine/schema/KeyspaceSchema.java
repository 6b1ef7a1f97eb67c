package io.helenus.engine.schema;

import io.helenus.engine.types.UserType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/// A keyspace: its replication settings and its contents. Immutable, compared by value.
///
/// Its tables and user types always refer to the keyspace's current user types: [#withType] replaces a type everywhere.
public final class KeyspaceSchema {
    private static final DiffableMap<String, TableSchema> NO_TABLES =
            DiffableMap.empty(SchemaNames.BYTE_ORDER);
    private static final TreePMap<UUID, TreePMap<String, TableSchema>> NO_VIEWS = TreePMap.empty();
    private static final ReverseIndex<TableSchema, String> NO_TYPE_USERS =
            ReverseIndex.of(Map.of(), TableSchema::userTypeNames);

    private final String name;
    private final ReplicationParams replication;
    private final boolean durableWrites;
    private final DiffableMap<String, TableSchema> tables;
    private final NavigableMap<String, UserType> types;
    private final FunctionCatalog functions;
    private final Map<Annotations.Subject, Annotations> annotations;
    private final TreePMap<UUID, TreePMap<String, TableSchema>> views; // by base table
    private final ReverseIndex<TableSchema, String> typeUsers;

    private KeyspaceSchema(
            String name,
            ReplicationParams replication,
            boolean durableWrites,
            DiffableMap<String, TableSchema> tables,
            TreePMap<UUID, TreePMap<String, TableSchema>> views,
            ReverseIndex<TableSchema, String> typeUsers,
            NavigableMap<String, UserType> types,
            FunctionCatalog functions,
            Map<Annotations.Subject, Annotations> annotations) {
        this.annotations = annotations;
        this.name = name;
        this.replication = replication;
        this.durableWrites = durableWrites;
        this.tables = tables;
        this.types = Collections.unmodifiableNavigableMap(types);
        this.functions = functions;
        this.views = views;
        this.typeUsers = typeUsers;
    }

    /// A keyspace with nothing in it.
    public static KeyspaceSchema empty(
            String name, ReplicationParams replication, boolean durableWrites) {
        return new KeyspaceSchema(
                name,
                replication,
                durableWrites,
                NO_TABLES,
                NO_VIEWS,
                NO_TYPE_USERS,
                new TreeMap<>(SchemaNames.BYTE_ORDER),
                FunctionCatalog.EMPTY,
                Map.of());
    }

    public String name() {
        return name;
    }

    /// That of the tables without the option `replication`; see [#replicationOf].
    public ReplicationParams replication() {
        return replication;
    }

    /// The replication of one of its tables, views or change logs. `sloppy_quorum` is always the keyspace's.
    public ReplicationParams replicationOf(TableSchema table) {
        ViewSchema view = table.view();
        TableSchema base = view == null ? table : table(view.baseName());
        return base == null
                ? replication
                : base.options()
                        .replication()
                        .map(own -> own.withSloppyQuorum(replication.hasSloppyQuorum()))
                        .orElse(replication);
    }

    public boolean durableWrites() {
        return durableWrites;
    }

    /// Tables and materialized views by name, in the order of names in `system_schema`.
    public Map<String, TableSchema> tables() {
        return tables.entries();
    }

    /// The [#tables] that another version of the keyspace lacks or defines differently. The time grows with their number.
    public List<TableSchema> tablesNotIn(@Nullable KeyspaceSchema other) {
        return tables.valuesNotIn(other == null ? NO_TABLES : other.tables, TableSchema::equals);
    }

    /// The same, including the tables that were replaced by equal ones.
    @SuppressWarnings("ReferenceEquality") // callers of Schema.table detect a change by identity
    List<TableSchema> tablesNotSharedWith(@Nullable KeyspaceSchema other) {
        return tables.valuesNotIn(
                other == null ? NO_TABLES : other.tables, (one, two) -> one == two);
    }

    /// All that replicas store: the [#tables], each followed by its change log if it has one.
    public List<TableSchema> storedTables() {
        return withChangeLogs(tables().values());
    }

    /// Each table, followed by its change log if it has one.
    public static List<TableSchema> withChangeLogs(Collection<TableSchema> tables) {
        List<TableSchema> stored = new ArrayList<>(tables.size());
        for (TableSchema table : tables) {
            stored.add(table);
            if (table.changeLog() != null) {
                stored.add(table.changeLog());
            }
        }
        return stored;
    }

    public @Nullable TableSchema table(String tableName) {
        return tables().get(tableName);
    }

    /// The materialized views of a table, by name. Most have none, which costs nothing to say.
    public List<TableSchema> viewsOf(TableSchema base) {
        Map<String, TableSchema> found = views.get(base.id());
        return found == null ? List.of() : List.copyOf(found.values());
    }

    /// The tables and views that have a column which contains a user type, by name. The time grows with their number.
    public List<TableSchema> tablesUsing(String typeName) {
        return typeUsers.keysOf(typeName).stream().map(tables()::get).toList();
    }

    /// User types by name, in the order of names in `system_schema`.
    public NavigableMap<String, UserType> types() {
        return types;
    }

    public @Nullable UserType type(String typeName) {
        return types.get(typeName);
    }

    /// User-defined functions and aggregates.
    public FunctionCatalog functions() {
        return functions;
    }

    KeyspaceSchema withFunctions(FunctionCatalog changed) {
        return new KeyspaceSchema(
                name,
                replication,
                durableWrites,
                tables,
                views,
                typeUsers,
                types,
                changed,
                annotations);
    }

    public Annotations annotations(Annotations.Subject subject) {
        return annotations.getOrDefault(subject, Annotations.NONE);
    }

    /// The subjects that have a comment or a security label, in a fixed order.
    public List<Annotations.Subject> annotated() {
        return annotations.keySet().stream().sorted(Annotations.Subject.ORDER).toList();
    }

    KeyspaceSchema withAnnotations(Map<Annotations.Subject, Annotations> replaced) {
        Map<Annotations.Subject, Annotations> all = new HashMap<>(annotations);
        all.putAll(replaced);
        all.values().removeIf(Annotations.NONE::equals);
        return new KeyspaceSchema(
                name,
                replication,
                durableWrites,
                tables,
                views,
                typeUsers,
                types,
                functions,
                Map.copyOf(all));
    }

    /// User types such that each comes after those that it is made of, else by name.
    public List<UserType> typesInDependencyOrder() {
        SequencedSet<String> done = new LinkedHashSet<>();
        for (String typeName : types.keySet()) {
            visit(typeName, done);
        }
        List<UserType> ordered = new ArrayList<>();
        done.forEach(typeName -> ordered.add(Objects.requireNonNull(types.get(typeName))));
        return ordered;
    }

    private void visit(String typeName, SequencedSet<String> done) {
        if (done.contains(typeName)) {
            return;
        }
        UserType type = Objects.requireNonNull(types.get(typeName));
        for (String other : types.keySet()) {
            boolean isInside =
                    !other.equals(typeName)
                            && type.subTypes().stream()
                                    .anyMatch(sub -> sub.referencesUserType(name, other));
            if (isInside) {
                visit(other, done);
            }
        }
        done.add(typeName);
    }

    public boolean isVirtual() {
        return SchemaNames.isVirtualSystem(name);
    }

    public KeyspaceSchema withParams(ReplicationParams newReplication, boolean newDurableWrites) {
        return new KeyspaceSchema(
                name,
                newReplication,
                newDurableWrites,
                tables,
                views,
                typeUsers,
                types,
                functions,
                annotations);
    }

    /// With the table added, or put in the place of the one with its name.
    public KeyspaceSchema withTable(TableSchema table) {
        if (!table.keyspace().equals(name)) {
            throw new IllegalArgumentException(table + " is not of keyspace " + name);
        }
        var changedViews = viewsWithout(table.name());
        ViewSchema view = table.view();
        if (view != null) {
            changedViews =
                    changedViews.plus(
                            view.baseId(),
                            changedViews
                                    .getOrDefault(view.baseId(), NO_TABLES.entries())
                                    .plus(table.name(), table));
        }
        return new KeyspaceSchema(
                name,
                replication,
                durableWrites,
                tables.plus(table.name(), table),
                changedViews,
                typeUsers.replace(table.name(), table(table.name()), table),
                types,
                functions,
                annotations);
    }

    private TreePMap<UUID, TreePMap<String, TableSchema>> viewsWithout(String tableName) {
        TableSchema table = tables().get(tableName);
        ViewSchema view = table == null ? null : table.view();
        if (view == null) {
            return views;
        }
        var others = views.getOrDefault(view.baseId(), NO_TABLES.entries()).minus(tableName);
        return others.isEmpty() ? views.minus(view.baseId()) : views.plus(view.baseId(), others);
    }

    /// With a new incarnation of a table and its materialized views, which makes every node empty them.
    ///
    /// @param epoch of the schema that results
    public KeyspaceSchema withIncarnation(TableSchema table, long epoch) {
        return withTable(table.withIncarnation(epoch))
                .withTables(
                        viewsOf(table).stream().map(view -> view.withIncarnation(epoch)).toList());
    }

    public KeyspaceSchema withTables(Collection<TableSchema> added) {
        KeyspaceSchema result = this;
        for (TableSchema table : added) {
            result = result.withTable(table);
        }
        return result;
    }

    /// With its types and functions, but no other table or view than this one.
    public KeyspaceSchema withOnlyTable(TableSchema table) {
        return new KeyspaceSchema(
                        name,
                        replication,
                        durableWrites,
                        NO_TABLES,
                        NO_VIEWS,
                        NO_TYPE_USERS,
                        types,
                        functions,
                        annotations)
                .withTable(table);
    }

    KeyspaceSchema withoutTable(String tableName) {
        return new KeyspaceSchema(
                name,
                replication,
                durableWrites,
                tables.minus(tableName),
                viewsWithout(tableName),
                typeUsers.replace(tableName, table(tableName), null),
                types,
                functions,
                annotations);
    }

    /// With the type added, or put in the place of the one with its name wherever that was used.
    KeyspaceSchema withType(UserType type) {
        UnaryOperator<UserType> replacement = old -> old.name().equals(type.name()) ? type : old;
        NavigableMap<String, UserType> changedTypes = new TreeMap<>(SchemaNames.BYTE_ORDER);
        types.forEach((typeName, old) ->
                changedTypes.put(typeName, old.withUserTypesReplaced(replacement)));
        changedTypes.put(type.name(), type);
        List<TableSchema> changedTables =
                tablesUsing(type.name()).stream()
                        .map(table -> table.withUserTypesReplaced(replacement))
                        .toList();
        return new KeyspaceSchema(
                        name,
                        replication,
                        durableWrites,
                        tables,
                        views,
                        typeUsers,
                        changedTypes,
                        functions.withUserTypesReplaced(replacement),
                        annotations)
                .withTables(changedTables);
    }

    KeyspaceSchema withoutType(String typeName) {
        NavigableMap<String, UserType> changed = new TreeMap<>(types);
        changed.remove(typeName);
        Map<Annotations.Subject, Annotations> kept = new HashMap<>(annotations);
        kept.keySet().removeIf(subject -> subject.type().equals(typeName));
        return new KeyspaceSchema(
                name,
                replication,
                durableWrites,
                tables,
                views,
                typeUsers,
                changed,
                functions,
                Map.copyOf(kept));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (this == other) {
            return true; // most tables of two schemas are the same object
        }
        return other instanceof KeyspaceSchema that
                && name.equals(that.name)
                && replication.equals(that.replication)
                && durableWrites == that.durableWrites
                && tables().size() == that.tables().size()
                && tablesNotIn(that).isEmpty()
                && types.equals(that.types)
                && annotations.equals(that.annotations)
                && functions.equals(that.functions);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, tables(), types);
    }

    @Override
    public String toString() {
        return name;
    }
}
