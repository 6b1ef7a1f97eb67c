package io.helenus.engine.replication.write;

import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableCatalog;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.replication.request.WriteType;
import io.helenus.engine.schema.options.DecisionScope;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.changefeed.ChangeMark;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.util.clock.WallClock;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes replayed mutations to their current replicas: batchlog entries that their coordinators did not finish, and
/// hints whose target no longer owns the rows. Any thread; nothing blocks.
public final class ReplayWriter {
    private static final UUID PAXOS_TABLE = SystemSchema.paxos().id();

    private static final Logger LOG = LoggerFactory.getLogger(ReplayWriter.class);

    public enum Outcome {
        /// Every replica has it, or it is kept for those that have not, and survives a loss of power.
        WRITTEN,
        /// What it writes may have been deleted, and the deletion be forgotten; or its tables are gone.
        TOO_OLD,
        NOT_YET
    }

    private final ReplicaClient calls;
    private final TableCatalog tables;
    private final WallClock wallMicros;

    public ReplayWriter(ReplicaClient calls, TableCatalog tables, WallClock wallMicros) {
        this.calls = calls;
        this.tables = tables;
        this.wallMicros = wallMicros;
    }

    /// Whether the payload has a mutation for a table that is unavailable or not yet known on this node.
    public boolean awaitsTable(ByteBuffer payload) {
        return !forEachOpen(payload, (_, _, _, _) -> {});
    }

    private interface MutationVisitor {
        void take(ReplicatedTable table, byte[] array, int offset, int length);
    }

    /// Skips Paxos state and dropped tables.
    ///
    /// @return false if it has also skipped a table that may still need its mutation
    private boolean forEachOpen(ByteBuffer payload, MutationVisitor visitor) {
        boolean[] isComplete = {true};
        WritePayload.forEach(
                payload,
                (id, array, offset, length) -> {
                    if (!PAXOS_TABLE.equals(id)) {
                        isComplete[0] &= visit(id, array, offset, length, visitor);
                    }
                });
        return isComplete[0];
    }

    private boolean visit(UUID id, byte[] array, int offset, int length, MutationVisitor visitor) {
        return switch (tables.lookup(id, MutationReader.schemaEpoch(array, offset, length))) {
            case Lookup.Open(ReplicatedTable table) -> {
                visitor.take(table, array, offset, length);
                yield true;
            }
            case Lookup.Ended(_) -> true;
            case Lookup.NotYetKnown(_), Lookup.Unavailable(_) -> false;
        };
    }

    /// Whether a node is to have all that a payload writes, and no other one is about to take its place.
    ///
    /// @param payload see [WritePayload]
    public boolean isPlaceOf(ReplicaNode node, ByteBuffer payload) {
        boolean[] isPlace = {true};
        MutationVisitor check =
                (table, array, offset, length) -> {
                    if (!table.replicas().areHereOnly()) {
                        isPlace[0] &= replicas(table, array, offset, length).isSettledAt(node);
                        int mark = table.findChange(array, offset, length);
                        if (mark != ChangeMark.NONE) {
                            isPlace[0] &=
                                    table.replicas()
                                            .of(ChangeMark.stream(array, mark))
                                            .isSettledAt(node);
                        }
                    }
                };
        return forEachOpen(payload, check) && isPlace[0];
    }

    /// For how long a payload may still be written: later, what it writes may have been deleted, and the deletion be
    /// forgotten.
    public int secondsLeft(ByteBuffer payload, long begunMicros) {
        int[] least = {Integer.MAX_VALUE};
        forEachOpen(
                payload, (table, _, _, _) -> least[0] = Math.min(least[0], table.graceSeconds()));
        return least[0] - Math.max(0, age(begunMicros));
    }

    private int age(long begunMicros) {
        return (int) TimeUnit.MICROSECONDS.toSeconds(wallMicros.getAsLong() - begunMicros);
    }

    private static ReplicaSet replicas(
            ReplicatedTable table, byte[] array, int offset, int length) {
        if (table.replicas().areHereOnly()) {
            return ReplicaSet.NONE;
        }
        int at = MutationReader.partitionOffset(array, offset, length);
        return table.replicas().of(RowKeys.token(array, at));
    }

    /// Writes a payload, but for tables that were truncated since.
    ///
    /// @param begunMicros when that should have been, in microseconds since 1970
    /// @param end told once, on any thread, perhaps within this call
    public void write(ByteBuffer payload, long begunMicros, Consumer<Outcome> end) {
        write(payload, begunMicros, true, end);
    }

    /// The same for a leaving node, which must not store new hints. The outcome is `NOT_YET` if another replica misses the write.
    public void writeWithoutHints(ByteBuffer payload, long begunMicros, Consumer<Outcome> end) {
        write(payload, begunMicros, false, end);
    }

    private void write(
            ByteBuffer payload, long begunMicros, boolean storesHints, Consumer<Outcome> end) {
        Parts parts = new Parts(WritePayload.durability(payload), begunMicros);
        WritePayload.forEach(payload, parts);
        if (parts.hasUnopenedTable) {
            end.accept(Outcome.NOT_YET);
            return;
        }
        int age = age(begunMicros);
        List<MutationGroup> groups = parts.groups;
        if (groups.isEmpty() || groups.stream().anyMatch(each -> each.graceSeconds() <= age)) {
            end.accept(Outcome.TOO_OLD);
            return;
        }
        long begunNanos = calls.admission().nanoTime();
        Ending ending = new Ending(groups.size(), isWritten -> ended(isWritten, begunNanos, end));
        for (MutationGroup group : groups) {
            if (group.isHereOnly()) { // all others have left
                calls.localWrites().admit(group.payload(), WriteOrigin.HINT, ending);
            } else {
                WriteRound round =
                        group.round(
                                calls, ConsistencyLevel.ANY, WriteType.UNLOGGED_BATCH, age, ending);
                if (!storesHints) {
                    round.disableHints();
                }
                round.begin(WriteOrigin.HINT);
            }
        }
    }

    /// Whoever has kept it until now may forget it then.
    private void ended(boolean isWritten, long begunNanos, Consumer<Outcome> end) {
        if (!isWritten) {
            end.accept(Outcome.NOT_YET);
            return;
        }
        Callbacks.whenComplete(
                calls.forceKept(begunNanos),
                (isSynced, failure) ->
                        end.accept(
                                failure == null && isSynced ? Outcome.WRITTEN : Outcome.NOT_YET));
    }

    /// Puts together what has the same replicas.
    private final class Parts implements WritePayload.Visitor {
        final List<MutationGroup> groups = new ArrayList<>();
        boolean hasUnopenedTable;
        private final Durability durability;
        private final long begunMicros;
        private @Nullable MutationGroup last; // null if the Paxos state that follows is dropped

        Parts(Durability durability, long begunMicros) {
            this.durability = durability;
            this.begunMicros = begunMicros;
        }

        @Override
        public void take(UUID id, byte[] array, int offset, int length) {
            if (PAXOS_TABLE.equals(id)) { // a note on the change before it
                if (last != null) {
                    last.addNote(id, array, offset, length);
                }
                return;
            }
            last = null;
            hasUnopenedTable |= !visit(id, array, offset, length, this::add);
        }

        private void add(ReplicatedTable table, byte[] array, int offset, int length) {
            if (table.store().legacyTruncatedAtMicros() >= begunMicros) {
                return;
            }
            ReplicaSet replicas = replicas(table, array, offset, length);
            if (replicas.writes() > 0 || table.replicas().areHereOnly()) { // else nobody wants it
                MutationGroup group = MutationGroup.in(groups, table, replicas, durability);
                group.add(
                        table,
                        array,
                        offset,
                        splitOffChange(table, array, offset, length, replicas));
                // The group has the replicas of all regions, and a commit marker belongs to one.
                last = table.scope() == DecisionScope.CLUSTER ? group : null;
            }
        }

        /// After a ring change, an audited change still goes to its original stream, and so perhaps to other replicas than its
        /// write. In a new stream it would be late on all of them, although consumers have had it.
        ///
        /// @return the length of what is left of the mutation
        private int splitOffChange(
                ReplicatedTable table, byte[] array, int offset, int length, ReplicaSet replicas) {
            int mark = table.findChange(array, offset, length);
            TableStore.ChangeLog log = table.store().changeLog();
            if (mark == ChangeMark.NONE
                    || log == null
                    || !ChangeMark.isAudited(array, mark)
                    || ChangeMark.isEvent(array, mark)
                    || table.isInPlace(array, offset, length, mark, replicas)) {
                return length;
            }
            if (!table.store().discards(array, offset, length)) {
                ByteWriter row = log.rowOf(array, offset, mark, offset + length);
                MutationGroup.in(
                                groups,
                                table,
                                replicas(table, row.array(), 0, row.length()),
                                durability)
                        .addLogRow(table, row);
            }
            return mark - offset;
        }
    }

    /// Hears of each part.
    private static final class Ending implements WriteRound.Listener, WriteCallback {
        private final Consumer<Boolean> end;
        private int open; // guarded by this, as the next
        private boolean isWritten = true;

        Ending(int parts, Consumer<Boolean> end) {
            open = parts;
            this.end = end;
        }

        @Override
        public void applied() {
            settled(true);
        }

        @Override
        public void failed(Throwable failure) {
            LOG.debug("Hint or batchlog replay failed; it will be retried", failure);
            settled(false);
        }

        @Override
        public void written() {
            // it is not over before every replica was asked
        }

        @Override
        public void failed(CqlException failure) {
            LOG.debug("Hint or batchlog replay failed; it will be retried", failure);
        }

        @Override
        public void settled(boolean isEnough) {
            synchronized (this) {
                isWritten &= isEnough;
                if (--open > 0) {
                    return;
                }
            }
            end.accept(isWritten);
        }
    }
}
