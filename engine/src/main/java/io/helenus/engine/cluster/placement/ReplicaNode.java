package io.helenus.engine.cluster.placement;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Member;
import org.jspecify.annotations.Nullable;

/// A node as a target of requests. The same object is used for as long as the node is in the cluster. Any thread.
public final class ReplicaNode {
    /// A node that was slow is asked again after so long.
    private static final long REMEMBERED_NANOS = 10_000_000_000L;

    private static final int SHARE = 4; // of what is new in the average

    /// What a node is taken to need that was not asked lately.
    private static final long UNKNOWN_NANOS = 10_000_000;

    /// Below that it does not matter who is asked.
    private static final long DIFFERENCE_NANOS_MIN = 1_000_000;

    /// Latencies near the average are recorded at most this often, because all event loops read this object.
    private static final long SAMPLE_NANOS = 1_000_000;

    private final Member member;
    private final boolean isSelf;
    private final boolean isInLocalDatacenter;
    private volatile boolean up;
    private volatile boolean rejectsWrites;

    // What reads have taken lately. A sample may get lost among threads.
    private volatile long readNanos;
    private volatile long readAtNanos;

    private volatile boolean wasSlowToForward;
    private volatile long slowToForwardAtNanos;

    /// @param isSelf whether it is this node
    public ReplicaNode(Member member, boolean isSelf, boolean isInLocalDatacenter, boolean up) {
        this.member = member;
        this.isSelf = isSelf;
        this.isInLocalDatacenter = isInLocalDatacenter;
        this.up = up;
    }

    public Member member() {
        return member;
    }

    public Endpoint endpoint() {
        return member.endpoint();
    }

    public String datacenter() {
        return member.location().dataCenter();
    }

    public String rack() {
        return member.location().rack();
    }

    public boolean isSelf() {
        return isSelf;
    }

    public boolean isInLocalDatacenter() {
        return isInLocalDatacenter;
    }

    /// Whether gossip has heard of it lately.
    public boolean isUp() {
        return isSelf || up;
    }

    /// Whether it is up and, as far as gossip knows, stores writes and hints.
    public boolean takesWrites() {
        return isUp() && !rejectsWrites;
    }

    public void setTakesWrites(boolean takes) {
        rejectsWrites = !takes;
    }

    void setUp(boolean now) {
        up = now;
    }

    /// It has taken so long to answer a read, or has not answered for so long.
    public void tookToRead(long nanos, long nowNanos) {
        long before = readNanos(nowNanos);
        if (before != 0
                && nowNanos - readAtNanos < SAMPLE_NANOS
                && Math.abs(nanos - before) < Math.max(before / 2, DIFFERENCE_NANOS_MIN)) {
            return;
        }
        readNanos = before == 0 ? nanos : before + (nanos - before) / SHARE;
        readAtNanos = nowNanos;
    }

    /// 0 if it is not known.
    private long readNanos(long nowNanos) {
        return nowNanos - readAtNanos > REMEMBERED_NANOS ? 0 : readNanos;
    }

    /// Whether it is worth asking instead of one that is as near, and would be asked first.
    public boolean isMuchFasterThan(ReplicaNode other, long nowNanos) {
        long known = readNanos(nowNanos);
        long here = known == 0 ? UNKNOWN_NANOS : known;
        return 2 * here + DIFFERENCE_NANOS_MIN < other.readNanos(nowNanos);
    }

    /// It has not responded in time to a forwarded statement, or to a write that it had to forward in its data centre.
    public void wasSlowToForward(long nowNanos) {
        slowToForwardAtNanos = nowNanos;
        wasSlowToForward = true;
    }

    /// Whether another replica had better forward writes, or be in a bare Paxos quorum, for now.
    public boolean isSlowToForward(long nowNanos) {
        return wasSlowToForward && nowNanos - slowToForwardAtNanos <= REMEMBERED_NANOS;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    /// The simulation gives all objects one identity hash code, which makes the placement of a large ring quadratic.
    @Override
    public int hashCode() {
        return member.hostId().hashCode();
    }

    @Override
    public String toString() {
        return member.toString();
    }

    /// Whether this replica's response counts towards a consistency level.
    public boolean countsFor(ConsistencyLevel level) {
        return isInLocalDatacenter() || !level.isLocal();
    }
}
