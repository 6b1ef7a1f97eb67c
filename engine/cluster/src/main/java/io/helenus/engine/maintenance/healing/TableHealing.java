package io.helenus.engine.maintenance.healing;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.maintenance.healing.ShadowedRows.Loss;
import io.helenus.engine.maintenance.streaming.IncomingSSTables;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.maintenance.streaming.SSTableSlice;
import io.helenus.engine.maintenance.streaming.Transfer;
import io.helenus.engine.maintenance.streaming.TransferException;
import io.helenus.engine.maintenance.streaming.TransferException.Reason;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.schema.ChangeLogTable;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.DamagedFiles.Deletions;
import io.helenus.engine.storage.Ingestion;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.manifest.MissingRanges;
import io.helenus.engine.storage.verification.VerifiedRange;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.sstable.file.CorruptSSTableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Heals the SSTables of one table that were damaged or discarded when it was created. Their token ranges purge no
/// tombstones until then. Blocks; one thread at a time.
final class TableHealing implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TableHealing.class);

    private final Transfers transfers;
    private final TableStore table;
    private final List<SSTable> damaged;
    private final List<MissingRanges.Entry> discarded;
    private final Transfer transfer;
    private final ReplicaRefetch refetch;
    private final ShadowedRows shadowed;
    private @Nullable List<SSTableDamage> verified;
    private boolean isFlushed;

    TableHealing(Transfers transfers, TableStore table) {
        this.transfers = transfers;
        this.table = table;
        damaged = damaged(table);
        discarded = discarded(table);
        RangeFetch fetch = transfers.open("Healing of table " + table);
        transfer = fetch.transfer();
        transfer.setTablesLeft(1);
        refetch = new ReplicaRefetch(transfers, fetch, table);
        shadowed = new ShadowedRows(transfers, transfer, table, refetch);
    }

    static boolean isNeeded(TableStore table) {
        return table.missingRanges() != null || !damaged(table).isEmpty();
    }

    private static List<SSTable> damaged(TableStore table) {
        return table.sstables().stream().filter(SSTable::isDamaged).toList();
    }

    private static List<MissingRanges.Entry> discarded(TableStore table) {
        MissingRanges missing = table.missingRanges();
        return missing == null ? List.of() : missing.entries();
    }

    /// Whether the table has no other damage than this was created for.
    boolean isCurrent() {
        return damaged.containsAll(damaged(table)) && discarded.equals(discarded(table));
    }

    Transfer transfer() {
        return transfer;
    }

    /// May be called again after it has failed.
    void run(ReplicationGroup group) throws TransferException, IOException {
        table.ingestion().defer();
        heal(group);
        table.ingestion().resume();
    }

    private void heal(ReplicationGroup group) throws TransferException, IOException {
        List<SSTableDamage> files = verified();
        List<Loss> purgeable = purgeable(files);
        if (!purgeable.isEmpty()) {
            flushOnce();
        }
        RangeSet corrupt =
                files.stream().map(SSTableDamage::lost).reduce(RangeSet.EMPTY, RangeSet::plus);
        RangeSet missing = RangeSet.EMPTY;
        for (MissingRanges.Entry each : discarded) {
            missing = missing.plus(loss(each).tokens());
        }
        ClusterState state = transfers.environment().cluster().state();
        List<SSTable> reserved = shadowed.reserve(purgeable);
        try {
            refetch.fetch(state, group, missing, true);
            if (purgeable.isEmpty() && purgeable(files).isEmpty()) {
                restoreDiscarded(); // need not wait for the corrupt files
            }
            refetch.fetch(state, group, corrupt, false);
            if (!purgeable.containsAll(purgeable(files))) {
                throw new TransferException(
                        Reason.TRANSIENT, "Lost tombstones have become purgeable during streaming");
            }
            shadowed.classify(schema().options());
            shadowed.requireDecidable(files);
            shadowed.remove(this::isCurrent);
        } catch (CorruptSSTableException e) {
            verified = null; // a file may have more damage by now
            throw e;
        } finally {
            table.unreserve(reserved);
        }
        // A file with purgeable tombstones has to fail reads for as long as another damaged file
        // has the rows that it shadowed. Such files may shadow each other, so they leave together.
        List<SSTableDamage> shadowing = new ArrayList<>();
        for (SSTableDamage each : files) {
            if (purgeable.contains(loss(each))) {
                shadowing.add(each);
            } else {
                retire(List.of(each));
            }
        }
        if (!shadowing.isEmpty()) {
            retire(shadowing);
        }
        restoreDiscarded();
    }

    /// Shadowed rows are removed from SSTables, but those of a range that has returned to this node may still be in a memtable.
    private void flushOnce() throws IOException {
        if (!isFlushed && discarded.stream().anyMatch(entry -> entry.generation() == 0)) {
            Throwable failure = BlockingWaiter.failureOf(table.flush());
            if (failure != null) {
                throw new IOException("Cannot flush the table: " + failure.getMessage(), failure);
            }
            isFlushed = true;
        }
    }

    /// The losses whose tombstones a source may have purged by now.
    private List<Loss> purgeable(List<SSTableDamage> files) throws TransferException {
        List<Loss> found = new ArrayList<>();
        if (ChangeLogTable.isLog(schema())) {
            return found; // its rows expire, but never shadow another
        }
        for (SSTableDamage each : files) {
            if (mayHavePurgedData(Deletions.of(each.file()))) {
                found.add(loss(each));
            }
        }
        for (MissingRanges.Entry each : discarded) {
            if (isOfFile(each)
                    && discarded(table).contains(each)
                    && mayHavePurgedData(table.damaged().deletions(each))) {
                found.add(loss(each));
            }
        }
        return found;
    }

    private static Loss loss(SSTableDamage damage) {
        return new Loss(damage.lost(), damage.file().file().maxTimestamp());
    }

    private Loss loss(MissingRanges.Entry entry) {
        return new Loss(
                RangeSet.between(entry.firstToken(), entry.lastToken()),
                table.damaged().deletions(entry).maxTimestamp());
    }

    /// False for the entry of a missed restore, which has lost no tombstones.
    static boolean isOfFile(MissingRanges.Entry entry) {
        return entry.generation() >= 0;
    }

    private void restoreDiscarded() throws IOException {
        if (discarded(table).stream().noneMatch(discarded::contains)) {
            return;
        }
        for (MissingRanges.Entry each : discarded) {
            if (isOfFile(each)) {
                Loss loss = loss(each);
                RangeSet kept = shadowed.stillVerified(loss);
                table.verification().noteHealed(lapsing(loss.tokens().minus(kept)));
            }
        }
        table.damaged().restoreRanges(discarded);
        LOG.info(
                "Table {}: the missing token ranges have been streamed from other replicas", table);
    }

    private static List<VerifiedRange> lapsing(RangeSet tokens) {
        return tokens.ranges().stream().map(VerifiedRange::none).toList();
    }

    private List<SSTableDamage> verified() throws IOException {
        List<SSTableDamage> known = verified;
        if (known == null || isAnyOutdated(known)) {
            known = new ArrayList<>();
            for (SSTable file : damaged) {
                SSTableDamage damage = SSTableDamage.of(file);
                if (damage != null) {
                    known.add(damage);
                }
            }
            verified = known;
        }
        known.removeIf(each -> !table.sstables().contains(each.file()));
        return known;
    }

    private static boolean isAnyOutdated(List<SSTableDamage> files) throws IOException {
        for (SSTableDamage each : files) {
            if (each.isOutdated()) {
                return true;
            }
        }
        return false;
    }

    private void retire(List<SSTableDamage> damages) throws IOException, TransferException {
        List<SSTable> files = damages.stream().map(SSTableDamage::file).toList();
        RangeSet unverified =
                damages.stream().map(this::unverified).reduce(RangeSet.EMPTY, RangeSet::plus);
        try (IncomingSSTables salvaged = new IncomingSSTables(table)) {
            for (SSTableDamage each : damages) {
                if (salvage(each, salvaged)) {
                    continue;
                }
                if (!isNeeded(table)) {
                    return;
                }
                // A file that the operator has restored may have shadowed rows: plan again.
                throw new TransferException(
                        Reason.TRANSIENT, "A corrupt SSTable was restored or discarded meanwhile");
            }
            long _ = salvaged.publish(Ingestion.Origin.SALVAGE);
        }
        table.damaged().retire(files, lapsing(unverified));
        for (SSTable file : files) {
            LOG.info(
                    "Table {}: healed {} from other replicas. The damaged file is in lost+found; keep a copy before you delete it",
                    table,
                    file);
        }
    }

    /// @return false if the file has left the table
    private boolean salvage(SSTableDamage damage, IncomingSSTables out)
            throws IOException, TransferException {
        SSTable file = damage.file();
        if (table.retain(List.of(file)).isEmpty()) {
            return false;
        }
        try {
            SSTableSlice intact = damage.intact();
            if (!intact.ranges().isEmpty()) {
                transfers.requireDiskSpace(table, file.file().bytes());
                shadowed.salvage(intact, out);
            }
            return true;
        } catch (CorruptSSTableException | UncheckedIOException e) {
            verified = null; // it has more damage by now
            throw e;
        } finally {
            file.release();
        }
    }

    /// The tokens whose verification ends with a damaged file. The next healing needs the others to remove shadowed rows.
    private RangeSet unverified(SSTableDamage damage) {
        if (!shadowed.isPlanned(loss(damage))
                && table.sstables().stream().anyMatch(SSTable::isCold)) {
            // All replicas had the verified rows, so streaming has restored them. Verifying the
            // table again would download its cold SSTables on every replica.
            return RangeSet.EMPTY;
        }
        return damage.lost().minus(shadowed.stillVerified(loss(damage)));
    }

    private TableSchema schema() throws TransferException {
        TableSchema schema =
                transfers.environment().cluster().state().schema().table(table.name().id());
        if (schema == null) {
            throw new TransferException(Reason.TRANSIENT, "The table is being dropped");
        }
        return schema;
    }

    /// Whether a streaming source may have purged tombstones or expired cells that a file had.
    private boolean mayHavePurgedData(Deletions content) throws TransferException {
        // The grace period of a cell with a TTL may be over by the time it expires.
        long graceSeconds = content.hasExpiring() ? 0 : schema().options().gcGraceSeconds();
        long nowSeconds = TimeUnit.MICROSECONDS.toSeconds(table.engine().wallMicros());
        return content.minDropTime() <= nowSeconds - graceSeconds;
    }

    @Override
    public void close() {
        transfer.close();
        table.ingestion().resume();
    }
}
