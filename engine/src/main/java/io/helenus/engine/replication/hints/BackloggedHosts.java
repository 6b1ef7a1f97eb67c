package io.helenus.engine.replication.hints;

import io.helenus.engine.cluster.placement.Staleness;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;

/// The hosts for which this node has a backlog of hints, as the package defines it. Any thread.
public final class BackloggedHosts {
    private final Map<UUID, Staleness> hosts = new ConcurrentSkipListMap<>();
    private volatile Runnable listener = () -> {};

    BackloggedHosts() {}

    /// In the order of host ids.
    public Map<UUID, Staleness> snapshot() {
        return new TreeMap<>(hosts);
    }

    /// The listener must not block.
    public void onChange(Runnable changed) {
        listener = changed;
    }

    void set(UUID host, Staleness now) {
        if (now == Staleness.NONE ? hosts.remove(host) != null : hosts.put(host, now) != now) {
            listener.run();
        }
    }
}
