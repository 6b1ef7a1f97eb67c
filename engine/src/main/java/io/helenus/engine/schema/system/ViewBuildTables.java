package io.helenus.engine.schema.system;

import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// `system.built_views` and `system.view_builds_in_progress`, which show the materialized views that are built from
/// this node's base rows, and `system_distributed.view_build_status`, which shows the same for every node.
public final class ViewBuildTables {
    /// Of `system_distributed`.
    public static final String CLUSTER_TABLE = "view_build_status";

    /// What a node says that has built a view.
    public static final String SUCCESS = "SUCCESS";

    /// A view.
    ///
    /// @param lastToken of the partitions that it has already
    /// @param partitions how many those are
    public record Row(
            String keyspace, String view, boolean isBuilt, long lastToken, long partitions) {}

    /// How far a node is with a view.
    ///
    /// @param status `STARTED`, `SUCCESS`, or `UNKNOWN` of a node that is down
    public record Status(
            String keyspace, String view, UUID hostId, String endpoint, String status) {
        /// Whether the view has all that the node has to give.
        public boolean isBuilt() {
            return status.equals(SUCCESS);
        }
    }

    private record Table(TableSchema schema, Consumer<RowConsumer> writer) implements VirtualTable {
        @Override
        public void rows(RowConsumer consumer) {
            writer.accept(consumer);
        }
    }

    private final Supplier<List<Row>> views;

    private ViewBuildTables(Supplier<List<Row>> views) {
        this.views = views;
    }

    public static List<VirtualTable> of(Supplier<List<Row>> views) {
        ViewBuildTables tables = new ViewBuildTables(views);
        TableSchema built = SystemSchema.definition(SchemaNames.SYSTEM, "built_views");
        TableSchema inProgress =
                SystemSchema.definition(SchemaNames.SYSTEM, "view_builds_in_progress");
        return List.of(
                new Table(built, consumer -> tables.built(built, consumer)),
                new Table(inProgress, consumer -> tables.inProgress(inProgress, consumer)));
    }

    /// @param schema of `system_distributed.view_build_status`
    public static VirtualTable ofCluster(TableSchema schema, Supplier<List<Status>> statuses) {
        return new Table(schema, consumer -> statuses(schema, statuses.get(), consumer));
    }

    private static void statuses(
            TableSchema schema, List<Status> all, VirtualTable.RowConsumer consumer) {
        List<Status> rows = new ArrayList<>(all);
        rows.sort(
                Comparator.comparing(ViewBuildTables::partitionKey, SchemaProjection::byToken)
                        .thenComparing(Status::hostId, ViewBuildTables::byUuid));
        for (Status row : rows) {
            consumer.row(
                    new VirtualRow(schema)
                            .text("keyspace_name", row.keyspace())
                            .text("view_name", row.view())
                            .set("host_id", Wire.uuid(row.hostId()))
                            .text("status", row.status())
                            .values());
        }
    }

    private static byte[] partitionKey(Status row) {
        ByteWriter key = new ByteWriter();
        for (String part : List.of(row.keyspace(), row.view())) {
            byte[] text = Wire.text(part);
            key.writeShort(text.length).writeBytes(text).writeByte(0);
        }
        return key.toArray();
    }

    private static int byUuid(UUID a, UUID b) {
        return NativeType.UUID.compare(Wire.uuid(a), Wire.uuid(b));
    }

    private List<Row> sorted(boolean areBuilt) {
        List<Row> rows = new ArrayList<>(views.get());
        rows.removeIf(row -> row.isBuilt() != areBuilt);
        rows.sort(
                Comparator.comparing(Row::keyspace, SchemaProjection::byToken)
                        .thenComparing(Row::view, SchemaNames.BYTE_ORDER));
        return rows;
    }

    private void built(TableSchema schema, VirtualTable.RowConsumer consumer) {
        for (Row row : sorted(true)) {
            consumer.row(
                    new VirtualRow(schema)
                            .text("keyspace_name", row.keyspace())
                            .text("view_name", row.view())
                            .set("status_replicated", Wire.bool(true))
                            .values());
        }
    }

    private void inProgress(TableSchema schema, VirtualTable.RowConsumer consumer) {
        for (Row row : sorted(false)) {
            consumer.row(
                    new VirtualRow(schema)
                            .text("keyspace_name", row.keyspace())
                            .text("view_name", row.view())
                            .text("start_token", Long.toString(Long.MIN_VALUE))
                            .text("end_token", Long.toString(Long.MAX_VALUE))
                            .set("keys_built", Wire.int64(row.partitions()))
                            .set("last_token", lastToken(row))
                            .values());
        }
    }

    private static byte @Nullable [] lastToken(Row row) {
        return row.lastToken() == Long.MIN_VALUE ? null : Wire.text(Long.toString(row.lastToken()));
    }
}
