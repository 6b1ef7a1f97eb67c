package io.helenus.engine.replication.transaction;

import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.placement.KeyspaceReplicas;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.replication.paxos.RegisterSession;
import io.helenus.engine.replication.transaction.Holder.Write;
import io.helenus.engine.replication.write.MutationBatch;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A transaction with its partitions in lock order, and the checks of its limits. One thread.
final class TransactionPlan {
    private final TransactionServices services;
    private final Transaction transaction;
    private final SortedMap<PaxosKey, Member> members;
    private final List<TableHome> homes;
    private final boolean respondsEarly;
    private final @Nullable TokenCheck token;

    /// @throws CqlException if it has too many partitions, or too few replicas of one are up
    TransactionPlan(
            TransactionServices services, RegisterSession session, Transaction transaction) {
        this.services = services;
        this.transaction = transaction;
        List<Participant> participants = transaction.participants();
        Map<UUID, ReplicatedTable> tables = new TreeMap<>();
        participants.forEach(each -> tables.put(each.table().id(), each.table()));
        boolean hasHomes =
                tables.size() > 1
                        && services.environment().epochs().featureLevel() >= FeatureLevel.SIX;
        RequestToken given = transaction.token();
        token =
                given == null || tables.isEmpty()
                        ? null
                        : new TokenCheck(given, tables.values(), hasHomes);
        members = token != null && hasHomes ? new TreeMap<>(tokensFirst(token)) : new TreeMap<>();
        participants.forEach(participant -> add(participant, session));
        if (members.size() > Transactions.PARTITIONS_MAX
                && (!transaction.isReadOnly() || given != null)) {
            throw CqlException.invalid(
                    "The transaction has %s partitions, but at most %s are allowed"
                            .formatted(members.size(), Transactions.PARTITIONS_MAX));
        }
        if (token != null) {
            token.participants().forEach(participant -> add(participant, session));
        }
        for (Member member : members.values()) {
            int _ = member.request.requireQuorum();
        }
        homes = hasHomes ? homesOf(tables) : List.of();
        respondsEarly =
                services.hasShortcuts()
                        && tables.values().stream()
                                .anyMatch(table -> table.replicas().spansDatacenters());
    }

    /// Whether the client gets its response before the apply. Within one data centre that would cost more than it saves.
    boolean respondsEarly() {
        return respondsEarly;
    }

    /// A table home is written before the commit is final, so it must not be one that gets the receipt.
    private static Comparator<PaxosKey> tokensFirst(TokenCheck token) {
        return Comparator.comparing((PaxosKey key) -> !token.isOf(key))
                .thenComparing(Comparator.naturalOrder());
    }

    private List<TableHome> homesOf(Map<UUID, ReplicatedTable> tables) {
        Map<UUID, TableHome> byTable = new LinkedHashMap<>();
        for (Member member : members.reversed().values()) {
            byTable.computeIfAbsent(
                    member.key().table(),
                    id ->
                            new TableHome(
                                    member.address,
                                    Objects.requireNonNull(tables.get(id)).incarnation()));
        }
        return List.copyOf(byTable.values());
    }

    /// See [Holder#homes].
    List<TableHome> homes() {
        return homes;
    }

    boolean isTableHome(Member member) {
        return homes.stream().anyMatch(home -> home.address().equals(member.address));
    }

    /// The locks in a table whose incarnation has ended protect nothing.
    ///
    /// @throws CqlException if one of several tables has been dropped or truncated since the statement was bound
    void requireCurrentTables() {
        for (TableHome home : homes) {
            if (services.hasEnded(home)) {
                throw services.tableEnded(home);
            }
        }
    }

    private void add(Participant participant, RegisterSession session) {
        PaxosKey key = Member.keyOf(participant);
        Member known = members.get(key);
        if (known == null || known.command == null) {
            members.put(key, new Member(participant, session));
        }
    }

    Transaction transaction() {
        return transaction;
    }

    /// The last one is the home.
    SortedMap<PaxosKey, Member> members() {
        return members;
    }

    /// The level of writes to tables with `mixed_reads`.
    ConsistencyLevel writeLevel() {
        return switch (transaction.consistency()) {
            case SERIAL -> ConsistencyLevel.QUORUM;
            case LOCAL_SERIAL -> ConsistencyLevel.LOCAL_QUORUM;
            default -> transaction.consistency();
        };
    }

    boolean needsLocks() {
        return !members.isEmpty() && (token != null || !transaction.isReadOnly());
    }

    boolean isToken(Member member) {
        return token != null && token.isOf(member.key());
    }

    TransactionResult replay(Receipt receipt) {
        if (token == null) {
            throw new IllegalStateException("The transaction has no request token");
        }
        return token.replay(receipt);
    }

    /// What an evaluation does to each member, in their order.
    List<Write> writes(Transaction.Evaluation evaluation, long nowMicros) {
        Map<PaxosKey, byte[]> mutations = mutations(evaluation.writes());
        List<Write> writes = new ArrayList<>(members.size());
        for (Member member : members.values()) {
            writes.add(
                    new Write(
                            member.address,
                            mutations.getOrDefault(member.key(), PartitionState.NO_MUTATION),
                            token != null && token.isOf(member.key())
                                    ? token.receipt(evaluation.result(), nowMicros)
                                    : null));
        }
        return writes;
    }

    private Map<PaxosKey, byte[]> mutations(@Nullable MutationBatch batch) {
        Map<PaxosKey, byte[]> mutations = new HashMap<>(); // asked, never iterated
        for (int i = 0; batch != null && i < batch.count(); i++) {
            byte[] mutation = batch.mutation(i).toArray();
            int at = MutationReader.partitionOffset(mutation, 0, mutation.length);
            byte[] partition =
                    Arrays.copyOfRange(mutation, at, at + RowKeys.partitionLength(mutation, at));
            PaxosKey key = new PaxosKey(batch.table(i).id(), partition);
            if (!members.containsKey(key)) {
                throw CqlException.invalid(
                        "A partition key in a transaction must have the same value each time it is evaluated");
            }
            KeyspaceReplicas keyspace = batch.table(i).replicas();
            if (batch.table(i).hasMixedReads() && !keyspace.areHereOnly()) {
                int _ = keyspace.requireAliveForWrite(keyspace.of(key.token()), writeLevel());
            }
            if (mutations.put(key, mutation) != null) {
                throw new IllegalArgumentException("There are two mutations for " + key);
            }
        }
        return mutations;
    }

    /// A promise carries the commit record twice, and a commit log record has to hold it.
    void requireSize(int bytes) {
        int limit = Math.min(Transactions.BYTES_MAX, services.calls().repairBytesMax());
        if (bytes > limit) {
            throw CqlException.invalid(
                    "The transaction writes %s bytes, but at most %s are allowed"
                            .formatted(bytes, limit));
        }
    }
}
