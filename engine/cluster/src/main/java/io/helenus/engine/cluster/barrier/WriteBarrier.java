package io.helenus.engine.cluster.barrier;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.placement.NodeTimeouts;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.gossip.Endpoint;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Waits until the writes that are in flight anywhere in the cluster have ended, and serves `AWAIT_WRITES`; see the package.
/// Any thread; nothing blocks.
public final class WriteBarrier {
    private static final int COUNTED_WRITES = MessagingVersion.V12;
    private static final int BAD_REQUEST = 256;
    private static final byte PENDING = 0;
    private static final byte ENDED = 1;

    /// A node responds after this time even if its writes go on, which shows that it is reachable.
    private static final long HOLD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long REQUEST_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /// A node has one barrier for each change that it drives.
    private static final int SERVED_MAX = 4_096;

    private record BarrierId(Endpoint node, long number) {}

    private final WritesInFlight writes = new WritesInFlight();
    private final NodeTimeouts timeouts;
    private final PeerTimeouts peerTimeouts;
    private final Supplier<List<ClusterNode>> peers;
    private final Predicate<ClusterNode> isUp;
    private final Timer timer;
    private final MonotonicClock nanoTime;
    private final AtomicLong numbers;
    private final Map<BarrierId, LocalDrain> served = new ConcurrentHashMap<>(); // never iterated
    private volatile @Nullable Messenger messenger;

    /// @param peers the other nodes of the cluster
    public WriteBarrier(
            NodeTimeouts timeouts,
            Supplier<List<ClusterNode>> peers,
            Predicate<ClusterNode> isUp,
            Timer timer,
            MonotonicClock nanoTime) {
        this.timeouts = timeouts;
        this.peers = peers;
        this.isUp = isUp;
        this.timer = timer;
        this.nanoTime = nanoTime;
        peerTimeouts = new PeerTimeouts(timeouts, nanoTime);
        numbers = new AtomicLong(nanoTime.getAsLong()); // differs from those before a restart
    }

    /// Talks to other nodes from now on. Once, when the messenger starts.
    public void connect(Messenger messages) {
        messages.register(Verb.AWAIT_WRITES, (from, request) -> serve(messages, from, request));
        messenger = messages;
    }

    /// Where this node's writes are counted.
    public WritesInFlight writes() {
        return writes;
    }

    public NodeTimeouts timeouts() {
        return timeouts;
    }

    public PeerTimeouts peerTimeouts() {
        return peerTimeouts;
    }

    /// Completes when every write that has begun on any node before this call has ended. Never fails.
    public CompletionStage<Void> earlierWrites() {
        return await(peerTimeouts::writeNanos);
    }

    /// As [#earlierWrites], for a caller that needs it only to keep requests from failing. A node that cannot report its
    /// writes gets only the time in which its messages arrive.
    public CompletionStage<Void> earlierRequests() {
        return await(_ -> LocalDrain.DELIVERY_NANOS);
    }

    /// @param timeoutNanos for a node that does not report its writes
    private CompletionStage<Void> await(ToLongFunction<Endpoint> timeoutNanos) {
        long number = numbers.incrementAndGet();
        List<CompletableFuture<Void>> ends = new ArrayList<>();
        for (ClusterNode node : peers.get()) {
            PeerWait wait = new PeerWait(node, number, timeoutNanos);
            ends.add(wait.ended);
            wait.begin();
        }
        LocalDrain local = newDrain();
        ends.add(local.ended);
        local.poll();
        return CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new));
    }

    private LocalDrain newDrain() {
        return new LocalDrain(writes, timeouts, messenger, timer, nanoTime);
    }

    /// Asks one node until its writes have ended or timed out. One thread at a time.
    private final class PeerWait {
        final CompletableFuture<Void> ended = new CompletableFuture<>();
        private final ClusterNode node;
        private final long number;
        private final ToLongFunction<Endpoint> timeoutNanos;
        private long heardNanos = nanoTime.getAsLong();

        PeerWait(ClusterNode node, long number, ToLongFunction<Endpoint> timeoutNanos) {
            this.node = node;
            this.number = number;
            this.timeoutNanos = timeoutNanos;
        }

        void begin() {
            Messenger messages = messenger;
            if (messages == null) {
                timer.after(timeoutNanos.applyAsLong(node.endpoint()), () -> ended.complete(null));
            } else {
                ask(messages);
            }
        }

        private void ask(Messenger messages) {
            Endpoint to = node.endpoint();
            boolean isLive = isUp.test(node);
            long silentNanos = nanoTime.getAsLong() - heardNanos;
            long leftNanos =
                    timeoutNanos.applyAsLong(to)
                            - Math.max(silentNanos, isLive ? 0 : peerTimeouts.downNanos(to));
            if (leftNanos <= 0) {
                boolean _ = ended.complete(null);
            } else if (isLive && messages.versionOf(to) >= COUNTED_WRITES) {
                messages.request(
                        to,
                        Verb.AWAIT_WRITES,
                        COUNTED_WRITES,
                        ByteBuffer.allocate(Long.BYTES).putLong(0, number),
                        REQUEST_NANOS,
                        ResponseHandler.of(
                                response -> responded(messages, response.payload()),
                                _ -> timer.after(RETRY_NANOS, () -> ask(messages))));
            } else {
                timer.after(Math.min(RETRY_NANOS, leftNanos), () -> ask(messages));
            }
        }

        private void responded(Messenger messages, ByteBuffer response) {
            if (response.hasRemaining() && response.get() == ENDED) {
                boolean _ = ended.complete(null);
            } else {
                heardNanos = nanoTime.getAsLong();
                ask(messages);
            }
        }
    }

    /// A repeated request continues its drain. A new one would also wait for later writes, and might never end.
    private void serve(Messenger messages, Endpoint from, Message request) {
        ByteBuffer payload = request.payload();
        if (payload.remaining() != Long.BYTES) {
            messages.fail(
                    from,
                    request,
                    BAD_REQUEST,
                    "An AWAIT_WRITES request has %s bytes, must have 8"
                            .formatted(payload.remaining()));
            return;
        }
        BarrierId id = new BarrierId(from, payload.getLong(payload.position()));
        LocalDrain drain = served.get(id);
        if (drain == null) {
            if (served.size() >= SERVED_MAX) {
                messages.reject(from, request);
                return;
            }
            drain = newDrain();
            served.put(id, drain);
            Callbacks.whenComplete(
                    drain.ended, (_, _) -> timer.after(REQUEST_NANOS, () -> served.remove(id)));
            drain.poll();
        }
        CompletableFuture<Byte> status = drain.ended.thenApply(_ -> ENDED);
        if (!status.isDone()) {
            timer.after(HOLD_NANOS, () -> status.complete(PENDING));
        }
        Callbacks.whenComplete(
                status,
                (code, _) -> messages.respond(from, request, ByteBuffer.allocate(1).put(0, code)));
    }
}
