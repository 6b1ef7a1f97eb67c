package io.helenus.engine.replication.changefeed.horizon;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableCatalog;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.storage.lookup.Lookup;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/// For each change log, the time up to which a consumer may have read it without the changes that this replica has yet to
/// store. The fence of the [ChangeClock] is the same for all logs, and ignores what other replicas have served. Any thread.
final class ServedTimes {
    private static final long NOT_STARTED = Long.MAX_VALUE;

    private final ChangeClock clock;
    private final CoordinatorEnvironment environment;

    // By the id of the log; neither order has an effect.
    private final Map<UUID, Long> horizons = new ConcurrentHashMap<>();
    private final Map<UUID, Long> placementChanges = new ConcurrentHashMap<>();

    private volatile long startMicros = NOT_STARTED;
    private volatile long storedFence;

    ServedTimes(ChangeClock clock, CoordinatorEnvironment environment) {
        this.clock = clock;
        this.environment = environment;
    }

    /// @param fence that the last process had reached, for any log
    void loaded(long fence) {
        storedFence = fence;
    }

    /// To be called before the log is read up to a horizon.
    void raise(UUID log, long horizon) {
        horizons.merge(log, horizon, Math::max);
    }

    long of(ReplicatedTable log) {
        notePlacement(log);
        return Math.max(Math.max(startMicros, storedFence), horizons.getOrDefault(log.id(), 0L));
    }

    /// To be called about once a second, so that a ring change is dated when it happens.
    void refresh() {
        if (startMicros == NOT_STARTED) { // the node may have gained ranges before
            startMicros = now();
        }
        TableCatalog tables = environment.tables();
        for (UUID id : tables.idsWith(TableTrait.CHANGE_FEED)) {
            TableSchema table = tables.schemaOf(id);
            if (table == null) {
                continue;
            }
            switch (tables.lookup(table.options().changeFeed().history().logId())) {
                case Lookup.Open(ReplicatedTable log) -> notePlacement(log);
                case Lookup.Ended(_), Lookup.NotYetKnown(_), Lookup.Unavailable(_) -> {}
            }
        }
        horizons.keySet().removeIf(log -> tables.lookup(log).hasEnded());
        placementChanges.keySet().removeIf(log -> tables.lookup(log).hasEnded());
    }

    /// The former replicas of a range that this node has gained may have served it up to now.
    private void notePlacement(ReplicatedTable log) {
        long changes = log.replicas().placementChanges();
        Long known = placementChanges.get(log.id());
        if (known == null || known != changes) {
            if (known != null) {
                raise(log.id(), now());
            }
            placementChanges.put(log.id(), changes);
        }
    }

    private long now() {
        return Math.max(clock.seen(), environment.clock().micros());
    }
}
