package io.helenus.engine.replication.paxos;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.replication.paxos.PaxosStateRow.Unrepaired;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.TableStore;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads the registers in this node's `system.paxos` for recovery. One thread, which may wait for the disk.
public final class LocalRegisters implements AutoCloseable {
    /// What this node has of one register.
    ///
    /// @param uncommitted a later value that it has accepted; null if there is none
    /// @param accepted the ballot of that value
    public record Copy(Register committed, @Nullable RegisterChange uncommitted, Ballot accepted) {
        /// Whether it has a proposal without a TTL that may outlive the ballots after it.
        public boolean hasStaleProposal(long nowMicros) {
            return uncommitted != null
                    && uncommitted.isHeld()
                    && StaleProposals.isOld(accepted, nowMicros);
        }

        public boolean isSettled() {
            return !committed.isHeld() && (uncommitted == null || uncommitted.isPlain());
        }
    }

    /// A proposal that this node has committed, and that still has its mutation.
    ///
    /// @param register null for a proposal from below feature level 7
    public record Committed(PaxosKey key, Ballot ballot, @Nullable RegisterChange register) {
        /// A mutation of `system.paxos` with its commit marker and its register.
        public ByteWriter marker(ReplicatedTable table) {
            return new PaxosStateRow()
                    .commit(key, PaxosCommit.keptSeconds(table), ballot, register);
        }

        /// The mutations of `system.paxos` with its expiring registers.
        public List<ByteWriter> expiringRegisters() {
            List<byte[]> elements =
                    register == null ? List.of() : MutationList.elements(register.mutation());
            return ExpiringRegister.among(key.table(), elements).stream()
                    .map(each -> new PaxosStateRow().expiringRegister(each))
                    .toList();
        }
    }

    private final TableStore paxos;
    private final ReadContext context;
    private final long nowSeconds;
    private final PaxosStateRow rows = new PaxosStateRow();

    /// @param context closed with this
    public LocalRegisters(TableStore paxos, ReadContext context, long nowSeconds) {
        this.paxos = paxos;
        this.context = context;
        this.nowSeconds = nowSeconds;
    }

    /// @throws ReplicaFormatException if the row is malformed
    public Copy read(PaxosKey key) {
        try {
            return copy(
                    rows.read(
                            paxos,
                            context,
                            key.table(),
                            key.partition(),
                            ReadMode.FILL,
                            nowSeconds));
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new ReplicaFormatException(
                    "A ballot or proposal is malformed: " + e.getMessage());
        }
    }

    private static Copy copy(PaxosState state) {
        Proposal accepted = state.accepted();
        return accepted != null && accepted.ballot().isAfter(state.committed())
                ? new Copy(state.register(), RegisterChange.of(accepted), accepted.ballot())
                : new Copy(state.register(), null, Ballot.NONE);
    }

    /// Whether [#inUse] has ever been written.
    public boolean areInUse() {
        return rows.areRegistersInUse(paxos, context);
    }

    /// A mutation of `system.paxos` that notes that it may contain registers.
    public static ByteWriter inUse() {
        return new PaxosStateRow().registersInUse();
    }

    /// Scans the whole table, and has every register watched that is not settled.
    public void watchUnsettled(RegisterWatchList watchList) {
        scan(row -> {
            if (!isSettled(row)) {
                watchList.proposed(PaxosStateRow.key(row), RegisterRequest.NO_PRIORITY);
            }
        });
    }

    public @Nullable Unrepaired unrepaired(PaxosKey key) {
        var _ = rows.read(paxos, context, key.table(), key.partition(), ReadMode.FILL, nowSeconds);
        return rows.unrepaired();
    }

    /// Scans the whole table.
    public void forEachUnrepaired(BiConsumer<PaxosKey, Unrepaired> action) {
        scan(row -> {
            try {
                var _ = rows.state(row, nowSeconds);
            } catch (IndexOutOfBoundsException | IllegalArgumentException _) {
                return; // requests for the partition report it
            }
            Unrepaired proposal = rows.unrepaired();
            if (proposal != null) {
                action.accept(PaxosStateRow.key(row), proposal);
            }
        });
    }

    /// Scans the whole table. Omits the proposals of unfinished transactions, and those in ballots from a time on.
    public void forEachCommitted(long beforeMicros, Consumer<Committed> action) {
        scan(row -> {
            Committed found;
            try {
                found = committed(row, beforeMicros);
            } catch (IndexOutOfBoundsException | IllegalArgumentException _) {
                return; // requests for the partition report it
            }
            if (found != null) {
                action.accept(found);
            }
        });
    }

    private @Nullable Committed committed(RowCursor row, long beforeMicros) {
        PaxosState state = rows.state(row, nowSeconds);
        Proposal accepted = state.accepted();
        if (accepted == null
                || !accepted.ballot().equals(state.committed())
                || accepted.ballot().micros() >= beforeMicros
                || RegisterChange.isHeld(accepted)
                || !RegisterChange.writes(accepted.change(), 0, accepted.change().length)) {
            return null;
        }
        RegisterChange change = RegisterChange.of(accepted);
        return new Committed(
                PaxosStateRow.key(row),
                accepted.ballot(),
                change == null ? null : change.withoutMutation());
    }

    private void scan(Consumer<RowCursor> action) {
        byte[] start = new byte[RowKeys.TOKEN_BYTES];
        try (ReadView view = paxos.read(context);
                RowCursor cursor =
                        view.cursor(start, 0, start.length, null, 0, 0, false, ReadMode.SCAN)) {
            while (cursor.next() != RowCursor.Kind.END) {
                if (cursor.kind() == RowCursor.Kind.ROW) {
                    action.accept(cursor);
                }
            }
        }
    }

    private boolean isSettled(RowCursor row) {
        try {
            return copy(rows.state(row, nowSeconds)).isSettled();
        } catch (IndexOutOfBoundsException | IllegalArgumentException _) {
            return false; // recovery reports it when it reads the row
        }
    }

    /// A mutation of `system.paxos` that deletes one version of a register, and no later one.
    public static ByteWriter deletion(PaxosKey key, Register stale, long nowSeconds) {
        return new PaxosStateRow().deleteRegister(key, stale.version(), nowSeconds);
    }

    /// A mutation of `system.paxos` that deletes the proposal of one ballot, and no later one.
    public static ByteWriter deletion(PaxosKey key, Ballot accepted, long nowSeconds) {
        return new PaxosStateRow().deleteProposal(key, accepted, nowSeconds);
    }

    /// A mutation of `system.paxos` that repeats a held register as it is.
    public static ByteWriter rewrite(PaxosKey key, Register held) {
        return new PaxosStateRow().heldRegister(key, held);
    }

    @Override
    public void close() {
        context.close();
    }
}
