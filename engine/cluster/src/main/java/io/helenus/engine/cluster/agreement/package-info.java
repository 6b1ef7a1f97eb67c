/// Consensus on the metadata log: one Paxos instance per epoch, among the metadata members of the preceding state, and the
/// catch-up protocol by which all other nodes learn the entries.
///
/// [io.helenus.engine.cluster.agreement.Agreement] is one node's state machine, driven by
/// [io.helenus.engine.cluster.metadata.MetadataService] on one thread at a time. Its inputs are messages, completed disk
/// writes, proposals and ticks, each with the current time. Its outputs are effects, to be performed in order. It uses no
/// sockets, threads, clocks or files.
///
/// | class | job |
/// |---|---|
/// | `Agreement`, `AgreementEffect` | the state machine and its outputs |
/// | `MetadataProposer`, `AcceptorProtocol`, `Acceptor` | the two Paxos roles, and the acceptor's state |
/// | `StateSizeLimit` | refuses a proposal that would make the snapshot unreadable |
/// | `Outcome` | the result of a proposal |
/// | `AgreementRules` | the safety checks, which simulations override to inject bugs |
/// | `ForkDetector`, `AcceptorRecovery` | handle forked logs and restored nodes |
/// | `AgreementMessage`, `AgreementCodec` | the messages and their wire format |
/// | `AgreementRecord`, `AgreementReplay` | the log records, and their replay at startup |
///
/// `Agreement` is one job: it applies each event to this node's copy of the log, and returns the effects in order. The
/// proposer, the acceptor and fork detection are separate classes; the rest shares the latest state and the effect list.
///
/// **Proposing.** There is no leader. The node that wants a change is the proposer, whether or not it is a member, and the
/// members are the acceptors. A change is thus planned against exactly the state that it will be applied to, so the
/// client's result is exact. A node runs its proposals one at a time. For the next epoch, it:
///
/// 1. sends a prepare to all members. A majority of promises proves that its state is the latest, because one of them
///    would know of any later decision;
/// 2. adopts the accepted entry with the highest ballot, if there is one, and otherwise asks its planner for an entry. If
///    the planner refuses or has nothing to change, that is the outcome;
/// 3. asks all members to accept the entry. A majority decides it, and the proposer broadcasts the decision.
///
/// After completing another node's entry it starts again at the following epoch. A rejected proposer backs off for a
/// random, growing time and retries with a higher ballot.
///
/// **Fast path.** If the proposer of the last entry is a member, it owns round 0 of the next epoch and skips the prepare.
/// It fsyncs its own acceptance before it sends the entry, and uses round 0 only while its own acceptor is blank. A single
/// node therefore needs one fsync per change, and a series of changes from one node needs one round trip each.
///
/// **Accepting.** An acceptor participates only in the epoch after its own, so it always knows the members and any
/// membership change is safe. It fsyncs promises and acceptances before it responds. A ballot consists of a round, the
/// proposer's host id and a random number per process, so ballots are unique and proposers persist nothing. A sole member
/// decides by accepting.
///
/// **Exactly once.** Each entry contains its proposal's id. A proposer plans for a later epoch only after it has learned
/// the result of the previous one. A state remembers the ids of the latest entries, so no id is committed twice.
///
/// **Outcomes.** A proposal is *committed*, *unchanged* or *refused* by the planner on the latest state; or *unavailable*
/// (it is not in the log and never will be; the silent members are listed); or *unknown* (a member may have accepted it,
/// and a later proposer may complete it).
///
/// **Catching up.** Each message carries its sender's epoch. A node that is behind pulls the missing entries, or a snapshot
/// if the peer no longer has them. Besides the broadcast of decisions, gossip carries epochs, and each node periodically
/// polls a random peer.
///
/// **Forks.** Each message carries the hash of its sender's log, which chains all entries. A node that finds another hash at an
/// epoch that it still has ignores the message, and `ForkDetector` decides which side must stop. A snapshot is checked against
/// the ids of the latest 512 proposals instead, so a node that is further behind adopts it unchecked.
///
/// **Lost nodes.** A node that the state lists as lost is outside the protocol: its messages are ignored, its log
/// never counts as a fork, and it is sent EXPELLED, on which it stops for good. That holds even if several lost
/// members have meanwhile decided entries among themselves. A node that was lost with its data centre gets a notice of
/// [io.helenus.engine.maintenance.failover] instead.
///
/// **Restores.** Paxos requires that an acceptor never forgets. A node whose log is from a copy therefore
/// abstains until `AcceptorRecovery` has rebuilt its vote from all other members. This assumes that no attempt
/// that the node responded to before its restore is still running; attempts last seconds.
///
/// **On disk.** Records are appended to one file in order and fsynced. The file is periodically rewritten as a snapshot
/// plus the acceptor's state. A decided entry is durable before
/// [io.helenus.engine.cluster.agreement.AgreementEffect.Applied] is emitted. If an entry cannot be applied, or the result of a
/// failed write is unknown, the node stops participating and logs the reason.
///
/// If a failed write left nothing, as on a full disk, a single promise or acceptance is dropped as if never requested, and
/// any other record or required rewrite is retried. Proposals that need this node's vote fail at once, as unavailable if no
/// other node has seen them. The other members may decide without this node; it reports their decisions as unknown until it
/// can write them.
///
/// # Messages
///
/// Field types are defined in [io.helenus.engine.cluster]; `ballot` is i64 round · u128 host id · i64 process nonce. The
/// enclosing frame has the length and checksum.
///
/// | field      | bytes | meaning                                                               |
/// |------------|------:|-----------------------------------------------------------------------|
/// | version    |     1 | 2                                                                     |
/// | kind       |     1 | one of the following                                                  |
/// | cluster id |    16 | zeros while the sender knows none                                     |
/// | sender     |    16 | its host id                                                           |
/// | epoch      |     8 | of the sender, 0 if it has no state                                   |
/// | hash       |    16 | of its log at that epoch, zeros if it has no state                    |
/// | body       |   ... | no trailing bytes allowed                                             |
///
/// | kind | name     | body                                                                       |
/// |-----:|----------|----------------------------------------------------------------------------|
/// |    1 | PREPARE  | i64 epoch to decide · ballot                                               |
/// |    2 | PROMISE  | i64 epoch · ballot · u8 has accepted · (ballot · entry)                    |
/// |    3 | ACCEPT   | ballot · entry                                                             |
/// |    4 | ACCEPTED | i64 epoch · ballot                                                         |
/// |    5 | REJECTED | i64 epoch · ballot · ballot promised to                                    |
/// |    6 | DECIDED  | entry                                                                      |
/// |    7 | PULL     | i64 epoch after which entries are wanted                                   |
/// |    8 | ENTRIES  | list of entry, with consecutive epochs                                     |
/// |    9 | SNAPSHOT | bytes state                                                                |
/// |   10 | RECOVER  | as PREPARE                                                                 |
/// |   11 | PROBE    |                                                                            |
/// |   12 | CHECKPOINT | i64 epoch · u128 hash                                                    |
/// |   13 | EXPELLED | none                                                                       |
///
/// # Records
///
/// | kind | name     | body                                                                       |
/// |-----:|----------|----------------------------------------------------------------------------|
/// |    1 | SNAPSHOT | bytes state; begins the file, and may follow a snapshot of an earlier one  |
/// |    2 | PROMISED | i64 epoch · ballot                                                         |
/// |    3 | ACCEPTED | ballot · entry                                                             |
/// |    4 | DECIDED  | entry; left out if this node is the only member and has accepted it        |
///
/// A record begins with u8 kind; the file around it has lengths and checksums. Limits: 1024 entries
/// in a message, 80 MiB a message or record.
@NullMarked
package io.helenus.engine.cluster.agreement;

import org.jspecify.annotations.NullMarked;
