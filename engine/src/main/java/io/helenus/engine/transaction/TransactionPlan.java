package io.helenus.engine.transaction;

import io.helenus.engine.coordinator.write.MutationBatch;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.paxos.PaxosKey;
import io.helenus.engine.paxos.RegisterSession;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.transaction.Holder.Write;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A transaction with its partitions in lock order, and the checks of its limits. One thread.
final class TransactionPlan {
    private final TransactionServices services;
    private final Transaction transaction;
    private final SortedMap<PaxosKey, Member> members = new TreeMap<>();
    private final @Nullable TokenCheck token;

    /// @throws CqlException if it has too many partitions, or too few replicas of one are up
    TransactionPlan(
            TransactionServices services, RegisterSession session, Transaction transaction) {
        this.services = services;
        this.transaction = transaction;
        List<Participant> participants = transaction.participants();
        participants.forEach(participant -> add(participant, session));
        RequestToken given = transaction.token();
        if (members.size() > Transactions.PARTITIONS_MAX
                && (!transaction.isReadOnly() || given != null)) {
            throw CqlException.invalid(
                    "The transaction has %d partitions, but at most %d are allowed"
                            .formatted(members.size(), Transactions.PARTITIONS_MAX));
        }
        token = given == null || members.isEmpty() ? null : new TokenCheck(given, participants);
        if (token != null) {
            add(token.participant(), session);
        }
        for (Member member : members.values()) {
            int _ = member.request.requireQuorum();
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

    boolean needsLocks() {
        return !members.isEmpty() && (token != null || !transaction.isReadOnly());
    }

    boolean isToken(Member member) {
        return token != null && token.isOf(member);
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
                            token != null && token.isOf(member)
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
                    "The transaction writes %d bytes, but at most %d are allowed"
                            .formatted(bytes, limit));
        }
    }
}
