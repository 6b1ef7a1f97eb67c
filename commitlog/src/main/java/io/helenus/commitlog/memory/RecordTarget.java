package io.helenus.commitlog.memory;

/// Receives the bytes of a record.
public interface RecordTarget {
    /// @param at the offset in the segment
    void put(int at, byte[] source, int offset, int length);
}
