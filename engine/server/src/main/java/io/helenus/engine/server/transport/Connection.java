package io.helenus.engine.server.transport;

import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.ClientState;
import io.helenus.engine.query.Request;
import io.helenus.engine.server.transport.protocol.BodyCompression;
import io.helenus.engine.server.transport.protocol.ErrorEncoder;
import io.helenus.engine.server.transport.protocol.FramingException;
import io.helenus.engine.server.transport.protocol.Protocol;
import io.helenus.engine.util.Preconditions;
import io.helenus.engine.util.clock.WallClock;
import io.helenus.engine.util.loop.IoTransport;
import io.helenus.engine.util.metrics.RedactedException;
import io.helenus.engine.util.threads.CurrentLoop;
import io.helenus.engine.util.tls.TlsSessions;
import io.helenus.sstable.model.ByteWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One client connection: counts its requests in flight, and applies backpressure. Confined to its
/// event loop; other threads may call [#isOpen], [#takesResults], [#results], [#onItsWay] and [#info].
///
/// Reading pauses while any of the reasons below holds. Bytes that were already received wait in the [Inbound].
final class Connection extends ChannelInboundHandlerAdapter {
    /// The client does not read its responses.
    static final int UNWRITABLE = 1;

    /// Too many requests or bytes are in flight.
    static final int IN_FLIGHT = 2;

    /// The reader pool has rejected a request of this connection.
    static final int READERS_FULL = 4;

    /// The server is shutting down.
    static final int DRAINING = 8;

    /// A partly received large request waits for request memory.
    static final int NO_ROOM = 16;

    static final int TURN_USED = 32;

    /// The work after which a connection lets the loop serve the others, in the units of [Charge#work].
    private static final long TURN_WORK = 4_000_000;

    /// What a request costs beyond its charges.
    private static final long REQUEST_WORK = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    private final LoopState loop;
    private final ServerContext shared;
    private final Inbound inbound;
    private final ClientHandshake handshake;
    private final AtomicLong requests = new AtomicLong(); // set by the loop alone
    private @Nullable ChannelHandlerContext context;
    private @Nullable Outbound outbound;
    private @Nullable ClientState state;

    final EventSubscription events;

    private int pauses;
    private long turnWork;
    private int waitingForReaders;
    private int inFlight;
    private long inFlightBytes;

    private final ResultShare results;

    /// Bytes of results that other threads have built and the loop has not sent yet.
    private final AtomicLong undelivered = new AtomicLong();

    final BlockedRequests blocked;

    private volatile boolean shedsLoad;
    private final ConnectionTimeouts timeouts;
    private boolean unflushed;
    private boolean closing;
    private boolean admitted;

    Connection(LoopState loop) {
        this.loop = loop;
        shared = loop.shared;
        results = new ResultShare(shared.results);
        inbound = new Inbound(this, loop);
        handshake = new ClientHandshake(this, loop);
        timeouts = new ConnectionTimeouts(this, loop);
        blocked = new BlockedRequests(this);
        events = new EventSubscription(this, loop);
    }

    void cutOff(String why) {
        LOG.info("Closing {}: {}", this, why);
        closing = true;
        outbound().flush(); // a response may have been written just now
        var _ = channel().close();
    }

    void abort() {
        closing = true;
        close();
    }

    // Netty calls these, on the loop.

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        this.context = context;
        loop.account.bind();
        CurrentLoop.bind(loop.eventLoop);
        outbound = new Outbound(context, loop, results);
        SocketAddress remote = context.channel().remoteAddress();
        String text = remote == null ? "unknown" : remote.toString();
        state = new ClientState(text.startsWith("/") ? text.substring(1) : text);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        int limit = shared.options.connectionsMax();
        if (shared.connectionCount.incrementAndGet() > limit && limit > 0) {
            shared.connectionCount.decrementAndGet();
            shared.refusedConnections.incrementAndGet();
            LOG.warn("Refused {}: there are {} connections already", this, limit);
            abort();
            return;
        }
        admitted = true;
        shared.connections.add(this);
        timeouts.onConnected();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf in = (ByteBuf) message;
        try {
            loop.counters.receivedBytes(in.readableBytes());
            WallClock clock = shared.timestampClock;
            if (clock != null) {
                state().driverClock()
                        .onData(clock.getAsLong(), inFlight == 0 && turnWork == 0 && pauses == 0);
            }
            if (!closing) {
                inbound.read(in);
            }
        } finally {
            in.release();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        turnWork = 0;
        if (inbound.awaitsRest() && !stopped()) {
            IoTransport.acknowledge(context.channel());
        }
        outbound().flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            blocked.submitParked();
            resume(UNWRITABLE);
        } else {
            pause(UNWRITABLE);
            timeouts.watchResponses();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        closing = true;
        timeouts.stop();
        if (admitted) {
            admitted = false;
            shared.connectionCount.decrementAndGet();
            shared.connections.remove(this);
            shared.checkEmpty();
        }
        loop.subscribers.remove(this);
        inbound.release();
        outbound().release();
        blocked.drop();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException) {
            LOG.debug("{} broke off", this, cause);
        } else {
            LOG.error("Closing {}", this, RedactedException.of(cause));
        }
        abort();
    }

    // Inbound calls these.

    boolean stopped() {
        return pauses != 0 || closing;
    }

    boolean closed() {
        return closing;
    }

    ByteBufAllocator allocator() {
        return channel().alloc();
    }

    boolean framed() {
        return handshake.framed();
    }

    /// v5 compresses its segments.
    boolean compressesSegments() {
        return handshake.framed() && handshake.compression() != null;
    }

    /// v3 and v4 compress each body.
    @Nullable BodyCompression bodyCompression() {
        return handshake.framed() ? null : handshake.compression();
    }

    /// Sends a protocol error for invalid framing, and closes the connection.
    void fail(FramingException error) {
        int replyVersion = version() == 0 ? Protocol.V5 : version();
        loop.dispatcher.sendError(this, replyVersion, 0, error, List.of());
        closeGently();
    }

    /// Rejects an unsupported protocol version. Drivers match the error's text, which is sent in the newest version, or with
    /// their own header to v1 and v2.
    void failVersion(int unsupported) {
        CqlException error =
                new FramingException(
                        "Invalid or unsupported protocol version ("
                                + unsupported
                                + "); supported versions are ("
                                + Protocol.SUPPORTED_VERSIONS
                                + ")");
        if (unsupported == 1 || unsupported == 2) {
            ByteWriter body = loop.bodyWriter();
            ErrorEncoder.write(body, Protocol.V3, error);
            loop.counters.error(error.code());
            outbound().sendAncient(unsupported, body.array(), body.length());
        } else {
            loop.dispatcher.sendError(this, Protocol.V5, 0, error, List.of());
        }
        closeGently();
    }

    /// Shuts down the output first, so that a TCP reset cannot discard the last response while the client still sends. Closes
    /// the socket when the client disconnects, or after a second.
    private void closeGently() {
        closing = true;
        loop.subscribers.remove(this);
        inbound.release();
        Channel channel = channel();
        if (channel instanceof DuplexChannel duplex) {
            var _ = outbound().flushAll().addListener(_ -> LingeringClose.endOutput(duplex));
            setAutoRead(true);
            LingeringClose.start(channel);
        } else {
            var _ = outbound().flushAll().addListener(ChannelFutureListener.CLOSE);
        }
    }

    // The dispatcher and deferred requests call these.

    ClientHandshake handshake() {
        return handshake;
    }

    LoginExchange login() {
        return handshake.login();
    }

    /// The protocol version; 0 before STARTUP.
    int version() {
        return handshake.version();
    }

    ClientState state() {
        return Preconditions.present(state, "not connected");
    }

    Outbound outbound() {
        return Preconditions.present(outbound, "not connected");
    }

    boolean throwsOnOverload() {
        return handshake.throwsOnOverload() || shedsLoad;
    }

    boolean readsAllPages() {
        return handshake.readsAllPages();
    }

    /// Whether a new request fails as overloaded.
    boolean rejectsRequests() {
        return throwsOnOverload() && overLimits();
    }

    /// @param sheds whether the client's service level prefers OVERLOADED to backpressure
    void shedLoad(boolean sheds) {
        if (shedsLoad != sheds) {
            shedsLoad = sheds;
        }
    }

    /// Translates a request's default timestamp from the client's clock. To be called once, in the order of arrival.
    void correctTimestamp(Request request) {
        if (shared.timestampClock != null) {
            request.defaultTimestamp =
                    state().driverClock().correct(request.defaultTimestamp, shared.clockOffsets);
        }
    }

    long requests() {
        return requests.getPlain();
    }

    boolean hasRequestsInFlight() {
        return inFlight > 0;
    }

    /// Whether the connection cannot continue, or close, until the client reads its responses.
    boolean awaitsClientRead() {
        return isOpen() && (closing ? outbound().hasUnsent() : (pauses & UNWRITABLE) != 0);
    }

    void countRequest() {
        requests.setRelease(requests.getPlain() + 1);
    }

    void started(DeferredRequest ticket) {
        loop.open.add(ticket);
        started(ticket.bytes());
    }

    void started(int bytes) {
        inFlight++;
        inFlightBytes += bytes;
        shared.requests.add(bytes);
        if (!throwsOnOverload() && overLimits()) {
            pause(IN_FLIGHT);
        }
    }

    void finished(DeferredRequest ticket) {
        loop.open.remove(ticket);
        finished(ticket.bytes());
    }

    void finished(int bytes) {
        inFlight--;
        inFlightBytes -= bytes;
        assert inFlight >= 0 && inFlightBytes >= 0 : "a request finished twice";
        shared.requests.remove(bytes);
        finishedLarge();
        if (inFlight == 0 || !overLimits()) {
            resume(IN_FLIGHT);
        }
        if (inFlight == 0 && (pauses & DRAINING) != 0 && !closing) {
            loop.eventLoop.execute(this::closeDrained); // after the response is written
        }
    }

    boolean overLimits() {
        TransportOptions options = shared.options;
        return inFlightBytes > options.inFlightBytesPerConnectionMax()
                || inFlight >= options.streamsPerConnectionMax()
                || shared.requests.isExceeded();
    }

    // Large requests wait for memory.

    void awaitRoom(long length) {
        pause(NO_ROOM);
        shared.requests.await(this, length);
    }

    /// Any thread: resumes reading a request of this length, which has waited for memory.
    void letIn(long length) {
        Callbacks.executeUnlessClosed(
                loop.eventLoop,
                () -> {
                    inbound.letIn(length);
                    resume(NO_ROOM);
                });
    }

    /// Lets another connection exceed the memory limit with one large request, unless this one still needs to.
    void finishedLarge() {
        boolean needsIt = inbound.expects() || (pauses & NO_ROOM) != 0;
        if (!needsIt && (inFlight == 0 || !overLimits())) {
            shared.requests.finished(this);
        }
    }

    /// Disconnects a stalled client if other connections wait for its request's memory.
    void cutOffIfAwaited(StallDetector detector) {
        if (shared.requests.isAwaited()) {
            cutOff(
                    "it does not send the rest of its request, and other clients are waiting for request memory");
        } else {
            detector.start();
        }
    }

    // Pausing and resuming reads.

    /// Counts a request's work on the loop. Requests that were received beyond a turn wait until the loop has polled
    /// its other connections.
    void worked(long units) {
        turnWork += REQUEST_WORK + units;
        if (turnWork > TURN_WORK && (pauses & TURN_USED) == 0) {
            pause(TURN_USED);
            // A plain task could run before the next poll.
            var _ =
                    loop.eventLoop.schedule(
                            Callbacks.logged(this::startTurn), 0, TimeUnit.NANOSECONDS);
        }
    }

    private void startTurn() {
        turnWork = 0;
        resume(TURN_USED);
    }

    void waitForReaders() {
        waitingForReaders++;
        pause(READERS_FULL);
    }

    void readersTookOne() {
        waitingForReaders--;
        if (waitingForReaders == 0) {
            resume(READERS_FULL);
        }
    }

    private void pause(int reason) {
        if (pauses == 0) {
            loop.counters.pause();
            setAutoRead(false);
        }
        pauses |= reason;
        // The end of a turn is too short to make a request late.
        if (reason != TURN_USED && state != null) {
            state.driverClock().onBackpressure();
        }
    }

    private void resume(int reason) {
        if ((pauses & reason) == 0) {
            return;
        }
        pauses &= ~reason;
        if (pauses == 0 && !closing) {
            // Never inline: the caller may be sending a response from the loop's scratch space,
            // which the next request would overwrite.
            loop.eventLoop.execute(this::readOn);
        }
    }

    private void readOn() {
        assert loop.isBetweenMessages() : "reading resumed within another message";
        if (stopped()) {
            return;
        }
        inbound.resume();
        loop.flushSoon(this);
        if (!stopped()) {
            setAutoRead(true);
        }
    }

    private void setAutoRead(boolean on) {
        channel().config().setAutoRead(on);
    }

    boolean markUnflushed() {
        boolean first = !unflushed;
        unflushed = true;
        return first;
    }

    void flushNow() {
        unflushed = false;
        if (!channel().isActive()) {
            outbound().release();
            return;
        }
        boolean flushed = false;
        try {
            outbound().flush();
            flushed = true;
        } finally {
            if (!flushed) { // the client must not wait for a lost response
                close();
            }
        }
    }

    /// On the loop: stops reading, completes the running requests, and closes.
    void drain() {
        if (closing) {
            return;
        }
        pause(DRAINING);
        if (inFlight == 0) {
            closeDrained();
        }
    }

    /// Closing a socket with unread requests resets it, which discards the responses that the kernel has yet to send.
    private void closeDrained() {
        if (!closing) {
            closing = true;
            inbound.release();
            timeouts.watchResponses();
            var _ = outbound().flushAll().addListener(_ -> closeGently());
        }
    }

    // Any thread.

    boolean isOpen() {
        return channel().isActive();
    }

    /// Whether a result could be sent now. No results are built for a client that does not read.
    boolean takesResults() {
        return channel().isWritable() && undelivered.get() <= shared.options.outboundHighBytes();
    }

    ResultShare results() {
        return results;
    }

    /// Counts a result on its way from another thread to the loop.
    void onItsWay(int bytes) {
        undelivered.addAndGet(bytes);
    }

    void onLoop(Runnable task) {
        loop.eventLoop.execute(task);
    }

    void close() {
        var _ = channel().close();
    }

    SocketAddress remoteAddress() {
        return channel().remoteAddress();
    }

    ClientInfo info() {
        Map<String, String> options = handshake.options();
        SSLSession tls = TlsSessions.session(channel());
        return new ClientInfo(
                remoteAddress(),
                handshake.stage(),
                version(),
                options,
                options.get("DRIVER_NAME"),
                options.get("DRIVER_VERSION"),
                state().keyspace(),
                requests.getAcquire(),
                state().role(),
                tls == null ? null : tls.getProtocol(),
                tls == null ? null : tls.getCipherSuite());
    }

    Channel channel() {
        ChannelHandlerContext mine = Preconditions.present(context, "not connected");
        return mine.channel();
    }

    @Override
    public String toString() {
        ClientState mine = state;
        return "client " + (mine == null ? "?" : mine.remoteAddress());
    }
}
