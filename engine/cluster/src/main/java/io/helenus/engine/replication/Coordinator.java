package io.helenus.engine.replication;

import io.helenus.commitlog.CommitLogException;
import io.helenus.engine.cluster.barrier.WritesInFlight;
import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.changefeed.horizon.StampedWrites;
import io.helenus.engine.replication.hints.Hints;
import io.helenus.engine.replication.paxos.PaxosStatistics;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.ReadExecutor;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.replication.sync.ReplicaSync;
import io.helenus.engine.replication.transaction.Participant;
import io.helenus.engine.replication.transaction.PartitionRead;
import io.helenus.engine.replication.write.MutationBatch;
import io.helenus.engine.replication.write.TruncateRound;
import io.helenus.engine.replication.write.WriteCompletion;
import io.helenus.engine.storage.AttachedViews;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.WriteOutcome;
import io.helenus.engine.storage.incarnation.EndedIncarnationException;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.storage.write.StorageFullException;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RestartException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The entry point from requests to data: routes each read and write to its protocol, and turns failures into client
/// errors. Any thread; nothing blocks.
public final class Coordinator {
    private final StorageEngine storage;
    private final CoordinatorEnvironment environment;
    private final CoordinatorComponents parts;
    private final WritesInFlight inFlight;

    Coordinator(
            StorageEngine storage,
            CoordinatorEnvironment environment,
            CoordinatorComponents parts) {
        this.storage = storage;
        this.environment = environment;
        this.parts = parts;
        inFlight = environment.writesInFlight();
    }

    /// Starts the recovery of abandoned logged batches, transactions and changes. Called about once a second; does not block.
    public void finishBatches() {
        parts.batchlog.look();
        parts.transactions.recover();
        parts.proposalRepair.start();
        parts.changeAudit.tick();
    }

    /// See [io.helenus.engine.replication.replica.ReplicaWriter#acceptOnlyDeletions].
    public void acceptOnlyDeletions(@Nullable String reason) {
        parts.writes.acceptOnlyDeletions(reason);
    }

    /// Hands this node's hints and batchlog entries to other nodes during a decommission, after its clients have disconnected.
    ///
    /// @return completes when all are handed over
    public CompletionStage<Void> handOver(Hints hints) {
        parts.hintSender.leave();
        return new DecommissionHandover(
                        parts.batchlog,
                        hints,
                        parts.calls,
                        parts.barrier,
                        environment.timer(),
                        environment.nanoTime())
                .begin();
    }

    /// Replays one hint; see [Hints.Delivery].
    public void deliver(UUID host, ByteBuffer payload, long begunMillis, Hints.Answer answer) {
        parts.hintSender.deliver(host, payload, begunMillis, answer);
    }

    /// Builds the next part of a materialized view from this node's base rows.
    ///
    /// @param from the key of the first row, or a prefix of it
    /// @param schemaEpoch that the view replicas must have
    /// @return the view updates, once they are applied locally or stored in the batchlog
    public CompletionStage<AttachedViews.Existing> tellFollower(
            TableStore table, UUID follower, byte[] from, long schemaEpoch) {
        return parts.baseTables.tell(table, follower, from, schemaEpoch);
    }

    public CoordinatorEnvironment environment() {
        return environment;
    }

    /// See [io.helenus.engine.replication.replica.ReplicaAdmission#isLeadingWrites].
    public boolean isLeadingWrites() {
        return parts.calls.admission().isLeadingWrites();
    }

    /// The replica placement of all keyspaces.
    public ClusterReplicas replicas() {
        return environment.replicas();
    }

    /// Creates a synchronizer, which copies missing rows between replicas.
    public ReplicaSync sync() {
        return parts.newSync();
    }

    /// Creates a writer for one bulk-loaded file. Unlike the coordinator, it blocks.
    ///
    /// @param schemaEpoch that the replicas of the table's views must have
    public CursorWriter newCursorWriter(TableStore table, long schemaEpoch) {
        return new CursorWriter(parts.writes, environment.timer(), table, schemaEpoch);
    }

    /// Creates a read executor for one thread.
    public ReadExecutor newReads() {
        return new ReadExecutor(storage.newReadContext(), parts.calls);
    }

    /// Whether a read that has failed on this node's own files can be served by other replicas. Damage is noted.
    public boolean mayReadElsewhere(RuntimeException failure, ReplicatedTable table) {
        if (failure instanceof CorruptSSTableException damage) {
            storage.noteDamage(damage);
        }
        return !table.replicas().areHereOnly()
                && table.replicas().required(ConsistencyLevel.ALL) > 1;
    }

    /// Translates corruption or an I/O error into the client's error, and records the corruption.
    public CqlException readFailed(RuntimeException failure, ConsistencyLevel consistency) {
        if (failure instanceof CorruptSSTableException damage) {
            storage.noteDamage(damage);
        }
        return parts.failures.ofRead(failure, consistency);
    }

    /// Writes a mutation of one partition.
    ///
    /// @param end completed later if this returns false
    /// @return whether it is done
    public boolean write(ReplicatedTable table, ByteWriter mutation, WriteCompletion end) {
        return end.counted(inFlight, () -> route(table, mutation, end));
    }

    private boolean route(ReplicatedTable table, ByteWriter mutation, WriteCompletion end) {
        if (StampedWrites.needsStamp(table, mutation)) {
            return route(new MutationBatch().add(table, mutation), end);
        }
        end.with(parts.failures);
        if (!table.replicas().areHereOnly()) {
            return parts.replicatedWrites.write(table, mutation, end);
        }
        try {
            if (!storage.mayWrite()) {
                defer(new WriteBatch().add(table.store(), mutation), Durability.CONFIGURED, end);
            } else if (parts.writes.write(table.store(), mutation, end) == WriteOutcome.APPLIED) {
                return true;
            }
            return pending(List.of(table.replicas()), end);
        } catch (CommitLogException | StorageFullException e) {
            throw parts.failures.refused(e, end.consistency(), end.type());
        }
    }

    /// Writes mutations of several partitions.
    ///
    /// @param end completed later if this returns false
    /// @return whether it is done
    public boolean write(MutationBatch batch, WriteCompletion end) {
        return end.counted(inFlight, () -> route(batch, end));
    }

    private boolean route(MutationBatch batch, WriteCompletion end) {
        end.with(parts.failures);
        if (StampedWrites.needsStamp(batch)) {
            return parts.changeOrder.writes().write(batch, end, this::write);
        }
        if (!batch.isHereOnly()) {
            return end.type() == WriteType.BATCH
                    ? parts.loggedBatches.write(batch, end)
                    : parts.replicatedWrites.write(batch, end);
        }
        return writeAlone(batch, Durability.CONFIGURED, end);
    }

    /// Writes an LWT on the only replica, under its partition lock. The write becomes visible after its fsync.
    ///
    /// @param end completed later if this returns false
    /// @return whether it is done
    public boolean writeDecided(MutationBatch batch, WriteCompletion end) {
        return end.counted(inFlight, () -> routeDecided(batch, end));
    }

    private boolean routeDecided(MutationBatch batch, WriteCompletion end) {
        end.with(parts.failures);
        if (StampedWrites.needsStamp(batch)) {
            return parts.changeOrder.writes().write(batch, end, this::writeDecided);
        }
        TableStore ended = batch.writes().firstEnded();
        if (ended != null) { // the conditions may have been checked against the emptied table
            throw parts.failures.refused(
                    new EndedIncarnationException(ended.toString()), end.consistency(), end.type());
        }
        return writeAlone(batch, Durability.DURABLE, end);
    }

    /// Writes to keyspaces that have no other replica.
    private boolean writeAlone(MutationBatch batch, Durability durability, WriteCompletion end) {
        try {
            if (!storage.mayWrite()) {
                defer(batch.writes(), durability, end);
            } else if (parts.writes.write(batch.writes(), durability, end)
                    == WriteOutcome.APPLIED) {
                return true;
            }
            return pending(batch.placements(), end);
        } catch (CommitLogException | StorageFullException e) {
            throw parts.failures.refused(e, end.consistency(), end.type());
        }
    }

    /// A write to the only replica may wait as long as storage needs. Once another node is joining, though, the write
    /// timeout applies, after which the write barrier does not wait for it. It fails too if streaming has begun meanwhile.
    ///
    /// @return false, as the write is not done
    private boolean pending(List<TableReplicas> placements, WriteCompletion end) {
        MonotonicClock nanoTime = environment.nanoTime();
        long deadline = nanoTime.getAsLong() + environment.timeouts().current().write().toNanos();
        long epoch = environment.epochs().epoch();
        WriteCompletion _ =
                end.expiresWhen(() ->
                        !areHereOnly(placements)
                                && (nanoTime.getAsLong() - deadline >= 0
                                        || parts.calls.isOutdated(epoch)));
        return false;
    }

    private static boolean areHereOnly(List<TableReplicas> placements) {
        for (TableReplicas placement : placements) {
            if (!placement.areHereOnly()) {
                return false;
            }
        }
        return true;
    }

    /// Queues a write until storage has caught up. The request stays in flight, which applies backpressure to its client.
    private void defer(WriteBatch borrowed, Durability durability, WriteCompletion end) {
        end.heldBack();
        parts.writes.enqueue(borrowed.copy(), durability, end);
    }

    /// Writes the counter shards that increments have been resolved to.
    ///
    /// @return whether it is done
    boolean writeResolved(WriteBatch batch, WriteCompletion end) {
        try {
            if (!storage.mayWrite()) {
                defer(batch, Durability.CONFIGURED, end);
                return false;
            }
            WriteOutcome outcome =
                    batch.count() == 1
                            ? storage.write(
                                    batch.table(0),
                                    batch.array(0),
                                    batch.offset(0),
                                    batch.length(0),
                                    end)
                            : storage.write(batch, end);
            return outcome == WriteOutcome.APPLIED;
        } catch (CommitLogException | StorageFullException e) {
            throw parts.failures.refused(e, end.consistency(), end.type());
        }
    }

    /// Adds to counters of one partition.
    ///
    /// @param reads of this thread; not in use
    /// @param increments a mutation with additions to counters
    /// @param end completed later if this returns false
    /// @return whether it is done
    public boolean add(
            ReadExecutor reads, ReplicatedTable table, ByteWriter increments, WriteCompletion end) {
        return end.counted(inFlight, () -> routeIncrements(reads, table, increments, end));
    }

    private boolean routeIncrements(
            ReadExecutor reads, ReplicatedTable table, ByteWriter increments, WriteCompletion end) {
        if (!table.replicas().areHereOnly()) {
            return parts.replicatedCounters.add(
                    new MutationBatch().add(table, increments), end.with(parts.failures));
        }
        WriteBatch batch = reads.increments().of(table.store(), increments);
        return parts.counters.add(reads, batch, this::writeResolved, end.with(parts.failures))
                || pending(List.of(table.replicas()), end);
    }

    /// Adds to counters of several partitions. A batch may have deletions of counters, too.
    ///
    /// @param reads of this thread; not in use
    /// @param end completed later if this returns false
    /// @return whether it is done
    public boolean add(ReadExecutor reads, MutationBatch increments, WriteCompletion end) {
        return end.counted(inFlight, () -> routeIncrements(reads, increments, end));
    }

    private boolean routeIncrements(
            ReadExecutor reads, MutationBatch increments, WriteCompletion end) {
        if (!increments.isHereOnly()) {
            return parts.replicatedCounters.add(increments, end.with(parts.failures));
        }
        return parts.counters.add(
                        reads, increments.writes(), this::writeResolved, end.with(parts.failures))
                || pending(increments.placements(), end);
    }

    /// Truncates a system table, which has no incarnations. Does not wait.
    public CompletionStage<?> truncate(ReplicatedTable table) {
        return table.replicas().areHereOnly()
                ? parts.writes.truncate(table.store())
                : new TruncateRound(
                                parts.calls, parts.writes, environment.replicas().others(), table)
                        .begin();
    }

    /// The latest counter clock that this node has issued, in microseconds since 1970.
    public long latestCounterClock() {
        return parts.counterClock.latest();
    }

    /// Continues the counter clocks after those issued before a restart.
    public void startCounterClocksAfter(long micros) {
        parts.counterClock.startAfter(micros);
    }

    /// Completes unfinished LWTs, so that a serial read sees them.
    ///
    /// @param mayBlock if false, this may throw [RestartException]
    public void finishDecided(ReadCommand command, ConsistencyLevel level, boolean mayBlock) {
        ReplicatedTable table = command.table();
        if (!level.isSerial()
                || table.replicas().areHereOnly() && !hasUnfinishedLwt(command, mayBlock)) {
            return;
        }
        if (!mayBlock) {
            throw RestartException.REPLICAS;
        }
        // A scan sees what a quorum has, as in Cassandra. A vector search is not a transaction.
        if (command.kind() == ReadCommand.Kind.SCAN || table.isTransactional()) {
            return;
        }
        for (int i = 0; i < command.partitions(); i++) {
            Participant partition = new Participant(table, command.partitionOf(i), null);
            var _ = parts.transactions.execute(new PartitionRead(partition, level));
        }
    }

    private boolean hasUnfinishedLwt(ReadCommand command, boolean mayBlock) {
        for (int i = 0; command.isByKey() && i < command.partitions(); i++) {
            byte[] partition = command.partitionOf(i);
            if (parts.transactions.hasUnfinishedLwt(command.table(), partition, mayBlock)) {
                return true;
            }
        }
        return false;
    }

    public PaxosStatistics paxosStatistics() {
        return parts.paxos.statistics();
    }
}
