/// Lightweight transactions (LWTs) and `SERIAL` reads. Each partition is a separate Paxos instance: the request's
/// coordinator is the proposer, and the partition's replicas are the acceptors. The metadata log has its own Paxos, in
/// [io.helenus.engine.cluster.agreement].
///
/// [io.helenus.engine.replication.Coordinator] starts a `PaxosRequest` for each such request to a replicated table. A node
/// that is the only replica needs no Paxos and uses the partition lock alone.
///
/// | class | job |
/// |---|---|
/// | `PaxosRequest` | coordinates one request: sends the rounds that its `Proposer` asks for, and commits |
/// | `PaxosRequests` | the dependencies that all requests share |
/// | `LwtHolds` | holds a change feed back until an LWT is committed to a quorum ([io.helenus.engine.replication.changefeed.horizon]) |
/// | `PaxosStatistics` | counts phases and outcomes, for metrics |
/// | `ConditionalWrite` | the statement's callbacks: evaluate the conditions, receive the outcome |
/// | `Proposer` | the proposer's state machine, without I/O |
/// | `PaxosDriver` | schedules the phases of a `PaxosRequest`, on the event loop until a phase has to block |
/// | `PaxosRound` | sends one prepare or propose message to the replicas and collects the responses |
/// | `PaxosAcceptor` | the replica's side of prepare and propose |
/// | `PaxosState`, `PaxosStateRow` | an acceptor's state for one partition, and its row in `system.paxos` |
/// | `PromiseLimit` | a persisted upper bound on promised ballots, which saves an fsync per promise |
/// | `PaxosRules` | the safety checks, which simulations override to inject bugs |
/// | `Ballot`, `Ballots` | a ballot, and its generator; a ballot in the future affects only its partition |
/// | `Promise`, `Proposal`, `PaxosMessage` | the messages, and the wire format of the verb `PAXOS` |
/// | `PaxosCommit` | the write that commits a decided proposal |
/// | `PaxosKey`, `Register`, `RegisterChange` | an instance, its register, and a proposal that changes the register |
/// | `RegisterRequest`, `RegisterSession` | read or update one register; run several such requests on one thread |
/// | `OpenBallot`, `CommitRound` | a ballot that needs no prepare; the commit of a register or a mutation |
/// | `RegisterSessions` | opens those sessions, and ends their waits when the node closes |
/// | `RegisterWatchList`, `LocalRegisters` | the registers that an acceptor has to check, and its copies of them |
///
/// # The phases of an LWT
///
/// 1. **Prepare** (`PaxosRequest.prepare`). A quorum of replicas promises to reject earlier ballots. Each promise carries
///    the replica's last accepted proposal, its last commit, and the rows that the conditions need.
/// 2. **Evaluate** (`PaxosRequest.decide`). The coordinator checks the conditions and builds the mutation.
/// 3. **Propose** (`PaxosRequest.propose`). Once a quorum has accepted the mutation, it is decided.
/// 4. **Commit** (`PaxosRequest.commit`). The coordinator sends the mutation to all replicas through the write path
///    ([io.helenus.engine.replication.write.WriteRound]), so a replica that misses it gets a hint. Unlike an ordinary
///    write, a replica fsyncs it before it acknowledges. The same write carries a *commit marker*: the ballot, stored as
///    `most_recent_commit_at` in `system.paxos`.
///    The client gets its response when the statement's non-serial consistency level
///    is met. A timeout at this point has write type `SIMPLE`, because the mutation is already decided.
///
/// If prepare finds an accepted proposal that is not committed, the coordinator first proposes it again and commits it to
/// a quorum (`PaxosRequest.finish`). The proposal keeps its *origin*, the ballot in which it was first proposed. A
/// coordinator whose proposal reached only a minority retries until it learns the outcome, and recognises its proposal by
/// the origin. If time runs out first, the client gets "CAS write unknown".
///
/// The rows in the promises are used only if all those replicas report the same last commit and no later accepted
/// proposal. Otherwise a replica may have responded before an earlier commit reached it, so the coordinator reads the
/// partition at quorum after the promises. A `SERIAL` read first queries the acceptors without a ballot, so it does not
/// preempt writers, and uses their rows on the same condition. An acceptor delays such a response for up to 127 ms while the
/// commit of its accepted proposal is missing.
///
/// # Invariants
///
/// These hold in every quorum, whichever nodes crash:
///
/// - A proposal that a quorum has accepted is decided. The next proposer finds it and commits it.
/// - A decided mutation is committed to a quorum before the next one is proposed, so a quorum read sees all earlier ones.
/// - A read, or a write whose condition fails, returns only when no earlier proposal can still be decided: either no
///   replica of a quorum has an unfinished promise, or the coordinator proposes an empty mutation in a later ballot. A
///   write that a client has observed as not applied therefore never appears later.
/// - An acceptor fsyncs an accepted proposal, by the commit log's group commit, before it responds. Promises are not
///   synced one by one: `PromiseLimit` persists a bound one second ahead, and after a crash every ballot up to that bound
///   counts as promised.
///
/// # Registers
///
/// For [io.helenus.engine.replication.transaction], each instance also has a *register*: an opaque value in its row of `system.paxos`.
/// A `RegisterRequest` runs the same phases as an LWT, with these differences:
///
/// - Every proposal contains the whole next value, and perhaps a mutation. The commit writes both in one commit log
///   record. There are no empty proposals, so once no proposal is unfinished, the latest register among the promises is
///   the current one.
/// - A request that changes nothing does not cancel a proposal that only a minority has accepted.
/// - A commit that only changes the register may be sent without an fsync or a wait, as the accepted proposal is durable.
/// - Prepared ballots have even times. Once a quorum has accepted one, its owner may propose the next value in its
///   *successor*, a microsecond later. No ballot lies between them, so a prepare could find only the value just decided.
/// - A node that is alone runs the phases against its own acceptor, and a register outlives its table.
/// - An undecodable copy is ignored if another promise has one that is as late; otherwise the request fails.
/// - An acceptor refuses the prepare of a request while an older one waits for the register.
///
/// # Contention and threads
///
/// Prepare and propose go to a bare quorum, and to the other replicas if it has not responded within 20 ms. A node
/// serialises its own requests for a partition ([io.helenus.engine.replication.replica.PartitionLocks]), so only different coordinators
/// contend. A request waits at most `cas_contention_timeout` for that lock. A preempted coordinator backs off for a random time and retries, for at most `cas_contention_timeout` in total.
///
/// A request continues after each round on the event loop that received it. It moves to a virtual thread only if it must
/// read more than the promises carried.
@NullMarked
package io.helenus.engine.replication.paxos;

import org.jspecify.annotations.NullMarked;
