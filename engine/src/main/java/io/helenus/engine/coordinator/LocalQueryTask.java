package io.helenus.engine.coordinator;

import io.helenus.sstable.model.ByteWriter;
import java.util.function.Consumer;

/// Gives a deadline to a read or a Paxos request that the coordinator sends to its own node. The requester gets a
/// rejection or a timeout as a [RequestDroppedException].
final class LocalQueryTask extends ReplicaTask implements RangeServer.Asker {
    private final ReplicaAdmission admission;
    private final long payloadBytes;
    private final Consumer<RangeServer.Asker> work;
    private final RangeServer.Asker requester;

    /// @param work starts the request, with the callback that it has to call
    LocalQueryTask(
            ReplicaAdmission admission,
            long deadlineNanos,
            long payloadBytes,
            Consumer<RangeServer.Asker> work,
            RangeServer.Asker requester) {
        super(deadlineNanos);
        this.admission = admission;
        this.payloadBytes = payloadBytes;
        this.work = work;
        this.requester = requester;
    }

    @Override
    void start() {
        work.accept(this);
    }

    @Override
    long payloadBytes() {
        return payloadBytes;
    }

    @Override
    void rejected() {
        requester.failed(RequestDroppedException.overloaded());
    }

    @Override
    void timedOut() {
        requester.failed(RequestDroppedException.expired());
    }

    @Override
    public void answered(ByteWriter answer) {
        if (finish()) {
            requester.answered(answer);
        }
    }

    @Override
    public void failed(RuntimeException failure) {
        admission.noteFailure(failure);
        if (finish()) {
            requester.failed(failure);
        }
    }
}
