package io.helenus.engine.replication.paxos;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import java.nio.BufferUnderflowException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The latest decodable copy of a register among the responses of a round.
///
/// @param isCurrent false if an undecodable copy may be later
record RegisterChoice(Register register, boolean isCurrent) {
    /// @param countsRefusals whether the value is only a hint, so that any response will do
    static RegisterChoice of(
            RegisterSession session, List<Promise> promises, boolean countsRefusals) {
        Register register = Register.BLANK;
        long undecodable = 0;
        for (Promise promise : promises) {
            Register copy = promise.state().register();
            if ((!countsRefusals && !promise.isGranted()) || copy.version() <= register.version()) {
                continue;
            }
            if (session.isDecodable(copy.value())) {
                register = copy;
            } else {
                // Paxos wrote no value there after the replica's last commit.
                Ballot committed = promise.state().committed();
                long latest =
                        committed.isNone()
                                ? copy.version()
                                : Math.min(copy.version(), committed.micros());
                undecodable = Math.max(undecodable, latest);
            }
        }
        return new RegisterChoice(register, register.version() >= undecodable);
    }

    /// Finishing such a proposal would replace the intact copies.
    static boolean isUndecodable(RegisterSession session, Proposal proposal) {
        try {
            RegisterChange change = RegisterChange.of(proposal);
            if (change == null) {
                return false;
            }
            var _ =
                    ExpiringRegister.among(
                            PaxosStateRow.table(), MutationList.elements(change.mutation()));
            return !session.isDecodable(change.value());
        } catch (IndexOutOfBoundsException | BufferUnderflowException _) {
            return true;
        }
    }

    /// @param table null if it has been dropped
    static ReplicaFormatException corruption(PaxosKey key, @Nullable ReplicatedTable table) {
        return new ReplicaFormatException(
                "the transaction state in system.paxos of %s%s is corrupt, and no replica of the quorum has an intact copy; see the replicas' logs"
                        .formatted(key, table == null ? "" : " (" + table.store() + ")"));
    }
}
