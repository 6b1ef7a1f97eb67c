package io.helenus.tools.command.backup;

import io.helenus.engine.backup.BackupException;
import io.helenus.engine.backup.archive.format.ClusterDefinitions;
import io.helenus.engine.backup.objectstore.StoreLocation;
import io.helenus.engine.backup.restore.cluster.RestoreSelection;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.describe.SnapshotText;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.routes.RecoveryRoutes;
import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Restores a backup or the archive with the nodes' own mechanism; the package describes the steps. Every step leaves
/// what exists as it is, so running it again resumes it.
record ClusterRestore(
        RestoreOptions options, TargetCluster cluster, AdminClient admin, PrintWriter out) {
    /// The nodes cannot run this restore. Nothing has been changed.
    static final class UnavailableException extends IOException {
        private final boolean isRequested;

        private UnavailableException(String reason, @Nullable Exception cause) {
            super(reason, cause);
            isRequested = false;
        }

        private UnavailableException(String reason) {
            super(reason);
            isRequested = true;
        }

        /// Whether the user has chosen to restore through this machine, by an option or in an earlier run.
        boolean isRequested() {
            return isRequested;
        }
    }

    /// Some tables, views or roles have failed.
    static final class IncompleteException extends IOException {
        private final String problems;

        private IncompleteException(BackupException cause, boolean isMerge) {
            super(
                    "%s%nAfter removing the cause, repeat the command with --resume%s"
                            .formatted(cause.getMessage(), isMerge ? " instead of --merge" : ""),
                    cause);
            problems = String.valueOf(cause.getMessage());
        }

        /// The message without the advice to resume.
        String problems() {
            return problems;
        }
    }

    /// @param location null for the nodes' `backup_location`
    /// @param backup null for the archive
    /// @param at null for a backup
    record Source(
            @Nullable StoreLocation location,
            @Nullable String backup,
            @Nullable String at,
            @Nullable String cluster) {}

    void run(Source source) throws IOException, AdminFailure, InterruptedException {
        if (!options.undropped().isEmpty()) {
            throw new UnavailableException("--undrop rewrites the SSTables");
        }
        List<String> ignored = ignoredHosts(probe());
        Json.Members plan = plan(source);
        ClusterDefinitions definitions =
                ClusterDefinitions.decode(Base64.getDecoder().decode(plan.text("definitions")));
        Source resolved = source;
        if (source.backup() == null) {
            resolved =
                    new Source(source.location(), null, plan.text("moment"), plan.text("cluster"));
            out.printf("Restoring cluster %s as of %s%n", resolved.cluster(), resolved.at());
        } else {
            out.printf("Restoring backup %s, taken at %s%n", source.backup(), plan.text("moment"));
        }
        if (options.as() != null && plan.objects("tables").isEmpty()) {
            throw new BackupException(
                    "The archive has no rows of the table: its keyspace had durable_writes = false");
        }
        plan.texts("warnings").forEach(warning -> out.println("Warning: " + warning));
        out.flush();
        createKeyspaces(definitions, source.backup() == null);
        List<TableSchema> started = new ArrayList<>();
        List<TableSchema> withViews = new ArrayList<>();
        for (Json.Members planned : plan.objects("tables")) {
            TableSchema table =
                    Objects.requireNonNull(
                            definitions
                                    .schema()
                                    .table(planned.text("keyspace"), planned.text("table")));
            TableSchema target = targetOf(table);
            if (planned.text("action").equals("none")) {
                out.printf(
                        "Table %s is left as it is: it was restored as of %s%n",
                        target, planned.text("restored_as_of"));
            } else {
                cluster.warnOfRenamedFields(
                        Objects.requireNonNull(definitions.schema().keyspace(table.keyspace())),
                        table);
                var _ =
                        admin.post(
                                RecoveryRoutes.PATH,
                                withTarget(parameters(resolved))
                                        .put("keyspace", table.keyspace())
                                        .put("table", table.name())
                                        .put("rate", options.rate())
                                        .putTexts("ignore", ignored));
                started.add(target);
            }
            if (planned.bool("create_views")) {
                withViews.add(table);
            }
        }
        List<String> problems = new ArrayList<>();
        RestoreWatch watch = new RestoreWatch(admin, out, cluster.warnings(), problems);
        List<TableSchema> failed = watch.awaitTables(started);
        withViews.removeIf(table -> failed.contains(targetOf(table)));
        watch.awaitViews(createViews(definitions.schema(), withViews, problems));
        try {
            int roles =
                    new AccessRestore(options, cluster, admin, out, problems)
                            .run(access(plan, definitions, resolved), started, started.isEmpty());
            RestoreCommand.printResult(out, started.size(), watch.totalBytes(), roles);
        } catch (BackupException e) {
            throw new IncompleteException(e, options.merge());
        }
    }

    private AccessRestore.Source access(
            Json.Members plan, ClusterDefinitions definitions, Source resolved) {
        Map<String, String> settings = new TreeMap<>();
        Json.Members values = plan.object("settings");
        values.values().keySet().forEach(name -> settings.put(name, values.text(name)));
        boolean hasKeys = plan.whole("access_keys") > 0;
        return new AccessRestore.Source(
                definitions.roles(),
                settings,
                plan.bool("has_history"),
                hasKeys ? parameters(resolved) : null);
    }

    /// Comes before any key is sent, because the admin port may belong to another cluster.
    private Json.Members probe() throws UnavailableException {
        Json.Members status;
        try {
            status = admin.get(RecoveryRoutes.PATH);
        } catch (AdminFailure e) {
            throw new UnavailableException(
                    "The admin port does not offer restores: " + e.getMessage(), e);
        }
        if (!cluster.hasNode(UUID.fromString(status.text("host_id")))) {
            throw new UnavailableException(
                    "The admin port (--port) and the CQL port (--native-port) belong to different clusters",
                    null);
        }
        return status;
    }

    private Json.Members plan(Source source) throws AdminFailure, IOException {
        Json.Members plan =
                admin.post(
                        RecoveryRoutes.PATH + "/plan",
                        withTarget(parameters(source))
                                .putTexts("keyspaces", options.selection().keyspaces())
                                .putTexts("tables", options.selection().tables())
                                .put("resume", options.resume()));
        if (plan.get("unreadable") != null) {
            throw new UnavailableException(plan.text("unreadable"), null);
        }
        if (source.backup() != null
                && options.as() == null
                && WorkDirectory.hasJournal(
                        options.work(),
                        UUID.fromString(plan.text("backup_id")),
                        cluster.identity())) {
            throw new UnavailableException("This machine has begun the restore");
        }
        if (plan.get("refusal") != null) {
            throw new BackupException(plan.text("refusal"));
        }
        return plan;
    }

    private TableSchema targetOf(TableSchema source) {
        TargetName as = options.as();
        return as == null || as.isNameOf(source) ? source : as.renamed(source);
    }

    private Json.Members withTarget(Json.Members parameters) {
        TargetName as = options.as();
        return as == null ? parameters : parameters.put("as", as.parameter());
    }

    private Json.Members parameters(Source source) {
        StoreLocation location = source.location();
        Json.Members parameters = Json.object();
        if (!cluster.datacenters().isEmpty()) {
            parameters =
                    parameters.putTexts(
                            "map_dc",
                            cluster.datacenters().entrySet().stream()
                                    .map(name -> name.getKey() + "=" + name.getValue())
                                    .toList());
        }
        return parameters
                .put("accept_loss", options.acceptsLoss())
                .put("from", location == null ? null : location.toString())
                .put("name", source.backup())
                .put("at", source.at())
                .put("cluster", source.cluster())
                .put("merge", options.merge())
                .putTexts(
                        AdminRequest.KEYS,
                        options.keys().all().stream()
                                .map(key -> Base64.getEncoder().encodeToString(key.export()))
                                .toList());
    }

    private List<String> ignoredHosts(Json.Members status) throws IOException {
        List<String> hosts = new ArrayList<>();
        for (InetSocketAddress address : options.ignored()) {
            List<String> matching =
                    status.objects("nodes").stream()
                            .filter(node ->
                                    node.text("address")
                                                    .equals(address.getAddress().getHostAddress())
                                            && (address.getPort() == 0
                                                    || address.getPort() == node.whole("port")))
                            .map(node -> node.text("host_id"))
                            .toList();
            if (matching.isEmpty()) {
                throw new BackupException(
                        "--ignore %s: the cluster has no such node; its nodes are %s"
                                .formatted(
                                        address.getHostString(),
                                        status.objects("nodes").stream()
                                                .map(node ->
                                                        node.text("address")
                                                                + ":"
                                                                + node.whole("port"))
                                                .collect(Collectors.joining(", "))));
            }
            hosts.addAll(matching);
        }
        return hosts;
    }

    /// The archive has no rows of a keyspace without durable writes, so its tables are created here.
    private void createKeyspaces(ClusterDefinitions definitions, boolean isArchive)
            throws IOException {
        RestoreSelection selection = options.selection();
        TargetName as = options.as();
        for (KeyspaceSchema keyspace : definitions.schema().keyspaces().values()) {
            List<TableSchema> tables =
                    keyspace.tables().values().stream()
                            .filter(table -> !table.isView() && selection.has(table))
                            .toList();
            if (as != null && !as.target().keyspace().equals(keyspace.name())) {
                continue;
            }
            if (selection.hasWhole(keyspace.name()) || !tables.isEmpty()) {
                cluster.createKeyspace(keyspace, selection.hasWhole(keyspace.name()), tables);
            }
            for (TableSchema table : tables) {
                if (as == null && isArchive && !keyspace.durableWrites() && !cluster.has(table)) {
                    for (String statement :
                            SchemaRestore.statements(keyspace, cluster.placed(table))) {
                        cluster.execute(statement);
                    }
                }
            }
        }
    }

    /// @return the views that exist afterwards
    private List<TableSchema> createViews(
            Schema schema, List<TableSchema> bases, List<String> problems) throws IOException {
        List<TableSchema> views = new ArrayList<>();
        for (TableSchema base : bases) {
            KeyspaceSchema keyspace = Objects.requireNonNull(schema.keyspace(base.keyspace()));
            TableSchema target = targetOf(base);
            TargetName as = options.as();
            for (TableSchema source : keyspace.viewsOf(base)) {
                TableSchema view = source;
                String statement = SnapshotText.of(source, keyspace);
                if (as != null && !as.isNameOf(base)) {
                    view =
                            source.copyAs(
                                            target.keyspace(),
                                            as.nameOfView(source),
                                            source.id(),
                                            type -> type)
                                    .view(Objects.requireNonNull(source.view()))
                                    .build();
                    statement = SnapshotText.ofNewView(view, target);
                }
                String rejection = cluster.viewConflict(view, target);
                if (rejection == null) {
                    rejection = cluster.tryExecute(statement);
                }
                if (rejection == null) {
                    views.add(view);
                } else {
                    problems.add("Materialized view %s: %s".formatted(view, rejection));
                }
            }
        }
        return views;
    }
}
