package io.helenus.engine.replication.transaction;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.replication.paxos.RegisterRequest;
import io.helenus.engine.replication.paxos.RegisterSession;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.RowAccess;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A participant of a running transaction, with what its coordinator knows about it. One thread.
final class Member {
    /// Bounds the requests in flight for a read of very many partitions.
    static final int AT_ONCE_MAX = 128;

    final PartitionAddress address;
    final @Nullable ReadCommand command;
    final RegisterRequest request;
    final boolean hasMixedReads;

    /// The rows of the command as of the last operation; null if they have not been read.
    @Nullable RowAccess rows;

    /// Whether this attempt has proposed a lock that it has not released.
    boolean mayBeLocked;

    Member(Participant participant, RegisterSession session) {
        ReplicatedTable table = participant.table();
        address = new PartitionAddress(table.keyspace(), keyOf(participant));
        command = participant.rows();
        hasMixedReads = table.hasMixedReads();
        request = new RegisterRequest(session, address.key(), table.replicas(), table);
    }

    static PaxosKey keyOf(Participant participant) {
        return new PaxosKey(participant.table().id(), participant.partition());
    }

    static List<RegisterRequest> requests(List<Member> members) {
        return members.stream().map(member -> member.request).toList();
    }

    PaxosKey key() {
        return address.key();
    }

    /// As the last operation found it.
    PartitionState state() {
        return PartitionState.of(request.register());
    }
}
