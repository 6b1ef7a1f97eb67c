package io.helenus.engine.node;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.identity.AddressAnnouncer;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.ClusterListener;
import io.helenus.engine.cluster.metadata.MetadataService;
import io.helenus.engine.maintenance.topology.JoinPreparation;
import io.helenus.engine.maintenance.topology.Membership;
import io.helenus.engine.maintenance.topology.TopologyChangeDriver;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.node.service.ServingStop;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.storage.metadatalog.JoinMarker;
import io.helenus.engine.util.threads.PauseTolerantWait;
import io.helenus.gossip.Endpoint;
import java.io.IOException;
import java.util.Collection;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes a starting node into its cluster: it founds one, joins one, or catches up with the one that it is in. The methods that
/// wait are for the thread that starts the node.
final class ClusterEntry {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterEntry.class);
    private static final long WAIT_SECONDS = 30; // for the disk, and for the state of a cluster

    /// Gossip intervals within which a node that has moved normally registers its address.
    private static final int ADDRESS_CHANGE_INTERVALS = 10;

    private final NodeOptions options;
    private final Endpoint self;
    private final MetadataService service;
    private final LocalMember member;
    private final JoinMarker joinMarker;
    private final AddressAnnouncer announcer;
    private final Timer timer;
    private final CompletionStage<@Nullable ClusterState> stopped;
    private volatile JoinPreparation.@Nullable Policy joinPolicy;
    private volatile ServingStop.Preparation beforeEntering = () -> {};

    /// @param stopped completes when the node stops serving
    ClusterEntry(
            NodeOptions options,
            MetadataService service,
            LocalMember member,
            JoinMarker joinMarker,
            AddressAnnouncer announcer,
            Timer timer,
            CompletionStage<@Nullable ClusterState> stopped) {
        this.options = options;
        self = Endpoint.of(options.addressForNodes());
        this.service = service;
        this.member = member;
        this.joinMarker = joinMarker;
        this.announcer = announcer;
        this.timer = timer;
        this.stopped = stopped;
    }

    /// Called before [#enter].
    void joinBy(JoinPreparation.Policy policy) {
        joinPolicy = policy;
    }

    /// Sets a check that runs when a new node knows the cluster, and has not begun its bootstrap.
    void beforeEntering(ServingStop.Preparation check) {
        beforeEntering = check;
    }

    /// Plans the registration of this node, with its tokens.
    @Nullable ClusterTransformation registration(ClusterState state) {
        ClusterPlans.Joining node = member.joining();
        return ClusterPlans.register(
                        node, latest -> Objects.requireNonNull(joinPolicy).allocate(node, latest))
                .plan(state);
    }

    /// Makes a cluster of this node alone.
    void found(Schema schema) throws IOException {
        member.requireMayFound();
        joinMarker.clear();
        ClusterNode first = member.joining().withTokens(member.firstTokens());
        ClusterState state =
                ClusterState.ofSingleNode(options.settings().clusterName(), first, schema);
        var _ = await(service.create(state, nanos(WAIT_SECONDS)), WAIT_SECONDS);
    }

    /// Updates the registration of a cluster's only node. Nothing is written if nothing has changed.
    void resumeAlone() throws IOException {
        ClusterNode known = service.state().node(service.hostId());
        if (known != null && !member.joining().equals(member.joining(known))) {
            Outcome outcome =
                    await(service.propose(ClusterPlans.update(member.joining())), WAIT_SECONDS);
            if (!(outcome instanceof Outcome.Committed)) {
                throw new IOException(outcome.told("This node's addresses cannot be changed"));
            }
        }
        Outcome _ = await(service.propose(ClusterPlans.placeRows()), WAIT_SECONDS);
    }

    /// Learns the state of the cluster that these belong to. Waits for it.
    ///
    /// @throws IOException if they do not tell, or it is another cluster than the one that is wanted
    void join(Collection<Endpoint> contacts) throws IOException {
        joinMarker.set();
        ClusterState state = await(service.join(contacts, nanos(WAIT_SECONDS)), WAIT_SECONDS);
        if (!state.name().equals(options.settings().clusterName())) {
            throw new IOException(
                    "The cluster is '%s', not '%s'"
                            .formatted(state.name(), options.settings().clusterName()));
        }
        if (!FeatureLevel.isServed(state.featureLevel())) {
            throw new IOException(
                    ("Cannot join: the cluster is at feature level %s, and this release needs level %s. Upgrade all its"
                                    + " nodes to release 2.0, and run 'nodetool finalizeupgrade' first")
                            .formatted(state.featureLevel(), FeatureLevel.OLDEST_SERVED));
        }
        LOG.info("Joining {}", state);
    }

    /// Waits until this node has what was agreed on while it was away: else it would look for rows where they have
    /// been.
    ///
    /// @param epoch that the other node is at
    void catchUp(Endpoint other, long epoch) {
        service.onPeerEpoch(other, epoch);
        try {
            var _ =
                    await(
                            service.reached(epoch, nanos(WAIT_SECONDS))
                                    .acceptEither(stopped, _ -> {}),
                            WAIT_SECONDS + 1);
        } catch (IOException e) {
            service.fence.raise(epoch);
            LOG.warn(
                    "This node has not caught up with the cluster metadata of {}: {}",
                    other,
                    e.getMessage());
        }
    }

    /// Whether the node is new, or has to stream or finish its bootstrap before it can serve.
    boolean isJoining() {
        ClusterState state = service.current();
        ClusterNode node = state == null ? null : state.node(service.hostId());
        return state == null
                || node == null
                || (node.state().shown() == NodeState.JOINING && !state.isPartlyHandedOver(node));
    }

    /// Takes the steps into the cluster that are left. Waits for them.
    void enter(Membership membership, JoinPreparation.Gossip gossip) throws IOException {
        beforeEntering.run();
        UUID hostId = service.hostId();
        UUID dead =
                service.state().node(hostId) == null && joinMarker.isSet()
                        ? new JoinPreparation(service, member.joining(), gossip)
                                .run(
                                        options.cluster().membership(),
                                        Objects.requireNonNull(joinPolicy))
                        : null;
        ClusterState present =
                awaitState(state -> state.node(hostId) != null || state.node(self) == null);
        ClusterNode holder = present.node(self);
        if (present.node(hostId) == null && holder != null) {
            throw new IOException(
                    ("Address %s belongs to node %s; if that node does not come back, replace it with"
                                    + " '--set replace_address=%s', or remove it with"
                                    + " 'helenus node removenode %s' first. If it has moved, start it at"
                                    + " its new address first")
                            .formatted(
                                    self,
                                    holder.hostId(),
                                    self.address().getHostAddress(),
                                    holder.hostId()));
        }
        announcer.announce();
        if (dead == null) {
            membership.enter();
        } else {
            membership.replace(
                    member.joining(), dead, options.cluster().membership().acceptsDataLoss());
        }
    }

    /// Registers this node's address if it has changed, and waits briefly for that. The start goes on
    /// without it: the members that make up the majority may be waiting for this node to be ready.
    void registerAddress() throws IOException {
        announcer.announce();
        UUID hostId = service.hostId();
        var _ =
                awaitState(state -> {
                    ClusterNode node = state.node(hostId);
                    return node == null || node.endpoint().equals(self);
                });
    }

    /// Waits for as long as an address change takes, at most.
    ///
    /// @return the latest state, which may not be the wanted one
    private ClusterState awaitState(Predicate<ClusterState> wanted) throws IOException {
        CompletableFuture<Void> over = new CompletableFuture<>();
        ClusterListener listener =
                (_, after) -> {
                    if (wanted.test(after)) {
                        over.complete(null);
                    }
                };
        service.addListener(listener);
        try {
            if (!wanted.test(service.state())) {
                long interval = options.cluster().gossip().intervalNanos();
                timer.after(ADDRESS_CHANGE_INTERVALS * interval, () -> over.complete(null));
                var _ = TopologyChangeDriver.await(over);
            }
            return service.state();
        } finally {
            service.removeListener(listener);
        }
    }

    private static long nanos(long seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    private static <T> T await(CompletionStage<T> stage, long seconds) throws IOException {
        return PauseTolerantWait.atStartup(
                stage,
                TimeUnit.SECONDS.toNanos(seconds),
                "Cannot obtain the cluster metadata",
                "Timed out waiting for the cluster metadata");
    }
}
