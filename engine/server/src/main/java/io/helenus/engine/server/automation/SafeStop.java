package io.helenus.engine.server.automation;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.maintenance.availability.PeerViews;
import io.helenus.engine.maintenance.availability.QuorumCheck;
import io.helenus.engine.maintenance.availability.StopPermits;
import io.helenus.engine.maintenance.topology.TopologyChangeDriver;
import io.helenus.engine.server.NodeComponents;
import io.helenus.engine.server.NodeService;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.server.admin.routes.TopologyRoutes;
import io.helenus.engine.server.transport.DriverKind;
import io.helenus.engine.server.transport.NativeServer;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes a node out of service without failing requests: it waits for a stop permit, lets drivers move to other nodes,
/// and then lets the other coordinators finish what they have sent here.
public final class SafeStop implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(SafeStop.class);
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration TIMEOUT_MAX = Duration.ofDays(1);
    private static final Duration REPLICA_GRACE = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(250);

    /// For gossip to reach the drivers' control connections, and for their own delays.
    private static final int CLIENT_POLLS_MAX = 60;

    /// Some connections stay open without being used.
    private static final int IDLE_POLLS = 10;

    private final NodeComponents node;
    private final Supplier<@Nullable NativeServer> clients;
    private final StopPermits permits;
    private volatile @Nullable NodeControl control;

    public SafeStop(
            NodeComponents node, PeerViews peers, Supplier<@Nullable NativeServer> clients) {
        this.node = node;
        this.clients = clients;
        permits =
                new StopPermits(
                        node.cluster(), peers, node.health(), node.tasks(), node.nanoTime());
    }

    /// Marks the end of the node's start.
    public void serving(NodeControl started) {
        control = started;
        node.cluster().addListener((_, state) -> permits.changed(state));
        permits.changed(node.cluster().state());
    }

    @Override
    public List<AdminRoute> routes(NodeControl own) {
        return List.of(
                AdminRoute.get(
                        "/v1/safestop",
                        "Whether the node would get a stop permit now.",
                        request -> dryRun(own, request),
                        "allow_quorum_loss"),
                AdminRoute.post(
                        "/v1/safestop",
                        "Wait for a stop permit, disconnect the clients and drain.",
                        TopologyRoutes.checked(request -> prepareStop(own, request)),
                        "timeout_seconds",
                        "allow_quorum_loss"));
    }

    private static QuorumCheck quorumCheck(AdminRequest request) {
        return request.flag("allow_quorum_loss") ? QuorumCheck.ONE_AT_A_TIME : QuorumCheck.STRICT;
    }

    private Json dryRun(NodeControl own, AdminRequest request) {
        String obstacle = null;
        if (own.isInService()) {
            obstacle = permits.obstacle(quorumCheck(request));
        } else if (!own.mode().equals("DRAINED")) {
            obstacle = "The node is " + own.mode();
        }
        return Json.object().put("safe", obstacle == null).put("reason", obstacle);
    }

    /// Ends with a drained node, whose process the caller stops or restarts.
    private CompletionStage<Json> prepareStop(NodeControl own, AdminRequest request) {
        Duration timeout =
                Duration.ofSeconds(
                        request.positive(
                                "timeout_seconds",
                                DEFAULT_TIMEOUT.toSeconds(),
                                TIMEOUT_MAX.toSeconds()));
        QuorumCheck check = quorumCheck(request);
        Json drained = Json.object().put("mode", "DRAINED");
        if (own.mode().equals("DRAINED")) {
            return CompletableFuture.completedStage(drained);
        }
        if (!own.isInService()) {
            throw AdminException.conflict("The node is " + own.mode());
        }
        return permits.acquire(check, timeout)
                .thenComposeAsync(
                        _ -> {
                            withdraw(own);
                            return own.drain();
                        },
                        node.executors().virtualThreadPerTask("helenus-safestop"))
                .thenApply(_ -> drained);
    }

    /// Blocks, before a shutdown closes anything. The node stops afterwards even without a permit.
    ///
    /// @param timeout for the permit; zero to stop at once
    public void beforeShutdown(Duration timeout) {
        NodeControl own = control;
        if (own == null
                || timeout.isZero()
                || !Set.of("JOINING", "NORMAL", "MOVING", "LEAVING").contains(own.mode())
                || node.cluster().state().node(node.cluster().hostId()) == null
                || node.storage().writeRefusal() != null
                || node.cluster().state().nodes().size() == 1) {
            return;
        }
        try {
            var _ = TopologyChangeDriver.await(permits.acquire(QuorumCheck.ONE_AT_A_TIME, timeout));
            withdraw(own);
        } catch (IOException e) {
            LOG.warn(
                    "Stopping without a stop permit, so requests may fail. {}",
                    Objects.requireNonNullElse(e.getCause(), e).getMessage());
        }
    }

    private void withdraw(NodeControl own) {
        try {
            NativeServer server = clients.get();
            if (server != null) {
                dismissDrivers(server);
                // With a permit, the other nodes tell their drivers once gossip reports the closed
                // port.
                if (node.cluster()
                        .state()
                        .automation()
                        .stopPermits()
                        .contains(node.cluster().hostId())) {
                    awaitClients(server);
                }
            }
            if (own.isServingClients()) {
                own.stopServingClients();
            }
            if (own.isGossiping()
                    && own.isInService()
                    && node.cluster().state().nodes().size() > 1) {
                // Other nodes send nothing more from here on. Their last requests end, and so do
                // the writes that this node has begun.
                var _ = own.setGossiping(false);
                pause(REPLICA_GRACE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Blocks, before a node whose ranges have all switched closes its client ports. The other nodes have withdrawn it from their
    /// drivers.
    public void beforeLeaving() {
        NativeServer server = clients.get();
        try {
            if (server != null
                    && server.clients().stream().anyMatch(client -> client.driverName() != null)) {
                dismissDrivers(server);
                awaitClients(server);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void dismissDrivers(NativeServer server) throws InterruptedException {
        LOG.info("Waiting for clients to move to other nodes");
        server.stopAccepting();
        server.drain(DriverKind.PYTHON, false);
        server.drain(DriverKind.PYTHON, true);
        server.drain(DriverKind.JAVA, true);
    }

    private void awaitClients(NativeServer server) throws InterruptedException {
        int idlePolls = 0;
        for (int polls = 0;
                polls < CLIENT_POLLS_MAX && idlePolls < IDLE_POLLS && !server.clients().isEmpty();
                polls++) {
            long requests = server.metrics().requests();
            pause(POLL);
            idlePolls = server.metrics().requests() == requests ? idlePolls + 1 : 0;
        }
    }

    private void pause(Duration time) throws InterruptedException {
        CountDownLatch over = new CountDownLatch(1);
        node.timer().after(time.toNanos(), over::countDown);
        boolean _ =
                over.await(
                        2 * time.toNanos(), TimeUnit.NANOSECONDS); // the timer ends with the node
    }

    @Override
    public List<String> notices() {
        ClusterState state = node.cluster().state();
        List<String> lines = new ArrayList<>();
        state.automation()
                .stopPermits()
                .forEach(hostId ->
                        lines.add("Node %s holds a stop permit".formatted(state.node(hostId))));
        Optional.ofNullable(permits.status()).ifPresent(lines::add);
        return lines;
    }

    @Override
    public void stop() {
        permits.stop();
    }
}
