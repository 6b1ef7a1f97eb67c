package io.helenus.sstable.cache;

import org.jspecify.annotations.Nullable;

/// The key of a block, and after a hit its bytes. They stay valid, even if the block is evicted, until the next
/// [#set] or [#release]. Reused; one thread at a time.
public final class BlockHandle {
    private static final byte[] NOTHING = {};

    long readerId;
    long offset;
    long hash;
    boolean isHot;

    private @Nullable Slab slab;
    private int stripe;
    private byte[] unpooled = NOTHING;
    private int start;
    private int length;

    /// The state of a xorshift generator.
    private int sampler = 0x9E3779B9;

    public BlockHandle set(long readerId, long offset) {
        release();
        this.readerId = readerId;
        this.offset = offset;
        hash = BlockIndex.hash(readerId, offset);
        return this;
    }

    /// Not to be written to.
    public byte[] array() {
        return slab == null ? unpooled : slab.bytes;
    }

    public int start() {
        return start;
    }

    public int length() {
        return length;
    }

    /// After [BlockCache#peek]: whether the block has had a recent hit.
    public boolean isHot() {
        return isHot;
    }

    /// Idempotent.
    public void release() {
        if (slab != null) {
            slab.unpin(stripe);
            slab = null;
        } else if (unpooled.length > 0) {
            unpooled = NOTHING;
        }
    }

    void hold(Slab pinned, int pinStripe, int end) {
        slab = pinned;
        stripe = pinStripe;
        start = pinned.start(end);
        length = pinned.length(end);
    }

    void hold(byte[] block) {
        unpooled = block;
        start = 0;
        length = block.length;
    }

    /// True for one call in `period`, a power of two, at random.
    boolean isSampled(int period) {
        sampler ^= sampler << 13;
        sampler ^= sampler >>> 17;
        sampler ^= sampler << 5;
        return (sampler & period - 1) == 0;
    }
}
