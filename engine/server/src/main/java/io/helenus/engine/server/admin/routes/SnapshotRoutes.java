package io.helenus.engine.server.admin.routes;

import io.helenus.engine.schema.ChangeLogTable;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.SettingOverrides;
import io.helenus.engine.server.admin.TableSelection;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.snapshot.Snapshot;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The routes for snapshots and incremental backups.
///
/// @param wallMillis milliseconds since 1970, for the names of snapshots
public record SnapshotRoutes(
        StorageEngine storage,
        TableSelection tables,
        LongSupplier wallMillis,
        SettingOverrides settings) {
    private static final long SECONDS_MIN = 60;
    private static final long SECONDS_MAX = 100L * 366 * 24 * 3600;

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get(
                        "/v1/snapshots",
                        "The snapshots, including those of dropped tables.",
                        _ -> list()),
                AdminRoute.post(
                        "/v1/snapshots",
                        "Snapshot everything, `keyspaces`, one `table` of a keyspace, or `tables` by qualified name.",
                        this::create,
                        "tag",
                        "keyspaces",
                        "table",
                        "tables",
                        "skip_flush",
                        "ttl_seconds"),
                AdminRoute.change(
                        "DELETE",
                        "/v1/snapshots",
                        "Delete the snapshots with a `tag`, or `all`, which can be limited by age or creation time.",
                        this::delete,
                        "tag",
                        "all",
                        "keyspaces",
                        "older_than_seconds",
                        "older_than_timestamp"),
                AdminRoute.get("/v1/backup", "Whether `incremental_backups` is on.", _ -> backup()),
                AdminRoute.change(
                        "POST",
                        "/v1/backup/enable",
                        "Turn `incremental_backups` on.",
                        _ -> setBackup(true)),
                AdminRoute.change(
                        "POST",
                        "/v1/backup/disable",
                        "Turn `incremental_backups` off.",
                        _ -> setBackup(false)));
    }

    private Json list() throws IOException {
        List<Snapshot> all = storage.snapshots().list();
        return Json.object()
                .putItems("snapshots", all, SnapshotRoutes::json)
                .put("true_size_bytes", all.stream().mapToLong(Snapshot::ownBytes).sum());
    }

    private static Json json(Snapshot snapshot) {
        return Json.object()
                .put("tag", snapshot.tag())
                .put("keyspace", snapshot.keyspace())
                .put("table", snapshot.table())
                .put("directory", snapshot.directory().toString())
                .put("created_at", text(snapshot.createdAt()))
                .put("expires_at", text(snapshot.expiresAt()))
                .put("ephemeral", snapshot.ephemeral())
                .put("size_on_disk_bytes", snapshot.bytes())
                .put("true_size_bytes", snapshot.ownBytes());
    }

    private static @Nullable String text(@Nullable Instant instant) {
        return instant == null ? null : instant.toString();
    }

    private CompletionStage<Json> create(AdminRequest request) {
        String tag = request.text("tag").orElseGet(() -> Long.toString(wallMillis.getAsLong()));
        Duration timeToLive =
                request.whole("ttl_seconds").map(SnapshotRoutes::duration).orElse(null);
        List<TableStore> chosen =
                chosen(request).stream()
                        .filter(table -> !ChangeLogTable.isLog(table.schema()))
                        .map(TableSelection.Stored::store)
                        .toList();
        CompletableFuture<?>[] flushes =
                chosen.stream()
                        .filter(table -> !request.flag("skip_flush") && !table.isClean())
                        .map(TableStore::flush)
                        .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(flushes)
                .thenApply(_ -> {
                    try {
                        storage.snapshots().create(chosen, tag, timeToLive);
                    } catch (IllegalArgumentException e) {
                        throw AdminException.invalid("", e);
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                    return Json.object().put("tag", tag).put("tables", chosen.size());
                });
    }

    private static Duration duration(long seconds) {
        if (seconds < SECONDS_MIN || seconds > SECONDS_MAX) {
            throw AdminException.invalid(
                    "ttl_seconds is %s, must be from %s to %s"
                            .formatted(seconds, SECONDS_MIN, SECONDS_MAX));
        }
        return Duration.ofSeconds(seconds);
    }

    /// By full names, or by keyspaces and perhaps a table that is in each of them, or all.
    private Collection<TableSelection.Stored> chosen(AdminRequest request) {
        List<String> names = request.texts("tables");
        List<String> keyspaces = request.texts("keyspaces");
        String table = request.text("table").orElse("");
        if (!names.isEmpty() && !(keyspaces.isEmpty() && table.isEmpty())) {
            throw AdminException.invalid(
                    "parameter 'tables' names tables in full: there must be no 'keyspaces' or"
                            + " 'table' beside it");
        }
        if (!table.isEmpty() && keyspaces.size() != 1) {
            throw AdminException.invalid(
                    "When specifying the table for a snapshot, you must specify one and only one"
                            + " keyspace");
        }
        if (names.isEmpty() && table.isEmpty()) {
            List<TableSchema> unserved = tables.unserved(keyspaces);
            if (!unserved.isEmpty()) { // a backup must not lack it silently
                throw TableSelection.unserved(unserved.getFirst());
            }
        }
        if (names.isEmpty() && keyspaces.isEmpty()) {
            return tables.of(null, List.of());
        }
        List<TableSelection.Stored> found = new ArrayList<>();
        for (String keyspace : keyspaces) {
            found.addAll(tables.of(keyspace, table.isEmpty() ? List.of() : List.of(table)));
        }
        for (String name : names) {
            int dot = name.indexOf('.');
            if (dot < 1) {
                throw AdminException.invalid(
                        "'%s' is not of the form keyspace.table".formatted(name));
            }
            found.addAll(tables.of(name.substring(0, dot), List.of(name.substring(dot + 1))));
        }
        return found;
    }

    private Json delete(AdminRequest request) throws IOException {
        String tag = request.text("tag").orElse("");
        boolean all = request.flag("all");
        List<String> keyspaces = request.texts("keyspaces");
        if (tag.isEmpty() && !all) {
            throw AdminException.invalid("Specify snapshot name or --all");
        }
        if (!tag.isEmpty() && all) {
            throw AdminException.invalid("Specify only one of snapshot name or --all");
        }
        Instant madeBefore = madeBefore(request, tag);
        int deleted =
                storage.snapshots()
                        .delete(
                                each -> all || each.equals(tag),
                                snapshot ->
                                        (keyspaces.isEmpty()
                                                        || keyspaces.contains(snapshot.keyspace()))
                                                && isBefore(snapshot.createdAt(), madeBefore));
        return Json.object().put("deleted", deleted);
    }

    /// @return null if it does not matter when a snapshot was made
    private @Nullable Instant madeBefore(AdminRequest request, String tag) {
        Long seconds = request.whole("older_than_seconds").orElse(null);
        String timestamp = request.text("older_than_timestamp").orElse("");
        if (seconds != null && !timestamp.isEmpty()) {
            throw AdminException.invalid(
                    "Specify only one of --older-than or --older-than-timestamp");
        }
        if (seconds == null && timestamp.isEmpty()) {
            return null;
        }
        if (!tag.isEmpty()) {
            throw AdminException.invalid(
                    "Specifying snapshot name together with %s flag is not allowed"
                            .formatted(
                                    seconds == null ? "--older-than-timestamp" : "--older-than"));
        }
        if (seconds == null) {
            try {
                return Instant.parse(timestamp);
            } catch (DateTimeParseException e) {
                throw AdminException.invalid(
                                "Parameter --older-than-timestamp has to be a valid instant in ISO format.")
                        .causedBy(e);
            }
        }
        if (seconds < 0 || seconds > SECONDS_MAX) {
            throw AdminException.invalid(
                    "older_than_seconds is %s, must be from 0 to %s"
                            .formatted(seconds, SECONDS_MAX));
        }
        return Instant.ofEpochMilli(wallMillis.getAsLong()).minusSeconds(seconds);
    }

    /// One that does not say when it was made is not old.
    private static boolean isBefore(@Nullable Instant made, @Nullable Instant limit) {
        return limit == null || made != null && made.isBefore(limit);
    }

    private Json backup() {
        return Json.object().put("running", storage.isBackingUp());
    }

    private Json setBackup(boolean running) {
        settings.override("incremental_backups", String.valueOf(running));
        return backup();
    }
}
