package io.helenus.engine.server.transport;

import io.helenus.engine.error.Callbacks;
import io.helenus.engine.query.BoundValues;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.SharedReads;
import io.helenus.engine.server.transport.protocol.BodyReader;
import io.helenus.engine.util.budget.LoopAccount;
import io.helenus.engine.util.loop.HandoffEventLoop;
import io.helenus.engine.util.statements.StatementRecorder;
import io.helenus.engine.util.throttle.LatencyCounts;
import io.helenus.sstable.model.ByteWriter;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/// The objects that one event loop reuses for all messages. Confined to that loop, except for [#publish],
/// [#tryExecute] and the counters.
final class LoopState {
    /// Scratch arrays that grew beyond this are not kept.
    static final int KEPT_BYTES_MAX = 1 << 20;

    private static final int KEPT_VALUES_MAX = 256;
    private static final long RETRY_MILLIS = 1;
    private static final byte[] NOTHING = {};

    final ServerContext shared;
    final EventLoop eventLoop;

    /// The position of the event loop in its group.
    final int index;

    /// Null if the server counts no statements.
    final @Nullable StatementRecorder statements;

    final LoopCounters counters = new LoopCounters();
    final LatencyCounts latencies = new LatencyCounts();
    final Dispatcher dispatcher;
    final PageBuffer pages;

    final Request request = new Request();
    final LoopAccount account;
    final SharedReads sharedReads = new SharedReads();
    final BodyReader reader = new BodyReader();
    final ByteWriter prefix = new ByteWriter(64);
    final ByteWriter noPrefix = new ByteWriter(0);
    final ByteWriter header = new ByteWriter(16);
    final CRC32 crc = new CRC32();
    final byte[] metadataId = new byte[16];

    /// Result bodies; see [#bodyWriter].
    private ByteWriter body = new ByteWriter(16 << 10);

    private byte[] input = new byte[16 << 10];
    private byte[] plain = new byte[0];
    private byte[] packed = new byte[0];
    private byte[] unpacked = new byte[0];
    private final List<BoundValues> batchValues = new ArrayList<>();
    private @Nullable Lookahead lookahead;
    private DeferredRequest spare = new DeferredRequest(this);

    /// Requests that the reader pool had no room for, in order.
    private final Queue<DeferredRequest> waiting = new ArrayDeque<>();

    final OpenRequests open = new OpenRequests();

    private boolean retryScheduled;

    /// Connections with answers that were not flushed yet.
    private final List<Connection> unflushed = new ArrayList<>();

    private final Runnable flusher = this::flushAll;

    /// Connections that registered for events.
    final Set<Connection> subscribers = new LinkedHashSet<>();

    /// Filled by any thread, emptied by the loop.
    private final Queue<ServerEvent> events = new ConcurrentLinkedQueue<>();

    private final Runnable deliverer = this::deliverEvents;

    /// Set while messages are taken from a buffer: nothing else may use the scratch space.
    boolean busy;

    LoopState(ServerContext shared, EventLoop eventLoop, int index) {
        this.index = index;
        statements =
                shared.statements == null ? null : shared.statements.recorder("native " + index);
        this.shared = shared;
        this.eventLoop = eventLoop;
        account = eventLoop instanceof HandoffEventLoop loop ? loop.account() : new LoopAccount();
        dispatcher = new Dispatcher(this);
        pages = new PageBuffer(eventLoop);
    }

    /// Whether the caller runs on this loop and may use its scratch space. Any thread.
    boolean isBetweenMessages() {
        return eventLoop.inEventLoop() && !busy;
    }

    /// An empty writer. One that grew for a large result is not kept.
    ByteWriter bodyWriter() {
        if (body.array().length > KEPT_BYTES_MAX) {
            body = new ByteWriter(16 << 10);
        }
        return body.clear();
    }

    Lookahead lookahead() {
        if (lookahead == null) {
            lookahead = new Lookahead(shared.handler);
        }
        return lookahead;
    }

    byte[] input(int bytes) {
        if (input.length < bytes) {
            input = new byte[bytes];
        }
        return input;
    }

    byte[] plainScratch(int bytes) {
        if (plain.length >= bytes) {
            return plain;
        }
        byte[] grown = grown(bytes);
        if (bytes <= KEPT_BYTES_MAX) {
            plain = grown;
        }
        return grown;
    }

    byte[] packedScratch(int bytes) {
        if (packed.length >= bytes) {
            return packed;
        }
        byte[] grown = grown(bytes);
        if (bytes <= KEPT_BYTES_MAX) {
            packed = grown;
        }
        return grown;
    }

    /// For a request's decompressed bytes.
    byte[] unpackedScratch(int bytes) {
        if (unpacked.length >= bytes) {
            return unpacked;
        }
        byte[] grown = grown(bytes);
        if (bytes <= KEPT_BYTES_MAX) {
            unpacked = grown;
        }
        return grown;
    }

    private static byte[] grown(int bytes) {
        int rounded = Integer.highestOneBit(Math.max(bytes, 1024) - 1) << 1;
        return new byte[bytes <= KEPT_BYTES_MAX ? rounded : bytes];
    }

    /// Each of the reused objects could otherwise keep another large message in memory.
    void releaseMessage() {
        reader.wrap(NOTHING, 0, 0);
        request.values.reset(NOTHING);
        for (int i = 0; i < batchValues.size() && batchValues.get(i).array().length > 0; i++) {
            batchValues.get(i).reset(NOTHING);
        }
    }

    BoundValues batchValues(int index) {
        if (index < batchValues.size()) {
            return batchValues.get(index);
        }
        BoundValues values = new BoundValues();
        if (index < KEPT_VALUES_MAX) {
            batchValues.add(values);
        }
        return values;
    }

    /// The completion for the request that runs now; used up only if the answer comes later.
    DeferredRequest spare() {
        return spare;
    }

    void takeSpare() {
        spare = new DeferredRequest(this);
    }

    List<RunningRequest> running() {
        long now = shared.nanoTime.getAsLong();
        return open.list().stream().map(request -> request.running(now)).toList();
    }

    /// Runs a request where it may wait. With no room there, its connection waits with it.
    void submit(DeferredRequest deferred) {
        if (waiting.isEmpty() && tryExecute(deferred)) {
            return;
        }
        if (deferred.connection().throwsOnOverload()) {
            deferred.failed(Dispatcher.overloaded());
            return;
        }
        waiting.add(deferred);
        deferred.connection().waitForReaders();
        scheduleRetry();
    }

    /// Any thread.
    boolean tryExecute(DeferredRequest deferred) {
        try {
            shared.readers.execute(deferred);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /// Called when something was answered, and from a timer: other loops share the pool.
    void retryWaiting() {
        while (!waiting.isEmpty()) {
            DeferredRequest next = waiting.element();
            if (next.connection().isOpen() && !tryExecute(next)) {
                scheduleRetry();
                return;
            }
            waiting.remove();
            if (!next.connection().isOpen()) {
                next.drop();
            }
            next.connection().readersTookOne();
        }
    }

    private void scheduleRetry() {
        if (!retryScheduled) {
            retryScheduled = true;
            var _ =
                    eventLoop.schedule(
                            Callbacks.logged(() -> {
                                retryScheduled = false;
                                retryWaiting();
                            }),
                            RETRY_MILLIS,
                            TimeUnit.MILLISECONDS);
        }
    }

    /// Flushes the connection after the tasks that are queued now: several answers, one write.
    void flushSoon(Connection connection) {
        if (connection.markUnflushed()) {
            if (unflushed.isEmpty()) {
                eventLoop.execute(flusher);
            }
            unflushed.add(connection);
        }
    }

    private void flushAll() {
        int taken = 0;
        try {
            while (taken < unflushed.size()) { // a flush may let a client go on, and add one
                taken++;
                unflushed.get(taken - 1).flushNow();
            }
        } finally {
            unflushed.subList(0, taken).clear();
            if (!unflushed.isEmpty()) { // one has failed: the others have their turn
                eventLoop.execute(flusher);
            }
        }
    }

    /// Any thread. On the loop itself events go out at once, before the answer being computed there.
    void publish(ServerEvent event) {
        events.add(event);
        if (eventLoop.inEventLoop()) {
            deliverEvents();
        } else {
            eventLoop.execute(deliverer);
        }
    }

    private void deliverEvents() {
        ServerEvent event = events.poll();
        while (event != null) {
            // A body writer of its own: a request on this loop may be filling the shared one.
            ByteWriter out = new ByteWriter(128);
            for (Connection connection : List.copyOf(subscribers)) {
                connection.events.send(event, out);
            }
            event = events.poll();
        }
    }
}
