package io.helenus.engine.replication.hints;

import io.helenus.engine.cluster.messaging.LogLimiter;
import io.helenus.engine.util.background.Backoff;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The entry point of hinted handoff: stores the writes that replicas have missed, and replays them when those replicas
/// are up again. Any thread may call it, and no call blocks; the package describes the threads.
public final class Hints {
    private static final Logger LOG = LoggerFactory.getLogger(Hints.class);
    private static final long QUEUE_BYTES_MAX = 16 << 20;
    private static final long TURN_BYTES = 4 << 20;
    private static final int SCRATCH_BYTES = 64 << 10;
    private static final long RETURN_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final Backoff RETRY = Backoff.ofMillis(1_000, 64_000);
    private static final int LEAVING_FAILURES_MAX = 2; // somebody waits for it
    private static final long CLEANUP_NANOS = TimeUnit.HOURS.toNanos(1);

    /// The cluster, as far as hints ask about it. Any thread, never waits.
    public interface Members {
        /// Null if the host is not in the cluster.
        @Nullable String datacenter(UUID host);

        /// How many hosts there are, this node included.
        int count();
    }

    /// Sends hints. Called by the owner, must not wait.
    @FunctionalInterface
    public interface Delivery {
        /// Sends one to its host; to those who have its rows now if the host has not, or has left the cluster; to
        /// another node that keeps it if the host is away, which happens after [Hints#leave].
        ///
        /// @param payload as it was given to [Hints#keep]; nobody writes to it any more
        /// @param madeMillis as it was given, too
        /// @param answer has to be called, on any thread: what never is answered ends the delivery to that host
        void deliver(UUID host, ByteBuffer payload, long madeMillis, Answer answer);
    }

    /// What has become of a hint. The first call counts.
    public interface Answer {
        /// The host has the write.
        void taken();

        /// The host is away or busy: this one and those after it are delivered later.
        void notNow();

        /// The host will never take it, for instance because the table is gone.
        ///
        /// @param why for the log
        void refused(String why);
    }

    /// Hears once what has become of a hint that is being kept. Called by the owner, must not wait.
    @FunctionalInterface
    public interface Written {
        /// @param kept whether the hint has left this process for its file; false if the disk is full or fails
        void written(boolean kept);
    }

    /// What goes on at the moment.
    ///
    /// @param running hosts that are being given theirs
    /// @param runningMax how many that may be
    /// @param waiting hosts that have to wait for one of these
    /// @param ended deliveries, since the node started
    public record Deliveries(int running, int runningMax, int waiting, long ended) {}

    private final HintsOptions options;
    private final HintsEnvironment environment;
    private final Members members;
    private final HintRules rules;
    private final LogLimiter limiter;
    private final HintCounts counts = new HintCounts();
    private final BackloggedHosts backlogged = new BackloggedHosts();
    private final HintQueue queue = new HintQueue(QUEUE_BYTES_MAX);
    private final AtomicBoolean isTurnDue = new AtomicBoolean();
    private final ConcurrentSkipListMap<UUID, HostHints> hosts = new ConcurrentSkipListMap<>();
    private volatile boolean isClosed;
    private volatile boolean isLeaving;
    private volatile Deliveries deliveries; // of the owner, for all to see

    // Of the owner.
    private final Set<HostHints> waiting = new LinkedHashSet<>(); // for one of the deliveries
    private @Nullable Delivery delivery;
    private @Nullable ByteBuffer scratch;
    private boolean isForceDue;
    private boolean isUnforced; // whether hints were written since they were forced

    private Hints(HintsOptions options, HintsEnvironment environment, Members members) {
        this.options = options;
        this.environment = environment;
        this.members = members;
        rules = new HintRules(options);
        deliveries = new Deliveries(0, options.deliveriesMax(), 0, 0);
        limiter = new LogLimiter(environment.nanoTime());
    }

    /// Finds what earlier lives of this node have kept. Nothing is delivered before [#deliverWith].
    ///
    /// @throws IOException if the directory cannot be read
    /// @throws io.helenus.engine.error.NewerVersionException if a later release has written there
    public static Hints open(HintsOptions options, HintsEnvironment environment, Members members)
            throws IOException {
        Hints hints = new Hints(options, environment, members);
        hints.find();
        return hints;
    }

    private void find() throws IOException {
        long now = environment.wallMillis();
        HintFiles.find(environment.files(), options.directory(), counts)
                .forEach((host, files) -> {
                    HintLog log = new HintLog(host, options, rules, environment, limiter, counts);
                    files.forEach(log::add);
                    hosts.put(host, new HostHints(host, log, backlogged, now));
                });
        reportExceededLimits();
    }

    void reportExceededLimits() {
        long now = environment.wallMillis();
        for (HostHints host : hosts.values()) {
            if (rules.exceededLimit(host, now) != null) {
                counts.reportLoss(host.host); // the last process may have refused hints
            }
        }
    }

    /// Begins to deliver what is there, and what comes.
    public void deliverWith(Delivery sender) {
        own(() -> {
            delivery = sender;
            hosts.values().forEach(host -> plan(host, RETURN_NANOS));
            if (options.cleansUp()) {
                later(CLEANUP_NANOS, this::cleanUp);
            }
        });
    }

    /// Reports each host for which a hint is refused, cannot be written or read, expires or is deleted, also before this
    /// call. The listener runs on any thread and must not block.
    public void onLoss(Consumer<UUID> listener) {
        counts.onLoss(listener);
    }

    /// Keeps a write for a host that did not take it.
    ///
    /// @param payload nobody writes to it any more
    /// @param madeMillis when the write began, in milliseconds since 1970
    /// @param expiresAtSeconds since 1970, from when on it must not be delivered: a deletion of the same that is
    ///     newer may have been purged by then
    /// @param written called once if this returns true; for whoever acknowledges a write by its hint alone
    /// @return whether it is kept, unless the disk fails
    public boolean keep(
            UUID host,
            byte[] payload,
            long madeMillis,
            long expiresAtSeconds,
            @Nullable Written written) {
        long millis = Math.min(environment.wallMillis(), madeMillis); // it may be passed on
        HintLoss refusal = rules.refusal(members.datacenter(host), hosts.get(host), millis);
        return store(host, payload, madeMillis, expiresAtSeconds, written, refusal);
    }

    /// Like [#keep] for a hint that another node hands over. It may be a write's only copy, so the [HintRules] do not apply.
    public boolean adopt(
            UUID host, byte[] payload, long madeMillis, long expiresAtSeconds, Written written) {
        return store(host, payload, madeMillis, expiresAtSeconds, written, null);
    }

    private boolean store(
            UUID host,
            byte[] payload,
            long madeMillis,
            long expiresAtSeconds,
            @Nullable Written written,
            @Nullable HintLoss refusal) {
        if (payload.length == 0 || payload.length > HintFormat.PAYLOAD_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "A hint has %s bytes, must have from 1 to %s"
                            .formatted(payload.length, HintFormat.PAYLOAD_BYTES_MAX));
        }
        long now = environment.wallMillis();
        HostHints known = hosts.get(host);
        HintLoss loss = isClosed ? HintLoss.CLOSED : refusal;
        if (loss == null && expiresAtSeconds <= TimeUnit.MILLISECONDS.toSeconds(now)) {
            loss = HintLoss.EXPIRED;
        }
        if (loss == null && !queue.reserve(payload)) {
            loss = HintLoss.OVERLOADED;
        }
        if (loss != null) {
            counts.lose(host, loss, 1);
            return false;
        }
        HostHints target = known == null ? host(host, now) : known;
        queue.add(new QueuedHint(target, madeMillis, expiresAtSeconds, payload, written));
        takeTurn();
        return true;
    }

    /// Of which nothing was known may be down since now.
    private HostHints host(UUID host, long nowMillis) {
        return hosts.computeIfAbsent(
                host,
                _ ->
                        new HostHints(
                                host,
                                new HintLog(host, options, rules, environment, limiter, counts),
                                backlogged,
                                nowMillis));
    }

    /// What gossip finds out about a host.
    public void isUp(UUID host, boolean up) {
        HostHints known = host(host, environment.wallMillis());
        known.setUp(up, environment.wallMillis());
        if (up) {
            replaySoon(known);
        } else if (known.pending() != null) {
            var _ = own(known::publish); // its stray hints are a backlog now
        }
    }

    /// A live host that rejects writes uses up its hint window, or its hints would fill the other disks too.
    public void setTakesWrites(UUID host, boolean takes) {
        HostHints known = hosts.get(host);
        if (known != null && known.takesWrites() != takes) {
            known.setTakesWrites(takes, environment.wallMillis());
            if (takes) {
                replaySoon(known);
            }
        }
    }

    private void replaySoon(HostHints host) {
        own(() -> {
            host.failures = 0;
            // Not all nodes at once.
            plan(host, RETURN_NANOS / 2 + environment.random().nextLong(RETURN_NANOS));
        });
    }

    /// Has all that was kept before survive a loss of power.
    ///
    /// A failed fsync is not repeated: the kernel may have dropped the pages, and a second one would succeed without them.
    /// So an earlier failure counts too, whether it hit the periodic fsync, a file that was closed, or another caller.
    ///
    /// @param sinceNanos by the monotonic clock, before the caller's first hint was stored
    /// @return false if an fsync has failed since then
    public CompletionStage<Boolean> forceAll(long sinceNanos) {
        AtomicBoolean areForced = new AtomicBoolean();
        return own(
                        () -> {
                            writeAll();
                            if (isUnforced) {
                                force();
                            }
                            areForced.set(
                                    hosts.values().stream()
                                            .noneMatch(host -> host.log.hasSyncFailed(sinceNanos)));
                        })
                .thenApply(_ -> areForced.get());
    }

    /// What can be changed while the node runs.
    public HintRules rules() {
        return rules;
    }

    /// Delivers nothing more until [#resume]; hints are kept all the same.
    public void pause() {
        rules.setPaused(true);
    }

    public boolean isPaused() {
        return rules.paused();
    }

    public void resume() {
        rules.setPaused(false);
        own(() -> hosts.values().forEach(host -> plan(host, 0)));
    }

    /// What is kept for whom, by host id.
    public List<PendingHints> pending() {
        return hosts.values().stream().map(HostHints::pending).filter(Objects::nonNull).toList();
    }

    public BackloggedHosts backlogged() {
        return backlogged;
    }

    public Deliveries deliveries() {
        return deliveries;
    }

    public HintStatistics statistics() {
        return counts.statistics();
    }

    /// Deletes what is kept for some hosts. What comes before it is done may go, too.
    public CompletionStage<Void> truncate(Collection<UUID> of) {
        return own(() -> {
            writeAll();
            for (UUID each : of) {
                HostHints host = hosts.get(each);
                if (host != null) {
                    delete(host);
                }
            }
        });
    }

    /// The same for all.
    public CompletionStage<Void> truncate() {
        return own(() -> {
            writeAll();
            hosts.values().forEach(this::delete);
        });
    }

    /// Delivers what is kept for hosts that are not in the cluster any more. To be called when some have left.
    public void hostsHaveLeft() {
        var _ =
                own(() -> {
                    writeAll();
                    for (HostHints host : hosts.values()) {
                        PendingHints left = host.pending();
                        if (!isStranger(host)) {
                            continue;
                        }
                        if (left == null) {
                            hosts.remove(host.host);
                        } else if (!host.isPlanned && host.replay == null) {
                            LOG.info(
                                    "Host {} has left the cluster; replaying its {} bytes of hints to the current replicas",
                                    host.host,
                                    left.bytes());
                            plan(host, RETURN_NANOS);
                        }
                    }
                });
    }

    private boolean isStranger(HostHints host) {
        return members.datacenter(host.host) == null;
    }

    /// Delivers all that is kept, also for hosts that are away, as this node is about to leave the cluster. It is done
    /// when there [is nothing left][#isEmpty].
    public void leave() {
        isLeaving = true;
        resume();
    }

    /// Whether nothing is kept, nor about to be.
    public boolean isEmpty() {
        return queue.isFree() && pending().isEmpty();
    }

    private void delete(HostHints host) {
        HintReplay running = host.replay;
        if (running != null) {
            running.cancel();
        }
        if (host.bytes() > 0) {
            counts.reportLoss(host.host);
        }
        host.log.deleteAll();
        host.publish();
    }

    /// Writes what is in memory, forces it, and ends.
    public CompletionStage<Void> end() {
        isClosed = true;
        return own(() -> {
            writeAll();
            for (HostHints host : hosts.values()) {
                HintReplay running = host.replay;
                if (running != null) {
                    running.cancel();
                }
                host.log.finishFile();
            }
        });
    }

    // What follows runs on the owner.

    private CompletionStage<Void> own(Runnable work) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        try {
            environment
                    .owner()
                    .execute(() -> {
                        try {
                            work.run();
                            done.complete(null);
                        } catch (RuntimeException e) {
                            LOG.error("A hinted handoff task failed", e);
                            done.completeExceptionally(e);
                        }
                    });
        } catch (RejectedExecutionException e) {
            done.completeExceptionally(e); // the node ends
        }
        return done;
    }

    private void later(long delayNanos, Runnable action) {
        if (delayNanos <= 0) {
            var _ = own(action);
        } else {
            environment.timer().after(delayNanos, () -> own(action));
        }
    }

    private void takeTurn() {
        if (isTurnDue.compareAndSet(false, true)) {
            var _ = own(this::turn);
        }
    }

    /// Takes some of the queue, so that deliveries have their turn, too.
    private void turn() {
        isTurnDue.set(false);
        write(queue.take(TURN_BYTES));
        if (!queue.isEmpty()) {
            takeTurn();
        }
    }

    private void writeAll() {
        while (!queue.isEmpty()) {
            write(queue.take(TURN_BYTES));
        }
    }

    private void write(List<QueuedHint> hints) {
        if (hints.isEmpty()) {
            return;
        }
        Map<HostHints, List<QueuedHint>> byHost = new LinkedHashMap<>();
        for (QueuedHint hint : hints) {
            byHost.computeIfAbsent(hint.host, _ -> new ArrayList<>()).add(hint);
        }
        ByteBuffer buffer = scratch == null ? ByteBuffer.allocate(SCRATCH_BYTES) : scratch;
        scratch = buffer;
        byHost.forEach((host, those) -> {
            if (hosts.get(host.host) != host) {
                counts.lose(host.host, HintLoss.UNKNOWN_HOST, those.size()); // since a moment ago
                those.forEach(hint -> hint.written(false));
                return;
            }
            int kept = host.log.append(those, buffer);
            counts.kept.add(kept);
            counts.lose(host.host, HintLoss.DISK, those.size() - kept);
            host.publish();
            if (!host.isPlanned) {
                plan(host, isLeaving ? RETURN_NANOS : PERIOD_NANOS); // it was only late
            }
        });
        queue.release(hints);
        isUnforced = true;
        if (!isForceDue) {
            isForceDue = true;
            later(options.flushPeriod().toNanos(), this::force);
        }
    }

    private void force() {
        isForceDue = false;
        isUnforced = false;
        hosts.values().forEach(host -> host.log.force());
    }

    /// Delivers after so long, and not when it was planned before.
    private void plan(HostHints host, long delayNanos) {
        if (delivery == null || !hasTaker(host) || host.log.isEmpty() || host.replay != null) {
            return;
        }
        int plan = ++host.plan;
        host.isPlanned = true;
        later(
                delayNanos,
                () -> {
                    if (host.plan == plan) {
                        host.isPlanned = false;
                        deliver(host);
                    }
                });
    }

    private boolean mayDeliver(HostHints host) {
        return hasTaker(host) && !rules.paused() && !isClosed;
    }

    private boolean hasTaker(HostHints host) {
        return host.isUp() || isLeaving || isStranger(host);
    }

    private void deliver(HostHints host) {
        Delivery sender = delivery;
        if (sender == null || host.replay != null || host.log.isEmpty() || !mayDeliver(host)) {
            return;
        }
        if (deliveries.running() >= options.deliveriesMax()) {
            waiting.add(host);
            count(0, 0);
            return;
        }
        count(1, 0);
        HintReplay replay =
                new HintReplay(
                        host,
                        new HintReplay.Context(
                                environment,
                                counts,
                                limiter,
                                sender,
                                () -> mayDeliver(host),
                                new ReplayRate(rules, members),
                                this::later),
                        all -> ended(host, all));
        host.replay = replay;
        host.publish();
        replay.run();
    }

    private void count(int begun, int ended) {
        Deliveries before = deliveries;
        deliveries =
                new Deliveries(
                        before.running() + begun,
                        before.runningMax(),
                        waiting.size(),
                        before.ended() + ended);
    }

    private void ended(HostHints host, boolean all) {
        count(-1, 1);
        host.replay = null;
        host.publish();
        host.failures = all ? 0 : host.failures + 1;
        if (host.log.isEmpty() && isStranger(host)) {
            hosts.remove(host.host);
        }
        int doublings = isLeaving ? Math.min(host.failures, LEAVING_FAILURES_MAX) : host.failures;
        plan(host, all && !isLeaving ? PERIOD_NANOS : RETRY.nanos(doublings));
        for (HostHints next : List.copyOf(waiting)) {
            if (deliveries.running() < options.deliveriesMax()) {
                waiting.remove(next);
                deliver(next);
            }
        }
    }

    private void cleanUp() {
        long nowSeconds = TimeUnit.MILLISECONDS.toSeconds(environment.wallMillis());
        for (HostHints host : hosts.values()) {
            if (host.replay == null) {
                host.log.deleteExpired(nowSeconds);
                host.publish();
            }
        }
        later(CLEANUP_NANOS, this::cleanUp);
    }
}
