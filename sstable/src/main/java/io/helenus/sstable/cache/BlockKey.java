package io.helenus.sstable.cache;

/// Identifies a block by its reader and its file offset. A key is mutable only while one thread uses it for lookups;
/// the cache creates its own keys for the blocks that it stores.
public final class BlockKey {
    private long readerId;
    private long offset;

    /// Of a probe: the state of a generator of pseudo-random numbers (Marsaglia's xorshift).
    private int sampler = 0x9E3779B9;

    public BlockKey() {}

    BlockKey(long readerId, long offset) {
        this.readerId = readerId;
        this.offset = offset;
    }

    /// Makes this the probe for another block.
    public BlockKey set(long readerId, long offset) {
        this.readerId = readerId;
        this.offset = offset;
        return this;
    }

    /// True for one call in `period`, a power of two, without a rhythm.
    boolean isSampled(int period) {
        int next = sampler;
        next ^= next << 13;
        next ^= next >>> 17;
        next ^= next << 5;
        sampler = next;
        return (next & period - 1) == 0;
    }

    long readerId() {
        return readerId;
    }

    long offset() {
        return offset;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BlockKey key && key.offset == offset && key.readerId == readerId;
    }

    @Override
    public int hashCode() {
        long mixed = (readerId * 0x9E3779B97F4A7C15L ^ offset) * 0xD6E8FEB86659FD93L;
        return (int) (mixed ^ (mixed >>> 32));
    }

    @Override
    public String toString() {
        return "reader %d offset %d".formatted(readerId, offset);
    }
}
