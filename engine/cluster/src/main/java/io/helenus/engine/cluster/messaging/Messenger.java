package io.helenus.engine.cluster.messaging;

import io.helenus.engine.cluster.messaging.PendingRequests.Pending;
import io.helenus.engine.util.Preconditions;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.gossip.Endpoint;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Implements requests and responses over a [MessageTransport]. It dispatches incoming messages to their handlers, and
/// calls each request's callback exactly once, with the response or a failure. Any thread.
public final class Messenger implements MessageTransport.Receiver, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Messenger.class);

    private static final RequestFailure CLOSED =
            new RequestFailure(RequestFailure.Reason.CLOSED, 0, "this node is shutting down");
    private static final RequestFailure NOT_STARTED =
            RequestFailure.of(MessageTransport.DropReason.UNREACHABLE, "messaging has not started");

    /// @param executor null where messages arrive
    private record Registered(@Nullable Executor executor, MessageHandler handler) {}

    private record Started(MessageTransport transport, PendingRequests pending) {}

    private final Endpoint self;
    private final RandomGenerator random;
    private final MonotonicClock nanoTime;
    private final Timer timer;
    private final LongSupplier epoch;
    private final Predicate<Endpoint> members;
    private final LogLimiter logged;

    private final RequestIds ids = new RequestIds();
    private final List<Runnable> startActions = new CopyOnWriteArrayList<>();
    private final AtomicReferenceArray<@Nullable Registered> handlers =
            new AtomicReferenceArray<>(Verb.values().length);
    private final VerbCounters counters = new VerbCounters();
    private final TrafficMeter traffic = new TrafficMeter();
    private final ConcurrentMap<Endpoint, Long> refusals = new ConcurrentHashMap<>();
    private final ConcurrentMap<Endpoint, Long> epochs = new ConcurrentHashMap<>();
    private volatile Consumer<Endpoint> nobodyThere = _ -> {};
    private volatile @Nullable MessageScheduler scheduler;
    private volatile @Nullable Started started;
    private volatile boolean closed;
    private volatile long fenceEpoch;

    /// @param epoch up to which this node has applied the metadata log: every message carries it
    /// @param members whether a node is in the cluster: messages are forwarded only from and to those
    public Messenger(
            Endpoint self, Timing timing, LongSupplier epoch, Predicate<Endpoint> members) {
        this.self = self;
        this.epoch = epoch;
        this.members = members;
        nanoTime = timing.nanoTime();
        timer = timing.timer();
        random = timing.random();
        logged = new LogLimiter(nanoTime);
    }

    /// Defers work that a node without peers does not need. [#start] runs the actions in order, when messages can be sent
    /// but before the first one is delivered.
    public void onStart(Runnable action) {
        startActions.add(action);
    }

    /// Starts to send and receive; once, after all verbs are registered. Until then, all nodes are unreachable.
    public void start(MessageTransport transport) {
        ids.startAt(random.nextLong());
        started = new Started(transport, new PendingRequests(nanoTime, timer, this::timedOut));
        startActions.forEach(Runnable::run);
        transport.start(this);
    }

    public boolean isStarted() {
        return started != null;
    }

    private Started started() {
        return Preconditions.present(started, "Internode messaging has not started yet");
    }

    private PendingRequests pending() {
        return started().pending;
    }

    public Endpoint self() {
        return self;
    }

    /// Tags and schedules requests by service level from now on.
    public void scheduleWith(MessageScheduler levels) {
        scheduler = levels;
    }

    /// Names who is told, on any thread, when nothing listens at a node's address.
    public void whenNobodyIsThere(Consumer<Endpoint> told) {
        nobodyThere = told;
    }

    /// The process has exited, so the requests that it had received fail now instead of timing out.
    @Override
    public void onNobodyThere(Endpoint endpoint) {
        refusals.merge(endpoint, 1L, Long::sum);
        nobodyThere.accept(endpoint);
        RequestFailure exited =
                new RequestFailure(
                        RequestFailure.Reason.CONNECTION_LOST, 0, endpoint + " has stopped");
        pending().drain(endpoint::equals, request -> ResponseDispatch.fail(request, exited));
    }

    /// Names the one handler of a verb.
    public void register(Verb verb, Executor executor, MessageHandler handler) {
        register(verb, new Registered(executor, handler));
    }

    /// Names the one handler of a verb. It runs where messages arrive: on the event loop of a connection,
    /// several at a time, so it must not block. Nothing is cheaper.
    public void register(Verb verb, MessageHandler handler) {
        register(verb, new Registered(null, handler));
    }

    private void register(Verb verb, Registered registered) {
        if (verb == Verb.UNKNOWN || !handlers.compareAndSet(verb.ordinal(), null, registered)) {
            throw new IllegalStateException(verb + " already has a handler, or cannot have one");
        }
    }

    /// The newest [MessagingVersion] that a payload for this peer may be encoded for. Read it once, and
    /// pass the same value to the codec and to the method that sends.
    public int versionOf(Endpoint peer) {
        if (isStarted()) {
            return started().transport.versionOf(peer);
        }
        return peer.equals(self) ? MessagingVersion.CURRENT : MessagingVersion.OLDEST_PEER;
    }

    /// Refuses peers that do not support this [MessagingVersion] from now on. Only after [#start].
    public void requireVersion(int oldest) {
        started().transport.requireVersion(oldest);
    }

    /// Sends a message that expects no answer; it may be lost.
    public void send(Endpoint to, Verb verb, ByteBuffer payload) {
        send(to, verb, MessagingVersion.OLDEST, payload);
    }

    /// Sends a one-way message whose payload is encoded for `version`.
    public void send(Endpoint to, Verb verb, int version, ByteBuffer payload) {
        if (!closed) {
            long deadline = nanoTime.getAsLong() + verb.lifeNanos();
            post(
                    to,
                    new Message(
                            verb,
                            version,
                            Message.Kind.ONE_WAY,
                            0,
                            epoch.getAsLong(),
                            deadline,
                            payload));
        }
    }

    /// Sends a request. Its handler runs on the event loop that receives the response, or on the thread that detects the
    /// failure, so it must not block.
    ///
    /// @param timeoutNanos after which the request has failed; a node that receives it later does not begin it
    public void request(
            Endpoint to,
            Verb verb,
            ByteBuffer payload,
            long timeoutNanos,
            ResponseHandler handler) {
        request(to, verb, MessagingVersion.OLDEST, payload, timeoutNanos, handler);
    }

    /// Sends a request whose payload is encoded for `version`, as its response will be. The handler must
    /// not block.
    public void request(
            Endpoint to,
            Verb verb,
            int version,
            ByteBuffer payload,
            long timeoutNanos,
            ResponseHandler handler) {
        long id = ids.next(1);
        long deadline = nanoTime.getAsLong() + timeoutNanos;
        int level = currentLevel(verb);
        if (!admit(new Pending(id, deadline, to, verb, inLevel(level, handler)))) {
            return;
        }
        post(
                to,
                new Message(
                        verb,
                        version,
                        Message.Kind.REQUEST,
                        id,
                        epochFor(handler),
                        deadline,
                        payload,
                        null,
                        null,
                        level));
    }

    /// The placement changes before the epoch does, so the epoch has to be read first.
    private long epochFor(ResponseHandler handler) {
        long present = epoch.getAsLong();
        return Math.min(present, handler.epochMax());
    }

    /// The metadata epoch that this node's messages carry.
    public long epoch() {
        return epoch.getAsLong();
    }

    /// Whether a request may be sent. If not, it fails on the timer, because a handler never runs within a sending call.
    private boolean admit(Pending request) {
        if (!isStarted()) {
            timer.after(0, () -> ResponseDispatch.fail(request, NOT_STARTED));
            return false;
        }
        pending().add(request);
        if (closed) {
            timer.after(0, () -> ResponseDispatch.fail(pending().remove(request.id), CLOSED));
            return false;
        }
        return true;
    }

    private int currentLevel(Verb verb) {
        MessageScheduler levels = scheduler;
        return levels == null || verb.urgent() ? Message.NO_LEVEL : levels.currentLevel();
    }

    private ResponseHandler inLevel(int level, ResponseHandler handler) {
        MessageScheduler levels = level == Message.NO_LEVEL ? null : scheduler;
        return levels == null ? handler : levels.inCurrentLevel(handler);
    }

    /// Sends one request to several nodes with one message: the first node forwards it to the others, and
    /// each responds to this one. Worth it where the others are near the first and far from here.
    ///
    /// @param nodes at most [Route#NODES_MAX], none of them twice; the list must not change afterwards
    /// @param payload of an idempotent request, as a node may get it twice
    /// @param handler hears from each node once; runs where answers arrive, as for a request to one node,
    ///     possibly for several at the same time
    /// @return for the caller to bypass a forwarder that is slow; one that fails is bypassed anyway
    public ForwardedRequest requestByWayOfFirst(
            List<Endpoint> nodes,
            Verb verb,
            ByteBuffer payload,
            long timeoutNanos,
            ResponseHandler handler) {
        int count = nodes.size();
        long id = ids.next(count);
        long deadline = nanoTime.getAsLong() + timeoutNanos;
        int level = currentLevel(verb);
        Message message =
                new Message(
                        verb,
                        MessagingVersion.OLDEST,
                        Message.Kind.REQUEST,
                        id,
                        epochFor(handler),
                        deadline,
                        payload,
                        count == 1 ? null : new Route.Onward(nodes.subList(1, count)),
                        null,
                        level);
        ForwardedRequest request =
                new ForwardedRequest(nodes, message, inLevel(level, handler), this::post);
        boolean isAdmitted = true;
        for (int i = 0; i < count; i++) {
            isAdmitted &= admit(new Pending(id + i, deadline, nodes.get(i), verb, request));
        }
        if (isAdmitted) {
            post(nodes.getFirst(), message);
        }
        return request;
    }

    /// Answers a request with a payload that is encoded for the request's version.
    public void respond(Endpoint to, Message request, ByteBuffer payload) {
        answer(to, request, Message.Kind.RESPONSE, payload);
    }

    /// Answers a request by saying why it failed.
    ///
    /// @param code of the verb's own, from 256 to 65535
    public void fail(Endpoint to, Message request, int code, String text) {
        if (code < RemoteFailure.OWN_MIN || code > RemoteFailure.CODE_MAX) {
            throw new IllegalArgumentException(
                    "Code is %s, must be from %s to %s"
                            .formatted(code, RemoteFailure.OWN_MIN, RemoteFailure.CODE_MAX));
        }
        failWith(to, request, code, text);
    }

    /// Refuses a request because this node is overloaded, and counts it as dropped. The sender sees
    /// [RequestFailure.Reason#REMOTE_OVERLOADED].
    public void reject(Endpoint to, Message request) {
        counters.dropped(request.verb());
        refuse(to, request, RemoteFailure.OVERLOADED, "the replica is overloaded");
    }

    private void failWith(Endpoint to, Message request, int code, String text) {
        answer(to, request, Message.Kind.FAILURE, new RemoteFailure(code, text).encode());
    }

    private void answer(Endpoint to, Message request, Message.Kind kind, ByteBuffer payload) {
        Message answer =
                request.response(kind, epoch.getAsLong(), payload)
                        .withPurpose(traffic.purposeOf(request));
        boolean passedOn = request.route() instanceof Route.PassedOn; // by a third node
        ResponsePath back = passedOn ? null : request.back();
        if (back != null && back.answer(answer)) {
            counters.sent(answer.verb());
        } else {
            post(to, answer);
        }
    }

    /// From now on, requests from an earlier epoch fail without being sent, except those of urgent verbs.
    public void fenceUntil(long requiredEpoch) {
        fenceEpoch = requiredEpoch;
    }

    private void post(Endpoint to, Message message) {
        if (message.epoch() < fenceEpoch
                && message.kind() == Message.Kind.REQUEST
                && !message.verb().urgent()) {
            failFenced(to, message);
        } else if (isStarted()) {
            counters.sent(message.verb());
            started().transport.send(to, message.withPurpose(traffic.purposeOf(message)));
        }
    }

    private void failFenced(Endpoint to, Message request) {
        String why = "this node is fenced until it reaches metadata epoch " + fenceEpoch;
        timer.after(0, () -> onDropped(to, request, MessageTransport.DropReason.REFUSED, why));
    }

    @Override
    public void onMessage(Endpoint sender, Message message, Runnable done) {
        counters.received(message.verb());
        if (message.kind().isAnswer()) {
            heard(sender, message.epoch());
            ResponseDispatch.respond(pending().remove(message.id(), sender), sender, message, done);
            return;
        }
        Endpoint from = sender;
        switch (message.route()) {
            case null -> {}
            case Route.Onward onward -> passOn(from, message, onward.nodes());
            case Route.PassedOn passedOn -> {
                from = passedOn.asker();
                if (!members.test(from)) {
                    LOG.debug(
                            "{} forwarded a message from {}, which is not a cluster member",
                            sender,
                            from);
                    done.run();
                    return;
                }
            }
        }
        heard(from, message.epoch());
        Registered registered = handlers.get(message.verb().ordinal());
        if (registered == null) {
            done.run();
            refuse(from, message, RemoteFailure.UNKNOWN_VERB, "the peer does not know this verb");
            return;
        }
        Executor executor = registered.executor();
        if (executor == null) {
            handleHere(registered.handler(), from, message, done);
            return;
        }
        Endpoint asker = from;
        try {
            executor.execute(() -> handleLater(registered.handler(), asker, message, done));
        } catch (RejectedExecutionException e) {
            LOG.debug("Rejecting {} from {}: the queue is full", message.verb(), from, e);
            done.run();
            refuse(from, message, RemoteFailure.OVERLOADED, "the peer's request queue is full");
        }
    }

    /// Sends a request to the others that it is meant for, who answer `asker`.
    private void passOn(Endpoint asker, Message message, List<Endpoint> nodes) {
        Route route = new Route.PassedOn(asker);
        long id = message.id();
        for (Endpoint node : nodes) {
            id++;
            if (id == 0 || !members.test(node)) {
                LOG.debug(
                        "{} asked to forward a message to {}, which is not a cluster member",
                        asker,
                        node);
                continue;
            }
            post(node, ForwardedRequest.copy(message, id, route));
        }
    }

    private void heard(Endpoint from, long epochThere) {
        Long known = epochs.get(from);
        if (known == null || known < epochThere) {
            epochs.merge(from, epochThere, Math::max); // they may overtake each other
        }
    }

    /// Up to which a node has applied the metadata log, at least; 0 if it has said nothing yet.
    public long epochOf(Endpoint node) {
        return epochs.getOrDefault(node, 0L);
    }

    /// For an address whose epoch was that of another cluster.
    public void forgetEpoch(Endpoint node) {
        epochs.remove(node);
    }

    private void refuse(Endpoint from, Message message, int code, String text) {
        if (message.kind() == Message.Kind.REQUEST && !closed) {
            failWith(from, message, code, text);
        }
    }

    /// The scheduler bounds the requests that it queues, so they count as handled for the transport.
    private void handleHere(MessageHandler handler, Endpoint from, Message message, Runnable done) {
        MessageScheduler levels = message.serviceLevel() == Message.NO_LEVEL ? null : scheduler;
        if (levels == null) {
            handle(handler, from, message, done);
            return;
        }
        done.run();
        if (!levels.schedule(message, () -> handleScheduled(handler, from, message))) {
            reject(from, message);
        }
    }

    private void handleScheduled(MessageHandler handler, Endpoint from, Message message) {
        if (!closed) { // storage may be closed as well
            handleLater(handler, from, message, () -> {});
        }
    }

    private void handleLater(
            MessageHandler handler, Endpoint from, Message message, Runnable done) {
        if (message.deadlineNanos() - nanoTime.getAsLong() < 0) {
            counters.dropped(message.verb()); // the sender no longer waits for it
            done.run();
        } else {
            handle(handler, from, message, done);
        }
    }

    private void handle(MessageHandler handler, Endpoint from, Message message, Runnable done) {
        try {
            handler.onMessage(from, message);
        } catch (RuntimeException e) {
            LOG.error("{} of {} failed", message.verb(), from, e);
            refuse(from, message, RemoteFailure.FAILED, e.toString());
        } finally {
            done.run();
        }
    }

    @Override
    public void onExpired(Verb verb) {
        counters.dropped(verb);
    }

    @Override
    public void onDropped(
            Endpoint to, Message message, MessageTransport.DropReason reason, String text) {
        counters.dropped(message.verb());
        if (message.kind() == Message.Kind.RESPONSE
                && reason == MessageTransport.DropReason.TOO_LARGE) {
            failInstead(to, message, "the response is too large to be sent: " + text);
            return;
        }
        if (message.kind() != Message.Kind.REQUEST || message.route() instanceof Route.PassedOn) {
            return; // nobody here waits for an answer
        }
        ResponseDispatch.fail(pending().remove(message.id(), to), RequestFailure.of(reason, text));
    }

    /// Else the node that has asked would wait for its time-out, and never learn why.
    private void failInstead(Endpoint to, Message response, String text) {
        if (logged.permits(response.verb() + " " + to)) {
            LOG.warn("{} of {} fails: {}", response.verb(), to, text);
        }
        if (!closed) {
            post(
                    to,
                    new Message(
                            response.verb(),
                            response.version(),
                            Message.Kind.FAILURE,
                            response.id(),
                            epoch.getAsLong(),
                            response.deadlineNanos(),
                            new RemoteFailure(RemoteFailure.FAILED, text).encode()));
        }
    }

    private void timedOut(Pending request) {
        String text = "%s did not respond to %s in time".formatted(request.to, request.verb);
        ResponseDispatch.fail(request, new RequestFailure(RequestFailure.Reason.TIMEOUT, 0, text));
    }

    @Override
    public void onSent(TrafficPurpose purpose, Distance distance, int bytes) {
        traffic.sent(purpose, distance).add(bytes);
    }

    public TrafficMeter traffic() {
        return traffic;
    }

    /// What was sent, received and dropped of each verb.
    public List<VerbStatistics> statistics() {
        return counters.statistics();
    }

    /// Fails the requests that are [cancelled][ResponseHandler#isCancelled], and reports their recipients and ids. Only after [#start].
    public void failCancelled(ObjLongConsumer<Endpoint> each) {
        pending().failCancelled(each);
    }

    /// Finds the requests of some verbs that await a response.
    ///
    /// @return tests whether they have all ended; for one thread at a time
    public BooleanSupplier watchPending(Set<Verb> verbs) {
        return isStarted() ? pending().watch(verbs) : () -> true;
    }

    /// How often an address has refused a connection, because no process listens there.
    public long refusalsOf(Endpoint endpoint) {
        return refusals.getOrDefault(endpoint, 0L);
    }

    /// Requests that wait for an answer.
    public int pendingCount() {
        return isStarted() ? pending().count() : 0;
    }

    /// Fails all requests that wait; new ones fail at once. The transport is closed by its owner.
    @Override
    public void close() {
        closed = true;
        if (isStarted()) {
            pending().drain(request -> ResponseDispatch.fail(request, CLOSED));
        }
    }
}
