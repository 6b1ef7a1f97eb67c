package io.helenus.engine.replication.changefeed.horizon;

import io.helenus.engine.cluster.messaging.LogLimiter;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The holds that this node has as a replica. It resolves those that their coordinators do not release. Any thread.
final class Holds {
    private static final Logger LOG = LoggerFactory.getLogger(Holds.class);
    private static final long SWEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int RESOLVING_MAX = 64;

    private record Subject(ChangeHold.Kind kind, ByteBuffer bytes) {}

    private static final class Held {
        final HoldEntry entry;
        long dueNanos; // guarded by the holds

        Held(HoldEntry entry, long dueNanos) {
            this.entry = entry;
            this.dueNanos = dueNanos;
        }
    }

    private final HorizonRows rows;
    private final CoordinatorEnvironment environment;
    private final HorizonStatistics statistics;
    private final LogLimiter logged;
    private final Map<ChangeHold.Kind, ChangeHold.Resolver> resolvers =
            new EnumMap<>(ChangeHold.Kind.class); // guarded by this, as the rest
    private final Map<UUID, Held> held = new LinkedHashMap<>();
    private final Set<Subject> resolving = new HashSet<>();
    private boolean isSweeping;
    private boolean hasBacklog;

    Holds(HorizonRows rows, CoordinatorEnvironment environment, HorizonStatistics statistics) {
        this.rows = rows;
        this.environment = environment;
        this.statistics = statistics;
        logged = new LogLimiter(environment.nanoTime());
    }

    synchronized void resolveWith(ChangeHold.Kind kind, ChangeHold.Resolver resolver) {
        resolvers.put(kind, resolver);
    }

    /// Reads the holds from disk. Blocks.
    void load() {
        List<HoldEntry> stored = rows.readHolds();
        synchronized (this) { // so that the first sweep finds them all
            stored.forEach(entry -> remember(entry, 0));
        }
    }

    /// Takes a hold from its coordinator, or from a node whose ranges this one is streaming. Completes after an fsync.
    CompletionStage<Void> take(HoldEntry entry) {
        // A coordinator that is alive releases it when its commit has ended on all replicas.
        remember(entry, environment.timeouts().current().write().toNanos() + SWEEP_NANOS);
        return rows.write(entry);
    }

    private synchronized void remember(HoldEntry entry, long delayNanos) {
        long dueNanos = environment.nanoTime().getAsLong() + delayNanos;
        held.putIfAbsent(entry.id(), new Held(entry, dueNanos));
        if (!isSweeping) {
            isSweeping = true;
            environment.timer().after(Math.min(delayNanos, SWEEP_NANOS), this::sweep);
        }
    }

    void release(UUID id) {
        var _ = delete(id); // if the deletion is lost, the hold is resolved after the next restart
    }

    /// Deletes the holds that concern no other tables than these.
    CompletionStage<Void> discard(Collection<UUID> tables) {
        return CompletableFuture.allOf(
                all().stream()
                        .filter(hold -> tables.containsAll(hold.tables()))
                        .map(hold -> delete(hold.id()).toCompletableFuture())
                        .toArray(CompletableFuture[]::new));
    }

    private CompletionStage<Void> delete(UUID id) {
        Held released;
        synchronized (this) {
            released = held.remove(id);
        }
        long nowSeconds = TimeUnit.MICROSECONDS.toSeconds(environment.clock().micros());
        return released == null
                ? CompletableFuture.completedStage(null)
                : rows.delete(released.entry, (int) nowSeconds);
    }

    /// The latest time, not after `until`, that the holds allow as the table's horizon.
    synchronized long allowedUntil(UUID table, long until) {
        long allowed = until;
        for (Held each : held.values()) {
            if (each.entry.tables().contains(table)) {
                allowed = Math.min(allowed, each.entry.floor());
            }
        }
        return allowed;
    }

    synchronized List<HoldEntry> all() {
        return held.values().stream().map(each -> each.entry).toList();
    }

    synchronized int count() {
        return held.size();
    }

    /// Completes when the hold's changes are on a quorum or can never be written.
    CompletionStage<?> resolve(HoldEntry entry) {
        ChangeHold.Resolver resolver;
        synchronized (this) {
            resolver = resolvers.get(entry.kind());
        }
        if (resolver == null) {
            return CompletableFuture.failedStage(
                    new IllegalStateException("No resolver for holds of kind " + entry.kind()));
        }
        return CompletableFuture.runAsync(
                () -> resolver.resolve(entry.subject()), environment.queued());
    }

    private void sweep() {
        synchronized (this) {
            isSweeping = !held.isEmpty();
            if (isSweeping) {
                environment.timer().after(SWEEP_NANOS, this::sweep);
            }
        }
        resolveDue();
    }

    /// One resolution settles all overdue holds of a subject. Several at once would preempt each other's Paxos rounds, and
    /// those of the clients, whose failures leave further holds.
    private void resolveDue() {
        Map<Subject, List<Held>> due = new LinkedHashMap<>();
        synchronized (this) {
            long now = environment.nanoTime().getAsLong();
            for (Held each : held.values()) {
                if (each.dueNanos - now > 0) {
                    continue;
                }
                Subject subject =
                        new Subject(each.entry.kind(), ByteBuffer.wrap(each.entry.subject()));
                if (due.containsKey(subject)
                        || resolving.size() < RESOLVING_MAX && resolving.add(subject)) {
                    due.computeIfAbsent(subject, _ -> new ArrayList<>()).add(each);
                }
            }
            hasBacklog = resolving.size() == RESOLVING_MAX;
        }
        due.forEach(this::resolveAll);
    }

    private void resolveAll(Subject subject, List<Held> holds) {
        Callbacks.whenComplete(
                resolve(holds.getFirst().entry),
                (_, failure) -> {
                    ended(subject, holds);
                    if (failure == null) {
                        for (Held each : holds) {
                            statistics.countResolvedHold();
                            release(each.entry.id());
                        }
                        continueBacklog();
                    } else if (logged.permits("hold")) {
                        LOG.warn(
                                "A change feed is held back by an unfinished LWT or transaction; retrying. Cause: {}",
                                Callbacks.cause(failure).getMessage());
                    }
                });
    }

    /// Refills half of the resolutions at a time, because each refill walks all holds.
    private synchronized void continueBacklog() {
        if (hasBacklog && resolving.size() <= RESOLVING_MAX / 2) {
            hasBacklog = false;
            environment.timer().after(0, this::resolveDue);
        }
    }

    /// A failed hold waits for a sweep, so that it does not starve those behind it.
    private synchronized void ended(Subject subject, List<Held> holds) {
        resolving.remove(subject);
        long dueNanos = environment.nanoTime().getAsLong() + SWEEP_NANOS;
        holds.forEach(each -> each.dueNanos = dueNanos);
    }
}
