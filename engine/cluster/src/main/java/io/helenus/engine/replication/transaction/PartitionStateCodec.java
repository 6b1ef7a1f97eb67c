package io.helenus.engine.replication.transaction;

import io.helenus.engine.replication.paxos.MutationList;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.replication.transaction.Holder.CommitRecord;
import io.helenus.engine.replication.transaction.Holder.Lease;
import io.helenus.engine.replication.transaction.Holder.Lock;
import io.helenus.engine.replication.transaction.Holder.TableHome;
import io.helenus.engine.replication.transaction.Holder.Write;
import io.helenus.engine.util.binary.Binary;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The stored format of a [PartitionState]; the package describes it.
public final class PartitionStateCodec {
    private static final int VERSION = 1;
    private static final int VERSION_WITH_HOMES = 2;
    private static final int VERSION_WITH_HISTORY = 3;

    /// Has the fields of version 3, whose writers assume that all receipts of a record are equal.
    private static final int VERSION_WITH_RECEIPTS = 4;

    private static final int VERSION_WITH_REGION = 5;

    /// From feature level 10. Also allows several mutations in a write of a record.
    private static final int VERSION_WITH_INVOCATIONS = 6;

    /// From feature level 11. Also allows expiring registers among the mutations of a record.
    private static final int VERSION_WITH_FILTER = 7;

    private static final int NO_RECEIPT = 0;
    private static final int RECEIPT = 1;
    private static final int SAME_RECEIPT = 2;
    private static final int FREE = 0;
    private static final int LOCK = 1;
    private static final int RECORD = 2;

    private PartitionStateCodec() {}

    static byte[] encode(PartitionState state) {
        List<TableHome> homes = state.holder() == null ? List.of() : state.holder().homes();
        int version = versionOf(state);
        ByteWriter out =
                new ByteWriter(
                                256
                                        + state.history().receipts().entries().length
                                        + Long.BYTES * state.history().filter().recent().length)
                        .writeByte(version);
        if (version >= VERSION_WITH_HISTORY) {
            write(out.writeByte(state.isPlain() ? 1 : 0), state.history(), version);
        }
        out.writeLong(state.timestamp()).writeLong(state.fence()).writeLong(state.commits());
        out.writeByte(state.recent().size());
        state.recent().forEach(out::writeLong);
        write(out, state.receipt());
        switch (state.holder()) {
            case null -> out.writeByte(FREE);
            case Lock lock -> {
                write(out.writeByte(LOCK), lock.lease(), version);
                write(out, lock.home());
            }
            case CommitRecord record -> {
                write(out.writeByte(RECORD), record.lease(), version);
                out.writeLong(record.timestamp()).writeLong(record.committedMicros());
                write(out, record.writes(), version);
            }
        }
        if (version >= VERSION_WITH_HOMES) {
            out.writeInt(homes.size());
            for (TableHome home : homes) {
                write(out, home.address());
                out.writeLong(home.incarnation());
            }
        }
        return out.toArray();
    }

    /// The oldest version that has all fields, which is also the shortest.
    private static int versionOf(PartitionState state) {
        Holder holder = state.holder();
        boolean hasHistory = !state.history().equals(PartitionHistory.NONE);
        boolean needsVersion6 = !state.history().receipts().isEmpty();
        boolean hasFilter = !state.history().filter().isEmpty();
        if (holder instanceof CommitRecord record) {
            for (Write write : record.writes()) {
                PartitionHistory history = write.history();
                hasHistory |= history != null;
                hasFilter |= history != null && !history.filter().isEmpty();
                needsVersion6 |=
                        history != null && !history.receipts().isEmpty()
                                || MutationList.hasSeveral(write.mutation());
            }
        }
        if (hasFilter) {
            return VERSION_WITH_FILTER;
        } else if (needsVersion6) {
            return VERSION_WITH_INVOCATIONS;
        } else if (holder != null && !holder.lease().region().isEmpty()) {
            return VERSION_WITH_REGION;
        } else if (holder instanceof CommitRecord record && hasDifferentReceipts(record)) {
            return VERSION_WITH_RECEIPTS;
        } else if (hasHistory) {
            return VERSION_WITH_HISTORY;
        }
        return holder == null || holder.homes().isEmpty() ? VERSION : VERSION_WITH_HOMES;
    }

    private static void write(ByteWriter out, PartitionHistory history, int version) {
        history.write(out, version >= VERSION_WITH_INVOCATIONS, version >= VERSION_WITH_FILTER);
    }

    private static PartitionHistory history(ByteBuffer in, int version) {
        return PartitionHistory.read(
                in, version >= VERSION_WITH_INVOCATIONS, version >= VERSION_WITH_FILTER);
    }

    /// The registers of one token share a [Receipt] object, also after decoding.
    private static boolean hasDifferentReceipts(CommitRecord record) {
        return record.writes().stream()
                        .map(Write::receipt)
                        .filter(Objects::nonNull)
                        .distinct()
                        .limit(2)
                        .count()
                > 1;
    }

    private static void write(ByteWriter out, List<Write> writes, int version) {
        out.writeInt(writes.size());
        Receipt first = null;
        for (Write write : writes) {
            write(out, write.address());
            Binary.writeBytes(out, write.mutation());
            if (first != null && first.equals(write.receipt())) {
                out.writeByte(SAME_RECEIPT);
            } else {
                write(out, write.receipt());
            }
            first = first == null ? write.receipt() : first;
            if (write.history() != null) {
                write(out.writeByte(1), write.history(), version);
            } else if (version >= VERSION_WITH_HISTORY) {
                out.writeByte(0);
            }
        }
    }

    private static void write(ByteWriter out, Lease lease, int version) {
        out.writeLong(lease.attempt().number()).writeLong(lease.attempt().nonce());
        Binary.writeText(out, lease.group());
        out.writeLong(lease.epoch()).writeInt(lease.millis());
        if (version >= VERSION_WITH_REGION) {
            Binary.writeText(out, lease.region());
        }
    }

    private static void write(ByteWriter out, PartitionAddress address) {
        Binary.writeText(out, address.group());
        UUID table = address.key().table();
        Binary.writeUuid(out, table);
        Binary.writeBytes(out, address.key().partition());
    }

    private static void write(ByteWriter out, @Nullable Receipt receipt) {
        out.writeByte(receipt == null ? NO_RECEIPT : RECEIPT);
        if (receipt != null) {
            Binary.writeBytes(out, receipt.fingerprint());
            Binary.writeBytes(out, receipt.result());
            out.writeLong(receipt.expiryMicros());
        }
    }

    /// See [PartitionState#isPlain].
    public static boolean isPlain(byte[] bytes) {
        return bytes.length > 1 && bytes[0] == VERSION_WITH_HISTORY && bytes[1] == 1;
    }

    static boolean isDecodable(byte[] bytes) {
        try {
            var _ = decode(bytes);
            return true;
        } catch (ReplicaFormatException _) {
            return false;
        }
    }

    /// @throws ReplicaFormatException if the bytes are malformed, or of a later version
    public static PartitionState decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            int version = Byte.toUnsignedInt(in.get());
            if (version < VERSION || version > VERSION_WITH_FILTER) {
                throw new ReplicaFormatException(
                        "Transaction state has format version %s, but this release reads only up to %s"
                                .formatted(version, VERSION_WITH_FILTER));
            }
            boolean isPlain = version >= VERSION_WITH_HISTORY && in.get() == 1;
            PartitionHistory history =
                    version >= VERSION_WITH_HISTORY ? history(in, version) : PartitionHistory.NONE;
            long timestamp = in.getLong();
            long fence = in.getLong();
            long commits = in.getLong();
            List<Long> recent = new ArrayList<>();
            for (int count = in.get(); count > 0; count--) {
                recent.add(in.getLong());
            }
            Receipt receipt = receipt(in, null);
            return new PartitionState(
                    timestamp,
                    fence,
                    commits,
                    recent,
                    holder(in, version),
                    receipt,
                    history,
                    isPlain);
        } catch (BufferUnderflowException _) {
            throw malformed(in);
        }
    }

    private static @Nullable Holder holder(ByteBuffer in, int version) {
        return switch (in.get()) {
            case FREE -> null;
            case LOCK -> new Lock(lease(in, version), address(in), homes(in, version));
            case RECORD ->
                    new CommitRecord(
                            lease(in, version),
                            in.getLong(),
                            in.getLong(),
                            writes(in, version),
                            homes(in, version));
            default -> throw malformed(in);
        };
    }

    private static List<Write> writes(ByteBuffer in, int version) {
        List<Write> writes = new ArrayList<>();
        Receipt earlier = null;
        for (int count = in.getInt(); count > 0; count--) {
            Write write =
                    new Write(
                            address(in),
                            Binary.readBytes(in),
                            receipt(in, earlier),
                            version >= VERSION_WITH_HISTORY && in.get() != 0
                                    ? history(in, version)
                                    : null);
            earlier = earlier == null ? write.receipt() : earlier;
            writes.add(write);
        }
        return writes;
    }

    private static List<TableHome> homes(ByteBuffer in, int version) {
        if (version == VERSION) {
            return List.of();
        }
        List<TableHome> homes = new ArrayList<>();
        for (int count = in.getInt(); count > 0; count--) {
            homes.add(new TableHome(address(in), in.getLong()));
        }
        return homes;
    }

    private static Lease lease(ByteBuffer in, int version) {
        AttemptId attempt = new AttemptId(in.getLong(), in.getLong());
        return new Lease(
                attempt,
                Binary.readText(in),
                in.getLong(),
                in.getInt(),
                version >= VERSION_WITH_REGION ? Binary.readText(in) : "");
    }

    private static PartitionAddress address(ByteBuffer in) {
        String keyspace = Binary.readText(in);
        UUID table = Binary.readUuid(in);
        byte[] partition = Binary.readBytes(in);
        if (partition.length < RowKeys.PARTITION_KEY_OFFSET) {
            throw malformed(in);
        }
        return new PartitionAddress(keyspace, new PaxosKey(table, partition));
    }

    private static @Nullable Receipt receipt(ByteBuffer in, @Nullable Receipt earlier) {
        int kind = in.get();
        if (kind == SAME_RECEIPT && earlier != null) {
            return earlier;
        }
        return switch (kind) {
            case NO_RECEIPT -> null;
            case RECEIPT -> new Receipt(Binary.readBytes(in), Binary.readBytes(in), in.getLong());
            default -> throw malformed(in);
        };
    }

    private static ReplicaFormatException malformed(ByteBuffer in) {
        return new ReplicaFormatException(
                "Transaction state of %s bytes is malformed at offset %s"
                        .formatted(in.limit(), in.position()));
    }
}
