package io.helenus.engine.schema;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// All keyspaces at one epoch. Immutable: a request takes the current schema and uses it throughout.
///
/// Each transformation produces the next epoch. The version, which clients compare to check schema agreement, is
/// derived from the previous version and the bytes of the transformation. Two nodes therefore have the same version
/// exactly if they applied the same transformations in the same order.
public final class Schema {
    private static final Pattern TABLE_ID =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final long epoch;
    private final UUID version;
    private final DiffableMap<String, KeyspaceSchema> keyspaces;
    private final TableIndex index;

    public Schema(long epoch, UUID version, Collection<KeyspaceSchema> keyspaces) {
        this.epoch = epoch;
        this.version = version;
        DiffableMap<String, KeyspaceSchema> byName = DiffableMap.empty(SchemaNames.BYTE_ORDER);
        TableIndex tables = TableIndex.EMPTY;
        for (KeyspaceSchema keyspace : keyspaces) {
            if (byName.get(keyspace.name()) != null) {
                throw new IllegalArgumentException("keyspace " + keyspace.name() + " twice");
            }
            byName = byName.plus(keyspace.name(), keyspace);
            tables = tables.replace(null, keyspace);
        }
        this.keyspaces = byName;
        index = tables;
    }

    private Schema(
            long epoch,
            UUID version,
            DiffableMap<String, KeyspaceSchema> keyspaces,
            TableIndex index) {
        this.epoch = epoch;
        this.version = version;
        this.keyspaces = keyspaces;
        this.index = index;
    }

    /// Without any keyspace, not even those of the system, for files that are written without a node.
    public static Schema empty() {
        return new Schema(0, new UUID(0, 0), List.of());
    }

    /// Number of transformations that led here.
    public long epoch() {
        return epoch;
    }

    /// What `system.local.schema_version` shows.
    public UUID version() {
        return version;
    }

    /// Keyspaces by name, those of the system included.
    public NavigableMap<String, KeyspaceSchema> keyspaces() {
        return keyspaces.entries();
    }

    public List<KeyspaceSchema> userKeyspaces() {
        return keyspaces().values().stream()
                .filter(each -> !SchemaNames.isSystem(each.name()))
                .toList();
    }

    public @Nullable KeyspaceSchema keyspace(String keyspaceName) {
        return keyspaces.get(keyspaceName);
    }

    public @Nullable TableSchema table(String keyspaceName, String tableName) {
        KeyspaceSchema keyspace = keyspaces.get(keyspaceName);
        return keyspace == null ? null : keyspace.table(tableName);
    }

    /// Also finds change logs.
    public @Nullable TableSchema table(UUID tableId) {
        return index.byId().entries().get(tableId);
    }

    /// The group of each keyspace, even if it has no tables, and then those of the tables with a replication of their own.
    public List<ReplicationGroup> groups() {
        List<ReplicationGroup> groups = new ArrayList<>();
        keyspaces().values().forEach(keyspace -> groups.add(ReplicationGroup.of(keyspace)));
        for (TableSchema table : tablesWith(TableTrait.OWN_REPLICATION)) {
            KeyspaceSchema keyspace = Objects.requireNonNull(keyspace(table.keyspace()));
            groups.add(new ReplicationGroup(keyspace, table));
        }
        return groups;
    }

    /// The group with a [ReplicationGroup#id]; null if there is none.
    public @Nullable ReplicationGroup group(String id) {
        KeyspaceSchema keyspace = keyspace(id);
        if (keyspace != null) {
            return ReplicationGroup.of(keyspace);
        }
        ReplicationGroup group =
                TABLE_ID.matcher(id).matches() ? groupOf(UUID.fromString(id)) : null;
        return group != null && group.id().equals(id) ? group : null;
    }

    /// The group of a table, view or change log; null if the schema does not have it.
    public @Nullable ReplicationGroup groupOf(UUID tableId) {
        TableSchema table = table(tableId);
        TableSchema base = table == null ? null : table(table.baseId());
        return base == null
                ? null
                : ReplicationGroup.of(Objects.requireNonNull(keyspace(base.keyspace())), base);
    }

    /// The group that has the tables of a group of another epoch; null if they do not exist. Its id differs if the table has gained
    /// or lost the option `replication`.
    public @Nullable ReplicationGroup counterpartOf(ReplicationGroup other) {
        TableSchema owner = other.owner();
        return owner == null ? group(other.id()) : groupOf(owner.id());
    }

    /// In the order of keyspace and name.
    public Collection<TableSchema> tablesWith(TableTrait trait) {
        return index.of(trait);
    }

    public boolean hasTablesWith(TableTrait trait) {
        return !index.of(trait).isEmpty();
    }

    public boolean hasTransactionalTables() {
        return hasTablesWith(TableTrait.TRANSACTIONAL);
    }

    /// The tables, views and change logs that another schema lacks or defines differently, in the order of their ids. If
    /// one schema is derived from the other, the time grows with their number and not with that of all tables.
    public List<TableSchema> tablesNotIn(Schema other) {
        return index.byId().valuesNotIn(other.index.byId(), TableSchema::equals);
    }

    /// The keyspaces that another schema lacks or defines differently, in name order. The time grows as that of [#tablesNotIn].
    public List<KeyspaceSchema> keyspacesNotIn(Schema other) {
        return keyspaces.valuesNotIn(other.keyspaces, KeyspaceSchema::equals);
    }

    /// The [#groups] that another schema lacks, or may replicate differently. The time grows with the differences.
    public List<ReplicationGroup> groupsNotIn(Schema other) {
        List<ReplicationGroup> groups = new ArrayList<>();
        for (KeyspaceSchema keyspace : keyspacesNotIn(other)) {
            KeyspaceSchema old = other.keyspace(keyspace.name());
            if (old != null && !old.replication().equals(keyspace.replication())) {
                return groups(); // tables with their own replication inherit `sloppy_quorum`
            }
            if (old == null) {
                groups.add(ReplicationGroup.of(keyspace));
            }
            for (TableSchema table : keyspace.tablesNotIn(old)) {
                if (TableTrait.OWN_REPLICATION.isOf(table)) {
                    groups.add(new ReplicationGroup(keyspace, table));
                }
            }
        }
        return groups;
    }

    /// Whether the [#groups] of another schema are sure to have the same ids and replication.
    public boolean hasSameGroups(Schema other) {
        return groupsNotIn(other).isEmpty() && other.groupsNotIn(this).isEmpty();
    }

    /// The schema of the next epoch.
    public Schema apply(SchemaTransformation transformation) {
        String name = transformation.keyspace();
        KeyspaceSchema after = transformation.applyTo(keyspaces.get(name));
        DiffableMap<String, KeyspaceSchema> changed =
                after == null ? keyspaces.minus(name) : keyspaces.plus(name, after);
        byte[] bytes = SchemaCodec.encode(transformation);
        UUID next = SchemaCodec.nextVersion(version, epoch + 1, bytes);
        return new Schema(epoch + 1, next, changed, index.replace(keyspaces.get(name), after));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Schema that
                && epoch == that.epoch
                && version.equals(that.version)
                && keyspaces().equals(that.keyspaces());
    }

    @Override
    public int hashCode() {
        return Objects.hash(epoch, version);
    }

    @Override
    public String toString() {
        return "schema " + version + " of epoch " + epoch;
    }
}
