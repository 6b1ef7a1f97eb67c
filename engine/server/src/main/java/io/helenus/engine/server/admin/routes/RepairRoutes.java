package io.helenus.engine.server.admin.routes;

import io.helenus.engine.maintenance.repair.RepairProgress;
import io.helenus.engine.maintenance.repair.RepairRequest;
import io.helenus.engine.maintenance.repair.RepairService;
import io.helenus.engine.maintenance.repair.TableRepairStatus;
import io.helenus.engine.replication.sync.AntiEntropyRepair;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.server.admin.SettingOverrides;
import io.helenus.engine.server.admin.TableSelection;
import io.helenus.engine.util.json.Json;
import io.helenus.gossip.ring.TokenRange;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The admin routes that run anti-entropy repair and report on it.
public record RepairRoutes(
        NodeControl node,
        TableSelection tables,
        RepairService repair,
        RowPlacement placement,
        SettingOverrides settings) {
    private static final Duration POLL = Duration.ofSeconds(5);

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.post(
                        "/v1/repair",
                        "Run anti-entropy repair. Tokens are strings. With `background`, returns the job's `id` at once.",
                        this::start,
                        "keyspace",
                        "tables",
                        "primary",
                        "start_token",
                        "end_token",
                        "datacenters",
                        "local",
                        "full",
                        "preview",
                        "threads",
                        "background"),
                AdminRoute.post(
                        "/v1/repair/await",
                        "Return a repair job's result, or its progress after 5 s.",
                        this::await,
                        "id"),
                AdminRoute.change(
                        "POST",
                        "/v1/repair/cancel",
                        "Cancel the repairs that an operator has started.",
                        _ -> Json.object().put("cancelled", repair.cancel())),
                AdminRoute.get(
                        "/v1/repair",
                        "The repair status of tables, and the latest jobs.",
                        this::status,
                        "keyspace",
                        "tables"),
                AdminRoute.change(
                        "POST",
                        "/v1/repair/enable",
                        "Turn automatic repair on.",
                        _ -> setAutomatic(true)),
                AdminRoute.change(
                        "POST",
                        "/v1/repair/disable",
                        "Turn automatic repair off.",
                        _ -> setAutomatic(false)));
    }

    private List<TableSchema> selected(AdminRequest request) {
        return tables.of(request).stream()
                .map(TableSelection.Stored::schema)
                .filter(table -> !SchemaNames.isSystem(table.keyspace()))
                .toList();
    }

    private CompletionStage<Json> start(AdminRequest request) {
        RepairRequest wanted = parse(request);
        CompletionStage<AntiEntropyRepair.Report> placing = wanted.isPreview() ? null : placeRows();
        if (placing != null) {
            return placing.thenApply(report ->
                    Json.object()
                            .put("tables", report.tables())
                            .put("bytes", report.bytes())
                            .put("partitions", report.partitions()));
        }
        RepairService.Started job;
        try {
            job = repair.start(wanted);
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(String.valueOf(e.getMessage()));
        } catch (IllegalStateException e) {
            throw AdminException.conflict(String.valueOf(e.getMessage()));
        }
        return request.flag("background")
                ? CompletableFuture.completedStage(
                        Json.object().put("id", job.id()).put("state", "running"))
                : job.end().thenApply(RepairRoutes::result);
    }

    private @Nullable CompletionStage<AntiEntropyRepair.Report> placeRows() {
        node.requireStarted();
        return placement.placeRows();
    }

    private RepairRequest parse(AdminRequest request) {
        long start = token(request, "start_token", Long.MIN_VALUE);
        long end = token(request, "end_token", Long.MAX_VALUE);
        if (start == end) {
            throw AdminException.invalid(
                    "The start and end tokens are both %s, but must differ".formatted(start));
        }
        long threads = request.whole("threads").orElse(1L);
        if (threads < 1 || threads > RepairRequest.THREADS_MAX) {
            throw AdminException.invalid(
                    "The number of job threads is %s, must be from 1 to %s"
                            .formatted(threads, RepairRequest.THREADS_MAX));
        }
        List<String> datacenters = request.texts("datacenters");
        if (request.flag("local")) {
            if (!datacenters.isEmpty()) {
                throw AdminException.invalid(
                        "A repair is limited either to the local or to the named data centers");
            }
            datacenters = List.of(node.info().datacenter());
        }
        return new RepairRequest(
                RepairRequest.Trigger.OPERATOR,
                selected(request).stream().map(TableSchema::id).toList(),
                new TokenRange(start, end),
                datacenters,
                request.flag("primary"),
                request.flag("full"),
                request.flag("preview"),
                (int) threads);
    }

    /// Tokens are texts, because JSON numbers lose precision in many clients.
    private static long token(AdminRequest request, String name, long otherwise) {
        String text = request.text(name).orElse(Long.toString(otherwise));
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            throw AdminException.invalid(
                    "The %s is '%s', must be a whole number from %s to %s"
                            .formatted(
                                    name.replace('_', ' '), text, Long.MIN_VALUE, Long.MAX_VALUE));
        }
    }

    private CompletionStage<Json> await(AdminRequest request) {
        long id = request.whole("id").orElseThrow(() -> AdminException.missing("id"));
        CompletionStage<RepairProgress> progress = repair.await(id, POLL.toNanos());
        if (progress == null) {
            throw AdminException.invalid("This node has no repair with id " + id);
        }
        return progress.thenApply(RepairRoutes::result);
    }

    private static Json result(RepairProgress job) {
        return switch (job.state()) {
            case RUNNING, COMPLETED -> job.toJson();
            case FAILED ->
                    throw new AdminException(
                            AdminException.Reason.FAILED,
                            "Repair did not complete: " + job.message());
            case CANCELLED ->
                    throw new AdminException(
                            AdminException.Reason.FAILED,
                            "Repair %s was cancelled".formatted(job.id()));
        };
    }

    private Json status(AdminRequest request) {
        List<TableSchema> selected = selected(request).stream().distinct().toList();
        Set<String> names =
                selected.stream().map(TableSchema::toString).collect(Collectors.toSet());
        boolean isAll = request.text("keyspace").isEmpty();
        List<Json> statuses = repair.status(selected).stream().map(RepairRoutes::json).toList();
        List<Json> jobs =
                repair.jobs().stream()
                        .filter(job -> isAll || job.tables().stream().anyMatch(names::contains))
                        .<Json>map(RepairProgress::toJson)
                        .toList();
        return Json.object()
                .put("automatic", repair.isAutomatic())
                .put("tables", new Json.Items(statuses))
                .put("jobs", new Json.Items(jobs));
    }

    private static Json json(TableRepairStatus table) {
        return Json.object()
                .put("keyspace", table.keyspace())
                .put("table", table.table())
                .put("tombstone_gc", table.tombstoneGc())
                .put("has_other_replicas", table.isShared())
                .put("verified_at", table.verifiedAtMillis())
                .put("fully_compared_at", table.fullAtMillis())
                .put("verified_fraction", table.verifiedShare())
                .putTexts("down_replicas", table.downReplicas())
                .put("purge_held_back", table.isPurgeHeldBack())
                .put("unreadable", table.unreadable());
    }

    private Json setAutomatic(boolean isEnabled) {
        settings.override("auto_repair_enabled", String.valueOf(isEnabled));
        return Json.object().put("automatic", isEnabled);
    }
}
