package io.helenus.tools.lib.infer;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Hashes of the values in a uniform sample of the records. It samples blocks of consecutive records, because records with the same
/// key are often neighbours. The same input gives the same sample. One thread.

final class KeySample {
    private static final int BLOCK_RECORDS = 256;
    private static final int BLOCKS_MAX = 1024;
    private static final int COLUMNS_MAX = 64;
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    private final long memoryBytes;
    private final SplittableRandom random = new SplittableRandom(0);
    private final List<Block> blocks = new ArrayList<>();
    private final long[] hashes = new long[COLUMNS_MAX]; // of the current record
    private int width;
    private long records;
    private @Nullable Block current;
    private boolean isSampling;

    // A hash table of counts, in which a slot is free unless it has the current stamp.
    private long[] keys = new long[0];
    private int[] counts = new int[0];
    private int[] stamps = new int[0];
    private int stamp;

    private static final class Block {
        final long[] hashes;
        int size;

        Block(int width) {
            hashes = new long[BLOCK_RECORDS * width];
        }
    }

    /// @param memoryBytes 0 to sample nothing
    KeySample(long memoryBytes) {
        this.memoryBytes = memoryBytes;
        isSampling = memoryBytes > 0;
    }

    /// Whether the current record is in the sample.
    boolean isSampling() {
        return isSampling;
    }

    void add(int column, String value) {
        if (isSampling && column < COLUMNS_MAX) {
            long hash = value.length();
            for (int i = 0; i < value.length(); i++) {
                hash = mix(hash * MULTIPLIER, value.charAt(i));
            }
            hashes[column] = hash;
        }
    }

    private static long mix(long hash, long value) {
        return (Long.rotateLeft(hash, 29) ^ value) * MULTIPLIER;
    }

    /// @param columns known so far; one that the first record lacks cannot be part of a key
    void endRecord(int columns) {
        if (records++ == 0 && isSampling) {
            width = Math.clamp(columns, 1, COLUMNS_MAX);
            current = nextBlock();
        }
        Block block = current;
        if (block != null) {
            System.arraycopy(hashes, 0, block.hashes, width * block.size++, width);
        }
        if (width > 0 && records % BLOCK_RECORDS == 0) {
            current = nextBlock();
            isSampling = current != null;
        }
    }

    private @Nullable Block nextBlock() {
        if (blocks.size()
                < Math.clamp(memoryBytes / Long.BYTES / BLOCK_RECORDS / width, 2, BLOCKS_MAX)) {
            blocks.add(new Block(width));
            return blocks.getLast();
        }
        long slot = random.nextLong(records / BLOCK_RECORDS + 1);
        if (slot >= blocks.size()) {
            return null;
        }
        Block replaced = blocks.get((int) slot);
        replaced.size = 0;
        return replaced;
    }

    /// Of the whole input.
    long records() {
        return records;
    }

    boolean has(int column) {
        return column < width;
    }

    boolean isUnique(int[] columns) {
        return !repeats(columns, 1);
    }

    /// Estimates whether more than a number of the input's records agree in some columns.
    boolean hasGroupAbove(int[] columns, long limit) {
        return repeats(columns, Math.max(BLOCK_RECORDS, limit * size() / records));
    }

    private int size() {
        return blocks.stream().mapToInt(block -> block.size).sum();
    }

    private boolean repeats(int[] columns, long limit) {
        if (stamp++ == 0) {
            keys = new long[2 * Integer.highestOneBit(2 * size() - 1)];
            counts = new int[keys.length];
            stamps = new int[keys.length];
        }
        for (Block block : blocks) {
            for (int row = 0; row < block.size; row++) {
                long key = 0;
                for (int column : columns) {
                    key = mix(key, block.hashes[row * width + column]);
                }
                if (count(key) > limit) {
                    return true;
                }
            }
        }
        return false;
    }

    private int count(long key) {
        int mask = keys.length - 1;
        int slot = (int) (key >>> Integer.SIZE) & mask;
        while (stamps[slot] == stamp && keys[slot] != key) {
            slot = (slot + 1) & mask;
        }
        counts[slot] = stamps[slot] == stamp ? counts[slot] + 1 : 1;
        stamps[slot] = stamp;
        keys[slot] = key;
        return counts[slot];
    }
}
