package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.LastCopies;
import io.helenus.engine.cluster.NodeLookup;
import io.helenus.engine.cluster.OperationChecks;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.cluster.PlaceholderAddress;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.identity.NodeNames;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.gossip.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a new node does before it registers: it frees its address, and finds the node that it is to replace.
/// Blocks the starting thread.
///
/// Peers count an address as down while it is registered to another host id. The address is therefore freed in an
/// entry of its own, so that the node is up for all by the time that writes wait for it.
public final class JoinPreparation {
    private static final Logger LOG = LoggerFactory.getLogger(JoinPreparation.class);

    /// Gossip rounds after which all other nodes know of a new one, and it knows of them.
    public static final int HEARD_ROUNDS = 4;

    /// Gossip rounds for which a node that the seed sees up may take to show that it is.
    private static final int SUSPECT_ROUNDS = 30;

    /// The new node's view of gossip.
    public interface Gossip {
        /// Blocks for one gossip interval.
        void awaitRound() throws IOException;

        /// Like [#awaitRound], but exchanges state with every live member meanwhile, so that they all know of this node.
        void awaitRoundWithAll() throws IOException;

        boolean isUp(ClusterNode node);

        /// Whether the seed reported a node as up in the shadow round.
        boolean wasUpAtSeed(UUID hostId);
    }

    /// Decides how a node joins that has no `replace_address`.
    public interface Policy {
        /// Blocks until it is clear which node this one replaces.
        ///
        /// @return null for an ordinary bootstrap
        @Nullable UUID awaitVacancy(ClusterPlans.Joining self) throws IOException;

        /// Blocks while further nodes arrive that can join with this one, and until all members know of it.
        void awaitGroup(ClusterPlans.Joining self, Gossip gossip) throws IOException;

        /// This node with its tokens, and the others of its group. Any thread.
        List<ClusterNode> allocate(ClusterPlans.Joining self, ClusterState state);
    }

    private final ClusterMetadata cluster;
    private final ClusterPlans.Joining self;
    private final Gossip gossip;

    public JoinPreparation(ClusterMetadata cluster, ClusterPlans.Joining self, Gossip gossip) {
        this.cluster = cluster;
        this.self = self;
        this.gossip = gossip;
    }

    /// @param policy decides unless the options name a node to replace
    /// @return the host id of the node to replace; null for an ordinary bootstrap
    /// @throws IOException if that node cannot be replaced
    public @Nullable UUID run(MembershipOptions options, Policy policy) throws IOException {
        abortPredecessor();
        String name = options.replaceAddress();
        if (name == null) {
            UUID vacant = policy.awaitVacancy(self);
            if (vacant == null) {
                if (cluster.state().hasUserTables()) {
                    policy.awaitGroup(self, gossip);
                }
                return null;
            }
            name = vacant.toString();
        }
        ClusterNode dead = claim(name, options.acceptsDataLoss());
        displaceNamedHolder();
        // Writes wait for this node once it is registered, so coordinators must see it up by then.
        for (int i = 0; i < HEARD_ROUNDS; i++) {
            gossip.awaitRound();
        }
        if (!dead.endpoint().equals(self.endpoint())) {
            requireDown(dead);
        }
        LOG.info("Replacing node {}", dead);
        return dead.hostId();
    }

    private void requireDown(ClusterNode dead) throws IOException {
        if (gossip.wasUpAtSeed(dead.hostId()) && !isUp(dead)) {
            LOG.info("The seed saw node {} up; waiting to see whether it is alive", dead);
            for (int i = 0; i < SUSPECT_ROUNDS && !isUp(dead); i++) {
                gossip.awaitRound();
            }
        }
        if (isUp(dead)) {
            throw new IOException(
                    "Cannot replace a live node: %s is up (replace_address). Stop it first, or add this node without replace_address and decommission that one"
                            .formatted(dead));
        }
    }

    /// Looks at the node's present address, because another new node may have taken its earlier one.
    private boolean isUp(ClusterNode node) {
        ClusterNode present = cluster.state().node(node.hostId());
        return present != null && gossip.isUp(present);
    }

    /// Gives a placeholder to the member that is registered at this node's address, if both have a `node_name`. That member
    /// keeps its tokens, and it or its successor returns at any address. Without this, two wiped pods that have swapped
    /// addresses would each wait for the other's replacement.
    private void displaceNamedHolder() throws IOException {
        ClusterNode holder = namedHolder(cluster.state());
        if (holder == null) {
            return;
        }
        LOG.warn(
                "Taking over the address of node {}, which has another node_name; it stays a member, and can return at another address",
                holder);
        commit("Cannot take over the address of node %s".formatted(holder), this::displace);
    }

    private @Nullable ClusterNode namedHolder(ClusterState state) {
        ClusterNode holder = state.node(self.endpoint());
        Optional<String> own = NodeNames.read(self.release());
        return holder != null
                        && own.isPresent()
                        && NodeNames.read(holder.release())
                                .filter(name -> !name.equals(own.get()))
                                .isPresent()
                ? holder
                : null;
    }

    private @Nullable ClusterTransformation displace(ClusterState state) {
        ClusterNode holder = namedHolder(state);
        if (holder == null) {
            return null;
        }
        Endpoint placeholder = PlaceholderAddress.of(holder.hostId());
        return new ClusterTransformation.Update(
                holder.hostId(), placeholder, placeholder, holder.release());
    }

    /// Aborts the unfinished bootstrap or replacement of an earlier node at this address, which was wiped.
    private void abortPredecessor() throws IOException {
        ClusterNode predecessor = predecessor(cluster.state());
        if (predecessor == null) {
            return;
        }
        LOG.warn(
                "Aborting the unfinished bootstrap of node {}, which had this node's address",
                predecessor);
        String failure =
                "The unfinished bootstrap of node %s cannot be aborted".formatted(predecessor);
        UUID hostId = predecessor.hostId();
        commit(
                failure,
                state -> predecessor.equals(predecessor(state)) ? abort(state, hostId) : null);
        // One that had taken ranges over stays a member until the other nodes have streamed them
        // back.
        commit(failure, state -> vacate(state, hostId));
    }

    private static @Nullable ClusterTransformation abort(ClusterState state, UUID hostId) {
        ClusterNode node = Objects.requireNonNull(state.node(hostId));
        OperationKind kind = Objects.requireNonNull(OperationKind.of(state, node));
        if (kind == OperationKind.REMOVAL) {
            return null;
        }
        return state.isPartlyHandedOver(node)
                ? ClusterPlans.abort(hostId, kind).plan(state)
                : new ClusterTransformation.Remove(hostId);
    }

    private @Nullable ClusterNode predecessor(ClusterState state) {
        ClusterNode holder = state.node(self.endpoint());
        if (holder == null || holder.hostId().equals(self.hostId())) {
            return null;
        }
        Optional<String> name = NodeNames.read(holder.release());
        if (name.isPresent() && !name.equals(NodeNames.read(self.release()))) {
            return null; // another pod, which resumes at its new address
        }
        OperationKind kind = OperationKind.of(state, holder);
        boolean isUnfinished =
                kind == OperationKind.REPLACEMENT
                        || (kind == OperationKind.REMOVAL && state.isPartlyHandedOver(holder))
                        || (kind == OperationKind.BOOTSTRAP && state.isStreamingFor(holder));
        return isUnfinished ? holder : null;
    }

    /// Finds the node to replace and, if this node has its address, gives it a placeholder address. The shadow round
    /// has shown by then that no other node is up at this address.
    ///
    /// @param name an address, a host name or a host id
    /// @throws IOException if there is no such node, or this node cannot replace it
    private ClusterNode claim(String name, boolean acceptsDataLoss) throws IOException {
        String failure = "Cannot replace node %s (replace_address)".formatted(name);
        ClusterNode dead;
        try {
            ClusterState state = cluster.state();
            dead = find(state, NodeLookup.isLiteral(name) ? name : resolve(name));
            OperationChecks.requireReplaceable(state, dead, self.location());
            if (!acceptsDataLoss) {
                LastCopies.on(state, Set.of(dead.hostId()))
                        .requireNone(MembershipOptions.acceptanceOfLoss(dead.hostId()));
            }
        } catch (IllegalArgumentException | InvalidTransformationException e) {
            throw new IOException(failure + ": " + e.getMessage(), e);
        }
        if (dead.endpoint().equals(self.endpoint())) {
            UUID hostId = dead.hostId();
            commit(failure, state -> vacate(state, hostId));
        }
        return dead;
    }

    private static String resolve(String hostName) {
        try {
            return InetAddress.getByName(hostName).getHostAddress();
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(
                    "it is not an IP address, a host id or a known host name", e);
        }
    }

    private ClusterNode find(ClusterState state, String name) {
        if (NodeLookup.isAddress(name, self.endpoint())) {
            for (ClusterNode node : state.nodes().values()) { // vacated by an earlier attempt
                if (node.endpoint().equals(PlaceholderAddress.of(node.hostId(), self.endpoint()))) {
                    return node;
                }
            }
        }
        return NodeLookup.find(state, name);
    }

    private @Nullable ClusterTransformation vacate(ClusterState state, UUID hostId) {
        ClusterNode dead = state.node(self.endpoint());
        if (dead == null || !dead.hostId().equals(hostId)) {
            return null;
        }
        Endpoint placeholder = PlaceholderAddress.of(hostId, self.endpoint());
        return new ClusterTransformation.Update(hostId, placeholder, placeholder, dead.release());
    }

    private void commit(String failure, ClusterPlanner planner) throws IOException {
        Outcome outcome = TopologyChangeDriver.await(cluster.propose(planner));
        if (!(outcome instanceof Outcome.Committed || outcome instanceof Outcome.Unchanged)) {
            throw new IOException(outcome.told(failure));
        }
    }
}
