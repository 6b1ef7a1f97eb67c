package io.helenus.engine.maintenance.healing;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.maintenance.streaming.TransferEnvironment;
import io.helenus.engine.maintenance.streaming.TransferException;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.storage.Healer;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.manifest.MissingRanges;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import io.helenus.gossip.ring.Placement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Heals a node's tables whenever storage reports damage, and retries with backoff. Any thread.
public final class CorruptionHealer implements Healer {
    private static final Logger LOG = LoggerFactory.getLogger(CorruptionHealer.class);
    private static final Backoff BACKOFF = Backoff.ofMillis(1_000, 10_000);

    private final Transfers transfers;
    private final TransferEnvironment environment;
    private final BackgroundTask task;

    private volatile boolean isHealing;

    // Of the round that runs.
    private final Map<TableStore, TableHealing> healings = new LinkedHashMap<>();
    private String error = "";

    private CorruptionHealer(Transfers transfers) {
        this.transfers = transfers;
        environment = transfers.environment();
        BackgroundTasks tasks = environment.tasks();
        task =
                tasks.define("corruption_healing", "Replacing corrupt SSTables from other replicas")
                        .runOn(environment.workers())
                        .retryWith(BACKOFF)
                        .build(this::round);
    }

    /// Heals what is damaged now, and all damage that storage finds later.
    public static CorruptionHealer start(Transfers transfers) {
        CorruptionHealer healer = new CorruptionHealer(transfers);
        transfers.environment().storage().healWith(healer);
        transfers.environment().health().watch(Impairment.HEALING, () -> healer.isHealing);
        healer.clusterChanged();
        return healer;
    }

    /// To be called when a table may have gained or lost replicas. Visits all tables.
    public void clusterChanged() {
        if (environment.storage().tables().stream().anyMatch(TableHealing::isNeeded)) {
            onDamage();
        }
    }

    @Override
    public boolean canHeal(TableStore table) {
        ClusterState state = environment.cluster().current();
        return state != null && replicatedGroup(state, table) != null;
    }

    /// @return null unless the table's ranges have several replicas
    private static @Nullable ReplicationGroup replicatedGroup(
            ClusterState state, TableStore table) {
        ReplicationGroup group = state.schema().groupOf(table.name().id());
        if (group == null
                || group.isSystem()
                || group.replication().strategy() == ReplicationParams.Strategy.LOCAL
                || !state.hasRowsPlaced()) {
            return null;
        }
        Placement placement = Placement.of(state.ring(), state.readBy(group).onRing());
        // Every range has the same number of replicas.
        return placement.rangeCount() > 0 && placement.naturalOfRange(0).size() > 1 ? group : null;
    }

    @Override
    public void onDamage() {
        task.schedule(0);
    }

    private Next round() {
        List<TableStore> tables = new ArrayList<>(environment.storage().tables());
        tables.removeIf(table -> !TableHealing.isNeeded(table));
        tables.sort(Comparator.comparing(TableStore::toString));
        List.copyOf(healings.keySet()).stream()
                .filter(table -> !tables.contains(table))
                .forEach(this::end);
        isHealing = tables.stream().anyMatch(this::canHeal);
        boolean hasFailed = false;
        for (TableStore table : tables) {
            hasFailed |= !heal(table);
        }
        isHealing = !healings.isEmpty();
        return hasFailed ? Next.failed(error) : Next.IDLE;
    }

    /// @return false if it has to be retried
    private boolean heal(TableStore table) {
        ClusterState state = environment.cluster().current();
        ReplicationGroup group = state == null ? null : replicatedGroup(state, table);
        if (group == null) {
            end(table);
            return state == null || acceptLoss(table);
        }
        TableHealing healing = healings.get(table);
        try {
            if (healing == null || !healing.isCurrent()) {
                end(table);
                healing = new TableHealing(transfers, table);
                healings.put(table, healing);
                task.resetBackoff();
                // A write in the lost blocks may still be on its way to the other replicas.
                var _ = BlockingWaiter.resultOf(environment.writeBarrier().earlierWrites());
            }
            healing.run(group);
            end(table);
            return true;
        } catch (TransferException | IOException | RuntimeException e) {
            if (e instanceof TransferException failure && failure.isCancelled()) {
                return true; // the node is shutting down
            }
            String why = String.valueOf(e.getMessage());
            error = "Table %s: %s".formatted(table, why);
            if (healing == null || healing.transfer().setObstacle(why)) {
                LOG.warn("Cannot heal table {} yet: {}; retrying", table, why);
            }
            return false;
        }
    }

    /// The table has lost its other replicas since a file was discarded or a restore was missed.
    private boolean acceptLoss(TableStore table) {
        MissingRanges missing = table.missingRanges();
        if (missing == null) {
            return true;
        }
        try {
            table.verification().lapse();
            table.damaged().restoreRanges(missing.entries());
            if (missing.entries().stream().allMatch(entry -> entry.generation() == 0)) {
                LOG.warn(
                        "Table {} has no other replica: this node serves the rows that it has",
                        table);
            } else if (missing.entries().stream().anyMatch(TableHealing::isOfFile)) {
                LOG.warn(
                        "Table {} has no other replica: the rows of its discarded SSTables are lost",
                        table);
            } else {
                LOG.warn(
                        "This node has missed a restore of table {} and is now its only replica. If the others were removed without streaming, repeat the restore",
                        table);
            }
            return true;
        } catch (IOException e) {
            LOG.warn("Cannot update {} of table {}; retrying", MissingRanges.FILE_NAME, table, e);
            error = "Table %s: %s".formatted(table, e);
            return false;
        }
    }

    private void end(TableStore table) {
        TableHealing ended = healings.remove(table);
        if (ended != null) {
            ended.close();
        }
    }
}
