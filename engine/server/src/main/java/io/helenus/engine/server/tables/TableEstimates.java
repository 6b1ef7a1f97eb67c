package io.helenus.engine.server.tables;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.EstimateTables;
import io.helenus.engine.schema.system.EstimateTables.RangeType;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.read.TokenKeys;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.Replicas;
import io.helenus.gossip.ring.Ring;
import io.helenus.gossip.ring.RingLayout;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.file.SSTableMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Estimates the size of each table within this node's primary token ranges. Tokens are hashes, so an SSTable's
/// partitions are assumed to be evenly spread over the node's ranges between its first and last token. A partition
/// that is in several SSTables is counted once for each. Any thread.
///
/// @param cluster null before the node is in one
public record TableEstimates(
        StorageEngine storage,
        Supplier<@Nullable ClusterState> cluster,
        UUID self,
        String datacenter) {
    /// Partitions that are spread over a token range.
    ///
    /// @param tokens how many of its tokens are the node's
    private record Spread(TokenRange span, double tokens, long partitions, long bytes) {
        static Spread over(List<TokenRange> held, TokenRange span, long partitions, long bytes) {
            double tokens = 0;
            for (TokenRange range : held) {
                tokens += tokensOf(range, span);
            }
            return new Spread(span, tokens, partitions, bytes);
        }

        /// How many of them lie in a range that does not go around the end of the ring.
        double in(TokenRange range) {
            if (span.first() == span.right()) {
                return range.overlaps(span) ? partitions : 0;
            }
            return tokens == 0 ? 0 : tokensOf(range, span) / tokens * partitions;
        }

        private static double tokensOf(TokenRange range, TokenRange span) {
            double from = Math.max((double) span.first(), (double) range.left());
            double to = Math.min((double) span.right(), (double) range.right());
            return Math.max(0, to - from);
        }
    }

    /// The token ranges of this node under one replication.
    private record Ranges(List<TokenRange> held, List<TokenRange> primary) {}

    /// The estimates for the ranges whose reads this node serves now.
    public EstimateTables.Estimates current() {
        ClusterState state = cluster.get();
        if (state == null) {
            return (_, _) -> List.of();
        }
        List<TokenRange> local = localPrimary(state.layout().withoutChanges());
        Map<ReplicationParams, Ranges> known = new HashMap<>();
        return (keyspace, table) -> {
            ReplicationParams replication = ReplicationGroup.of(keyspace, table).replication();
            Ranges ranges = known.computeIfAbsent(replication, _ -> ranges(state, replication));
            List<Spread> spreads = spreads(storage.table(table.id()), ranges.held);
            List<EstimateTables.Row> rows = new ArrayList<>();
            add(table, RangeType.PRIMARY, ranges.primary, spreads, rows);
            add(table, RangeType.LOCAL_PRIMARY, local, spreads, rows);
            return rows;
        };
    }

    /// Each token counts by the ring of its region, so the ranges of a data centre's nodes cover the ring once, also between steps.
    private List<TokenRange> localPrimary(RingLayout layout) {
        List<TokenRange> ranges = new ArrayList<>();
        for (RingLayout.Region region : layout.regions()) {
            Ring ring = region.ring().inDataCenter(datacenter);
            if (ring.member(self) == null) {
                continue; // it has yet to join there, or has left
            }
            for (TokenRange own : unwrapped(ring.rangesOf(self))) {
                region.tokens().ranges().stream()
                        .map(own::intersect)
                        .filter(Objects::nonNull)
                        .forEach(ranges::add);
            }
        }
        return ranges;
    }

    private Ranges ranges(ClusterState state, ReplicationParams replication) {
        Placement placement = state.readPlacement(replication);
        return new Ranges(
                ranges(placement, replicas -> replicas.contains(self)),
                ranges(placement, this::isFirstOf));
    }

    private boolean isFirstOf(Replicas replicas) {
        return !replicas.isEmpty() && replicas.get(0).hostId().equals(self);
    }

    private static List<TokenRange> ranges(Placement placement, Predicate<Replicas> wanted) {
        List<TokenRange> ranges = new ArrayList<>();
        for (int i = 0; i < placement.rangeCount(); i++) {
            if (wanted.test(placement.naturalOfRange(i))) {
                ranges.add(placement.range(i));
            }
        }
        return unwrapped(ranges);
    }

    private static List<TokenRange> unwrapped(List<TokenRange> ranges) {
        List<TokenRange> parts = new ArrayList<>();
        ranges.forEach(range -> parts.addAll(range.unwrapped()));
        return parts;
    }

    private static List<Spread> spreads(@Nullable TableStore store, List<TokenRange> held) {
        List<Spread> spreads = new ArrayList<>();
        if (store == null) {
            return spreads;
        }
        long unflushed = store.memtablePartitions();
        if (unflushed > 0) {
            spreads.add(Spread.over(held, TokenRange.ALL, unflushed, store.memtableBytes()));
        }
        for (SSTable file : store.sstables()) {
            if (file.isOpen()) {
                SSTableMetadata metadata = file.reader().metadata();
                spreads.add(
                        Spread.over(
                                held,
                                TokenKeys.range(metadata.firstKey(), metadata.lastKey()),
                                metadata.partitions(),
                                metadata.itemBytes()));
            }
        }
        return spreads;
    }

    private static void add(
            TableSchema table,
            RangeType type,
            List<TokenRange> ranges,
            List<Spread> spreads,
            List<EstimateTables.Row> rows) {
        for (TokenRange range : ranges) {
            double partitions = 0;
            double bytes = 0;
            for (Spread spread : spreads) {
                double here = spread.in(range);
                partitions += here;
                bytes += here * spread.bytes / spread.partitions;
            }
            rows.add(
                    new EstimateTables.Row(
                            table.keyspace(),
                            table.name(),
                            type,
                            range.left(),
                            range.right(),
                            partitions == 0 ? 0 : Math.round(bytes / partitions),
                            Math.round(partitions)));
        }
    }
}
