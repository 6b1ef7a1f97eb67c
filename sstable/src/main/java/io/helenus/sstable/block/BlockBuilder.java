package io.helenus.sstable.block;

import io.helenus.sstable.columnar.ColumnDecoder;
import io.helenus.sstable.model.ByteWriter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;

/// Encodes the items of one block (format: see the package). Reusable; not thread-safe.
public final class BlockBuilder implements ColumnDecoder.Sink {
    /// Hint and offset.
    private static final int RESTART_BYTES = Long.BYTES + Integer.BYTES;

    private static final VarHandle LONG =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final ByteWriter out = new ByteWriter(1024);
    private final ByteWriter restarts = new ByteWriter();
    private final ByteWriter boundaries = new ByteWriter();

    /// Of each restart: where its key begins in the block, and its length.
    private final ByteWriter restartKeys = new ByteWriter();

    /// For each row of [#addRows]: its three varints and the rest of its key if they fit into eight bytes, otherwise 0.
    private long[] shortHeads = {};

    private int restartInterval;

    private int itemsSinceRestart;
    private int restartCount;

    /// Bytes that all keys so far have in common.
    private int prefixLength;

    /// One more than the offset of the last boundary, or 0.
    private int lastBoundary;

    public BlockBuilder(int restartInterval) {
        this.restartInterval = restartInterval;
    }

    /// Adds an item whose key is greater than the one before and shares its first `shared` bytes.
    @Override
    public void add(
            int code,
            int shared,
            byte[] key,
            int keyOffset,
            int keyLength,
            byte[] value,
            int valueOffset,
            int valueLength) {
        addKey(code, shared, key, keyOffset, keyLength, valueLength);
        out.writeBytes(value, valueOffset, valueLength);
    }

    /// Finishes an empty block with a single item, whose value it does not copy. The result is valid until [#clear], and
    /// for as long as the value is unchanged.
    public RawBlock only(
            int code,
            byte[] key,
            int keyOffset,
            int keyLength,
            byte[] value,
            int valueOffset,
            int valueLength) {
        addKey(code, 0, key, keyOffset, keyLength, valueLength);
        int gapAt = out.length();
        out.setLength(gapAt + valueLength);
        ByteWriter block = finish();
        return new RawBlock(block.array(), block.length(), gapAt, value, valueOffset, valueLength);
    }

    private void addKey(
            int code, int shared, byte[] key, int keyOffset, int keyLength, int valueLength) {
        int kept = shared;
        if (restartCount == 0 || itemsSinceRestart == restartInterval) {
            kept = 0;
            itemsSinceRestart = 0;
            prefixLength = restartCount == 0 ? keyLength : Math.min(prefixLength, shared);
            restartCount++;
            restarts.writeInt(out.length());
            boundaries.writeInt(lastBoundary);
        } else {
            prefixLength = Math.min(prefixLength, shared);
        }
        itemsSinceRestart++;
        if (code == BlockFormat.CODE_BOUNDARY) {
            lastBoundary = out.length() + 1;
        }
        int unshared = keyLength - kept;
        out.writeVarint(kept);
        out.writeVarint((long) unshared << BlockFormat.CODE_BITS | code);
        if (code != BlockFormat.CODE_BOUNDARY) {
            out.writeVarint(valueLength);
        }
        if (kept == 0 && itemsSinceRestart == 1) {
            restartKeys.writeInt(out.length()).writeInt(keyLength);
        }
        out.writeBytes(key, keyOffset + kept, unshared);
    }

    @Override
    public byte[] addRows(
            ByteWriter key,
            byte[] bytes,
            long[] positions,
            int first,
            int count,
            int[] valueLengths,
            int[] valueOffsets) {
        int prefix = key.length();
        if (shortHeads.length < count) {
            shortHeads = new long[2 * count];
        }
        encodeShortHeads(prefix, bytes, positions, first, count, valueLengths);
        // Keys ascend, so the first and the last share the least.
        prefixLength =
                Math.min(
                        prefixLength,
                        prefix
                                + sharedBytes(
                                        bytes, positions[first - 1], positions[first + count - 1]));
        for (int i = addShortRows(0, count, valueOffsets);
                i < count;
                i = addShortRows(i + 1, count, valueOffsets)) {
            long position = positions[first + i];
            int shared =
                    itemsSinceRestart == restartInterval
                            ? prefixLength
                            : prefix + sharedBytes(bytes, positions[first + i - 1], position);
            key.setLength(prefix).writeFew(bytes, offset(position), (int) position);
            addKey(BlockFormat.CODE_ROW, shared, key.array(), 0, key.length(), valueLengths[i]);
            valueOffsets[i] = out.length();
            out.setLength(
                    Objects.checkIndex(out.length() + valueLengths[i], ColumnDecoder.BYTES_MAX));
        }
        return out.array();
    }

    /// Fills [#shortHeads]. This loop and the next call nothing, which lets the compiler keep their state in registers.
    private void encodeShortHeads(
            int prefix, byte[] bytes, long[] positions, int first, int count, int[] valueLengths) {
        long[] heads = shortHeads;
        int length = (int) positions[first - 1];
        if (length < Long.BYTES || length > 2 * Long.BYTES || prefix + length > Byte.MAX_VALUE) {
            Arrays.fill(heads, 0, count, 0);
            return;
        }
        // Two words, which may overlap, cover a position of this length.
        int tailAt = length - Long.BYTES;
        long frontMask = tailAt == 0 ? 0 : -1L << Long.SIZE - Byte.SIZE * tailAt;
        long front = ByteWriter.getLong(bytes, offset(positions[first - 1]));
        long tail = ByteWriter.getLong(bytes, offset(positions[first - 1]) + tailAt);
        int i = 0;
        for (; i < count && (int) positions[first + i] == length; i++) {
            int offset = offset(positions[first + i]);
            long nextFront = ByteWriter.getLong(bytes, offset);
            long nextTail = ByteWriter.getLong(bytes, offset + tailAt);
            int same = Long.numberOfLeadingZeros(tail ^ nextTail) >>> 3;
            int varints =
                    prefix + tailAt + same << 16
                            | Long.BYTES - same << 8 + BlockFormat.CODE_BITS
                            | valueLengths[i];
            boolean isShort =
                    same >= 3
                            && ((front ^ nextFront) & frontMask) == 0
                            && valueLengths[i] <= Byte.MAX_VALUE;
            heads[i] = isShort ? (long) varints << 40 | nextTail << Byte.SIZE * same >>> 24 : 0;
            front = nextFront;
            tail = nextTail;
        }
        Arrays.fill(heads, i, count, 0);
    }

    /// Adds rows up to the next restart or the next one without a short head, and returns that row's index.
    private int addShortRows(int from, int count, int[] valueOffsets) {
        int end = from + Math.clamp((long) restartInterval - itemsSinceRestart, 0, count - from);
        out.ensure((end - from) * (Long.BYTES + Byte.MAX_VALUE));
        byte[] block = out.array();
        long[] heads = shortHeads;
        int at = out.length();
        int i = from;
        for (; i < end && heads[i] != 0; i++) {
            long head = heads[i];
            LONG.set(block, at, head);
            at += 3 + ((int) (head >>> 48 + BlockFormat.CODE_BITS) & 7);
            valueOffsets[i] = at;
            at += (byte) (head >>> 40);
        }
        itemsSinceRestart += i - from;
        out.setLength(at);
        return i;
    }

    private static int offset(long position) {
        return (int) (position >>> Integer.SIZE);
    }

    private static int sharedBytes(byte[] bytes, long first, long second) {
        int same =
                Arrays.mismatch(
                        bytes,
                        offset(first),
                        offset(first) + (int) first,
                        bytes,
                        offset(second),
                        offset(second) + (int) second);
        return same < 0 ? (int) first : same;
    }

    public boolean isEmpty() {
        return restartCount == 0;
    }

    /// Bytes so far, as they will be before compression.
    @Override
    public int size() {
        return out.length() + RESTART_BYTES * restartCount + BlockView.TAIL_BYTES;
    }

    /// Appends the restart table; the block is then complete, until [#clear].
    public ByteWriter finish() {
        int prefix = Math.min(prefixLength, BlockView.PREFIX_BYTES_MAX);
        int firstKey = ByteWriter.getInt(restartKeys.array(), 0);
        out.ensure(prefix); // before its array is read from
        out.writeBytes(out.array(), firstKey, prefix);
        for (int i = 0; i < restartCount; i++) {
            int keyAt = ByteWriter.getInt(restartKeys.array(), i * 8);
            int keyLength = ByteWriter.getInt(restartKeys.array(), i * 8 + 4);
            out.writeLong(BlockView.hint(out.array(), keyAt + prefix, keyLength - prefix));
        }
        out.writeBytes(restarts.array(), 0, restarts.length());
        int count = restartCount;
        if (lastBoundary > 0) {
            out.writeBytes(boundaries.array(), 0, boundaries.length());
            count |= BlockView.BOUNDARIES_FLAG;
        }
        return out.writeByte(prefix).writeInt(count);
    }

    public void clear(int newRestartInterval) {
        restartInterval = newRestartInterval;
        clear();
    }

    public void clear() {
        out.clear();
        restarts.clear();
        boundaries.clear();
        restartKeys.clear();
        itemsSinceRestart = 0;
        restartCount = 0;
        lastBoundary = 0;
    }
}
