package io.helenus.engine.maintenance.healing;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.health.Capability;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.maintenance.streaming.QuorumOverlap;
import io.helenus.engine.maintenance.streaming.QuorumOverlap.Copy;
import io.helenus.engine.maintenance.streaming.QuorumOverlap.Verdict;
import io.helenus.engine.maintenance.streaming.RolledBackSources;
import io.helenus.engine.maintenance.streaming.SSTableReceiver;
import io.helenus.engine.maintenance.streaming.SizedRange;
import io.helenus.engine.maintenance.streaming.Transfer;
import io.helenus.engine.maintenance.streaming.TransferException;
import io.helenus.engine.maintenance.streaming.TransferException.Reason;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.maintenance.streaming.VerificationCheck.Result;
import io.helenus.engine.replication.sync.ReplicaSyncException;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.verification.VerifiedRange;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.RangeSet;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/// Streams token ranges of one table that this node has lost from their other replicas. It remembers what each has sent,
/// so a call after a failure resumes. Blocks; one thread at a time.
final class ReplicaRefetch {
    /// A source heals itself too, so it is skipped only after it has reported corruption this often.
    private static final int CORRUPT_REPORTS_MAX = 3;

    private final Transfers transfers;
    private final Transfer transfer;
    private final TableStore table;
    private final UUID self;
    private final RolledBackSources rolledBack;
    private final Map<UUID, RangeSet> received = new TreeMap<>(); // by source
    private final Map<UUID, Integer> corruptReports = new HashMap<>(); // never iterated
    private long bytesDone;
    private RangeSet withoutQuorum = RangeSet.EMPTY;

    /// The tokens that were streamed from replicas that may have discarded a part of them.
    private RangeSet partial = RangeSet.EMPTY;

    ReplicaRefetch(Transfers transfers, Transfer transfer, TableStore table) {
        this.transfers = transfers;
        this.transfer = transfer;
        this.table = table;
        self = transfers.environment().cluster().hostId();
        rolledBack = transfer.rolledBack();
    }

    /// Fetches those of the ranges that this node replicates.
    ///
    /// @param isLossAccepted whether the operator has discarded the files, so that the remains of other replicas will do
    ///     if none of them is complete
    void fetch(ClusterState state, ReplicationGroup group, RangeSet lost, boolean isLossAccepted)
            throws TransferException {
        boolean _ = rolledBack.refresh();
        do {
            withoutQuorum = withoutQuorum.minus(lost);
            planAndFetch(state, group, lost, isLossAccepted);
        } while (rolledBack.refresh());
    }

    /// Makes the next fetch stream some tokens again.
    void forget(RangeSet tokens) {
        received.replaceAll((_, sent) -> sent.minus(tokens));
    }

    /// The tokens whose last fetch may have missed quorum writes, because it skipped corrupt replicas.
    RangeSet withoutQuorum() {
        return withoutQuorum;
    }

    /// Makes the next fetch try the replicas that have reported corruption, which may have healed by then.
    void retryCorruptSources() {
        corruptReports.clear();
    }

    /// Divides tokens by the best record that a complete source of theirs has. Tokens without such a source are left out.
    ///
    /// @throws TransferException if that depends on a source that is unreachable
    Map<Result, RangeSet> bySourceRecord(VerifiedRange own, RangeSet tokens)
            throws TransferException {
        ClusterState state = transfers.environment().cluster().state();
        Map<Result, RangeSet> found = new EnumMap<>(Result.class);
        RangeSet left = tokens.minus(partial);
        ReplicaSyncException failure = null;
        for (Map.Entry<UUID, RangeSet> each : received.entrySet()) {
            UUID source = each.getKey();
            RangeSet sent = left.intersect(each.getValue());
            if (sent.isEmpty()
                    || state.operations().isWrittenOff(source)
                    || rolledBack.copyOf(source) != Copy.COMPLETE) {
                continue;
            }
            try {
                Result result = transfers.verification().compare(table.name().id(), own, source);
                found.merge(result, sent, RangeSet::plus);
                left = result == Result.SAME_REPAIR ? left.minus(sent) : left;
            } catch (ReplicaSyncException e) {
                failure = e;
            }
        }
        if (failure != null && !left.isEmpty()) {
            throw new TransferException(
                    Reason.TRANSIENT, String.valueOf(failure.getMessage()), failure);
        }
        RangeSet better = RangeSet.EMPTY;
        for (Map.Entry<Result, RangeSet> each : found.entrySet()) {
            better = better.plus(each.setValue(each.getValue().minus(better)));
        }
        return found;
    }

    private void planAndFetch(
            ClusterState state, ReplicationGroup group, RangeSet lost, boolean isLossAccepted)
            throws TransferException {
        RangeSet wanted = lost.intersect(new RangeSet(OwnedRanges.of(state, group, self)));
        ReplicationParams replication = state.readBy(group);
        Placement placement = state.readPlacement(replication);
        ClusterNode node = state.node(self);
        Map<UUID, RangeSet> sound = new LinkedHashMap<>();
        Map<UUID, RangeSet> incomplete = new LinkedHashMap<>();
        for (int i = 0; node != null && i < placement.rangeCount(); i++) {
            RangeSet ranges = wanted.intersect(RangeSet.of(placement.range(i)));
            if (ranges.isEmpty()) {
                continue;
            }
            List<Member> others =
                    placement.naturalOfRange(i).closestTo(node.location()).members().stream()
                            .filter(each -> !each.hostId().equals(self))
                            .filter(each -> !state.operations().isWrittenOff(each.hostId()))
                            .toList();
            List<Member> intact = others.stream().filter(each -> !isCorrupt(each)).toList();
            if (intact.isEmpty() && !isLossAccepted) {
                corruptReports.clear();
                throw new TransferException(
                        Reason.BLOCKED,
                        "No replica has a sound copy of some rows. Restore the SSTable from a backup, or keep a copy and discard it on each replica");
            }
            List<Member> sources = intact.isEmpty() ? others : sources(replication, node, intact);
            if (judge(replication, node, others, sources) != Verdict.SUFFICIENT) {
                withoutQuorum = withoutQuorum.plus(ranges);
            }
            for (Member source : sources) {
                (intact.isEmpty() ? incomplete : sound)
                        .merge(source.hostId(), ranges, RangeSet::plus);
            }
        }
        fetch(sound, false);
        try {
            fetch(incomplete, true);
        } catch (TransferException e) {
            corruptReports.clear(); // one of them may have healed by now
            throw e;
        }
    }

    private Verdict judge(
            ReplicationParams replication,
            ClusterNode node,
            List<Member> all,
            List<Member> sources) {
        Function<Member, Copy> copies =
                each -> isCorrupt(each) ? Copy.CORRUPT : rolledBack.copyOf(each.hostId());
        return QuorumOverlap.judge(replication, node.location().dataCenter(), all, sources, copies);
    }

    private boolean isCorrupt(Member member) {
        return corruptReports.getOrDefault(member.hostId(), 0) >= CORRUPT_REPORTS_MAX;
    }

    /// The nearest live replicas that overlap every quorum, also without those that have lost writes in a rollback.
    private List<Member> sources(ReplicationParams replication, ClusterNode node, List<Member> all)
            throws TransferException {
        List<Member> sources = new ArrayList<>();
        List<String> obstacles = new ArrayList<>();
        for (Member member : all) {
            Impairment obstacle =
                    transfers.environment().health().obstacle(member, Capability.STREAM);
            if (obstacle == null) {
                sources.add(member);
            } else {
                obstacles.add(obstacle.blocksStreamingFrom(member));
            }
            if (judge(replication, node, all, sources) != Verdict.INSUFFICIENT) {
                return sources;
            }
        }
        throw new TransferException(Reason.TRANSIENT, obstacles.getFirst());
    }

    private void fetch(Map<UUID, RangeSet> bySource, boolean acceptsIncomplete)
            throws TransferException {
        Map<UUID, List<SizedRange>> sizes = new LinkedHashMap<>();
        for (Map.Entry<UUID, RangeSet> each : bySource.entrySet()) {
            UUID source = each.getKey();
            RangeSet left = each.getValue().minus(received.getOrDefault(source, RangeSet.EMPTY));
            if (!left.isEmpty()) {
                sizes.put(source, receiver(source).prepare(left, true));
            }
        }
        transfer.begin(bytesDone, sizes.values().stream().mapToLong(SizedRange::bytes).sum());
        TransferException corruption = null;
        for (Map.Entry<UUID, List<SizedRange>> each : sizes.entrySet()) {
            try {
                receive(each.getKey(), each.getValue(), acceptsIncomplete);
            } catch (TransferException e) {
                if (e.reason() != Reason.CORRUPT) {
                    throw e;
                }
                corruptReports.merge(each.getKey(), 1, Integer::sum);
                corruption = e;
            }
        }
        if (corruption != null) {
            throw corruption;
        }
    }

    private void receive(UUID source, List<SizedRange> sizes, boolean acceptsIncomplete)
            throws TransferException {
        // The object store may be the cause of the damage, so the rows stay local if they fit.
        SSTableReceiver.ColdMode cold =
                transfers.hasSpaceFor(SizedRange.bytes(sizes))
                        ? SSTableReceiver.ColdMode.LOCAL
                        : SSTableReceiver.ColdMode.UPLOADED;
        for (List<SizedRange> segment : SizedRange.segments(sizes)) {
            receiver(source).receive(segment, acceptsIncomplete, cold);
            received.merge(source, SizedRange.ranges(segment), RangeSet::plus);
            if (acceptsIncomplete) {
                partial = partial.plus(SizedRange.ranges(segment));
            }
            bytesDone += SizedRange.bytes(segment);
        }
    }

    private SSTableReceiver receiver(UUID source) {
        return new SSTableReceiver(transfers, transfer, table, source);
    }
}
