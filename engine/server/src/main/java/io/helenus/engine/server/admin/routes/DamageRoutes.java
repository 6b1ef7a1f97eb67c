package io.helenus.engine.server.admin.routes;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.TableSelection;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.manifest.Manifest;
import io.helenus.engine.storage.manifest.MissingRanges;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The routes that list damaged SSTables and check them again.
public record DamageRoutes(StorageEngine storage, TableSelection tables) {

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get(
                        "/v1/sstables/damaged",
                        "The SSTables known to be corrupt.",
                        _ -> damaged()),
                AdminRoute.change(
                        "POST",
                        "/v1/sstables/recheck",
                        "Verify corrupt SSTables again, and return intact ones to service.",
                        this::recheck,
                        "files"));
    }

    private Json damaged() {
        List<Json> found = new ArrayList<>();
        for (TableStore table : storage.tables()) {
            for (SSTable sstable : table.sstables()) {
                RuntimeException damage = sstable.damage();
                if (damage != null) {
                    found.add(
                            described(sstable).put("damage", String.valueOf(damage.getMessage())));
                }
            }
            addMissing(table, found);
        }
        for (TableSchema table : tables.unserved(List.of())) {
            found.add(
                    Json.object()
                            .put("file", Manifest.FILE_NAME)
                            .put("keyspace", table.keyspace())
                            .put("table", table.name())
                            .put("bytes", 0)
                            .put(
                                    "damage",
                                    String.valueOf(TableSelection.unserved(table).getMessage())));
        }
        return Json.object().put("damaged", new Json.Items(found));
    }

    private static void addMissing(TableStore table, List<Json> found) {
        MissingRanges missing = table.missingRanges();
        if (missing == null) {
            return;
        }
        for (MissingRanges.Entry entry : missing.entries()) {
            found.add(
                    Json.object()
                            .put("file", table.directory().resolve(entry.fileName()).toString())
                            .put("keyspace", table.name().keyspace())
                            .put("table", table.name().table())
                            .put("bytes", 0)
                            .put(
                                    "damage",
                                    (entry.generation() <= 0 ? entry.cause() : "discarded")
                                            + "; its token range has not been streamed from other replicas yet"));
        }
    }

    private static Json.Members described(SSTable sstable) {
        return Json.object()
                .put("file", sstable.path().toString())
                .put("keyspace", sstable.table().name().keyspace())
                .put("table", sstable.table().name().table())
                .put("bytes", sstable.file().bytes());
    }

    /// Reads files from their first byte to their last.
    private Json recheck(AdminRequest request) throws IOException {
        List<Json> answers = new ArrayList<>();
        int damaged = 0;
        for (SSTable sstable : tables.sstables(request)) {
            String damage;
            try {
                damage = sstable.table().recheck(sstable);
            } catch (IllegalArgumentException e) {
                throw AdminException.conflict(String.valueOf(e.getMessage()));
            }
            damaged += damage == null ? 0 : 1;
            answers.add(described(sstable).put("damage", damage));
        }
        return Json.object().put("files", new Json.Items(answers)).put("damaged", damaged);
    }
}
