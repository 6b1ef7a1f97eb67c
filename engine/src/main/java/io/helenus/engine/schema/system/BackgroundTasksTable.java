package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import io.helenus.engine.util.background.TaskStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// `system_views.background_tasks`: what `nodetool tasks` shows.
public final class BackgroundTasksTable extends ListedTable<TaskStatus> {
    private static final TableSchema SCHEMA =
            SystemSchema.view("background_tasks", "The work that this node does by itself")
                    .partitionKey("name", NativeType.TEXT)
                    .regular("description", NativeType.TEXT)
                    .regular("failures", NativeType.INT)
                    .regular("last_error", NativeType.TEXT)
                    .regular("last_error_at", NativeType.TIMESTAMP)
                    .regular("last_run_at", NativeType.TIMESTAMP)
                    .regular("next_run_at", NativeType.TIMESTAMP)
                    .regular("runs", NativeType.BIGINT)
                    .regular("state", NativeType.TEXT)
                    .build();

    public BackgroundTasksTable(Supplier<List<TaskStatus>> tasks) {
        super(
                SCHEMA,
                tasks,
                Comparator.comparing(task -> Wire.text(task.name()), SchemaProjection::byToken));
    }

    public static TableSchema definition() {
        return SCHEMA;
    }

    @Override
    VirtualRow write(TaskStatus task, VirtualRow row) {
        return row.text("name", task.name())
                .text("description", task.description())
                .text("state", task.state().text())
                .set("runs", Wire.int64(task.runs()))
                .set("failures", Wire.int32(task.failures()))
                .set("last_run_at", timestamp(task.lastRun()))
                .set("next_run_at", timestamp(task.nextRun()))
                .set("last_error", task.lastError() == null ? null : Wire.text(task.lastError()))
                .set("last_error_at", timestamp(task.lastErrorAt()));
    }

    private static byte @Nullable [] timestamp(@Nullable Instant time) {
        return time == null ? null : Wire.int64(time.toEpochMilli());
    }
}
