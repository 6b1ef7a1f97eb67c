package io.helenus.engine.replication.write;

import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.replication.replica.protocol.ReplicaFailedException;

/// The leader's write of a counter shard. The other replicas get the shard after that, or not at all, because the leader
/// computes the next increment from its own copy.
final class CounterLeaderWrite extends LocalReplicaWrite {
    CounterLeaderWrite(WriteRound round, ReplicaNode self) {
        super(round, self);
    }

    @Override
    public void rejected() {
        round.resendLater(
                () -> new CounterLeaderWrite(round, self).submit(), () -> round.abort(self, null));
    }

    @Override
    public void timedOut() {
        // Ending the round would release the partition lock while the shard may still be
        // applied. The increment has a deadline of its own, which ends the request.
    }

    @Override
    public void applied() {
        boolean isInTime = finish();
        round.writeToRemoteReplicas(round.nanosLeft());
        if (isInTime) {
            round.onAppliedLocally(self);
        } else {
            round.onMissed(self, null);
        }
    }

    @Override
    public void failed(Throwable failure) {
        round.client.admission().noteFailure(failure);
        boolean _ = finish();
        if (HintPolicy.isRefusal(failure)) {
            round.listener.declined();
        }
        round.abort(self, ReplicaFailedException.of(failure));
    }
}
