/// Paxos on one partition, for lightweight transactions (LWTs), serial reads and transactions. A coordinator is the proposer, and
/// the partition's replicas are the acceptors. Each decision replaces the partition's *register*, an opaque value in its row of
/// `system.paxos`, and may write mutations with it. [io.helenus.engine.replication.transaction] calls this package and gives the
/// value its meaning. The metadata log has its own Paxos, in [io.helenus.engine.cluster.agreement].
///
/// | class | job |
/// |---|---|
/// | `RegisterRequest`, `RegisterRounds`, `RegisterChoice` | reads or updates one register; builds its messages; picks the current copy among the responses |
/// | `RegisterSession`, `RegisterSessions`, `Alarms` | runs several requests on one thread; opens sessions; ends their waits |
/// | `LocalQueue`, `StandingPromises` | give a partition to one of this node's requests at a time; keep the ballots that it may still use |
/// | `Proposer` | the proposer's state machine, without I/O |
/// | `PaxosRound`, `CommitRound`, `PaxosCommit` | one prepare or propose round; the commit, and its write |
/// | `EarlyCommit` | a commit that follows or carries its proposal, without waiting for the response |
/// | `LateCommit` | completes an old commit by repairing its rows, which may have been deleted since |
/// | `PaxosAcceptor` | the replica's side of prepare and propose |
/// | `PaxosState`, `PaxosStateRow` | an acceptor's state for one partition, and its row |
/// | `PromiseLimit` | a persisted upper bound on promised ballots, which saves an fsync per promise |
/// | `StaleProposals` | finds the void ones among proposals that may have outlived the later ballots |
/// | `PaxosRules` | the safety checks, which simulations override to inject bugs |
/// | `Ballot`, `Ballots`, `OpenBallot` | a ballot; its generator; a ballot that needs no prepare |
/// | `Promise`, `Proposal`, `PaxosMessage` | the messages, and the wire format of the verb `PAXOS` |
/// | `PaxosKey`, `Register`, `RegisterChange`, `MutationList` | an instance, its register, and the stored format of a proposal |
/// | `ExpiringRegister` | a register without a ballot of its own, which the commit of another register writes |
/// | `RegisterWatchList`, `LocalRegisters` | the registers that an acceptor has to check, and its copies of them |
/// | `ClaimRenewal` | keeps a register claimed during a long evaluation |
/// | `PaxosRequests`, `PaxosStatistics` | shared dependencies; metrics |
///
/// # A decision
///
/// 1. **Prepare.** A quorum promises to reject earlier ballots. Each promise carries the replica's register, its last accepted
///    proposal, its last commit, and the rows that the statements need. An acceptor refuses while an older request has
///    claimed the register.
/// 2. **Evaluate.** The caller computes the whole next value, and the mutations.
/// 3. **Propose.** Once a quorum has fsynced the proposal, it is decided.
/// 4. **Commit.** All replicas get one write with the mutations, the value and a *commit marker*, the ballot. It takes the write
///    path ([io.helenus.engine.replication.write.WriteRound]), so a replica that misses it gets a hint. It is fsynced and
///    awaited if it has mutations, and otherwise only logged. For a regional table, the other regions get only the mutations, and are not awaited.
///
/// If the prepare finds an accepted proposal that is not committed, the proposer first proposes it again and commits it to a
/// quorum. The rows in the promises are used only if all those replicas report the same last commit and no later proposal;
/// otherwise they are read at quorum. An acceptor delays its response while the commit of its proposal is missing: 7 ms for a
/// prepare, and 127 ms for a read, which has no ballot and so preempts no writer.
///
/// Two kinds of ballot need no prepare:
///
/// - Prepared ballots have even times. Once a quorum has accepted one, its owner may use its *successor*, a microsecond later. No
///   ballot lies between them, so a prepare could find only the value just decided.
/// - A proposal can ask for a *standing promise* of a later ballot, which the acceptor stores in the same record.
///
/// Where two acceptors are a quorum, a proposal in a standing promise also saves the round trip of its commit. When the proposer's
/// own acceptor has fsynced it, an *early commit* follows it to the other acceptor. That one applies the commit only if it has
/// accepted the ballot too, so both responses arrive one round trip after the proposal. The other replicas get the commit as usual.
///
/// An uncontended write on an event loop saves fsyncs as well: its early commit *carries* the proposal. The other acceptor logs the
/// proposal and fsyncs it with the commit, and then the proposer's replica commits. If these two meet its level and the register is not held, the
/// third replica's commit follows without an fsync of its own, unless the proposer's fsync takes over 20 ms. That makes three fsyncs and
/// six messages instead of five and eight. The three are in a row, so it needs a last fsync within 2 ms.
/// If the carried commit fails, the proposal is sent again without it.
///
/// A promise that no commit has followed is *open*: a minority may have accepted a proposal in it. An owner that has found no open
/// promise before its own, and proposes nothing, *withdraws* its ballot. That is not logged. To a read, the acceptor
/// on the owner's node reports an unused standing promise as withdrawn.
///
/// # Example
///
/// | step | A | B | C |
/// |---|---|---|---|
/// | A decides `v = 1` in ballot 10, and asks for 14 | accepted 10, promised 14 | the same | |
/// | A proposes `v = 2` in 14 while commit 10 is on its way, and dies | accepted 14: `v = 1`, `v = 2` | committed 10 | committed 10 |
/// | C reads B and C at `SERIAL`, and finds 14 open | | | |
/// | C decides the same rows in 20, and returns `v = 1` | | committed 20 | committed 20 |
///
/// When A returns, every quorum has ballot 20, so its proposal is void. Had C found that proposal, it would have finished it. It
/// contains `v = 1` because it has replaced proposal 10 on A, which might have been the only copy in C's quorum.
///
/// # Expiry
///
/// A ballot's state expires after the table's `gc_grace_seconds`, but at least three hours. A held register has no TTL, and
/// neither has its proposal, so that a transaction can be finished after an outage of any length. If an apply
/// arrives before the commit of its lock, the acceptor stores the lock as its register.
///
/// A proposal that has lost can therefore outlive the commit marker that shows it, as it can when `gc_grace_seconds` is lowered. So
/// a commit deletes the earlier proposals. For replicas that miss the commit, a proposal is *stale* after three hours. It is also
/// stale if its ballot is in the future, because `PromiseLimit` drops such promises, or if it has *diverged*: its value lacks the
/// last transaction of a committed register. Before a proposer finishes a stale proposal,
/// it asks more acceptors. Any later decision has replaced the proposal on a quorum, and Paxos may use any quorum:
///
/// | stale proposal | the proposer |
/// |---|---|
/// | past the table's present TTL, and not held | ignores it |
/// | a quorum lacks it | ignores it; recovery deletes a held one |
/// | no quorum can lack it | finishes it |
/// | too few acceptors respond within a quarter of the timeout | finishes it within the TTL; past that or if it has diverged, retries until they do |
///
/// Ignoring a proposal is wrong if a minority has committed it, and finishing it may restore purged rows. So a proposal with a
/// mutation expires only once its acceptor has seen a commit, or has repaired the partition on all replicas
/// ([io.helenus.engine.replication.sync.ProposalRepair]). If the TTL ends first, the proposal is *overdue*: compaction keeps it, and
/// the acceptor drops the partition's requests and later commit markers until the repair. Any quorum of the others includes a replica with the commit, if
/// there is one. A lost proposal looks the same, so it too needs all replicas once.
///
/// In a table with `purge_within_seconds`, a committed proposal is deleted early, once all replicas have its rows and its commit marker.
///
/// # Invariants
///
/// These hold in every quorum, whichever nodes crash. Those marked † are `assert`s, which the simulation runs.
///
/// - A proposal that a quorum has accepted is decided. The next proposer finds it and commits it.
/// - A commit is visible only when each member of a quorum has fsynced it or its proposal.
/// - A decided mutation is on a quorum before the next proposal is made, or is part of that proposal.
/// - † A proposal's ballot is later than the version of the register that it replaces.
/// - † An acceptor accepts one value in a ballot.
/// - † A withdrawn ballot has no open promise before it.
/// - No promise is covered by `PromiseLimit` unless that bound is durable. After a promise of 10.0 s, the bound is 11.0 s, and the
///   promises up to it bypass the commit log. After a restart, all ballots up to 11.0 s count as promised. A node that
///   receives Paxos state by streaming inherits the bounds of its sources.
///
/// A node that is alone runs the phases against its own acceptor. It logs neither promises nor a proposal whose commit is synced, so
/// that one fsync decides; if the commit fails, it fsyncs the proposal.
///
/// A register outlives its table. An undecodable copy is ignored if another promise has one that is as late; otherwise the
/// request fails.
///
/// # Proposals of old releases
///
/// Below feature level 7, an LWT on a table without a `transactional_mode` proposed a bare mutation, or an empty one to end an open
/// promise. Acceptors may still store these. A proposer finishes them like any other proposal, and the register stays as it is.
///
/// # Threads
///
/// Prepare and propose go to a bare quorum, and to the other replicas if it has not responded within 20 ms. A session runs on one
/// virtual thread, or on an event loop until it has to block. An acceptor runs where its requests arrive, under a partition lock.
@NullMarked
package io.helenus.engine.replication.paxos;

import org.jspecify.annotations.NullMarked;
