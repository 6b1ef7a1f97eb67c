package io.helenus.engine.server.admin.routes;

import io.helenus.engine.backup.BackupException;
import io.helenus.engine.backup.BackupHeader;
import io.helenus.engine.backup.archive.read.NotRestorableException;
import io.helenus.engine.backup.objectstore.StoreLocation;
import io.helenus.engine.backup.restore.RestoreRequest;
import io.helenus.engine.backup.restore.RestoreService;
import io.helenus.engine.backup.restore.RestoreStatus;
import io.helenus.engine.backup.restore.RestoreTarget;
import io.helenus.engine.backup.restore.cluster.AccessKeyRestore;
import io.helenus.engine.backup.restore.cluster.RecoveryPlanner;
import io.helenus.engine.backup.restore.cluster.RecoveryRequest;
import io.helenus.engine.backup.restore.cluster.RestoreSelection;
import io.helenus.engine.backup.restore.cluster.SourceProbe;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.auth.Roles;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.restore.TableRestorer;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.storage.encryption.MasterKey;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The admin routes behind `helenus backup restore`. All need a superuser: they read any location with the node's
/// credentials, and return password hashes. A POST blocks on a thread of the restore service; the admin port's
/// connection limit bounds their number.
///
/// @param archiveNow makes this cluster's nodes archive their latest writes, in case it is its own source
/// @param threads may block
public record RecoveryRoutes(
        RestoreService restores,
        ClusterMetadata cluster,
        Roles roles,
        SourceProbe probe,
        Supplier<CompletionStage<?>> archiveNow,
        Executor threads) {
    public static final String PATH = "/v1/restores";

    private static final List<String> SOURCE_PARAMETERS =
            List.of(
                    "from",
                    AdminRequest.KEYS,
                    "name",
                    "cluster",
                    "at",
                    "merge",
                    "accept_loss",
                    "map_dc");

    /// The routes admit only superusers, and the permissions on the table are those of the source.
    private static final TableRestorer.Client SUPERUSER =
            new TableRestorer.Client(null, (_, _) -> {}, null);

    @FunctionalInterface
    private interface Work<T> {
        T run() throws IOException, NotRestorableException;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get(
                                PATH,
                                "The nodes, the feature level and the state of each restored table.",
                                _ -> status())
                        .restricted(),
                post(
                        PATH + "/plan",
                        "Return the cluster, time, definitions and tables of a restore's source. Changes nothing.",
                        this::plan,
                        "keyspaces",
                        "tables",
                        "as",
                        "resume"),
                post(
                        PATH + "/access-keys",
                        "Restore the access keys of the given roles.",
                        this::restoreAccessKeys,
                        "roles"),
                post(
                        PATH,
                        "Start or resume the restore of a table. `as` is another `KEYSPACE.TABLE` for it, and `ignore` lists host ids.",
                        this::start,
                        "keyspace",
                        "table",
                        "as",
                        "rate",
                        "ignore"));
    }

    private static AdminRoute post(
            String path, String help, AdminRoute.Action action, String... parameters) {
        Set<String> all = new HashSet<>(SOURCE_PARAMETERS);
        all.addAll(List.of(parameters));
        return new AdminRoute("POST", path, help, all, action).restricted();
    }

    private Json status() {
        ClusterState state = cluster.state();
        List<Json> tables = new ArrayList<>();
        for (TableSchema table : state.schema().tablesWith(TableTrait.RESTORE)) {
            RestoreStatus status = restores.status(table.keyspace(), table.name());
            if (status != null) {
                tables.add(
                        Json.object()
                                .put("keyspace", table.keyspace())
                                .put("table", table.name())
                                .put("status", status.status().name().toLowerCase(Locale.ROOT))
                                .put("done_bytes", status.bytes())
                                .put("total_bytes", status.totalBytes())
                                .put("message", status.message())
                                .putTexts("damaged", status.damaged()));
            }
        }
        return Json.object()
                .put("host_id", cluster.hostId().toString())
                .put("feature_level", state.featureLevel())
                .putItems("nodes", state.nodes().values(), RecoveryRoutes::json)
                .put("tables", new Json.Items(tables));
    }

    private static Json json(ClusterNode node) {
        return Json.object()
                .put("host_id", node.hostId().toString())
                .put("address", node.endpoint().address().getHostAddress())
                .put("port", node.endpoint().port());
    }

    private CompletionStage<Json.Members> plan(AdminRequest parameters) {
        RecoveryRequest request = source(parameters);
        RestoreSelection selection =
                new RestoreSelection(parameters.texts("keyspaces"), parameters.texts("tables"));
        if (request.target() != null
                && (selection.tables().size() != 1 || !selection.keyspaces().isEmpty())) {
            throw AdminException.invalid(
                    "parameter 'as' needs exactly one of 'tables', and no 'keyspaces'");
        }
        boolean resumes = parameters.flag("resume");
        CompletionStage<?> archived =
                request.backup() == null
                        ? archiveNow.get()
                        : CompletableFuture.completedStage(null);
        // The source may be in another location, so a failure of the own archive does not matter
        // yet.
        return archived.handleAsync(
                        (_, _) ->
                                explained(() -> {
                                    try {
                                        return new RecoveryPlanner(
                                                        restores,
                                                        cluster.state(),
                                                        request,
                                                        selection,
                                                        resumes)
                                                .plan();
                                    } catch (IOException e) {
                                        return unreadable(BackupException.describe(e));
                                    }
                                }),
                        threads)
                .thenCompose(plan -> probed(request, plan));
    }

    private CompletionStage<Json.Members> probed(RecoveryRequest request, Json.Members plan) {
        if (plan.get("cluster") == null) {
            return CompletableFuture.completedStage(plan);
        }
        return probe.check(request, UUID.fromString(plan.text("cluster")))
                .thenApply(problem -> problem.map(RecoveryRoutes::unreadable).orElse(plan));
    }

    private CompletionStage<Json.Members> restoreAccessKeys(AdminRequest parameters) {
        RecoveryRequest request = source(parameters);
        Set<String> recipients = Set.copyOf(parameters.texts("roles"));
        RestoreSelection all = new RestoreSelection(List.of(), List.of());
        var planner = new RecoveryPlanner(restores, cluster.state(), request, all, false);
        return CompletableFuture.supplyAsync(() -> explained(planner::accessKeys), threads)
                .thenCompose(keys -> new AccessKeyRestore(keys, recipients).run(roles));
    }

    private static Json.Members unreadable(String cause) {
        return Json.object().put("unreadable", cause);
    }

    private CompletionStage<Json.Members> start(AdminRequest parameters) {
        RecoveryRequest source = source(parameters);
        if (source.backup() == null && (source.cluster() == null || source.moment() == null)) {
            throw AdminException.invalid("parameters 'cluster' and 'at' must be those of the plan");
        }
        RestoreRequest request =
                source.forTable(
                        parameters.requiredText("keyspace"),
                        parameters.requiredText("table"),
                        parameters.texts("ignore").stream()
                                .map(text -> parsed("ignore", text, UUID::fromString))
                                .collect(Collectors.toSet()),
                        parameters.has("rate") ? parameters.whole("rate", 0, Long.MAX_VALUE) : 0);
        return CompletableFuture.supplyAsync(
                () ->
                        explained(() ->
                                Json.object()
                                        .put(
                                                "action",
                                                restores.start(request, SUPERUSER)
                                                        .name()
                                                        .toLowerCase(Locale.ROOT))),
                threads);
    }

    /// @throws AdminException if a parameter is invalid
    private static RecoveryRequest source(AdminRequest request) {
        if (request.text("name").isPresent() == request.text("at").isPresent()) {
            throw AdminException.invalid("give exactly one of the parameters 'name' and 'at'");
        }
        return new RecoveryRequest(
                request.text("from")
                        .map(text -> parsed("from", text, StoreLocation::parse))
                        .orElse(null),
                request.texts(AdminRequest.KEYS).stream()
                        .map(text -> parsed(AdminRequest.KEYS, text, RecoveryRoutes::key))
                        .toList(),
                request.text("name")
                        .map(text -> parsed("name", text, BackupHeader::checkedName))
                        .orElse(null),
                request.text("cluster")
                        .map(text -> parsed("cluster", text, UUID::fromString))
                        .orElse(null),
                request.text("at")
                        .filter(text -> !text.equals("latest"))
                        .map(text -> parsed("at", text, Instant::parse))
                        .orElse(null),
                request.flag("merge"),
                request.flag("accept_loss"),
                datacenters(request),
                request.text("as")
                        .map(text -> parsed("as", text, RecoveryRoutes::target))
                        .orElse(null));
    }

    private static RestoreTarget target(String text) {
        int dot = text.indexOf('.');
        if (dot < 0) {
            throw new IllegalArgumentException("it must be KEYSPACE.TABLE");
        }
        return new RestoreTarget(text.substring(0, dot), text.substring(dot + 1));
    }

    private static Map<String, String> datacenters(AdminRequest request) {
        Map<String, String> names = new HashMap<>();
        for (String pair : request.texts("map_dc")) {
            int at = pair.indexOf('=');
            if (at < 0) {
                throw AdminException.invalid(
                        "parameter 'map_dc' has '%s', but needs OLD=NEW".formatted(pair));
            }
            names.put(pair.substring(0, at), pair.substring(at + 1));
        }
        return names;
    }

    private static byte[] key(String text) {
        byte[] key = Base64.getDecoder().decode(text);
        if (key.length != MasterKey.BYTES) {
            throw new IllegalArgumentException(
                    "a key has %s bytes, must have %s".formatted(key.length, MasterKey.BYTES));
        }
        return key;
    }

    private static <T> T parsed(String parameter, String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw AdminException.invalid(
                            "parameter '%s' is invalid: %s".formatted(parameter, e.getMessage()))
                    .causedBy(e);
        }
    }

    /// The admin server logs other exceptions with a stack trace, as bugs.
    private static <T> T explained(Work<T> work) {
        try {
            return work.run();
        } catch (IOException | NotRestorableException | CqlException e) {
            throw AdminException.conflict(BackupException.describe(e)).causedBy(e);
        }
    }
}
