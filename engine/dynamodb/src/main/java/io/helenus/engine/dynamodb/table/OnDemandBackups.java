package io.helenus.engine.dynamodb.table;

import io.helenus.engine.backup.BackedUpTable;
import io.helenus.engine.backup.BackupException;
import io.helenus.engine.backup.TableBackup;
import io.helenus.engine.backup.TableBackupName;
import io.helenus.engine.backup.TableBackupNames;
import io.helenus.engine.backup.TableBackups;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.auth.Permission;
import io.helenus.engine.dynamodb.api.ApiException;
import io.helenus.engine.dynamodb.api.Backend;
import io.helenus.engine.dynamodb.api.Call;
import io.helenus.engine.dynamodb.api.Input;
import io.helenus.engine.dynamodb.api.Operation;
import io.helenus.engine.dynamodb.api.Operations;
import io.helenus.engine.dynamodb.api.Output;
import io.helenus.engine.query.restore.RestoreStatement;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableRestore;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.schema.ddl.RestoreDdl;
import java.io.IOException;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// CreateBackup and the other operations on on-demand backups, which are the table backups of [TableBackups]. Blocks.
final class OnDemandBackups {
    private static final int PAGE_MAX = 100;

    /// A store that hangs must not occupy all the requests that the node can run.
    private static final int CALLS_MAX = 32;

    private static final Pattern ARN =
            Pattern.compile(
                    "arn:[\\w-]+:dynamodb:[^:]*:[^:]*:table/([\\w.-]{3,255})/backup/([\\w-]+)");

    private final Backend backend;
    private final ItemTables tables;
    private final TableChanges changes;
    private final Semaphore calls = new Semaphore(CALLS_MAX);

    private interface StoreOperation {
        void run(Call call, Output out) throws IOException;
    }

    private OnDemandBackups(Backend backend, ItemTables tables) {
        this.backend = backend;
        this.tables = tables;
        changes = new TableChanges(backend);
    }

    static void register(Operations operations, Backend backend, ItemTables tables) {
        OnDemandBackups own = new OnDemandBackups(backend, tables);
        operations
                .add("CreateBackup", own.bounded(own::create))
                .add("DescribeBackup", own.bounded(own::describe))
                .add("ListBackups", own.bounded(own::list))
                .add("DeleteBackup", own.bounded(own::delete))
                .add("RestoreTableFromBackup", own.bounded(own::restore));
        TableBackups backups = backend.backups();
        if (backups != null) {
            backups.watch(); // this node may have stopped during a backup
        }
    }

    private Operation bounded(StoreOperation operation) {
        return (call, out) -> {
            if (!calls.tryAcquire()) {
                throw ApiException.of(
                        "LimitExceededException",
                        "This node is running %s requests for backups, which is the limit"
                                .formatted(CALLS_MAX));
            }
            try {
                operation.run(call, out);
            } catch (IOException e) {
                throw ApiException.unavailable(
                        call.operation() + " failed: " + BackupException.describe(e));
            } finally {
                calls.release();
            }
        };
    }

    private void create(Call call, Output out) throws IOException {
        Input in = call.input();
        String label =
                Objects.requireNonNullElse(
                        in.required("BackupName").resourceName("BackupName"), "");
        String name = TableCreation.readName(in);
        ItemTable table = tables.find(name);
        if (table == null) {
            throw ApiException.of(
                    "TableNotFoundException", "Table not found: " + ItemTables.nameOf(name));
        }
        TableSchema schema = table.schema();
        call.caller().require(Permission.ALTER, schema);
        call.caller().require(Permission.SELECT, schema);
        TableBackups backups = backend.backups();
        ClusterState state = backend.cluster().state();
        // Tools retry a ContinuousBackupsUnavailableException for minutes.
        if (backups == null) {
            throw ApiException.validation(
                    "CreateBackup needs a place for backups: set backup_location on every node");
        } else if (schema.isIncomplete()) {
            throw ApiException.of(
                    "TableInUseException",
                    "The restore of table %s has not completed".formatted(table.name()));
        }
        SizeEstimate size = SizeEstimate.of(backend, table, null);
        TableBackup backup =
                backups.create(
                        new BackedUpTable(
                                schema.id(),
                                schema.incarnation(),
                                state.epoch(),
                                schema.keyspace(),
                                table.name(),
                                label,
                                new LocalRegion(backend).name(),
                                size.items(),
                                size.bytes()));
        BackupDescription description = new BackupDescription(backend, backup, call.region(), out);
        description.writeDetails(description.status());
    }

    private void describe(Call call, Output out) throws IOException {
        TableBackup backup = readable(call, readArn(call.input()));
        BackupDescription description = new BackupDescription(backend, backup, call.region(), out);
        description.write(description.status(), sourceOf(backup));
    }

    private void list(Call call, Output out) throws IOException {
        Input in = call.input();
        String table = in.has("TableName") ? in.tableName() : null;
        int limit = Objects.requireNonNullElse(in.integer("Limit", 1, PAGE_MAX), PAGE_MAX);
        Instant from = Objects.requireNonNullElse(in.time("TimeRangeLowerBound"), Instant.MIN);
        Instant to = Objects.requireNonNullElse(in.time("TimeRangeUpperBound"), Instant.MAX);
        String start = in.string("ExclusiveStartBackupArn", 37, 1024);
        String type = in.oneOf("BackupType", "USER", "SYSTEM", "AWS_BACKUP", "ALL");
        in.check();
        String name = table == null ? null : ItemTables.nameOf(table);
        String after = start == null ? "" : nameIn(start).id();
        TableBackups backups = backend.backups();
        String last = null;
        out.beginArray("BackupSummaries");
        if (backups != null && (type == null || type.equals("USER") || type.equals("ALL"))) {
            BackupAccess access = access(call);
            int count = 0;
            TableBackupNames.Cursor names = backups.names(name, after);
            for (TableBackupName each = names.next(); each != null; each = names.next()) {
                boolean mayMatch = name == null || each.mayBeOf(name);
                TableBackup backup = mayMatch ? backups.findListed(each) : null;
                if (backup != null
                        && (name == null || name.equals(backup.table().name()))
                        && !backup.takenAt().isBefore(from)
                        && backup.takenAt().isBefore(to)
                        && isListedHere(backup)
                        && access.mayList(backup)) {
                    if (count++ == limit) {
                        out.endArray().put("LastEvaluatedBackupArn", last);
                        return;
                    }
                    BackupDescription description =
                            new BackupDescription(backend, backup, call.region(), out);
                    description.writeSummary();
                    last = description.arn();
                }
            }
        }
        out.endArray();
    }

    /// A region lists its own backups, and those of regions that no longer serve requests.
    private boolean isListedHere(TableBackup backup) {
        ClusterState state = backend.cluster().state();
        String region = backup.table().region();
        return region.equals(new LocalRegion(backend).name())
                || state.nodesIn(region).isEmpty()
                || state.operations().failovers().containsKey(region);
    }

    private void delete(Call call, Output out) throws IOException {
        TableBackup backup = readable(call, readArn(call.input()));
        access(call).require(Permission.DROP, backup);
        requireAvailable(backup);
        if (backend.schemas().current().tablesWith(TableTrait.RESTORE).stream()
                .anyMatch(table ->
                        table.isBeingRestored() && backup.name().equals(backupOf(table)))) {
            throw inUse(backup, "a table is being restored from it");
        }
        ItemTable source = sourceOf(backup);
        if (!backups().delete(backup)) {
            throw inUse(backup, "the object store refuses its deletion");
        }
        new BackupDescription(backend, backup, call.region(), out).write("DELETED", source);
    }

    /// Refuses the deletion of a table whose backup is incomplete, as DynamoDB does: after a failure, the nodes need the table again.
    static void requireNoIncompleteBackup(
            Backend backend, ItemTables tables, Call call, String name) {
        TableBackups backups = backend.backups();
        ItemTable table = backups == null ? null : tables.findStored(name);
        if (backups == null || table == null) {
            return;
        }
        call.caller().require(Permission.DROP, table.schema());
        try {
            if (backups.findIncomplete(table.schema(), table.name()) != null) {
                throw ApiException.inUse(
                        "Attempt to change a resource which is still in use: A backup of table %s is being created. Wait until it is AVAILABLE"
                                .formatted(table.name()));
            }
        } catch (IOException e) {
            throw ApiException.unavailable(
                    "Checking that the backups of table %s are complete failed: %s"
                            .formatted(table.name(), BackupException.describe(e)));
        }
    }

    /// The on-demand backup from which a table was restored; null if it had another source.
    static @Nullable TableBackupName backupOf(TableSchema table) {
        TableRestore restore = table.restore();
        TableRestore.Parallel parallel = restore == null ? null : restore.parallel();
        return parallel == null ? null : TableBackupName.parse(parallel.plan().origin().backup());
    }

    private void restore(Call call, Output out) throws IOException {
        Input in = call.input();
        String arn = in.requiredString("BackupArn", 37, 1024);
        TableRecovery request = new TableRecovery(in);
        changes.requireCreate(call);
        TableBackup backup = readable(call, arn);
        requireAvailable(backup);
        request.requireUnusedTarget(tables);
        // As in DynamoDB, indexes and capacity are those of the backup.
        ItemTable source = sourceOf(backup);
        if (source == null) {
            throw notFound(arn);
        }
        access(call).requireUnmasked(backup, source.schema());
        String keyspace = backend.keyspace();
        String stored =
                CqlNames.ofNewTable(
                        backend.schemas().current(),
                        keyspace,
                        request.target(),
                        new LocalRegion(backend).name());
        var names =
                new RestoreStatement(
                        keyspace, stored, source.schema().keyspace(), source.schema().name(), null);
        RestoreDdl ddl =
                ContinuousBackups.await(
                        backend.archive().prepareFromBackup(backup.header().name(), names));
        ItemTable table =
                changes.create(
                        call,
                        request.target(),
                        (schema, context) -> request.plan(backend, source, ddl, schema, context));
        new TableDescription(backend, table, call, out).writeCreated();
    }

    /// The table as the backup has it, or as it is now if the backup is incomplete.
    private @Nullable ItemTable sourceOf(TableBackup backup) throws IOException {
        ClusterState stored = backups().stateOf(backup);
        Schema schema = stored == null ? backend.schemas().current() : stored.schema();
        TableSchema table = backup.table().in(schema);
        return table == null
                ? null
                : ItemTable.offline(
                        Objects.requireNonNull(schema.keyspace(table.keyspace())), table);
    }

    private static String readArn(Input in) {
        String arn = in.requiredString("BackupArn", 37, 1024);
        in.check();
        return arn;
    }

    private static TableBackupName nameIn(String arn) {
        Matcher parts = ARN.matcher(arn);
        if (!parts.matches()) {
            throw ApiException.validation(
                    "Invalid Backup ARN: it must have the form arn:aws:dynamodb:REGION:ACCOUNT:table/TABLE/backup/ID");
        }
        return new TableBackupName(parts.group(1), parts.group(2));
    }

    private TableBackup readable(Call call, String arn) throws IOException {
        TableBackupName name = nameIn(arn);
        TableBackup backup =
                backend.backups() != null && name.equals(TableBackupName.parse(name.toString()))
                        ? backups().find(name)
                        : null;
        if (backup == null) {
            throw notFound(arn);
        }
        access(call).require(Permission.SELECT, backup);
        return backup;
    }

    private BackupAccess access(Call call) {
        return new BackupAccess(backups(), backend.cluster().state(), call.caller());
    }

    private TableBackups backups() {
        return Objects.requireNonNull(backend.backups());
    }

    private static void requireAvailable(TableBackup backup) {
        if (!backup.isComplete()) {
            throw inUse(backup, "it is being created");
        }
    }

    private static ApiException inUse(TableBackup backup, String reason) {
        return ApiException.of(
                "BackupInUseException",
                "Backup %s is in use: %s".formatted(backup.table().label(), reason));
    }

    private static ApiException notFound(String arn) {
        return ApiException.of("BackupNotFoundException", "Backup not found: " + arn);
    }
}
