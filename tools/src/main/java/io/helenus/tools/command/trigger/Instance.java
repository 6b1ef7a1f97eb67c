package io.helenus.tools.command.trigger;

import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import io.helenus.tools.command.trigger.StateTables.ShardRow;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.client.DriverFailures;
import io.helenus.tools.lib.client.Retries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

/// One process of a trigger: runs workers for its share of the shards, renews their leases and stores their checkpoints.
final class Instance {
    /// The command has ten seconds to end after a signal.
    private static final Duration SHUTDOWN_WAIT = Duration.ofSeconds(6);

    private static final int ROUNDS_PER_LEASE = 10;
    private static final Duration ROUND_MAX = Duration.ofSeconds(1);

    private record Held(Lease lease, Thread worker) {}

    private final TriggerContext context;
    private final TriggerEnvironment environment;
    private final Trigger trigger;
    private final StateTables state;
    private final String name;
    private final int leaseSeconds;
    private final Map<Integer, Held> held = new TreeMap<>();

    /// The first failure of a worker, which ends the instance.
    private final AtomicReference<Throwable> failure = new AtomicReference<>();

    /// @param name unique among all instances, also past ones
    Instance(TriggerContext context, String name) {
        this.context = context;
        this.name = name;
        environment = context.environment();
        trigger = context.trigger();
        state = context.state();
        leaseSeconds = context.options().leaseSeconds;
    }

    /// Returns when the stored checkpoints of all shards have passed a change time.
    void run(long untilMicros) throws InterruptedException {
        long roundMillis = Math.min(ROUND_MAX.toMillis(), 1000L * leaseSeconds / ROUNDS_PER_LEASE);
        try {
            while (!round(untilMicros)) {
                Thread.sleep(roundMillis);
            }
        } finally {
            boolean _ = Thread.interrupted();
            stop();
        }
    }

    /// @return whether the instance is finished
    private boolean round(long untilMicros) throws InterruptedException {
        switch (failure.get()) {
            case null -> {}
            case RuntimeException e -> throw e;
            case Throwable e -> throw new IllegalStateException(e);
        }
        try {
            renew();
            Trigger stored = state.find(trigger.name());
            if (stored == null || !stored.id().equals(trigger.id())) {
                throw new CommandFailure("trigger %s was reset".formatted(trigger.name()));
            }
            List<String> instances = state.join(trigger, name, leaseSeconds);
            List<ShardRow> rows = state.shards(trigger);
            context.metrics().observe(rows, held.size());
            long micros =
                    rows.stream().mapToLong(row -> row.checkpoint().micros()).min().orElseThrow();
            context.source().requireContinues(trigger, micros);
            if (micros > untilMicros) {
                return true;
            }
            balance(rows, instances);
        } catch (QueryValidationException e) {
            throw e;
        } catch (
                DriverException
                        e) { // also an LWT whose result is unknown, which the next round finds out
            context.log(
                    "cannot update leases and checkpoints: %s; trying again"
                            .formatted(DriverFailures.describe(e)));
        }
        return false;
    }

    /// Stores all checkpoints, renews the leases of running workers, and releases the others.
    private void renew() throws InterruptedException {
        record Renewal(boolean isRelease, CompletionStage<AsyncResultSet> response) {}
        long requested = environment.nanos();
        Map<Integer, Renewal> renewals = new TreeMap<>();
        held.forEach((shard, each) -> {
            boolean isRelease = !each.worker.isAlive();
            Checkpoint checkpoint = each.lease.checkpoint();
            var response =
                    state.lease(
                            trigger,
                            shard,
                            name,
                            isRelease ? null : name,
                            leaseSeconds,
                            checkpoint);
            renewals.put(shard, new Renewal(isRelease, response));
        });
        for (Map.Entry<Integer, Renewal> renewal : renewals.entrySet()) {
            int shard = renewal.getKey();
            Held each = Objects.requireNonNull(held.get(shard));
            boolean isApplied;
            try {
                isApplied = Retries.await(renewal.getValue().response).wasApplied();
            } catch (QueryValidationException e) {
                throw e;
            } catch (DriverException e) {
                context.log(
                        "shard %s: cannot renew the lease: %s; trying again"
                                .formatted(shard, DriverFailures.describe(e)));
                continue;
            }
            if (renewal.getValue().isRelease) {
                held.remove(shard);
                context.log("shard %s: released".formatted(shard));
            } else if (isApplied) {
                each.lease.renewed(requested);
            } else {
                each.worker.interrupt();
                context.log(
                        "shard %s: the lease has expired; stopping its delivery".formatted(shard));
            }
        }
    }

    private void balance(List<ShardRow> rows, List<String> instances) throws InterruptedException {
        for (ShardRow row : rows) {
            boolean isOurs =
                    !instances.isEmpty()
                            && instances.get((row.number() - 1) % instances.size()).equals(name);
            Held each = held.get(row.number());
            if (each != null && !isOurs) {
                each.worker.interrupt();
            } else if (each == null
                    && isOurs
                    && (row.owner() == null || name.equals(row.owner()))) {
                acquire(row);
            }
        }
    }

    private void acquire(ShardRow row) throws InterruptedException {
        int shard = row.number();
        if (row.checkpoint().equals(trigger.start())) {
            state.initialize(trigger, shard);
        }
        long requested = environment.nanos();
        if (!Retries.await(state.lease(trigger, shard, row.owner(), name, leaseSeconds, null))
                .wasApplied()) {
            return;
        }
        // Read again, because another instance may have held the shard since the row was read.
        Lease lease =
                new Lease(
                        environment.nanoClock(),
                        leaseSeconds,
                        requested,
                        state.shards(trigger).get(shard - 1).checkpoint());
        context.log("shard %s: acquired".formatted(shard));
        Thread worker = environment.threads().newThread(() -> work(shard, lease));
        worker.setName("trigger-shard-" + shard);
        worker.setUncaughtExceptionHandler((_, e) -> failure.compareAndSet(null, e));
        worker.start();
        held.put(shard, new Held(lease, worker));
    }

    private void work(int shard, Lease lease) {
        try {
            new ShardWorker(context, shard, lease).run();
        } catch (InterruptedException _) {
            // stopped; the next round releases the shard
        }
    }

    /// A shard whose request is still in flight keeps its lease until that expires.
    private void stop() throws InterruptedException {
        held.values().forEach(each -> each.worker.interrupt());
        long deadline = environment.nanos() + SHUTDOWN_WAIT.toNanos();
        for (Held each : held.values()) {
            boolean _ = each.worker.join(Duration.ofNanos(deadline - environment.nanos()));
        }
        try {
            renew();
            state.leave(trigger, name);
        } catch (DriverException e) {
            context.log("cannot release the shards: " + DriverFailures.describe(e));
        }
    }
}
