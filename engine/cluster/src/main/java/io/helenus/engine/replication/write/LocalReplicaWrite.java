package io.helenus.engine.replication.write;

import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.replication.replica.ReplicaTask;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.replica.protocol.ReplicaFailedException;
import io.helenus.engine.storage.mutation.WriteCallback;

/// The part of a [WriteRound] that writes to this node's replica, within the round's deadline.
sealed class LocalReplicaWrite extends ReplicaTask implements WriteCallback
        permits CounterLeaderWrite {
    final WriteRound round;
    final ReplicaNode self;

    LocalReplicaWrite(WriteRound round, ReplicaNode self) {
        super(round.deadlineNanos);
        this.round = round;
        this.self = self;
    }

    final void submit() {
        round.client.admission().write(this);
    }

    @Override
    public void start() {
        round.client.localWrites().apply(round.payload, round.origin, this);
    }

    @Override
    public long payloadBytes() {
        return round.payload.length;
    }

    @Override
    public WriteOrigin origin() {
        return round.origin;
    }

    @Override
    public void rejected() {
        round.resendLater(() -> new LocalReplicaWrite(round, self).submit(), this::timedOut);
    }

    @Override
    public void timedOut() {
        round.onMissed(self, null);
    }

    @Override
    public void applied() {
        if (finish()) {
            round.onAppliedLocally(self);
        }
    }

    @Override
    public void failed(Throwable failure) {
        round.client.admission().noteFailure(failure);
        if (finish()) {
            round.onMissed(self, ReplicaFailedException.of(failure));
        }
    }
}
