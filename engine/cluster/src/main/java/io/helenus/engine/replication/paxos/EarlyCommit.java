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
import io.helenus.engine.replication.replica.protocol.ReplicaFailedException;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.write.WriteRound;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.Durability;
import io.helenus.gossip.Endpoint;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Saves the round trip of a commit where two acceptors are a quorum. Once its own acceptor has fsynced the proposal, the proposer
/// sends the commit to the other one. That applies the commit only if it has accepted too, which is the decision. Any thread.
///
/// The commit either follows a proposal that both acceptors fsync at the same time, or *carries* it.
/// The other acceptor then fsyncs both at once.
///
/// | `EARLY_COMMIT` | type | meaning |
/// |---|---|---|
/// | ballot | 16 | of the proposal; none if it is carried |
/// | message | u32, n | a [PaxosMessage]: a read of the acceptor's state, or the carried proposal |
/// | commit | … | to the end; see [PaxosCommit] |
///
/// The response is that to a carried proposal. Otherwise it is empty, and a replica that has not accepted the ballot fails the
/// request. A replica that has not applied the commit gets the ordinary one.
public final class EarlyCommit implements ResponseHandler {
    private static final int MESSAGE_AT = Ballot.BYTES + Integer.BYTES;

    private final ReplicaClient calls;
    private final LongSupplier epochMax;
    private final Ballot ballot;
    private final byte[] message;
    private final byte[] commit;
    private final CompletableFuture<Boolean> isApplied = new CompletableFuture<>();
    private @Nullable ReplicaNode recipient; // guarded by this
    private boolean hasBegun; // likewise

    /// @param epochMax see [io.helenus.engine.cluster.placement.TableReplicas#lastEpochOf]
    /// @param ballot none if the message is the proposal
    EarlyCommit(
            ReplicaClient calls,
            LongSupplier epochMax,
            Ballot ballot,
            byte[] message,
            byte[] commit) {
        this.calls = calls;
        this.epochMax = epochMax;
        this.ballot = ballot;
        this.message = message;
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
        calls.commitEarly(to, encode(), timeoutNanos, this);
    }

    boolean hasProposal() {
        return ballot.isNone();
    }

    /// As [#send], for a carried proposal.
    ///
    /// @param round gets the response
    void sendWithProposal(ReplicaNode to, long timeoutNanos, PaxosRound round) {
        synchronized (this) {
            recipient = to;
        }
        ResponseHandler handler =
                new ResponseHandler() {
                    @Override
                    public long epochMax() {
                        return round.epochMax();
                    }

                    @Override
                    public void onResponse(Endpoint from, Message response) {
                        isApplied.complete(PaxosMessage.isGranted(response.payload()));
                        round.onResponse(from, response);
                    }

                    @Override
                    public void onFailure(Endpoint from, RequestFailure failure) {
                        isApplied.complete(false);
                        if (ReplicaFailedException.of(failure) != null) {
                            round.askAgain(to);
                        }
                        round.onFailure(from, failure);
                    }
                };
        calls.commitEarly(to, encode(), timeoutNanos, handler);
    }

    private ByteBuffer encode() {
        ByteWriter request = new ByteWriter(MESSAGE_AT + message.length + commit.length);
        ballot.write(request);
        request.writeInt(message.length).writeBytes(message).writeBytes(commit);
        return ByteBuffer.wrap(request.array());
    }

    /// The replica that has fsynced the commit with a carried proposal; null if none has so far.
    synchronized @Nullable ReplicaNode committedOn() {
        return hasProposal() && isApplied.getNow(false) ? recipient : null;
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
    public long epochMax() {
        return epochMax.getAsLong();
    }

    @Override
    public void onResponse(Endpoint from, Message response) {
        isApplied.complete(true);
    }

    @Override
    public void onFailure(Endpoint from, RequestFailure failure) {
        isApplied.complete(false);
    }

    /// The recipient's side. A read waits for the partition lock, which the proposal holds until it is fsynced.
    public static void serve(ReplicaRequest request, PaxosAcceptor acceptor, ReplicaWriter writes) {
        byte[] bytes = request.bytes();
        int length = bytes.length < MESSAGE_AT ? -1 : ByteWriter.getInt(bytes, Ballot.BYTES);
        if (length < 0 || length > bytes.length - MESSAGE_AT) {
            request.failed(
                    new ReplicaFormatException(
                            "Malformed early commit of %s bytes".formatted(bytes.length)));
            return;
        }
        int commitAt = MESSAGE_AT + length;
        acceptor.ask(
                Arrays.copyOfRange(bytes, MESSAGE_AT, commitAt),
                Ballot.read(bytes, 0).isNone() ? Durability.LOGGED : Durability.DURABLE,
                new Served(request, bytes, commitAt, writes));
    }

    /// Gets the acceptor's response, and then the outcome of the commit.
    private static final class Served implements ReplicaReader.Requester, WriteCallback {
        private final ReplicaRequest request;
        private final byte[] bytes;
        private final int commitAt;
        private final ReplicaWriter writes;
        private ByteWriter response = new ByteWriter(0);

        Served(ReplicaRequest request, byte[] bytes, int commitAt, ReplicaWriter writes) {
            this.request = request;
            this.bytes = bytes;
            this.commitAt = commitAt;
            this.writes = writes;
        }

        @Override
        public void responded(ByteWriter ofAcceptor) {
            Promise promise = PaxosMessage.decodeAnswer(ofAcceptor.toArray());
            Proposal accepted = promise.state().accepted();
            if (Ballot.read(bytes, 0).isNone()) {
                response = ofAcceptor;
                if (!promise.isGranted()) {
                    request.responded(response);
                } else if (!request.refuseIfOutdated()) { // then this acceptance is in no quorum
                    commit();
                }
            } else if (accepted != null && accepted.ballot().equals(Ballot.read(bytes, 0))) {
                commit();
            } else {
                request.refused(ReplicaServer.FAILED, "The proposal is not accepted");
            }
        }

        private void commit() {
            writes.apply(
                    Arrays.copyOfRange(bytes, commitAt, bytes.length), WriteOrigin.CLIENT, this);
        }

        @Override
        public void applied() {
            request.responded(response);
        }

        @Override
        public void failed(RuntimeException failure) {
            request.failed(failure);
        }

        @Override
        public void failed(Throwable failure) {
            request.failed(failure);
        }

        @Override
        public boolean isExpired() {
            return request.isExpired();
        }
    }
}
