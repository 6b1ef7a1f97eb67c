package io.helenus.engine.replication.transaction;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.replication.paxos.RegisterSession;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.ReadExecutor;
import io.helenus.engine.replication.read.ReplicaReadMerger;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.engine.replication.read.WatchedCursor;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowView;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Serves the reads of one evaluation: from the rows that came with the promises, or else at quorum. They are consistent
/// only if the caller validates them afterwards, by the commit or by reading the registers again. One thread.
final class TransactionSnapshot implements Snapshot, AutoCloseable {
    /// Leaves room for the timestamps of later transactions.
    private static final long TIMESTAMP_MAX = Long.MAX_VALUE - (1L << 40);

    private static final int IDLE_READERS_MAX = 64;
    private static final int IDLE_READER_BYTES_MAX = 1 << 20;

    private final TransactionServices services;
    private final RegisterSession session;
    private final SortedMap<PaxosKey, Member> members;
    private @Nullable ReadExecutor reader;
    private boolean hasReadAtQuorum;
    private long timestamp;

    TransactionSnapshot(
            TransactionServices services,
            RegisterSession session,
            SortedMap<PaxosKey, Member> members) {
        this.services = services;
        this.session = session;
        this.members = members;
    }

    @Override
    public RowAccess open(ReadCommand command) {
        if (command.table().replicas().areHereOnly() || command.partitions() == 0) {
            return reader().open(command.copy(), ConsistencyLevel.SERIAL, true);
        }
        Member member = members.get(new PaxosKey(command.table().id(), command.partitionOf(0)));
        ReadCommand declared = member == null ? null : member.command;
        if (member == null || declared == null || !declared.readsTheSameAs(command)) {
            return atQuorum(command.copy());
        }
        RowAccess rows = member.rows == null ? atQuorum(declared) : member.rows;
        member.rows = rows;
        return rows;
    }

    /// Whether rows were read apart from their registers.
    boolean hasReadSeparately() {
        return hasReadAtQuorum || reader != null;
    }

    private RowAccess atQuorum(ReadCommand command) {
        hasReadAtQuorum = true;
        return new ReplicaReadMerger(
                services.calls(), command, ConsistencyLevel.SERIAL, session.waiter());
    }

    private ReadExecutor reader() {
        ReadExecutor known = reader == null ? services.idleReaders().poll() : reader;
        if (known == null) {
            known = new ReadExecutor(services.storage().newReadContext(), services.calls());
        }
        reader = known;
        return known;
    }

    @Override
    public long timestamp(long latestRead) {
        long latest = latestRead;
        if (timestamp == 0) {
            latest = Math.max(latest, services.wallMicros());
            for (Member member : members.values()) {
                latest = Math.max(latest, member.state().timestamp());
                latest = member.command == null ? latest : latestIn(member.command, latest);
            }
        }
        if (latest > TIMESTAMP_MAX) {
            throw CqlException.invalid(
                    "The transaction cannot supersede data with write timestamp %s; the limit is %s"
                            .formatted(latest, TIMESTAMP_MAX));
        }
        timestamp = Math.max(timestamp, latest + 1);
        return timestamp;
    }

    /// The highest result of [#timestamp(long)]; 0 if it has not been called.
    long highestTimestamp() {
        return timestamp;
    }

    /// Rows written before the table became transactional may have any timestamp.
    private long latestIn(ReadCommand command, long known) {
        long latest = known;
        try (RowAccess rows = open(command)) {
            if (command.kind() == ReadCommand.Kind.ROW) {
                if (!rows.row()) {
                    return latest;
                }
                RowView row =
                        new RowView().wrap(rows.rowArray(), rows.rowOffset(), rows.rowLength());
                return Math.max(latest, WatchedCursor.latestIn(row));
            }
            if (command.table().hasStatic()) {
                latest = latestIn(rows.statics(0), 1, latest);
            }
            for (int range = 0; range < command.positions(0).size(); range++) {
                latest = latestIn(rows.range(0, range), command.rowsMax(), latest);
            }
        }
        return latest;
    }

    private static long latestIn(RowCursor source, int rowsMax, long known) {
        try (WatchedCursor cursor = new WatchedCursor(source, known, Integer.MAX_VALUE)) {
            int rows = 0;
            while (rows <= rowsMax && cursor.next() != RowCursor.Kind.END) {
                rows += cursor.kind() == RowCursor.Kind.ROW ? 1 : 0;
            }
            return cursor.latest();
        }
    }

    @Override
    public void close() {
        ReadExecutor used = reader;
        if (used == null) {
            return;
        }
        if (used.bytes() > IDLE_READER_BYTES_MAX
                || services.idleReaders().size() >= IDLE_READERS_MAX) {
            used.close();
        } else {
            services.idleReaders().add(used);
        }
    }
}
