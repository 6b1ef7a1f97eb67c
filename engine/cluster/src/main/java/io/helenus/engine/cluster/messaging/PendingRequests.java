package io.helenus.engine.cluster.messaging;

import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.gossip.Endpoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The requests that await a response. Any thread; lock-free.
///
/// A fixed-size table holds an immutable list of requests in each slot. Adding prepends a new head, and removing
/// replaces the list with a copy without the request, each with one compare-and-set. The thread that removes a request
/// owns it, so the request completes once. Nearly all lists have at most one element.
///
/// All requests share one timer, set to the earliest deadline that the last scan of the table found. As long as nodes
/// respond, the table is scanned once per request timeout.
final class PendingRequests {
    /// How late a time-out may come.
    static final long TICK_NANOS = 10_000_000;

    private static final int SLOT_BITS = 12;
    private static final long MIX = 0x9E3779B97F4A7C15L; // neighbours get slots far from each other
    private static final long NEVER = Long.MAX_VALUE;

    /// One request.
    static final class Pending {
        final long id;
        private final long deadlineNanos;
        final Endpoint to;
        final Verb verb;
        final ResponseHandler handler;
        private @Nullable Pending next; // does not change after it can be seen by others

        Pending(long id, long deadlineNanos, Endpoint to, Verb verb, ResponseHandler handler) {
            this.id = id;
            this.deadlineNanos = deadlineNanos;
            this.to = to;
            this.verb = verb;
            this.handler = handler;
        }

        /// A copy of the list that begins here.
        private @Nullable Pending without(Pending removed) {
            if (this == removed) {
                return next;
            }
            Pending copy = new Pending(id, deadlineNanos, to, verb, handler);
            copy.next = next == null ? null : next.without(removed);
            return copy;
        }
    }

    private final MonotonicClock nanoTime;
    private final Timer timer;
    private final Consumer<Pending> timedOut;
    private final long originNanos; // ticks count from here
    private final AtomicReferenceArray<@Nullable Pending> slots =
            new AtomicReferenceArray<>(1 << SLOT_BITS);
    private final AtomicLong armedTick = new AtomicLong(NEVER);

    /// @param timedOut gets each request whose time is over, which is none any more; earlier deadlines
    ///     first
    PendingRequests(MonotonicClock nanoTime, Timer timer, Consumer<Pending> timedOut) {
        this.nanoTime = nanoTime;
        this.timer = timer;
        this.timedOut = timedOut;
        originNanos = nanoTime.getAsLong();
    }

    private static int slot(long id) {
        return (int) ((id * MIX) >>> (Long.SIZE - SLOT_BITS));
    }

    void add(Pending pending) {
        int slot = slot(pending.id);
        Pending head;
        do {
            head = slots.get(slot);
            pending.next = head;
        } while (!slots.compareAndSet(slot, head, pending));
        arm(Math.ceilDiv(pending.deadlineNanos - originNanos, TICK_NANOS));
    }

    /// The request, which is none any more; null if it was answered or given up before.
    @Nullable Pending remove(long id) {
        return remove(id, null);
    }

    /// Null if it is not there, or is for another node: an answer of one that was not asked.
    ///
    /// @param from null for any
    @Nullable Pending remove(long id, @Nullable Endpoint from) {
        int slot = slot(id);
        while (true) {
            Pending head = slots.get(slot);
            Pending found = head;
            while (found != null && found.id != id) {
                found = found.next;
            }
            if (head == null || found == null || from != null && !found.to.equals(from)) {
                return null;
            }
            if (slots.compareAndSet(slot, head, head.without(found))) {
                return found;
            }
        }
    }

    /// Has the table looked at in that tick, if no earlier one is chosen.
    private void arm(long tick) {
        for (long armed = armedTick.get(); tick < armed; armed = armedTick.get()) {
            if (armedTick.compareAndSet(armed, tick)) {
                long elapsed = nanoTime.getAsLong() - originNanos;
                timer.after(Math.max(tick * TICK_NANOS - elapsed, 0), () -> sweep(tick));
                return;
            }
        }
    }

    private void sweep(long tick) {
        if (!armedTick.compareAndSet(tick, NEVER)) {
            return; // an earlier one came in between, and arms anew
        }
        // A request that is added from here on arms its own tick if this look may miss it.
        long now = Math.floorDiv(nanoTime.getAsLong() - originNanos, TICK_NANOS) * TICK_NANOS;
        List<Pending> expired = new ArrayList<>();
        long earliest = NEVER;
        for (int slot = 0; slot < slots.length(); slot++) {
            for (Pending each = slots.get(slot); each != null; each = each.next) {
                long deadline = each.deadlineNanos - originNanos;
                if (deadline <= now) {
                    expired.add(each);
                } else {
                    earliest = Math.min(earliest, deadline);
                }
            }
        }
        if (earliest != NEVER) {
            arm(Math.ceilDiv(earliest, TICK_NANOS));
        }
        end(expired, timedOut);
    }

    /// Takes those that are still there out, in the order of their deadlines.
    private void end(List<Pending> ending, Consumer<Pending> consumer) {
        ending.sort(
                Comparator.<Pending>comparingLong(each -> each.deadlineNanos - originNanos)
                        .thenComparingLong(each -> each.id));
        for (Pending each : ending) {
            Pending removed = remove(each.id);
            if (removed != null) {
                consumer.accept(removed);
            }
        }
    }

    /// Takes all out.
    void drain(Consumer<Pending> consumer) {
        drainIf(_ -> true, consumer);
    }

    /// Removes the requests to the matching nodes.
    void drain(Predicate<Endpoint> to, Consumer<Pending> consumer) {
        drainIf(each -> to.test(each.to), consumer);
    }

    /// Removes and fails the requests whose handlers are cancelled.
    void failCancelled(ObjLongConsumer<Endpoint> each) {
        var failure = new RequestFailure(RequestFailure.Reason.CLOSED, 0, "it was cancelled");
        drainIf(
                request -> request.handler.isCancelled(),
                request -> {
                    each.accept(request.to, request.id);
                    ResponseDispatch.fail(request, failure);
                });
    }

    /// See [Messenger#watchPending].
    BooleanSupplier watch(Set<Verb> verbs) {
        List<Pending> watched = find(request -> verbs.contains(request.verb));
        return () -> {
            watched.removeIf(request -> !contains(request.id));
            return watched.isEmpty();
        };
    }

    private boolean contains(long id) {
        for (Pending each = slots.get(slot(id)); each != null; each = each.next) {
            if (each.id == id) {
                return true;
            }
        }
        return false;
    }

    private void drainIf(Predicate<Pending> matches, Consumer<Pending> consumer) {
        end(find(matches), consumer);
    }

    private List<Pending> find(Predicate<Pending> matches) {
        List<Pending> all = new ArrayList<>();
        for (int slot = 0; slot < slots.length(); slot++) {
            for (Pending each = slots.get(slot); each != null; each = each.next) {
                if (matches.test(each)) {
                    all.add(each);
                }
            }
        }
        return all;
    }

    /// Walks over all of them.
    int count() {
        int count = 0;
        for (int slot = 0; slot < slots.length(); slot++) {
            for (Pending each = slots.get(slot); each != null; each = each.next) {
                count++;
            }
        }
        return count;
    }
}
