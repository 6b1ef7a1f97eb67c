package io.helenus.engine.replication.replica.protocol;

import io.helenus.engine.storage.index.format.IndexSearch;
import io.helenus.engine.util.binary.Binary;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.selection.CellFilter;
import io.helenus.sstable.selection.RowSelection;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A request for key ranges of a table. [io.helenus.engine.replication.replica.protocol] describes the response. Integers are
/// big-endian; `varint` is unsigned LEB128.
///
/// | field        | type        | meaning                                                          |
/// |--------------|-------------|------------------------------------------------------------------|
/// | table        | 16          | its id                                                           |
/// | rows         | u32         | row limit: a range's response may end there                      |
/// | bytes        | u32         | size limit: the response may end                                 |
/// | now          | u32         | seconds since 1970                                               |
/// | grace        | i32         | seconds; older tombstones are omitted, unless now is 0           |
/// | unneeded     | varint n, n | if projected: bit `i & 7` of byte `i >> 3` is set for column id i |
/// | ranges       | …           | to the end, as follows                                           |
/// | direction    | u8          | 0 ascending, 1 descending; 2 for places that an index names, see |
/// |              |             | [io.helenus.engine.storage.index.format.PositionCursor]; 3 ascending from within a  |
/// |              |             | row                                                              |
/// | start        | varint n, n | first key                                                        |
/// | end          | varint n, n | the key after the last                                           |
/// | row          | u32         | with direction 3: bytes of the start that are the row's key      |
/// | index        | u32         | with direction 2: its id in the table                            |
/// | kind         | u8          | with direction 2: 0 a range of terms, 1 one term, 2 the nearest  |
/// |              |             | vectors                                                          |
/// | from, to     | varint n, n | with direction 2: bounds of the postings; for the nearest vectors |
/// |              |             | the other one, then u32 how many, u64 seconds since 1970         |
///
/// The top bit of `rows` marks a request as profiled. The top bit of `bytes` marks it as projected. The flag `0x10` in
/// `direction` replaces `end` by the end of the ring, and the flag `0x08` has a scan fill the block cache. With the flag
/// `0x04`, a u8 precedes `start` and `end`: the length of the omitted prefix that the key shares with the last `start`.
///
/// A projected request may have a [RowSelection] before its ranges:
///
/// | field    | type        | meaning                                                    |
/// |----------|-------------|------------------------------------------------------------|
/// | marker   | u8          | `0x20`                                                     |
/// | now      | i64         | seconds since 1970                                         |
/// | rows     | u32         | per partition; 0 for all                                   |
/// | count    | i32         | of the element bounds, which is even; -1 for all elements  |
/// | bounds   | varint n, n | each: u16 column id and an optional path, ascending        |
/// | liveness | varint n, n | the columns that keep a row alive, in the form of unneeded |
/// | bulk     | u8          | 0 no, 1 yes, 2 with a filter, 3 see [#countsOmitted]              |
/// | filter   | …           | from bulk 2: u16 column id, i8 order, varint n, n value    |
///
/// @param profiled whether the response is to end with an [SSTableTrailer]
/// @param unneeded ids of the columns whose content the response may omit; null if the request is not projected, and so
///     has no selection
public record ReadRequest(
        UUID table,
        int rowsMax,
        int bytesMax,
        GracePeriod grace,
        List<KeyRange> ranges,
        boolean profiled,
        @Nullable BitSet unneeded,
        @Nullable RowSelection selection,
        @Nullable TombstoneGaps gaps) {
    private static final int PROJECTED = Integer.MIN_VALUE;
    private static final int PROFILED = Integer.MIN_VALUE;
    private static final int DESCENDING = 1;
    private static final int PLACES = 2;
    private static final int WITHIN_ROW = 3;
    private static final int TO_RING_END = 0x10;
    private static final int SELECTION = 0x20;
    private static final int FILLS_CACHE = 0x08;
    private static final int SHARES_PREFIXES = 0x04;
    private static final int SHARED_BYTES_MAX = 0xff;
    private static final byte[] NO_KEY = {};
    private static final int FILTERED = 2;
    private static final int COUNTED = 3;
    private static final IndexSearch.Kind[] KINDS = IndexSearch.Kind.values();
    private static final int HEADER_BYTES = 2 * Long.BYTES + 4 * Integer.BYTES;

    public ReadRequest {
        ranges = List.copyOf(ranges);
    }

    public ReadRequest(
            UUID table, int rowsMax, int bytesMax, GracePeriod grace, List<KeyRange> ranges) {
        this(table, rowsMax, bytesMax, grace, ranges, false, null, null, null);
    }

    public ReadRequest asProfiled() {
        return new ReadRequest(
                table, rowsMax, bytesMax, grace, ranges, true, unneeded, selection, gaps);
    }

    /// The same request for another range.
    public ReadRequest of(KeyRange range) {
        return of(List.of(range));
    }

    public ReadRequest of(List<KeyRange> others) {
        return new ReadRequest(
                table, rowsMax, bytesMax, grace, others, profiled, unneeded, selection, gaps);
    }

    /// Whether an encoded request has [GracePeriod#OF_SYNC], as those of repair do.
    public static boolean isOfSync(ByteBuffer encoded) {
        int graceAt = encoded.position() + HEADER_BYTES - Integer.BYTES;
        return encoded.remaining() >= HEADER_BYTES
                && encoded.getInt(graceAt - Integer.BYTES) == GracePeriod.OF_SYNC.nowSeconds()
                && encoded.getInt(graceAt) == GracePeriod.OF_SYNC.graceSeconds();
    }

    /// Whether replicas omit the rows that a condition rejects.
    public boolean isFiltered() {
        return selection != null && selection.filter() != null;
    }

    /// Whether the response has an i64 before its filter digest: the number of rows that the filter has omitted.
    public boolean countsOmitted() {
        CellFilter filter = selection == null ? null : selection.filter();
        return filter != null && filter.countsOmitted();
    }

    /// The form without flags or a condition, for a digest request and a Paxos prepare.
    public ByteBuffer encode() {
        ByteWriter out = write(false);
        return ByteBuffer.wrap(out.array(), 0, out.length());
    }

    /// The payload of a `READ` message.
    public ByteBuffer encode(ReadCondition condition) {
        ByteWriter out = write(true);
        condition.appendTo(out);
        return ByteBuffer.wrap(out.array(), 0, out.length());
    }

    private ByteWriter write(boolean withFlags) {
        ByteWriter out = new ByteWriter(128);
        Binary.writeUuid(out, table);
        out.writeInt(profiled ? rowsMax | PROFILED : rowsMax);
        out.writeInt(unneeded == null ? bytesMax : bytesMax | PROJECTED);
        out.writeInt((int) grace.nowSeconds()).writeInt(grace.graceSeconds());
        if (unneeded != null) {
            byte[] bits = unneeded.toByteArray();
            out.writeVarint(bits.length).writeBytes(bits);
        }
        if (selection != null) {
            write(selection, out);
        }
        if (gaps != null) {
            gaps.write(out);
        }
        byte[] previous = NO_KEY;
        for (KeyRange range : ranges) {
            IndexSearch search = range.search;
            if (withFlags) {
                boolean omitsEnd = range.endsWithRing();
                out.writeByte(
                        direction(range)
                                | SHARES_PREFIXES
                                | (omitsEnd ? TO_RING_END : 0)
                                | (range.fillsCache ? FILLS_CACHE : 0));
                writeKey(previous, range.start, out);
                if (!omitsEnd) {
                    writeKey(range.start, range.end, out);
                }
                previous = range.start;
            } else {
                out.writeByte(direction(range));
                out.writeVarint(range.start.length).writeBytes(range.start);
                out.writeVarint(range.end.length).writeBytes(range.end);
            }
            if (range.rowBytes > 0) {
                out.writeInt(range.rowBytes);
            }
            if (search != null) {
                out.writeInt(search.index()).writeByte(search.kind().ordinal());
                out.writeVarint(search.from().length).writeBytes(search.from());
                out.writeVarint(search.to().length).writeBytes(search.to());
            }
        }
        return out;
    }

    private static void writeKey(byte[] previous, byte[] key, ByteWriter out) {
        int mismatch = Arrays.mismatch(previous, key);
        int shared = Math.min(mismatch < 0 ? key.length : mismatch, SHARED_BYTES_MAX);
        out.writeByte(shared).writeVarint(key.length - shared);
        out.writeBytes(key, shared, key.length - shared);
    }

    private static byte[] readKey(ByteBuffer in, int flags, byte[] previous) {
        int shared = (flags & SHARES_PREFIXES) != 0 && in.hasRemaining() ? in.get() & 0xff : 0;
        if (shared > previous.length) {
            throw new ReplicaFormatException(
                    "Read request has a shared prefix of %s bytes after a key of %s bytes"
                            .formatted(shared, previous.length));
        }
        byte[] key = Arrays.copyOf(previous, shared + length(in));
        in.get(key, shared, key.length - shared);
        return key;
    }

    private static void write(RowSelection selection, ByteWriter out) {
        out.writeByte(SELECTION)
                .writeLong(selection.nowSeconds())
                .writeInt(selection.rowsPerPartition());
        List<byte[]> bounds = selection.elementBounds();
        out.writeInt(bounds == null ? -1 : bounds.size());
        for (int i = 0; bounds != null && i < bounds.size(); i++) {
            out.writeVarint(bounds.get(i).length).writeBytes(bounds.get(i));
        }
        byte[] bits = selection.livenessColumns().toByteArray();
        out.writeVarint(bits.length).writeBytes(bits);
        CellFilter filter = selection.filter();
        if (filter == null) {
            out.writeByte(selection.isBulk() ? 1 : 0);
        } else {
            out.writeByte(filter.countsOmitted() ? COUNTED : FILTERED)
                    .writeShort(filter.columnId())
                    .writeByte(filter.order());
            out.writeVarint(filter.value().length).writeBytes(filter.value());
        }
    }

    private static @Nullable RowSelection readSelection(ByteBuffer in) {
        if (!in.hasRemaining() || in.get(in.position()) != SELECTION) {
            return null;
        }
        if (in.remaining() <= Long.BYTES + 2 * Integer.BYTES) {
            throw new ReplicaFormatException("Read request is truncated in its selection");
        }
        long now = in.position(in.position() + 1).getLong();
        int rows = in.getInt();
        int count = in.getInt();
        boolean isValid = rows >= 0 && (count == -1 || count >= 0 && count % 2 == 0);
        List<byte[]> bounds = new ArrayList<>();
        for (int i = 0; isValid && i < count; i++) {
            bounds.add(bytes(in));
            isValid = i == 0 || Arrays.compareUnsigned(bounds.get(i - 1), bounds.get(i)) < 0;
        }
        BitSet liveness = BitSet.valueOf(bytes(in));
        int bulk = in.hasRemaining() ? in.get() : -1;
        if (!isValid
                || bulk < 0
                || bulk > COUNTED
                || bulk >= FILTERED && in.remaining() <= Short.BYTES) {
            throw new ReplicaFormatException("Read request has an invalid selection");
        }
        CellFilter filter =
                bulk >= FILTERED
                        ? new CellFilter(in.getChar(), in.get(), bytes(in), bulk == COUNTED)
                        : null;
        return new RowSelection(count < 0 ? null : bounds, rows, liveness, now, bulk > 0, filter);
    }

    private static int direction(KeyRange range) {
        if (range.search != null) {
            return PLACES;
        }
        if (range.rowBytes > 0) {
            return WITHIN_ROW;
        }
        return range.reversed ? DESCENDING : 0;
    }

    /// @throws ReplicaFormatException if this is none
    public static ReadRequest decode(ByteBuffer payload) {
        ByteBuffer in = payload.duplicate();
        if (in.remaining() < HEADER_BYTES) {
            throw new ReplicaFormatException(
                    "Read request is too short: %s bytes".formatted(in.remaining()));
        }
        UUID table = Binary.readUuid(in);
        int rows = in.getInt();
        int bytesMax = in.getInt();
        GracePeriod grace = new GracePeriod(Integer.toUnsignedLong(in.getInt()), in.getInt());
        BitSet unneeded = (bytesMax & PROJECTED) == 0 ? null : BitSet.valueOf(bytes(in));
        RowSelection selection = unneeded == null ? null : readSelection(in);
        TombstoneGaps gaps = TombstoneGaps.read(in);
        List<KeyRange> ranges = new ArrayList<>();
        while (in.hasRemaining()) {
            int flags = in.get();
            int direction = flags & ~(TO_RING_END | FILLS_CACHE | SHARES_PREFIXES);
            byte[] start = readKey(in, flags, ranges.isEmpty() ? NO_KEY : ranges.getLast().start);
            byte[] end = (flags & TO_RING_END) == 0 ? readKey(in, flags, start) : KeyRange.RING_END;
            IndexSearch search = direction == PLACES ? search(in) : null;
            int rowBytes = direction == WITHIN_ROW ? rowBytes(in, start) : 0;
            ranges.add(
                    new KeyRange(
                            start,
                            end,
                            direction == DESCENDING,
                            search,
                            rowBytes,
                            (flags & FILLS_CACHE) != 0));
        }
        return new ReadRequest(
                table,
                rows & ~PROFILED,
                bytesMax & ~PROJECTED,
                grace,
                ranges,
                (rows & PROFILED) != 0,
                unneeded,
                selection,
                gaps);
    }

    private static int rowBytes(ByteBuffer in, byte[] start) {
        int bytes = in.remaining() < Integer.BYTES ? 0 : in.getInt();
        if (bytes <= 0 || bytes > start.length - RowKeys.COLUMN_ID_BYTES) {
            throw new ReplicaFormatException(
                    "Read request has a start key of %s bytes with an invalid row key length of %s"
                            .formatted(start.length, bytes));
        }
        return bytes;
    }

    private static IndexSearch search(ByteBuffer in) {
        if (in.remaining() <= Integer.BYTES) {
            throw new ReplicaFormatException("Read request is truncated in an index search");
        }
        int index = in.getInt();
        int kind = in.get();
        if (kind < 0 || kind >= KINDS.length) {
            throw new ReplicaFormatException(
                    "Read request has an unknown index search kind: " + kind);
        }
        return new IndexSearch(index, bytes(in), bytes(in), KINDS[kind]);
    }

    private static byte[] bytes(ByteBuffer in) {
        byte[] bytes = new byte[length(in)];
        in.get(bytes);
        return bytes;
    }

    /// The length of a field that follows.
    private static int length(ByteBuffer in) {
        int length = 0;
        int shift = 0;
        byte b;
        do {
            if (!in.hasRemaining() || shift > 21) {
                throw new ReplicaFormatException("Read request is truncated in a length field");
            }
            b = in.get();
            length |= (b & 0x7f) << shift;
            shift += 7;
        } while (b < 0);
        if (length > in.remaining()) {
            throw new ReplicaFormatException(
                    "Read request has a field of %s bytes, but %s bytes remain"
                            .formatted(length, in.remaining()));
        }
        return length;
    }
}
