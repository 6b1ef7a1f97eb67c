package io.helenus.engine.replication.changefeed.audit;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.changefeed.capture.Audience;
import io.helenus.engine.replication.replica.RecoveryGate;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.changefeed.AuditRow;
import io.helenus.engine.storage.changefeed.ChangeId;
import io.helenus.engine.storage.coverage.Purpose;
import io.helenus.engine.util.binary.Binary;
import io.helenus.gossip.Endpoint;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/// Sends and serves `CHANGE_AUDIT` (format: see the package). Any thread.
final class AuditMessages {
    private static final int FAILED = 256;
    private static final byte DIGESTS = 0;
    private static final byte STATUS = 1;
    private static final byte WAKE = 2;
    private static final byte FLUSH = 3;

    /// Each other replica has one request open at a time.
    private static final int SERVED_MAX = 64;

    /// The work of this node's audit that others can request.
    interface Auditor {
        void audit(Spans.Span span);

        CompletionStage<Void> flush();
    }

    private final CoordinatorEnvironment environment;
    private final RecentChanges recent;
    private final LocalLog local;
    private final RecoveryGate gate;
    private final Auditor auditor;
    private final Semaphore permits = new Semaphore(SERVED_MAX);

    AuditMessages(
            CoordinatorEnvironment environment,
            RecentChanges recent,
            LocalLog local,
            RecoveryGate gate,
            Auditor auditor) {
        this.environment = environment;
        this.recent = recent;
        this.local = local;
        this.gate = gate;
        this.auditor = auditor;
        environment.messenger().register(Verb.CHANGE_AUDIT, this::receive);
    }

    /// Another node's digest of each slice.
    CompletionStage<List<Long>> digests(ReplicaNode node, List<RecentChanges.Slice> slices) {
        ByteWriter out = new ByteWriter().writeByte(DIGESTS);
        slices.forEach(each ->
                Binary.writeUuid(out.writeLong(each.window()), each.log())
                        .writeLong(each.stream()));
        return request(node, out, writeNanos())
                .thenApply(in -> slices.stream().map(_ -> in.getLong()).toList());
    }

    /// A replica's status of each change of a page. That replica may be this node.
    CompletionStage<List<ChangeStatus>> status(
            ReplicaNode node, UUID log, LocalLog.Page page, List<Audience> audiences) {
        ByteWriter out = Binary.writeUuid(new ByteWriter().writeByte(STATUS), log);
        out.writeLong(page.stream()).writeByte(audiences.size());
        audiences.forEach(each -> out.writeLong(each.tag()));
        page.ids()
                .forEach(
                        id -> out.writeLong(id.time()).writeLong(id.origin()).writeInt(id.index()));
        CompletionStage<ByteBuffer> response =
                node.isSelf()
                        ? serve(Binary.wrap(out)).thenApply(Binary::wrap)
                        : request(node, out, writeNanos());
        return response.thenApply(in ->
                page.changes().stream().map(_ -> new ChangeStatus(Binary.readVarint(in))).toList());
    }

    /// Makes another node audit a span, in which it has to deliver a change.
    CompletionStage<?> wake(ReplicaNode node, Spans.Span span) {
        ByteWriter out = Binary.writeUuid(new ByteWriter().writeByte(WAKE), span.log());
        return request(node, out.writeLong(span.from()).writeLong(span.until()), writeNanos());
    }

    /// Completes when another node has audited the changes that it has now.
    CompletionStage<?> flush(ReplicaNode node) {
        return request(
                node,
                new ByteWriter().writeByte(FLUSH),
                environment.timeouts().current().range().toNanos());
    }

    private long writeNanos() {
        return environment.timeouts().current().write().toNanos();
    }

    private CompletionStage<ByteBuffer> request(
            ReplicaNode node, ByteWriter payload, long timeoutNanos) {
        CompletableFuture<ByteBuffer> response = new CompletableFuture<>();
        environment
                .messenger()
                .request(
                        node.endpoint(),
                        Verb.CHANGE_AUDIT,
                        Binary.wrap(payload),
                        timeoutNanos,
                        ResponseHandler.completing(
                                response,
                                failure ->
                                        new IllegalStateException(
                                                node.endpoint() + ": " + failure.text())));
        return response;
    }

    private void receive(Endpoint from, Message request) {
        Messenger messenger = environment.messenger();
        if (!permits.tryAcquire()) {
            messenger.fail(
                    from,
                    request,
                    FAILED,
                    "%s audit requests are running already".formatted(SERVED_MAX));
            return;
        }
        Callbacks.whenComplete(
                CompletableFuture.completedStage(ByteBuffer.wrap(Binary.copy(request.payload())))
                        .thenCompose(this::serve),
                (response, failure) -> {
                    permits.release();
                    if (failure == null) {
                        messenger.respond(from, request, Binary.wrap(response));
                    } else {
                        messenger.fail(
                                from,
                                request,
                                FAILED,
                                String.valueOf(Callbacks.cause(failure).getMessage()));
                    }
                });
    }

    private CompletionStage<ByteWriter> serve(ByteBuffer in) {
        byte kind = in.get();
        return switch (kind) {
            case DIGESTS -> CompletableFuture.completedStage(serveDigests(in));
            case STATUS ->
                    CompletableFuture.completedStage(in)
                            .thenApplyAsync(this::serveStatus, environment.queued());
            case WAKE -> {
                auditor.audit(new Spans.Span(Binary.readUuid(in), in.getLong(), in.getLong()));
                yield CompletableFuture.completedStage(new ByteWriter(0));
            }
            case FLUSH -> auditor.flush().thenApply(_ -> new ByteWriter(0));
            default ->
                    throw new IllegalArgumentException("Audit request of the unknown kind " + kind);
        };
    }

    private ByteWriter serveDigests(ByteBuffer in) {
        ByteWriter out = new ByteWriter();
        while (in.hasRemaining()) {
            out.writeLong(
                    recent.digest(
                            new RecentChanges.Slice(
                                    in.getLong(), Binary.readUuid(in), in.getLong())));
        }
        return out;
    }

    private ByteWriter serveStatus(ByteBuffer in) {
        UUID logId = Binary.readUuid(in);
        long stream = in.getLong();
        long[] audiences = new long[in.get()];
        Arrays.setAll(audiences, _ -> in.getLong());
        List<ChangeId> ids = new ArrayList<>();
        while (in.hasRemaining()) {
            ids.add(new ChangeId(in.getLong(), in.getLong(), in.getInt()));
        }
        TableStore log = local.storage().lookup(logId).orElseThrow();
        if (!gate.admits(logId, Purpose.CHANGE_FEED)) {
            throw RecoveryGate.refusal();
        }
        // A note is written before its change, so it is read after it.
        Set<ChangeId> stored = local.existing(log, stream, ids);
        List<ChangeId> noteIds = new ArrayList<>();
        for (ChangeId id : ids) {
            noteIds.add(AuditRow.late(id, environment.hostId()).id());
            Arrays.stream(audiences).forEach(tag -> noteIds.add(AuditRow.delivered(id, tag).id()));
        }
        Set<ChangeId> notes = local.existing(log, stream, noteIds);

        ByteWriter out = new ByteWriter();
        for (ChangeId id : ids) {
            boolean isLate = notes.contains(AuditRow.late(id, environment.hostId()).id());
            long bits =
                    !stored.contains(id)
                            ? ChangeStatus.ABSENT
                            : isLate ? ChangeStatus.LATE : ChangeStatus.TIMELY;
            for (int i = 0; i < audiences.length; i++) {
                bits |=
                        notes.contains(AuditRow.delivered(id, audiences[i]).id())
                                ? ChangeStatus.deliveredBit(i)
                                : 0;
            }
            out.writeVarint(bits);
        }
        return out;
    }
}
