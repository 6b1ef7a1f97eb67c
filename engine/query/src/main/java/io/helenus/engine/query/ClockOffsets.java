package io.helenus.engine.query;

import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.gossip.LocalState;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.exchange.StateKey;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The offsets by which the nodes correct clients' clocks. Each connection measures its own, a little differently, and a client's
/// pipelined writes keep their order only if all its connections use the same. So a [DriverClock] takes the lowest offset in use that is
/// close to its own. Times are microseconds. Any thread.
///
/// The gossip state `CLOCK_OFFSETS` has this node's offsets in milliseconds, separated by commas. It is absent until there is one.
public final class ClockOffsets implements LocalState, GossipListener {
    /// An offset is published for this long after a connection has reported it.
    static final long KEPT_MICROS = TimeUnit.MINUTES.toMicros(2);

    /// As many as fit into a gossip state.
    private static final int OWN_MAX = 60;

    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,15}");

    private final Map<Long, Long> own =
            new TreeMap<>(); // when each was reported; guarded by this, as the next
    private final Map<Endpoint, List<Long>> ofPeers = new TreeMap<>();
    private volatile NavigableSet<Long> all = new TreeSet<>(); // replaced, never changed
    private volatile Runnable onChange = () -> {};

    /// @param listener runs when this node uses a new offset; must not block
    public void onChange(Runnable listener) {
        onChange = listener;
    }

    /// The lowest offset in use within some bounds, or else the upper bound.
    long lowestBetween(long least, long most) {
        Long found = all.ceiling(least);
        return found == null ? most : Math.min(found, most);
    }

    /// Notes that a connection uses an offset of whole milliseconds.
    void report(long offset, long now) {
        boolean isNew;
        synchronized (this) {
            boolean hasExpired =
                    own.values().removeIf(reported -> Math.abs(now - reported) > KEPT_MICROS);
            isNew =
                    (own.size() < OWN_MAX || own.containsKey(offset))
                            && own.put(offset, now) == null;
            if (isNew || hasExpired) {
                collect();
            }
        }
        if (isNew) {
            onChange.run();
        }
    }

    private void collect() {
        NavigableSet<Long> offsets = new TreeSet<>(own.keySet());
        ofPeers.values().forEach(offsets::addAll);
        all = offsets;
    }

    @Override
    public synchronized void tell(BiConsumer<StateKey, String> out) {
        if (!own.isEmpty()) {
            out.accept(
                    StateKey.CLOCK_OFFSETS,
                    own.keySet().stream()
                            .map(offset -> Long.toString(TimeUnit.MICROSECONDS.toMillis(offset)))
                            .collect(Collectors.joining(",")));
        }
    }

    @Override
    public void changed(Endpoint endpoint, int key, String value) {
        if (key == StateKey.CLOCK_OFFSETS.number()) {
            List<Long> offsets =
                    NUMBER.matcher(value)
                            .results()
                            .map(each ->
                                    TimeUnit.MILLISECONDS.toMicros(Long.parseLong(each.group())))
                            .toList();
            synchronized (this) {
                ofPeers.put(endpoint, offsets);
                collect();
            }
        }
    }
}
