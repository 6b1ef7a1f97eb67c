package io.helenus.engine.maintenance.repair;

import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.maintenance.repair.merkle.RepairEnvironment;
import io.helenus.engine.replication.followup.FollowUps;
import io.helenus.engine.storage.metadatalog.Obligation;
import io.helenus.engine.storage.metadatalog.Obligation.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;

/// Asks each node for which this one has dropped hints to repair itself, as soon as it is up. Any thread; nothing blocks.
///
/// A `REPAIR_REQUEST` has i64 milliseconds since the first missed write, and a byte that is 1 for a precaution.
final class MissedWrites {
    /// The time that gossip gets to spread a host's own report, before this node withdraws its.
    private static final long HANDOVER_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final RepairEnvironment environment;
    private final FollowUps work;
    private final AutoRepair repair;
    private final Set<UUID> unrequested = new ConcurrentSkipListSet<>();
    private final Map<UUID, Long> sinceMillis =
            new ConcurrentSkipListMap<>(); // valid while a request is owed
    private final Map<UUID, Long> requestedNanos = new ConcurrentSkipListMap<>();
    private final Messenger messenger;

    MissedWrites(RepairEnvironment environment, FollowUps work, AutoRepair repair) {
        this.environment = environment;
        this.work = work;
        this.repair = repair;
        work.register(Kind.REPAIR_REQUEST, this::isReady, owed -> request(owed.subject()));
        messenger = environment.messenger();
        messenger.register(
                Verb.REPAIR_REQUEST,
                (from, request) -> {
                    ByteBuffer in = request.payload();
                    long since = environment.nowMillis() - in.getLong();
                    repair.missedWritesSince(since, in.get() == 0);
                    // Without a response, the sender keeps its obligation.
                    var _ =
                            work.sync()
                                    .thenRun(() ->
                                            messenger.respond(
                                                    from, request, ByteBuffer.allocate(0)));
                });
    }

    /// Called for every dropped hint, so it is cheap for a known host.
    ///
    /// @param onFirst runs if the host was not known to have missed writes
    void add(UUID host, Runnable onFirst) {
        if (!unrequested.contains(host) && unrequested.add(host)) {
            Obligation request = Kind.REPAIR_REQUEST.of(host);
            if (!work.owes(request)) {
                sinceMillis.put(host, environment.nowMillis());
            }
            work.add(request);
            onFirst.run();
        }
    }

    /// When the first hint was dropped that the host has not been told of; [Long#MAX_VALUE] if there is none. After a restart
    /// it counts from the first call.
    long sinceMillis(UUID host) {
        return work.owes(Kind.REPAIR_REQUEST.of(host))
                ? sinceMillis.computeIfAbsent(host, _ -> environment.nowMillis())
                : Long.MAX_VALUE;
    }

    /// The hosts that have missed writes, and whose own gossip may not say so yet.
    List<UUID> unreported() {
        long now = environment.nanoTime().getAsLong();
        requestedNanos.values().removeIf(nanos -> now - nanos > HANDOVER_NANOS);
        return environment.replicas().all().stream()
                .map(node -> node.member().hostId())
                .filter(host ->
                        work.owes(Kind.REPAIR_REQUEST.of(host)) || requestedNanos.containsKey(host))
                .toList();
    }

    private boolean isReady(UUID host) {
        ReplicaNode node = environment.replicas().node(host);
        return node == null || node.isSelf() || node.isUp();
    }

    private CompletionStage<Void> request(UUID host) {
        unrequested.remove(host);
        long since = Math.min(sinceMillis(host), environment.nowMillis());
        // The cluster owes a request to every node after the loss of one, whose hints are unknown.
        boolean isCertain = work.owes(Kind.REPAIR_REQUEST.of(host));
        ReplicaNode node = environment.replicas().node(host);
        if (node == null) {
            return CompletableFuture.completedStage(null);
        } else if (node.isSelf()) {
            repair.missedWritesSince(since, isCertain);
            return work.sync();
        }
        CompletableFuture<Void> result = new CompletableFuture<>();
        messenger.request(
                node.endpoint(),
                Verb.REPAIR_REQUEST,
                ByteBuffer.allocate(Long.BYTES + 1)
                        .putLong(environment.nowMillis() - since)
                        .put((byte) (isCertain ? 0 : 1))
                        .flip(),
                environment.timeouts().current().write().toNanos(),
                ResponseHandler.of(
                        _ -> {
                            if (isCertain) {
                                requestedNanos.put(host, environment.nanoTime().getAsLong());
                            }
                            result.complete(null);
                        },
                        failure -> result.completeExceptionally(new IOException(failure.text()))));
        return result;
    }
}
