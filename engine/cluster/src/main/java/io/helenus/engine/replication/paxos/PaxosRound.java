package io.helenus.engine.replication.paxos;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.read.ReadRound;
import io.helenus.engine.replication.replica.LocalQueryTask;
import io.helenus.engine.replication.replica.ReplicaAdmission;
import io.helenus.engine.replication.replica.ReplicaReader;
import io.helenus.engine.replication.replica.protocol.ReplicaFailedException;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.SpeculativeRetryTimer;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.util.binary.Binary;
import io.helenus.gossip.Endpoint;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Sends one prepare or propose request to a quorum of replicas, nearest first. The other replicas are contacted only
/// if one of these is slow or fails, if the proposal can still be accepted, or for [StaleProposals]. One thread starts
/// and ends the round; responses arrive on any thread.
final class PaxosRound
        implements ResponseHandler, ReplicaReader.Requester, SpeculativeRetryTimer.Retryable {
    /// A vote is forced to a disk first.
    private static final long LATE_NANOS = 20_000_000;

    /// How long a read waits for the owner of an open promise once a quorum has responded.
    private static final long OWNER_NANOS = 50_000_000;

    /// The wait for more than a quorum takes one part in so many of the time left; later rounds need the rest.
    private static final int OTHERS_WAIT_DIVISOR = 4;

    private final ReplicaClient calls;
    private LongSupplier epochMax = () -> Long.MAX_VALUE; // set before it begins
    private final PaxosAcceptor here;
    private final byte[] question;
    private final int required;
    private final boolean isVote;
    private final Runnable wake;
    private final ByteBuffer payload;
    private long endNanos; // set before anybody is asked
    private Durability acceptance = Durability.DURABLE; // likewise
    private SpeculativeRetryTimer.@Nullable Watch watch; // of the thread that begins it
    private final List<Promise> answers = new ArrayList<>(); // guarded by this, as the rest
    private final List<@Nullable Endpoint> answered = new ArrayList<>(); // null for this node
    private final Queue<ReplicaNode> others = new ArrayDeque<>(); // not asked
    private final List<ReplicaNode> participants = new ArrayList<>();
    private final Map<ReplicaNode, RuntimeException> failures = new LinkedHashMap<>();
    private @Nullable RuntimeException localFailure;
    private int open;
    private int granted;
    private @Nullable EarlyCommit earlyCommit;
    private @Nullable ReplicaNode firstAsked;
    private @Nullable ReplicaNode carrier; // gets the proposal together with its commit
    private @Nullable StaleProposals stale; // null if it proposes
    private BiPredicate<Register, Proposal> hasDiverged = (_, _) -> false;
    private boolean seeksOwner;
    private boolean areOthersOverdue;
    private boolean isToldOver;
    private boolean isToldComplete;

    /// @param here answers for this node
    /// @param question see [PaxosMessage]
    /// @param required how many have to say yes
    /// @param isVote whether it proposes something
    PaxosRound(
            ReplicaClient calls,
            PaxosAcceptor here,
            byte[] question,
            int required,
            boolean isVote,
            Runnable wake) {
        this.calls = calls;
        this.here = here;
        this.question = question;
        this.required = required;
        this.isVote = isVote;
        payload = ByteBuffer.wrap(question);
        this.wake = wake;
    }

    /// For a serial read, before [#begin]: asks all replicas if one has an open promise. Its owner may be among them, and report a
    /// standing promise as unused.
    synchronized void seekOwner() {
        seeksOwner = true;
    }

    /// Before [#begin], if this node is the only replica: has it promise or accept without an fsync.
    void deferSync() {
        acceptance = Durability.UNLOGGED;
    }

    /// Before [#begin]; see [StaleProposals].
    synchronized void findDivergenceWith(BiPredicate<Register, Proposal> test) {
        hasDiverged = test;
    }

    /// For a proposal, before [#begin]: sends this after it, or with it, if only the response of one other acceptor is missing.
    synchronized void commitEarly(@Nullable EarlyCommit commit) {
        earlyCommit = commit;
    }

    private void sendEarlyCommit() {
        EarlyCommit commit;
        ReplicaNode to;
        synchronized (this) {
            commit = earlyCommit;
            to = required == 2 && answers.size() == 1 ? firstAsked : null;
        }
        if (commit != null && to != null && !commit.hasProposal()) {
            commit.send(to, endNanos - calls.lateAnswers().nanoTime());
        }
    }

    /// Once this node has accepted: asks the carrier, unless it has got the bare proposal by now.
    private void askCarrier() {
        EarlyCommit commit;
        ReplicaNode to;
        synchronized (this) {
            commit = earlyCommit;
            to = carrier;
            if (commit == null || to == null || !others.remove(to)) {
                return;
            }
            open++;
        }
        commit.sendWithProposal(to, Math.max(1, endNanos - calls.lateAnswers().nanoTime()), this);
    }

    /// The carrier's commit has failed, but it may still accept the bare proposal.
    synchronized void askAgain(ReplicaNode node) {
        others.add(node);
    }

    private synchronized boolean awaitsOwner() {
        if (!seeksOwner) {
            return false;
        }
        long promised = 0;
        long ended = 0;
        for (Promise answer : answers) {
            PaxosState state = answer.state();
            promised = Math.max(promised, state.promised().micros());
            ended = Math.max(ended, Math.max(state.committed().micros(), state.withdrawnMicros()));
        }
        return promised > ended;
    }

    /// Whether a quorum has promised, but a stale proposal needs the responses that are still possible.
    private synchronized boolean awaitsOthers() {
        return stale != null
                && !isToldOver
                && granted >= required
                && (open > 0 || !others.isEmpty())
                && stale.needsMore(answers, areOthersOverdue);
    }

    private void markOthersOverdue() {
        boolean isNews;
        synchronized (this) {
            areOthersOverdue = true;
            isNews = isNews();
        }
        if (isNews) {
            wake.run();
        }
    }

    private void stopSeeking() {
        synchronized (this) {
            seeksOwner = false;
            isToldOver |= isOver();
        }
        wake.run();
    }

    /// Asks those that are up. Others first: they need longer.
    ///
    /// @param replicas null if this node is alone
    /// @param count of replicas that are asked at once
    void begin(
            @Nullable ReplicaSet replicas, ConsistencyLevel level, int count, long timeoutNanos) {
        long now = calls.lateAnswers().nanoTime();
        endNanos = now + timeoutNanos;
        boolean asksHere = replicas == null;
        boolean asksAll;
        List<ReplicaNode> first = new ArrayList<>(count);
        synchronized (this) {
            int acceptors = replicas == null ? 1 : 0;
            for (int i = 0; replicas != null && i < replicas.writes(); i++) {
                ReplicaNode node = replicas.write(i);
                participants.add(node);
                acceptors += node.isSelf() || node.countsFor(level) ? 1 : 0;
                if (node.isSelf()) {
                    asksHere = true;
                } else if (node.isUp() && node.countsFor(level)) {
                    others.add(node);
                }
            }
            for (ReplicaNode node : participants) {
                if (calls.slowReplicas().isAvoided(node, now) && others.remove(node)) {
                    others.add(node);
                }
            }
            if (!isVote) {
                int kept = PaxosMessage.decode(question).keptSeconds();
                long micros = calls.nowMillis() * 1_000;
                stale = new StaleProposals(micros, kept, acceptors, required, hasDiverged);
            }
            open = asksHere ? 1 : 0;
            // A slow local acceptor is still asked, which costs no message, but is not relied on.
            int wanted = asksHere && isLocalAcceptorAvoided(now) ? count + 1 : count;
            if (asksHere && wanted == 2 && earlyCommit != null && earlyCommit.hasProposal()) {
                carrier = others.peek();
            }
            while (open < wanted && !others.isEmpty() && carrier == null) {
                first.add(others.remove());
                open++;
            }
            firstAsked = first.isEmpty() ? null : first.getFirst();
            asksAll = others.isEmpty();
        }
        for (ReplicaNode node : first) {
            calls.askOfBallot(node, payload, timeoutNanos, this);
        }
        if (asksHere) {
            ReplicaAdmission admission = calls.admission();
            admission.write(
                    new LocalQueryTask(
                            admission,
                            endNanos,
                            question.length,
                            task -> here.ask(question, acceptance, task),
                            this));
        }
        if (!asksAll) {
            watch = calls.lateAnswers().watch(this, now, LATE_NANOS);
        }
    }

    private boolean isLocalAcceptorAvoided(long nowNanos) {
        for (ReplicaNode node : participants) {
            if (node.isSelf()) {
                return calls.slowReplicas().isAvoided(node, nowNanos);
            }
        }
        return false;
    }

    /// @param lastEpoch see [io.helenus.engine.cluster.placement.TableReplicas#lastEpochOf]
    void limitEpochTo(LongSupplier lastEpoch) {
        epochMax = lastEpoch;
    }

    @Override
    public long epochMax() {
        return epochMax.getAsLong();
    }

    /// Asks nobody any more.
    void end() {
        if (watch != null) {
            watch.end();
        }
        synchronized (this) {
            others.clear();
        }
    }

    /// A round may belong to a write or to a group of statements, so a cancelled request waits for its end.
    @Override
    public boolean isCancelled() {
        return false;
    }

    @Override
    public void isLate() {
        askOthers();
    }

    private void askOthers() {
        List<ReplicaNode> more;
        synchronized (this) {
            if (others.isEmpty() || isComplete()) {
                return;
            }
            more = List.copyOf(others);
            others.clear();
            open += more.size();
        }
        long left = endNanos - calls.lateAnswers().nanoTime();
        for (ReplicaNode node : more) {
            calls.askOfBallot(node, payload, Math.max(1, left), this);
        }
    }

    @Override
    public void onResponse(Endpoint from, Message response) {
        take(from, Binary.copy(response.payload()));
    }

    @Override
    public void responded(ByteWriter answer) {
        if (calls.isOutdated(epochMax())) {
            silent(null, null);
        } else {
            take(null, answer.toArray());
        }
    }

    private void take(@Nullable Endpoint from, byte[] bytes) {
        Promise answer;
        try {
            answer = PaxosMessage.decodeAnswer(bytes);
        } catch (ReplicaFormatException e) {
            silent(from, e);
            return;
        }
        if (isVote && !answer.isGranted()) {
            askOthers();
        } else if (isVote && from == null) {
            askCarrier();
        }
        boolean isNews;
        boolean needsOwner;
        boolean needsOthers;
        boolean completesQuorum;
        synchronized (this) {
            answers.add(answer);
            answered.add(from);
            granted += answer.isGranted() ? 1 : 0;
            open--;
            isNews = isNews();
            needsOwner = awaitsOwner();
            needsOthers = awaitsOthers();
            completesQuorum = answers.size() == required;
            seeksOwner &= !isOver(); // a later response must not reopen the round
        }
        if (isVote && from == null && answer.isGranted()) {
            sendEarlyCommit();
        }
        if (needsOwner || needsOthers) {
            askOthers();
        }
        if (needsOthers) {
            long nanos = (endNanos - calls.lateAnswers().nanoTime()) / OTHERS_WAIT_DIVISOR;
            calls.admission().timer().after(Math.max(1, nanos), this::markOthersOverdue);
        }
        if (needsOwner && completesQuorum) {
            calls.admission().timer().after(OWNER_NANOS, this::stopSeeking);
        }
        if (isNews) {
            wake.run();
        }
    }

    @Override
    public void onFailure(Endpoint from, RequestFailure failure) {
        silent(from, ReplicaFailedException.of(failure));
    }

    @Override
    public void failed(RuntimeException failure) {
        silent(null, ReplicaFailedException.of(failure));
    }

    /// Who has failed may have said yes before.
    ///
    /// @param from null for this node
    /// @param failure null for a timeout
    private void silent(@Nullable Endpoint from, @Nullable RuntimeException failure) {
        askOthers();
        boolean isNews;
        synchronized (this) {
            localFailure = from == null ? failure : localFailure;
            for (ReplicaNode node : participants) {
                if (failure != null
                        && (from == null ? node.isSelf() : node.endpoint().equals(from))) {
                    failures.put(node, failure);
                }
            }
            open--;
            isNews = isNews();
        }
        if (isNews) {
            wake.run();
        }
    }

    /// Whether there is something to wake the request for, which costs more than an answer.
    private boolean isNews() {
        boolean isNews = !isToldOver && isOver() || !isToldComplete && isComplete();
        isToldOver |= isOver();
        isToldComplete |= isComplete();
        return isNews;
    }

    /// Whether enough have said yes, or others are in the way, or nobody is left who could say something.
    synchronized boolean isOver() {
        if (awaitsOthers()) {
            return false;
        }
        int answered = answers.size();
        return granted >= required && !awaitsOwner()
                || open == 0
                || answered >= required && granted < answered;
    }

    /// Whether enough have said yes, or all have said something. Who has not may have said yes all the same.
    synchronized boolean isComplete() {
        return (granted >= required || open == 0) && !awaitsOthers();
    }

    synchronized List<Promise> answers() {
        return stale == null ? List.copyOf(answers) : stale.filter(answers);
    }

    /// The replicas that have granted the request.
    synchronized List<ReplicaNode> granters() {
        List<ReplicaNode> nodes = new ArrayList<>();
        for (ReplicaNode node : participants) {
            int index = answered.indexOf(node.isSelf() ? null : node.endpoint());
            if (index >= 0 && answers.get(index).isGranted()) {
                nodes.add(node);
            }
        }
        assert nodes.size() >= granted : "A promise is of no replica";
        return nodes;
    }

    /// Gives the rows that came with promises to who reads them.
    ///
    /// @param count of the first answers: what came later was not looked at
    /// @return whether these are enough
    synchronized boolean giveRows(int count, ReadRound reader) {
        for (int i = 0; i < count; i++) {
            byte[] rows = answers.get(i).rows();
            if (rows != null) {
                reader.addResponse(answered.get(i), rows);
            }
        }
        return reader.hasEnough();
    }

    /// The errors of replicas, if too few others have responded; otherwise empty. To be asked when the round is over.
    synchronized Map<ReplicaNode, RuntimeException> blockingFailures() {
        return failures.isEmpty() || answers.size() >= required
                ? Map.of()
                : new LinkedHashMap<>(failures);
    }

    /// The error of this node's acceptor, unless it was a timeout.
    synchronized @Nullable RuntimeException localFailure() {
        return localFailure;
    }

    synchronized int granted() {
        return granted;
    }
}
