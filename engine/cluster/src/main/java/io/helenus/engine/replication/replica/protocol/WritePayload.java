package io.helenus.engine.replication.replica.protocol;

import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.util.binary.Binary;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The payload of a write request, and of a hint: a sequence of mutations that survive a crash together or not at all.
/// A replayed write is marked as *late*, and the replica skips tables without an incarnation that were truncated
/// since it began; only the replica knows which came first.
/// A hint is marked when it is sent, not when it is stored. Integers are big-endian.
///
/// | field    | type   | meaning                                                                       |
/// |----------|--------|-------------------------------------------------------------------------------|
/// | flags    | u8     | 1 `DURABLE`, 32 `LOGGED`, neither `CONFIGURED`; 2 late;                       |
/// |          |        | bits 2 to 4 are the code of its `WriteOrigin` (0 a client)                    |
/// | age      | i64    | only if late: microseconds since it began, as node clocks differ              |
/// | table    | 16     | its id; table and mutation repeat for each one                                |
/// | mutation | u32, n | as [io.helenus.engine.storage.mutation] says                                  |
public final class WritePayload {
    private static final int DURABLE = 1;
    private static final int LOGGED = 32;
    private static final int LATE = 2;
    private static final int ORIGIN_SHIFT = 2;
    private static final int ORIGIN_MASK = 7;

    /// For so long who sends something late may not know of a truncation; then he looks himself. An age is wrong if a clock
    /// was set meanwhile, so it counts no longer than it has to.
    private static final long NEWS_NANOS = 5_000_000_000L;

    private static final int HEADER_BYTES = 2 * Long.BYTES + Integer.BYTES; // of a mutation

    private WritePayload() {}

    public static ByteWriter begin(Durability durability) {
        return new ByteWriter(256).writeByte(flag(durability));
    }

    /// The same, with an array that one mutation of this size fills exactly.
    public static ByteWriter begin(Durability durability, int mutationBytes) {
        return new ByteWriter(1 + HEADER_BYTES + mutationBytes).writeByte(flag(durability));
    }

    /// The same for who gets it late.
    ///
    /// @param ageMicros since it should have been written
    public static ByteBuffer late(ByteBuffer payload, long ageMicros) {
        ByteBuffer late = ByteBuffer.allocate(payload.remaining() + Long.BYTES);
        late.put((byte) (payload.get(payload.position()) | LATE)).putLong(ageMicros);
        return late.put(payload.duplicate().position(payload.position() + 1)).flip();
    }

    private static int flag(Durability durability) {
        return switch (durability) {
            case UNLOGGED -> throw new IllegalArgumentException("A write request is always logged");
            case LOGGED -> LOGGED;
            case CONFIGURED -> 0;
            case DURABLE -> DURABLE;
        };
    }

    /// A copy with another durability.
    public static ByteBuffer with(Durability durability, ByteBuffer payload) {
        ByteBuffer copy = ByteBuffer.allocate(payload.remaining()).put(payload.duplicate()).flip();
        return copy.put(0, (byte) (copy.get(0) & ~(DURABLE | LOGGED) | flag(durability)));
    }

    public static byte[] with(Durability durability, byte[] payload) {
        return with(durability, ByteBuffer.wrap(payload)).array();
    }

    /// The payload to store as a hint. That is deleted once it is acknowledged, so it must not be merely logged.
    public static byte[] asHint(byte[] payload) {
        return durability(payload) == Durability.LOGGED
                ? with(Durability.CONFIGURED, payload)
                : payload;
    }

    /// A copy that names its origin.
    public static ByteBuffer withOrigin(ByteBuffer payload, int code) {
        ByteBuffer copy = ByteBuffer.allocate(payload.remaining()).put(payload.duplicate()).flip();
        return copy.put(0, (byte) (copy.get(0) | code << ORIGIN_SHIFT));
    }

    public static int originCode(ByteBuffer payload) {
        return payload.hasRemaining()
                ? payload.get(payload.position()) >> ORIGIN_SHIFT & ORIGIN_MASK
                : 0;
    }

    public static void add(ByteWriter out, UUID table, byte[] mutation, int offset, int length) {
        Binary.writeUuid(out, table);
        out.writeInt(length).writeBytes(mutation, offset, length);
    }

    public static Durability durability(byte[] payload) {
        return durability(ByteBuffer.wrap(payload));
    }

    public static Durability durability(ByteBuffer payload) {
        int flags = payload.hasRemaining() ? payload.get(payload.position()) : 0;
        if ((flags & DURABLE) != 0) {
            return Durability.DURABLE;
        }
        return (flags & LOGGED) != 0 ? Durability.LOGGED : Durability.CONFIGURED;
    }

    /// Whether it is a replayed hint.
    public static boolean isLate(ByteBuffer payload) {
        return payload.hasRemaining() && (payload.get(payload.position()) & LATE) != 0;
    }

    /// Takes the mutations of a payload, one after the other.
    @FunctionalInterface
    public interface Visitor {
        void take(UUID table, byte[] array, int offset, int length);
    }

    /// @param payload of this node's own making
    public static void forEach(ByteBuffer payload, Visitor taker) {
        ByteBuffer in = payload.duplicate();
        if (!in.hasArray()) {
            in = ByteBuffer.allocate(in.remaining()).put(in).flip();
        }
        in.get();
        while (in.hasRemaining()) {
            UUID table = Binary.readUuid(in);
            int length = in.getInt();
            taker.take(table, in.array(), in.arrayOffset() + in.position(), length);
            in.position(in.position() + length);
        }
    }

    /// False also for a malformed payload.
    public static boolean allTablesMatch(ByteBuffer payload, Predicate<UUID> test) {
        int at = payload.position() + (isLate(payload) ? 1 + Long.BYTES : 1);
        while (at <= payload.limit() - HEADER_BYTES
                && test.test(new UUID(payload.getLong(at), payload.getLong(at + Long.BYTES)))) {
            int length = payload.getInt(at + 2 * Long.BYTES);
            at += HEADER_BYTES;
            if (length < 0 || length >= payload.limit() - at) {
                return length == payload.limit() - at;
            }
            at += length;
        }
        return false;
    }

    /// A payload without the mutations of some tables.
    ///
    /// @return the same if there are none, null if nothing is left
    public static @Nullable ByteBuffer without(ByteBuffer payload, Predicate<UUID> gone) {
        int from = payload.position();
        ByteBuffer left = null; // until the first mutation is dropped
        for (int at = from + 1; at < payload.limit(); ) {
            int length = HEADER_BYTES + payload.getInt(at + 2 * Long.BYTES);
            boolean isGone =
                    gone.test(new UUID(payload.getLong(at), payload.getLong(at + Long.BYTES)));
            if (isGone && left == null) {
                left = ByteBuffer.allocate(payload.remaining()).put(payload.slice(from, at - from));
            } else if (!isGone && left != null) {
                left.put(payload.slice(at, length));
            }
            at += length;
        }
        if (left == null) {
            return payload;
        }
        return left.position() == 1 ? null : left.flip();
    }

    /// The mutations in a payload from another node.
    ///
    /// @param areIncrements whether they add to counters, and are no writes yet: these have a consistency level instead of
    ///     the flags
    /// @param tables throws for a table that is not open
    /// @return nothing if it is late, and all of its tables were truncated since
    /// @throws ReplicaFormatException if it is none, or one of them makes no sense
    /// @throws IllegalStateException if it is late, and a table is being truncated
    public static WriteBatch read(
            byte[] payload, boolean areIncrements, Function<UUID, TableStore> tables) {
        WriteBatch batch = new WriteBatch();
        ByteBuffer in = ByteBuffer.wrap(payload);
        MutationReader reader = new MutationReader();
        boolean isLate = !areIncrements && payload.length > 0 && (payload[0] & LATE) != 0;
        int begin = isLate ? 1 + Long.BYTES : Math.min(1, payload.length);
        if (payload.length < begin) {
            throw new ReplicaFormatException("Write request is truncated in its header");
        }
        long ageNanos =
                isLate ? Math.min(NEWS_NANOS, TimeUnit.MICROSECONDS.toNanos(in.getLong(1))) : 0;
        in.position(begin);
        boolean isDropped = false;
        while (in.hasRemaining()) {
            if (in.remaining() < 2 * Long.BYTES + Integer.BYTES) {
                throw new ReplicaFormatException("Write request is truncated in a table id");
            }
            UUID id = Binary.readUuid(in);
            int length = in.getInt();
            if (length < 0 || length > in.remaining()) {
                throw new ReplicaFormatException(
                        "Write request has a mutation of %s bytes, but %s bytes remain"
                                .formatted(length, in.remaining()));
            }
            TableStore table = tables.apply(id);
            reader.wrap(payload, in.position(), length);
            if (areIncrements) {
                reader.checkIncrements();
            } else {
                reader.check();
            }
            if (isLate && table.isTruncating()) {
                throw new IllegalStateException(table + " is being truncated");
            }
            if (isLate && table.isTruncatedWithin(ageNanos)) {
                isDropped = true;
            } else {
                batch.add(table, payload, in.position(), length);
            }
            in.position(in.position() + length);
        }
        if (batch.count() == 0 && !isDropped) {
            throw new ReplicaFormatException("Write request has no mutations");
        }
        return batch;
    }
}
