package io.helenus.engine.storage.changefeed;

import io.helenus.engine.storage.mutation.MutationFormatException;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.CellView;
import io.helenus.sstable.model.RowView;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Reads the value of a log row in place (layout: see the package); [ChangeStreams#id] reads its key. Reused; one thread.
public final class ChangeRecord {
    static final int VERSION = 1;
    static final int VERSION_WITH_REGION = 3;

    private static final int ABSENT = -1;
    private static final int TRANSACTION_BYTES = 2 * Long.BYTES + Integer.BYTES;
    private static final ChangeKind[] KINDS = ChangeKind.values();

    private final RowView row = new RowView();
    private byte[] array = {};
    private int at;
    private int end;
    private ChangeKind kind = ChangeKind.WRITE;
    private int delta; // each offset is that of the field's length, or ABSENT
    private int preimage;
    private int postimage;
    private int transaction;
    private long region;
    private int flags;
    private long audience;

    /// Reads a row entry of the log.
    ///
    /// @return false if it holds no change any more, because compaction has found it expired
    /// @throws MutationFormatException if the change is malformed
    public boolean wrap(byte[] entry, int offset, int length) {
        if (!row.wrap(entry, offset, length).nextCell() || row.cell().isTombstone()) {
            return false;
        }
        CellView cell = row.cell();
        array = entry;
        at = cell.valueOffset();
        end = at + cell.valueLength();
        int version = array[take(1)];
        if (version != VERSION && version != VERSION_WITH_REGION) {
            throw new MutationFormatException(
                    "Change of version %s, this build reads %s and %s"
                            .formatted(version, VERSION, VERSION_WITH_REGION));
        }
        delta = takeSized();
        int code = array[take(1)];
        if (code < 0 || code >= KINDS.length) {
            throw new MutationFormatException("Kind %s of change is unknown".formatted(code));
        }
        kind = KINDS[code];
        flags = array[take(1)];
        region =
                (flags & ChangeMark.HAS_REGION) == 0
                        ? RegionTag.NONE
                        : ByteWriter.getLong(array, take(Long.BYTES));

        transaction = (flags & ChangeMark.HAS_TRANSACTION) == 0 ? ABSENT : take(TRANSACTION_BYTES);
        preimage = (flags & ChangeMark.HAS_PREIMAGE) == 0 ? ABSENT : takeSized();
        postimage = (flags & ChangeMark.HAS_POSTIMAGE) == 0 ? ABSENT : takeSized();
        audience =
                (flags & (ChangeMark.IS_RESTRICTED | ChangeMark.IS_GUARANTEED)) == 0
                        ? ChangeMark.EVERYONE
                        : ByteWriter.getLong(array, take(Long.BYTES));
        return true;
    }

    private int takeSized() {
        int from = take(Integer.BYTES);
        int _ = take(ByteWriter.getInt(array, from));
        return from;
    }

    private int take(int bytes) {
        if (bytes < 0 || bytes > end - at) {
            throw new MutationFormatException(
                    "Change has a field of %s bytes, but %s bytes remain"
                            .formatted(bytes, end - at));
        }
        at += bytes;
        return at - bytes;
    }

    /// The size of the mutation with its images.
    public int bytes() {
        return end - delta;
    }

    public ChangeKind kind() {
        return kind;
    }

    /// The [RegionTag] of the only region whose feed has the change.
    public long region() {
        return region;
    }

    /// Whether it repeats a change of another region.
    public boolean isRelayed() {
        return (flags & ChangeMark.IS_RELAYED) != 0;
    }

    /// @see ChangeMark#isAudited
    public boolean isAudited() {
        return (flags & ChangeMark.IS_AUDITED) != 0;
    }

    /// The tag of the audience that [is certain to get][#isGuaranteed] the change, or else of the one that sees it.
    public long audience() {
        return audience;
    }

    /// Whether one audience gets the change without an audit.
    public boolean isGuaranteed() {
        return (flags & ChangeMark.IS_GUARANTEED) != 0;
    }

    /// Whether the consumers of an audience see the change.
    public boolean isFor(long tag) {
        return (flags & ChangeMark.IS_RESTRICTED) == 0 || audience == tag;
    }

    /// The token of the written partition. It has no meaning for an event.
    public long token() {
        return ChangeMark.token(array, delta + Integer.BYTES, ByteWriter.getInt(array, delta));
    }

    /// Null unless the change is part of a transaction.
    public @Nullable UUID transactionId() {
        return transaction == ABSENT
                ? null
                : new UUID(
                        ByteWriter.getLong(array, transaction),
                        ByteWriter.getLong(array, transaction + Long.BYTES));
    }

    /// The number of the transaction's changes in all tables; 0 without a transaction.
    public int transactionChanges() {
        return transaction == ABSENT ? 0 : ByteWriter.getInt(array, transaction + 2 * Long.BYTES);
    }

    /// Points a reader at the mutation as it was written.
    public MutationReader delta(MutationReader reader) {
        return open(delta, reader);
    }

    public boolean hasPreimage() {
        return preimage != ABSENT;
    }

    /// Points a reader at the live entries that the written rows had before, in order. A row that did not exist has none.
    public MutationReader preimage(MutationReader reader) {
        return open(preimage, reader);
    }

    public boolean hasPostimage() {
        return postimage != ABSENT;
    }

    /// As [#preimage], after the write.
    public MutationReader postimage(MutationReader reader) {
        return open(postimage, reader);
    }

    private MutationReader open(int field, MutationReader reader) {
        return reader.wrap(array, field + Integer.BYTES, ByteWriter.getInt(array, field));
    }
}
