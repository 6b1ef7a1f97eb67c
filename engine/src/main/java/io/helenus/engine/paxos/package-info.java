/// How replicas agree on the next change of a partition, by Paxos: each partition is decided on for itself. No I/O, no
/// threads, no clock but the one that ballots are given; [io.helenus.engine.coordinator] sends, forces and waits.
///
/// | class         | what it is                                                                          |
/// |---------------|-------------------------------------------------------------------------------------|
/// | `Proposer`    | one request: what to do next                                                        |
/// | `PaxosState`  | what a replica has promised, accepted and written                                   |
/// | `PaxosRules`  | the decisions that safety rests on                                                  |
/// | `Ballots`     | generates ballots from the clock; one in the future affects only its partition      |
///
/// A change goes through three rounds: replicas promise to take part in a ballot and in no earlier one, and say what they
/// have of the rows by which the proposer decides; they accept the change; it is written to the table. What survives in
/// any quorum, whoever dies when:
///
/// - a change that enough have accepted is decided. The next one who prepares a ballot finds it and finishes it;
/// - a change is written to a quorum before anything later is proposed, so a read at a quorum sees all that was
///   decided before it;
/// - a read, or a write whose condition does not hold, ends only when nothing proposed earlier can still be decided:
///   either no replica of a quorum has promised anything that is not over, or it proposes to change nothing, in a
///   later ballot. So what a client once was told not to be there does not appear later by itself.
///
/// The rows that come with promises will do if all those replicas have written the same change last, and accepted none
/// after it. Else some of them may have answered before another one wrote what was decided earlier: then the proposer
/// reads the partition at a quorum, after the promises.
///
/// A read asks without a ballot first, and disturbs nobody. A request whose change was accepted by some, but not by
/// enough, goes on until it knows what became of it: whoever finishes a change keeps its origin.
@NullMarked
package io.helenus.engine.paxos;

import org.jspecify.annotations.NullMarked;
