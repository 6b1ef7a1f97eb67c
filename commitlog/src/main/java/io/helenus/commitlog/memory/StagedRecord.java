package io.helenus.commitlog.memory;

/// Holds one record on the heap until it can be copied to its segment. Reusable; one thread at a time.
public final class StagedRecord implements RecordTarget {
    private byte[] bytes = {};
    private int recordAt;
    private int recordBytes;

    /// Starts a record at an offset of its segment.
    public void begin(int at, int length) {
        if (bytes.length < length) {
            bytes = new byte[2 * Integer.highestOneBit(length)];
        }
        recordAt = at;
        recordBytes = length;
    }

    @Override
    public void put(int at, byte[] source, int offset, int length) {
        System.arraycopy(source, offset, bytes, at - recordAt, length);
    }

    public void copyTo(RecordTarget segment) {
        segment.put(recordAt, bytes, 0, recordBytes);
    }
}
