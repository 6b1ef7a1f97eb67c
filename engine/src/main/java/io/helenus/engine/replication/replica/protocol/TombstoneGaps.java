package io.helenus.engine.replication.replica.protocol;

import io.helenus.engine.storage.tombstone.TombstoneRules;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// The part of a [ReadRequest] that lets a replica replace long runs of dead rows by gaps. The request's row limit then counts
/// only live rows. It needs internode version 9, and directly precedes the ranges:
///
/// | field    | type | meaning                                    |
/// |----------|------|--------------------------------------------|
/// | marker   | u8   | `0x40`                                     |
/// | deciding | u16  | [TombstoneRules#deciding] plus 1           |
/// | shown    | u16  | [TombstoneRules#shownRows], at least 1     |
public record TombstoneGaps(int deciding, int shownRows) {
    private static final int MARKER = 0x40;
    private static final int SHOWN_ROWS_MAX = 8_192;

    /// For replicas that differ in many tombstones, so that each round repairs more of them.
    public TombstoneGaps showingMore() {
        return new TombstoneGaps(deciding, Math.min(SHOWN_ROWS_MAX, 2 * shownRows));
    }

    public TombstoneRules rules(GracePeriod grace) {
        return new TombstoneRules(
                grace.nowSeconds(), grace.nowSeconds() - grace.graceSeconds(), deciding, shownRows);
    }

    void write(ByteWriter out) {
        out.writeByte(MARKER).writeShort(deciding + 1).writeShort(shownRows);
    }

    /// @return null if something else follows
    static @Nullable TombstoneGaps read(ByteBuffer in) {
        if (!in.hasRemaining() || in.get(in.position()) != MARKER) {
            return null;
        }
        if (in.position(in.position() + 1).remaining() < 2 * Short.BYTES) {
            throw new ReplicaFormatException("Read request is truncated in its tombstone options");
        }
        return new TombstoneGaps(in.getChar() - 1, Math.max(1, in.getChar()));
    }
}
