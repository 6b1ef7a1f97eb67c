package io.helenus.engine.server.monitoring;

import io.helenus.engine.cluster.clock.ClockGuard;
import io.helenus.engine.cluster.metadata.EpochFence;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.storage.StorageEngine;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides whether a node that has opened its data should get client requests. Any thread; does not block.
///
/// The state of other nodes is not considered: if it were, one failure would take the healthy nodes out of service too.
///
/// @param servesClients `start_native_transport`
/// @param stopReason why the node has stopped serving for good; null if it has not
public record Readiness(
        NodeControl node,
        boolean servesClients,
        StorageEngine storage,
        ClockGuard clock,
        EpochFence fence,
        Supplier<@Nullable String> stopReason) {

    /// Null if the node is ready. The texts name no files or addresses, as probes need no login.
    public @Nullable String unreadyReason() {
        if (stopReason.get() != null) {
            return "the node has stopped serving; see its log";
        }
        return switch (node.mode()) {
            case "JOINING" -> node.hasStarted() ? fault() : "the node is joining the cluster";
            case "DRAINING", "DRAINED" -> "the node is draining or has been drained";
            case "DECOMMISSIONED" -> "the node has been decommissioned";
            default -> fault();
        };
    }

    private @Nullable String fault() {
        if (servesClients && !node.isServingClients()) {
            return "the native transport is stopped";
        }
        if (storage.writeRefusal() != null) {
            return "the node rejects writes; see 'helenus node info'";
        }
        if (fence.isRaised()) {
            return "the node is behind in the cluster metadata; see its log";
        }
        try {
            clock.requireInSync();
            return null;
        } catch (CqlException _) {
            return "the node's clock differs from the cluster's";
        }
    }
}
