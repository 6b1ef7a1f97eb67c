package io.helenus.engine.replication.paxos;

import io.helenus.engine.cluster.placement.ReplicaSet;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.cluster.placement.TableReplicas;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.replication.write.WriteRound;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.util.binary.Binary;
import io.helenus.sstable.model.ByteWriter;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/// A register whose value is decided elsewhere, and which is therefore written without a ballot. [RegisterRequest#peek] reads it.
///
/// In a [MutationList] it is u8 `7b` · bytes partition · i64 micros · u32 expiry · u32 TTL · bytes value.
///
/// @param micros the timestamp; the value with the latest one counts
/// @param expirySeconds since 1970
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ExpiringRegister(
        PaxosKey key, byte[] value, long micros, long expirySeconds, int ttlSeconds) {
    private static final byte TAG = 0x7b;
    private static final int FIXED_BYTES = 1 + Long.BYTES + 4 * Integer.BYTES;

    /// As an element of the [MutationList] of a partition with the same table and token.
    public byte[] encode() {
        ByteWriter out = new ByteWriter(FIXED_BYTES + key.partition().length + value.length);
        Binary.writeBytes(out.writeByte(TAG), key.partition());
        out.writeLong(micros).writeInt((int) expirySeconds).writeInt(ttlSeconds);
        Binary.writeBytes(out, value);
        return out.toArray();
    }

    static boolean isEncodedIn(byte[] element) {
        return element.length > 0 && element[0] == TAG;
    }

    /// Decodes the registers among the elements of a [MutationList].
    ///
    /// @throws BufferUnderflowException if one is malformed
    public static List<ExpiringRegister> among(UUID table, List<byte[]> elements) {
        List<ExpiringRegister> registers = new ArrayList<>(1);
        for (byte[] element : elements) {
            if (isEncodedIn(element)) {
                ByteBuffer in = ByteBuffer.wrap(element).position(1);
                PaxosKey key = new PaxosKey(table, Binary.readBytes(in));
                long micros = in.getLong();
                long expiry = Integer.toUnsignedLong(in.getInt());
                int ttl = in.getInt();
                registers.add(new ExpiringRegister(key, Binary.readBytes(in), micros, expiry, ttl));
            }
        }
        return registers;
    }

    /// Begins one synced write to a quorum of the acceptors. Those of a regional table are in this region.
    ///
    /// @param registers at least one, all with the same token
    public static CommitRound write(
            RegisterSession session, ReplicatedTable table, List<ExpiringRegister> registers) {
        ByteWriter payload = WritePayload.begin(Durability.DURABLE);
        PaxosStateRow rows = new PaxosStateRow();
        for (ExpiringRegister register : registers) {
            ByteWriter row = rows.expiringRegister(register);
            WritePayload.add(payload, PaxosStateRow.table(), row.array(), 0, row.length());
        }
        TableReplicas placement = table.replicas();
        ReplicaSet replicas =
                placement.areHereOnly() ? null : placement.of(registers.getFirst().key.token());
        boolean isRegional = table.scope().isRegional();
        CommitRound round = new CommitRound(session.paxos().calls(), session.waiter());
        round.begin(
                payload.toArray(),
                placement,
                replicas != null && isRegional ? replicas.local() : replicas,
                table.quorumLevel(),
                table.graceSeconds(),
                0,
                WriteRound::begin);
        return round;
    }
}
