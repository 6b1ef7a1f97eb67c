package io.helenus.engine.replication.sync;

import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.paxos.Ballot;
import io.helenus.engine.replication.paxos.PaxosStateRow;
import io.helenus.engine.replication.read.RepairRound;
import io.helenus.engine.replication.read.ReplicaDiff;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.replica.protocol.GracePeriod;
import io.helenus.engine.replication.replica.protocol.KeyRange;
import io.helenus.engine.replication.replica.protocol.ReadRequest;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.sync.ReplicaSyncException.Reason;
import io.helenus.engine.replication.view.update.BaseTableWriter;
import io.helenus.engine.replication.view.update.IncomingBaseRows;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Copies the rows of token ranges to the nodes that lack them, for streaming and repair. Deletions and timestamps are
/// preserved, so it is idempotent and may run alongside writes. It compares one page at a time, by digest as long as the
/// nodes agree. Blocks, so it is for virtual threads.
public final class ReplicaSync {
    /// Called after each page. It may block to throttle the transfer, or throw to abort it.
    @FunctionalInterface
    public interface Pace {
        /// @param bytes that nodes have returned
        /// @param mutations of one partition each that a node lacked
        void passed(long bytes, int mutations);
    }

    /// The nodes that take part, by host id.
    ///
    /// @param sources whose rows are copied
    /// @param targets that receive what they lack; their own rows are copied to the other targets, too
    /// @param fallback replicas that own the ranges, read wherever a node has a corrupt SSTable; if this is empty,
    ///     corruption fails the sync
    public record Nodes(Set<UUID> sources, Set<UUID> targets, Set<UUID> fallback) {
        /// Only topology changes have fallback replicas.
        WriteOrigin origin() {
            return fallback.isEmpty() ? WriteOrigin.REPAIR : WriteOrigin.STREAM;
        }
    }

    /// Reduces what a target receives.
    @FunctionalInterface
    interface Filter {
        /// @return null if nothing is left of the mutation
        @Nullable ByteWriter apply(ReplicaNode target, ByteWriter mutation);
    }

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaSync.class);
    private static final int ROWS_MAX = 1 << 16;
    private static final int BYTES_MAX = 1 << 20;

    private final ReplicaClient calls;
    private final ClusterReplicas replicas;
    private final StorageEngine storage;
    private final DurabilityBarrier barrier;
    private final Function<ReplicaNode, CompletionStage<Void>> feedStateOf;
    private final BaseTableWriter baseTables;
    private final Runnable onPaxosCopied;

    public ReplicaSync(
            ReplicaClient calls,
            ClusterReplicas replicas,
            StorageEngine storage,
            DurabilityBarrier barrier,
            Function<ReplicaNode, CompletionStage<Void>> feedStateOf,
            BaseTableWriter baseTables,
            Runnable onPaxosCopied) {
        this.baseTables = baseTables;
        this.onPaxosCopied = onPaxosCopied;
        this.calls = calls;
        this.replicas = replicas;
        this.storage = storage;
        this.barrier = barrier;
        this.feedStateOf = feedStateOf;
    }

    /// Starts a transfer whose result is to survive a power loss.
    ///
    /// @param targets host ids of all nodes that may receive rows
    public SyncSession begin(Collection<UUID> targets) throws ReplicaSyncException {
        return new SyncSession(barrier, live(targets));
    }

    /// Copies the rows of a table. They are durable only after [SyncSession#makeDurable].
    ///
    /// @throws ReplicaSyncException if a node fails; rows that were copied before stay
    public void copyRows(UUID table, List<TokenRange> ranges, Nodes nodes, Pace pace)
            throws ReplicaSyncException {
        copy(table, ranges, nodes, (_, mutation) -> mutation, pace);
    }

    /// Begins to make key ranges equal on some replicas.
    ///
    /// @param sources the nodes that send their rows; the others do so only if their digest matches no source's
    /// @param ranges ascending
    public RowExchange exchange(
            UUID table, List<ReplicaNode> nodes, List<ReplicaNode> sources, List<KeyRange> ranges) {
        return new RowExchange(this, calls, storage, table, nodes, sources, ranges);
    }

    /// See [BaseTableWriter#incoming].
    public IncomingBaseRows incomingBaseRows(
            TableStore table, RangeSet ranges, List<SSTable> files, BooleanSupplier isObsolete) {
        return baseTables.incoming(table, ranges, files, isObsolete);
    }

    /// See [SyncSession#makeViewUpdatesDurable].
    public void makeViewUpdatesDurable() {
        SyncSession.makeViewUpdatesDurable(barrier);
    }

    /// Copies the Paxos state of a keyspace. Call this before [#copyRows], so that the rows include every commit that
    /// the copied state refers to.
    ///
    /// @param tables of the keyspace
    /// @param pending the targets that do not serve reads of these ranges yet
    public void copyPaxosState(
            Collection<TableSchema> tables,
            List<TokenRange> ranges,
            Nodes nodes,
            Set<UUID> pending,
            Pace pace)
            throws ReplicaSyncException {
        List<UUID> shared = new ArrayList<>();
        List<UUID> regional = new ArrayList<>();
        for (TableSchema table : tables) {
            (table.options().dynamodb().isRegional() ? regional : shared).add(table.id());
        }
        copy(PaxosStateRow.table(), ranges, nodes, new PaxosStateFilter(shared, pending), pace);
        for (Nodes region : regional.isEmpty() ? List.<Nodes>of() : byRegion(nodes)) {
            Filter filter = new PaxosStateFilter(regional, pending);
            copy(PaxosStateRow.table(), ranges, region, filter, pace);
        }
        copyPromiseLimit(nodes);
        onPaxosCopied.run();
    }

    /// Splits the nodes by data centre. A new data centre has no source, and begins with blank registers.
    private List<Nodes> byRegion(Nodes nodes) throws ReplicaSyncException {
        List<Nodes> regions = new ArrayList<>();
        for (String datacenter :
                live(nodes.targets()).stream().map(ReplicaNode::datacenter).distinct().toList()) {
            Set<UUID> sources = in(datacenter, nodes.sources());
            if (!sources.isEmpty()) {
                regions.add(
                        new Nodes(
                                sources,
                                in(datacenter, nodes.targets()),
                                in(datacenter, nodes.fallback())));
            }
        }
        return regions;
    }

    private Set<UUID> in(String datacenter, Set<UUID> hosts) {
        Set<UUID> there = new LinkedHashSet<>();
        for (UUID host : hosts) {
            ReplicaNode node = replicas.node(host);
            if (node != null && node.datacenter().equals(datacenter)) {
                there.add(host);
            }
        }
        return there;
    }

    /// A source that has crashed has lost promises, and only its promise limit stands for them.
    private void copyPromiseLimit(Nodes nodes) throws ReplicaSyncException {
        Ballot latest = Ballot.NONE;
        for (ReplicaNode source : live(nodes.sources())) {
            Ballot limit = promiseLimit(source);
            latest = limit.isAfter(latest) ? limit : latest;
        }
        if (!latest.isNone()) {
            ByteWriter mutation = new PaxosStateRow().inherit(latest, calls.nowMillis() * 1_000);
            List<ReplicaDiff.Missing> writes =
                    live(nodes.targets()).stream()
                            .map(target -> new ReplicaDiff.Missing(target, mutation))
                            .toList();
            int _ = write(PaxosStateRow.table(), writes, nodes.origin());
        }
    }

    private Ballot promiseLimit(ReplicaNode source) throws ReplicaSyncException {
        long token = PaxosStateRow.limitToken();
        List<KeyRange> range = List.of(SyncRanges.keys(TokenRange.between(token, token)));
        ReadRequest request =
                new ReadRequest(
                        PaxosStateRow.table(), ROWS_MAX, BYTES_MAX, GracePeriod.OF_SYNC, range);
        SyncPage page = new SyncPage(calls, storage, request, List.of(source), false);
        SyncPage.Failure failure = page.read();
        if (failure != null && failure.isCorruption()) {
            // The lost promises were made before the source's last start.
            return new Ballot(calls.nowMillis() * 1_000, Long.MIN_VALUE);
        } else if (failure != null) {
            throw failure.toException();
        }
        Ballot limit = Ballot.NONE;
        try (RowCursor rows = page.result().responses().getFirst().open(0, false)) {
            while (limit.isNone() && rows.next() != RowCursor.Kind.END) {
                if (rows.kind() == RowCursor.Kind.ROW) {
                    limit = new PaxosStateRow().limitToInherit(rows);
                }
            }
        }
        return limit;
    }

    /// Copies the change feed clocks and holds of some nodes to this one, durably. Call this before [#copyRows], so that
    /// the rows include the changes of every hold that was released before.
    public void copyFeedState(Set<UUID> sources) throws ReplicaSyncException {
        for (ReplicaNode source : live(sources)) {
            Throwable failure = BlockingWaiter.failureOf(feedStateOf.apply(source));
            if (failure != null) {
                throw new ReplicaSyncException(
                        Reason.UNREACHABLE,
                        "The change feed state of %s was not copied: %s"
                                .formatted(source, Callbacks.cause(failure).getMessage()));
            }
        }
    }

    private void copy(UUID table, List<TokenRange> ranges, Nodes nodes, Filter filter, Pace pace)
            throws ReplicaSyncException {
        List<ReplicaNode> targets = live(nodes.targets());
        Set<ReplicaNode> usual = new LinkedHashSet<>(targets);
        usual.addAll(live(nodes.sources()));
        SyncRanges left = new SyncRanges(ranges);
        int bytesMax = Math.min(BYTES_MAX, calls.repairBytesMax());
        Map<ReplicaNode, String> corrupt = new LinkedHashMap<>(); // in the next page
        boolean isDigest = usual.size() > 1;
        while (!left.isEmpty()) {
            requireSameAddresses(usual);
            ReadRequest question =
                    new ReadRequest(
                            table, ROWS_MAX, bytesMax, GracePeriod.OF_SYNC, left.nextPage());
            SyncPage page =
                    new SyncPage(
                            calls, storage, question, readable(usual, nodes, corrupt), isDigest);
            SyncPage.Failure failure = page.read();
            if (failure != null) {
                if (!failure.isCorruption() || nodes.fallback().isEmpty()) {
                    throw failure.toException();
                }
                // The node may hold the only copy of a write, so as little as possible is skipped.
                if (!left.narrow()) {
                    corrupt.put(failure.node(), failure.text());
                    isDigest = false;
                }
                continue;
            }
            targets.stream().filter(corrupt::containsKey).forEach(page::assumeEmpty);
            int written =
                    isDigest ? 0 : write(table, missing(page, targets, filter), nodes.origin());
            if (!isDigest || page.isSame()) {
                left.advance(page.result());
                if (corrupt.isEmpty()) {
                    left.widen();
                }
                corrupt.forEach((node, text) -> logSkipped(table, node, text));
                corrupt.clear();
            }
            isDigest = page.isSame();
            pace.passed(page.bytes(), written);
        }
    }

    /// A node can restart elsewhere between two pages, and another node can take its address.
    private void requireSameAddresses(Set<ReplicaNode> nodes) throws ReplicaSyncException {
        for (ReplicaNode node : nodes) {
            ReplicaNode now = replicas.node(node.member().hostId());
            if (!node.isSelf() && (now == null || !now.endpoint().equals(node.endpoint()))) {
                throw new ReplicaSyncException(
                        Reason.UNREACHABLE, "%s is no longer at that address".formatted(node));
            }
        }
    }

    /// The nodes from which the next page is read.
    private List<ReplicaNode> readable(
            Set<ReplicaNode> usual, Nodes nodes, Map<ReplicaNode, String> corrupt)
            throws ReplicaSyncException {
        Set<ReplicaNode> readable = new LinkedHashSet<>(usual);
        Set<UUID> sound = new LinkedHashSet<>(nodes.fallback());
        corrupt.keySet().forEach(node -> sound.remove(node.member().hostId()));
        if (sound.size() < nodes.fallback().size()) {
            if (sound.isEmpty()) {
                throw noSoundReplica(corrupt);
            }
            readable.addAll(live(sound));
        }
        readable.removeAll(corrupt.keySet());
        return List.copyOf(readable);
    }

    private static ReplicaSyncException noSoundReplica(Map<ReplicaNode, String> corrupt) {
        return new ReplicaSyncException(
                Reason.NO_SOUND_REPLICA,
                "No replica has a sound copy of some rows: %s. Restore the SSTable from a backup, or scrub or discard it on that node"
                        .formatted(
                                corrupt.entrySet().stream()
                                        .map(each ->
                                                each.getKey().endpoint() + " " + each.getValue())
                                        .collect(Collectors.joining("; "))));
    }

    private void logSkipped(UUID table, ReplicaNode node, String text) {
        if (calls.mayLog("corrupt " + node + " " + table)) {
            LOG.warn(
                    "{} has a corrupt SSTable ({}); the affected rows are streamed from the other replicas. Scrub or discard the file there, then run repair",
                    node,
                    text);
        }
    }

    /// @throws ReplicaSyncException if one of the nodes is down
    public List<ReplicaNode> live(Collection<UUID> hostIds) throws ReplicaSyncException {
        List<ReplicaNode> nodes = new ArrayList<>();
        for (UUID hostId : hostIds) {
            ReplicaNode node = replicas.node(hostId);
            if (node == null) {
                throw new ReplicaSyncException(
                        Reason.UNREACHABLE, "The cluster has no node " + hostId);
            }
            if (!node.isUp()) {
                throw new ReplicaSyncException(Reason.UNREACHABLE, "%s is down".formatted(node));
            }
            nodes.add(node);
        }
        return nodes;
    }

    private static List<ReplicaDiff.Missing> missing(
            SyncPage page, List<ReplicaNode> targets, Filter filter) throws ReplicaSyncException {
        List<ReplicaDiff.Missing> missing = new ArrayList<>();
        for (ReplicaDiff.Missing each : page.differences()) {
            ByteWriter mutation =
                    targets.contains(each.replica())
                            ? filter.apply(each.replica(), each.mutation())
                            : null;
            if (mutation != null) {
                missing.add(new ReplicaDiff.Missing(each.replica(), mutation));
            }
        }
        return missing;
    }

    /// @return the number of mutations
    int write(UUID table, List<ReplicaDiff.Missing> missing, WriteOrigin origin)
            throws ReplicaSyncException {
        BlockingWaiter wakeup = new BlockingWaiter();
        RepairRound round = new RepairRound(calls, table, missing, origin, wakeup);
        while (!round.hasFailed() && round.beginStep()) {
            wakeup.await(round::isOver);
        }
        if (round.hasFailed()) {
            List<RepairRound.Failure> failures = round.failures();
            throw new ReplicaSyncException(
                    failures.stream().anyMatch(RepairRound.Failure::isRefusal)
                            ? Reason.REJECTED
                            : Reason.UNREACHABLE,
                    failures.stream()
                            .map(each ->
                                    "%s failed to write missing rows: %s"
                                            .formatted(each.replica(), each.reason()))
                            .collect(Collectors.joining("; ")));
        }
        return missing.size();
    }
}
