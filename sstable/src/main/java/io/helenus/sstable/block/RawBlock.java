package io.helenus.sstable.block;

/// A finished block before compression. A large value may still be in its writer's array, with a gap for it in the
/// block's, so that a block that is stored as it is need not be joined.
///
/// @param gapAt where the value belongs in `array`
@SuppressWarnings("ArrayRecordComponent") // a view of its writer's arrays
public record RawBlock(
        byte[] array, int length, int gapAt, byte[] value, int valueOffset, int valueLength) {
    /// A block without a gap.
    public RawBlock(byte[] array, int length) {
        this(array, length, length, array, 0, 0);
    }

    public int gapEnd() {
        return gapAt + valueLength;
    }

    byte at(int index) {
        return index >= gapAt && index < gapEnd()
                ? value[valueOffset + index - gapAt]
                : array[index];
    }

    /// Fills the gap, and returns the array.
    public byte[] join() {
        System.arraycopy(value, valueOffset, array, gapAt, valueLength);
        return array;
    }
}
