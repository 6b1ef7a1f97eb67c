package io.helenus.engine.replication.transaction;

import io.helenus.engine.replication.paxos.PaxosKey;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Lets the transactions of one coordinator use each partition in the order of their arrival, so that only different
/// coordinators contend in Paxos. A transaction joins all its queues at once, which excludes deadlock. Any thread.
final class LocalQueue {
    private final Map<PaxosKey, Deque<Ticket>> queues = new HashMap<>(); // guarded by this

    /// A transaction's position in the queues of its partitions.
    final class Ticket {
        private final List<PaxosKey> keys;
        private final Runnable wake;
        private volatile int blocked; // queues in which it is not first; written under the lock

        private Ticket(List<PaxosKey> keys, Runnable wake) {
            this.keys = keys;
            this.wake = wake;
        }

        boolean isFirst() {
            return blocked == 0;
        }

        /// Once, whether it is first or not.
        void leave() {
            synchronized (LocalQueue.this) {
                for (PaxosKey key : keys) {
                    queues.computeIfPresent(key, (_, queue) -> remove(queue) ? null : queue);
                }
            }
        }

        /// @return whether the queue is empty now
        @SuppressWarnings({"ReferenceEquality", "NonAtomicVolatileUpdate"}) // under the lock
        private boolean remove(Deque<Ticket> queue) {
            boolean wasFirst = queue.peekFirst() == this;
            queue.remove(this);
            Ticket next = queue.peekFirst();
            if (wasFirst && next != null && --next.blocked == 0) {
                next.wake.run();
            }
            return next == null;
        }
    }

    /// @param keys distinct
    /// @param wake called when the ticket becomes the first in all queues; must return at once
    synchronized Ticket join(List<PaxosKey> keys, Runnable wake) {
        Ticket ticket = new Ticket(keys, wake);
        int blocked = 0;
        for (PaxosKey key : keys) {
            Deque<Ticket> queue = queues.computeIfAbsent(key, _ -> new ArrayDeque<>(2));
            blocked += queue.isEmpty() ? 0 : 1;
            queue.add(ticket);
        }
        ticket.blocked = blocked;
        return ticket;
    }
}
