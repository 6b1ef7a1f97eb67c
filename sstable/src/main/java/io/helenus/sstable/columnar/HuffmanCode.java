package io.helenus.sstable.columnar;

import java.util.Arrays;
import java.util.Objects;

/// Codes each number as the Huffman code of its bucket, followed by its offset in the bucket. This fits the skewed
/// distributions and the outliers of measurements better than a Rice code. Reusable.
final class HuffmanCode {
    private static final int CODE_BITS_MAX = 8;
    private static final int CODE_LENGTH_BITS = 3;

    /// Each number below this has a bucket of its own. Above, each power of two has two buckets.
    private static final int EXACT = 32;

    private static final int EXACT_BITS = 5;
    private static final int BUCKETS = EXACT + 2 * (Long.SIZE - EXACT_BITS);

    /// The last bucket whose code and offset fit into one [BitReader#peek].
    private static final int SHORT_BUCKET_MAX = bucket(1L << BitReader.PEEK_BITS - CODE_BITS_MAX);

    private final int[] counts = new int[BUCKETS];
    private final int[] lengths = new int[BUCKETS];
    private final int[] codes = new int[BUCKETS];
    private final int[] nextCodes = new int[CODE_BITS_MAX + 1];

    /// The buckets that occur, ascending.
    private final int[] used = new int[BUCKETS];

    private int usedCount;

    // By the next bits of the input: code length · 256 + bits of code and offset; the bucket's
    // least number.
    private final int[] sizes = new int[1 << CODE_BITS_MAX];
    private final long[] starts = new long[1 << CODE_BITS_MAX];

    private static int bucket(long coded) {
        int length = ColumnFormat.bitLength(coded);
        return length <= EXACT_BITS
                ? (int) coded
                : EXACT + 2 * (length - EXACT_BITS - 1) + (int) (coded >>> length - 2 & 1);
    }

    private static int offsetBits(int bucket) {
        return bucket < EXACT ? 0 : (bucket - EXACT) / 2 + EXACT_BITS - 1;
    }

    private static long start(int bucket) {
        return bucket < EXACT ? bucket : (2L | bucket & 1) << offsetBits(bucket);
    }

    private static long coded(long difference, boolean isSigned) {
        return isSigned ? ColumnFormat.zigzag(difference) : difference;
    }

    /// Chooses the codes for [#write], and returns the bits that it would take.
    long plan(long[] values, int count, long base, boolean isSigned) {
        Arrays.fill(counts, 0);
        for (int i = 0; i < count; i++) {
            counts[bucket(coded(values[i] - base, isSigned))]++;
        }
        usedCount = 0;
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            if (counts[bucket] > 0) {
                used[usedCount++] = bucket;
            }
        }
        chooseLengths(count);
        long bits = Byte.SIZE + 2L + used[usedCount - 1];
        for (int i = 0; i < usedCount; i++) {
            int bucket = used[i];
            bits +=
                    CODE_LENGTH_BITS
                            + (long) counts[bucket] * (lengths[bucket] + offsetBits(bucket));
        }
        return bits;
    }

    /// Starts from lengths that are sure to fit, and gives the unused code space to the buckets that gain most from it.
    private void chooseLengths(int count) {
        int free = 1 << CODE_BITS_MAX;
        long shared = (long) free - usedCount;
        for (int i = 0; i < usedCount; i++) {
            long slots = 1 + shared * counts[used[i]] / count;
            lengths[used[i]] = Math.max(1, CODE_BITS_MAX + 1 - ColumnFormat.bitLength(slots));
            free -= slots(used[i]);
        }
        while (true) {
            int best = -1;
            int bestGain = 0;
            for (int i = 0; i < usedCount; i++) {
                int bucket = used[i];
                int gain = counts[bucket] << lengths[bucket];
                if (gain > bestGain && lengths[bucket] > 1 && slots(bucket) <= free) {
                    best = bucket;
                    bestGain = gain;
                }
            }
            if (best < 0) {
                return;
            }
            free -= slots(best);
            lengths[best]--;
        }
    }

    private int slots(int bucket) {
        return 1 << CODE_BITS_MAX - lengths[bucket];
    }

    /// Canonical codes, reversed because the lowest bit is read first.
    private void assignCodes() {
        Arrays.fill(nextCodes, 0);
        for (int i = 0; i < usedCount; i++) {
            nextCodes[lengths[used[i]]]++;
        }
        int code = 0;
        for (int length = 1; length <= CODE_BITS_MAX; length++) {
            int ofLength = nextCodes[length];
            nextCodes[length] = code;
            code = 2 * (code + ofLength);
        }
        for (int i = 0; i < usedCount; i++) {
            int length = lengths[used[i]];
            codes[used[i]] = Integer.reverse(nextCodes[length]++) >>> Integer.SIZE - length;
        }
    }

    /// Takes the arguments of the last [#plan].
    void write(BitWriter out, long[] values, int count, long base, boolean isSigned) {
        assignCodes();
        out.writeFlag(isSigned);
        int last = used[usedCount - 1];
        out.write(last, Byte.SIZE);
        for (int bucket = 0; bucket <= last; bucket++) {
            out.writeFlag(counts[bucket] > 0);
            if (counts[bucket] > 0) {
                out.write(lengths[bucket] - 1L, CODE_LENGTH_BITS);
            }
        }
        for (int i = 0; i < count; i++) {
            long coded = coded(values[i] - base, isSigned);
            int bucket = bucket(coded);
            out.write(codes[bucket], lengths[bucket]);
            out.write(coded - start(bucket), offsetBits(bucket));
        }
    }

    void read(BitReader in, long[] values, int from, int to, long base) {
        int sign = (int) in.read(1);
        int last = Objects.checkIndex((int) in.read(Byte.SIZE), BUCKETS);
        readTable(in, last);
        if (last <= SHORT_BUCKET_MAX) {
            readShort(in, values, from, to, BitReader.PEEK_BITS - CODE_BITS_MAX - offsetBits(last));
        } else {
            for (int i = from; i < to; i++) {
                int slot = (int) in.peek() & 0xff;
                int length = sizes[slot] >>> Byte.SIZE;
                in.skip(length);
                values[i] = starts[slot] + in.read((sizes[slot] & 0xff) - length);
            }
        }
        for (int i = from; i < to; i++) {
            values[i] = base + (values[i] >>> sign ^ -(values[i] & sign));
        }
    }

    /// @param takenMax the bits of one peek after which the longest number still fits
    private void readShort(BitReader in, long[] values, int from, int to, int takenMax) {
        long window = in.peek();
        int taken = 0;
        for (int i = from; i < to; i++) {
            // Reloading at a fixed period keeps this branch predictable for small numbers.
            if ((i & 3) == 0 || taken > takenMax) {
                in.skip(taken);
                window = in.peek();
                taken = 0;
            }
            int slot = (int) window & 0xff;
            int size = sizes[slot]; // a shift uses only its low six bits
            values[i] = starts[slot] + ((window & (1L << size) - 1) >>> (size >>> Byte.SIZE));
            window >>>= size;
            taken += size & 0xff;
        }
        in.skip(taken);
    }

    private void readTable(BitReader in, int last) {
        usedCount = 0;
        for (int bucket = 0; bucket <= last; bucket++) {
            if (in.readFlag()) {
                used[usedCount++] = bucket;
                lengths[bucket] = 1 + (int) in.read(CODE_LENGTH_BITS);
            }
        }
        assignCodes();
        Arrays.fill(sizes, 0);
        Arrays.fill(starts, 0);
        for (int i = 0; i < usedCount; i++) {
            int bucket = used[i];
            int length = lengths[bucket];
            int size = length << Byte.SIZE | length + offsetBits(bucket);
            long start = start(bucket);
            for (int slot = codes[bucket]; slot < sizes.length; slot += 1 << length) {
                sizes[slot] = size;
                starts[slot] = start;
            }
        }
    }
}
