package io.helenus.test.simulation;

import io.helenus.engine.replication.paxos.Ballot;
import io.helenus.engine.replication.paxos.PaxosRules;
import io.helenus.engine.replication.paxos.PaxosState;
import io.helenus.engine.replication.paxos.Proposal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A bug in one decision on conditional writes.
///
/// @param isMinorityEnough for all rounds
/// @param repeatsBallots whether a coordinator that is started again is the same to others as it was before
record PaxosBug(String name, PaxosRules rules, boolean isMinorityEnough, boolean repeatsBallots) {
    static final PaxosBug NONE = new PaxosBug("none", PaxosRules.STANDARD, false, false);

    private PaxosBug(String name, PaxosRules rules) {
        this(name, rules, false, false);
    }

    /// Lets tests derive from the rules.
    private abstract static class Wrong extends PaxosRules {}

    static List<PaxosBug> all() {
        return List.of(
                new PaxosBug("half of the replicas are enough", PaxosRules.STANDARD, true, false),
                new PaxosBug(
                        "ballots come again after a restart, and are promised again",
                        new Wrong() {
                            @Override
                            public boolean mayPromise(Ballot ballot, PaxosState state) {
                                return super.mayPromise(ballot, state)
                                        || ballot.equals(state.promised());
                            }
                        },
                        false,
                        true),
                new PaxosBug(
                        "a vote is answered before it is forced",
                        new Wrong() {
                            @Override
                            public boolean waitsForDisk() {
                                return false;
                            }
                        }),
                new PaxosBug(
                        "an earlier ballot is accepted",
                        new Wrong() {
                            @Override
                            public boolean mayAccept(Ballot ballot, PaxosState state) {
                                return true;
                            }
                        }),
                new PaxosBug(
                        "an earlier ballot is promised",
                        new Wrong() {
                            @Override
                            public boolean mayPromise(Ballot ballot, PaxosState state) {
                                return true;
                            }
                        }),
                new PaxosBug(
                        "what is half done is ignored",
                        new Wrong() {
                            @Override
                            public boolean isHalfDone(
                                    @Nullable Proposal accepted, Ballot committed) {
                                return false;
                            }
                        }),
                new PaxosBug(
                        "a change that only some have written is built upon",
                        new Wrong() {
                            @Override
                            public boolean isMissing(Ballot committedThere, Ballot committed) {
                                return false;
                            }
                        }),
                new PaxosBug(
                        "a read leaves an earlier proposal behind",
                        new Wrong() {
                            @Override
                            public boolean isQuiet(Ballot promised, Ballot ended) {
                                return true;
                            }
                        }));
    }

    @Override
    public String toString() {
        return name;
    }
}
