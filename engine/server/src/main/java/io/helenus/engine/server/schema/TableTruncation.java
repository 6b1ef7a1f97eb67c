package io.helenus.engine.server.schema;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.NodeOperation;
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
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Commits a `TRUNCATE` to the metadata log, and waits until every node has either applied it or is down. Any thread;
/// nothing blocks.
///
/// Nodes that seem down may only be cut off. They then acknowledge writes, which they discard when they learn of the truncation. So
/// the statement fails if such nodes could acknowledge a write at `LOCAL_QUORUM`.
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
        return new StatementProposer(
                        metadata,
                        MAJORITY_WAIT,
                        "The table was not truncated",
                        "it is not known whether the table was truncated, and it may be truncated later: %s")
                .propose(state -> plan(table, state))
                .thenCompose(result ->
                        awaitNodes(result.epoch(), rounds)
                                .thenRun(() -> requireNoQuorumLost(table))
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

    private ClusterTransformation plan(TableSchema bound, ClusterState state) {
        TableSchema table = state.schema().table(bound.id());
        if (table == null) {
            throw CqlException.invalid("the table has been dropped");
        }
        List<Member> down = unreachableQuorum(table, state);
        if (!down.isEmpty()) {
            throw new CqlException.Unavailable(
                    ConsistencyLevel.EACH_QUORUM.code(),
                    1,
                    0,
                    "Table %s was not truncated: replicas %s are down and form a quorum of a token range. If they are only cut off, the writes that they acknowledge would be lost. Start, replace or remove them"
                            .formatted(table, endpoints(down)));
        }
        return new ClusterTransformation.ChangeSchema(
                new SchemaTransformation.TruncateTable(
                        table.keyspace(), table.name(), state.schema().epoch() + 1));
    }

    /// For replicas that were marked down only after the commit.
    private void requireNoQuorumLost(TableSchema table) {
        List<Member> down = unreachableQuorum(table, metadata.state());
        if (!down.isEmpty()) {
            throw new IllegalStateException(
                    "the truncation is committed, but replicas %s are down. Until they apply it, they may serve the old rows and acknowledge writes that they then discard"
                            .formatted(endpoints(down)));
        }
    }

    private static List<String> endpoints(List<Member> nodes) {
        return nodes.stream().map(node -> node.endpoint().toString()).toList();
    }

    /// Replicas of one range that are down and form a local quorum; empty if there are none.
    private List<Member> unreachableQuorum(TableSchema table, ClusterState state) {
        ReplicationGroup group = state.schema().groupOf(table.id());
        if (group == null || state.nodes().values().stream().allMatch(isUp)) {
            return List.of();
        }
        ReplicationParams replication = state.readBy(group);
        boolean isSimple = replication.strategy() == ReplicationParams.Strategy.SIMPLE;
        Placement placement = state.readPlacement(replication);
        for (int i = 0; i < placement.rangeCount(); i++) {
            Map<String, List<Member>> quorums =
                    placement.naturalOfRange(i).members().stream()
                            .collect(
                                    Collectors.groupingBy(
                                            each -> isSimple ? "" : each.location().dataCenter(),
                                            TreeMap::new,
                                            Collectors.toList()));
            for (List<Member> replicas : quorums.values()) {
                List<Member> down =
                        replicas.stream().filter(each -> mayBeCutOff(state, each)).toList();
                if (down.size() > replicas.size() / 2) {
                    return down;
                }
            }
        }
        return List.of();
    }

    /// An operator has given up a node that is written off or being removed.
    private boolean mayBeCutOff(ClusterState state, Member replica) {
        return !isUp.test(Objects.requireNonNull(state.node(replica.hostId())))
                && !state.operations().isWrittenOff(replica.hostId())
                && !(state.operations().of(replica.hostId()) instanceof NodeOperation.Removal);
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
