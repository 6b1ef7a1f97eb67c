package io.helenus.sstable.file;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;

/// One thread's buffer for the raw bytes of a block, before they are verified and decompressed. The cursors and point
/// lookups of one thread may share it, because it holds nothing between calls.
public final class ReadBuffer {
    private static final int BYTES_MIN = 16 << 10;

    /// One that grew for a large block is not kept.
    private static final int BYTES_KEPT_MAX = 128 << 10;

    private ByteBuffer buffer = ByteBuffer.allocate(0);

    /// For calls of the operating system.
    private MemorySegment memory = MemorySegment.NULL;

    /// Empty, with room for exactly so many bytes.
    public ByteBuffer room(int bytes) {
        if (buffer.capacity() < bytes) {
            buffer = ByteBuffer.allocate(Math.max(bytes + bytes / 4, BYTES_MIN));
        }
        return buffer.clear().limit(bytes);
    }

    /// The array of the last [#room].
    public byte[] array() {
        return buffer.array();
    }

    /// Reads what the system has in memory into [#array].
    ///
    /// @return whether it has all of it
    boolean readNow(int descriptor, int bytes, long position) {
        if (memory.byteSize() < PageCache.VECTOR_BYTES + bytes) {
            long size = PageCache.VECTOR_BYTES + (long) Math.max(bytes + bytes / 4, BYTES_MIN);
            memory = Arena.ofAuto().allocate(size, Long.BYTES);
        }
        if (!PageCache.read(descriptor, memory, bytes, position)) {
            return false;
        }
        ByteBuffer _ = room(bytes);
        MemorySegment.copy(
                memory, ValueLayout.JAVA_BYTE, PageCache.VECTOR_BYTES, array(), 0, bytes);
        return true;
    }

    /// Frees the memory that a large block has taken.
    public void trim() {
        if (buffer.capacity() > BYTES_KEPT_MAX) {
            buffer = ByteBuffer.allocate(0);
        }
        if (memory.byteSize() > BYTES_KEPT_MAX) {
            memory = MemorySegment.NULL;
        }
    }
}
