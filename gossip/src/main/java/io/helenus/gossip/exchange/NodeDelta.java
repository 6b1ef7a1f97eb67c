package io.helenus.gossip.exchange;

import io.helenus.gossip.Endpoint;
import java.util.List;

/// The updates to a node's state since some version.
///
/// @param fromVersion the delta holds all updates after this version, up to [#version]
/// @param heartbeat version of the latest heartbeat; 0 if the rest did not fit into the message
/// @param entries in ascending order of version
public record NodeDelta(
        Endpoint endpoint,
        long generation,
        long fromVersion,
        long heartbeat,
        List<StateEntry> entries) {
    public NodeDelta {
        entries = List.copyOf(entries);
    }

    /// What is known with this delta.
    public long version() {
        long last = entries.isEmpty() ? fromVersion : entries.getLast().version();
        return Math.max(last, heartbeat);
    }
}
