package io.helenus.engine.cluster.clock;

import io.helenus.engine.util.clock.WallClock;
import java.util.concurrent.atomic.AtomicLong;

/// Generates timestamps for writes that have no client timestamp: microseconds since 1970, strictly increasing. Any
/// thread.
public final class WriteClock implements IssuedTimes {
    private final WallClock wallMicros;
    private final AtomicLong newest = new AtomicLong();

    public WriteClock(WallClock wallMicros) {
        this.wallMicros = wallMicros;
    }

    @Override
    public long latest() {
        return newest.get();
    }

    @Override
    public void rewindTo(long micros) {
        newest.set(micros);
    }

    /// Has all that come be later than this one.
    public void startAfter(long micros) {
        newest.accumulateAndGet(micros, Math::max);
    }

    /// Microseconds, later than all before.
    public long next() {
        while (true) {
            long last = newest.get();
            long proposed = Math.max(wallMicros.getAsLong(), last + 1);
            if (newest.compareAndSet(last, proposed)) {
                return proposed;
            }
        }
    }
}
