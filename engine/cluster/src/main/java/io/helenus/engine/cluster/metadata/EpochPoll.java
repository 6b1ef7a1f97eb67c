package io.helenus.engine.cluster.metadata;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.messaging.Verb;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks other nodes once to confirm that they have applied an epoch, and collects those that do not confirm in time. A
/// node responds when it has applied the epoch. Any thread.
///
/// | message  | bytes | content                                     |
/// |----------|------:|---------------------------------------------|
/// | request  |     8 | the required epoch                          |
/// | response |     8 | the epoch that the node has applied by then |
public final class EpochPoll {
    private static final Logger LOG = LoggerFactory.getLogger(EpochPoll.class);

    /// The transport tries to connect to a node that is down once a second.
    private static final long RECONNECT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private EpochPoll() {}

    /// Completes with the nodes that have not confirmed the epoch in time; never fails.
    static CompletionStage<List<ClusterNode>> unconfirmed(
            Messenger messenger, List<ClusterNode> nodes, long epoch, long timeoutNanos) {
        Set<UUID> confirmed = ConcurrentHashMap.newKeySet(); // never iterated
        List<CompletableFuture<?>> ends = new ArrayList<>();
        for (ClusterNode node : nodes) {
            CompletableFuture<ByteBuffer> response = new CompletableFuture<>();
            ends.add(response.thenRun(() -> confirmed.add(node.hostId())));
            messenger.request(
                    node.endpoint(),
                    Verb.METADATA_EPOCH,
                    encode(epoch),
                    timeoutNanos,
                    ResponseHandler.completing(
                            response,
                            failure -> {
                                LOG.debug(
                                        "{} did not report its epoch: {}",
                                        node.endpoint(),
                                        failure);
                                return new IOException(failure.text());
                            }));
        }
        return CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new))
                .handle((_, _) ->
                        nodes.stream().filter(node -> !confirmed.contains(node.hostId())).toList());
    }

    /// Completes with the nodes that neither confirm the epoch nor refuse the connection; never fails.
    static CompletionStage<List<ClusterNode>> maybeCutOff(
            Messenger messenger, List<ClusterNode> nodes, long epoch) {
        List<Long> before =
                nodes.stream().map(node -> messenger.refusalsOf(node.endpoint())).toList();
        return unconfirmed(messenger, nodes, epoch, RECONNECT_NANOS)
                .thenApply(silent ->
                        silent.stream()
                                .filter(node ->
                                        messenger.refusalsOf(node.endpoint())
                                                == before.get(nodes.indexOf(node)))
                                .toList());
    }

    /// What is asked for, or answered.
    public static ByteBuffer encode(long epoch) {
        return ByteBuffer.allocate(Long.BYTES).putLong(epoch).flip();
    }

    /// The epoch in a request; null if it is none.
    public static @Nullable Long decode(ByteBuffer request) {
        return request.remaining() == Long.BYTES ? request.getLong() : null;
    }
}
