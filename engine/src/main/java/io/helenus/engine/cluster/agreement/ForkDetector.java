package io.helenus.engine.cluster.agreement;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.gossip.Endpoint;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Decides whether this node may go on after it has met a node whose log has another hash at the same epoch.
/// It may only if a majority of all nodes confirms its own log in time, so at most one branch of a fork
/// keeps serving. Part of [Agreement], on its thread.
final class ForkDetector {
    private final UUID hostId;
    private final AgreementSettings settings;
    private final SortedMap<UUID, Endpoint> diverged = new TreeMap<>();
    private final Set<UUID> confirmed = new TreeSet<>();
    private long forkEpoch; // at which the hash of every diverged node differs from ours
    private boolean undecided;
    private long deadlineNanos;
    private long probeAtNanos;

    ForkDetector(UUID hostId, AgreementSettings settings) {
        this.hostId = hostId;
        this.settings = settings;
    }

    /// @return whether this node was not known to have diverged
    boolean onMismatch(UUID node, Endpoint address, long epoch, long nowNanos) {
        if (diverged.put(node, address) != null) {
            return false;
        }
        forkEpoch = Math.max(forkEpoch, epoch);
        confirmed.clear();
        undecided = true;
        deadlineNanos = nowNanos + settings.proposalTimeoutNanos();
        probeAtNanos = nowNanos;
        return true;
    }

    /// A match before the fork confirms nothing: both branches share that part of the log.
    void onMatch(UUID node, long epoch) {
        if (!diverged.isEmpty() && epoch >= forkEpoch) {
            diverged.remove(node);
            confirmed.add(node);
        }
    }

    boolean hasDiverged(UUID node) {
        return diverged.containsKey(node);
    }

    long wakeAfterNanos(long atNanos) {
        return undecided ? Math.max(0, probeAtNanos - atNanos) : Long.MAX_VALUE;
    }

    /// Whether it is time to ask all nodes for their hashes.
    boolean shouldProbe(long nowNanos) {
        if (!undecided || nowNanos - probeAtNanos < 0) {
            return false;
        }
        probeAtNanos = nowNanos + settings.retryNanos();
        return true;
    }

    static String declaredLost(UUID hostId) {
        return ("Node %s was declared lost by 'helenus node recovermetadata', or while two dead nodes were being"
                        + " replaced or removed, and cannot rejoin with its data. Start it with an empty directory"
                        + " and, if it is still in 'helenus node status', with replace_address")
                .formatted(hostId);
    }

    /// Why this node must stop; null if it may go on, or if that is not decided yet.
    @Nullable String reasonToStop(ClusterState state, long nowNanos) {
        Set<UUID> lost = state.operations().lost();
        if (lost.contains(hostId)) {
            return declaredLost(hostId);
        }
        if (!undecided) {
            return null;
        }
        diverged.keySet().removeAll(lost);
        // A node that was restored to an early state may not know the nodes that contradict it.
        Set<UUID> all = new TreeSet<>(state.nodes().keySet());
        all.addAll(diverged.keySet());
        all.removeAll(lost);
        long agreeing =
                all.stream()
                        .filter(node -> node.equals(hostId) || confirmed.contains(node))
                        .count();
        if (2 * agreeing > all.size()) {
            undecided = false;
            return null;
        }
        if (2 * diverged.size() < all.size() && nowNanos - deadlineNanos < 0) {
            return null;
        }
        return ("The metadata log has forked: at epoch %d it differs from that of %s, and only %d of %d nodes"
                        + " confirmed this node's log. A metadata member was probably restored from an old copy;"
                        + " see \"A forked metadata log\" in SNAPSHOTS.md")
                .formatted(forkEpoch, diverged.values(), agreeing, all.size());
    }
}
