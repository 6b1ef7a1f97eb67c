package io.helenus.sstable.cache;

/// Sizes arrays for G1, which gives an array of more than half a heap region whole regions of its own and does not copy it.
public final class SlabSize {
    /// At least the header of an array.
    public static final int HEADER_BYTES = 64;

    static final int BYTES_MAX = 32 << 20;

    private static final int REGION_BYTES = regionBytes(Runtime.getRuntime().maxMemory());
    private static final int SLABS_MIN = 16;

    private SlabSize() {}

    /// G1's default. Querying the JVM would load its management classes at each start.
    static int regionBytes(long heapBytes) {
        return Integer.highestOneBit(2 * Math.clamp(heapBytes / 2048, 1 << 20, BYTES_MAX) - 1);
    }

    /// The size of a budget's slabs, header included: a power of two, and one region unless the budget is small.
    public static int forBudget(long budgetBytes, int bytesMin) {
        return Integer.highestOneBit(Math.clamp(budgetBytes / SLABS_MIN, bytesMin, REGION_BYTES));
    }

    /// The heap that an array occupies, which is up to twice its length.
    public static long footprint(int length) {
        long bytes = (long) length + HEADER_BYTES;
        return bytes <= REGION_BYTES / 2 ? length : bytes + REGION_BYTES - 1 & -REGION_BYTES;
    }
}
