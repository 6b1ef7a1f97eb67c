package io.helenus.engine.cluster.barrier;

import io.helenus.engine.util.threads.CacheLinePadding;
import io.helenus.engine.util.threads.ThreadStripes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/// Counts the writes in flight on this node by *generation*, so that a barrier can wait for the earlier ones while new ones
/// keep arriving. Each event loop counts in a cache line of its own, and nothing is allocated for a write. Any thread.
public final class WritesInFlight {
    /// The count of one generation on one [stripe][ThreadStripes], which all its writes share.
    public static final class Ticket extends CacheLinePadding {
        private static final VarHandle WRITES = writesHandle();

        private volatile int writes;

        private Ticket() {}

        private static VarHandle writesHandle() {
            try {
                return MethodHandles.lookup().findVarHandle(Ticket.class, "writes", int.class);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError(e.getMessage(), e);
            }
        }

        private void add(int change) {
            int _ = (int) WRITES.getAndAdd(this, change);
        }

        /// Ends the write. To be called once for each [WritesInFlight#begin], on any thread.
        public void end() {
            add(-1);
        }
    }

    private static final class Generation {
        final long number;
        final Ticket[] stripes;
        final long expiryNanos;

        Generation(long number, Ticket[] stripes, long expiryNanos) {
            this.number = number;
            this.stripes = stripes;
            this.expiryNanos = expiryNanos;
        }

        boolean hasEnded(long nowNanos) {
            return nowNanos - expiryNanos >= 0
                    || Arrays.stream(stripes).allMatch(stripe -> stripe.writes <= 0);
        }
    }

    private volatile Ticket[] current = newStripes(); // written under this
    private final Deque<Generation> closed = new ArrayDeque<>(); // guarded by this, as the next
    private long closedCount;

    private static Ticket[] newStripes() {
        Ticket[] stripes = new Ticket[ThreadStripes.COUNT];
        Arrays.setAll(stripes, _ -> new Ticket());
        return stripes;
    }

    /// Counts a write until its ticket is ended. To be called before the write chooses its replicas.
    @SuppressWarnings("ReferenceEquality") // each generation has its own array
    public Ticket begin() {
        Ticket[] stripes = current;
        Ticket ticket = stripes[ThreadStripes.current()];
        ticket.add(1);
        // A barrier that has closed the generation meanwhile may have missed this write. The write
        // then sees all that preceded the barrier, and only has to be counted for later ones.
        if (stripes != current) {
            ticket.end();
            return begin();
        }
        return ticket;
    }

    /// Closes the current generation.
    ///
    /// @param expiryNanos when its writes have timed out, so that they count as ended even if a disk hangs
    /// @return its number, for [#hasEnded]
    synchronized long closeGeneration(long expiryNanos) {
        closed.add(new Generation(++closedCount, current, expiryNanos));
        current = newStripes();
        return closedCount;
    }

    /// Whether all writes of a closed generation and of the earlier ones have ended.
    synchronized boolean hasEnded(long generation, long nowNanos) {
        while (!closed.isEmpty() && closed.getFirst().hasEnded(nowNanos)) {
            closed.removeFirst();
        }
        return closed.isEmpty() || closed.getFirst().number > generation;
    }
}
