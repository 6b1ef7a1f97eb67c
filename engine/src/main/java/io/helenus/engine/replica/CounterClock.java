package io.helenus.engine.replica;

import io.helenus.engine.clock.ClockGuard;
import io.helenus.engine.clock.IssuedTimes;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// What a node's shards of counters are marked with. Clocks are strictly increasing for the whole node: a shard that
/// begins anew after a deletion is later than the deleted one, which may still be met. They are never less than the
/// time: so a node that has lost the end of its log, while others have seen what was in it, does not use one again.
/// A shard that a wrong clock has left in the future is continued by itself, without advancing the others. Any thread.
public final class CounterClock implements IssuedTimes {
    final long nodeHigh;
    final long nodeLow;
    private final LongSupplier wallMicros;
    private final AtomicLong latest = new AtomicLong();

    /// @param wallMicros microseconds since 1970
    public CounterClock(UUID hostId, LongSupplier wallMicros) {
        nodeHigh = hostId.getMostSignificantBits();
        nodeLow = hostId.getLeastSignificantBits();
        this.wallMicros = wallMicros;
    }

    /// @param before of the shard that is added to; 0 if there is none
    long next(long before) {
        long wall = wallMicros.getAsLong();
        if (before > Math.max(wall, latest.get()) + ClockGuard.FUTURE_MICROS) {
            return before + 1;
        }
        long now = Math.max(wall, before + 1);
        while (true) {
            long last = latest.get();
            long proposed = Math.max(now, last + 1);
            if (latest.compareAndSet(last, proposed)) {
                return proposed;
            }
        }
    }

    @Override
    public long latest() {
        return latest.get();
    }

    @Override
    public void rewindTo(long micros) {
        latest.set(micros);
    }

    /// Has all that come be later than this one.
    public void startAfter(long clock) {
        latest.accumulateAndGet(clock, Math::max);
    }
}
