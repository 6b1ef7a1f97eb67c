package io.helenus.engine.maintenance.healing;

import io.helenus.engine.compaction.OverlapTimestamps;
import io.helenus.engine.maintenance.streaming.IncomingSSTables;
import io.helenus.engine.maintenance.streaming.RangeSet;
import io.helenus.engine.maintenance.streaming.SSTableSlice;
import io.helenus.engine.maintenance.streaming.Transfer;
import io.helenus.engine.maintenance.streaming.TransferException;
import io.helenus.engine.maintenance.streaming.TransferException.Reason;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.replication.sync.RepairTopology;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.verification.VerifiedRange;
import io.helenus.sstable.file.CorruptSSTableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes from intact SSTables the rows that the tombstones in corrupt blocks may have shadowed. The other replicas may
/// have purged those tombstones, so streaming cannot restore them. Only verified rows are removed, and only after a
/// replica with the same verification has streamed its version of them. Blocks; one thread at a time.
final class ShadowedRows {
    private static final Logger LOG = LoggerFactory.getLogger(ShadowedRows.class);

    /// The lost tokens that have one verification, and the SSTables from which they are removed.
    private record Part(VerifiedRange verified, RangeSet tokens, List<SSTable> files) {}

    private final Transfers transfers;
    private final Transfer transfer;
    private final TableStore table;
    private List<Part> parts = List.of();
    private long lapsesAtPlan;

    ShadowedRows(Transfers transfers, Transfer transfer, TableStore table) {
        this.transfers = transfers;
        this.transfer = transfer;
        this.table = table;
    }

    /// Chooses the SSTables, and reserves them so that compaction does not mix them with the streamed rows. A retry
    /// keeps the choice if it can, because the table has streamed SSTables by then.
    ///
    /// @param damages those that may have lost purgeable tombstones
    /// @return the SSTables that the caller has to unreserve
    List<SSTable> reserve(List<SSTableDamage> damages) throws TransferException {
        if (damages.isEmpty()) {
            parts = List.of();
        } else if (parts.isEmpty() || hasLapsed() || !table.tracker().holds(files())) {
            lapsesAtPlan = table.verification().lapses();
            parts = plan(damages);
        }
        if (!parts.isEmpty() && !table.reserve(files())) {
            throw new TransferException(
                    Reason.TRANSIENT, "An SSTable that it has to rewrite is being compacted");
        }
        return files();
    }

    /// Whether a damaged SSTable, perhaps a streamed one, was scrubbed or discarded since the plan was made.
    private boolean hasLapsed() {
        return table.verification().lapses() != lapsesAtPlan;
    }

    private List<SSTable> files() {
        return parts.stream().flatMap(part -> part.files().stream()).distinct().toList();
    }

    private List<Part> plan(List<SSTableDamage> damages) {
        var cluster = transfers.environment().cluster();
        RepairTopology topology = new RepairTopology(cluster::current, cluster.hostId());
        List<VerifiedRange> ranges =
                topology.verifications(table, topology.sharedRanges(table.name().keyspace()));
        RangeSet lost =
                damages.stream().map(SSTableDamage::lost).reduce(RangeSet.EMPTY, RangeSet::plus);
        List<Part> planned = new ArrayList<>();
        List<SSTable> pinned = new ArrayList<>(SSTableSlice.pinAll(table));
        try (OverlapTimestamps outside = new OverlapTimestamps(table, pinned)) {
            pinned.sort(Comparator.comparingLong(file -> file.file().minTimestamp()));
            for (VerifiedRange range : ranges) {
                RangeSet tokens = lost.intersect(RangeSet.between(range.left() + 1, range.right()));
                if (range.isVerified() && range.coversCold() && !tokens.isEmpty()) {
                    planned.add(choose(new Part(range, tokens, pinned), damages, outside));
                }
            }
        } finally {
            pinned.forEach(SSTable::release);
        }
        planned.removeIf(part -> part.files().isEmpty());
        return planned;
    }

    /// Removing rows removes their tombstones too. An SSTable with any is therefore chosen only together with all data
    /// that is as old.
    ///
    /// @param all with all SSTables of the table, by their oldest timestamp
    private static Part choose(Part all, List<SSTableDamage> damages, OverlapTimestamps outside) {
        long newest = Long.MIN_VALUE;
        List<SSTable> others = new ArrayList<>(all.files());
        for (SSTableDamage each : damages) {
            newest = Math.max(newest, each.file().file().maxTimestamp());
            if (each.intact().ranges().intersect(all.tokens()).isEmpty()) {
                others.remove(each.file());
            }
        }
        List<SSTable> chosen = new ArrayList<>();
        boolean keepsOldData = false;
        for (SSTable file : others) {
            SSTableSlice slice = new SSTableSlice(file, all.tokens());
            if (file.file().minTimestamp() > newest || slice.ranges().isEmpty()) {
                continue;
            }
            if (file.isDamaged() || file.isCold()) {
                keepsOldData = true;
            } else if (all.verified().lacks(file)) {
                keepsOldData = keepsOldData || slice.hasData();
            } else if (slice.hasData()) {
                chosen.add(file);
                newest = mayShadow(file) ? Math.max(newest, file.file().maxTimestamp()) : newest;
            }
        }
        if (keepsOldData || outside.memtablesHoldUpTo(newest)) {
            chosen.removeIf(ShadowedRows::mayShadow);
        }
        return new Part(all.verified(), all.tokens(), chosen);
    }

    private static boolean mayShadow(SSTable file) {
        return file.reader().metadata().minDropTime() != Long.MAX_VALUE;
    }

    /// Rewrites the reserved SSTables, in one manifest edit.
    ///
    /// @param refetch has streamed the lost ranges
    /// @param hasNoNewDamage false if the streamed rows may be corrupt too
    void remove(ReplicaRefetch refetch, BooleanSupplier hasNoNewDamage)
            throws TransferException, IOException {
        Map<SSTable, RangeSet> removed = new LinkedHashMap<>();
        for (Part part : parts) {
            RangeSet restored = refetch.restored(part.verified(), part.tokens());
            for (SSTable file : part.files()) {
                assert !part.verified().lacks(file) : "only this node may have unverified rows";
                removed.merge(file, restored, RangeSet::plus);
            }
        }
        removed.values().removeIf(RangeSet::isEmpty);
        if (removed.isEmpty()) {
            return;
        }
        long bytes = removed.keySet().stream().mapToLong(file -> file.file().bytes()).sum();
        if (!transfers.hasSpaceFor(bytes)) {
            LOG.warn(
                    "Table {}: rows that a corrupt SSTable had deleted may reappear; removing them needs {} bytes of free disk space",
                    table,
                    bytes);
            return;
        }
        try (IncomingSSTables rest = new IncomingSSTables(table)) {
            for (Map.Entry<SSTable, RangeSet> each : removed.entrySet()) {
                rest.copy(new SSTableSlice(each.getKey(), each.getValue().complement()), transfer);
            }
            if (!hasNoNewDamage.getAsBoolean() || hasLapsed()) {
                throw new TransferException(
                        Reason.TRANSIENT, "Another SSTable was found corrupt during streaming");
            }
            rest.replace(List.copyOf(removed.keySet()));
        } catch (CorruptSSTableException e) {
            table.engine().noteDamage(e);
            throw e;
        }
    }
}
