package io.helenus.engine.cluster;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/// The part of the cluster state that governs unattended operations. Empty below [FeatureLevel#SIX]. Immutable.
///
/// @param isPaused whether balancing, replacement and the dropping of dead joiners wait for an operator
/// @param stopPermits the nodes that may stop. They count as down until they have restarted and caught up
public record Automation(boolean isPaused, SortedSet<UUID> stopPermits) {
    static final Automation NONE = new Automation(false, new TreeSet<>());

    public Automation {
        stopPermits = Collections.unmodifiableSortedSet(new TreeSet<>(stopPermits));
    }

    Automation withPermit(UUID hostId, boolean isHeld) {
        SortedSet<UUID> next = new TreeSet<>(stopPermits);
        boolean _ = isHeld ? next.add(hostId) : next.remove(hostId);
        return new Automation(isPaused, next);
    }
}
