package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.maintenance.streaming.RangeFetch.Part;
import io.helenus.engine.replication.sync.ReplicaSync;
import io.helenus.engine.replication.sync.ReplicaSyncException;
import io.helenus.engine.replication.sync.SourceRanges;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.TableStore;
import io.helenus.gossip.ring.RangeSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares token ranges of one table with some sources of a part, and writes the rows that this node lacks: by Merkle trees if few
/// differ, and otherwise, or where that fails, by digests of pages. It records each piece that it has finished. Blocks.
final class RowComparison {
    private static final Logger LOG = LoggerFactory.getLogger(RowComparison.class);

    /// As much as a repair segment, for which a replica lists its changed tokens.
    private static final long PIECE_BYTES_MAX = 64 << 20;

    /// For so long a comparison is repeated with sources that are up, but lack a repair session or do not respond.
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Transfers transfers;
    private final Transfer transfer;
    private final TableStore table;
    private final FetchedRanges fetched;
    private final Part part;
    private final Set<UUID> sources;
    private final ReplicaSync.Pace pace;

    /// @param sources those of the part whose rows this node may lack
    RowComparison(
            Transfers transfers,
            Transfer transfer,
            TableStore table,
            Part part,
            Set<UUID> sources,
            SegmentProgress progress) {
        this.transfers = transfers;
        this.transfer = transfer;
        this.table = table;
        this.part = part;
        this.sources = sources;
        fetched = transfer.history().rowsOf(table);
        ReplicaSync.Pace counting = RangeFetch.pace(transfer, progress);
        pace =
                (bytes, mutations) -> {
                    if (mutations > 0 && table.followers() != null) {
                        transfer.noteViewUpdates();
                    }
                    counting.passed(bytes, mutations);
                };
    }

    /// Compares what is left of the part in a segment.
    ///
    /// @param differsLittle whether this node has most of the rows
    /// @param copied a source whose files this node has received as a pending replica; null if there is none
    void run(List<SizedRange> segment, boolean differsLittle, @Nullable UUID copied)
            throws TransferException, ReplicaSyncException {
        if (sources.isEmpty()) {
            fetched.add(part, fetched.left(part).intersect(SizedRange.ranges(segment)));
            return;
        }
        if (differsLittle) {
            compareTrees(pieces(segment), copied);
        }
        // Comparing pages also works around corrupt blocks.
        for (RangeSet piece : pieces(segment)) {
            comparePages(piece);
        }
    }

    private List<RangeSet> pieces(List<SizedRange> segment) {
        RangeSet left = fetched.left(part);
        return SizedRange.pieces(segment, PIECE_BYTES_MAX).stream()
                .map(left::intersect)
                .filter(piece -> !piece.isEmpty())
                .toList();
    }

    private void comparePages(RangeSet piece) throws ReplicaSyncException {
        requireKept(piece);
        Set<UUID> here = Set.of(transfers.environment().cluster().hostId());
        transfers
                .sync()
                .copyRows(
                        table.name().id(),
                        piece.ranges(),
                        new ReplicaSync.Nodes(sources, here, part.fallback()),
                        pace);
        finish(piece);
    }

    private void compareTrees(List<RangeSet> pieces, @Nullable UUID copied)
            throws TransferException {
        RowPuller puller = transfers.puller();
        TableSchema schema =
                transfers.environment().cluster().state().schema().table(table.name().id());
        if (puller == null || schema == null || pieces.isEmpty()) {
            return;
        }
        int extra = transfers.extraComparisons().drainPermits();
        try {
            ParallelTasks.runUntilFailure(
                    transfers.environment().workers(),
                    1 + extra,
                    pieces,
                    piece -> compareTrees(puller, schema, piece, copied));
        } catch (TransferException e) {
            if (!(e.getCause() instanceof ReplicaSyncException)) {
                throw e;
            }
            LOG.debug("{}: cannot compare table {} by Merkle trees", transfer, table, e);
        } finally {
            transfers.extraComparisons().release(extra);
        }
    }

    /// Leaves the piece unfinished if a node cannot read it.
    ///
    /// @throws TransferException if a source stays unreachable, so that the other pieces would fail too
    private void compareTrees(
            RowPuller puller, TableSchema schema, RangeSet piece, @Nullable UUID copied)
            throws TransferException {
        while (true) {
            transfer.requireWanted();
            requireKept(piece);
            try {
                puller.pull(schema, piece.ranges(), sources, copied, pace);
                transfer.unreachableSince.remove(sources);
                finish(piece);
                return;
            } catch (ReplicaSyncException e) {
                if (e.reason() != ReplicaSyncException.Reason.UNREACHABLE) {
                    LOG.debug(
                            "{}: cannot compare a part of table {} by Merkle trees",
                            transfer,
                            table,
                            e);
                    return;
                }
                long now = transfers.environment().nanoTime().getAsLong();
                long waited =
                        now
                                - transfer.unreachableSince.computeIfAbsent(
                                        Set.copyOf(sources), _ -> now);
                if (waited >= RETRY_NANOS || !areSourcesUp()) {
                    throw TransferException.of(e);
                }
            }
            transfers.environment().timer().sleep(PAUSE_NANOS);
        }
    }

    private boolean areSourcesUp() throws TransferException {
        for (UUID each : sources) {
            if (!transfers.isUp(SourceRequest.node(transfers, each).endpoint())) {
                return false;
            }
        }
        return true;
    }

    private void finish(RangeSet piece) {
        requireKept(piece);
        fetched.add(part, piece);
    }

    /// The sources of a pending replica keep their ranges until it has them. Others may lose them in any step of a handover.
    ///
    /// @throws IllegalStateException if the piece has to be planned again
    private void requireKept(RangeSet piece) {
        if (part.isPending()) {
            return;
        }
        ClusterMetadata cluster = transfers.environment().cluster();
        List<UUID> nodes = new ArrayList<>(sources);
        nodes.add(cluster.hostId());
        try {
            new SourceRanges(part.request().state(), part.group(), nodes, piece)
                    .requireKept(cluster.state());
        } catch (ReplicaSyncException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }
}
