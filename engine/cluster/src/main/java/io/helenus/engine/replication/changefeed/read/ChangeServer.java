package io.helenus.engine.replication.changefeed.read;

import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.changefeed.horizon.ChangeOrder;
import io.helenus.engine.replication.replica.RecoveryGate;
import io.helenus.engine.replication.replica.ReplicaReader;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.replication.replica.protocol.RequestDroppedException;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.changefeed.ChangeRecord;
import io.helenus.engine.storage.coverage.Purpose;
import io.helenus.engine.util.tracing.Trace;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.ByteWriter;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/// The replica's side of a change feed read. Any thread.
final class ChangeServer {
    /// The last byte of a response.
    static final int COMPLETE = 0;

    static final int HAS_MORE = 1;

    /// A narrow token range may select few changes, and the response must still come in time.
    private static final int SCANNED_MAX = 100_000;

    /// A context holds on to a cursor for each stream that it has read.
    private static final int CONTEXTS_KEPT = 4;

    private final StorageEngine storage;
    private final Executor readers;
    private final ChangeOrder order;
    private final RecoveryGate gate;
    private final Queue<ReadContext> idle = new ArrayBlockingQueue<>(CONTEXTS_KEPT);

    /// @param readers run the requests of other nodes
    ChangeServer(StorageEngine storage, Executor readers, ChangeOrder order, RecoveryGate gate) {
        this.gate = gate;
        this.storage = storage;
        this.readers = readers;
        this.order = order;
    }

    /// Serves an admitted `READ_CHANGES` on a reader thread.
    void serve(byte[] payload, ReplicaReader.Requester requester) {
        ChangesRequest request;
        try {
            request = ChangesRequest.decode(payload);
        } catch (ReplicaFormatException e) {
            requester.failed(e);
            return;
        }
        if (!gate.admits(request.log(), Purpose.CHANGE_FEED)) {
            gate.defer(requester, () -> serve(payload, requester));
            return;
        }
        Trace trace = Trace.current();
        Runnable read = () -> respond(request, requester);
        Callbacks.whenComplete(
                fence(request.log(), request.query()),
                (_, failure) -> {
                    if (failure != null) {
                        requester.failed(new IllegalStateException(failure.getMessage(), failure));
                        return;
                    }
                    try {
                        readers.execute(trace == null ? read : () -> trace.run(read));
                    } catch (RejectedExecutionException e) {
                        requester.failed(e);
                    }
                });
    }

    /// Has to complete before the query is [#open]ed.
    CompletionStage<Void> fence(UUID log, ChangeQuery query) {
        return order.close(log, query.horizon(), query.regions().hasRegionalHorizon());
    }

    /// @param streams their tokens, ascending
    ChangeCursor open(UUID logId, ChangeQuery query, List<TokenRange> streams) {
        TableStore log = storage.lookup(logId).orElseThrow();
        if (!gate.admits(logId, Purpose.CHANGE_FEED)) {
            throw RecoveryGate.refusal();
        }
        ReadContext context = idle.poll();
        return new LocalChanges(
                log,
                query,
                streams,
                context == null ? storage.newReadContext() : context,
                this::giveBack);
    }

    private void giveBack(ReadContext context) {
        if (!idle.offer(context)) {
            context.close();
        }
    }

    private void respond(ChangesRequest request, ReplicaReader.Requester requester) {
        if (requester.isExpired()) {
            requester.failed(RequestDroppedException.expired());
            return;
        }
        ByteWriter response = new ByteWriter(64);
        try (ChangeCursor changes = open(request.log(), request.query(), request.streams())) {
            int end = write(request, changes, response);
            response.writeByte(end);
        } catch (RuntimeException e) {
            requester.failed(e);
            return;
        }
        Trace trace = Trace.current();
        if (trace != null) {
            trace.add("Read %s bytes of changes".formatted(response.length() - 1));
        }
        requester.responded(response);
    }

    /// @return [#COMPLETE] or [#HAS_MORE]
    private static int write(ChangesRequest request, ChangeCursor changes, ByteWriter out) {
        ChangeRecord record = new ChangeRecord();
        int written = 0;
        for (int scanned = 1; ; scanned++) {
            @Nullable LoggedChange change = changes.next();
            if (change == null) {
                return COMPLETE;
            }
            // The next request starts after the last change, so that is sent even if not selected.
            boolean isLast = scanned == SCANNED_MAX;
            if (isLast || !change.decode(record) || request.query().selects(record)) {
                if (written > 0 && out.length() + change.length > request.bytesMax()) {
                    return HAS_MORE;
                }
                change.write(out);
                if (++written >= request.changesMax() || isLast) {
                    return HAS_MORE;
                }
            }
        }
    }
}
