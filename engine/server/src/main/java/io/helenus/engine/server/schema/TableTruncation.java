package io.helenus.engine.server.schema;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.cluster.proposal.StatementProposer;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.incarnation.Incarnation;
import io.helenus.engine.storage.metadatalog.Obligation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/// Commits a `TRUNCATE` to the metadata log, and waits until every node has either applied it or stopped. Any thread;
/// nothing blocks.
///
/// A node that seems down may only be cut off. It then acknowledges writes, which it discards when it learns of the truncation. So
/// the statement fails unless such a node refuses a connection now, which shows that it does not run.
///
/// @param isUp whether a node is reachable; true for this node
public record TableTruncation(ClusterMetadata metadata, Timer timer, Predicate<ClusterNode> isUp) {
    private static final Duration MAJORITY_WAIT = Duration.ofMillis(600);

    /// The nodes are polled in rounds, so that one that dies meanwhile delays the statement only until it is marked down.
    private static final Duration ROUND = Duration.ofSeconds(1);

    /// @param timeout for the live nodes to apply the change
    /// @param event gets the epoch of the change after that, and adds the event to the change feed
    public CompletionStage<?> begin(
            TableSchema table, Duration timeout, LongFunction<CompletionStage<Void>> event) {
        long rounds = Math.max(1, timeout.dividedBy(ROUND));
        StatementProposer proposer =
                new StatementProposer(
                        metadata,
                        MAJORITY_WAIT,
                        "The table was not truncated",
                        "it is not known whether the table was truncated, and it may be truncated later: %s");
        return maybeCutOff(table, metadata.epoch())
                .thenCompose(silent -> proposer.propose(state -> plan(table, state, silent)))
                .thenCompose(result ->
                        awaitNodes(result.epoch(), rounds)
                                .thenCompose(_ -> maybeCutOff(table, result.epoch()))
                                .thenAccept(TableTruncation::requireNoneCutOff)
                                .thenCompose(_ -> event.apply(result.epoch()))
                                .thenCompose(_ -> discharge(table, result.epoch())));
    }

    /// The statement succeeds even if this fails; the leader then repeats the event.
    private CompletionStage<Boolean> discharge(TableSchema table, long epoch) {
        Obligation event = Obligation.Kind.TRUNCATE_EVENT.of(table.id());
        ClusterPlanner planner = ClusterTransformation.Discharge.planner(event, epoch);
        return planner.plan(metadata.state()) == null
                ? CompletableFuture.completedStage(true)
                : metadata.propose(planner).handle((_, _) -> true);
    }

    private ClusterTransformation plan(TableSchema bound, ClusterState state, List<String> silent) {
        TableSchema table = state.schema().table(bound.id());
        if (table == null) {
            throw CqlException.invalid("the table has been dropped");
        }
        if (!silent.isEmpty()) {
            throw new CqlException.Unavailable(
                    ConsistencyLevel.ALL.code(),
                    state.nodes().size(),
                    state.nodes().size() - silent.size(),
                    "Table %s was not truncated: nodes %s do not respond, and are not known to have stopped. If they are only cut off, the writes that they acknowledge would be lost. Reconnect, replace or remove them"
                            .formatted(table, silent));
        }
        return new ClusterTransformation.ChangeSchema(
                new SchemaTransformation.TruncateTable(
                        table.keyspace(), table.name(), state.schema().epoch() + 1));
    }

    /// For nodes that were marked down only after the commit.
    private static void requireNoneCutOff(List<String> silent) {
        if (!silent.isEmpty()) {
            throw new IllegalStateException(
                    "the truncation is committed, but nodes %s do not respond. Until they apply it, they may serve the old rows and acknowledge writes that they then discard"
                            .formatted(silent));
        }
    }

    /// A data centre without replicas acknowledges nothing by itself.
    private CompletionStage<List<String>> maybeCutOff(TableSchema table, long epoch) {
        ClusterState state = metadata.state();
        ReplicationGroup group = state.schema().groupOf(table.id());
        if (group == null) {
            return CompletableFuture.completedStage(List.of());
        }
        ReplicationParams replication = state.readBy(group);
        boolean isSimple = replication.strategy() == ReplicationParams.Strategy.SIMPLE;
        List<ClusterNode> down =
                metadata.nodesUnreached().stream()
                        .filter(node ->
                                isSimple || replication.factorIn(node.location().dataCenter()) > 0)
                        .toList();
        return metadata.maybeCutOff(down, epoch)
                .thenApply(
                        silent -> silent.stream().map(node -> node.endpoint().toString()).toList());
    }

    private CompletionStage<Void> awaitNodes(long epoch, long roundsLeft) {
        boolean wereAllUp = areAllUp();
        CompletionStage<Void> roundOver = after(ROUND.toNanos());
        return metadata.agreed(epoch, ROUND.toNanos())
                .thenCompose(silent -> {
                    if (!silent.isEmpty()) {
                        return roundsLeft > 1
                                ? roundOver.thenCompose(_ -> awaitNodes(epoch, roundsLeft - 1))
                                : CompletableFuture.failedStage(notAcknowledged(silent));
                    }
                    // A node that only seems down may still coordinate writes to the ended
                    // incarnation.
                    return wereAllUp && areAllUp()
                            ? CompletableFuture.completedStage(null)
                            : after(Incarnation.CONCURRENT_NANOS);
                });
    }

    private boolean areAllUp() {
        return metadata.state().nodes().values().stream().allMatch(isUp);
    }

    private CompletionStage<Void> after(long nanos) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        timer.after(nanos, () -> over.complete(null));
        return over;
    }

    private static IllegalStateException notAcknowledged(List<ClusterNode> silent) {
        return new IllegalStateException(
                "the truncation is committed, but nodes %s have not applied it within truncate_request_timeout, and serve the old rows until they do"
                        .formatted(silent.stream().map(ClusterNode::endpoint).toList()));
    }
}
