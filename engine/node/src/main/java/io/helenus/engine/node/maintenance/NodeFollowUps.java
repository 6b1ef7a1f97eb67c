package io.helenus.engine.node.maintenance;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.replication.ChangeEvents;
import io.helenus.engine.replication.followup.FollowUps;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.server.NodeService;
import io.helenus.engine.storage.Ingestion;
import io.helenus.engine.storage.StorageLog;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.metadatalog.Obligation;
import io.helenus.engine.storage.metadatalog.Obligation.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Connects [FollowUps] with the ingestion of foreign rows, the change feeds and the decommission.
public final class NodeFollowUps implements NodeService {
    private final NodeContext node;
    private final NodeViewBuilds views;
    private final FollowUps work;

    public NodeFollowUps(NodeContext node, NodeViewBuilds views, StorageLog storage) {
        this.node = node;
        this.views = views;
        work = node.followUps();
        ChangeEvents events = new ChangeEvents(node.replication());
        work.register(
                Kind.TRUNCATE_EVENT, _ -> true, owed -> events.lateTruncation(owed.subject()));
        work.register(Kind.LOAD_EVENT, _ -> true, owed -> events.load(owed.subject()));
        work.register(
                Kind.REWIND_EVENT,
                _ -> true,
                owed ->
                        feeds(node).isEmpty()
                                ? CompletableFuture.completedStage(null)
                                : node.replication().changeOrder.adoptRewind(owed.micros()));
        work.load(this::possible);
        storage.handleIngestions(this::beforeIngestion);
    }

    private Ingestion.FollowUp beforeIngestion(TableStore table, Ingestion.Origin origin)
            throws IOException {
        return switch (origin) {
            case IMPORT -> withLoadEvent(table, views.beforeIngestion(table));
            case IMPORTED_ROWS -> withLoadEvent(table, _ -> {}); // the write path updates the views
            case REPLICA -> views.beforeIngestion(table); // the feed has their changes
            case HANDOVER, SALVAGE -> _ -> {};
        };
    }

    private Ingestion.FollowUp withLoadEvent(TableStore table, Ingestion.FollowUp other)
            throws IOException {
        Obligation event = Kind.LOAD_EVENT.of(table.name().id());
        Runnable release;
        try {
            release = table.changeLog() == null ? () -> {} : work.hold(event);
        } catch (IOException e) {
            other.end(false);
            throw e;
        }
        return hasRows -> {
            other.end(hasRows);
            if (hasRows && table.changeLog() != null) {
                work.add(event);
            }
            release.run();
        };
    }

    private static Collection<TableSchema> feeds(NodeContext node) {
        return node.schemas().current().tablesWith(TableTrait.CHANGE_FEED);
    }

    private List<Obligation> possible() {
        List<Obligation> all = new ArrayList<>();
        feeds(node).forEach(table -> all.add(Kind.LOAD_EVENT.of(table.id())));
        for (TableSchema view : node.schemas().current().tablesWith(TableTrait.VIEW)) {
            all.add(Kind.VIEW_CLEANUP.of(Objects.requireNonNull(view.view()).baseId()));
        }
        ClusterState state = node.cluster().current();
        if (state != null) {
            state.nodes().keySet().forEach(host -> all.add(Kind.REPAIR_REQUEST.of(host)));
        }
        return all;
    }

    /// The obligations that the change clock stores itself.
    public static CompletionStage<List<Obligation>> rewinds(NodeContext node) {
        if (feeds(node).isEmpty()) {
            return CompletableFuture.completedStage(List.of());
        }
        Function<Long, Obligation> event =
                micros -> new Obligation(Kind.REWIND_EVENT, node.cluster().hostId(), micros);
        return node.replication()
                .changeOrder
                .rewinds()
                .thenApply(all -> all.stream().map(event).toList());
    }

    /// Hands over the hints and batchlog of a leaving node, and then its obligations, to which lost hints can add.
    public static CompletionStage<Void> handOver(NodeContext node) {
        return node.coordinator()
                .handOver(node.hints())
                .thenCompose(_ -> rewinds(node))
                .thenCompose(node.followUps()::handOver);
    }

    @Override
    public void start() {
        work.start(subject ->
                node.health().isDriver(node.cluster().state(), each -> mayLead(each, subject)));
    }

    /// The check of a view reads all rows of its table, which must stay in the table's data centres.
    private boolean mayLead(ClusterNode candidate, UUID subject) {
        return candidate.state() == NodeState.NORMAL
                && !node.coordinator()
                        .replicas()
                        .excludes(subject, candidate.location().dataCenter());
    }

    @Override
    public void stop() {
        work.stop();
    }
}
