package io.helenus.engine.dynamodb.table;

import io.helenus.engine.backup.TableBackupName;
import io.helenus.engine.dynamodb.api.Arns;
import io.helenus.engine.dynamodb.api.Backend;
import io.helenus.engine.dynamodb.api.Call;
import io.helenus.engine.dynamodb.api.Output;
import io.helenus.engine.schema.TableRestore;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.options.DynamoOption;
import io.helenus.engine.schema.options.DynamoOption.OptionKey;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Writes the members of a `TableDescription`.
record TableDescription(Backend backend, ItemTable table, Call call, Output out) {
    static final String ACTIVE = "ACTIVE";
    static final String CREATING = "CREATING";
    static final String UPDATING = "UPDATING";
    static final String DELETING = "DELETING";

    /// The state of an index that is reported as `CREATING` with `Backfilling`.
    static final String BACKFILLING = "BACKFILLING";

    /// DynamoDB has no status for this. Tools would keep waiting for `CREATING`, and could not delete a table whose
    /// description is an error.
    private static final String RESTORE_FAILED = "RESTORE_FAILED";

    String status() {
        if (!table.schema().isIncomplete()) {
            return new TableRegions(backend, table, call.region()).status();
        }
        return table.schema().isBeingRestored() || table.schema().isBeingImported()
                ? CREATING
                : RESTORE_FAILED;
    }

    void writeCreated() {
        write("TableDescription", CREATING, table.indexes(), _ -> CREATING);
    }

    /// @param indexes may include one that has just been deleted
    void write(
            String member,
            String status,
            List<ItemIndex> indexes,
            Function<ItemIndex, String> indexStatus) {
        DynamoOption option = table.option();
        out.beginObject(member).beginArray("AttributeDefinitions");
        table.attributeTypes()
                .forEach((name, type) ->
                        out.beginObject()
                                .put("AttributeName", name)
                                .put("AttributeType", type)
                                .endObject());
        out.endArray()
                .put("TableName", table.name())
                .put("TableStatus", status)
                .put("TableArn", Arns.table(call.region(), table.name()))
                .put("TableId", table.schema().id().toString())
                .put("CreationDateTime", ItemTable.createdAt(table.schema()))
                .put("DeletionProtectionEnabled", option.has(OptionKey.DELETION_PROTECTION));
        KeyAttribute.writeKeySchema(table.keys(), 1, out);
        size("TableSizeBytes", null);
        throughput(option, status);
        features(option);
        restoreSummary();
        new TableRegions(backend, table, call.region()).describe(out);
        for (boolean isGlobal : List.of(false, true)) {
            List<ItemIndex> some =
                    indexes.stream().filter(index -> index.isGlobal() == isGlobal).toList();
            if (!some.isEmpty()) {
                out.beginArray(isGlobal ? "GlobalSecondaryIndexes" : "LocalSecondaryIndexes");
                some.forEach(index -> index(index, indexStatus.apply(index)));
                out.endArray();
            }
        }
        out.endObject();
    }

    private void restoreSummary() {
        TableRestore restore = table.schema().restore();
        if (restore != null) {
            String source = sourceName(restore.source());
            TableBackupName backup = OnDemandBackups.backupOf(table.schema());
            if (backup != null && (source == null || !backup.mayBeOf(source))) {
                source = backup.table();
            }
            out.beginObject("RestoreSummary")
                    .put(
                            "SourceBackupArn",
                            backup == null || source == null
                                    ? null
                                    : BackupDescription.arn(call.region(), source, backup))
                    .put(
                            "SourceTableArn",
                            source == null ? null : Arns.table(call.region(), source))
                    .put("RestoreDateTime", restore.source().moment())
                    .put("RestoreInProgress", table.schema().isBeingRestored())
                    .endObject();
        }
    }

    /// Null if no table of the API has the source's name any longer, because its name in CQL may be a hash.
    private @Nullable String sourceName(TableRestore.Source source) {
        TableSchema named = table.keyspace().table(source.table());
        return named != null && named.keyspace().equals(source.keyspace())
                ? CqlNames.apiName(named)
                : null;
    }

    private void features(DynamoOption option) {
        boolean isOnDemand = !option.has(OptionKey.READ_CAPACITY);
        if (isOnDemand || option.has(OptionKey.ON_DEMAND_AT)) {
            out.beginObject("BillingModeSummary")
                    .put(
                            "BillingMode",
                            isOnDemand ? TableFeatures.ON_DEMAND : TableFeatures.PROVISIONED)
                    .put(
                            "LastUpdateToPayPerRequestDateTime",
                            Throughput.time(option, OptionKey.ON_DEMAND_AT))
                    .endObject();
        }
        ItemStream stream = table.stream();
        if (stream != null) {
            out.put("LatestStreamLabel", stream.label())
                    .put(
                            "LatestStreamArn",
                            Arns.stream(call.region(), table.name(), stream.label()));
            if (stream.isEnabled()) {
                out.beginObject("StreamSpecification")
                        .put("StreamEnabled", true)
                        .put("StreamViewType", stream.viewType())
                        .endObject();
            }
        }
        writeEncryption(backend, option, out);
        if (option.has(OptionKey.TABLE_CLASS)) {
            out.beginObject("TableClassSummary")
                    .put("TableClass", option.get(OptionKey.TABLE_CLASS))
                    .put("LastUpdateDateTime", Throughput.time(option, OptionKey.TABLE_CLASS_AT))
                    .endObject();
        }
    }

    static void writeEncryption(Backend backend, DynamoOption option, Output out) {
        // Earlier releases stored the request on any node, with the name of a key that was never
        // used.
        if (option.has(OptionKey.KMS_KEY) && backend.schemas().protections().encryptsAtRest()) {
            out.beginObject("SSEDescription")
                    .put("Status", "ENABLED")
                    .put("SSEType", "AES256")
                    .endObject();
        }
    }

    /// The name, key and projection of an index.
    static void writeLayout(ItemIndex index, Output out) {
        out.put("IndexName", index.name())
                .beginObject("Projection")
                .put("ProjectionType", index.projectionType())
                .put(
                        "NonKeyAttributes",
                        index.nonKeyAttributes().isEmpty() ? null : index.nonKeyAttributes())
                .endObject();
        KeyAttribute.writeKeySchema(index.keys(), index.partitionKeys().size(), out);
    }

    private void index(ItemIndex index, String state) {
        writeLayout(index, out.beginObject());
        out.put("IndexArn", Arns.index(call.region(), table.name(), index.name()));
        size("IndexSizeBytes", index);
        if (index.isGlobal()) {
            String status = state.equals(BACKFILLING) ? CREATING : state;
            out.put("IndexStatus", status);
            if (status.equals(CREATING) && index.option().has(OptionKey.BACKFILLING)) {
                out.put("Backfilling", state.equals(BACKFILLING));
            }
            throughput(index.option(), status);
        }
        out.endObject();
    }

    private void throughput(DynamoOption option, String status) {
        Throughput.describe(
                option, status.equals(CREATING), backend.wallMicros().getAsLong() / 1000, out);
    }

    private void size(String bytesMember, @Nullable ItemIndex index) {
        // The estimate of a small table is exact, and would show the size of each write. Clients
        // poll a table that is being filled.
        SizeEstimate size =
                call.caller().mayRead(table.schema()) && !table.schema().isIncomplete()
                        ? SizeEstimate.of(backend, table, index)
                        : new SizeEstimate(0, 0);
        out.put("ItemCount", size.items()).put(bytesMember, size.bytes());
    }
}
