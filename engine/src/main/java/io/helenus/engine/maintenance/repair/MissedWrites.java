package io.helenus.engine.maintenance.repair;

import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.maintenance.repair.merkle.RepairEnvironment;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.background.Next;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;

/// Remembers the nodes for which this one has dropped hints, and asks each to repair itself as soon as it is up. Any
/// thread; nothing blocks.
final class MissedWrites {
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RepairEnvironment environment;
    private final Runnable repairThisNode;
    private final Set<UUID> hosts = new ConcurrentSkipListSet<>();
    private final BackgroundTask task;
    private final Messenger messenger;

    MissedWrites(RepairEnvironment environment, Runnable repairThisNode) {
        this.environment = environment;
        this.repairThisNode = repairThisNode;
        BackgroundTasks tasks = environment.tasks();
        task =
                tasks.define(
                                "repair_requests",
                                "Requesting repair of nodes whose hints were dropped")
                        .build(this::check);
        messenger = environment.messenger();
        messenger.register(
                Verb.REPAIR_REQUEST,
                (from, request) -> {
                    repairThisNode.run();
                    messenger.respond(from, request, ByteBuffer.allocate(0));
                });
    }

    /// Called for every dropped hint, so it is cheap for a known host.
    void add(UUID host) {
        if (!hosts.contains(host) && hosts.add(host)) {
            task.schedule(CHECK_NANOS);
        }
    }

    private Next check() {
        for (UUID host : List.copyOf(hosts)) {
            ReplicaNode node = environment.replicas().node(host);
            if (node == null) {
                hosts.remove(host);
            } else if (node.isSelf()) {
                hosts.remove(host);
                repairThisNode.run();
            } else if (node.isUp() && messenger.versionOf(node.endpoint()) >= MessagingVersion.V4) {
                hosts.remove(host);
                messenger.request(
                        node.endpoint(),
                        Verb.REPAIR_REQUEST,
                        MessagingVersion.V4,
                        ByteBuffer.allocate(0),
                        environment.timeouts().write().toNanos(),
                        ResponseHandler.of(_ -> {}, _ -> add(host)));
            }
        }
        return hosts.isEmpty() ? Next.IDLE : Next.after(CHECK_NANOS);
    }
}
