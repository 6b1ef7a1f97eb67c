package io.helenus.engine.cluster.metadata;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.auth.RoleCatalog;
import io.helenus.engine.util.Preconditions;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What this node knows of its cluster, and how to change that. Any thread; see the package.
public interface ClusterMetadata {
    /// Of this node.
    UUID hostId();

    /// The latest state that is durable here; null while the node is in no cluster.
    @Nullable ClusterState current();

    /// The same.
    ///
    /// @throws IllegalStateException while the node is in no cluster
    default ClusterState state() {
        ClusterState present = current();
        return Preconditions.present(present, "The node has not joined a cluster yet");
    }

    /// Whether the latest state has at least this feature level; false while the node is in no cluster.
    default boolean hasFeatureLevel(int level) {
        ClusterState present = current();
        return present != null && present.featureLevel() >= level;
    }

    /// The roles of the latest state; none while the node is in no cluster.
    default RoleCatalog roles() {
        ClusterState present = current();
        return present == null ? RoleCatalog.EMPTY : present.roles();
    }

    /// The latest epoch that all listeners have heard of; 0 while the node is in no cluster.
    long epoch();

    /// Why the node takes no part in agreeing any more; null if it does.
    @Nullable String halted();

    /// It hears of what comes after.
    void addListener(ClusterListener listener);

    void removeListener(ClusterListener listener);

    /// Passes the current state, if there is one, to `follower`, and then registers it for later states.
    default void follow(Consumer<ClusterState> follower) {
        ClusterState known = current();
        if (known != null) {
            follower.accept(known);
        }
        addListener((_, after) -> follower.accept(after));
    }

    /// Wants a change. The stage never ends later than the time of a proposal, and fails only if the
    /// node is in no cluster or ends.
    CompletionStage<Outcome> propose(ClusterPlanner planner);

    /// Complete when this node has applied an epoch; fails with a
    /// [java.util.concurrent.TimeoutException] if that takes longer.
    CompletionStage<ClusterState> reached(long epoch, long timeoutNanos);

    /// Metadata members that are known to be down.
    List<ClusterNode> membersDown();

    /// The nodes that are down, and that no operator has given up. They may be cut off, and serve clients by old metadata.
    default List<ClusterNode> nodesUnreached() {
        return List.of();
    }

    /// Those of some nodes that may be running without an epoch: they neither confirm it, nor refuse a new connection. Never fails.
    default CompletionStage<List<ClusterNode>> maybeCutOff(List<ClusterNode> nodes, long epoch) {
        return CompletableFuture.completedStage(nodes);
    }

    /// Waits until all nodes that are up have applied an epoch. Complete with those that did not say
    /// so in time; never fails.
    CompletionStage<List<ClusterNode>> agreed(long epoch, long timeoutNanos);
}
