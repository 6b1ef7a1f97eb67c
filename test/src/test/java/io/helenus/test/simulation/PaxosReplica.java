package io.helenus.test.simulation;

import io.helenus.engine.replication.paxos.Ballot;
import io.helenus.engine.replication.paxos.PaxosRules;
import io.helenus.engine.replication.paxos.PaxosState;
import io.helenus.engine.replication.paxos.Promise;
import io.helenus.engine.replication.paxos.Proposal;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// One replica of one partition: its ballots, and its only value. What changes them is seen when it has been forced,
/// which takes time; a crash loses what was not.
final class PaxosReplica {
    private static final long FORCE_NANOS_MAX = 8 * Simulation.MILLI;

    /// The partition with the ballots. The later timestamp wins.
    private record Stored(PaxosState ballots, long timestamp, int value) {
        Stored with(PaxosState changed) {
            return new Stored(changed, timestamp, value);
        }

        Stored write(Proposal proposal) {
            if (proposal.isNothing()) { // only by bug
                return with(ballots.commit(proposal.ballot()));
            }
            ByteBuffer change = ByteBuffer.wrap(proposal.change());
            long written = change.getLong();
            PaxosState committed = ballots.commit(proposal.ballot());
            return written > timestamp
                    ? new Stored(committed, written, change.getInt())
                    : with(committed);
        }
    }

    /// What a replica answers to who proposes.
    record Vote(boolean isAccepted, Ballot latest) {}

    /// What a read finds.
    record Value(long timestamp, int value) {
        private static Value decode(byte[] rows) {
            ByteBuffer in = ByteBuffer.wrap(rows);
            return new Value(in.getLong(), in.getInt());
        }

        private byte[] encode() {
            return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                    .putLong(timestamp)
                    .putInt(value)
                    .array();
        }
    }

    /// What a replica had when it promised; null if it did not.
    static @Nullable Value valueOf(Promise promise) {
        byte[] rows = promise.rows();
        return rows == null ? null : Value.decode(rows);
    }

    private final Simulation simulation;
    private final PaxosRules rules;
    private final double crashRate;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private boolean isBusy;
    private Stored stored;
    private int life;
    private boolean isDown;

    /// @param crashRate how often it crashes while it forces something
    PaxosReplica(Simulation simulation, PaxosRules rules, int first, double crashRate) {
        this.crashRate = crashRate;
        this.simulation = simulation;
        this.rules = rules;
        stored = new Stored(PaxosState.BLANK, 0, first);
    }

    boolean isDown() {
        return isDown;
    }

    void crash(long downNanos) {
        life++;
        isDown = true;
        isBusy = false;
        waiting.clear();
        simulation.after(downNanos, () -> isDown = false);
    }

    /// @param ballot none to look only
    void prepare(Ballot ballot, Consumer<Promise> answer) {
        inTurn(() -> {
            PaxosState state = stored.ballots;
            if (ballot.isNone()) {
                answer.accept(new Promise(true, state));
                endTurn();
            } else if (rules.mayPromise(ballot, state)) {
                store(
                        old -> old.promise(ballot),
                        () -> answer.accept(new Promise(true, state, read().encode())));
            } else {
                answer.accept(new Promise(false, state));
                endTurn();
            }
        });
    }

    void propose(Proposal proposal, Consumer<Vote> answer) {
        inTurn(() -> {
            PaxosState state = stored.ballots;
            if (rules.mayAccept(proposal.ballot(), state)) {
                store(
                        old -> old.accept(proposal),
                        () -> answer.accept(new Vote(true, proposal.ballot())));
            } else {
                answer.accept(new Vote(false, state.latest()));
                endTurn();
            }
        });
    }

    void commit(Proposal proposal, Runnable answer) {
        force(() -> {
            stored = stored.write(proposal);
            answer.run();
        });
    }

    Value read() {
        return new Value(stored.timestamp, stored.value);
    }

    private void inTurn(Runnable task) {
        if (isBusy) {
            waiting.add(task);
        } else {
            isBusy = true;
            task.run();
        }
    }

    private void endTurn() {
        Runnable next = waiting.poll();
        isBusy = next != null;
        if (next != null) {
            next.run();
        }
    }

    private void store(UnaryOperator<PaxosState> change, Runnable answer) {
        if (!rules.waitsForDisk()) {
            answer.run();
        }
        force(() -> {
            stored = stored.with(change.apply(stored.ballots));
            if (rules.waitsForDisk()) {
                answer.run();
            }
            endTurn();
        });
    }

    private void force(Runnable then) {
        if (simulation.happens(crashRate)) { // in the moments that matter
            simulation.after(simulation.between(1, FORCE_NANOS_MAX), () -> crash(FORCE_NANOS_MAX));
        }
        int began = life;
        simulation.after(
                simulation.between(1, FORCE_NANOS_MAX),
                () -> {
                    if (life == began) {
                        then.run();
                    }
                });
    }
}
