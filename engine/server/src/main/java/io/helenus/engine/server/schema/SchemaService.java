package io.helenus.engine.server.schema;

import io.helenus.cql.ast.SchemaStatement;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.auth.Resource;
import io.helenus.engine.cluster.auth.RoleChange;
import io.helenus.engine.cluster.proposal.StatementProposer;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.SchemaAuthority;
import io.helenus.engine.query.guardrails.GuardrailCheck;
import io.helenus.engine.query.guardrails.SchemaGuardrails;
import io.helenus.engine.query.value.TimeUuids;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaChange;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.ViewSchema;
import io.helenus.engine.schema.ddl.DdlAnalyzer;
import io.helenus.engine.schema.ddl.DdlContext;
import io.helenus.engine.schema.ddl.DdlPlan;
import io.helenus.engine.schema.ddl.FunctionSupport;
import io.helenus.engine.schema.ddl.ViewSupport;
import io.helenus.engine.schema.options.NodeProtections;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.server.transport.EventSink;
import io.helenus.engine.server.transport.ServerEvent;
import io.helenus.engine.storage.metadatalog.SchemaListener;
import io.helenus.engine.storage.metadatalog.SchemaStore;
import io.helenus.engine.util.clock.WallClock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves the schema that the cluster has committed. Proposes DDL statements to the metadata log and, when a change
/// is applied, updates the stored tables and sends schema change events to clients. Any thread, unless noted.
public final class SchemaService implements SchemaAuthority, SchemaListener {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaService.class);

    private static final Duration MAJORITY_WAIT = Duration.ofMillis(600);
    private static final int DEFAULT_REPLICATION_FACTOR = 1;

    private final LocalMetadata metadata;
    private final StatementProposer proposer;
    private final SchemaStore store;
    private final StoredTables tables;
    private final EventSink events;
    private final WallClock wallMicros;
    private final Supplier<UUID> tableIds;
    private final NodeProtections protections;
    private final FunctionSupport functions;
    private final ViewSupport views;

    // Written by the thread that applies what was agreed on.
    private volatile long failedEpoch = -1;
    private volatile @Nullable RuntimeException applyFailure;

    private volatile @Nullable SnapshotAuthority snapshots; // set before the node serves clients

    private volatile Supplier<CompletionStage<?>> viewBuilds =
            () -> CompletableFuture.completedStage(null);

    public SchemaService(
            LocalMetadata metadata,
            StoredTables tables,
            EventSink events,
            WallClock wallMicros,
            TimeUuids uuids,
            NodeProtections protections,
            FunctionSupport functions,
            ViewSupport views) {
        this.functions = functions;
        this.views = views;
        this.metadata = metadata;
        proposer =
                new StatementProposer(
                        metadata.service(),
                        MAJORITY_WAIT,
                        "The schema was not changed",
                        "It is not known whether the schema was changed, and it may be changed later: %s. Check the schema before you retry");
        store = metadata.newSchemaStore();
        this.tables = tables;
        this.events = events;
        this.wallMicros = wallMicros;
        tableIds = () -> new UUID(uuids.nextMostSignificant(), uuids.leastSignificant());
        this.protections = protections;
    }

    public NodeProtections protections() {
        return protections;
    }

    public void useSnapshots(SnapshotAuthority authority) {
        snapshots = authority;
    }

    /// Sets what `CREATE MATERIALIZED VIEW` waits for once it is committed. The stage must not fail.
    public void awaitViewsWith(Supplier<CompletionStage<?>> builds) {
        viewBuilds = builds;
    }

    /// Opens all tables of the schema, and applies its changes from now on.
    ///
    /// @throws IOException if the directory cannot be read
    public void openTables() throws IOException {
        tables.openAll(current(), metadata.dropped(store));
        store.addListener(this);
        metadata.service().addListener((_, after) -> install(after));
    }

    /// After a replay: a snapshot of a table whose drop is finished now has all of it.
    public void afterReplay() throws IOException {
        if (tables.finishChanges(current())) {
            metadata.service().cleanedUp();
        }
        if (metadata.hasOthers()) {
            tables.createOwn(current());
        } else {
            tables.createNeeded(current());
        }
    }

    /// Has the tables of `system_traces` be there; waits for it.
    public void requireTraces() {
        for (TableSchema table : SystemSchema.traces()) {
            if (!tables.has(table)) {
                metadata.apply(() -> tables.createTraces(current()));
                return;
            }
        }
    }

    @Override
    public Schema current() {
        return store.schema();
    }

    /// The listener is called after the tables of a new schema have been opened.
    public void addListener(SchemaListener listener) {
        store.addListener(listener);
    }

    public UUID hostId() {
        return metadata.service().hostId();
    }

    public List<Long> tokens() {
        return metadata.tokens();
    }

    /// What was agreed on becomes what is served; a failure is told to whoever asked for the change.
    private void install(ClusterState state) {
        try {
            if (state.nodes().size() > 1) {
                tables.createOwn(current());
            }
            if (beginsIncarnation(current(), state.schema())) {
                // A replica must not receive a mutation of the new incarnation before it has
                // emptied the table.
                metadata.service().announce(state.epoch());
            }
            var _ = store.install(state.schema());
        } catch (RuntimeException e) {
            LOG.error("The schema of epoch {} could not be fully applied", state.epoch(), e);
            failedEpoch = state.epoch();
            applyFailure = e;
        }
    }

    private static boolean beginsIncarnation(Schema before, Schema after) {
        return before.epoch() != after.epoch()
                && after.tablesNotIn(before).stream()
                        .anyMatch(table -> table.incarnation() > before.epoch());
    }

    @Override
    public @Nullable CompletionStage<?> truncate(
            TableSchema table, Duration timeout, Supplier<CompletionStage<Void>> event) {
        TableTruncation truncation =
                new TableTruncation(metadata.service(), metadata.timer(), metadata.service()::isUp);
        if (SchemaNames.isSystem(table.keyspace())) {
            return null;
        }
        List<TableSchema> emptied = new ArrayList<>(List.of(table));
        KeyspaceSchema keyspace = current().keyspace(table.keyspace());
        if (keyspace != null) {
            emptied.addAll(keyspace.viewsOf(table));
        }
        LongFunction<CompletionStage<Void>> applied =
                epoch -> {
                    requireApplied(epoch);
                    return event.get();
                };
        return requireSnapshots(emptied.stream().filter(tables.mapper()::takesSnapshot).toList())
                .thenCompose(_ -> truncation.begin(table, timeout, applied));
    }

    /// Fails unless the live nodes can take the snapshots that must precede a change.
    private CompletionStage<Void> requireSnapshots(List<TableSchema> wanted) {
        if (wanted.isEmpty()) {
            return CompletableFuture.completedStage(null);
        }
        return Objects.requireNonNull(snapshots)
                .trial(wanted)
                .thenAccept(failures -> {
                    if (!failures.isEmpty()) {
                        throw CqlException.invalid(
                                "Nothing was deleted, because the automatic snapshot failed: %s. Repeat the statement when the cause is gone. To go on without a snapshot, run \"ALTER SYSTEM SET auto_snapshot = false\", repeat the statement, and run \"ALTER SYSTEM RESET auto_snapshot\""
                                        .formatted(String.join("; ", failures)));
                    }
                });
    }

    /// The tables that a change drops, or of which it drops columns, and that get a snapshot.
    private List<TableSchema> snapshotsFor(SchemaTransformation change, Schema schema) {
        KeyspaceSchema keyspace = schema.keyspace(change.keyspace());
        if (keyspace == null) {
            return List.of();
        }
        Stream<TableSchema> losing =
                switch (change) {
                    case SchemaTransformation.DropKeyspace _ -> keyspace.tables().values().stream();
                    case SchemaTransformation.DropTable(_, String name) ->
                            Stream.ofNullable(keyspace.table(name));
                    case SchemaTransformation.DropColumns drop ->
                            Stream.ofNullable(keyspace.table(drop.table()));
                    case SchemaTransformation.Several(var steps) ->
                            steps.stream()
                                    .filter(SchemaTransformation.DropTable.class::isInstance)
                                    .flatMap(step -> snapshotsFor(step, schema).stream());
                    default -> Stream.empty();
                };
        return losing.filter(tables.mapper()::takesSnapshot).toList();
    }

    private void requireApplied(long epoch) {
        RuntimeException failure = applyFailure;
        if (failedEpoch == epoch && failure != null) {
            throw failure;
        }
    }

    @Override
    public CompletionStage<Applied> apply(
            SchemaStatement statement,
            @Nullable String currentKeyspace,
            @Nullable GuardrailCheck guardrails,
            Author author) {
        if (statement
                instanceof
                SchemaStatement.AlterTable(
                        var name,
                        boolean ifExists,
                        SchemaStatement.RestoreColumn(var column))) {
            // The analysis of a change of no columns checks the keyspace and the table.
            var nothing = new SchemaStatement.DropColumns(true, List.of(), 0L);
            return apply(
                            new SchemaStatement.AlterTable(name, ifExists, nothing),
                            currentKeyspace,
                            guardrails,
                            author)
                    .thenCompose(unchanged -> {
                        String keyspace =
                                name.keyspace() == null ? currentKeyspace : name.keyspace().text();
                        TableSchema table =
                                current()
                                        .table(
                                                Objects.requireNonNull(keyspace),
                                                name.name().text());
                        return table == null
                                ? CompletableFuture.completedStage(unchanged)
                                : Objects.requireNonNull(snapshots)
                                        .restoreColumn(table, column.text(), guardrails, author);
                    });
        }
        Definition definition =
                new Definition(
                        (schema, context) ->
                                new DdlAnalyzer(schema, context, currentKeyspace)
                                        .analyze(statement),
                        guardrails,
                        author);
        if (statement instanceof SchemaStatement.CreateFunction
                || statement instanceof SchemaStatement.CreateView) {
            // Functions are compiled here, where that may take its time: the result is known
            // when the change is planned.
            try {
                var _ = definition.plan(metadata.service().state());
            } catch (CqlException _) {
                // Told when it is planned for all nodes, if it is still so then.
            }
        }
        CompletionStage<Applied> applied = propose(definition);
        return statement instanceof SchemaStatement.CreateView
                ? applied.thenCompose(result -> viewBuilds.get().thenApply(_ -> result))
                : applied;
    }

    @Override
    public CompletionStage<Applied> apply(
            BiFunction<Schema, DdlContext, DdlPlan> planner,
            @Nullable GuardrailCheck guardrails,
            Author author) {
        return propose(new Definition(planner, guardrails, author));
    }

    private CompletionStage<Applied> propose(Definition definition) {
        return proposer.propose(definition)
                .whenComplete((_, failure) -> logUnavailable(failure))
                .thenCompose(result -> {
                    List<TableSchema> untried = definition.untried;
                    if (untried.isEmpty()) {
                        return finish(result, definition.plan());
                    }
                    definition.hasTriedSnapshots = true;
                    definition.untried = List.of();
                    return requireSnapshots(untried).thenCompose(_ -> propose(definition));
                });
    }

    private static void logUnavailable(@Nullable Throwable failure) {
        if (failure != null && failure.getCause() instanceof CqlException.Unavailable e) {
            LOG.warn("{}", e.getMessage());
        }
    }

    /// A DDL statement, planned anew for each state that it is tried on.
    private final class Definition implements ClusterPlanner {
        private final BiFunction<Schema, DdlContext, DdlPlan> planner;
        private final @Nullable GuardrailCheck guardrails;
        private final Author author;
        private volatile @Nullable DdlPlan plan; // the last one, which is the one that counts

        /// The tables whose snapshots must be tried before the change is proposed.
        volatile List<TableSchema> untried = List.of();

        volatile boolean hasTriedSnapshots;

        Definition(
                BiFunction<Schema, DdlContext, DdlPlan> planner,
                @Nullable GuardrailCheck guardrails,
                Author author) {
            this.author = author;
            this.guardrails = guardrails;
            this.planner = planner;
        }

        private int suitableFactor(int nodes) {
            int usual = DdlContext.usualFactor(nodes);
            return guardrails == null ? usual : guardrails.nearestReplicationFactor(usual, nodes);
        }

        @Override
        public @Nullable ClusterTransformation plan(ClusterState state) {
            if (state.node(hostId()) == null) {
                throw CqlException.invalid(
                        "Node %s is no longer a member of this cluster".formatted(hostId()));
            }
            Map<String, Integer> nodes = new HashMap<>();
            for (ClusterNode node : state.nodes().values()) {
                nodes.merge(node.location().dataCenter(), 1, Integer::sum);
            }
            Set<UUID> freshIds = new HashSet<>();
            Supplier<UUID> ids =
                    () -> {
                        UUID id = tableIds.get();
                        freshIds.add(id);
                        return id;
                    };
            DdlContext context =
                    new DdlContext(
                            nodes,
                            DEFAULT_REPLICATION_FACTOR,
                            wallMicros,
                            ids,
                            tables.mapper().allowsUnsafeExpiration(),
                            functions.withCallCheck(author.callCheck()),
                            views.withCallCheck(author.callCheck()),
                            state::readBy,
                            this::suitableFactor,
                            protections);
            Schema schema = state.schema();
            author.authorization().accept(schema);
            DdlPlan made = planner.apply(schema, context);
            SchemaTransformation transformation = made.transformation();
            if (transformation instanceof SchemaTransformation.CreateTable(var table)) {
                long first = firstIncarnation(table, freshIds.contains(table.id()), state);
                transformation = new SchemaTransformation.CreateTable(table.withIncarnation(first));
            }
            if (transformation != null) {
                tables.mapper().requireUsable(schema, schema.apply(transformation));
                if (guardrails != null) {
                    List<String> warnings =
                            new ArrayList<>(
                                    SchemaGuardrails.check(guardrails, schema, transformation));
                    warnings.addAll(made.warnings());
                    made = new DdlPlan(transformation, warnings);
                }
            }
            plan = made;
            untried =
                    transformation == null || hasTriedSnapshots
                            ? List.of()
                            : snapshotsFor(transformation, schema);
            return transformation == null || !untried.isEmpty()
                    ? null
                    : withCreatorGrants(transformation, state);
        }

        /// A dropped table may have had the id, unless it is fresh. A view shares the incarnation of its base table,
        /// because a view update has the epoch of its base write.
        private static long firstIncarnation(
                TableSchema table, boolean isIdFresh, ClusterState state) {
            ViewSchema view = table.view();
            if (view != null) {
                return Objects.requireNonNull(state.schema().table(view.baseId())).incarnation();
            }
            return isIdFresh ? 0 : state.schema().epoch() + 1;
        }

        /// A view gets none: its permissions are those of its base table.
        private ClusterTransformation withCreatorGrants(
                SchemaTransformation transformation, ClusterState state) {
            String role = author.role();
            List<RoleChange> grants = new ArrayList<>();
            if (role != null
                    && state.roles().role(role) != null
                    && !(transformation instanceof SchemaTransformation.CreateTable(var table)
                            && table.isView())) {
                for (Resource created : Resource.createdBy(transformation.change())) {
                    grants.add(RoleChange.Grant.all(role, created));
                }
            }
            return grants.isEmpty()
                    ? new ClusterTransformation.ChangeSchema(transformation)
                    : new ClusterTransformation.CreateWithGrants(transformation, grants);
        }

        @Nullable DdlPlan plan() {
            return plan;
        }
    }

    /// Drivers wait for nodes that have not acknowledged the change, as they check schema agreement themselves.
    private CompletionStage<Applied> finish(
            StatementProposer.Result result, @Nullable DdlPlan plan) {
        List<String> warnings = plan == null ? List.of() : plan.warnings();
        if (!result.changed()) {
            return CompletableFuture.completedStage(new Applied(null, warnings));
        }
        RuntimeException failure = applyFailure;
        if (failedEpoch == result.epoch() && failure != null) {
            return CompletableFuture.failedStage(failure);
        }
        SchemaTransformation transformation = plan == null ? null : plan.transformation();
        SchemaChange change = transformation == null ? null : transformation.change();
        return proposer.awaitAcknowledgements(result.epoch(), "the new schema")
                .thenApply(late ->
                        new Applied(
                                change, Stream.concat(warnings.stream(), late.stream()).toList()));
    }

    @Override
    public void schemaWillChange(Schema before, Schema after) {
        tables.prepare(before, after);
    }

    @Override
    public void schemaChanged(Schema before, Schema after, List<SchemaChange> changes) {
        tables.dropGone(before, after);
        for (SchemaChange change : changes) {
            events.publish(
                    new ServerEvent.SchemaChange(
                            change.kind(),
                            change.target(),
                            change.keyspace(),
                            change.name(),
                            change.argumentTypes()));
        }
    }
}
