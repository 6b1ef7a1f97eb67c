package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.maintenance.streaming.SSTableSlice;
import io.helenus.engine.maintenance.streaming.TransferEnvironment;
import io.helenus.engine.schema.ChangeLogTable;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.gossip.ring.RangeSet;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The rules for the rows of a lost range that may return to this node. Such *stale* rows have missed every deletion since, and the other
/// replicas may have purged the tombstones. But they may also be the only copy that is left. Any thread.
record RegainedRanges(TransferEnvironment environment) {
    private static final Logger LOG = LoggerFactory.getLogger(RegainedRanges.class);

    /// The time that streaming has to fetch a tombstone before a source may purge it.
    private static final long STREAMING_MICROS = TimeUnit.DAYS.toMicros(1);

    RangeSet degraded(ClusterState state, ReplicationGroup group) {
        return DegradedRanges.of(state, group, downNodes(state));
    }

    /// The host ids of the other nodes that are down. Not to be iterated.
    Set<UUID> downNodes(ClusterState state) {
        return state.nodes().values().stream()
                .filter(node -> !node.hostId().equals(environment.cluster().hostId()))
                .filter(node -> !environment.isUp().test(node.endpoint()))
                .map(ClusterNode::hostId)
                .collect(Collectors.toSet());
    }

    /// Selects the SSTables with writes that a purged tombstone may have shadowed: one is newer than its write, and stays for
    /// `gc_grace_seconds`. A timestamp in the future does not date its write.
    ///
    /// @param lostMicros when the rows became stale, if that is known. They have missed no deletion from before then.
    Predicate<SSTable> mayHaveDeletedRows(TableSchema table, OptionalLong lostMicros) {
        long now = environment.storage().wallMicros();
        long grace = TimeUnit.SECONDS.toMicros(table.options().gcGraceSeconds());
        if (lostMicros.isPresent() && lostMicros.getAsLong() > now - grace + STREAMING_MICROS) {
            return _ -> false;
        }
        return file ->
                file.file().minTimestamp() <= now - grace + STREAMING_MICROS
                        || file.file().maxTimestamp() > now + STREAMING_MICROS;
    }

    /// Makes reads of ranges that have returned without streaming fail on this node, durably, until they are healed from their other
    /// replicas ([io.helenus.engine.maintenance.healing]). A table without other replicas serves its stale rows. May fsync.
    ///
    /// @return false if that is not recorded for every table
    boolean requireHealing(ReplicationGroup group, RangeSet ranges) {
        boolean isRecorded = true;
        for (TableSchema schema : group.storedTables()) {
            switch (environment.storage().lookup(schema.id())) {
                case Lookup.Open(TableStore table) ->
                        // The rows of a change log expire, but are never deleted.
                        isRecorded &= ChangeLogTable.isLog(schema) || requireHealing(table, ranges);
                case Lookup.Unavailable(_) -> isRecorded = false;
                case Lookup.Ended(_), Lookup.NotYetKnown(_) -> {}
            }
        }
        return isRecorded;
    }

    private static boolean requireHealing(TableStore table, RangeSet ranges) {
        // The memtables first, as a flush may end in between.
        boolean mayHaveRows =
                !table.isClean()
                        || table.sstables().stream()
                                .anyMatch(file ->
                                        !SSTableSlice.span(file).intersect(ranges).isEmpty());
        try {
            if (mayHaveRows && table.damaged().markStale(ranges)) {
                LOG.warn(
                        "Table {}: {} token ranges have returned to this node without streaming, before their cleanup."
                                + " It serves no reads of them until it has streamed them from the other replicas",
                        table,
                        ranges.ranges().size());
            }
            return true;
        } catch (IOException e) {
            LOG.warn(
                    "Cannot record that table {} has stale token ranges; retrying after the next cleanup",
                    table,
                    e);
            return false;
        }
    }
}
