package io.helenus.engine.cluster.barrier;

import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.gossip.LocalState;
import io.helenus.engine.cluster.placement.NodeTimeouts;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.exchange.GossipEffect.DownReason;
import io.helenus.gossip.exchange.StateKey;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Gossips how long this node's writes can take, and knows that of its peers. Those that gossip nothing, as nodes of release
/// 2.0, are assumed to have this node's timeouts. Any thread.
///
/// The gossip state `WRITE_TIMEOUTS` has two numbers of milliseconds, separated by a comma: the write timeout, and
/// [RequestTimeouts#longestWrite].
public final class PeerTimeouts implements GossipListener, LocalState {
    private static final Pattern STATE = Pattern.compile("(\\d{1,12}),(\\d{1,12})");

    private record Gossiped(long roundNanos, long writeNanos) {}

    private static final Gossiped UNKNOWN = new Gossiped(0, 0);

    private final NodeTimeouts own;
    private final MonotonicClock nanoTime;
    private final long startNanos;
    private final Map<Endpoint, Gossiped> gossiped = new ConcurrentHashMap<>(); // never iterated
    private final Map<Endpoint, Long> downSinceNanos = new ConcurrentHashMap<>(); // likewise

    PeerTimeouts(NodeTimeouts own, MonotonicClock nanoTime) {
        this.own = own;
        this.nanoTime = nanoTime;
        startNanos = nanoTime.getAsLong();
    }

    /// How long a node waits for the acknowledgements of one write, at most.
    public long roundNanos(Endpoint node) {
        return Math.max(
                own.longest().write().toNanos(), gossiped.getOrDefault(node, UNKNOWN).roundNanos());
    }

    /// How long a write of any kind can take on a node.
    long writeNanos(Endpoint node) {
        return Math.max(
                own.longest().longestWrite().toNanos(),
                gossiped.getOrDefault(node, UNKNOWN).writeNanos());
    }

    /// For how long a node that is down has been so, as far as this process knows.
    long downNanos(Endpoint node) {
        return nanoTime.getAsLong() - downSinceNanos.getOrDefault(node, startNanos);
    }

    @Override
    public void tell(BiConsumer<StateKey, String> out) {
        RequestTimeouts longest = own.longest();
        out.accept(
                StateKey.WRITE_TIMEOUTS,
                longest.write().toMillis() + "," + longest.longestWrite().toMillis());
    }

    @Override
    public void changed(Endpoint endpoint, int key, String value) {
        Matcher numbers = key == StateKey.WRITE_TIMEOUTS.number() ? STATE.matcher(value) : null;
        if (numbers != null && numbers.matches()) {
            gossiped.put(endpoint, new Gossiped(nanos(numbers.group(1)), nanos(numbers.group(2))));
        }
    }

    private static long nanos(String millis) {
        return TimeUnit.MILLISECONDS.toNanos(Long.parseLong(millis));
    }

    @Override
    public void down(Endpoint endpoint, DownReason reason, double phi) {
        downSinceNanos.put(endpoint, nanoTime.getAsLong());
    }
}
