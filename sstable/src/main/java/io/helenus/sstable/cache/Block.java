package io.helenus.sstable.cache;

/// The verified and decompressed bytes of one block. They are never modified.
public final class Block {
    /// What an entry costs beside its bytes: block, array header, key, Caffeine's node, and table slots.
    static final int OVERHEAD_BYTES = 224;

    private final long readerId;
    private final long offset;
    private final byte[] bytes;
    private final int length;

    /// Takes the array over.
    ///
    /// @param offset in the reader's file
    public Block(long readerId, long offset, byte[] bytes) {
        this.readerId = readerId;
        this.offset = offset;
        this.bytes = bytes;
        length = bytes.length;
    }

    /// The array's length, without the CPU cache miss for its header.
    public int length() {
        return length;
    }

    long readerId() {
        return readerId;
    }

    BlockKey key() {
        return new BlockKey(readerId, offset);
    }

    boolean has(BlockKey key) {
        return offset == key.offset() && readerId == key.readerId();
    }

    /// The block's own array; not to be written to.
    public byte[] bytes() {
        return bytes;
    }

    int weight() {
        return bytes.length + OVERHEAD_BYTES;
    }
}
