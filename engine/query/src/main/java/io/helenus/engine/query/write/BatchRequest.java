package io.helenus.engine.query.write;

import io.helenus.engine.cluster.barrier.WritesInFlight;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.query.BoundValues;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.RequestHandler.BatchKind;
import io.helenus.engine.query.RequestHandler.Completion;
import io.helenus.engine.query.statement.BatchKinds;
import io.helenus.engine.query.statement.BatchPart;
import io.helenus.engine.query.statement.WriteRoute;
import io.helenus.engine.replication.replica.PartitionLocks;
import io.helenus.engine.replication.request.ClientErrors;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.RequestDeadline;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.util.Preconditions;
import io.helenus.engine.util.metrics.RedactedException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The writes of one request, with its options and completion.
///
/// @param kind null for a single statement
/// @param completion null for a forwarded request, which ends on its thread
record BatchRequest(
        Schema schema,
        @Nullable BatchKind kind,
        Request request,
        List<BatchPart> parts,
        @Nullable Completion completion) {
    private static final Logger LOG = LoggerFactory.getLogger(BatchRequest.class);

    Completion later() {
        return Preconditions.present(completion, "A forwarded request does not end later");
    }

    boolean isConditional() {
        for (BatchPart part : parts) {
            if (part.isConditional()) {
                return true;
            }
        }
        return false;
    }

    boolean isTransactional() {
        for (BatchPart part : parts) {
            if (part.write().route() == WriteRoute.TRANSACTIONAL) {
                return true;
            }
        }
        return false;
    }

    /// Whether it is an LWT that needs Paxos among several nodes.
    boolean isReplicatedLwt() {
        return isConditional() && !parts.getFirst().write().table().replicas().areHereOnly();
    }

    /// Bounds the wait for the partition locks. Nothing has been written or proposed when it ends.
    ///
    /// @param partitions how many are locked
    /// @param queued is ended at the timeout
    PartitionLocks.Timeout lockTimeout(
            ReplicaClient calls, int partitions, WritesInFlight.Ticket queued) {
        RequestTimeouts timeouts = calls.timeouts();
        RequestDeadline deadline = request.deadline;
        return new PartitionLocks.Timeout(
                (isConditional() ? timeouts.conditional() : timeouts.write()).toNanos(),
                () -> deadline != null && deadline.nanosLeft() <= 0,
                () -> {
                    queued.end();
                    later().failed(
                                    deadline != null && deadline.nanosLeft() <= 0
                                            ? deadline.error().get()
                                            : lockTimeoutError(calls.failures(), partitions));
                });
    }

    private CqlException lockTimeoutError(ClientErrors errors, int partitions) {
        TableReplicas replicas = parts.getFirst().write().table().replicas();
        if (isConditional()) {
            return errors.contention(
                    request.serialConsistency, 0, replicas.required(request.serialConsistency), 0);
        }
        WriteType type = BatchKinds.writeType(kind, false, false, partitions);
        // Drivers take the type BATCH to mean that the batchlog will complete the write.
        return errors.writeTimeout(
                request.consistency,
                type == WriteType.BATCH ? WriteType.BATCH_LOG : type,
                0,
                replicas.required(request.consistency));
    }

    /// Tells the client, where nobody else would.
    void failed(RuntimeException why) {
        if (why instanceof CqlException known) {
            later().failed(known);
            return;
        }
        LOG.error(
                "A write of {} failed", request.client.remoteAddress(), RedactedException.of(why));
        later().failed(new CqlException(ErrorCode.SERVER_ERROR, String.valueOf(why)));
    }

    BatchRequest detach() {
        List<BatchPart> copies = new ArrayList<>(parts.size());
        BoundValues given = parts.getFirst().given();
        BoundValues copy = given.detach();
        for (BatchPart part : parts) {
            if (part.given() != given) { // all parts of a batch that is one statement have the same
                given = part.given();
                copy = given.detach();
            }
            copies.add(new BatchPart(part.write(), part.bound(), copy));
        }
        Request detached = request.detach();
        // No transport runs this copy again, and the recipient waits for `later`.
        detached.recipient = request.recipient;
        request.warnings().forEach(detached::warn);
        return new BatchRequest(schema, kind, detached, copies, completion);
    }
}
