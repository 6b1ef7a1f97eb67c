package io.helenus.engine.transaction;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.placement.ReplicatedTable;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Maps a request token to the register that stores its [Receipt]: that of a partition whose key is the token's hash, in
/// the first of the transaction's tables. The partition has no rows. Immutable.
final class TokenCheck {
    private static final Duration RETENTION = Duration.ofMinutes(10);

    private static final Comparator<ReplicatedTable> BY_NAME =
            Comparator.comparing(ReplicatedTable::keyspace)
                    .thenComparing(table -> table.store().name().table());

    private final Participant participant;
    private final byte[] fingerprint;

    /// @param others at least one
    TokenCheck(RequestToken token, List<Participant> others) {
        ReplicatedTable table = others.stream().map(Participant::table).min(BY_NAME).orElseThrow();
        byte[] key = sha256(token.token());
        ByteWriter partition = new ByteWriter();
        RowKeys.writePartition(partition, Murmur3Token.of(key, 0, key.length), key, 0, key.length);
        participant = new Participant(table, partition.toArray(), null);
        fingerprint = sha256(token.request());
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }

    Participant participant() {
        return participant;
    }

    boolean isOf(Member member) {
        return member.key().equals(Member.keyOf(participant));
    }

    Receipt receipt(byte[] result, long nowMicros) {
        return new Receipt(
                fingerprint, result, nowMicros + TimeUnit.MICROSECONDS.convert(RETENTION));
    }

    /// The result for a retry.
    ///
    /// @throws CqlException if the receipt is for another request
    TransactionResult replay(Receipt receipt) {
        if (!Arrays.equals(receipt.fingerprint(), fingerprint)) {
            throw CqlException.invalid(
                    "The request token was used in the last %d minutes for another statement or other values"
                            .formatted(RETENTION.toMinutes()));
        }
        return new TransactionResult(receipt.result(), true);
    }
}
