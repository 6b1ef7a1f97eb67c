package io.helenus.engine.replication.transaction;

import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.replication.paxos.CommitRound;
import io.helenus.engine.replication.paxos.ExpiringRegister;
import io.helenus.engine.replication.paxos.MutationList;
import io.helenus.engine.replication.paxos.OpenBallot;
import io.helenus.engine.replication.paxos.RegisterRequest;
import io.helenus.engine.replication.paxos.StandingPromises;
import io.helenus.engine.replication.paxos.StandingPromises.Commit;
import io.helenus.engine.replication.read.PartitionBuffer;
import io.helenus.sstable.model.RestartException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Lets one attempt use the standing promise of its home instead of a prepare, and get the next one. One thread.
final class PromiseChain {
    private final TransactionServices services;
    private final AttemptPlan plan;
    private final long epoch;
    private StandingPromises.@Nullable Entry unchecked; // survives a restart of take
    private boolean isChecking; // the local acceptor has been asked about that entry
    private StandingPromises.@Nullable Entry taken;
    private @Nullable PartitionBuffer buffer;
    private List<Commit> predecessors = List.of();
    private long readNanos;

    PromiseChain(TransactionServices services, AttemptPlan plan) {
        this.services = services;
        this.plan = plan;
        epoch = services.calls().epoch();
    }

    /// Plain writes and those of other regions bypass Paxos, and would outdate the rows. This node's acceptor shows whether
    /// others have come in between, so it must not be slow.
    private boolean isPossible() {
        ParticipantState home = plan.home();
        ReplicaSet replicas = home.request.replicas();
        return !plan.isPlain()
                && !plan.first().hasScope
                && plan.members().size() == 1
                && replicas != null
                && replicas.hasSelf()
                && home.table.acceptsTransactions()
                && !services.calls().slowReplicas().isLocalReplicaSlow();
    }

    /// Takes the standing promises of all members.
    ///
    /// @return the home's, if it can be used
    /// @throws RestartException if it has to wait on an event loop; the next call continues
    @Nullable OpenBallot take() {
        for (ParticipantState member : plan.members().values()) {
            StandingPromises.Entry entry =
                    unchecked != null ? unchecked : services.standing().take(member.key());
            if (entry == null) {
                continue;
            }
            unchecked = entry;
            if (isUsable(member, entry)) {
                taken = entry;
                return entry.ballot();
            }
            // A prepare that overtook the commit would repeat the proposal.
            for (Commit commit : entry.unfinished()) {
                var _ = commit.round().await(plan.session(), false);
            }
            unchecked = null;
        }
        return null;
    }

    private boolean isUsable(ParticipantState home, StandingPromises.Entry entry) {
        if (!isChecking) {
            if (!isPossible()
                    || entry.epoch() != epoch
                    || entry.table().incarnation() != home.table.incarnation()) {
                return false;
            }
            home.request.checkLocally(entry.ballot().ballot());
            isChecking = true;
        }
        plan.session().awaitPolling(home.request);
        isChecking = false;
        return home.request.outcome() == RegisterRequest.Outcome.READ;
    }

    /// Prepares an evaluation.
    ///
    /// @return whether the chain needs its writes in the home's buffer
    boolean begin(PartitionRows rows) {
        if (plan.isPlain()) {
            return false;
        }
        ParticipantState home = plan.home();
        StandingPromises.Entry entry = home.request.isResumed() ? taken : null;
        predecessors = entry == null ? List.of() : entry.unfinished();
        readNanos = entry == null ? services.nanoTime() : entry.readNanos();
        if (entry != null) {
            rows.resume(home, entry.rows());
        }
        buffer =
                entry != null || isPossible() && isRepeated(home.state())
                        ? rows.buffer(home)
                        : null;
        return buffer != null;
    }

    /// Whether the last commit is a recent one of this node. Writes through changing nodes would only void each other's promises.
    private boolean isRepeated(PartitionState state) {
        long idleMicros = services.wallMicros() - state.history().lastMicros(services.run());
        return !plan.first().transaction.isReadOnly()
                && !state.recent().isEmpty()
                && state.history().hasCommitted(services.run(), state.recent().getFirst())
                && TimeUnit.MICROSECONDS.toNanos(idleMicros) < StandingPromises.IDLE_NANOS;
    }

    /// The receipts of the predecessors, in their order. A quorum read may miss them.
    List<ExpiringRegister> uncommittedReceipts() {
        List<ExpiringRegister> all = new ArrayList<>();
        for (Commit each : predecessors) {
            all.addAll(ExpiringRegister.among(plan.home().key().table(), each.mutations()));
        }
        return all;
    }

    /// Asks for the next promise, if the chain goes on.
    ///
    /// @param own the mutations of the evaluation
    /// @return those to propose. An acceptor keeps one proposal, so they include the predecessors that are not on a quorum yet
    byte[] propose(byte[] own, boolean areBuffered) {
        if (buffer == null) {
            return own;
        }
        if (plan.home().request.isResumed()) {
            plan.home().request.commitEarly();
        }
        List<byte[]> all = new ArrayList<>();
        predecessors.forEach(each -> all.addAll(each.mutations()));
        all.addAll(MutationList.elements(own));
        byte[] packed = MutationList.of(all);
        if (areBuffered
                && packed.length <= services.groupBytesMax()
                && services.standing().admits(buffer, readNanos)) {
            plan.home().request.requestNextPromise();
        }
        return packed;
    }

    /// Keeps the next promise after a decision.
    ///
    /// @return whether there is one
    boolean decided(byte[] own) {
        RegisterRequest request = plan.home().request;
        if (taken != null && request.isResumed()) {
            services.statistics().add(TransactionStatistics.Event.PREPARE_SKIPPED);
        }
        if (!request.isNextPromised()) {
            return false;
        }
        List<Commit> commits = new ArrayList<>(predecessors);
        CommitRound round = request.syncedCommit();
        if (round != null) {
            commits.add(new Commit(MutationList.elements(own), round));
        }
        services.standing()
                .put(
                        plan.home().key(),
                        new StandingPromises.Entry(
                                plan.home().table,
                                Objects.requireNonNull(request.takeOpenBallot()),
                                Objects.requireNonNull(buffer),
                                commits,
                                epoch,
                                readNanos,
                                services.nanoTime()));
        return true;
    }
}
