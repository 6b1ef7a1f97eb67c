package io.helenus.engine.node;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.hints.Hints;
import io.helenus.engine.hints.HintsEnvironment;
import io.helenus.engine.hints.HintsOptions;
import io.helenus.engine.hints.PendingHints;
import io.helenus.engine.messaging.Timer;
import io.helenus.engine.replica.HintSink;
import io.helenus.engine.schema.system.PendingHintsTable;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.exchange.GossipEffect.DownReason;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The node's [Hints], with a thread of their own that is there while it has something to do. The log says
/// who belongs to the cluster, gossip which addresses are up, each on a thread of its own and in any order;
/// hints want to know which hosts are.
final class NodeHints implements GossipListener, HintSink, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeHints.class);
    private static final long IDLE_SECONDS = 30;
    private static final long END_SECONDS = 30;

    private final ThreadPoolExecutor owner;
    private final Hints hints;
    private final ClusterMetadata cluster;
    private final LongSupplier wallMicros;
    private final Set<Endpoint> upEndpoints = new HashSet<>(); // guarded by this
    private final Map<UUID, Endpoint> endpoints = new HashMap<>(); // guarded by this
    private final Set<UUID> upHosts = new HashSet<>(); // guarded by this
    private boolean isSelfUp; // guarded by this

    private NodeHints(
            ThreadPoolExecutor owner,
            Hints hints,
            ClusterMetadata cluster,
            LongSupplier wallMicros) {
        this.owner = owner;
        this.hints = hints;
        this.cluster = cluster;
        this.wallMicros = wallMicros;
    }

    /// @throws IOException if the directory of hints cannot be read
    static NodeHints open(
            HintsOptions options,
            StorageFiles files,
            Timer timer,
            LongSupplier nanoTime,
            LongSupplier wallMicros,
            RandomGenerator random,
            ClusterMetadata cluster)
            throws IOException {
        ThreadPoolExecutor owner =
                new ThreadPoolExecutor(
                        1,
                        1,
                        IDLE_SECONDS,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        NodeThreads.factory("helenus-hints"));
        owner.allowCoreThreadTimeOut(true);
        Hints hints =
                Hints.open(
                        options,
                        new HintsEnvironment(files, owner, timer, nanoTime, wallMicros, random),
                        new Members(cluster));
        NodeHints made = new NodeHints(owner, hints, cluster, wallMicros);
        ClusterState known = cluster.current();
        if (known != null) {
            made.changed(known);
        }
        cluster.addListener((_, after) -> made.changed(after));
        return made;
    }

    private record Members(ClusterMetadata cluster) implements Hints.Members {
        @Override
        public @Nullable String datacenter(UUID host) {
            ClusterState known = cluster.current();
            ClusterNode node = known == null ? null : known.node(host);
            return node == null ? null : node.location().dataCenter();
        }

        @Override
        public int count() {
            ClusterState known = cluster.current();
            return known == null ? 1 : known.nodes().size();
        }
    }

    Hints hints() {
        return hints;
    }

    @Override
    public boolean keep(
            UUID host, byte[] payload, long begunMillis, int graceSeconds, @Nullable Kept kept) {
        long nowSeconds = TimeUnit.MICROSECONDS.toSeconds(wallMicros.getAsLong());
        return hints.keep(
                host,
                payload,
                begunMillis,
                nowSeconds + graceSeconds,
                kept == null ? null : kept::kept);
    }

    @Override
    public CompletionStage<Boolean> force(long sinceNanos) {
        return hints.forceAll(sinceNanos);
    }

    /// Of `system_views.pending_hints`.
    List<PendingHintsTable.Row> rows() {
        ClusterState known = cluster.current();
        return hints.pending().stream().map(kept -> row(known, kept)).toList();
    }

    private PendingHintsTable.Row row(@Nullable ClusterState known, PendingHints kept) {
        ClusterNode node = known == null ? null : known.node(kept.host());
        return new PendingHintsTable.Row(
                kept.host(),
                node == null ? null : place(node),
                kept.files(),
                kept.newestMillis(),
                kept.oldestMillis());
    }

    private synchronized PendingHintsTable.Place place(ClusterNode node) {
        return new PendingHintsTable.Place(
                node.endpoint().address(),
                node.endpoint().port(),
                node.location().dataCenter(),
                node.location().rack(),
                node.hostId().equals(cluster.hostId()) || upHosts.contains(node.hostId()));
    }

    private synchronized void changed(ClusterState state) {
        endpoints.keySet().removeIf(host -> state.node(host) == null);
        upHosts.retainAll(endpoints.keySet());
        for (ClusterNode node : state.nodes().values()) {
            if (!node.hostId().equals(cluster.hostId())) {
                endpoints.put(node.hostId(), node.endpoint());
                look(node.hostId(), node.endpoint());
            } else if (!isSelfUp) { // writes that the local replica drops become hints, too
                isSelfUp = true;
                hints.isUp(node.hostId(), true);
            }
        }
        if (hints.pending().stream().anyMatch(kept -> state.node(kept.host()) == null)) {
            hints.hostsHaveLeft();
        }
    }

    @Override
    public synchronized void up(Endpoint endpoint) {
        upEndpoints.add(endpoint);
        look(endpoint);
    }

    @Override
    public synchronized void down(Endpoint endpoint, DownReason reason, double phi) {
        upEndpoints.remove(endpoint);
        look(endpoint);
    }

    private void look(Endpoint changed) {
        endpoints.forEach((host, endpoint) -> {
            if (endpoint.equals(changed)) {
                look(host, endpoint);
            }
        });
    }

    private void look(UUID host, Endpoint endpoint) {
        boolean up = upEndpoints.contains(endpoint);
        if (up ? upHosts.add(host) : upHosts.remove(host)) {
            hints.isUp(host, up);
        }
    }

    @Override
    public void close() {
        try {
            var _ = hints.end().toCompletableFuture().get(END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn(
                    "The hint store did not shut down cleanly; the most recent hints may be lost",
                    e);
        }
        owner.shutdown();
        NodeThreads.awaitEnd(owner, END_SECONDS);
    }
}
