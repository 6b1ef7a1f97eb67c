package io.helenus.sstable.model;

/// The partitions of a few requests that are about to be executed, as row key prefixes. Reused; one thread.
public final class PartitionBatch {
    /// Enough to keep the CPU's outstanding loads busy, and few enough for their data to stay in its L2 cache.
    public static final int CAPACITY = 32;

    private final ByteWriter prefixes = new ByteWriter();
    private final int[] offsets = new int[CAPACITY];
    private int count;

    public void clear() {
        prefixes.clear();
        count = 0;
    }

    /// At most [#CAPACITY] times.
    public void add(long token, ByteWriter partitionKey) {
        offsets[count++] = prefixes.length();
        RowKeys.writePartition(prefixes, token, partitionKey.array(), 0, partitionKey.length());
    }

    /// Adds a partition by its token, length and key.
    public void addPrefix(ByteWriter prefix) {
        offsets[count++] = prefixes.length();
        prefixes.writeBytes(prefix.array(), 0, prefix.length());
    }

    /// Adds a partition of which only the token matters, from the start of a row key.
    public void addToken(byte[] rowKey, int offset) {
        offsets[count++] = prefixes.length();
        prefixes.writeLong(ByteWriter.getLong(rowKey, offset)).writeShort(0);
    }

    public int count() {
        return count;
    }

    public byte[] array() {
        return prefixes.array();
    }

    public int offset(int index) {
        return offsets[index];
    }

    public int length(int index) {
        return RowKeys.partitionLength(prefixes.array(), offsets[index]);
    }
}
