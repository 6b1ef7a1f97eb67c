package io.helenus.sstable.file;

import io.helenus.sstable.block.BlockCompressor;

/// Decides when a file's blocks are made smaller than configured. A read that misses the cache reads, checks and
/// decompresses a whole block. Large blocks pay for that by compressing better or by holding the rows of a slice; small
/// partitions that hardly compress get neither benefit. Not thread-safe.
final class SmallBlocks {
    private static final int BYTES_MIN = 4 << 10;
    private static final int PARTITIONS_MIN = 4;

    /// After so many small blocks, one of full size shows whether the data has changed.
    private static final int BLOCKS_PER_PROBE = 256;

    private int blocksLeft;

    /// That begin in the block being filled.
    private int partitions;

    void addItem(boolean beginsPartition) {
        partitions += beginsPartition ? 1 : 0;
    }

    void forgetPartitions() {
        partitions = 0;
    }

    void written(int storedLength, int rawLength) {
        if (blocksLeft > 0) {
            blocksLeft--;
        } else if (partitions >= PARTITIONS_MIN
                && BlockCompressor.isHardlySmaller(storedLength, rawLength)) {
            blocksLeft = BLOCKS_PER_PROBE;
        }
        forgetPartitions();
    }

    boolean isNextSmall() {
        return blocksLeft > 0;
    }

    static int bytes(int configured) {
        return Math.max(configured / 4, Math.min(configured, BYTES_MIN));
    }
}
