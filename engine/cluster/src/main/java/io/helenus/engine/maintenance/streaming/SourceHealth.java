package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.maintenance.streaming.QuorumOverlap.Copy;
import io.helenus.gossip.ring.Member;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What a receiver knows about the replicas that it could fetch from.
///
/// @param obstacles why a replica cannot stream; null if it can
/// @param isAwaited whether a replica is a source even though it cannot stream and the others would suffice
public record SourceHealth(
        Function<Member, @Nullable Impairment> obstacles,
        Function<Member, Copy> copies,
        Predicate<Member> isAwaited) {

    public SourceHealth(
            Function<Member, @Nullable Impairment> obstacles, Function<Member, Copy> copies) {
        this(obstacles, copies, _ -> false);
    }

    public SourceHealth awaiting(Predicate<Member> replicas) {
        return new SourceHealth(obstacles, copies, replicas);
    }

    /// The same, but for a node that is known to be up, whatever the failure detector says.
    public SourceHealth assumingUp(UUID hostId) {
        return new SourceHealth(
                each -> each.hostId().equals(hostId) && isDown(each) ? null : obstacle(each),
                copies,
                isAwaited);
    }

    @Nullable Impairment obstacle(Member replica) {
        return obstacles.apply(replica);
    }

    boolean isDown(Member replica) {
        return obstacle(replica) == Impairment.DOWN;
    }
}
