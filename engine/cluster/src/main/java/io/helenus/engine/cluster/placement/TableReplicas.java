package io.helenus.engine.cluster.placement;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.CqlException.Unavailable;
import io.helenus.engine.storage.changefeed.ChangeStreams;
import io.helenus.gossip.ring.TokenRange;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the replicas of a table's tokens, and checks that enough are up for a consistency level. Statements hold on
/// to it; it follows changes of the cluster and of the table's replication. Views and the change log share their table's. Any thread.
public final class TableReplicas {
    /// Says why the tables of keyspaces are not served at all, as long as they are not. Any thread.
    @FunctionalInterface
    public interface Gate {
        /// Null while they are served.
        @Nullable String closed();
    }

    /// A write takes seconds, and a driver changes a placement at most twice before it waits for the writes in flight.
    private static final int FORMER_LAYOUTS_MAX = 8;

    /// A layout that the table has left. The reference is weak because only writes in flight need it.
    private record FormerLayout(WeakReference<ReplicaSet[]> sets, long lastEpoch) {}

    private final Gate gate;
    private volatile List<FormerLayout> former = List.of(); // latest first; written under this
    private volatile ReplicaLayout layout;
    private volatile @Nullable String outage;
    private volatile @Nullable ViewReplicaPairing pairing; // created by the first view update
    private final AtomicLong placementChanges = new AtomicLong();
    private @Nullable TableReplicas existing; // created on first use; guarded by this

    TableReplicas(ReplicaLayout layout, Gate gate) {
        this.layout = layout;
        this.gate = gate;
    }

    /// The cluster, or the replication of the table, is another one now.
    ///
    /// @param lastEpoch of the previous layout
    synchronized void areAt(ReplicaLayout now, long lastEpoch) {
        if (!now.equals(layout)) {
            FormerLayout left = new FormerLayout(new WeakReference<>(layout.sets), lastEpoch);
            former =
                    Stream.concat(Stream.of(left), former.stream())
                            .limit(FORMER_LAYOUTS_MAX)
                            .toList();
            placementChanges.incrementAndGet();
            layout = now;
            pairing = null; // the same layout may come back later
            if (existing != null) {
                existing.areAt(now.onExistingReplicas(), lastEpoch);
            }
        }
    }

    /// @param why the error of all requests, whatever replicas are up; null to serve them
    void setOutage(@Nullable String why) {
        outage = why;
    }

    /// See [ReplicatedTable#onExistingReplicas]. The result follows changes of the cluster too.
    synchronized TableReplicas onExistingReplicas() {
        if (existing == null) {
            existing = new TableReplicas(layout.onExistingReplicas(), gate);
        }
        return existing.required(ConsistencyLevel.ALL) < required(ConsistencyLevel.ALL)
                ? existing
                : this;
    }

    /// The current replicas of all tokens. Each change of them gives another object.
    public ReplicaLayout layout() {
        return layout;
    }

    /// The last metadata epoch at which a write could have chosen some replicas of this table; [Long#MAX_VALUE] while they
    /// are current. Its requests carry no later one, so that a streaming source can refuse a write that bypasses its receiver.
    @SuppressWarnings("ReferenceEquality") // each layout has its own array
    public long lastEpochOf(ReplicaSet chosen) {
        if (chosen.origin == layout.sets || chosen.origin == null) {
            return Long.MAX_VALUE;
        }
        for (FormerLayout each : former) {
            if (each.sets().refersTo(chosen.origin)) {
                return each.lastEpoch();
            }
        }
        return 0;
    }

    /// How often the replicas of the table have changed in this process.
    public long placementChanges() {
        return placementChanges.get();
    }

    /// The pairing of base and view replicas under the current layout.
    public ViewReplicaPairing pairing(long nowMicros) {
        ReplicaLayout now = layout;
        ViewReplicaPairing known = pairing;
        if (known == null || !known.layout().equals(now)) {
            known = new ViewReplicaPairing(now, nowMicros);
            pairing = known;
        }
        return known;
    }

    /// Whether there is no other node that could have anything.
    public boolean areHereOnly() {
        return layout.isAlone;
    }

    public ReplicaSet of(long token) {
        ReplicaLayout now = layout;
        return now.sets[now.placement.indexOf(token)];
    }

    /// The token of the change log's stream for a write of a token, whose replicas have been chosen. If the ring has changed
    /// since, the stream's replicas are still among those: a range only shrinks, or grows into a neighbour that its writes
    /// went to already.
    long streamOf(long token, ReplicaSet replicas) {
        ReplicaLayout now = layout;
        long bucketEnd = ChangeStreams.bucketEnd(token);
        if (now.isAlone || now.sets[now.placement.indexOf(bucketEnd)] == replicas) {
            return bucketEnd;
        }
        long rangeEnd = now.placement.range(now.placement.indexOf(token)).right();
        return rangeEnd < token ? bucketEnd : Math.min(rangeEnd, bucketEnd);
    }

    /// Whether [ReplicaSet#prefersSelf] holds for every range.
    public boolean prefersSelf(ConsistencyLevel level) {
        for (ReplicaSet set : layout.sets) {
            if (!set.prefersSelf(level)) {
                return false;
            }
        }
        return true;
    }

    /// Whether some nodes are a majority of the natural replicas of a range: in one data centre, if the replication has a factor
    /// for each.
    public boolean isQuorumOfAnyRange(Predicate<ReplicaNode> isCounted) {
        ReplicaLayout now = layout;
        boolean isByDatacenter = !now.counts.byDatacenter().isEmpty();
        for (ReplicaSet set : now.sets) {
            Map<String, Integer> margins = new TreeMap<>();
            for (int i = 0; i < set.size(); i++) {
                ReplicaNode node = set.get(i);
                margins.merge(
                        isByDatacenter ? node.datacenter() : "",
                        isCounted.test(node) ? 1 : -1,
                        Integer::sum);
            }
            if (margins.values().stream().anyMatch(margin -> margin > 0)) {
                return true;
            }
        }
        return false;
    }

    /// Takes the parts of the ring in the order of their keys.
    public interface Segments {
        /// @param lastToken of those that the replicas have, after the ones before
        void segment(ReplicaSet replicas, long lastToken);
    }

    /// Goes around the ring; neighbours with the same replicas are one.
    public void segments(Segments taker) {
        ReplicaLayout now = layout;
        int count = now.sets.length;
        for (int i = 0; i < count; i++) {
            if (now.sets[i] != now.sets[(i + 1) % count]) {
                taker.segment(now.sets[i], now.placement.range(i).right());
            }
        }
        taker.segment(now.sets[0], Long.MAX_VALUE);
    }

    /// The last of the consecutive tokens that have the same replicas as this one.
    public long lastTokenOfSegment(long token) {
        ReplicaLayout now = layout;
        int count = now.sets.length;
        for (int i = now.placement.indexOf(token); i < count; i++) {
            if (now.sets[i] != now.sets[(i + 1) % count]) {
                long last = now.placement.range(i).right();
                return last < token ? Long.MAX_VALUE : last; // the first range wraps around
            }
        }
        return Long.MAX_VALUE;
    }

    /// Consecutive tokens with the same replicas.
    public record Segment(TokenRange tokens, ReplicaSet replicas) {}

    /// Divides a range where its replicas change, in ascending order.
    public List<Segment> segmentsOf(TokenRange range) {
        List<Segment> parts = new ArrayList<>();
        segments((replicas, lastToken) -> {
            long left = parts.isEmpty() ? range.left() : parts.getLast().tokens.right();
            long right = Math.min(lastToken, range.right());
            if (parts.isEmpty() ? range.first() <= right : left < right) {
                parts.add(new Segment(new TokenRange(left, right), replicas));
            }
        });
        return parts;
    }

    /// How many replicas have to answer.
    public int required(ConsistencyLevel level) {
        return layout.counts.required(level);
    }

    /// The data centre of this node.
    public String localDatacenter() {
        return layout.counts.localDatacenter();
    }

    /// Copies in each data centre; empty if they are not placed by it.
    public Map<String, Integer> byDatacenter() {
        return layout.counts.byDatacenter();
    }

    /// @throws CqlException if a read cannot be served at this level, wherever its rows are
    public void requireRead(ConsistencyLevel level) {
        requireServed();
        if (level == ConsistencyLevel.ANY) {
            throw CqlException.invalid("ANY ConsistencyLevel is only supported for writes");
        }
        ReplicaLayout now = layout;
        if (!now.isReadable(level)) {
            throw tooFew(level, now.counts.required(level), Math.min(1, now.counts.here()));
        }
    }

    /// @throws CqlException if a write cannot be served at this level, wherever its rows are
    public void requireWrite(ConsistencyLevel level) {
        requireServed();
        if (level.isSerial()) {
            throw CqlException.invalid("You must use conditional updates for serializable writes");
        }
        requireWritable(level);
    }

    /// A batch may be written at a serial level, which is a quorum then.
    ///
    /// @throws CqlException if a batch cannot be served at this level, wherever its rows are
    public void requireBatch(ConsistencyLevel level) {
        requireServed();
        requireWritable(level);
    }

    private void requireWritable(ConsistencyLevel level) {
        ReplicaLayout now = layout;
        if (!now.isWritable(level)) {
            throw tooFew(level, now.counts.required(level), Math.min(1, now.counts.here()));
        }
    }

    /// @param table whose counters are added to
    /// @throws CqlException if that cannot be served at this level
    public void requireCounterWrite(ConsistencyLevel level, String table) {
        if (level == ConsistencyLevel.ANY) {
            throw CqlException.invalid(
                    "Consistency level ANY is not yet supported for counter table " + table);
        }
        if (level.isSerial()) {
            throw CqlException.invalid("Counter operations are inherently non-serializable");
        }
        requireWrite(level);
    }

    /// Whether the result can be written is asked when there is one.
    ///
    /// @param serial at which it is decided
    /// @param commit at which the result is written
    /// @throws CqlException if a conditional write cannot be decided at these levels
    public void requireConditional(ConsistencyLevel serial, ConsistencyLevel commit) {
        requireServed();
        if (!serial.isSerial()) {
            throw CqlException.invalid(
                    "Invalid consistency for conditional update. Must be one of SERIAL or LOCAL_SERIAL");
        }
        if (commit.isSerial()) {
            throw CqlException.invalid(
                    "%s is not supported as conditional update commit consistency. Use ANY if you mean \"make sure it is accepted but I don't care how many replicas commit it for non-SERIAL reads\""
                            .formatted(commit));
        }
        if (commit == ConsistencyLevel.EACH_QUORUM && byDatacenter().isEmpty()) {
            throw CqlException.invalid(
                    "consistency level EACH_QUORUM not compatible with replication strategy (%s)"
                            .formatted(layout.counts.strategy()));
        }
        requireRead(serial);
    }

    /// @throws CqlException if no table is served, or this one waits for a failback
    public void requireServed() {
        String closed = gate.closed();
        if (closed != null) {
            throw CqlException.invalid(closed);
        }
        String why = outage;
        if (why != null) {
            throw new Unavailable(ConsistencyLevel.ONE.code(), 1, 0, why);
        }
    }

    /// @throws Unavailable if too few of the replicas are up for a read
    public void requireAlive(ReplicaSet replicas, ConsistencyLevel level) {
        if (level == ConsistencyLevel.EACH_QUORUM && !byDatacenter().isEmpty()) {
            for (Map.Entry<String, Integer> each : byDatacenter().entrySet()) {
                int quorum = each.getValue() / 2 + 1;
                int alive = replicas.aliveNaturalIn(each.getKey());
                if (alive < quorum) {
                    throw tooFew(level, quorum, alive);
                }
            }
            return;
        }
        int required = required(level);
        int alive = replicas.alive(level);
        if (alive < required) {
            throw tooFew(level, required, alive);
        }
    }

    /// How many replicas have to take a write, which those that are about to have the keys make more.
    ///
    /// @throws Unavailable if too few of them are up
    public int requireAliveForWrite(ReplicaSet replicas, ConsistencyLevel level) {
        return requireAliveForWrite(replicas, level, SloppyQuorumSubstitutes.NONE);
    }

    /// @param standIns count for the replicas that they stand in for
    public int requireAliveForWrite(
            ReplicaSet replicas, ConsistencyLevel level, SloppyQuorumSubstitutes standIns) {
        if (level == ConsistencyLevel.ANY && replicas.writes() > 0) {
            return 1;
        }
        Map<String, Integer> quorums = quorumsForWrite(replicas, level);
        if (quorums != null) {
            int sum = 0;
            for (Map.Entry<String, Integer> each : quorums.entrySet()) {
                int alive = replicas.aliveIn(each.getKey()) + standIns.countIn(each.getKey());
                if (alive < each.getValue()) {
                    throw tooFew(level, each.getValue(), alive);
                }
                sum += each.getValue();
            }
            return sum;
        }
        int required = layout.requiredForWrite(replicas, level);
        int alive = replicas.alive(level) + replicas.alivePending(level) + standIns.count(level);
        if (alive < required) {
            throw tooFew(level, required, alive);
        }
        if (replicas.areOnlyOutgoingAlive(standIns)) {
            throw new Unavailable(
                    level.code(),
                    required,
                    required - 1,
                    "Cannot achieve consistency level %s: the partition is moving, and all of its new replicas are down"
                            .formatted(level));
        }
        return required;
    }

    /// How many acceptors make a quorum. At `EACH_QUORUM`, any that many include a quorum of each data centre.
    ///
    /// @throws Unavailable if too few are up
    public int requireAliveForPaxos(ReplicaSet replicas, ConsistencyLevel level) {
        int required = requireAliveForWrite(replicas, level);
        if (level != ConsistencyLevel.EACH_QUORUM) {
            return required;
        }
        for (int factor : byDatacenter().values()) {
            required =
                    factor == 0
                            ? required
                            : Math.max(required, replicas.writes() - (factor - 1) / 2);
        }
        int alive = replicas.alive(level) + replicas.alivePending(level);
        if (alive < required) {
            throw tooFew(level, required, alive);
        }
        return required;
    }

    /// How many have to take it in each data centre; null if the level does not ask for that.
    public @Nullable Map<String, Integer> quorumsForWrite(
            ReplicaSet replicas, ConsistencyLevel level) {
        return level == ConsistencyLevel.EACH_QUORUM ? layout.quorumsForWrite(replicas) : null;
    }

    /// A local level cannot be reached where the table has no replicas, however many nodes are up.
    private Unavailable tooFew(ConsistencyLevel level, int required, int alive) {
        ReplicaCounts counts = layout.counts;
        boolean isLocal =
                level == ConsistencyLevel.LOCAL_ONE
                        || level == ConsistencyLevel.LOCAL_QUORUM
                        || level == ConsistencyLevel.LOCAL_SERIAL;
        if (!isLocal || counts.here() > 0 || counts.byDatacenter().isEmpty()) {
            return unavailable(level, required, alive);
        }
        return new Unavailable(
                level.code(),
                required,
                alive,
                "Cannot achieve consistency level %s: the table has no replicas in data centre %s, only in %s"
                        .formatted(
                                level,
                                counts.localDatacenter(),
                                String.join(", ", counts.byDatacenter().keySet())));
    }

    public static Unavailable unavailable(ConsistencyLevel level, int required, int alive) {
        return new Unavailable(
                level.code(), required, alive, "Cannot achieve consistency level " + level);
    }

    @Override
    public String toString() {
        return layout.counts.toString();
    }

    /// Whether `NetworkTopologyStrategy` gives a data centre any replicas.
    public boolean hasReplicasIn(String datacenter) {
        return byDatacenter().getOrDefault(datacenter, 0) > 0;
    }

    /// Whether `NetworkTopologyStrategy` names several data centres.
    public boolean spansDatacenters() {
        return byDatacenter().size() > 1;
    }
}
