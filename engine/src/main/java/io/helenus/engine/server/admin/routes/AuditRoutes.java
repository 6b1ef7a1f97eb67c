package io.helenus.engine.server.admin.routes;

import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.audit.AuditCategory;
import io.helenus.engine.server.audit.AuditFilter;
import io.helenus.engine.server.audit.AuditLog;
import io.helenus.engine.server.audit.AuditOptions;
import io.helenus.engine.server.audit.RollCycle;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// Shows, enables and disables the audit log. Changes last until the node restarts.
public record AuditRoutes(AuditLog log) {
    private static final String PATH = "/v1/audit-log";

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get(PATH, "The options of the audit log.", _ -> state()),
                AdminRoute.change(
                        "POST",
                        PATH + "/enable",
                        "Turn the audit log on, with these `audit_logging_options`.",
                        this::enable,
                        "included_keyspaces",
                        "excluded_keyspaces",
                        "included_categories",
                        "excluded_categories",
                        "included_users",
                        "excluded_users",
                        "roll_cycle",
                        "block",
                        "max_queue_weight",
                        "max_log_size"),
                AdminRoute.change(
                        "POST", PATH + "/disable", "Turn the audit log off.", _ -> disable()));
    }

    private Json state() {
        AuditOptions options = log.options();
        Json.Members state =
                Json.object()
                        .put("enabled", options.enabled())
                        .put("logger", "FileAuditLogger")
                        .put("audit_logs_dir", options.directory().toString())
                        .put("roll_cycle", options.rollCycle().name())
                        .put("block", options.block())
                        .put("max_log_size", options.logBytesMax())
                        .put("max_queue_weight", options.queueBytesMax());
        put(state, "keyspaces", options.filter().keyspaces());
        put(state, "categories", options.filter().categories());
        put(state, "users", options.filter().users());
        return state.put("dropped_records", log.droppedRecords());
    }

    private static void put(Json.Members state, String name, AuditFilter.Selection<?> selection) {
        state.putTexts("included_" + name, sorted(selection.included()));
        state.putTexts("excluded_" + name, sorted(selection.excluded()));
    }

    private static List<String> sorted(Set<?> values) {
        return values.stream().map(Object::toString).sorted().toList();
    }

    /// What the request leaves out keeps its value.
    private Json enable(AdminRequest request) throws IOException {
        AuditOptions now = log.options();
        AuditFilter filter = now.filter();
        AuditOptions wanted;
        try {
            wanted =
                    new AuditOptions(
                            true,
                            now.directory(),
                            new AuditFilter(
                                    selection(
                                            request, "keyspaces", filter.keyspaces(), Set::copyOf),
                                    selection(
                                            request,
                                            "categories",
                                            filter.categories(),
                                            AuditCategory::named),
                                    selection(request, "users", filter.users(), Set::copyOf)),
                            request.text("roll_cycle")
                                    .map(RollCycle::named)
                                    .orElse(now.rollCycle()),
                            request.has("block") ? request.flag("block") : now.block(),
                            request.whole("max_queue_weight").orElse(now.queueBytesMax()),
                            request.whole("max_log_size").orElse(now.logBytesMax()));
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(String.valueOf(e.getMessage()));
        }
        log.enable(wanted);
        return state();
    }

    private static <T> AuditFilter.Selection<T> selection(
            AdminRequest request,
            String name,
            AuditFilter.Selection<T> now,
            Function<Collection<String>, Set<T>> parser) {
        return new AuditFilter.Selection<>(
                values(request, "included_" + name, now.included(), parser),
                values(request, "excluded_" + name, now.excluded(), parser));
    }

    private static <T> Set<T> values(
            AdminRequest request,
            String parameter,
            Set<T> now,
            Function<Collection<String>, Set<T>> parser) {
        if (!request.has(parameter)) {
            return now;
        }
        return parser.apply(
                request.texts(parameter).stream()
                        .map(String::strip)
                        .filter(text -> !text.isEmpty())
                        .toList());
    }

    private Json disable() {
        log.close();
        return state();
    }
}
