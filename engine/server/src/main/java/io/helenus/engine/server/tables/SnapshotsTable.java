package io.helenus.engine.server.tables;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.ComputedTable;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.schema.system.VirtualRow;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.storage.Snapshots;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.snapshot.Snapshot;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// `system_views.snapshots`: what `nodetool listsnapshots` shows, read from disk for each query.
public final class SnapshotsTable {
    public static final TableSchema SCHEMA =
            SystemSchema.view("snapshots", "available snapshots")
                    .partitionKey("name", NativeType.TEXT)
                    .clustering("keyspace_name", NativeType.TEXT)
                    .clustering("table_name", NativeType.TEXT)
                    .regular("created_at", NativeType.TIMESTAMP)
                    .regular("ephemeral", NativeType.BOOLEAN)
                    .regular("expires_at", NativeType.TIMESTAMP)
                    .regular("size_on_disk", NativeType.BIGINT)
                    .regular("true_size", NativeType.BIGINT)
                    .build();

    private SnapshotsTable() {}

    static VirtualTable of(StorageEngine storage) {
        return ComputedTable.of(
                        SCHEMA,
                        rows ->
                                list(storage.snapshots(), rows.names("name"))
                                        .forEach(each -> write(each, rows.add())))
                .blocking();
    }

    private static List<Snapshot> list(Snapshots snapshots, @Nullable Set<String> tags) {
        try {
            return snapshots.list(tag -> tags == null || tags.contains(tag));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(Snapshot snapshot, VirtualRow out) {
        out.text("name", snapshot.tag())
                .text("keyspace_name", snapshot.keyspace())
                .text("table_name", snapshot.table())
                .time("created_at", snapshot.createdAt())
                .set("ephemeral", Wire.bool(snapshot.ephemeral()))
                .time("expires_at", snapshot.expiresAt())
                .set("size_on_disk", Wire.int64(snapshot.bytes()))
                .set("true_size", Wire.int64(snapshot.ownBytes()));
    }
}
