package io.helenus.engine.dynamodb.table;

import io.helenus.engine.cluster.auth.Permission;
import io.helenus.engine.dynamodb.api.ApiException;
import io.helenus.engine.dynamodb.api.Backend;
import io.helenus.engine.dynamodb.api.Call;
import io.helenus.engine.dynamodb.api.Input;
import io.helenus.engine.dynamodb.api.Operations;
import io.helenus.engine.dynamodb.api.Output;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.ddl.DdlContext;
import io.helenus.engine.schema.options.DynamoOption.OptionKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The operations on tables. A change is complete when its call returns, except for the backfill of an index and a
/// change of its regions or their consistency. Its response still has DynamoDB's transitional status, such as `CREATING`.
public final class TableOperations {
    private static final int PAGE_MAX = 100;

    private final Backend backend;
    private final ItemTables tables;
    private final TableChanges changes;

    private TableOperations(Backend backend, ItemTables tables) {
        this.backend = backend;
        this.tables = tables;
        changes = new TableChanges(backend);
    }

    public static void register(Operations operations, Backend backend, ItemTables tables) {
        TableOperations own = new TableOperations(backend, tables);
        Tags tags = new Tags(tables, own.changes);
        ServiceDescriptions services = new ServiceDescriptions(tables);
        ContinuousBackups backups = new ContinuousBackups(backend, tables, own.changes);
        OnDemandBackups.register(operations, backend, tables);
        operations
                .add("CreateTable", own::create)
                .add("DescribeTable", own::describe)
                .add("ListTables", own::list)
                .add("UpdateTable", own::update)
                .add("DeleteTable", own::delete)
                .add("UpdateTimeToLive", own::updateExpiry)
                .add("DescribeTimeToLive", own::describeExpiry)
                .add("TagResource", (call, _) -> tags.tag(call))
                .add("UntagResource", (call, _) -> tags.untag(call))
                .add("ListTagsOfResource", tags::list)
                .add("DescribeLimits", (_, out) -> ServiceDescriptions.limits(out))
                .add("DescribeContinuousBackups", backups::describe)
                .add("UpdateContinuousBackups", backups::update)
                .add("RestoreTableToPointInTime", backups::restore)
                .add("DescribeKinesisStreamingDestination", services::kinesis)
                .add("DescribeContributorInsights", services::insights)
                .add("ListContributorInsights", services::listInsights)
                .add("GetResourcePolicy", (call, _) -> services.policy(call));
    }

    private void create(Call call, Output out) {
        TableCreation request = new TableCreation(call.input());
        ItemTable table =
                changes.create(
                        call,
                        request.name(),
                        (schema, context) -> request.plan(backend, schema, context));
        new TableDescription(backend, table, call, out).writeCreated();
    }

    private void describe(Call call, Output out) {
        ItemTable table = tables.described(TableCreation.readName(call.input()));
        TableDescription description = new TableDescription(backend, table, call, out);
        String status = description.status();
        description.write(
                "Table",
                status,
                table.indexes(),
                index -> table.schema().isIncomplete() ? status : status(index));
    }

    private String status(ItemIndex index) {
        return tables.isBackfilling(index) ? TableDescription.BACKFILLING : TableDescription.ACTIVE;
    }

    private void list(Call call, Output out) {
        Input in = call.input();
        int limit = Objects.requireNonNullElse(in.integer("Limit", 1, PAGE_MAX), PAGE_MAX);
        String after = Objects.requireNonNullElse(in.resourceName("ExclusiveStartTableName"), "");
        in.check();
        new LocalRegion(backend).requireServing();
        List<String> names = tables.names(after, false).limit(limit + 1L).toList();
        out.put("TableNames", names.subList(0, Math.min(limit, names.size())))
                .put("LastEvaluatedTableName", names.size() > limit ? names.get(limit - 1) : null);
    }

    private void update(Call call, Output out) {
        String name = TableCreation.readName(call.input());
        TableUpdate request = new TableUpdate(call.input());
        StreamSwitch streams =
                request.switchesStream() ? prepareSwitch(call, name) : StreamSwitch.UNTIMED;
        TableChanges.Changed changed =
                changes.change(
                        call,
                        Permission.ALTER,
                        name,
                        (table, schema, context) ->
                                request.plan(
                                        new TableRegions(backend, table, call.region()),
                                        streams,
                                        schema,
                                        context));
        ItemTable after = changed.after();
        List<ItemIndex> indexes = new ArrayList<>(after.indexes());
        changed.before().indexes().stream()
                .filter(index -> after.index(index.name()) == null)
                .forEach(indexes::add);
        new TableDescription(backend, after, call, out)
                .write(
                        "TableDescription",
                        request.status(),
                        indexes,
                        index -> {
                            ItemIndex before = changed.before().index(index.name());
                            if (before == null) {
                                return TableDescription.CREATING;
                            } else if (after.index(index.name()) == null) {
                                return TableDescription.DELETING;
                            }
                            return before.equals(index) ? status(index) : TableDescription.UPDATING;
                        });
    }

    private StreamSwitch prepareSwitch(Call call, String name) {
        ItemTable table = tables.find(name);
        if (table == null) {
            return StreamSwitch.UNTIMED;
        }
        call.caller().require(Permission.ALTER, table.schema());
        return StreamSwitch.prepare(backend, table);
    }

    private void delete(Call call, Output out) {
        String name = TableCreation.readName(call.input());
        OnDemandBackups.requireNoIncompleteBackup(backend, tables, call, name);
        ItemTable table =
                changes.change(
                                call,
                                Permission.DROP,
                                name,
                                (found, _, context) -> drop(call, found, context))
                        .before();
        new TableDescription(backend, table, call, out)
                .write(
                        "TableDescription",
                        TableDescription.DELETING,
                        List.of(),
                        _ -> TableDescription.DELETING);
    }

    private List<SchemaTransformation> drop(Call call, ItemTable table, DdlContext context) {
        if (table.option().has(OptionKey.DELETION_PROTECTION)) {
            throw ApiException.validation(
                    "Resource cannot be deleted as it is currently protected against deletion. Disable deletion protection first.");
        }
        TableRegions regions = new TableRegions(backend, table, call.region());
        String replica = regions.replicaToDelete();
        if (replica != null) {
            RegionEdit edit = new RegionEdit(regions, table.schema().options(), context);
            edit.delete(replica);
            return List.of(TableChanges.alter(table.schema(), edit.finish(null)));
        }
        return Stream.concat(
                        table.keyspace().viewsOf(table.schema()).stream(),
                        Stream.of(table.schema()))
                .map(TableChanges::drop)
                .toList();
    }

    private void updateExpiry(Call call, Output out) {
        String member = "TimeToLiveSpecification";
        Input in = call.input();
        String name = TableCreation.readName(in);
        Input given =
                Objects.requireNonNullElse(in.required(member).object(member), new Input(Map.of()));
        boolean enables = given.required("Enabled").bool("Enabled", false);
        String attribute = given.requiredString("AttributeName", 1, 255);
        in.check();
        String stored = enables ? CqlNames.storable(attribute) : null;
        changes.changeOption(
                call,
                name,
                option -> {
                    String current = option.get(OptionKey.EXPIRY_ATTRIBUTE);
                    if (current != null && !current.equals(attribute)) {
                        throw ApiException.validation(
                                "TimeToLive is active on a different AttributeName: current AttributeName is "
                                        + current);
                    } else if (Objects.equals(current, stored)) {
                        throw ApiException.validation(
                                "TimeToLive is already " + (enables ? "enabled" : "disabled"));
                    }
                    return option.with(OptionKey.EXPIRY_ATTRIBUTE, stored);
                });
        out.beginObject(member).put("Enabled", enables).put("AttributeName", attribute).endObject();
    }

    private void describeExpiry(Call call, Output out) {
        String attribute = tables.existing(TableCreation.readName(call.input())).expiryAttribute();
        out.beginObject("TimeToLiveDescription")
                .put("TimeToLiveStatus", attribute == null ? "DISABLED" : "ENABLED")
                .put("AttributeName", attribute)
                .endObject();
    }
}
