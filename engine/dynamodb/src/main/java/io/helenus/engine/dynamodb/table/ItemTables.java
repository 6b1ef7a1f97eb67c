package io.helenus.engine.dynamodb.table;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.dynamodb.api.ApiException;
import io.helenus.engine.dynamodb.api.Arns;
import io.helenus.engine.dynamodb.api.Backend;
import io.helenus.engine.dynamodb.api.Input;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.schema.options.DynamoOption.OptionKey;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the tables of this node's region in the current schema. Any thread; only [#isBackfilling] blocks.
public final class ItemTables {
    /// The tables that have been looked up in one schema epoch, by name.
    private record Cache(long epoch, Map<String, ItemTable> tables) {}

    private record Names(long epoch, NavigableSet<String> sorted) {}

    private final Backend backend;
    private final LocalRegion region;
    private volatile Cache cache = new Cache(-1, Map.of());
    private volatile Names names = new Names(-1, new TreeSet<>());

    public ItemTables(Backend backend) {
        this.backend = backend;
        region = new LocalRegion(backend);
    }

    /// For an operation on items. As in DynamoDB, a table is not found until its restore has completed.
    public ItemTable require(String nameOrArn) {
        ItemTable table = find(nameOrArn);
        if (table == null) {
            throw ApiException.notFound(
                    "Requested resource not found"
                            + otherRegions(
                                    backend, backend.schemas().current(), nameOf(nameOrArn)));
        } else if (table.schema().isIncomplete()) {
            rejectFailedRestore(table);
            throw ApiException.notFound("Requested resource not found");
        }
        return table;
    }

    /// @param table an incomplete one
    static void rejectFailedRestore(ItemTable table) {
        if (!table.schema().isBeingRestored() && !table.schema().isBeingImported()) {
            throw ApiException.notFound(
                    "The restore of table %s has failed; system_views.restores shows the cause. Delete the table and restore it again"
                            .formatted(table.name()));
        }
    }

    /// For a client's request.
    ///
    /// @throws ApiException a retryable one, if the region cannot serve the table yet
    public @Nullable ItemTable find(String nameOrArn) {
        region.requireServing();
        ItemTable table = findStored(nameOrArn);
        if (table == null && findPending(nameOrArn) != null) {
            throw ApiException.unavailable(
                    "The replica of table %s in region %s is being created"
                            .formatted(nameOf(nameOrArn), region.name()));
        }
        return table;
    }

    /// For DescribeTable, which also reports a replica that is pending.
    ItemTable described(String nameOrArn) {
        region.requireServing();
        ItemTable table = findStored(nameOrArn);
        table = table == null ? findPending(nameOrArn) : table;
        return table == null ? existing(nameOrArn) : table;
    }

    private @Nullable ItemTable findPending(String nameOrArn) {
        Schema schema = backend.schemas().current();
        String name = nameOf(nameOrArn);
        for (TableSchema table : schema.tablesWith(TableTrait.CHANGING_REGIONS)) {
            if (table.keyspace().equals(backend.keyspace())
                    && region.awaits(table)
                    && CqlNames.apiName(table).equals(name)) {
                return bind(backend, schema, table);
            }
        }
        return null;
    }

    /// For background work and forwarded statements: a table that has replicas in this region.
    public @Nullable ItemTable findStored(String nameOrArn) {
        Schema schema = backend.schemas().current();
        Cache known = cache;
        if (known.epoch() != schema.epoch()) {
            known = new Cache(schema.epoch(), new ConcurrentHashMap<>());
            cache = known;
        }
        String name = localName(backend, schema, nameOrArn);
        ItemTable table = known.tables().get(name);
        if (table == null) {
            table = lookUp(backend, schema, name);
            if (table != null) {
                known.tables().put(name, table);
            }
        }
        return table;
    }

    /// In the order of their names.
    public List<ItemTable> all() {
        return from("").toList();
    }

    /// The same, beginning at a name. It looks a table up only when the stream reaches it.
    public Stream<ItemTable> from(String first) {
        return names(first, true).map(this::findStored).filter(Objects::nonNull);
    }

    /// Sorted, and with the tables whose replica is pending here.
    Stream<String> names(String first, boolean isInclusive) {
        Schema schema = backend.schemas().current();
        Names known = names;
        if (known.epoch() != schema.epoch()) {
            known = new Names(schema.epoch(), new TreeSet<>());
            KeyspaceSchema keyspace = schema.keyspace(backend.keyspace());
            if (keyspace != null) {
                keyspace.tables().values().stream()
                        .filter(ItemTables::isApiTable)
                        .filter(table -> region.stores(keyspace, table) || region.awaits(table))
                        .map(CqlNames::apiName)
                        .forEach(known.sorted()::add);
            }
            names = known;
        }
        // The stream of a tail set would count its elements first.
        NavigableSet<String> sorted = known.sorted();
        return Stream.iterate(
                isInclusive ? sorted.ceiling(first) : sorted.higher(first),
                Objects::nonNull,
                sorted::higher);
    }

    /// Whether an index that was added to an existing table still lacks items. The first call that finds it built
    /// records this in the schema, so that the index stays active whatever happens to the nodes later.
    public boolean isBackfilling(ItemIndex index) {
        if (!index.option().has(OptionKey.BACKFILLING)) {
            return false;
        }
        if (!backend.isViewBuilt().test(index.schema())) {
            return true;
        }
        new TableChanges(backend).endBackfill(index);
        return false;
    }

    /// For an operation on the table itself.
    public ItemTable existing(String nameOrArn) {
        ItemTable table = find(nameOrArn);
        if (table == null) {
            throw notFound(backend, backend.schemas().current(), nameOf(nameOrArn));
        }
        return table;
    }

    static ApiException notFound(Backend backend, Schema schema, String name) {
        return ApiException.notFound(
                "Requested resource not found: Table: "
                        + name
                        + " not found"
                        + otherRegions(backend, schema, name));
    }

    /// The end of an error message, for a client that has the endpoint of the wrong region; empty if no region has the table.
    private static String otherRegions(Backend backend, Schema schema, String name) {
        KeyspaceSchema keyspace = schema.keyspace(backend.keyspace());
        SortedSet<String> regions = new TreeSet<>();
        if (keyspace != null) {
            CqlNames.named(keyspace, name)
                    .filter(ItemTables::isApiTable)
                    .forEach(table ->
                            regions.addAll(
                                    keyspace.replicationOf(table).factorByDatacenter().keySet()));
        }
        return regions.isEmpty()
                ? ""
                : ". This endpoint is in region %s, and table %s is in %s"
                        .formatted(new LocalRegion(backend).name(), name, regions);
    }

    private static boolean isApiTable(TableSchema table) {
        return !table.isView() && table.options().dynamodb().isSet();
    }

    /// The table of this node's region that has a name.
    static @Nullable ItemTable lookUp(Backend backend, Schema schema, String name) {
        KeyspaceSchema keyspace = schema.keyspace(backend.keyspace());
        if (keyspace == null) {
            return null;
        }
        LocalRegion region = new LocalRegion(backend);
        TableSchema table = keyspace.table(CqlNames.of(name));
        if (table == null
                || !CqlNames.apiName(table).equals(name)
                || !isApiTable(table)
                || !region.stores(keyspace, table)) {
            table =
                    CqlNames.named(keyspace, name)
                            .filter(each -> isApiTable(each) && region.stores(keyspace, each))
                            .findFirst()
                            .orElse(null);
        }
        return table == null ? null : bind(backend, schema, table);
    }

    static @Nullable ItemTable bind(Backend backend, Schema schema, TableSchema table) {
        KeyspaceSchema keyspace = Objects.requireNonNull(schema.keyspace(table.keyspace()));
        return ItemTable.of(schema.epoch(), keyspace, table, storage(backend, keyspace, table));
    }

    /// Resolves lazily, because a table that is only planned has no storage yet.
    private static Supplier<ReplicatedTable> storage(
            Backend backend, KeyspaceSchema keyspace, TableSchema table) {
        AtomicReference<@Nullable ReplicatedTable> resolved = new AtomicReference<>();
        return () -> {
            ReplicatedTable stored = resolved.get();
            if (stored == null) {
                stored = backend.tables().stored(keyspace, table);
                resolved.set(stored);
            }
            return stored;
        };
    }

    /// The name to look up in this region. Clients may sign for any region, so an ARN's region counts only where it is ambiguous.
    ///
    /// @throws ApiException if the ARN's region and this one have different tables of that name
    static String localName(Backend backend, Schema schema, String nameOrArn) {
        String name = nameOf(nameOrArn);
        Arns.Arn arn = nameOrArn.startsWith("arn:") ? Arns.parse(nameOrArn) : null;
        LocalRegion region = new LocalRegion(backend);
        ItemTable local =
                arn != null && region.isOther(arn.region()) ? lookUp(backend, schema, name) : null;
        if (arn != null
                && local != null
                && CqlNames.named(local.keyspace(), name)
                        .filter(table ->
                                isApiTable(table) && !table.id().equals(local.schema().id()))
                        .anyMatch(table ->
                                local.keyspace().replicationOf(table).replicatesTo(arn.region()))) {
            throw ApiException.validation(
                    "The ARN names table %s of region %s, but this endpoint is in region %s, which has a different table of that name"
                            .formatted(name, arn.region(), region.name()));
        }
        return name;
    }

    /// The region and the account of an ARN are ignored.
    public static String nameOf(String nameOrArn) {
        return nameOrArn.startsWith("arn:") ? nameInArn(nameOrArn) : nameOrArn;
    }

    static String nameInArn(String text) {
        Arns.Arn arn = Arns.parse(text);
        if (arn == null
                || arn.index() != null
                || arn.streamLabel() != null
                || !Input.hasNameCharacters(arn.table())
                || arn.table().length() < 3
                || arn.table().length() > 255) {
            throw ApiException.validation(
                    "Invalid TableArn: Invalid ResourceArn provided as input " + text);
        }
        return arn.table();
    }
}
