package io.helenus.engine.replication.counter;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.read.ReadExecutor;
import io.helenus.engine.replication.replica.CounterClock;
import io.helenus.engine.replication.replica.GroupCommit;
import io.helenus.engine.replication.replica.PartitionLocks;
import io.helenus.engine.replication.replica.PartitionLocks.Turn;
import io.helenus.engine.replication.request.ClientErrors;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.replication.write.WriteCompletion;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.MutationReader.Operation;
import io.helenus.engine.util.threads.StripedPool;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.file.SSTableVersionException;
import io.helenus.sstable.model.RestartException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Applies counter increments: under the partition locks, reads this node's shards, adds to them, and writes the result
/// as one ordinary mutation. Runs within the call if the locks are free and the shards are in memory, else on an
/// executor. Increments that wait for a lock are written and replicated together ([GroupCommit]). Any thread.
public final class CounterLeader {
    /// Writes the shards that came of it.
    public interface Shards {
        /// @param end completed later if this returns false
        /// @return whether it is done
        boolean write(WriteBatch resolved, WriteCompletion end);

        /// Whether it sends them all to the replicas of the first token.
        default boolean isReplicated() {
            return false;
        }
    }

    /// Increments that wait for their locks.
    private record Waiting(WriteBatch batch, Shards shards, WriteCompletion end)
            implements GroupCommit.Member {
        /// @param tokens empty if this node is their only replica
        private record Key(ConsistencyLevel level, WriteType type, List<Long> tokens) {}

        @Override
        public @Nullable Object groupKey() {
            if (!isGroupable()) {
                return null;
            }
            List<Long> tokens =
                    shards.isReplicated()
                            ? Arrays.stream(GroupCommit.tokens(batch)).boxed().toList()
                            : List.of();
            return new Key(end.consistency(), end.type(), tokens);
        }

        /// A later member would not see a range deletion, and a full disk accepts a deletion but no increment.
        private boolean isGroupable() {
            MutationReader reader = new MutationReader();
            for (int i = 0; i < batch.count(); i++) {
                if (!MutationReader.hasIncrements(batch.array(i), batch.offset(i))) {
                    return false;
                }
                reader.wrap(batch.array(i), batch.offset(i), batch.length(i));
                for (Operation each = reader.next(); each != Operation.END; each = reader.next()) {
                    if (each == Operation.RANGE_DELETION) {
                        return false;
                    }
                }
            }
            return true;
        }

        @Override
        public boolean isExpired() {
            return end.isExpired();
        }

        @Override
        public void failed(Throwable failure) {
            end.failed(failure);
        }
    }

    private static final int READS_BYTES_KEPT = 1 << 20;

    private final Supplier<ReadExecutor> newReads;
    private final BiFunction<RuntimeException, ConsistencyLevel, CqlException> readFailed;
    private final PartitionLocks queues;
    private final GroupCommit<Waiting> groups;
    private final ClientErrors failures;
    private final CounterClock clock;
    private final Executor executor;
    private final StripedPool<ReadExecutor> idleReads = new StripedPool<>();

    /// @param readFailed turns a failed local read into the client's error
    /// @param executor may wait for a disk
    public CounterLeader(
            Supplier<ReadExecutor> newReads,
            BiFunction<RuntimeException, ConsistencyLevel, CqlException> readFailed,
            PartitionLocks queues,
            IntSupplier recordBytesMax,
            ClientErrors failures,
            CounterClock clock,
            Executor executor) {
        this.newReads = newReads;
        this.readFailed = readFailed;
        this.queues = queues;
        this.failures = failures;
        groups = new GroupCommit<>(queues, recordBytesMax, this::addGroup);
        this.clock = clock;
        this.executor = executor;
    }

    /// The same as the next, for a thread that reads nothing by itself.
    boolean add(WriteBatch increments, Shards shards, WriteCompletion end) {
        ReadExecutor reads = takeReads();
        try {
            return add(reads, increments, shards, end);
        } finally {
            giveBack(reads);
        }
    }

    private void giveBack(ReadExecutor reads) {
        if (reads.bytes() > READS_BYTES_KEPT) {
            reads.close();
        } else {
            idleReads.add(reads);
        }
    }

    private ReadExecutor takeReads() {
        ReadExecutor idle = idleReads.poll();
        return idle == null ? newReads.get() : idle;
    }

    /// @param end must have its error translation set
    /// @return whether it is done
    public boolean add(
            ReadExecutor reads, WriteBatch increments, Shards shards, WriteCompletion end) {
        Turn turn = queues.tryEnter(GroupCommit.tokens(increments));
        if (turn == null) {
            groups.enqueue(new Waiting(increments.copy(), shards, end));
            return false;
        }
        boolean isDone = true;
        try {
            isDone = shards.write(resolve(reads, increments, ReadMode.CACHED, end), end.in(turn));
            return isDone;
        } catch (RestartException e) { // nothing was written
            isDone = false;
            Waiting write = new Waiting(increments.copy(), shards, end);
            executor.execute(() -> groups.resume(write, turn));
            return false;
        } finally {
            if (isDone) {
                turn.end();
            }
        }
    }

    private WriteBatch resolve(
            ReadExecutor reads, WriteBatch increments, ReadMode mode, WriteCompletion end) {
        try {
            return reads.increments().resolve(increments, clock, mode);
        } catch (CorruptSSTableException | SSTableVersionException | UncheckedIOException e) {
            throw readFailed.apply(e, end.consistency());
        }
    }

    /// On the executor, under the partition locks.
    private void addGroup(GroupCommit<Waiting>.Group group) {
        WriteCompletion end =
                new GroupCompletion(group.members().stream().map(Waiting::end).toList())
                        .with(failures)
                        .in(group.turn());
        ReadExecutor reads = takeReads();
        boolean isResolved = false;
        try {
            WriteBatch resolved = resolve(reads, group.batch(), ReadMode.FILL, end);
            isResolved = true;
            if (group.members().getFirst().shards().write(resolved, end)) {
                end.applied();
            }
        } catch (RuntimeException e) {
            if (isResolved) {
                end.failed(e); // the shards may be written, so no increment may be repeated
            } else {
                group.abort(e);
            }
        } finally {
            giveBack(reads);
        }
    }
}
