package io.helenus.engine.storage.changefeed;

import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Appends the change mark to a mutation, and reads and patches it in place (layout: see the package). A parameter
/// `mark` is an offset that [#find] returned.
public final class ChangeMark {
    public static final int NONE = -1;

    /// The time of a mark that has not been stamped.
    public static final long UNSTAMPED = 0;

    /// The tag of the audience that includes all consumers.
    public static final long EVERYONE = 0;

    static final int HAS_TRANSACTION = 1;
    static final int HAS_PREIMAGE = 2;
    static final int HAS_POSTIMAGE = 4;
    static final int HAS_REGION = 8;
    static final int IS_RELAYED = 16;
    static final int IS_AUDITED = 32;
    static final int IS_RESTRICTED = 64;
    static final int IS_GUARANTEED = 128;

    private static final int STREAM = 1;
    private static final int TIME = STREAM + Long.BYTES;
    private static final int ORIGIN = TIME + Long.BYTES;
    private static final int INDEX = ORIGIN + Long.BYTES;
    static final int DETAILS = INDEX + Integer.BYTES;
    private static final int FLAGS = DETAILS + 1;

    /// What a mark says besides the change's id.
    ///
    /// @param transactionChanges the number of the transaction's changes in all tables
    /// @param preimage a mutation
    /// @param postimage a mutation
    /// @param region the [RegionTag] of the only region whose feed has the change
    /// @param isRelayed whether it repeats a change of another region
    public record Details(
            ChangeKind kind,
            @Nullable UUID transaction,
            int transactionChanges,
            @Nullable ByteWriter preimage,
            @Nullable ByteWriter postimage,
            long region,
            boolean isRelayed) {
        public static final Details WRITE = of(ChangeKind.WRITE);

        public Details(
                ChangeKind kind,
                @Nullable UUID transaction,
                int transactionChanges,
                @Nullable ByteWriter preimage,
                @Nullable ByteWriter postimage) {
            this(kind, transaction, transactionChanges, preimage, postimage, RegionTag.NONE, false);
        }

        public Details in(long tag, boolean relayed) {
            return tag == RegionTag.NONE
                    ? this
                    : new Details(
                            kind,
                            transaction,
                            transactionChanges,
                            preimage,
                            postimage,
                            tag,
                            relayed);
        }

        public static Details of(ChangeKind kind) {
            return new Details(kind, null, 0, null, null);
        }
    }

    private ChangeMark() {}

    /// Ends a mutation with an unstamped mark, in the stream at the end of its bucket.
    public static void append(ByteWriter mutation, int index, Details details) {
        long stream = ChangeStreams.bucketEnd(token(mutation.array(), 0, mutation.length()));
        mutation.writeByte(MutationWriter.CHANGE_MARK).writeLong(stream);
        mutation.writeLong(UNSTAMPED).writeLong(0).writeInt(index);
        UUID transaction = details.transaction();
        mutation.writeByte(details.kind().ordinal());
        mutation.writeByte(
                (transaction == null ? 0 : HAS_TRANSACTION)
                        | (details.preimage() == null ? 0 : HAS_PREIMAGE)
                        | (details.postimage() == null ? 0 : HAS_POSTIMAGE)
                        | (details.region() == RegionTag.NONE ? 0 : HAS_REGION)
                        | (details.isRelayed() ? IS_RELAYED : 0));
        if (details.region() != RegionTag.NONE) {
            mutation.writeLong(details.region());
        }
        if (transaction != null) {
            mutation.writeLong(transaction.getMostSignificantBits());
            mutation.writeLong(transaction.getLeastSignificantBits());
            mutation.writeInt(details.transactionChanges());
        }
        appendImage(mutation, details.preimage());
        appendImage(mutation, details.postimage());
    }

    private static void appendImage(ByteWriter mutation, @Nullable ByteWriter image) {
        if (image != null) {
            mutation.writeSized(image.array(), 0, image.length());
        }
    }

    /// The token of a mutation's partition.
    public static long token(byte[] mutation, int offset, int length) {
        return RowKeys.token(mutation, MutationReader.partitionOffset(mutation, offset, length));
    }

    /// @return the offset of the mutation's mark in the array, or [#NONE]
    public static int find(byte[] mutation, int offset, int length) {
        int end = MutationReader.operationsEnd(mutation, offset, length);
        return end == offset + length ? NONE : end;
    }

    public static long stream(byte[] mutation, int mark) {
        return ByteWriter.getLong(mutation, mark + STREAM);
    }

    public static long time(byte[] mutation, int mark) {
        return ByteWriter.getLong(mutation, mark + TIME);
    }

    public static long origin(byte[] mutation, int mark) {
        return ByteWriter.getLong(mutation, mark + ORIGIN);
    }

    /// The [RegionTag] of the change.
    public static long region(byte[] mutation, int mark) {
        return (mutation[mark + FLAGS] & HAS_REGION) == 0
                ? RegionTag.NONE
                : ByteWriter.getLong(mutation, mark + FLAGS + 1);
    }

    public static ChangeId id(byte[] mutation, int mark) {
        return new ChangeId(time(mutation, mark), origin(mutation, mark), index(mutation, mark));
    }

    /// Whether the replicas see to it that consumers get the change.
    public static boolean isAudited(byte[] mutation, int mark) {
        return (mutation[mark + FLAGS] & IS_AUDITED) != 0;
    }

    public static boolean isEvent(byte[] mutation, int mark) {
        return mutation[mark + DETAILS] != ChangeKind.WRITE.ordinal();
    }

    /// Makes the replicas audit a change.
    public static void audit(byte[] mutation, int mark) {
        mutation[mark + FLAGS] |= IS_AUDITED;
    }

    /// Makes the replicas audit a change, except for an audience that is certain to get it.
    public static void auditExcept(ByteWriter mutation, int mark, long audience) {
        if (!isAudited(mutation.array(), mark)) {
            mutation.array()[mark + FLAGS] |= (byte) (IS_AUDITED | IS_GUARANTEED);
            mutation.writeLong(audience);
        }
    }

    /// Shows a new change only to one audience, and makes the replicas audit it.
    public static void restrict(ByteWriter mutation, long audience) {
        int mark = find(mutation.array(), 0, mutation.length());
        audit(mutation.array(), mark);
        if (audience != EVERYONE) {
            mutation.array()[mark + FLAGS] |= IS_RESTRICTED;
            mutation.writeLong(audience);
        }
    }

    static int index(byte[] mutation, int mark) {
        return ByteWriter.getInt(mutation, mark + INDEX);
    }

    public static void stamp(byte[] mutation, int mark, long time, long origin) {
        ByteBuffer.wrap(mutation).putLong(mark + TIME, time).putLong(mark + ORIGIN, origin);
    }

    /// Replaces the mark of an event by one that is relayed in a region.
    public static void relay(ByteWriter event, long region) {
        int mark = find(event.array(), 0, event.length());
        int index = index(event.array(), mark);
        ChangeKind kind = ChangeKind.values()[event.array()[mark + DETAILS]];
        append(event.setLength(mark), index, Details.of(kind).in(region, true));
    }

    public static void setStream(byte[] mutation, int mark, long stream) {
        ByteBuffer.wrap(mutation).putLong(mark + STREAM, stream);
    }
}
