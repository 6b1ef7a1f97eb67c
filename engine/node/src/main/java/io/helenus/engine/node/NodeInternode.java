package io.helenus.engine.node;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.gossip.GenerationFile;
import io.helenus.engine.cluster.gossip.GossipEnvironment;
import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.gossip.GossipNode;
import io.helenus.engine.cluster.gossip.GossipService;
import io.helenus.engine.cluster.gossip.LocalState;
import io.helenus.engine.cluster.identity.AddressClaims;
import io.helenus.engine.cluster.identity.FirstStart;
import io.helenus.engine.cluster.identity.GossipContacts;
import io.helenus.engine.cluster.identity.PeerDirectory;
import io.helenus.engine.cluster.identity.SeedResolver;
import io.helenus.engine.cluster.messaging.Distance;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.PeerStatistics;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.messaging.Timing;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.messaging.VerbStatistics;
import io.helenus.engine.cluster.messaging.connection.Hello;
import io.helenus.engine.cluster.messaging.connection.HostDirectory;
import io.helenus.engine.cluster.messaging.connection.InternodeServer;
import io.helenus.engine.cluster.messaging.connection.NettyTransport;
import io.helenus.engine.cluster.messaging.connection.Sockets;
import io.helenus.engine.maintenance.failover.FailoverFence;
import io.helenus.engine.maintenance.topology.JoinPreparation;
import io.helenus.engine.maintenance.topology.SeedDiscovery;
import io.helenus.engine.maintenance.topology.TopologyChangeDriver;
import io.helenus.engine.node.environment.NodeEnvironment;
import io.helenus.engine.node.environment.NodeFiles;
import io.helenus.engine.node.options.ClusterOptions;
import io.helenus.engine.node.threads.NodeThreads;
import io.helenus.engine.server.admin.service.Internode;
import io.helenus.engine.server.bulkload.StreamService;
import io.helenus.engine.util.Preconditions;
import io.helenus.engine.util.threads.ExecutorFactory;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.exchange.ClusterIdentity;
import io.helenus.gossip.exchange.DiscoveryOutcome;
import io.helenus.gossip.exchange.GossipRules;
import io.helenus.gossip.exchange.Gossiper;
import io.helenus.gossip.exchange.NodeView;
import io.helenus.gossip.exchange.StateKey;
import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Wires internode messaging and gossip. They start only when the node has seeds or peers, when another node connects,
/// or when the gossip state is requested. Any thread.
///
/// The thread `helenus-gossip` owns gossip and runs the timers of messages; it starts with the first
/// thing to do.
final class NodeInternode implements Internode, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeInternode.class);
    private static final long WAIT_SECONDS = 10; // for the owner and the disk

    private static final long SHUTDOWN_SECONDS = 2;

    /// The connections and counters of an address outlast its registration, so that a leaving node gets its last responses.
    private static final long DISCONNECT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// Who the node is, and what it says of itself.
    record Identity(
            String clusterName, String partitioner, Endpoint self, UUID hostId, LocalState local) {}

    private final Identity identity;
    private final ClusterOptions options;
    private final NodeMetadata agreed;
    private final NodeFiles.Metadata metadata;
    private final Path directory;
    private final Timing timing;
    private final Messenger messenger;
    private final FailoverFence fence;
    private final ScheduledExecutorService owner;
    private final Timer timer;
    private final SeedResolver seeds;
    private final GossipContacts contacts;
    private final ScheduledExecutorService resolving;
    private final PeerDirectory peers;
    private volatile Map<Endpoint, Distance> distances = Map.of();
    private @Nullable InternodeServer server; // guarded by this
    private volatile @Nullable NettyTransport transport; // made under a lock on this
    private volatile @Nullable AddressClaims claims; // set by the owner
    private volatile @Nullable GossipService gossip; // set by the owner

    /// @param directory of the node's metadata
    /// @param timing its timer runs on `owner`
    /// @param listeners hear all that gossip finds out
    NodeInternode(
            Identity identity,
            ClusterOptions options,
            NodeMetadata agreed,
            NodeEnvironment environment,
            Path directory,
            ScheduledExecutorService owner,
            Timing timing,
            Messenger messenger,
            FailoverFence fence,
            List<GossipListener> listeners) {
        this.identity = identity;
        this.options = options;
        this.agreed = agreed;
        metadata = environment.files().metadata();
        this.directory = directory;
        this.owner = owner;
        this.timing = timing;
        this.messenger = messenger;
        this.fence = fence;
        timer = timing.timer();
        seeds = new SeedResolver(options.seeds(), options.seedNames(), identity.self());
        contacts = new GossipContacts(seeds, agreed.service(), identity.self());
        resolving = environment.executors().scheduler("helenus-seeds");
        peers =
                new PeerDirectory(
                        identity.hostId(),
                        identity.self(),
                        this::onOwner,
                        () -> Preconditions.present(gossip, "Gossip has failed to start"),
                        listeners);
    }

    /// Listens. A node without others whose port is taken serves its clients all the same.
    ///
    /// @param streams takes connections on which files come
    /// @throws IOException if the port cannot be had, and the node has others to talk to
    void listen(InetSocketAddress address, Sockets sockets, Consumer<ChannelPipeline> streams)
            throws IOException {
        InternodeServer made = new InternodeServer(sockets, timer, timing.nanoTime());
        made.register(Hello.MESSAGES, this::accept);
        made.register(Hello.STREAMING, StreamService.CONNECTIONS_MAX, streams);
        synchronized (this) {
            server = made; // connections come from here on
        }
        try {
            made.listen(address);
            LOG.info("Listening for other nodes and bulk loads on {}", made.address());
        } catch (IOException e) {
            if (hasOthers()) {
                throw e;
            }
            LOG.warn("Streaming and bulk loads to this node are unavailable. {}", e.getMessage());
        }
    }

    /// Takes over a connection for messages. On its event loop.
    private void accept(ChannelPipeline pipeline) {
        transport().accept(pipeline);
    }

    private NettyTransport transport() {
        NettyTransport made = transport;
        return made == null ? newTransport() : made;
    }

    private synchronized NettyTransport newTransport() {
        NettyTransport made = transport;
        if (made != null) {
            return made;
        }
        if (server == null) {
            throw new IllegalStateException("Internode messaging is disabled");
        }
        made =
                new NettyTransport(
                        identity.clusterName(),
                        identity.self(),
                        new Hosts(),
                        options.messaging(),
                        server.sockets(),
                        timing.nanoTime(),
                        timer,
                        timing.random(),
                        this::contacted,
                        NettyTransport.SMALL_CONNECTIONS_MAX);
        transport = made;
        return made;
    }

    private void contacted() {
        if (gossip == null) {
            var _ =
                    active().exceptionally(failure -> {
                        LOG.error("Gossip failed to start", failure);
                        return null;
                    });
        }
    }

    /// Gossip, which begins now if it has not.
    private CompletableFuture<GossipService> active() {
        CompletableFuture<GossipService> result = new CompletableFuture<>();
        try {
            owner.execute(() -> {
                try {
                    boolean _ = result.complete(service());
                } catch (IOException | RuntimeException e) {
                    boolean _ = result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            boolean _ = result.completeExceptionally(e);
        }
        return result;
    }

    /// On the owner.
    private GossipService service() throws IOException {
        GossipService known = gossip;
        if (known != null) {
            return known;
        }
        agreed.service().addListener((_, _) -> followAddresses());
        followAddresses();
        GenerationFile generations = new GenerationFile(metadata.in(directory));
        Gossiper gossiper =
                new Gossiper(
                        SeedDiscovery.ofOneRound(options.gossip()),
                        new ClusterIdentity(identity.clusterName(), identity.partitioner(), null),
                        identity.self(),
                        identity.hostId(),
                        generations.next(timing.wallMicros().getAsLong()),
                        contacts.all(),
                        timing.random(),
                        GossipRules.STANDARD);
        NettyTransport sockets = transport();
        GossipService made =
                new GossipService(
                        gossiper,
                        options.gossip().intervalNanos(),
                        new GossipEnvironment(
                                messenger, owner, timing, generations, identity.local()));
        agreed.service().locateWith(peers::locate);
        made.addListener(new Epochs());
        made.addListener(peers);
        claims =
                new AddressClaims(
                        messenger,
                        FirstStart.read(metadata.in(directory)),
                        timing.wallMicros(),
                        agreed.service()::current,
                        address -> seeds.latest().addresses().contains(address),
                        peers::isUp,
                        agreed.servingStop()::stopAndBlockRestart);
        made.addListener(claims);
        messenger.start(sockets);
        gossip = made;
        peers.messagingStarted();
        if (!hasOthers()) {
            made.join(agreed.service().state().clusterId());
        }
        return made;
    }

    /// Reads the state under the lock, so that the owner and the applier cannot reorder two of them.
    private void followAddresses() {
        synchronized (peers) {
            ClusterState state = agreed.service().current();
            if (state != null) {
                peers.onClusterChange(state);
                Map<Endpoint, Distance> before = distances;
                distances = distances(state);
                before.keySet().stream()
                        .filter(address -> !isMember(address))
                        .sorted()
                        .forEach(address ->
                                timer.after(DISCONNECT_NANOS, () -> disconnectIfVacant(address)));
            }
        }
    }

    private void disconnectIfVacant(Endpoint address) {
        if (!isMember(address) && !peers.isUp(address)) {
            transport().disconnect(address);
        }
    }

    private Map<Endpoint, Distance> distances(ClusterState state) {
        Map<Endpoint, Distance> found = new HashMap<>(); // never iterated
        ClusterNode self = state.node(identity.hostId());
        if (self != null) {
            for (ClusterNode node : state.nodes().values()) {
                found.put(node.endpoint(), Distance.between(self.location(), node.location()));
            }
        }
        return found;
    }

    /// The host ids that the transport presents and expects.
    private final class Hosts implements HostDirectory {
        @Override
        public UUID localHostId() {
            return identity.hostId();
        }

        @Override
        public @Nullable UUID registeredAt(Endpoint address) {
            return peers.registeredAt(address);
        }

        @Override
        public Distance distanceTo(Endpoint address) {
            return distances.getOrDefault(address, Distance.UNKNOWN);
        }

        @Override
        public boolean admits(Endpoint sender, Verb verb) {
            return fence.admits(sender, verb);
        }

        @Override
        public void onOtherHost(Endpoint address, UUID expected, UUID found) {
            AddressClaims sender = claims;
            if (sender != null) {
                sender.claim(address, expected);
            }
        }
    }

    /// Does nothing once the node is closed.
    private void onOwner(Runnable task) {
        timer.after(0, task);
    }

    boolean hasOthers() {
        return agreed.hasOthers();
    }

    /// Asks the seeds, if there are others, who is in the cluster, and becomes a part of it. Waits for
    /// that.
    ///
    /// @throws IOException if none answered, or if they do not want this node
    void discover() throws IOException {
        if (!hasOthers()) {
            return;
        }
        ClusterEntry entry = agreed.entry();
        boolean isJoining = entry.isJoining();
        ClusterState known = agreed.service().current();
        if (known == null) {
            LOG.info(
                    "Contacting seeds {} to discover the cluster",
                    Stream.concat(
                                    options.seeds().stream().map(Endpoint::toString),
                                    options.seedNames().names().stream()
                                            .map(InetSocketAddress::getHostString))
                            .toList());
        } else {
            LOG.info(
                    "This node is in cluster '{}' with {}; if none of them responds, it starts after"
                            + " {} s",
                    known.name(),
                    contacts.peers(known),
                    TimeUnit.NANOSECONDS.toSeconds(
                            SeedDiscovery.ofOneRound(options.gossip()).discoveryNanos()));
        }
        GossipService service =
                SeedDiscovery.awaitGossip(active(), TimeUnit.SECONDS.toNanos(WAIT_SECONDS));
        if (known != null) {
            service.joined(known.clusterId());
        }
        DiscoveryOutcome.Found found =
                new SeedDiscovery(
                                new SeedDiscovery.Environment(
                                        service,
                                        seeds,
                                        contacts::all,
                                        FirstStart.read(metadata.in(directory)),
                                        transport()::lastFailure,
                                        timer,
                                        timing.nanoTime()),
                                options.gossip(),
                                !options.seedNames().isEmpty(),
                                options.foundingSeed(),
                                identity.self(),
                                known)
                        .run();
        contacts.refresh(service, this::onOwner);
        if (!options.seedNames().isEmpty()) {
            contacts.resolvePeriodically(
                    service, this::onOwner, Timer.on(resolving), options.gossip().intervalNanos());
        }
        if (known != null) {
            service.join(known.clusterId());
            if (found != null) {
                service.exchangeWith(found.answered());
                if (!fence.suspects(found.answered())) { // its epoch may be that of a fork
                    entry.catchUp(found.answered(), messenger.epochOf(found.answered()));
                }
                agreed.servingStop().requireServing();
                entry.registerAddress();
                SeedDiscovery.awaitPeers(service, liveNodes(found).stream().filter(this::isMember));
            }
            if (isJoining) {
                entry.enter(agreed.membership(), new JoiningGossip(found));
            }
        } else if (found != null) {
            service.join(null);
            // A returning node's neighbours may still have the metadata of the lost side.
            List<Endpoint> live =
                    options.membership().isReturning()
                            ? List.of(found.answered())
                            : liveNodes(found);
            entry.join(live);
            service.joined(agreed.service().state().clusterId());
            // Otherwise this node and its peers count each other as down until a later tick, and in
            // a cluster without tables it owns its ranges before that.
            service.exchangeWith(found.answered());
            SeedDiscovery.awaitPeers(service, live.stream().filter(this::isMember));
            entry.enter(agreed.membership(), new JoiningGossip(found));
        } else {
            agreed.create();
            service.join(agreed.service().state().clusterId());
        }
    }

    /// What a joining node learns from gossip.
    private final class JoiningGossip implements JoinPreparation.Gossip {
        private final List<NodeView> atSeed;

        JoiningGossip(DiscoveryOutcome.@Nullable Found found) {
            atSeed = found == null ? List.of() : found.nodes();
        }

        @Override
        public void awaitRound() throws IOException {
            TopologyChangeDriver.sleep(timer, options.gossip().intervalNanos());
        }

        /// The second exchange finds the other nodes that have begun to wait.
        @Override
        public void awaitRoundWithAll() throws IOException {
            GossipService gossip = service();
            gossip.publish();
            for (int half = 0; half < 2; half++) {
                for (ClusterNode node : agreed.service().state().nodes().values()) {
                    gossip.exchangeWith(node.endpoint());
                }
                TopologyChangeDriver.sleep(timer, options.gossip().intervalNanos() / 2);
            }
        }

        @Override
        public boolean isUp(ClusterNode node) {
            return peers.isUp(node.endpoint());
        }

        @Override
        public boolean wasUpAtSeed(UUID hostId) {
            return atSeed.stream().anyMatch(node -> node.up() && hostId.equals(node.hostId()));
        }
    }

    private static List<Endpoint> liveNodes(DiscoveryOutcome.Found found) {
        return Stream.concat(
                        Stream.of(found.answered()),
                        found.nodes().stream().filter(NodeView::up).map(NodeView::endpoint))
                .toList();
    }

    /// Who is ahead has what this node lacks.
    private final class Epochs implements GossipListener {
        @Override
        public void changed(Endpoint endpoint, int key, String value) {
            if (key == StateKey.METADATA_EPOCH.number()) {
                try {
                    agreed.service().onPeerEpoch(endpoint, Long.parseLong(value));
                } catch (NumberFormatException e) {
                    LOG.warn("Node {} reports metadata epoch {}", endpoint, value);
                }
            }
        }
    }

    /// Gossip, for those who want to hear of it.
    CompletionStage<GossipService> gossip() {
        return active();
    }

    @Override
    public CompletionStage<List<GossipNode>> nodes() {
        return active().thenCompose(GossipService::nodes);
    }

    boolean isMember(Endpoint address) {
        return peers.registeredAt(address) != null;
    }

    @Override
    public List<PeerStatistics> statistics() {
        NettyTransport made = transport;
        return made == null ? List.of() : made.statistics();
    }

    @Override
    public List<VerbStatistics> verbs() {
        return messenger.isStarted() ? messenger.statistics() : List.of();
    }

    @Override
    public boolean isUp(Endpoint endpoint) {
        return messenger.isStarted() && peers.isUp(endpoint);
    }

    @Override
    public CompletionStage<Void> pauseGossip(boolean paused) {
        return gossip().thenCompose(running -> running.setPaused(paused));
    }

    @Override
    public CompletionStage<Void> goodbye() {
        GossipService running = gossip;
        return running == null ? CompletableFuture.completedStage(null) : running.shutdown();
    }

    @Override
    public void close() {
        if (owner.isShutdown()) {
            return; // the node has stopped serving before
        }
        NodeThreads.awaitStop(
                goodbye(),
                SHUTDOWN_SECONDS,
                e -> LOG.warn("Could not announce this node's shutdown to its peers", e));
        messenger.close();
        NettyTransport sockets = transport;
        if (sockets != null) {
            sockets.close();
        }
        InternodeServer listening;
        synchronized (this) {
            listening = server;
        }
        if (listening != null) {
            listening.close();
        }
        var _ = resolving.shutdownNow();
        var _ = owner.shutdownNow();
        ExecutorFactory.awaitEnd(owner, SHUTDOWN_SECONDS);
    }
}
