package io.helenus.gossip.exchange;

import io.helenus.gossip.Endpoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/// The time and the effects of the current call of a [Gossiper], which reuses one instance.
final class GossipCall {
    private static final long PERIOD_NANOS = 60_000_000_000L;
    private static final int REMEMBERED_MAX = 1024;

    private record About(Endpoint endpoint, GossipEffect.Warning warning) {}

    private final TreeMap<About, Long> warnedNanos =
            new TreeMap<>(Comparator.comparing(About::endpoint).thenComparing(About::warning));

    final List<GossipEffect> effects = new ArrayList<>();
    long nowNanos;
    long wallMicros;

    void begin(long nanos, long micros) {
        nowNanos = nanos;
        wallMicros = micros;
        effects.clear();
    }

    List<GossipEffect> end() {
        return effects.isEmpty() ? List.of() : List.copyOf(effects);
    }

    void send(Endpoint to, GossipMessage message) {
        effects.add(new GossipEffect.Send(to, message));
    }

    /// Limited to one per minute for each node and kind of warning.
    void warn(Endpoint endpoint, GossipEffect.Warning warning, String text) {
        About about = new About(endpoint, warning);
        Long last = warnedNanos.get(about);
        if (last != null && nowNanos - last < PERIOD_NANOS) {
            return;
        }
        if (last == null && warnedNanos.size() >= REMEMBERED_MAX) {
            warnedNanos.values().removeIf(each -> nowNanos - each >= PERIOD_NANOS);
            if (warnedNanos.size() >= REMEMBERED_MAX) {
                return; // a flood: those that were let through say enough
            }
        }
        warnedNanos.put(about, nowNanos);
        effects.add(new GossipEffect.Warned(endpoint, warning, text));
    }
}
