package io.helenus.engine.replication.paxos;

import io.helenus.engine.util.clock.WallClock;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/// Generates the ballots of one node: unique, and no earlier than its clock. Any thread; lock-free.
///
/// Ballots near the present increase across all partitions, which saves a rejected round when clocks differ a little. A
/// ballot in the future is followed only within its own partition, because ballots become write timestamps.
public final class Ballots {
    /// A ballot further ahead of the clock than this is in the future.
    public static final long LEAD_MICROS_MAX = 1_000_000;

    private final WallClock wallMicros;
    private final long run;
    private final AtomicLong owners; // the latest one used
    private final AtomicReference<Ballot> last; // of the increasing sequence

    /// @param random a number that no other node uses, and that this one did not use before a restart
    public Ballots(WallClock wallMicros, long random) {
        this.wallMicros = wallMicros;
        run = random;
        owners = new AtomicLong(random >>> 2);
        last = new AtomicReference<>(new Ballot(0, withVariant(owners.get())));
    }

    /// The number that tells this run of the node from all others.
    public long run() {
        return run;
    }

    private static long withVariant(long number) {
        return number & -1L >>> 2 | Long.MIN_VALUE;
    }

    /// Outside the increasing sequence a time may repeat, so such a ballot gets a new owner.
    Ballot after(Ballot seen) {
        while (true) {
            // Read before the clock, which otherwise could seem to be set back.
            Ballot before = Objects.requireNonNull(last.get());
            long now = wallMicros.getAsLong();
            long least = (Math.max(now, seen.micros() + 1) + 1) & -2; // even; see Ballot.successor
            if (least - now > LEAD_MICROS_MAX) {
                return new Ballot(least, withVariant(owners.incrementAndGet()));
            }
            boolean isSetBack = before.micros() - now > 2 * LEAD_MICROS_MAX;
            Ballot next =
                    isSetBack
                            ? new Ballot(least, withVariant(owners.incrementAndGet()))
                            : new Ballot(Math.max(before.micros() + 2, least), before.owner());
            if (last.compareAndSet(before, next)) {
                return next;
            }
        }
    }
}
