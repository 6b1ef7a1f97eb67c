package io.helenus.sstable.codec;

import io.helenus.sstable.model.ByteWriter;

/// The Snappy block format over byte arrays. A block is the uncompressed length as a varint (7 bits per byte, lowest
/// first), followed by elements that each begin with a tag:
///
/// | low 2 bits of the tag | high 6 bits | then |
/// |---|---|---|
/// | 0 | length − 1 of a literal; 60 to 63: it follows in 1 to 4 bytes | the literal |
/// | 1 | 3 bits of the distance's high end, 3 bits of length − 4 | 1 byte of distance |
/// | 2, 3 | length − 1 of a copy | 2 or 4 bytes of distance |
///
/// Multi-byte numbers are little-endian, and a distance counts back in the uncompressed bytes. Stateless.
public final class Snappy {
    /// A copy of 64 bytes takes 3: nothing grows more than this when it is decompressed.
    public static final int RATIO_MAX = 22;

    private static final int LENGTH_BYTES_MAX = 5;

    /// Copies reach back to the beginning of their part, so that 2 bytes of distance do.
    private static final int PART_BYTES = 1 << 16;

    private static final int TABLE_BITS_MIN = 8;
    private static final int TABLE_BITS_MAX = 14;
    private static final int MATCH_BYTES_MIN = Integer.BYTES;
    private static final int COPY_BYTES_MAX = 64;
    private static final int MULTIPLIER = 0x1e35a7bd;

    private Snappy() {}

    /// These bytes are no Snappy block.
    public static final class DamagedException extends RuntimeException {
        DamagedException(String message) {
            super(message);
        }
    }

    /// The plain length that a block claims.
    ///
    /// @throws DamagedException if it claims none
    public static int plainBytes(byte[] from, int offset, int length) {
        long plain = 0;
        for (int i = 0; i < Math.min(length, LENGTH_BYTES_MAX); i++) {
            plain |= (from[offset + i] & 0x7fL) << 7 * i;
            if (from[offset + i] >= 0) {
                return plain > Integer.MAX_VALUE ? Integer.MAX_VALUE : (int) plain;
            }
        }
        throw damaged("its length does not end");
    }

    /// Fills exactly the first `plainBytes` of `to`.
    ///
    /// @throws DamagedException if the block does not have so many
    public static void decompress(byte[] from, int offset, int length, byte[] to, int plainBytes) {
        decompress(from, offset, length, to, 0, plainBytes);
    }

    /// Fills exactly `plainBytes` of `to`, starting at `toAt`.
    public static void decompress(
            byte[] from, int offset, int length, byte[] to, int toAt, int plainBytes) {
        int end = offset + length;
        int at = offset;
        while (from[at] < 0) { // the length, which plainBytes has read
            at++;
        }
        at++;
        int done = 0;
        while (at < end) {
            int tag = from[at++] & 0xff;
            int kind = tag & 3;
            int count;
            if (kind == 0) {
                count = tag >>> 2;
                if (count >= 60) {
                    int bytes = count - 59;
                    count = littleEndian(from, at, bytes, end);
                    at += bytes;
                }
                count++;
                if (count <= 0 || count > end - at || count > plainBytes - done) {
                    throw damaged("a literal is too long");
                }
                System.arraycopy(from, at, to, toAt + done, count);
                at += count;
            } else {
                int bytes = kind == 3 ? Integer.BYTES : kind;
                int distance = littleEndian(from, at, bytes, end);
                at += bytes;
                count = (tag >>> 2) + 1;
                if (kind == 1) {
                    distance |= tag >>> 5 << 8;
                    count = (tag >>> 2 & 7) + MATCH_BYTES_MIN;
                }
                if (distance <= 0 || distance > done || count > plainBytes - done) {
                    throw damaged("a copy reaches too far");
                }
                copy(to, toAt + done, distance, count);
            }
            done += count;
        }
        if (done != plainBytes) {
            throw damaged("it has " + done + " bytes, its header says " + plainBytes);
        }
    }

    /// The copied bytes may be among those that it writes.
    private static void copy(byte[] to, int at, int distance, int count) {
        if (distance >= count) {
            System.arraycopy(to, at - distance, to, at, count);
            return;
        }
        for (int i = at; i < at + count; i++) {
            to[i] = to[i - distance];
        }
    }

    private static int littleEndian(byte[] from, int at, int bytes, int end) {
        if (bytes > end - at) {
            throw damaged("it ends within an element");
        }
        int value = 0;
        for (int i = 0; i < bytes; i++) {
            value |= (from[at + i] & 0xff) << 8 * i;
        }
        return value;
    }

    private static DamagedException damaged(String how) {
        return new DamagedException("Snappy block is damaged: " + how);
    }

    public static int compressedBytesMax(int length) {
        return Math.addExact(32 + length / 6, length);
    }

    /// Compresses the first `length` bytes of `from`; returns the number of bytes written to `to`.
    public static int compress(byte[] from, int length, byte[] to) {
        int out = 0;
        int rest = length;
        while (rest > 0x7f) {
            to[out++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        to[out++] = (byte) rest;
        for (int start = 0; start < length; start += PART_BYTES) {
            out = compressPart(from, start, Math.min(length, start + PART_BYTES), to, out);
        }
        return out;
    }

    /// Looks for the last place with the same four bytes, in growing steps where there is none.
    private static int compressPart(byte[] from, int start, int end, byte[] to, int outStart) {
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(end - start);
        int shift = Integer.SIZE - Math.clamp(bits, TABLE_BITS_MIN, TABLE_BITS_MAX);
        short[] places = new short[1 << Integer.SIZE - shift];
        int out = outStart;
        int literal = start;
        int at = start;
        int tries = 32;
        while (at <= end - MATCH_BYTES_MIN) {
            int word = ByteWriter.getInt(from, at);
            int slot = word * MULTIPLIER >>> shift;
            int candidate = start + (places[slot] & 0xffff);
            places[slot] = (short) (at - start);
            if (candidate >= at || ByteWriter.getInt(from, candidate) != word) {
                at += tries++ >>> 5;
                continue;
            }
            int match = MATCH_BYTES_MIN;
            while (at + match < end && from[candidate + match] == from[at + match]) {
                match++;
            }
            out = writeLiteral(from, literal, at - literal, to, out);
            out = writeCopy(at - candidate, match, to, out);
            at += match;
            literal = at;
            tries = 32;
        }
        return writeLiteral(from, literal, end - literal, to, out);
    }

    private static int writeLiteral(byte[] from, int at, int length, byte[] to, int outStart) {
        if (length == 0) {
            return outStart;
        }
        int out = outStart;
        int last = length - 1;
        if (last < 60) {
            to[out++] = (byte) (last << 2);
        } else if (last < 1 << 8) {
            to[out++] = (byte) (60 << 2);
            to[out++] = (byte) last;
        } else {
            to[out++] = (byte) (61 << 2);
            to[out++] = (byte) last;
            to[out++] = (byte) (last >>> 8);
        }
        System.arraycopy(from, at, to, out, length);
        return out + length;
    }

    private static int writeCopy(int distance, int length, byte[] to, int outStart) {
        int out = outStart;
        int rest = length;
        while (rest > 0) {
            int count = Math.min(rest, COPY_BYTES_MAX);
            to[out++] = (byte) (count - 1 << 2 | 2);
            to[out++] = (byte) distance;
            to[out++] = (byte) (distance >>> 8);
            rest -= count;
        }
        return out;
    }
}
