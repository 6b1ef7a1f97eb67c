package io.helenus.engine.replication.paxos;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.replica.ReplicaReader;
import io.helenus.engine.replication.replica.ReplicaRequest;
import io.helenus.engine.replication.replica.ReplicaServer;
import io.helenus.engine.replication.replica.ReplicaWriter;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.write.WriteRound;
import io.helenus.gossip.Endpoint;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Saves the round trip of a commit where two acceptors are a quorum. Once its own acceptor has fsynced the proposal, the proposer
/// sends the commit after it. The other acceptor applies the commit only if it has accepted too, which is the decision. Any thread.
///
/// | `EARLY_COMMIT` | type | meaning |
/// |---|---|---|
/// | ballot | 16 | of the proposal |
/// | read | u32, n | a [PaxosMessage] that reads the acceptor's state |
/// | commit | … | to the end; see [PaxosCommit] |
///
/// The response is empty. A replica that has not accepted the ballot fails the request, and gets the ordinary commit.
public final class EarlyCommit implements ResponseHandler {
    private static final int READ_AT = Ballot.BYTES + Integer.BYTES;

    private final ReplicaClient calls;
    private final Ballot ballot;
    private final byte[] read;
    private final byte[] commit;
    private final CompletableFuture<Boolean> isApplied = new CompletableFuture<>();
    private @Nullable ReplicaNode recipient; // guarded by this
    private boolean hasBegun; // likewise

    EarlyCommit(ReplicaClient calls, Ballot ballot, byte[] read, byte[] commit) {
        this.calls = calls;
        this.ballot = ballot;
        this.read = read;
        this.commit = commit;
    }

    byte[] commit() {
        return commit;
    }

    /// To be called only when this node has accepted the proposal, and forms a quorum with the recipient.
    void send(ReplicaNode to, long timeoutNanos) {
        synchronized (this) {
            if (hasBegun || timeoutNanos <= 0) {
                return;
            }
            recipient = to;
        }
        ByteWriter request = new ByteWriter(READ_AT + read.length + commit.length);
        ballot.write(request);
        request.writeInt(read.length).writeBytes(read).writeBytes(commit);
        calls.commitEarly(to, ByteBuffer.wrap(request.array()), timeoutNanos, this);
    }

    /// Begins the commit of the decided proposal, which omits the recipient unless its early commit fails.
    void begin(WriteRound round) {
        ReplicaNode to;
        synchronized (this) {
            hasBegun = true;
            to = recipient;
        }
        if (to == null) {
            round.begin();
        } else {
            round.beginWithout(to);
            Callbacks.whenComplete(isApplied, (applied, _) -> round.include(to, applied));
        }
    }

    @Override
    public void onResponse(Endpoint from, Message response) {
        isApplied.complete(true);
    }

    @Override
    public void onFailure(Endpoint from, RequestFailure failure) {
        isApplied.complete(false);
    }

    /// The recipient's side. The read waits for the partition lock, which the proposal holds until it is fsynced.
    public static void serve(ReplicaRequest request, PaxosAcceptor acceptor, ReplicaWriter writes) {
        byte[] bytes = request.bytes();
        int length = bytes.length < READ_AT ? -1 : ByteWriter.getInt(bytes, Ballot.BYTES);
        if (length < 0 || length > bytes.length - READ_AT) {
            request.failed(
                    new ReplicaFormatException(
                            "Malformed early commit of %s bytes".formatted(bytes.length)));
            return;
        }
        int commitAt = READ_AT + length;
        acceptor.ask(
                Arrays.copyOfRange(bytes, READ_AT, commitAt),
                new ReplicaReader.Requester() {
                    @Override
                    public void responded(ByteWriter response) {
                        Proposal accepted =
                                PaxosMessage.decodeAnswer(response.toArray()).state().accepted();
                        if (accepted != null && accepted.ballot().equals(Ballot.read(bytes, 0))) {
                            writes.apply(
                                    Arrays.copyOfRange(bytes, commitAt, bytes.length),
                                    WriteOrigin.CLIENT,
                                    request);
                        } else {
                            request.refused(ReplicaServer.FAILED, "The proposal is not accepted");
                        }
                    }

                    @Override
                    public void failed(RuntimeException failure) {
                        request.failed(failure);
                    }

                    @Override
                    public boolean isExpired() {
                        return request.isExpired();
                    }
                });
    }
}
