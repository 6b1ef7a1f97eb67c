package io.helenus.engine.replication.paxos;

/// A mutation of one partition that is proposed to the acceptors. Immutable.
public final class Proposal {
    private static final byte[] NOTHING = {};

    private final Ballot ballot;
    private final Ballot origin;
    private final byte[] change;

    /// @param ballot in which it is proposed
    /// @param origin the first ballot of the request that wants it; it stays when others finish it
    /// @param change an encoded mutation; empty to change nothing, which ends what earlier ballots have left
    public Proposal(Ballot ballot, Ballot origin, byte[] change) {
        this.ballot = ballot;
        this.origin = origin;
        this.change = change;
    }

    static Proposal nothing(Ballot ballot, Ballot origin) {
        return new Proposal(ballot, origin, NOTHING);
    }

    public Ballot ballot() {
        return ballot;
    }

    public Ballot origin() {
        return origin;
    }

    /// Not to be changed.
    public byte[] change() {
        return change;
    }

    public boolean isNothing() {
        return change.length == 0;
    }

    @Override
    public String toString() {
        return "%s bytes of %s in %s".formatted(change.length, origin, ballot);
    }
}
