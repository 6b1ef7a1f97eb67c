package io.helenus.engine.storage;

import io.helenus.engine.cluster.barrier.WriteBarrier;
import io.helenus.engine.cluster.clock.ClockGuard;
import io.helenus.engine.cluster.fairness.ServiceLevelScheduler;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.messaging.Timing;
import io.helenus.engine.cluster.placement.ClusterEpochs;
import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.NodeTimeouts;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.cluster.placement.TableCatalog;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.Coordinator;
import io.helenus.engine.replication.CoordinatorComponents;
import io.helenus.engine.replication.read.ReadExecutor;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.replication.write.MutationBatch;
import io.helenus.engine.replication.write.WriteCompletion;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.TableOptions;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.engine.storage.read.RowResult;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.clock.WallClock;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.Location;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.DroppedCells;
import io.helenus.sstable.model.RowReader;
import io.helenus.sstable.model.RowWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Counters of a [OneTable], added to as requests do, and read as they read them.
final class Counters {
    /// The epochs of a node without peers.
    private static final ClusterEpochs NO_PEERS =
            new ClusterEpochs() {
                @Override
                public long epoch() {
                    return Long.MAX_VALUE;
                }

                @Override
                public long oldestServed() {
                    return 0;
                }

                @Override
                public void whenAt(long epoch, Runnable then) {
                    throw new IllegalStateException("There is no later epoch");
                }
            };

    static final UUID HOST = new UUID(5, 6);
    static final int COLUMN = 2;

    private final OneTable table;
    private Coordinator coordinator;
    private ReadExecutor reads;

    Counters(OneTable table) {
        this.table = table;
        coordinator = newCoordinator();
        reads = coordinator.newReads();
    }

    private Coordinator newCoordinator() {
        return new CoordinatorComponents(
                        table.node.engine(),
                        alone(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
                                HOST,
                                () -> table.node.wallMicros.getAsLong(),
                                new Random(1),
                                table.node.executor::add))
                .coordinator;
    }

    /// After the node has started again.
    void restarted() {
        coordinator = newCoordinator();
        reads = coordinator.newReads();
    }

    ReplicatedTable served() {
        return new ReplicatedTable(
                table.store(),
                coordinator.replicas().of("ks", new UUID(0, 1), ReplicationParams.simple(1)),
                false,
                TableOptions.DEFAULT,
                0,
                DroppedCells.NONE);
    }

    /// What became of an addition.
    static final class End extends WriteCompletion {
        boolean isWritten;
        @Nullable CqlException failure;

        End() {
            super(ConsistencyLevel.ONE, WriteType.COUNTER);
        }

        @Override
        protected void written() {
            isWritten = true;
        }

        @Override
        protected void notWritten(CqlException met) {
            failure = met;
        }
    }

    static ByteWriter increment(int partition, int row, long timestamp, long delta) {
        return add(Cql.mutation(partition), row, timestamp, delta).finish();
    }

    static MutationWriter add(MutationWriter to, int row, long timestamp, long delta) {
        ByteWriter value = to.beginRow(new ByteWriter().writeBytes(Cql.row(row)));
        new RowWriter().beginRow(value, timestamp).increment(COLUMN, timestamp, delta).end();
        to.endRow(true);
        return to;
    }

    /// As far as it gets without the executor.
    End start(ByteWriter increments) {
        table.node.runAgents();
        End end = new End();
        end.isWritten = coordinator.add(reads, served(), increments, end);
        return end;
    }

    End start(MutationBatch increments) {
        table.node.runAgents();
        End end = new End();
        end.isWritten = coordinator.add(reads, increments, end);
        return end;
    }

    void add(int partition, int row, long timestamp, long delta) {
        End end = start(increment(partition, row, timestamp, delta));
        for (int i = 0; i < 4 && !end.isWritten; i++) {
            table.node.runExecutor();
            table.node.runAgents();
        }
        if (!end.isWritten) {
            throw new AssertionError("Not written", end.failure);
        }
    }

    /// The total; null if there is none.
    @Nullable Long get(int partition, int row) {
        RowResult result = new RowResult();
        byte[] key = Cql.key(partition, Cql.row(row));
        int[] wanted = {COLUMN};
        int[] slots = {RowReader.UNWANTED, RowReader.UNWANTED, 0};
        RowReader reader = new RowReader();
        try (ReadView view = table.store().read(table.node.context())) {
            if (!view.readRow(key, 0, key.length, wanted, ReadMode.FILL, result)) {
                return null;
            }
            reader.openRow(
                    key,
                    0,
                    key.length,
                    result.array(),
                    result.offset(),
                    result.length(),
                    slots,
                    1,
                    0);
            if (reader.cellLength(0) < 0) {
                return null;
            }
            if (reader.cellLength(0) != Long.BYTES) {
                throw new AssertionError("A total of %d bytes".formatted(reader.cellLength(0)));
            }
            return ByteWriter.getLong(reader.cellArray(), reader.cellOffset(0));
        }
    }

    /// Of a node that has no others.
    ///
    /// @param random for any thread
    /// @param executor runs what may wait for a disk
    static CoordinatorEnvironment alone(
            InetSocketAddress self,
            UUID hostId,
            WallClock wallMicros,
            RandomGenerator random,
            Executor executor) {
        Timer never = (_, _) -> {};
        Timing timing = new Timing(() -> 1_000 * wallMicros.getAsLong(), wallMicros, never, random);
        return new CoordinatorEnvironment(
                self,
                hostId,
                (_, _) -> hostId.getMostSignificantBits(),
                ClockGuard.trusting(wallMicros),
                timing,
                new Messenger(Endpoint.of(self), timing, () -> 0, _ -> false),
                new ClusterReplicas(hostId, new Location("dc1", "rack1"), () -> null),
                new TableCatalog() {
                    @Override
                    public Lookup<ReplicatedTable> lookup(UUID id, long schemaEpoch) {
                        return new Lookup.NotYetKnown<>(id);
                    }

                    @Override
                    public @Nullable TableSchema schemaOf(UUID id) {
                        return null;
                    }

                    @Override
                    public List<UUID> idsWith(TableTrait trait) {
                        return List.of();
                    }
                },
                NO_PEERS,
                (_, _, _, _, _) -> false,
                new WriteBarrier(
                        new NodeTimeouts(RequestTimeouts.DEFAULT, timing.nanoTime()),
                        List::of,
                        _ -> false,
                        never,
                        timing.nanoTime()),
                executor,
                executor,
                ServiceLevelScheduler.withoutLevels(),
                new BackgroundTasks((_, _) -> {}, () -> 0));
    }
}
