package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.schema.ReplicationParams;
import io.helenus.gossip.ring.Member;
import java.util.List;
import java.util.function.Function;

/// Decides whether some replicas together have every write that a quorum has acknowledged. Stateless.
public final class QuorumOverlap {
    /// What a replica has of the writes that it has acknowledged.
    public enum Copy {
        COMPLETE,
        /// It has lost some for good.
        ROLLED_BACK,
        /// It may have them, but cannot send them.
        CORRUPT
    }

    enum Verdict {
        /// A further replica could send a write that the sources lack.
        INSUFFICIENT,
        /// Only corrupt replicas may have writes that the sources lack.
        ALL_READABLE,
        /// The sources have every write of which a complete or corrupt replica is left.
        SUFFICIENT
    }

    private QuorumOverlap() {}

    /// @param all the replicas whose copies are left. They may be fewer than the factor, but never more
    static Verdict judge(
            ReplicationParams replication,
            String datacenter,
            List<Member> all,
            List<Member> sources,
            Function<Member, Copy> copies) {
        assert all.containsAll(sources) : "every source is a replica";
        List<Member> readable = without(Copy.CORRUPT, all, copies);
        List<Member> read = without(Copy.CORRUPT, sources, copies);
        List<Member> complete = without(Copy.ROLLED_BACK, readable, copies);
        List<Member> counted = without(Copy.ROLLED_BACK, read, copies);
        if (!holds(replication, datacenter, readable, read)
                || !holds(replication, datacenter, complete, counted)) {
            return Verdict.INSUFFICIENT;
        }
        return holds(replication, datacenter, without(Copy.ROLLED_BACK, all, copies), counted)
                ? Verdict.SUFFICIENT
                : Verdict.ALL_READABLE;
    }

    private static List<Member> without(
            Copy excluded, List<Member> members, Function<Member, Copy> copies) {
        return members.stream().filter(each -> copies.apply(each) != excluded).toList();
    }

    /// Whether the sources include a member of every QUORUM, and of every LOCAL_QUORUM in a data centre, that has a
    /// member in `all`.
    private static boolean holds(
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
