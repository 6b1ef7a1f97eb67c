package io.helenus.engine.cluster;

import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.ddl.DdlPlan;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.Location;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Ring;
import io.helenus.gossip.ring.TokenAllocator;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The standard [ClusterPlanner]s. Each may be called any number of times, with different states, and returns null once
/// its goal is reached, so it can also be proposed again after a restart.
public final class ClusterPlans {
    private ClusterPlans() {}

    /// What a node says of itself when it joins.
    ///
    /// @param tokenCount `num_tokens`
    /// @param replicationFactor copies of each row that tokens are chosen for
    public record Joining(
            UUID hostId,
            Endpoint endpoint,
            Endpoint nativeEndpoint,
            Location location,
            String release,
            int tokenCount,
            int replicationFactor) {
        /// The node with tokens that give it a share of a ring in proportion to its weight.
        public ClusterNode withTokensIn(
                Ring ring, ToDoubleFunction<Member> weight, RandomGenerator random) {
            long[] tokens =
                    TokenAllocator.allocate(
                            ring,
                            new Member(hostId, endpoint, location),
                            tokenCount,
                            replicationFactor,
                            weight,
                            random);
            return withTokens(Arrays.stream(tokens).boxed().toList());
        }

        /// The node with these tokens.
        public ClusterNode withTokens(List<Long> tokens) {
            return new ClusterNode(
                    hostId, endpoint, nativeEndpoint, location, NodeState.JOINING, release, tokens);
        }
    }

    /// A change of the schema, by whoever analyzes the statement.
    public static ClusterPlanner schema(Function<Schema, DdlPlan> analyzer) {
        return state -> {
            SchemaTransformation change = analyzer.apply(state.schema()).transformation();
            return change == null ? null : new ClusterTransformation.ChangeSchema(change);
        };
    }

    /// The next step of a node on its way into the cluster: it is registered with tokens chosen for
    /// the state that it comes into; one that was registered before tells its addresses and release
    /// if they are others by now.
    ///
    /// @param allocation the node with its tokens, and any others that join with it as a group
    public static ClusterPlanner register(
            Joining joining, Function<ClusterState, List<ClusterNode>> allocation) {
        return state -> {
            ClusterNode known = state.node(joining.hostId());
            if (known != null) {
                return update(known, joining);
            }
            ClusterNode other = state.node(joining.endpoint());
            if (other != null) {
                throw new InvalidTransformationException(
                        "Address %s belongs to node %s"
                                .formatted(joining.endpoint(), other.hostId()));
            }
            List<ClusterNode> nodes = allocation.apply(state);
            return nodes.size() == 1
                    ? new ClusterTransformation.Register(nodes.getFirst())
                    : new ClusterTransformation.StartGroupJoin(nodes);
        };
    }

    /// A node that was registered before tells its addresses and release if they are others by now.
    public static ClusterPlanner update(Joining joining) {
        return state -> {
            ClusterNode known = state.node(joining.hostId());
            if (known == null) {
                throw new InvalidTransformationException(
                        "The cluster has no node %s any more".formatted(joining.hostId()));
            }
            return update(known, joining);
        };
    }

    private static @Nullable ClusterTransformation update(ClusterNode known, Joining now) {
        if (!known.location().equals(now.location())) {
            throw new InvalidTransformationException(
                    "Node %s is registered in %s but was started in %s; its data centre and rack cannot change"
                            .formatted(known.hostId(), known.location(), now.location()));
        }
        boolean same =
                known.endpoint().equals(now.endpoint())
                        && known.nativeEndpoint().equals(now.nativeEndpoint())
                        && known.release().equals(now.release());
        return same
                ? null
                : new ClusterTransformation.Update(
                        now.hostId(), now.endpoint(), now.nativeEndpoint(), now.release());
    }

    /// The rows of users are where the ring says: there are none, or one node has all of them.
    public static ClusterPlanner placeRows() {
        return state -> {
            boolean isTrue = state.nodes().size() == 1 || !state.hasUserTables();
            return isTrue && !state.hasRowsPlaced() ? new ClusterTransformation.PlaceRows() : null;
        };
    }

    /// The same, after every node was given the rows of its ranges.
    public static ClusterPlanner rowsWerePlaced() {
        return state -> state.hasRowsPlaced() ? null : new ClusterTransformation.PlaceRows();
    }

    /// Raises the feature level to the highest one that all nodes support and no hold forbids.
    public static ClusterPlanner raiseFeatureLevel() {
        return state -> {
            int level = Math.min(state.automaticFeatureLevel(), FeatureLevel.CURRENT);
            return level > state.featureLevel()
                    ? new ClusterTransformation.RaiseFeatureLevel(level)
                    : null;
        };
    }

    /// Raises the feature level to that of this release, despite holds. Refused if a node does not support it.
    public static ClusterPlanner finalizeUpgrade() {
        return state ->
                state.featureLevel() < FeatureLevel.CURRENT
                        ? new ClusterTransformation.RaiseFeatureLevel(FeatureLevel.CURRENT)
                        : null;
    }

    /// Removes a node without streaming its ranges. To be proposed until it changes nothing.
    public static ClusterPlanner assassinate(UUID hostId) {
        return state -> {
            ClusterNode node = state.node(hostId);
            if (node == null) {
                return null;
            }
            if (state.operations().replacementOf(hostId) != null) {
                OperationChecks.requireIdle(state, node);
            }
            return state.members().contains(hostId)
                    ? new ClusterTransformation.RemoveMember(hostId)
                    : new ClusterTransformation.Remove(hostId);
        };
    }

    /// Aborts the operation of a node that may be dead.
    public static ClusterPlanner abort(UUID hostId, OperationKind kind) {
        return abort(hostId, kind, _ -> false);
    }

    /// Aborts the operation of a node, if it is of this kind and still streaming. Ranges that have switched are streamed back.
    public static ClusterPlanner abort(
            UUID hostId, OperationKind kind, Predicate<ClusterNode> isUp) {
        return state -> {
            ClusterNode node = state.require(hostId);
            if (!kind.covers(OperationKind.of(state, node))) {
                throw new InvalidTransformationException(
                        "%s, and has no %s in progress"
                                .formatted(OperationChecks.describe(state, node), kind));
            }
            if (!state.isStreamingFor(node)) {
                throw new InvalidTransformationException(
                        "Node %s has finished streaming, and reads already go to the new replicas. The %s completes by itself while its node is up"
                                .formatted(node, kind));
            }
            if (state.isPartlyHandedOver(node)) {
                return takeBack(state, node, isUp.test(node));
            }
            return node.state() == NodeState.JOINING
                    ? new ClusterTransformation.Remove(hostId)
                    : new ClusterTransformation.Abort(hostId);
        };
    }

    private static ClusterTransformation takeBack(
            ClusterState state, ClusterNode node, boolean isUp) {
        UUID hostId = node.hostId();
        if (node.state() == NodeState.LEAVING) {
            if (!isUp && state.operations().of(hostId) instanceof NodeOperation.Removal) {
                throw new InvalidTransformationException(
                        "Node %s is down, and would have to stream back the token ranges that others have taken over. Start it, or let the removal finish and add a new node"
                                .formatted(node));
            }
            return new ClusterTransformation.Abort(hostId);
        }
        if (!isUp) {
            LastCopies.on(state, Set.of(hostId))
                    .requireNone(
                            "run 'helenus node removenode %s --accept-data-loss'"
                                    .formatted(hostId));
        }
        if (state.operations().of(hostId) instanceof NodeOperation.Replacement) {
            if (isUp) {
                throw new InvalidTransformationException(
                        "Node %s already serves token ranges of the dead node that it replaces. Let it finish, and decommission it then"
                                .formatted(node));
            }
            return new ClusterTransformation.Remove(hostId);
        }
        if (isUp) {
            ReplicationChecks.requireDispensable(
                    state.preview(new ClusterTransformation.TakeBack(hostId, false)), node, true);
        }
        return new ClusterTransformation.TakeBack(hostId, !isUp);
    }

    /// The next step of a node on its way out, up to where it hands its data over: its state becomes
    /// leaving, so that it is not chosen as a member again, then it gives up its membership. To be
    /// proposed until it changes nothing.
    static ClusterPlanner startLeave(UUID hostId) {
        return state -> {
            ClusterNode node = state.node(hostId);
            if (node == null) {
                return null;
            }
            boolean isMember = state.members().contains(hostId);
            if (isMember && state.members().size() == 1) {
                throw new InvalidTransformationException(
                        "Node %s is the only metadata member".formatted(node));
            }
            if (node.state() == NodeState.NORMAL || node.state() == NodeState.ARRIVED) {
                return new ClusterTransformation.StartLeave(hostId);
            }
            return isMember ? new ClusterTransformation.RemoveMember(hostId) : null;
        };
    }
}
