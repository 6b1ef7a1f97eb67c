package io.helenus.engine.node.maintenance;

import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.node.service.NodeService;
import io.helenus.engine.schema.system.BackgroundTasksTable;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.util.background.TaskStatus;
import io.helenus.engine.util.json.Json;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Serves the status of the node's background tasks, as `GET /v1/tasks` and as `system_views.background_tasks`.
public final class NodeTaskStatus implements NodeService {
    private final NodeContext node;

    public NodeTaskStatus(NodeContext node) {
        this.node = node;
    }

    @Override
    public List<VirtualTable> virtualTables() {
        return List.of(BackgroundTasksTable.of(this::statuses));
    }

    @Override
    public List<AdminRoute> routes(NodeControl control) {
        return List.of(
                AdminRoute.get(
                        "/v1/tasks", "The status of the background tasks.", _ -> json(statuses())));
    }

    private List<TaskStatus> statuses() {
        Instant now = Instant.EPOCH.plus(node.wallMicros().getAsLong(), ChronoUnit.MICROS);
        return node.tasks().statuses(now);
    }

    private static Json json(List<TaskStatus> tasks) {
        return Json.object()
                .put("tasks", new Json.Items(tasks.stream().map(NodeTaskStatus::json).toList()));
    }

    private static Json json(TaskStatus task) {
        return Json.object()
                .put("name", task.name())
                .put("description", task.description())
                .put("state", task.state().text())
                .put("runs", task.runs())
                .put("failures", task.failures())
                .put("last_run_at", millis(task.lastRun()))
                .put("next_run_at", millis(task.nextRun()))
                .put("last_error", Objects.requireNonNullElse(task.lastError(), ""))
                .put("last_error_at", millis(task.lastErrorAt()));
    }

    /// 0 for none, as in the other routes.
    private static long millis(@Nullable Instant time) {
        return time == null ? 0 : time.toEpochMilli();
    }
}
