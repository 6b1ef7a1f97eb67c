package io.helenus.engine.replication.paxos;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.engine.storage.read.RowResult;
import io.helenus.engine.util.Preconditions;
import io.helenus.engine.util.binary.Binary;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.CellView;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowView;
import io.helenus.sstable.model.RowWriter;
import java.util.Arrays;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Reads and writes a partition's [PaxosState] as a row of `system.paxos`. Each cell has its ballot's timestamp, so
/// writes merge to the latest state in any order, and a ballot's cells expire at the same time on all replicas. Reused;
/// one thread.
///
/// | column                  | meaning                                                                     |
/// |-------------------------|-----------------------------------------------------------------------------|
/// | `in_progress_ballot`    | the latest promise                                                          |
/// | `proposal_ballot`       | in which `proposal` was accepted                                            |
/// | `proposal`              | the 16-byte ballot in which it was first proposed, and a mutation           |
/// | `proposal_version`      | always 0; its timestamp is the time of the latest withdrawn ballot          |
/// | `most_recent_commit`    | the value of the [Register]; without a TTL while it is held                 |
/// | `most_recent_commit_at` | ballot of the latest change that is in the table                            |
/// | `most_recent_commit_version` | always 0; its timestamp is the time of the latest proposal whose partition was repaired |
///
/// The row for the table `system.paxos` itself, which no LWT uses, stores the [PromiseLimit]. It has a row marker if
/// the node has ever had a transactional table. Its `in_progress_read_ballot` is the latest limit inherited by streaming.
public final class PaxosStateRow {
    /// A proposal with a TTL whose mutation another replica may have committed, while this one has neither committed nor repaired it.
    public record Unrepaired(Ballot ballot, long expirySeconds) {
        /// Covers the clocks of the proposer and the other acceptors.
        private static final long MARGIN_SECONDS = 60;

        /// Whether a proposer might ignore it. Assumes the shortest grace period for a table that is not open.
        public boolean isOverdue(long nowSeconds, Lookup<ReplicatedTable> found) {
            return switch (found) {
                case Lookup.Open(ReplicatedTable table) ->
                        isOverdue(nowSeconds, PaxosCommit.keptSeconds(table));
                case Lookup.Ended(_) -> false;
                case Lookup.NotYetKnown(_), Lookup.Unavailable(_) ->
                        isOverdue(nowSeconds, PaxosCommit.keptSeconds(null));
            };
        }

        boolean isOverdue(long nowSeconds, int keptSeconds) {
            return nowSeconds + MARGIN_SECONDS >= Math.min(expirySeconds, seconds() + keptSeconds);
        }

        public long seconds() {
            return ballot.micros() / MICROS;
        }
    }

    private static final TableSchema TABLE = SystemSchema.paxos();
    private static final int PROMISED = id("in_progress_ballot");
    private static final int INHERITED = id("in_progress_read_ballot");
    public static final int COMMITTED = id("most_recent_commit_at");
    public static final int REPAIRED = id("most_recent_commit_version");
    private static final int REGISTER = id("most_recent_commit");
    private static final int PROPOSAL = id("proposal");
    private static final int PROPOSED = id("proposal_ballot");
    private static final int WITHDRAWN = id("proposal_version");
    private static final int MICROS = 1_000_000;
    private static final byte[] OWN_PARTITION = ownPartition();

    private final RowResult result = new RowResult();
    private final RowView row = new RowView();
    private final ByteWriter key = new ByteWriter(128);
    private final ByteWriter position = new ByteWriter(32);
    private final ByteWriter value = new ByteWriter(256);
    private final ByteWriter cell = new ByteWriter(256);
    private final RowWriter writer = new RowWriter();
    private final MutationWriter mutation = new MutationWriter();
    private long promisedTimestamp; // of the cell that was read last
    private @Nullable Unrepaired unrepaired;

    private static int id(String name) {
        return Preconditions.present(TABLE.column(name), "There is no column " + name).id();
    }

    /// Null until the node first needs the table. A node that cannot open it does not start.
    public static @Nullable TableStore store(StorageEngine storage) {
        return storage.table(table());
    }

    public static UUID table() {
        return TABLE.id();
    }

    private static byte[] ownPartition() {
        UUID id = TABLE.id();
        ByteWriter key = new ByteWriter(2 * Long.BYTES);
        Binary.writeUuid(key, id);
        ByteWriter partition = new ByteWriter(RowKeys.PARTITION_KEY_OFFSET + key.length());
        long token = Murmur3Token.of(key.array(), 0, key.length());
        RowKeys.writePartition(partition, token, key.array(), 0, key.length());
        return partition.toArray();
    }

    /// Where the row of a table is within a partition. Valid until the next call.
    public ByteWriter position(UUID table) {
        cell.clear();
        Binary.writeUuid(cell, table);
        position.clear();
        TABLE.clustering()
                .getFirst()
                .type()
                .encodeKey(cell.array(), 0, cell.length(), false, position);
        return position.writeByte(RowKeys.ROW_END);
    }

    /// @param partition token, length and key in the user's table
    PaxosState read(
            TableStore paxos,
            ReadContext context,
            UUID table,
            byte[] partition,
            ReadMode mode,
            long nowSeconds) {
        unrepaired = null;
        return readRow(paxos, context, table, partition, mode)
                ? state(result.array(), result.offset(), result.length(), nowSeconds)
                : PaxosState.BLANK;
    }

    /// Of the state that was read last, expired or not.
    @Nullable Unrepaired unrepaired() {
        return unrepaired;
    }

    private boolean readRow(
            TableStore paxos, ReadContext context, UUID table, byte[] partition, ReadMode mode) {
        ByteWriter at = position(table);
        key.clear().writeBytes(partition).writeBytes(at.array(), 0, at.length());
        try (ReadView view = paxos.read(context)) {
            return view.readRow(key.array(), 0, key.length(), null, mode, result);
        }
    }

    /// The state in the row at which a cursor over `system.paxos` stands.
    PaxosState state(RowCursor cursor, long nowSeconds) {
        return state(cursor.valueArray(), cursor.valueOffset(), cursor.valueLength(), nowSeconds);
    }

    /// The instance of the row at which a cursor over `system.paxos` stands.
    static PaxosKey key(RowCursor cursor) {
        byte[] array = cursor.keyArray();
        int from = cursor.keyOffset();
        int positionAt = from + RowKeys.partitionLength(array, from);
        return new PaxosKey(
                tableAt(array, positionAt), Arrays.copyOfRange(array, from, positionAt));
    }

    /// The table that a position in `system.paxos` names.
    public static UUID tableAt(byte[] array, int positionAt) {
        ByteWriter id = new ByteWriter(2 * Long.BYTES);
        int _ = TABLE.clustering().getFirst().type().decodeKey(array, positionAt, false, id);
        return new UUID(
                ByteWriter.getLong(id.array(), 0), ByteWriter.getLong(id.array(), Long.BYTES));
    }

    /// The register in an encoded row of `system.paxos`, expired or not; [Register#BLANK] if it has none.
    public Register register(byte[] array, int offset, int length) {
        return state(array, offset, length, 0).register();
    }

    /// Reads the [PromiseLimit]: no promise that was made without an fsync has a later ballot.
    PromiseLimit.Stored limit(TableStore paxos, ReadContext context, ReadMode mode) {
        promisedTimestamp = 0;
        Ballot ballot = read(paxos, context, TABLE.id(), OWN_PARTITION, mode, 0).promised();
        return new PromiseLimit.Stored(ballot, promisedTimestamp);
    }

    Ballot inheritedLimit(TableStore paxos, ReadContext context, ReadMode mode) {
        return readRow(paxos, context, TABLE.id(), OWN_PARTITION, mode)
                ? latestLimit(row.wrap(result.array(), result.offset(), result.length()), false)
                : Ballot.NONE;
    }

    /// Of the row with the promise limits.
    public static long limitToken() {
        return RowKeys.token(OWN_PARTITION, 0);
    }

    /// The later of a node's own and its inherited limit; none if a cursor over `system.paxos` is at another row.
    public Ballot limitToInherit(RowCursor at) {
        return key(at).equals(new PaxosKey(TABLE.id(), OWN_PARTITION))
                ? latestLimit(row.wrap(at.valueArray(), at.valueOffset(), at.valueLength()), true)
                : Ballot.NONE;
    }

    private static Ballot latestLimit(RowView limits, boolean includesOwn) {
        Ballot latest = Ballot.NONE;
        CellView each = limits.cell();
        while (limits.nextCell()) {
            int id = each.columnId();
            if (!each.isTombstone() && (id == INHERITED || includesOwn && id == PROMISED)) {
                latest = Ballot.latest(latest, Ballot.read(limits.array(), each.valueOffset()));
            }
        }
        return latest;
    }

    /// A mutation that raises the inherited limit. One from a wrong clock is lowered to the present.
    public ByteWriter inherit(Ballot limit, long nowMicros) {
        boolean isWrong = StaleProposals.isInFuture(limit, nowMicros);
        Ballot ballot = isWrong ? new Ballot(nowMicros, limit.owner()) : limit;
        begin(ballot);
        ballot.write(cell.clear());
        writer.cell(INHERITED, ballot.micros(), cell.array(), 0, cell.length());
        return end(TABLE.id(), OWN_PARTITION);
    }

    private PaxosState state(byte[] array, int offset, int length, long nowSeconds) {
        row.wrap(array, offset, length);
        Register register = Register.BLANK;
        Ballot promised = Ballot.NONE;
        Ballot committed = Ballot.NONE;
        Ballot proposed = Ballot.NONE;
        byte[] proposal = null;
        long withdrawn = 0;
        long settledMicros = 0;
        boolean writes = false;
        unrepaired = null;
        CellView each = row.cell();
        while (row.nextCell()) {
            int id = each.columnId();
            int from = each.valueOffset();
            // Cells are in the order of their column names. Expired markers count, too.
            if (id == COMMITTED || id == REPAIRED) {
                settledMicros = Math.max(settledMicros, each.timestamp());
            } else if (id == PROPOSAL && each.timestamp() > settledMicros && !each.isTombstone()) {
                // Recovery repeats an apply from the lock before it, which has no TTL.
                boolean isApply = register.isHeld() && each.timestamp() == register.version() + 1;
                int bytes = each.valueLength() - Ballot.BYTES;
                writes = !isApply && RegisterChange.writes(row.array(), from + Ballot.BYTES, bytes);
            } else if (id == PROPOSED && writes && !each.isTombstone() && each.expires()) {
                long expiry = Integer.toUnsignedLong(each.time());
                unrepaired = new Unrepaired(Ballot.read(row.array(), from), expiry);
            }
            if (!each.isLive(nowSeconds)) {
                continue;
            }
            if (id == PROMISED) {
                promised = Ballot.read(row.array(), from);
                promisedTimestamp = each.timestamp();
            } else if (id == COMMITTED) {
                committed = Ballot.read(row.array(), from);
            } else if (id == PROPOSED) {
                proposed = Ballot.read(row.array(), from);
            } else if (id == PROPOSAL) {
                proposal = Arrays.copyOfRange(row.array(), from, from + each.valueLength());
            } else if (id == WITHDRAWN) {
                withdrawn = each.timestamp();
            } else if (id == REGISTER) {
                byte[] bytes = Arrays.copyOfRange(row.array(), from, from + each.valueLength());
                register = new Register(each.timestamp(), bytes, !each.expires());
            }
        }
        return new PaxosState(
                promised, accepted(proposed, proposal), committed, register, withdrawn);
    }

    private static @Nullable Proposal accepted(Ballot ballot, byte @Nullable [] proposal) {
        return ballot.isNone() || proposal == null
                ? null
                : new Proposal(
                        ballot,
                        Ballot.read(proposal, 0),
                        Arrays.copyOfRange(proposal, Ballot.BYTES, proposal.length));
    }

    /// A mutation that notes a promise. Good until the next call, as the others.
    ByteWriter promise(UUID table, byte[] partition, int keptSeconds, Ballot ballot) {
        begin(ballot);
        add(PROMISED, ballot, keptSeconds);
        return end(table, partition);
    }

    /// A mutation that notes that a ballot's owner will not use it.
    ByteWriter withdraw(UUID table, byte[] partition, int keptSeconds, Ballot ballot) {
        begin(ballot);
        cell.clear().writeInt(0);
        addCell(WITHDRAWN, ballot, keptSeconds);
        return end(table, partition);
    }

    /// A mutation that notes what was accepted.
    ///
    /// @param expires false to keep the proposal until a later one or its commit replaces it
    /// @param next is promised with it; none for no such promise
    /// @param held becomes the register; null to leave it
    ByteWriter accept(
            UUID table,
            byte[] partition,
            int keptSeconds,
            Proposal proposal,
            boolean expires,
            Ballot next,
            @Nullable Register held) {
        Ballot ballot = proposal.ballot();
        begin(ballot);
        add(PROMISED, Ballot.latest(ballot, next), keptSeconds);
        if (held != null) {
            writer.cell(REGISTER, held.version(), held.value(), 0, held.value().length);
        }
        cell.clear();
        proposal.origin().write(cell);
        cell.writeBytes(proposal.change());
        if (expires) {
            addCell(PROPOSAL, ballot, keptSeconds);
            add(PROPOSED, ballot, keptSeconds);
        } else {
            writer.cell(PROPOSAL, ballot.micros(), cell.array(), 0, cell.length());
            ballot.write(cell.clear());
            writer.cell(PROPOSED, ballot.micros(), cell.array(), 0, cell.length());
        }
        return end(table, partition);
    }

    /// A mutation that notes that a change is in the table.
    ///
    /// @param register null if the change is an LWT's
    ByteWriter commit(
            PaxosKey instance, int keptSeconds, Ballot ballot, @Nullable RegisterChange register) {
        begin(ballot);
        if (register != null && register.isHeld()) {
            writer.cell(REGISTER, ballot.micros(), register.value(), 0, register.value().length);
        } else if (register != null) {
            cell.clear().writeBytes(register.value());
            addCell(REGISTER, ballot, keptSeconds);
        }
        add(COMMITTED, ballot, keptSeconds);
        // An earlier proposal that outlived this marker would look unfinished.
        addProposalTombstones(ballot.micros() - 1, ballot.micros() / MICROS);
        return end(instance.table(), instance.partition());
    }

    /// A mutation that lets a proposal expire.
    public ByteWriter repaired(PaxosKey instance, Unrepaired proposal) {
        begin(proposal.ballot());
        cell.clear().writeInt(0);
        addCell(REPAIRED, proposal.ballot(), (int) (proposal.expirySeconds() - proposal.seconds()));
        return end(instance.table(), instance.partition());
    }

    /// A mutation that notes, for good, that this node may have registers.
    ByteWriter registersInUse() {
        var _ = writer.beginLiveRow(value.clear(), 1);
        return end(TABLE.id(), OWN_PARTITION);
    }

    boolean areRegistersInUse(TableStore paxos, ReadContext context) {
        return readRow(paxos, context, TABLE.id(), OWN_PARTITION, ReadMode.FILL)
                && row.wrap(result.array(), result.offset(), result.length()).hasLiveness();
    }

    ByteWriter heldRegister(PaxosKey instance, Register held) {
        var _ = writer.beginRow(value.clear(), held.version());
        writer.cell(REGISTER, held.version(), held.value(), 0, held.value().length);
        return end(instance.table(), instance.partition());
    }

    ByteWriter expiringRegister(ExpiringRegister register) {
        long micros = register.micros();
        int expiry = (int) register.expirySeconds();
        byte[] bytes = register.value();
        var _ = writer.beginRow(value.clear(), micros);
        writer.expiringCell(
                REGISTER, micros, register.ttlSeconds(), expiry, bytes, 0, bytes.length);
        return end(register.key().table(), register.key().partition());
    }

    ByteWriter deleteRegister(PaxosKey instance, long version, long nowSeconds) {
        var _ =
                writer.beginRow(value.clear(), version)
                        .tombstone(REGISTER, version, (int) nowSeconds);
        return end(instance.table(), instance.partition());
    }

    ByteWriter deleteProposal(PaxosKey instance, Ballot ballot, long nowSeconds) {
        begin(ballot);
        addProposalTombstones(ballot.micros(), nowSeconds);
        return end(instance.table(), instance.partition());
    }

    private void addProposalTombstones(long timestamp, long seconds) {
        writer.tombstone(PROPOSAL, timestamp, (int) seconds);
        writer.tombstone(PROPOSED, timestamp, (int) seconds);
    }

    /// A mutation that notes up to which ballot promises are not forced.
    ByteWriter limit(PromiseLimit.Stored limit) {
        var _ = writer.beginRow(value.clear(), limit.timestamp());
        limit.ballot().write(cell.clear());
        writer.cell(PROMISED, limit.timestamp(), cell.array(), 0, cell.length());
        return end(TABLE.id(), OWN_PARTITION);
    }

    private void begin(Ballot ballot) {
        var _ = writer.beginRow(value.clear(), ballot.micros());
    }

    private void add(int column, Ballot ballot, int keptSeconds) {
        ballot.write(cell.clear());
        addCell(column, ballot, keptSeconds);
    }

    private void addCell(int column, Ballot ballot, int keptSeconds) {
        int expiry = (int) (ballot.micros() / MICROS + keptSeconds);
        writer.expiringCell(
                column, ballot.micros(), keptSeconds, expiry, cell.array(), 0, cell.length());
    }

    private ByteWriter end(UUID table, byte[] partition) {
        writer.end();
        int keyAt = RowKeys.PARTITION_KEY_OFFSET;
        return mutation.begin(
                        0, RowKeys.token(partition, 0), partition, keyAt, partition.length - keyAt)
                .entry(position(table), value)
                .finish();
    }

    /// What its buffers hold on to.
    int bytes() {
        return value.array().length + cell.array().length;
    }
}
