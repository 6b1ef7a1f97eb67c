package io.helenus.engine.server.tables;

import io.helenus.engine.maintenance.repair.RepairProgress;
import io.helenus.engine.maintenance.repair.RepairService;
import io.helenus.engine.maintenance.repair.TableRepairStatus;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.ComputedTable;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.schema.system.VirtualRow;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import java.util.List;

/// `system_views.repair_status` and `repair_history`: what `nodetool repairstatus` shows.
public final class RepairTables {
    private static final TableSchema STATUS =
            SystemSchema.view(
                            "repair_status",
                            "When repair last verified this node's ranges of each table")
                    .partitionKey("keyspace_name", NativeType.TEXT)
                    .clustering("table_name", NativeType.TEXT)
                    .regular("down_replicas", NativeType.TEXT)
                    .regular("fully_compared_at", NativeType.TIMESTAMP)
                    .regular("has_other_replicas", NativeType.BOOLEAN)
                    .regular("purge_held_back", NativeType.BOOLEAN)
                    .regular("tombstone_gc", NativeType.TEXT)
                    .regular("verified_at", NativeType.TIMESTAMP)
                    .regular("verified_fraction", NativeType.DOUBLE)
                    .build();
    private static final TableSchema HISTORY =
            SystemSchema.view(
                            "repair_history",
                            "The running and latest repairs that this node has coordinated")
                    .partitionKey("id", NativeType.BIGINT)
                    .regular("bytes_read", NativeType.BIGINT)
                    .regular("bytes_sent", NativeType.BIGINT)
                    .regular("ended_at", NativeType.TIMESTAMP)
                    .regular("message", NativeType.TEXT)
                    .regular("rows_differed", NativeType.BIGINT)
                    .regular("segments", NativeType.BIGINT)
                    .regular("segments_done", NativeType.BIGINT)
                    .regular("started_at", NativeType.TIMESTAMP)
                    .regular("started_by", NativeType.TEXT)
                    .regular("state", NativeType.TEXT)
                    .regular("table_names", NativeType.TEXT)
                    .build();

    private RepairTables() {}

    public static List<TableSchema> definitions() {
        return List.of(STATUS, HISTORY);
    }

    public static List<VirtualTable> tables(RepairService service) {
        return List.of(
                ComputedTable.of(STATUS, service::status, RepairTables::status).blocking(),
                ComputedTable.of(HISTORY, service::jobs, RepairTables::job));
    }

    private static void setTime(VirtualRow out, String column, long millis) {
        if (millis != 0) {
            out.set(column, Wire.int64(millis));
        }
    }

    private static void status(TableRepairStatus row, VirtualRow out) {
        setTime(out, "verified_at", row.verifiedAtMillis());
        setTime(out, "fully_compared_at", row.fullAtMillis());
        out.text("keyspace_name", row.keyspace())
                .text("table_name", row.table())
                .text("down_replicas", String.join(",", row.downReplicas()))
                .set("has_other_replicas", Wire.bool(row.isShared()))
                .set("purge_held_back", Wire.bool(row.isPurgeHeldBack()))
                .text("tombstone_gc", row.tombstoneGc())
                .set("verified_fraction", Wire.float64(row.verifiedShare()));
    }

    private static void job(RepairProgress row, VirtualRow out) {
        setTime(out, "started_at", row.startedAtMillis());
        setTime(out, "ended_at", row.endedAtMillis());
        out.set("id", Wire.int64(row.id()))
                .set("bytes_read", Wire.int64(row.bytesRead()))
                .set("bytes_sent", Wire.int64(row.bytesSent()))
                .text("message", row.message())
                .set("rows_differed", Wire.int64(row.rows()))
                .set("segments", Wire.int64(row.segments()))
                .set("segments_done", Wire.int64(row.segmentsDone()))
                .text("started_by", row.request().trigger().text())
                .text("state", row.state().text())
                .text("table_names", String.join(",", row.tables()));
    }
}
