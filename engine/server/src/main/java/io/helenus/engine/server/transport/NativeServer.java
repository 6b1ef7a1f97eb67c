package io.helenus.engine.server.transport;

import io.helenus.engine.cluster.fairness.ServiceLevelScheduler;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.query.ClockOffsets;
import io.helenus.engine.query.RequestHandle;
import io.helenus.engine.query.RequestHandler;
import io.helenus.engine.query.clients.ClientPortView;
import io.helenus.engine.query.clients.ConnectionHandle;
import io.helenus.engine.server.authentication.Authenticator;
import io.helenus.engine.util.Preconditions;
import io.helenus.engine.util.budget.RequestBudget;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.engine.util.clock.WallClock;
import io.helenus.engine.util.loop.IoTransport;
import io.helenus.engine.util.statements.StatementStatistics;
import io.helenus.engine.util.throttle.LatencyCounts;
import io.helenus.engine.util.tls.TlsServer;
import io.helenus.sstable.model.ByteWriter;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The native protocol server: binds one address and serves it on shared event loops. Started and
/// stopped once, by one thread; everything else may be called by any.
public final class NativeServer implements ClientPortView, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NativeServer.class);
    private static final long CLOSE_DRAIN_MILLIS = 2_000;

    private final ServerContext shared;
    private volatile List<LoopState> loops = List.of();
    private volatile @Nullable Channel listener;
    private volatile IoTransport transport;
    private volatile @Nullable TlsServer tls;
    private @Nullable EventLoops eventLoops;

    /// `readers` runs requests that may wait; it may refuse a task when it is full.
    public NativeServer(
            TransportOptions options,
            Executor readers,
            RequestHandler handler,
            MonotonicClock nanoTime,
            Authenticator authenticator) {
        shared = new ServerContext(options, handler, readers, nanoTime, authenticator);
        transport = options.transport();
    }

    /// Schedules requests by their service level. Call it before the server is started.
    public void scheduleWith(ServiceLevelScheduler scheduler) {
        shared.scheduler = scheduler;
    }

    /// Translates the default timestamps of requests to a clock, unless that is null. Call it before the server is started.
    public void correctTimestampsTo(@Nullable WallClock clock, ClockOffsets offsets) {
        shared.clockOffsets = offsets;
        shared.timestampClock = clock;
    }

    /// Counts the statements of clients. Call it before the server is started.
    public void recordIn(StatementStatistics statements) {
        shared.statements = statements;
    }

    /// Shares a budget with the node's other ports. Call it before the server is started.
    public void chargeTo(RequestBudget budget) {
        shared.budget = budget;
    }

    /// Reports the admin port in SUPPORTED, unless it is 0. Call it before the server is started.
    public void announceAdminPort(IntSupplier port) {
        shared.adminPort = port;
    }

    /// Sets the port's TLS policy, before it is started.
    public void secureWith(TlsServer policy) {
        tls = policy;
    }

    /// Listens at `address`; port 0 takes a free one. Returns where it listens. The event loops outlive this server.
    public InetSocketAddress start(InetSocketAddress address, EventLoops sharedLoops)
            throws IOException {
        if (eventLoops != null) {
            throw new IllegalStateException("started already");
        }
        IoTransport kind = sharedLoops.transport();
        TransportOptions options = shared.options;
        Map<EventLoop, LoopState> states = new HashMap<>(); // looked up, never iterated
        List<LoopState> list = new ArrayList<>();
        for (EventExecutor executor : sharedLoops.group()) {
            EventLoop eventLoop = (EventLoop) executor;
            LoopState state = new LoopState(shared, eventLoop, list.size());
            states.put(eventLoop, state);
            list.add(state);
        }
        ServerBootstrap bootstrap =
                new ServerBootstrap()
                        .group(sharedLoops.group())
                        .channel(kind.serverChannel())
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .childOption(ChannelOption.TCP_NODELAY, options.nodelay())
                        .childOption(ChannelOption.SO_KEEPALIVE, true)
                        .childOption(
                                ChannelOption.WRITE_BUFFER_WATER_MARK,
                                new WriteBufferWaterMark(
                                        options.outboundLowBytes(), options.outboundHighBytes()))
                        .childHandler(
                                new ChannelInitializer<>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        LoopState state =
                                                Preconditions.present(
                                                        states.get(channel.eventLoop()),
                                                        "a foreign loop");
                                        TlsServer policy = tls;
                                        if (policy != null) {
                                            policy.install(channel.pipeline());
                                        }
                                        channel.pipeline().addLast(new Connection(state));
                                    }
                                });
        ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
        Throwable cause = bound.cause();
        if (cause != null) {
            if (cause instanceof IOException e) {
                if (kind != IoTransport.NIO && e.getMessage() != null && isAddressError(e)) {
                    BindException refused =
                            new BindException(
                                    "cannot listen on %s:%s: %s"
                                            .formatted(
                                                    address.getAddress().getHostAddress(),
                                                    address.getPort(),
                                                    e.getMessage()));
                    refused.initCause(e);
                    throw refused;
                }
                throw e;
            }
            throw new IOException("cannot listen at " + address, cause);
        }
        eventLoops = sharedLoops;
        loops = List.copyOf(list);
        transport = kind;
        listener = bound.channel();
        LOG.info("Serving clients at {} with {}", bound.channel().localAddress(), kind);
        return address();
    }

    /// Native transports report what the address is refused for in the text alone.
    private static boolean isAddressError(IOException e) {
        String text = String.valueOf(e.getMessage());
        return text.contains("Address already in use")
                || text.contains("assign requested address")
                || text.contains("Permission denied");
    }

    /// Where the server listens.
    public InetSocketAddress address() {
        Channel channel = listener;
        if (channel == null || !(channel.localAddress() instanceof InetSocketAddress bound)) {
            throw new IllegalStateException("not started");
        }
        return bound;
    }

    /// How sockets are driven: what AUTO came to.
    public IoTransport transport() {
        return transport;
    }

    /// Where the node reports what clients may have registered for.
    public EventSink events() {
        return this::publish;
    }

    private void publish(ServerEvent event) {
        for (LoopState loop : loops) {
            try {
                loop.publish(event);
            } catch (RejectedExecutionException e) {
                LOG.debug("Dropping event {} after shutdown", event, e);
            }
        }
    }

    /// Sends an event to the clients of one driver that have registered for it.
    public void publishTo(DriverKind driver, ServerEvent event) {
        forEachOf(driver, connection -> connection.events.send(event, new ByteWriter(128)));
    }

    /// Closes a driver's connections after their requests in flight. Later requests on them are not executed.
    ///
    /// @param areControl selects the connections that have registered for events, or the others
    public void drain(DriverKind driver, boolean areControl) {
        forEachOf(
                driver,
                connection -> {
                    if (connection.events.isRegistered() == areControl) {
                        connection.drain();
                    }
                });
    }

    /// Moves a driver's control connections to other nodes, until this is called with null.
    public void divertControl(@Nullable DriverKind driver) {
        shared.diverted = driver;
        if (driver != null) {
            drain(driver, true);
        }
    }

    private void forEachOf(DriverKind driver, Consumer<Connection> action) {
        for (Connection connection : shared.connections) {
            if (DriverKind.of(connection.info().driverName()) == driver) {
                connection.onLoop(() -> action.accept(connection));
            }
        }
    }

    /// Refuses new connections, and keeps serving the others.
    public void stopAccepting() throws InterruptedException {
        Channel listening = listener;
        if (listening != null) {
            listening.close().await();
        }
    }

    public boolean isAccepting() {
        Channel listening = listener;
        return listening != null && listening.isOpen();
    }

    /// The clients connected now, in no particular order.
    public List<ClientInfo> clients() {
        List<ClientInfo> infos = new ArrayList<>();
        shared.connections.forEach(connection -> infos.add(connection.info()));
        return infos;
    }

    /// Requests that are not answered at once and run now, or wait to. Complete when all loops have told of theirs.
    public CompletionStage<List<RunningRequest>> running() {
        List<CompletableFuture<List<RunningRequest>>> parts = new ArrayList<>();
        for (LoopState loop : loops) {
            parts.add(CompletableFuture.supplyAsync(loop::running, loop.eventLoop));
        }
        return CompletableFuture.allOf(parts.toArray(new CompletableFuture<?>[0]))
                .thenApply(_ -> parts.stream().flatMap(part -> part.resultNow().stream()).toList());
    }

    @Override
    public String api() {
        return "cql";
    }

    @Override
    public CompletionStage<List<RequestHandle>> requests() {
        List<CompletionStage<List<RequestHandle>>> parts = new ArrayList<>();
        for (LoopState loop : loops) {
            parts.add(
                    CompletableFuture.supplyAsync(
                            () -> List.<RequestHandle>copyOf(loop.open.list()), loop.eventLoop));
        }
        return ClientPortView.concat(parts);
    }

    @Override
    public CompletionStage<List<ConnectionHandle>> connections() {
        return CompletableFuture.completedStage(
                shared.connections.stream().map(NativeServer::handleOf).toList());
    }

    private static ConnectionHandle handleOf(Connection connection) {
        ClientInfo info = connection.info();
        String driver = info.driverName();
        if (driver != null && info.driverVersion() != null) {
            driver += " " + info.driverVersion();
        }
        return new ConnectionHandle(
                info.role(),
                (InetSocketAddress) info.address(),
                driver,
                info.requests(),
                () -> LingeringClose.afterDraining(connection));
    }

    public TransportMetrics metrics() {
        return new TransportMetrics(
                shared.connectionCount.get(),
                sum(LoopCounters::requests),
                shared.requests.held(),
                sum(LoopCounters::pauses),
                sum(LoopCounters::receivedBytes),
                sum(LoopCounters::sentBytes),
                shared.refusedConnections.get(),
                shared.results.bytes());
    }

    /// The requests to tables since the server started, by bucket of [LatencyCounts].
    public long[] latencies() {
        long[] sums = new long[LatencyCounts.BUCKETS];
        loops.forEach(loop -> loop.latencies.addTo(sums));
        return sums;
    }

    /// The number of ERROR responses with this code.
    public long errors(ErrorCode code) {
        return sum(counters -> counters.errors(code));
    }

    private long sum(ToLongFunction<LoopCounters> counter) {
        return loops.stream().map(loop -> loop.counters).mapToLong(counter).sum();
    }

    /// Accepts nobody any more, reads no more requests, answers those that run, and ends. Waits for
    /// them up to `drainMillis`, then closes what is left. Idempotent.
    public void stop(long drainMillis) throws InterruptedException {
        Channel listening = listener;
        EventLoops running = eventLoops;
        if (listening == null || running == null) {
            return;
        }
        listening.close().await();
        CountDownLatch drained = new CountDownLatch(1);
        shared.whenEmpty(drained::countDown);
        shared.connections.forEach(connection -> connection.onLoop(connection::drain));
        if (!drained.await(drainMillis, TimeUnit.MILLISECONDS)) {
            LOG.warn(
                    "Closing {} client connections that did not drain in time",
                    shared.connectionCount.get());
        }
        shared.connections.forEach(Connection::close);
        running.await();
    }

    @Override
    public void close() {
        try {
            stop(CLOSE_DRAIN_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
