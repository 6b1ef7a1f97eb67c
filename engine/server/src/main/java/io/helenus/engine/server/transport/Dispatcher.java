package io.helenus.engine.server.transport;

import io.helenus.engine.cluster.fairness.ScheduledLevel;
import io.helenus.engine.cluster.fairness.ServiceLevelScheduler;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.query.BoundValues;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.RequestHandler;
import io.helenus.engine.query.RequestHandler.BatchEntry;
import io.helenus.engine.query.RequestHandler.BatchKind;
import io.helenus.engine.query.RequestHandler.BatchMessage;
import io.helenus.engine.query.RequestHandler.Outcome;
import io.helenus.engine.query.RequestHandler.Prepared;
import io.helenus.engine.query.RequestHandler.Submission;
import io.helenus.engine.query.RequestHandler.TextQuery;
import io.helenus.engine.replication.read.AsyncRead;
import io.helenus.engine.server.transport.protocol.BodyCompression;
import io.helenus.engine.server.transport.protocol.BodyReader;
import io.helenus.engine.server.transport.protocol.ErrorEncoder;
import io.helenus.engine.server.transport.protocol.Notations;
import io.helenus.engine.server.transport.protocol.Protocol;
import io.helenus.engine.server.transport.protocol.RequestDecoder;
import io.helenus.engine.util.budget.LoopLimits;
import io.helenus.engine.util.metrics.RedactedException;
import io.helenus.sstable.model.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs one message: decodes its body in place, calls the query layer, and sends the response. One per loop. An invalid body
/// never closes the connection.
final class Dispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);

    private static final BatchKind[] BATCH_KINDS = BatchKind.values();

    /// The objects of a decoded entry of a batch or a custom payload, which can be many times its size in the message.
    private static final int ENTRY_BYTES = 128;

    private static final String[] LOOP_STATEMENTS = {
        "SELECT",
        "EXPLAIN", // its first attempt chooses the thread for the second
        "INSERT",
        "UPDATE",
        "DELETE",
        "USE",
        "BEGIN BATCH",
        "BEGIN UNLOGGED",
        "BEGIN COUNTER"
    };

    private final LoopState loop;
    private final RequestHandler handler;
    private final BodyReader in;

    Dispatcher(LoopState loop) {
        this.loop = loop;
        handler = loop.shared.handler;
        in = loop.reader;
    }

    /// Runs the envelope whose header is at `at`, with `length` bytes of body after it. Both lie in
    /// `array`, which is reused when this method has returned.
    void dispatch(Connection client, byte[] array, int at, int length) {
        ServiceLevelScheduler scheduler = loop.shared.scheduler;
        ScheduledLevel level =
                scheduler == null ? null : scheduler.levelOf(client.state().principal());
        client.shedLoad(level != null && level.shedsLoad());
        if (scheduler == null
                || level == null
                || !isScheduled(client, array[at + Protocol.OPCODE_AT])) {
            handle(client, array, at, length, null, 0);
        } else if (scheduler.queues() && !client.rejectsRequests()) {
            byte[] envelope = Arrays.copyOfRange(array, at, at + Protocol.HEADER_BYTES + length);
            new QueuedRequest(loop, client, scheduler, level, envelope).enqueue();
        } else {
            scheduler.runNow(level, () -> handle(client, array, at, length, level, 0));
        }
    }

    /// The handshake and heartbeats never wait.
    private static boolean isScheduled(Connection client, int opcode) {
        boolean isStatement =
                opcode == Protocol.EXECUTE || opcode == Protocol.QUERY || opcode == Protocol.BATCH;
        return isStatement && client.version() != 0 && !client.login().isAwaited();
    }

    /// Runs an envelope that the scheduler has admitted.
    ///
    /// @param level null if it is not scheduled
    /// @param queuedNanos for which it has waited; 0 if it was not queued
    void handle(
            Connection client,
            byte[] array,
            int at,
            int length,
            @Nullable ScheduledLevel level,
            long queuedNanos) {
        loop.counters.request();
        client.countRequest();
        int stream = (short) ByteWriter.getUnsignedShort(array, at + Protocol.STREAM_AT);
        int opcode = array[at + Protocol.OPCODE_AT];
        int version = array[at] & Protocol.VERSION_MASK;
        int replyVersion = client.version() == 0 ? version : client.version();
        Request request = loop.request;
        try {
            checkHeader(client, array[at], opcode, version);
            int flags = array[at + Protocol.FLAGS_AT];
            if ((flags & Protocol.FLAG_TRACING) != 0) {
                request = new Request(); // a deferred response needs its tracing id
            }
            request.reset(version, client.state());
            request.pageBytesMax = loop.shared.results.pageBytes();
            request.tracing = (flags & Protocol.FLAG_TRACING) != 0;
            int plain = open(client, flags, array, at + Protocol.HEADER_BYTES, length);
            if ((flags & Protocol.FLAG_PAYLOAD) != 0) {
                readPayload(request);
            }
            // Drivers close a connection whose heartbeat fails.
            if (queuedNanos == 0 && opcode != Protocol.OPTIONS && client.rejectsRequests()) {
                throw overloaded();
            }
            loop.spare().prepare(client, replyVersion, stream, Protocol.HEADER_BYTES + plain);
            loop.spare().scheduled(level, queuedNanos);
            request.queuedNanos = queuedNanos;
            request.recipient = loop.spare();
            request.budget = loop.shared.budget;
            request.sharedReads = loop.sharedReads;
            if (request.tracing) {
                loop.spare().request(request);
            }
            loop.account.start();
            run(client, opcode, stream, request);
        } catch (CqlException e) {
            abandonSpare(request, e.code());
            sendError(client, replyVersion, stream, e, request.warnings());
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Throwable e) {
            abandonSpare(request, ErrorCode.SERVER_ERROR);
            LOG.error("{} of {} failed", Protocol.name(opcode), client, RedactedException.of(e));
            sendError(client, replyVersion, stream, serverError(e), List.of());
        } finally {
            if (opcode == Protocol.BATCH || length > LoopState.KEPT_BYTES_MAX) {
                loop.releaseMessage();
            }
            client.worked(loop.account.stop() + length);
        }
    }

    /// The handler may have handed the completion on before it failed.
    private void abandonSpare(Request request, ErrorCode error) {
        loop.spare().count(request.elapsedMicros, error);
        loop.spare().abandon();
        loop.takeSpare();
    }

    static CqlException overloaded() {
        return new CqlException(
                ErrorCode.OVERLOADED,
                "Request breached limit on bytes in flight. Server is currently in an overloaded"
                        + " state and cannot accept more requests.");
    }

    /// INVALID, as from Cassandra: after a PROTOCOL error some drivers close the connection.
    static CqlException tooBig(long total, TransportOptions options) {
        return CqlException.invalid(
                "Request is too big: length %s exceeds maximum allowed length %s."
                        .formatted(total, options.frameBytesMax()));
    }

    static CqlException serverError(Throwable e) {
        return new CqlException(ErrorCode.SERVER_ERROR, e.toString());
    }

    private static void checkHeader(Connection client, byte versionByte, int opcode, int version) {
        boolean isRequest = Protocol.isRequest(opcode);
        if (!Protocol.isKnown(opcode)) {
            throw CqlException.protocol("Unknown opcode " + opcode);
        }
        if (versionByte < 0 || !isRequest) {
            throw CqlException.protocol(
                    "Wrong protocol direction (expected %s, got %s) for opcode %s (%s)"
                            .formatted(
                                    isRequest ? "REQUEST" : "RESPONSE",
                                    versionByte < 0 ? "RESPONSE" : "REQUEST",
                                    opcode,
                                    Protocol.name(opcode)));
        }
        if (client.version() != 0 && client.version() != version) {
            throw CqlException.protocol(
                    "Invalid message version. Got %s but previous messages on this connection had version %s"
                            .formatted(
                                    Protocol.versionName(version),
                                    Protocol.versionName(client.version())));
        }
        client.handshake().checkExpected(opcode);
    }

    /// Points the reader at the body, decompressed if need be; returns how long that is.
    private int open(Connection client, int flags, byte[] array, int at, int length) {
        BodyCompression compression = client.bodyCompression();
        if ((flags & Protocol.FLAG_COMPRESSED) == 0 || compression == null) {
            in.wrap(array, at, length);
            return length;
        }
        int plain = compression.plainBytes(array, at, length);
        client.login().checkSize((long) Protocol.HEADER_BYTES + plain);
        TransportOptions options = loop.shared.options;
        if (plain > options.frameBytesMax() - Protocol.HEADER_BYTES) {
            throw tooBig((long) Protocol.HEADER_BYTES + plain, options);
        }
        byte[] to = loop.unpackedScratch(plain);
        compression.decompress(array, at, length, to, plain);
        in.wrap(to, 0, plain);
        return plain;
    }

    private void readPayload(Request request) {
        if (request.protocolVersion < Protocol.V4) {
            throw CqlException.protocol(
                    "Received frame with CUSTOM_PAYLOAD flag for native protocol version < 4");
        }
        request.customPayload(in.readBytesMap());
    }

    private void run(Connection client, int opcode, int stream, Request request) {
        switch (opcode) {
            case Protocol.EXECUTE -> execute(client, request);
            case Protocol.QUERY -> query(client, request);
            case Protocol.BATCH -> batch(client, request);
            case Protocol.PREPARE -> prepare(client, request);
            case Protocol.OPTIONS -> sendSupported(client, request.protocolVersion, stream);
            case Protocol.STARTUP ->
                    client.handshake().startup(request.protocolVersion, stream, in.readStringMap());
            case Protocol.REGISTER -> {
                client.events.register(readEventTypes());
                send(client, request.protocolVersion, stream, Protocol.READY, loop.bodyWriter());
            }
            case Protocol.AUTH_RESPONSE ->
                    client.login().respond(request.protocolVersion, stream, in.readBytes());
            default -> throw new IllegalStateException(Protocol.name(opcode));
        }
    }

    private void execute(Connection client, Request request) {
        int idBytes = in.readShort();
        int idAt = in.skip(idBytes, "a prepared id");
        if (request.protocolVersion >= Protocol.V5) {
            readMetadataId(request);
        }
        Prepared prepared = handler.prepared(in.array(), idAt, idBytes);
        if (prepared == null) {
            throw unprepared(in.array(), idAt, idBytes);
        }
        RequestDecoder.readOptions(in, request);
        client.correctTimestamp(request);
        start(client, request, prepared, true);
    }

    /// @param onLoop whether the first attempt runs here
    private void start(Connection client, Request request, Submission submission, boolean onLoop) {
        if (onLoop) {
            ByteWriter body = loop.bodyWriter();
            Outcome outcome = handler.attempt(submission, request, body, false, loop.spare());
            if (outcome == Outcome.DONE) {
                sendDone(client, request, body);
                return;
            }
            if (outcome == Outcome.LATER) {
                later(client, RequestText.of(submission, request));
                return;
            }
        }
        Submission copy = submission instanceof BatchMessage batch ? batch.detach() : submission;
        again(
                client,
                request,
                RequestText.of(copy, request),
                (detached, out, mayBlock, later) ->
                        handler.attempt(copy, detached, out, mayBlock, later));
    }

    /// Into a reused array: it is good until the request's method returns, as all its slices are.
    private void readMetadataId(Request request) {
        int length = in.readShort();
        int at = in.skip(length, "a result metadata id");
        byte[] id = length == loop.metadataId.length ? loop.metadataId : new byte[length];
        System.arraycopy(in.array(), at, id, 0, length);
        request.resultMetadataId = id;
    }

    private static CqlException unprepared(byte[] array, int at, int length) {
        byte[] id = new byte[length];
        System.arraycopy(array, at, id, 0, length);
        return new CqlException.Unprepared(id);
    }

    private void query(Connection client, Request request) {
        String text = in.readLongString();
        RequestDecoder.readOptions(in, request);
        client.correctTimestamp(request);
        start(client, request, new TextQuery(text), runsOnLoop(text));
    }

    /// Reads, writes and USE start on the loop; what changes the schema, is long or begins with a
    /// comment costs too much there.
    static boolean runsOnLoop(String text) {
        if (text.length() > LoopLimits.TEXT_CHARS) {
            return false;
        }
        int at = 0;
        while (at < text.length() && text.charAt(at) <= ' ') {
            at++;
        }
        for (String word : LOOP_STATEMENTS) {
            if (text.regionMatches(true, at, word, 0, word.length())) {
                return true;
            }
        }
        return false;
    }

    private void prepare(Connection client, Request request) {
        String text = in.readLongString();
        RequestDecoder.readPrepareOptions(in, request);
        request.values.reset(in.array());
        again(
                client,
                request,
                RequestText.prepare(text),
                (detached, out, _, _) -> {
                    handler.prepare(text, detached, out);
                    return Outcome.DONE;
                });
    }

    private void batch(Connection client, Request request) {
        int type = in.readByte();
        if (type >= BATCH_KINDS.length) {
            throw CqlException.protocol("Invalid BATCH message type " + type);
        }
        BatchKind kind = BATCH_KINDS[type];
        int count = in.readShort();
        loop.spare().holds(count * ENTRY_BYTES);
        List<BatchEntry> entries = new ArrayList<>();
        int textChars = 0;
        for (int i = 0; i < count; i++) {
            BatchEntry entry = readEntry(i, request.protocolVersion);
            entries.add(entry);
            String text = entry.text();
            textChars += text == null ? 0 : text.length();
        }
        RequestDecoder.readBatchOptions(in, request);
        client.correctTimestamp(request);
        start(client, request, new BatchMessage(kind, entries), textChars <= LoopLimits.TEXT_CHARS);
    }

    private BatchEntry readEntry(int index, int version) {
        BoundValues values = loop.batchValues(index);
        int kind = in.readByte();
        String text = null;
        Prepared prepared = null;
        switch (kind) {
            case 0 -> text = in.readLongString();
            case 1 -> {
                int idBytes = in.readShort();
                int idAt = in.skip(idBytes, "a prepared id");
                prepared = handler.prepared(in.array(), idAt, idBytes);
                if (prepared == null) {
                    throw unprepared(in.array(), idAt, idBytes);
                }
            }
            default ->
                    throw CqlException.protocol(
                            "Invalid query kind in BATCH messages. Must be 0 or 1 but got " + kind);
        }
        RequestDecoder.readValues(in, values, false, version);
        return new BatchEntry(text, prepared, values);
    }

    private List<ServerEvent.Type> readEventTypes() {
        int count = in.readShort();
        List<ServerEvent.Type> types = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = in.readString();
            try {
                types.add(ServerEvent.Type.valueOf(name.toUpperCase(Locale.ROOT)));
            } catch (IllegalArgumentException e) {
                throw CqlException.protocol("Invalid value '" + name + "' for Type");
            }
        }
        return types;
    }

    /// Defers a copy of a request to a reader thread. If it has sent a read to replicas, it continues on this loop after their
    /// responses.
    private void again(
            Connection client, Request request, RequestText task, DeferredRequest.Work work) {
        Request detached = request.detach();
        byte[] id = request.resultMetadataId;
        detached.resultMetadataId = id == null ? null : id.clone();
        loop.spare()
                .holds(
                        detached.values.overheadBytes()
                                + ENTRY_BYTES * detached.customPayload().size());
        if (detached.asked != null) {
            loop.spare().holds(detached.asked.heldBytes() + loop.account.bytes());
        } else {
            loop.spare().holds(detached.progressBytes());
        }
        DeferredRequest ticket = track(client);
        ticket.work(detached, work);
        long now = loop.shared.nanoTime.getAsLong();
        ticket.describe(task, now);
        AsyncRead asked = detached.asked;
        if (asked != null) {
            ticket.begins(now);
            request.asked = null;
            ticket.awaitAnswers(asked);
        } else if (!ticket.awaitSharedRead()) {
            ticket.submit();
        }
    }

    private void later(Connection client, RequestText task) {
        loop.spare().holds(loop.account.bytes());
        DeferredRequest ticket = track(client);
        long now = loop.shared.nanoTime.getAsLong();
        ticket.describe(task, now);
        ticket.begins(now);
    }

    private DeferredRequest track(Connection client) {
        DeferredRequest ticket = loop.spare();
        loop.takeSpare();
        client.started(ticket);
        return ticket;
    }

    private void sendDone(Connection client, Request request, ByteWriter body) {
        loop.spare().count(request.elapsedMicros, null);
        sendResult(
                client,
                request.protocolVersion,
                loop.spare().stream(),
                request.tracingId(),
                request.warnings(),
                body.array(),
                body.length());
    }

    /// Frames a result body, and applies the result of a USE.
    void sendResult(
            Connection client,
            int version,
            int stream,
            @Nullable UUID tracingId,
            List<String> warnings,
            byte[] body,
            int length) {
        if (length > Integer.BYTES && ByteWriter.getInt(body, 0) == Protocol.RESULT_SET_KEYSPACE) {
            int bytes = ByteWriter.getUnsignedShort(body, Integer.BYTES);
            int at = Integer.BYTES + Short.BYTES;
            client.state().useKeyspace(new String(body, at, bytes, StandardCharsets.UTF_8));
        }
        int flags = writePrefix(version, tracingId, warnings);
        client.outbound().send(version, flags, stream, Protocol.RESULT, loop.prefix, body, length);
    }

    void sendError(
            Connection client, int version, int stream, CqlException error, List<String> warnings) {
        loop.counters.error(error.code());
        ByteWriter body = loop.bodyWriter();
        ErrorEncoder.write(body, version, error);
        int flags = writePrefix(version, null, warnings);
        Outbound out = client.outbound();
        byte[] bytes = body.array();
        int length = body.length();
        if (ErrorEncoder.hasContentions(version, error)) {
            out.sendInParts(version, flags, stream, Protocol.ERROR, loop.prefix, bytes, length);
        } else {
            out.send(version, flags, stream, Protocol.ERROR, loop.prefix, bytes, length);
        }
    }

    /// Tracing id and warnings precede the message; v3 knows no warnings. Returns the flags.
    private int writePrefix(int version, @Nullable UUID tracingId, List<String> warnings) {
        ByteWriter prefix = loop.prefix.clear();
        int flags = 0;
        if (tracingId != null) {
            flags |= Protocol.FLAG_TRACING;
            prefix.writeLong(tracingId.getMostSignificantBits());
            prefix.writeLong(tracingId.getLeastSignificantBits());
        }
        if (version >= Protocol.V4 && !warnings.isEmpty()) {
            flags |= Protocol.FLAG_WARNING;
            Notations.writeStringList(prefix, warnings);
        }
        return flags;
    }

    void send(Connection client, int version, int stream, int opcode, ByteWriter body) {
        client.outbound()
                .send(version, 0, stream, opcode, loop.noPrefix, body.array(), body.length());
    }

    private void sendSupported(Connection client, int version, int stream) {
        ByteWriter body = loop.bodyWriter();
        int adminPort = loop.shared.adminPort.getAsInt();
        body.writeShort(adminPort == 0 ? 3 : 4);
        Notations.writeString(body, "PROTOCOL_VERSIONS");
        Notations.writeStringList(body, List.of(Protocol.SUPPORTED_VERSIONS.split(", ")));
        Notations.writeString(body, "COMPRESSION");
        Notations.writeStringList(body, BodyCompression.NAMES);
        Notations.writeString(body, "CQL_VERSION");
        Notations.writeStringList(body, List.of(Protocol.CQL_VERSION));
        if (adminPort != 0) {
            Notations.writeString(body, Protocol.ADMIN_PORT_OPTION);
            Notations.writeStringList(body, List.of(Integer.toString(adminPort)));
        }
        send(client, version, stream, Protocol.SUPPORTED, body);
    }
}
