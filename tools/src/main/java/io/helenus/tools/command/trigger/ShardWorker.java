package io.helenus.tools.command.trigger;

import io.helenus.tools.command.trigger.ShardReader.Barrier;
import io.helenus.tools.command.trigger.ShardReader.Change;
import io.helenus.tools.command.trigger.ShardReader.Entry;
import io.helenus.tools.command.trigger.StateTables.ShardRow;
import io.helenus.tools.command.trigger.TriggerMetrics.Fate;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.feed.Shard;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Delivers the records of one shard in batches. It holds at most a batch and a page. One thread, until it is interrupted.
final class ShardWorker {
    /// For the members around the records.
    private static final int BATCH_BYTES_MAX = Endpoint.BODY_BYTES_MAX - 100;

    /// An entry that is not done.
    private record Pending(Entry entry, long readNanos) {
        long bytes() {
            return entry instanceof Change change ? change.record().json().length + 1 : 0;
        }
    }

    private final TriggerContext context;
    private final TriggerOptions options;
    private final int shard;
    private final Lease lease;
    private final ShardReader reader;
    private final Delivery delivery;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private long pendingBytes;

    ShardWorker(TriggerContext context, int shard, Lease lease) throws InterruptedException {
        this.context = context;
        this.shard = shard;
        this.lease = lease;
        options = context.options();
        Consumer<String> log = message -> context.log("shard %s: %s".formatted(shard, message));
        reader = context.source().reader(context.trigger(), shard, lease.checkpoint());
        delivery = new Delivery(context, shard, lease, log);
    }

    void run() throws InterruptedException {
        requireRetained();
        long windowNanos = TimeUnit.MILLISECONDS.toNanos(options.batchWindowMillis);
        while (true) {
            reader.nextPage().forEach(this::add);
            boolean isIdle = reader.isCaughtUp();
            publish();
            while (!pending.isEmpty()
                    && (pending.size() >= options.batchSize
                            || pendingBytes >= BATCH_BYTES_MAX
                            || (reader.isCaughtUp()
                                    && context.environment().nanos() - pending.getFirst().readNanos
                                            >= windowNanos))) {
                deliver();
                isIdle = false;
            }
            if (isIdle) {
                Thread.sleep(options.pollMillis);
            }
        }
    }

    /// Ends the trigger if changes that the shard has not read may have expired. The feed cannot notice that by itself while a record
    /// is retried, nor for a shard that still starts at the oldest change.
    private void requireRetained() throws InterruptedException {
        Checkpoint read = reader.checkpoint();
        context.source()
                .requireRetained(
                        new Checkpoint(read.position(), context.trigger().reachedMicros(read)));
    }

    private void add(Entry entry) {
        if (entry instanceof Change change
                && !FilterPattern.admits(options.filters, change.record().json())) {
            context.metrics().count(Fate.FILTERED, 1);
            return;
        }
        pending.add(new Pending(entry, context.environment().nanos()));
        pendingBytes += pending.getLast().bytes();
    }

    private void deliver() throws InterruptedException {
        int done =
                pending.getFirst().entry instanceof Barrier barrier
                        ? pass(barrier)
                        : delivery.send(batch());
        for (int i = 0; i < done; i++) {
            pendingBytes -= pending.removeFirst().bytes();
        }
        publish();
        if (done == 0) {
            requireRetained();
        }
    }

    /// At least one record, even if it is too large.
    private List<EventRecord> batch() {
        List<EventRecord> batch = new ArrayList<>();
        long bytes = 0;
        for (Pending each : pending) {
            bytes += each.bytes();
            if (!(each.entry instanceof Change change)
                    || batch.size() == delivery.recordsMax()
                    || (bytes > BATCH_BYTES_MAX && !batch.isEmpty())) {
                break;
            }
            batch.add(change.record());
        }
        return batch;
    }

    /// The first shard that has a barrier delivers it for all; see the package.
    ///
    /// @return 1 if the barrier is done, or else 0
    private int pass(Barrier barrier) throws InterruptedException {
        long micros = barrier.checkpoint().micros();
        int first = firstShardWithBarrier(micros);
        if (first != shard) {
            awaitShards(row -> row.number() != first || row.checkpoint().micros() > micros);
            return 1;
        }
        awaitShards(row -> row.number() == shard || row.checkpoint().micros() >= micros);
        if (barrier.record() == null) {
            throw new CommandFailure(
                    ("table %s had a %s event, for which a stream has no record. All earlier changes are done. If the handler keeps"
                                    + " a copy, build it again from a scan. Then run the command with --reset, and start it with --since %s")
                            .formatted(
                                    options.table,
                                    barrier.operation(),
                                    Instant.EPOCH.plus(micros + 1, ChronoUnit.MICROS)));
        }
        return delivery.sendBarrier(barrier.record());
    }

    private int firstShardWithBarrier(long micros) throws InterruptedException {
        for (int other = 1; other < shard; other++) {
            Shard range = new Shard(other, context.trigger().shards());
            if (!context.source().barriers(range, micros, micros).isEmpty()) {
                return other;
            }
        }
        return shard;
    }

    /// Waits until all stored rows meet a condition.
    private void awaitShards(Predicate<ShardRow> isReady) throws InterruptedException {
        while (!context.retries().run(_ -> context.state().shards(context.trigger())).stream()
                .allMatch(isReady)) {
            Thread.sleep(options.pollMillis);
        }
    }

    private void publish() {
        lease.advance(
                pending.isEmpty() ? reader.checkpoint() : pending.getFirst().entry.checkpoint());
    }
}
