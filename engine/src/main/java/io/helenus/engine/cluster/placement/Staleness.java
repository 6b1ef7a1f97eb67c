package io.helenus.engine.cluster.placement;

/// What the hints that wait for a replica say about its data. Reads prefer the earlier constants.
public enum Staleness {
    NONE,
    /// Writes to it have timed out or failed, or the node with the hints has restarted and does not know their cause.
    SOME_WRITES,
    /// It has missed all writes of a period, because it was down or rejected them.
    OUTAGE;

    public boolean isWorseThan(Staleness other) {
        return compareTo(other) > 0;
    }
}
