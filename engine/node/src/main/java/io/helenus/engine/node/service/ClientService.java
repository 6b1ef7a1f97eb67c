package io.helenus.engine.node.service;

import io.helenus.engine.cluster.fairness.ServiceLevelScheduler;
import io.helenus.engine.dynamodb.DynamoServer;
import io.helenus.engine.node.threads.NodeLoops;
import io.helenus.engine.node.threads.RequestThreads;
import io.helenus.engine.query.ClockOffsets;
import io.helenus.engine.query.RequestHandler;
import io.helenus.engine.query.clients.ClientPortView;
import io.helenus.engine.server.admin.service.ClientPort;
import io.helenus.engine.server.authentication.Authenticator;
import io.helenus.engine.server.transport.NativeServer;
import io.helenus.engine.server.transport.ServerEvent;
import io.helenus.engine.server.transport.TransportOptions;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.engine.util.clock.WallClock;
import io.helenus.engine.util.statements.StatementStatistics;
import io.helenus.engine.util.throttle.LatencyCounts;
import io.helenus.engine.util.tls.TlsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The client ports (native protocol and DynamoDB), which an operator may close and reopen together. Any thread.
public final class ClientService implements ClientPort, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientService.class);
    private static final long DRAIN_MILLIS = 10_000;

    private final TransportOptions transport;
    private final TlsServer tls;
    private final NodeLoops loops;
    private final RequestThreads readers;
    private final RequestHandler requests;
    private final Authenticator authenticator;
    private final ServiceLevelScheduler scheduler;
    private final StatementStatistics statements;
    private final MonotonicClock nanoTime;
    private final @Nullable WallClock timestampClock;
    private final ClockOffsets clockOffsets;
    private final @Nullable DynamoServer dynamo;
    private @Nullable InetSocketAddress address; // guarded by this; keeps the first start's port
    private boolean closed; // guarded by this
    private volatile @Nullable NativeServer server;
    private volatile int adminPort;

    public ClientService(
            TransportOptions transport,
            TlsServer tls,
            NodeLoops loops,
            RequestThreads readers,
            RequestHandler requests,
            Authenticator authenticator,
            ServiceLevelScheduler scheduler,
            StatementStatistics statements,
            MonotonicClock nanoTime,
            @Nullable WallClock timestampClock,
            ClockOffsets clockOffsets,
            @Nullable InetSocketAddress address,
            @Nullable DynamoServer dynamo) {
        this.transport = transport;
        this.tls = tls;
        this.loops = loops;
        this.readers = readers;
        this.requests = requests;
        this.authenticator = authenticator;
        this.scheduler = scheduler;
        this.statements = statements;
        this.nanoTime = nanoTime;
        this.timestampClock = timestampClock;
        this.clockOffsets = clockOffsets;
        this.address = address;
        this.dynamo = dynamo;
    }

    /// Lets tools find the admin port from the CQL address.
    public void announceAdminPort(int port) {
        adminPort = port;
    }

    /// The CQL address, also while the port is closed.
    public synchronized Optional<InetSocketAddress> cqlAddress() {
        return Optional.ofNullable(address);
    }

    /// Listens, or goes on doing so.
    @Override
    public synchronized void start() throws IOException {
        if (closed) {
            throw new IOException("The node has been closed");
        }
        if (dynamo != null) {
            dynamo.start();
        }
        if (server != null || address == null) {
            return;
        }
        NativeServer started =
                new NativeServer(transport, readers, requests, nanoTime, authenticator);

        started.secureWith(tls);
        started.announceAdminPort(() -> adminPort);
        started.chargeTo(readers.budget());
        started.scheduleWith(scheduler);
        started.recordIn(statements);
        started.correctTimestampsTo(timestampClock, clockOffsets);
        address = started.start(address, loops.get());
        server = started;
        LOG.info("Listening for clients on {} using {}", address, started.transport());
    }

    /// Answers what was asked, and listens no more.
    @Override
    public synchronized void stop() throws InterruptedException {
        NativeServer running = server;
        if (running != null) {
            running.stop(DRAIN_MILLIS);
            server = null;
            LOG.info("Stopped listening for clients");
        }
        if (dynamo != null) {
            dynamo.stop(DRAIN_MILLIS);
        }
    }

    @Override
    public boolean isServing() {
        return server != null || (dynamo != null && dynamo.address() != null);
    }

    /// The requests to tables on both ports, by bucket of [LatencyCounts].
    public long[] latencies() {
        NativeServer running = server;
        long[] sums = running == null ? new long[LatencyCounts.BUCKETS] : running.latencies();
        if (dynamo != null) {
            dynamo.addLatenciesTo(sums);
        }
        return sums;
    }

    /// The one that listens now.
    @Override
    public @Nullable NativeServer server() {
        return server;
    }

    /// The ports that may have clients.
    public List<ClientPortView> views() {
        return Stream.<@Nullable ClientPortView>of(server, dynamo)
                .filter(Objects::nonNull)
                .toList();
    }

    /// What executes the requests of clients; null while the port is closed.
    public @Nullable RequestHandler handler() {
        return server == null ? null : requests;
    }

    public void publish(ServerEvent event) {
        NativeServer running = server;
        if (running != null) {
            running.events().publish(event);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        try {
            stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
