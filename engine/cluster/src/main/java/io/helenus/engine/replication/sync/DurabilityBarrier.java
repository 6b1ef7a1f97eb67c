package io.helenus.engine.replication.sync;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.replica.ReplicaServer;
import io.helenus.engine.replication.replica.protocol.ReplicaFailedException;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.sync.ReplicaSyncException.Reason;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.gossip.Endpoint;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Makes nodes fsync everything they have acknowledged so far: the commit log, tables with `durable_writes = false`,
/// and hints. Any thread; nothing blocks.
///
/// The verb `SYNC`:
///
/// | part     | fields                                                                             |
/// |----------|------------------------------------------------------------------------------------|
/// | request  | u8: the ordinal of a [Scope]                                                       |
/// | response | i64 incarnation: a random number, other than 0, that changes with every restart    |
public final class DurabilityBarrier {
    private static final long NO_INCARNATION = 0;

    /// What a node fsyncs before it returns its incarnation. The order is part of the wire format.
    enum Scope {
        NOTHING,
        EVERYTHING,
        COMMIT_LOG;

        static Scope of(byte code) {
            return code >= 0 && code < values().length ? values()[code] : EVERYTHING;
        }

        @SuppressWarnings("EnumOrdinal") // the wire format
        byte code() {
            return (byte) ordinal();
        }
    }

    /// What a node has responded.
    ///
    /// @param failure null if it has succeeded
    record Result(long incarnation, @Nullable ReplicaSyncException failure) {}

    private final StorageEngine storage;
    private final CoordinatorEnvironment environment;
    private final long incarnation;
    private final Messenger messenger;

    public DurabilityBarrier(StorageEngine storage, CoordinatorEnvironment environment) {
        this.storage = storage;
        this.environment = environment;
        incarnation = environment.random().nextLong() | 1;
        messenger = environment.messenger();
        messenger.register(Verb.SYNC, this::serve);
    }

    /// The nodes that [#syncCluster] covers.
    public ClusterReplicas cluster() {
        return environment.replicas();
    }

    /// Makes the replicas of a write fsync their commit logs. The stage fails if none has.
    public CompletionStage<Void> syncLogs(List<ReplicaNode> nodes) {
        return sync(nodes, Scope.COMMIT_LOG)
                .thenAccept(results -> {
                    if (results.values().stream().allMatch(each -> each.failure() != null)) {
                        throw new IllegalStateException(
                                "none of %s could fsync it".formatted(nodes));
                    }
                });
    }

    /// The same without the fsync.
    CompletionStage<Map<ReplicaNode, Result>> incarnations(List<ReplicaNode> nodes) {
        return sync(nodes, Scope.NOTHING);
    }

    /// Waits until the writes in flight are acknowledged or hinted, then makes this node and all live ones fsync.
    ///
    /// @return the failures
    CompletionStage<List<ReplicaSyncException>> syncClusterAfterWrites() {
        return environment.writeBarrier().earlierWrites().thenCompose(_ -> syncCluster());
    }

    /// Makes this node and all live ones fsync.
    ///
    /// @return the failures
    public CompletionStage<List<ReplicaSyncException>> syncCluster() {
        List<ReplicaNode> nodes = new ArrayList<>(environment.replicas().others());
        nodes.removeIf(node -> !node.isUp());
        ReplicaNode self = environment.replicas().node(environment.hostId());
        if (self != null) {
            nodes.add(self);
        }
        return sync(nodes, Scope.EVERYTHING)
                .thenApply(results ->
                        results.values().stream()
                                .map(Result::failure)
                                .filter(Objects::nonNull)
                                .toList());
    }

    /// Makes the nodes fsync. The stage never fails; it has a result for each node.
    CompletionStage<Map<ReplicaNode, Result>> sync(List<ReplicaNode> nodes, Scope scope) {
        CompletionStage<Map<ReplicaNode, Result>> all =
                CompletableFuture.completedStage(new LinkedHashMap<>());
        for (ReplicaNode node : nodes) {
            CompletableFuture<Result> one = new CompletableFuture<>();
            request(node, scope, one::complete);
            all =
                    all.thenCombine(
                            one,
                            (results, result) -> {
                                results.put(node, result);
                                return results;
                            });
        }
        return all;
    }

    private void request(ReplicaNode node, Scope scope, Consumer<Result> end) {
        if (node.isSelf()) {
            serve(
                    scope,
                    error ->
                            end.accept(
                                    error == null
                                            ? new Result(incarnation, null)
                                            : failed(node, Reason.REJECTED, error)));
        } else {
            messenger.request(
                    node.endpoint(),
                    Verb.SYNC,
                    ByteBuffer.allocate(1).put(0, scope.code()),
                    // Like a truncation, it may have to wait for a flush.
                    (scope == Scope.EVERYTHING
                                    ? environment.timeouts().current().truncate()
                                    : environment.timeouts().current().range())
                            .toNanos(),
                    new Response(node, end));
        }
    }

    private static Result failed(ReplicaNode node, Reason reason, String text) {
        return new Result(
                NO_INCARNATION,
                new ReplicaSyncException(reason, "%s did not fsync: %s".formatted(node, text)));
    }

    private record Response(ReplicaNode node, Consumer<Result> end) implements ResponseHandler {
        @Override
        public void onResponse(Endpoint from, Message response) {
            ByteBuffer payload = response.payload();
            end.accept(
                    payload.remaining() == Long.BYTES
                            ? new Result(payload.getLong(), null)
                            : failed(node, Reason.REJECTED, "its response is malformed"));
        }

        @Override
        public void onFailure(Endpoint from, RequestFailure failure) {
            boolean isRejected = ReplicaFailedException.of(failure) != null;
            end.accept(
                    failed(
                            node,
                            isRejected ? Reason.REJECTED : Reason.UNREACHABLE,
                            failure.text()));
        }
    }

    private void serve(Endpoint from, Message request) {
        ByteBuffer payload = request.payload();
        if (payload.remaining() != 1) {
            messenger.fail(
                    from,
                    request,
                    ReplicaServer.FAILED,
                    "A SYNC request has %s bytes, must have 1".formatted(payload.remaining()));
            return;
        }
        serve(
                Scope.of(payload.get()),
                error -> {
                    if (error == null) {
                        ByteBuffer response = ByteBuffer.allocate(Long.BYTES);
                        messenger.respond(from, request, response.putLong(0, incarnation));
                    } else {
                        messenger.fail(from, request, ReplicaServer.FAILED, error);
                    }
                });
    }

    /// @param end receives the error, or null
    private void serve(Scope scope, Consumer<@Nullable String> end) {
        if (scope == Scope.NOTHING) {
            end.accept(null);
            return;
        }
        if (scope == Scope.COMMIT_LOG) {
            Callbacks.whenComplete(
                    CompletableFuture.completedStage(null)
                            .thenComposeAsync(_ -> storage.syncLog(), environment.queued()),
                    (_, failure) -> end.accept(failure == null ? null : text(failure)));
            return;
        }
        Callbacks.whenComplete(
                CompletableFuture.completedStage(null)
                        .thenComposeAsync(_ -> storage.sync(), environment.queued()) // takes locks
                        .thenCompose(_ ->
                                environment.missed().force(environment.nanoTime().getAsLong())),
                (areHintsSynced, failure) -> {
                    if (failure != null) {
                        end.accept(text(failure));
                    } else {
                        end.accept(areHintsSynced ? null : "hints cannot be written");
                    }
                });
    }

    private static String text(Throwable failure) {
        Throwable cause = Callbacks.cause(failure);
        return String.valueOf(cause);
    }
}
