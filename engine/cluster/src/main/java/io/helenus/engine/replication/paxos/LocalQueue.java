package io.helenus.engine.replication.paxos;

import io.helenus.engine.util.threads.StripedLock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lets the statements of one coordinator use each partition in the order of their arrival, so that only different
/// coordinators contend in Paxos. A statement joins all its queues at once, which excludes deadlock. Any thread.
///
/// The queues are locked in stripes, by token. A ticket's state changes only under all stripes of its keys.
///
/// @param <T> the type of statements
public final class LocalQueue<T> {
    /// How many tickets are considered for a group.
    private static final int CANDIDATES_MAX = 512;

    /// The result of [Ticket#start].
    public enum Start {
        /// The ticket holds its partitions until it leaves.
        STARTED,
        /// Another ticket has taken over its statement.
        ABSORBED,
        /// It was not first, and has left.
        LEFT
    }

    private final StripedLock lock = new StripedLock();
    private final List<Map<PaxosKey, Deque<Ticket>>> queuesByStripe =
            Stream.<Map<PaxosKey, Deque<Ticket>>>generate(HashMap::new)
                    .limit(StripedLock.STRIPES)
                    .toList();
    private final AtomicLong arrivals = new AtomicLong();

    /// A statement's position in the queues of its partitions.
    public final class Ticket {
        private final List<PaxosKey> keys;
        private final T statement;
        private final Runnable wake;
        private volatile long stripes; // of its keys; never shrinks
        private long arrival; // negative if it has overtaken the others
        private @Nullable Start state; // null while it waits
        private final AtomicInteger blocked =
                new AtomicInteger(); // queues in which it is not first

        private Ticket(Collection<PaxosKey> keys, T statement, Runnable wake) {
            this.keys = new ArrayList<>(keys);
            this.statement = statement;
            this.wake = wake;
            long mask = 0;
            for (PaxosKey key : keys) {
                mask |= 1L << stripeOf(key);
            }
            stripes = mask;
        }

        public boolean isFirst() {
            return blocked.get() == 0;
        }

        /// Ends the wait. A ticket that is first absorbs those that wait for no other, and then holds their partitions too.
        ///
        /// @param absorbs is offered their statements in the order of arrival, under the queue's lock
        public Start start(Predicate<T> absorbs) {
            Start start = startWithin(stripes, absorbs);
            return start != null
                    ? start
                    : Objects.requireNonNull(startWithin(StripedLock.ALL, absorbs));
        }

        /// @return null if that needs further stripes
        private @Nullable Start startWithin(long held, Predicate<T> absorbs) {
            lock.lock(held);
            try {
                if (state != null) {
                    return state;
                }
                if (!isFirst()) {
                    leaveQueues();
                    return Start.LEFT;
                }
                Collection<Ticket> others = connected(held);
                if (others == null) {
                    return null;
                }
                state = Start.STARTED;
                for (Ticket other : others) {
                    if (isNext(other) && absorbs.test(other.statement)) {
                        absorb(other);
                    }
                }
                return Start.STARTED;
            } finally {
                lock.unlock(held);
            }
        }

        /// The waiting tickets that share a partition with this one, or with one of those, and so on.
        ///
        /// @return null if one has a key outside the stripes
        private @Nullable Collection<Ticket> connected(long held) {
            SortedMap<Long, Ticket> found = new TreeMap<>();
            Set<PaxosKey> visited = new HashSet<>();
            Deque<PaxosKey> open = new ArrayDeque<>(keys);
            while (!open.isEmpty()) {
                PaxosKey key = open.remove();
                if (!visited.add(key)) {
                    continue;
                }
                for (Ticket other : queue(key)) {
                    if (found.size() == CANDIDATES_MAX) {
                        return found.values();
                    }
                    if ((other.stripes & ~held) != 0) {
                        return null;
                    }
                    if (!other.equals(this)
                            && other.state == null
                            && found.put(other.arrival, other) == null) {
                        open.addAll(other.keys);
                    }
                }
            }
            return found.values();
        }

        private boolean isNext(Ticket other) {
            for (PaxosKey key : other.keys) {
                Ticket first = queue(key).getFirst();
                if (!first.equals(this) && !first.equals(other)) {
                    return false;
                }
            }
            return true;
        }

        @SuppressWarnings("NonAtomicVolatileUpdate") // only the ticket's start writes it
        private void absorb(Ticket other) {
            other.state = Start.ABSORBED;
            stripes |= other.stripes;
            for (PaxosKey key : other.keys) {
                Deque<Ticket> queue = queue(key);
                boolean wasFirst = queue.getFirst().equals(other);
                queue.remove(other);
                if (wasFirst) {
                    queue.addFirst(this);
                    keys.add(key);
                }
            }
            other.keys.clear();
        }

        /// Does nothing if it has left or been absorbed. Not during [#start].
        public void leave() {
            long held = stripes;
            lock.lock(held);
            try {
                leaveQueues();
            } finally {
                lock.unlock(held);
            }
        }

        private void leaveQueues() {
            for (PaxosKey key : keys) {
                queuesOf(key).computeIfPresent(key, (_, queue) -> remove(queue) ? null : queue);
            }
            keys.clear();
        }

        private void enqueue() {
            arrival = arrivals.getAndIncrement();
            for (PaxosKey key : keys) {
                Deque<Ticket> queue = queuesOf(key).computeIfAbsent(key, _ -> new ArrayDeque<>(2));
                if (!queue.isEmpty()) {
                    blocked.incrementAndGet();
                }
                queue.add(this);
            }
        }

        private void overtake() {
            Deque<Ticket> queue = queue(keys.getFirst());
            Ticket first = queue.removeFirst();
            queue.addFirst(queue.removeLast());
            queue.addFirst(first);
            arrival += Long.MIN_VALUE;
        }

        /// @return whether the queue is empty now
        private boolean remove(Deque<Ticket> queue) {
            boolean wasFirst = queue.getFirst().equals(this);
            queue.remove(this);
            Ticket next = queue.peekFirst();
            if (wasFirst && next != null && next.blocked.decrementAndGet() == 0) {
                next.wake.run();
            }
            return next == null;
        }
    }

    private static int stripeOf(PaxosKey key) {
        // High bits, because a stripe's map uses the low ones.
        return (int) (key.token() >>> 48) & (StripedLock.STRIPES - 1);
    }

    private Map<PaxosKey, Deque<Ticket>> queuesOf(PaxosKey key) {
        return queuesByStripe.get(stripeOf(key));
    }

    private Deque<Ticket> queue(PaxosKey key) {
        return Objects.requireNonNull(queuesOf(key).get(key));
    }

    private <R> R locked(long stripes, Supplier<R> action) {
        lock.lock(stripes);
        try {
            return action.get();
        } finally {
            lock.unlock(stripes);
        }
    }

    /// @param keys distinct
    /// @param wake called when the ticket becomes the first in all queues; must return at once
    public Ticket join(Collection<PaxosKey> keys, T statement, Runnable wake) {
        return join(new Ticket(keys, statement, wake), false);
    }

    /// As [#join], but directly behind the first ticket if it has one key. With several that could deadlock.
    public Ticket joinAhead(Collection<PaxosKey> keys, T statement, Runnable wake) {
        return join(new Ticket(keys, statement, wake), keys.size() == 1);
    }

    private Ticket join(Ticket ticket, boolean overtakes) {
        return locked(
                ticket.stripes,
                () -> {
                    ticket.enqueue();
                    if (overtakes && !ticket.isFirst()) {
                        ticket.overtake();
                    }
                    return ticket;
                });
    }

    /// A ticket that has started; null if the partition is in use.
    public @Nullable Ticket tryStart(PaxosKey key, T statement) {
        Ticket ticket = new Ticket(List.of(key), statement, () -> {});
        ticket.state = Start.STARTED;
        boolean isStarted =
                locked(
                        ticket.stripes,
                        () -> {
                            boolean isFree = !queuesOf(key).containsKey(key);
                            if (isFree) {
                                ticket.enqueue();
                            }
                            return isFree;
                        });
        return isStarted ? ticket : null;
    }

    /// Whether a ticket that waits or has started is for such a statement. Visits all.
    public boolean anyMatch(Predicate<T> test) {
        return locked(
                StripedLock.ALL,
                () ->
                        queuesByStripe.stream()
                                .flatMap(queues -> queues.values().stream())
                                .flatMap(Collection::stream)
                                .anyMatch(ticket -> test.test(ticket.statement)));
    }

    public boolean isInUse(PaxosKey key) {
        return locked(1L << stripeOf(key), () -> queuesOf(key).containsKey(key));
    }
}
