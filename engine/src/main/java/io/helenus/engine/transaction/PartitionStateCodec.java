package io.helenus.engine.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.helenus.engine.paxos.PaxosKey;
import io.helenus.engine.replica.protocol.ReplicaFormatException;
import io.helenus.engine.transaction.Holder.CommitRecord;
import io.helenus.engine.transaction.Holder.Lease;
import io.helenus.engine.transaction.Holder.Lock;
import io.helenus.engine.transaction.Holder.Write;
import io.helenus.sstable.model.ByteWriter;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The stored format of a [PartitionState]; the package describes it.
public final class PartitionStateCodec {
    private static final int VERSION = 1;
    private static final int FREE = 0;
    private static final int LOCK = 1;
    private static final int RECORD = 2;

    private PartitionStateCodec() {}

    static byte[] encode(PartitionState state) {
        ByteWriter out = new ByteWriter(256).writeByte(VERSION);
        out.writeLong(state.timestamp()).writeLong(state.fence()).writeLong(state.commits());
        out.writeByte(state.recent().size());
        state.recent().forEach(out::writeLong);
        write(out, state.receipt());
        switch (state.holder()) {
            case null -> out.writeByte(FREE);
            case Lock lock -> {
                write(out.writeByte(LOCK), lock.lease());
                write(out, lock.home());
            }
            case CommitRecord record -> {
                write(out.writeByte(RECORD), record.lease());
                out.writeLong(record.timestamp()).writeLong(record.committedMicros());
                out.writeInt(record.writes().size());
                for (Write write : record.writes()) {
                    write(out, write.address());
                    write(out, write.mutation());
                    write(out, write.receipt());
                }
            }
        }
        return out.toArray();
    }

    private static void write(ByteWriter out, Lease lease) {
        out.writeLong(lease.attempt().number()).writeLong(lease.attempt().nonce());
        write(out, lease.keyspace().getBytes(UTF_8));
        out.writeLong(lease.epoch()).writeInt(lease.millis());
    }

    private static void write(ByteWriter out, PartitionAddress address) {
        write(out, address.keyspace().getBytes(UTF_8));
        UUID table = address.key().table();
        out.writeLong(table.getMostSignificantBits()).writeLong(table.getLeastSignificantBits());
        write(out, address.key().partition());
    }

    private static void write(ByteWriter out, @Nullable Receipt receipt) {
        out.writeByte(receipt == null ? 0 : 1);
        if (receipt != null) {
            write(out, receipt.fingerprint());
            write(out, receipt.result());
            out.writeLong(receipt.expiryMicros());
        }
    }

    private static void write(ByteWriter out, byte[] bytes) {
        out.writeInt(bytes.length).writeBytes(bytes);
    }

    /// @throws ReplicaFormatException if the bytes are malformed, or of a later version
    public static PartitionState decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            int version = Byte.toUnsignedInt(in.get());
            if (version != VERSION) {
                throw new ReplicaFormatException(
                        "Transaction state has format version %d, but this release reads only %d"
                                .formatted(version, VERSION));
            }
            long timestamp = in.getLong();
            long fence = in.getLong();
            long commits = in.getLong();
            List<Long> recent = new ArrayList<>();
            for (int count = in.get(); count > 0; count--) {
                recent.add(in.getLong());
            }
            Receipt receipt = receipt(in);
            return new PartitionState(timestamp, fence, commits, recent, holder(in), receipt);
        } catch (BufferUnderflowException _) {
            throw malformed(in);
        }
    }

    private static @Nullable Holder holder(ByteBuffer in) {
        return switch (in.get()) {
            case FREE -> null;
            case LOCK -> new Lock(lease(in), address(in));
            case RECORD -> new CommitRecord(lease(in), in.getLong(), in.getLong(), writes(in));
            default -> throw malformed(in);
        };
    }

    private static List<Write> writes(ByteBuffer in) {
        List<Write> writes = new ArrayList<>();
        for (int count = in.getInt(); count > 0; count--) {
            writes.add(new Write(address(in), bytes(in), receipt(in)));
        }
        return writes;
    }

    private static Lease lease(ByteBuffer in) {
        AttemptId attempt = new AttemptId(in.getLong(), in.getLong());
        return new Lease(attempt, new String(bytes(in), UTF_8), in.getLong(), in.getInt());
    }

    private static PartitionAddress address(ByteBuffer in) {
        String keyspace = new String(bytes(in), UTF_8);
        UUID table = new UUID(in.getLong(), in.getLong());
        return new PartitionAddress(keyspace, new PaxosKey(table, bytes(in)));
    }

    private static @Nullable Receipt receipt(ByteBuffer in) {
        return in.get() == 0 ? null : new Receipt(bytes(in), bytes(in), in.getLong());
    }

    private static byte[] bytes(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw malformed(in);
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static ReplicaFormatException malformed(ByteBuffer in) {
        return new ReplicaFormatException(
                "Transaction state of %d bytes is malformed at offset %d"
                        .formatted(in.limit(), in.position()));
    }
}
