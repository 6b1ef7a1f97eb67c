package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.messaging.ChunkBuffers;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.ResponsePath;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.maintenance.streaming.TransferMessages.Chunk;
import io.helenus.engine.maintenance.streaming.TransferMessages.Opened;
import io.helenus.engine.maintenance.streaming.TransferMessages.Read;
import io.helenus.engine.maintenance.streaming.TransferMessages.Selection;
import io.helenus.engine.maintenance.streaming.TransferMessages.Span;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.coverage.Coverage;
import io.helenus.engine.storage.coverage.Purpose;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.sstable.file.ColdReadException;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;

/// The source's side of streaming: flushes, measures and pins SSTables, and serves their blocks. Any thread.
final class SSTableSender {
    /// A session pins files, so it ends when its receiver is down or has been silent for this long.
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long EPOCH_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final int SESSIONS_MAX = 256;

    /// For each verb other than `STREAM_READ`.
    private static final int THREADS_MAX = 64;

    /// The request cannot be served at the moment.
    private static final class NotNowException extends Exception {
        NotNowException(String message) {
            super(message);
        }
    }

    @FunctionalInterface
    private interface Handler {
        ByteBuffer handle(Endpoint from, Message request) throws NotNowException, IOException;
    }

    /// The SSTables of one segment. Mutable fields are guarded by the sender.
    private static final class Session {
        final Endpoint receiver;
        final TableStore table;
        final List<SSTable> pinned;
        final List<OutgoingFile> files = new ArrayList<>(); // filled before the session is listed
        int users = 1; // the map of sessions, and each running read
        long usedNanos;
        long bytesSent;

        Session(Endpoint receiver, TableStore table, List<SSTable> pinned, long nowNanos) {
            this.receiver = receiver;
            this.table = table;
            this.pinned = pinned;
            usedNanos = nowNanos;
        }
    }

    private final TransferEnvironment environment;
    private final Predicate<Endpoint> isUp;

    private volatile Function<UUID, List<UUID>> builtViews = _ -> List.of();
    private final AtomicLong bytesSent = new AtomicLong();
    private final Map<Long, Session> sessions =
            new LinkedHashMap<>(); // guarded by this, as the rest
    private long lastSession;
    private boolean isExpiryPlanned;
    private boolean isClosed;

    SSTableSender(TransferEnvironment environment, Predicate<Endpoint> isUp) {
        this.isUp = isUp;
        this.environment = environment;
        lastSession = environment.nanoTime().getAsLong(); // no id of an earlier process
    }

    void reportBuiltViewsWith(Function<UUID, List<UUID>> views) {
        builtViews = views;
    }

    void register(Messenger messenger) {
        register(
                messenger,
                Verb.STREAM_PREPARE,
                (_, request) -> prepare(Selection.decode(request.payload())));
        register(
                messenger,
                Verb.STREAM_OPEN,
                (from, request) -> open(from, Selection.decode(request.payload())));
        register(messenger, Verb.STREAM_READ, (_, request) -> read(request));
        register(messenger, Verb.STREAM_CLOSE, (_, request) -> close(request.payload().getLong()));
    }

    private void register(Messenger messenger, Verb verb, Handler handler) {
        int threads = verb == Verb.STREAM_READ ? environment.limits().readers() : THREADS_MAX;
        RequestQueue queue =
                new RequestQueue(environment.workers(), environment.nanoTime(), threads);
        messenger.register(
                verb,
                (from, message) ->
                        queue.submit(
                                () -> serve(messenger, from, message, handler),
                                () -> messenger.reject(from, message)));
    }

    private void serve(Messenger messenger, Endpoint from, Message message, Handler handler) {
        try {
            awaitEpoch(message.epoch());
            ByteBuffer response = handler.handle(from, message);
            ResponsePath path = message.back();
            if (message.verb() == Verb.STREAM_READ && path != null && path.isCongested()) {
                messenger.reject(from, message); // chunks must not displace the writes of clients
            } else {
                messenger.respond(from, message, response);
            }
        } catch (NotNowException | ColdReadException | RejectedExecutionException e) {
            messenger.fail(from, message, TransferMessages.NOT_NOW, String.valueOf(e.getMessage()));
        } catch (CorruptSSTableException e) {
            environment.storage().noteDamage(e);
            messenger.fail(from, message, TransferMessages.CORRUPT, String.valueOf(e.getMessage()));
        } catch (UncheckedIOException e) { // other replicas may be able to read the rows
            messenger.fail(from, message, TransferMessages.CORRUPT, String.valueOf(e.getMessage()));
        } catch (IOException | RuntimeException e) {
            messenger.fail(from, message, TransferMessages.FAILED, e.toString());
        }
    }

    private void awaitEpoch(long epoch) throws NotNowException {
        if (environment.cluster().epoch() < epoch
                && BlockingWaiter.failureOf(environment.cluster().reached(epoch, EPOCH_NANOS))
                        != null) {
            throw new NotNowException("it has not reached metadata epoch " + epoch);
        }
    }

    private TableStore table(Selection selection) throws NotNowException {
        return environment
                .storage()
                .lookup(selection.table())
                .orElseThrow(
                        () -> new NotNowException("it does not serve table " + selection.table()));
    }

    /// Every write that this node has acknowledged in the ranges is in an SSTable when this returns, unless the request accepts
    /// incomplete data.
    private ByteBuffer prepare(Selection selection) throws NotNowException, IOException {
        TableStore table = table(selection);
        boolean flushes =
                !selection.acceptsIncomplete()
                        && table.flusher().mayHaveUnflushed(selection.ranges());
        Throwable failure = flushes ? BlockingWaiter.failureOf(table.flush()) : null;
        if (failure != null) {
            throw new IOException(failure.getMessage(), failure);
        }
        return TransferMessages.encodeSizes(
                SegmentBoundaries.measureAndSplit(table, selection.ranges()));
    }

    private ByteBuffer open(Endpoint from, Selection selection) throws NotNowException {
        TableStore table = table(selection);
        if (table.isTruncating()) {
            throw new NotNowException("it is truncating table " + table);
        }
        requireComplete(
                table, selection); // before and after, as healing may start or end meanwhile
        boolean isRolledBack = !table.coverage().permits(Purpose.QUORUM_SOURCE);
        List<SSTableSlice> slices = new ArrayList<>();
        for (SSTable file : SSTableSlice.pinAll(table)) {
            SSTableSlice slice = new SSTableSlice(file, selection.ranges());
            if (slice.ranges().isEmpty()) {
                file.release();
            } else {
                slices.add(slice);
            }
        }
        Session session =
                new Session(
                        from,
                        table,
                        slices.stream().map(SSTableSlice::file).toList(),
                        environment.nanoTime().getAsLong());
        try {
            long pieceBytesMin = OutgoingFile.pieceBytesMin(table);
            for (SSTableSlice slice : slices) {
                session.files.addAll(OutgoingFile.of(slice, pieceBytesMin));
            }
            requireComplete(table, selection);
            requireReplica(table, selection.ranges());
            List<Long> coldBytes =
                    session.files.stream().map(file -> SizedRange.coldBytes(file.slice())).toList();
            List<OfferedFile> offers = session.files.stream().map(OutgoingFile::offer).toList();
            List<UUID> built =
                    builtViews.apply(selection.table()); // after the pin, to cover an import
            return new Opened(add(session), coldBytes, isRolledBack, offers, built).encode();
        } catch (NotNowException | RuntimeException e) {
            leave(session);
            throw e;
        }
    }

    private static void requireComplete(TableStore table, Selection selection)
            throws NotNowException {
        Purpose purpose = selection.acceptsIncomplete() ? Purpose.STREAM_REMAINS : Purpose.STREAM;
        Coverage.Gap gap = table.coverage().obstacle(purpose, selection.ranges());
        if (gap != null && gap.error() != null) {
            throw gap.error();
        } else if (gap != null) {
            throw new NotNowException(gap.text());
        }
    }

    /// Cleanup may have removed the data of any other range.
    private void requireReplica(TableStore table, RangeSet ranges) throws NotNowException {
        ClusterState state = environment.cluster().state();
        ReplicationGroup group = state.schema().groupOf(table.name().id());
        if (table.isClosed()
                || group == null
                || !ranges.minus(
                                new RangeSet(
                                        OwnedRanges.of(
                                                state, group, environment.cluster().hostId())))
                        .isEmpty()) {
            throw new NotNowException("it is not a replica of the requested ranges of " + table);
        }
    }

    private synchronized long add(Session session) throws NotNowException {
        if (isClosed || sessions.size() >= SESSIONS_MAX) {
            throw new NotNowException(
                    isClosed
                            ? "it is shutting down"
                            : "it serves %s streaming sessions already".formatted(SESSIONS_MAX));
        }
        sessions.put(++lastSession, session);
        planExpiry();
        return lastSession;
    }

    private ByteBuffer read(Message message) throws NotNowException, IOException {
        ByteBuffer payload = message.payload();
        Read request = Read.decode(payload);
        Span span = Span.decode(payload);
        Session session = enter(request.session());
        try {
            OutgoingFile file = session.files.get(request.file());
            ByteBuffer chunk =
                    span == null
                            ? readBlocks(file.slice(), request.position())
                            : file.read(
                                    span,
                                    request.position(),
                                    environment.coldOffload(),
                                    ChunkBuffers.of(message));
            bytesSent.addAndGet(chunk.remaining());
            synchronized (this) {
                session.bytesSent += chunk.remaining();
            }
            environment.pacer().pace(chunk.remaining());
            return chunk;
        } finally {
            leave(session);
        }
    }

    private static ByteBuffer readBlocks(SSTableSlice slice, byte[] position) {
        ByteWriter out = Chunk.begin();
        byte[] next = slice.read(position, out);
        byte[] header = position.length == 0 ? slice.file().reader().schemaHeader() : new byte[0];
        return Chunk.finish(out, header, next);
    }

    private synchronized Session enter(long id) throws NotNowException {
        Session session = sessions.get(id);
        if (session == null) {
            throw new NotNowException("it has restarted, or the streaming session has expired");
        }
        session.users++;
        session.usedNanos = environment.nanoTime().getAsLong();
        return session;
    }

    private void leave(Session session) {
        synchronized (this) {
            if (--session.users > 0) {
                return;
            }
        }
        session.pinned.forEach(SSTable::release);
    }

    private ByteBuffer close(long id) {
        Session session;
        synchronized (this) {
            session = sessions.remove(id);
        }
        if (session != null) {
            leave(session);
        }
        return ByteBuffer.allocate(0);
    }

    private synchronized void planExpiry() {
        if (!isExpiryPlanned && !sessions.isEmpty()) {
            isExpiryPlanned = true;
            environment
                    .timer()
                    .after(
                            EXPIRY_NANOS,
                            () -> environment.workers().execute(Callbacks.logged(this::expire)));
        }
    }

    private void expire() {
        long now = environment.nanoTime().getAsLong();
        List<Long> abandoned = new ArrayList<>();
        synchronized (this) {
            sessions.forEach((id, session) -> {
                if (now - session.usedNanos >= IDLE_NANOS || !isUp.test(session.receiver)) {
                    abandoned.add(id);
                }
            });
            isExpiryPlanned = false;
            planExpiry();
        }
        abandoned.forEach(this::close);
    }

    synchronized List<Transfers.Outgoing> outgoing() {
        return sessions.values().stream()
                .map(each ->
                        new Transfers.Outgoing(
                                each.receiver, each.table.toString(), each.bytesSent))
                .toList();
    }

    long bytesSent() {
        return bytesSent.get();
    }

    /// Ends all sessions and accepts no more.
    void close() {
        List<Long> all;
        synchronized (this) {
            isClosed = true;
            all = List.copyOf(sessions.keySet());
        }
        all.forEach(this::close);
    }
}
