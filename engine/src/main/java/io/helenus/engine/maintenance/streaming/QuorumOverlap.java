package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.Member;
import java.util.List;

/// Decides whether some replicas together have every write that a quorum has acknowledged. Stateless.
public final class QuorumOverlap {
    private QuorumOverlap() {}

    /// Whether the sources include a member of every QUORUM, and of every LOCAL_QUORUM in a data centre, as far as such
    /// a member is left.
    ///
    /// @param all the replicas that still have the data
    public static boolean holds(
            ReplicationParams replication,
            String datacenter,
            List<Member> all,
            List<Member> sources) {
        int localFactor = replication.factorByDatacenter().getOrDefault(datacenter, 0);
        return sources.size() >= Math.min(all.size(), overlap(replication.totalFactor()))
                && countIn(sources, datacenter)
                        >= Math.min(countIn(all, datacenter), overlap(localFactor));
    }

    /// One more than the number of replicas that may lack a write acknowledged by a quorum.
    private static int overlap(int factor) {
        return factor - factor / 2;
    }

    private static long countIn(List<Member> members, String datacenter) {
        return members.stream()
                .filter(each -> each.location().dataCenter().equals(datacenter))
                .count();
    }
}
