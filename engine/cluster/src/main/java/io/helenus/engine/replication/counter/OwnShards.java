package io.helenus.engine.replication.counter;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.lineage.StateFile;
import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.replication.replica.ShardSelector;
import io.helenus.engine.replication.sync.RepairTopology;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.metadatalog.MetadataFiles;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The counter shards that this node may continue, by the rule in the package's description. The thread that starts and
/// closes the node calls [#load] and [#saveClean]; the rest is for any thread.
public final class OwnShards {
    private static final Logger LOG = LoggerFactory.getLogger(OwnShards.class);

    /// Written by release 1.0 and earlier, whose one id says nothing about lost ranges.
    private static final String LEGACY_FILE = "counter-shard";

    private final StateFile file;
    private final RandomGenerator random;
    private final Map<UUID, TableShards> tables = new ConcurrentHashMap<>();
    private volatile boolean isConfirmed;
    private @Nullable RepairTopology topology; // null until it is loaded

    public OwnShards(MetadataFiles files, RandomGenerator random) {
        file = new StateFile(files, "counter-shards", 1);
        this.random = random;
    }

    /// Takes over the shards of the previous process. Call it when the tables are open, before the commit log is replayed.
    ///
    /// @param isSuspect whether the node is known to lack writes, or its directory to be a copy
    public void load(StorageEngine storage, RepairTopology ring, boolean isSuspect)
            throws IOException {
        ClusterState state = ring.state();
        if (isShared(state)) {
            for (TableStore store : storage.tables()) {
                TableSchema table = Objects.requireNonNull(state).schema().table(store.name().id());
                if (table != null && table.isCounter()) {
                    var _ = open(store);
                }
            }
        }
        for (SavedShards saved : file.read(SavedShards::readAll, List.<SavedShards>of())) {
            TableShards table = tables.get(saved.table());
            if (table != null && !isSuspect) {
                table.inherit(
                        saved,
                        ring.verifications(table.store, ring.sharedRanges(table.store.name().id())),
                        storage.wallMicros() / 1_000);
            }
        }
        delete(LEGACY_FILE);
        delete(file.name());
        topology = ring;
        save(false);
    }

    /// Below feature level 7 an older release may run in between, and remove rows without updating the file.
    private static boolean isShared(@Nullable ClusterState state) {
        return state != null
                && state.nodes().size() > 1
                && state.featureLevel() >= FeatureLevel.COUNTER_SHARD_FILE;
    }

    private void delete(String name) throws IOException {
        if (file.files().exists(name)) {
            file.files().delete(name);
            file.files().forceDirectory();
        }
    }

    public ShardSelector selector(ClusterReplicas replicas) {
        return (store, token) -> {
            boolean mayInherit = isConfirmed; // first: a confirmation may follow abandon()
            TableShards table = tables.get(store.name().id());
            return (table != null && table.store == store ? table : open(store))
                    .shardOf(token, replicas, mayInherit);
        };
    }

    private synchronized TableShards open(TableStore store) {
        tables.values().removeIf(each -> each.store.isClosed());
        return tables.compute(
                store.name().id(),
                (_, known) ->
                        known != null && known.store == store
                                ? known
                                : new TableShards(store, random.nextLong()));
    }

    /// Peers have confirmed that no other process has started from this data directory.
    public void confirm() {
        isConfirmed = true;
    }

    /// Gives up all shards, because another process may have continued them.
    public synchronized void abandon() {
        tables.clear();
    }

    /// Call it after the commit log has been fsynced and closed, while the tables are still open.
    public void saveClean() {
        save(true);
    }

    private void save(boolean isClean) {
        List<SavedShards> all =
                tables.values().stream()
                        .filter(table -> !table.store.isClosed())
                        .map(table -> table.toSaved(isClean))
                        .sorted(Comparator.comparing(SavedShards::table))
                        .toList();
        if (all.isEmpty() || topology == null || !isShared(topology.state())) {
            return;
        }
        try {
            file.write(out -> out.list(all, (to, each) -> each.write(to)));
        } catch (IOException e) {
            LOG.warn(
                    "Cannot write {}: {}; the next start begins new counter shards",
                    file.files().describe(file.name()),
                    e.getMessage());
        }
    }
}
