package io.helenus.engine.node.upgrade;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.Release;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.gossip.GossipNode;
import io.helenus.engine.cluster.gossip.GossipService;
import io.helenus.engine.cluster.identity.NodeNames;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.MetadataService;
import io.helenus.engine.util.threads.PauseTolerantWait;
import io.helenus.gossip.Endpoint;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Raises a cluster to [FeatureLevel#OLDEST_SERVED], before a node creates its services; see the package. Blocks the
/// starting thread.
public final class StartBarrier {
    /// For the readiness probe, which needs no login and so names no address.
    public static final String UNREADY_REASON =
            "the node waits for a majority of the metadata members to run this release; see its log";

    private static final Logger LOG = LoggerFactory.getLogger(StartBarrier.class);
    private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long STEP_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final int ROUNDS_PER_WARNING = 150;

    private final MetadataService service;

    public StartBarrier(MetadataService service) {
        this.service = service;
    }

    /// For the only node of a cluster.
    public void raiseAlone() throws IOException {
        while (!isOpen()) {
            Outcome outcome = propose();
            if (!(outcome instanceof Outcome.Committed)) {
                throw new IOException(outcome.told("Cannot raise the feature level"));
            }
        }
    }

    /// Waits until the level has risen, and raises it if a majority of the members has reached this barrier.
    ///
    /// @param seeds contacted beside the registered addresses, which may be outdated
    /// @throws IOException if the node has stopped taking part in the metadata log, or the thread is interrupted
    public void await(
            GossipService gossip, Messenger messenger, Supplier<List<Endpoint>> seeds, Timer timer)
            throws IOException {
        for (int round = 0; !isOpen(); round++) {
            ClusterState state = service.state();
            gossip.setSeeds(
                    Stream.concat(
                                    seeds.get().stream(),
                                    state.nodes().values().stream().map(ClusterNode::endpoint))
                            .distinct()
                            .toList());
            Map<UUID, Endpoint> live = liveNodes(gossip);
            service.locateWith(node -> live.getOrDefault(node.hostId(), node.endpoint()));
            live.values().forEach(peer -> service.onPeerEpoch(peer, messenger.epochOf(peer)));
            List<Endpoint> missing =
                    state.members().stream()
                            .filter(member ->
                                    !live.containsKey(member)
                                            || messenger.versionOf(live.get(member))
                                                    < MessagingVersion.CURRENT)
                            .map(member -> Objects.requireNonNull(state.node(member)).endpoint())
                            .sorted()
                            .toList();
            if (round % ROUNDS_PER_WARNING == 0) {
                warn(state, missing);
            }
            boolean mayRaise =
                    state.members().contains(service.hostId())
                            && 2 * missing.size() < state.members().size();
            if (!mayRaise || !(propose() instanceof Outcome.Committed)) {
                timer.sleep(ROUND_NANOS);
            }
        }
        LOG.info("The cluster has reached feature level {}", service.state().featureLevel());
    }

    private boolean isOpen() throws IOException {
        String halted = service.halted();
        if (halted != null) {
            throw new IOException("Cannot raise the feature level: " + halted);
        }
        return FeatureLevel.isServed(service.state().featureLevel());
    }

    /// By host id, with this node. After a restart of the whole cluster, every node may have a new address.
    private static Map<UUID, Endpoint> liveNodes(GossipService gossip) throws IOException {
        Map<UUID, Endpoint> live = new TreeMap<>();
        for (GossipNode node : await(gossip.nodes())) {
            UUID hostId = node.view().hostId();
            if (hostId != null && gossip.isUp(node.view().endpoint())) {
                live.put(hostId, node.view().endpoint());
            }
        }
        return live;
    }

    private static void warn(ClusterState state, List<Endpoint> missing) {
        LOG.warn(
                "The cluster is at feature level {}, and this node serves only from level {}. The level rises for good when {} of"
                        + " the {} metadata members run this release; not seen yet: {}. Stop all nodes of older releases and start"
                        + " them on this one. For a rolling upgrade instead, start all nodes on release 2.0, this one too, and"
                        + " finalize that upgrade first",
                state.featureLevel(),
                FeatureLevel.OLDEST_SERVED,
                state.members().size() / 2 + 1,
                state.members().size(),
                missing);
    }

    private Outcome propose() throws IOException {
        return await(service.propose(StartBarrier::nextStep));
    }

    /// The log accepts a level only if every node is registered as supporting it. A node that is down cannot say so, but the
    /// handshake lets it return only with a release that does.
    private static @Nullable ClusterTransformation nextStep(ClusterState state) {
        int level = FeatureLevel.OLDEST_SERVED;
        if (state.featureLevel() >= level) {
            return null;
        }
        for (ClusterNode node : state.nodes().values()) {
            Release release = Release.of(node);
            if (release.featureLevel() < level) {
                String text = new Release(release.version(), level).text();
                return new ClusterTransformation.Update(
                        node.hostId(),
                        node.endpoint(),
                        node.nativeEndpoint(),
                        NodeNames.append(text, NodeNames.read(node.release())));
            }
        }
        return new ClusterTransformation.RaiseFeatureLevel(level);
    }

    private static <T> T await(CompletionStage<T> step) throws IOException {
        return PauseTolerantWait.atStartup(
                step,
                STEP_NANOS,
                "Cannot raise the feature level",
                "Timed out raising the feature level");
    }
}
