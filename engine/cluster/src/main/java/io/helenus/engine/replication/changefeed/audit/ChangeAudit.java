package io.helenus.engine.replication.changefeed.audit;

import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.replication.changefeed.horizon.AuditCheckpoint;
import io.helenus.engine.replication.changefeed.horizon.ChangeOrder;
import io.helenus.engine.replication.changefeed.horizon.StampedWrites;
import io.helenus.engine.replication.read.ReadExecutor;
import io.helenus.engine.replication.replica.RecoveryGate;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.write.ReplicatedWrites;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The entry point of the package: runs the rounds of this replica's audit, while it has changes to audit. Any thread.
public final class ChangeAudit {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeAudit.class);
    private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// Spans that wait for another node are compared again after this long for each of their changes. That is about twenty
    /// times what the comparison takes, so a long outage costs little.
    private static final long PAUSE_NANOS_PER_CHANGE = TimeUnit.MICROSECONDS.toNanos(50);

    private final CoordinatorEnvironment environment;
    private final ChangeOrder order;
    private final RecentChanges recent = new RecentChanges(this::schedule);
    private final AuditRound.Shared shared;
    private final BackgroundTask task;

    /// The spans that the next round compares, and those that earlier rounds have left unfinished.
    private final Spans unproven = new Spans();

    private final Spans unfinished = new Spans();

    private final AtomicBoolean isStarted = new AtomicBoolean();
    private final AtomicBoolean isUrgent = new AtomicBoolean();
    private volatile boolean isBusy;

    // Of the task.
    private boolean isResumed;
    private long retryAtNanos;

    public ChangeAudit(
            StorageEngine storage,
            ReplicaClient calls,
            CoordinatorEnvironment environment,
            ChangeOrder order,
            RecoveryGate gate,
            StampedWrites.Writer writer,
            Supplier<ReadExecutor> reads) {
        this.environment = environment;
        this.order = order;
        task =
                environment
                        .tasks()
                        .define(
                                "change_audit",
                                "Finding the changes that consumers may have missed")
                        .runOn(environment.queued())
                        .retryWith(Backoff.fixed(ROUND_NANOS))
                        .build(this::round);
        LocalLog local = new LocalLog(storage);
        shared =
                new AuditRound.Shared(
                        environment,
                        calls,
                        recent,
                        local,
                        new AuditMessages(environment, recent, local, gate, new Requests()),
                        new LateDelivery(
                                environment,
                                order.writes(),
                                writer,
                                new ReplicatedWrites(calls),
                                reads,
                                this::report));
        calls.localWrites()
                .checkChangesWith(
                        new ChangeIntake(
                                environment, order, recent, local, calls.localWrites(), gate));
    }

    /// To be called about once a second. Does not block.
    public void tick() {
        order.noteRingChanges();
        if (!isStarted.get() && environment.tables().hasAny(TableTrait.CHANGE_FEED)) {
            schedule();
        }
    }

    private void schedule() {
        isStarted.set(true);
        task.schedule(ROUND_NANOS);
    }

    /// Makes a node audit its changes before this one streams them, because streamed changes count as timely. A node that does
    /// not finish in time goes on with it beside the streaming, so the stage never fails.
    public CompletionStage<?> beforeStreamingFrom(ReplicaNode source) {
        return environment.epochs().featureLevel() >= FeatureLevel.AUDITED_CHANGES
                        && environment.tables().hasAny(TableTrait.CHANGE_FEED)
                ? shared.messages().flush(source).handle((_, _) -> source)
                : CompletableFuture.completedStage(source);
    }

    /// The number of late changes that this node has logged again.
    public long lateChanges() {
        return shared.delivery().delivered();
    }

    /// Whether every change of this node is known to reach all consumers.
    public boolean isCaughtUp() {
        return !isBusy && oldestOwed() == Long.MAX_VALUE;
    }

    private long oldestOwed() {
        return Math.min(recent.oldestOwed(), Math.min(unproven.oldest(), unfinished.oldest()));
    }

    private Next round() {
        isBusy = true;
        try {
            resume();
            AuditRound round = new AuditRound(shared);
            boolean isFlush = isUrgent.getAndSet(false);
            compareDigests(round, recent.takeDue(isFlush));
            long now = environment.nanoTime().getAsLong();
            boolean retries = isFlush || unfinished.isEmpty() || now - retryAtNanos >= 0;
            if (retries) {
                unfinished.takeAll().forEach(unproven::add);
            }
            unproven.takeAll().forEach(span -> compareChanges(round, span));
            if (retries) {
                retryAtNanos =
                        environment.nanoTime().getAsLong()
                                + round.comparedChanges() * PAUSE_NANOS_PER_CHANGE;
            }
            shared.delivery().forgetEvents();
            order.checkpoint().raise(environment.clock().micros(), this::oldestOwed);
        } finally {
            isBusy = false;
        }
        return recent.isEmpty() && unproven.isEmpty() && unfinished.isEmpty()
                ? Next.IDLE
                : Next.after(ROUND_NANOS);
    }

    /// Takes up what the last process has left.
    private void resume() {
        if (isResumed) {
            return;
        }
        long from = order.checkpoint().load();
        for (UUID id : environment.tables().idsWith(TableTrait.CHANGE_FEED)) {
            TableSchema table = environment.tables().schemaOf(id);
            if (table != null && from != AuditCheckpoint.NONE) {
                UUID log = table.options().changeFeed().history().logId();
                unproven.add(new Spans.Span(log, from, Long.MAX_VALUE - 1));
            }
        }
        isResumed = true;
    }

    private void compareDigests(AuditRound round, List<RecentChanges.Due> due) {
        try {
            round.compareDigests(due, unproven);
        } catch (RuntimeException e) { // a table that is not open must not hold up the others
            due.forEach(each -> unproven.add(each.slice().span()));
            report(e);
        }
    }

    private void compareChanges(AuditRound round, Spans.Span span) {
        try {
            round.compareChanges(span, unfinished);
        } catch (RuntimeException e) {
            unfinished.add(span);
            report(e);
        }
    }

    private void report(RuntimeException failure) {
        LOG.debug("The audit of a change feed has failed, and will be retried", failure);
        task.reportError(String.valueOf(failure.getMessage()));
    }

    private final class Requests implements AuditMessages.Auditor {
        @Override
        public void audit(Spans.Span span) {
            unproven.add(span);
            schedule();
        }

        @Override
        public CompletionStage<Void> flush() {
            isUrgent.set(true);
            return task.runNow();
        }
    }
}
