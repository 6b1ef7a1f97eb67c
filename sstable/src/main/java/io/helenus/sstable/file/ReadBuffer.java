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
    static final int BYTES_KEPT_MAX = 128 << 10;

    private ByteBuffer buffer = ByteBuffer.allocate(0);

    /// For calls of the operating system.
    private MemorySegment memory = MemorySegment.NULL;

    /// Empty, with room for exactly so many bytes.
    public ByteBuffer room(int bytes) {
        if (buffer.capacity() < bytes) {
            buffer = ByteBuffer.allocate(bytes > BYTES_KEPT_MAX ? bytes : capacityFor(bytes));
        }
        return buffer.clear().limit(bytes);
    }

    private static int capacityFor(int bytes) {
        return Math.clamp((long) bytes + bytes / 4, BYTES_MIN, BYTES_KEPT_MAX);
    }

    /// The array of the last [#room].
    public byte[] array() {
        return buffer.array();
    }

    /// Reads what the system has in memory into [#array]. A large block passes through the native memory in pieces.
    ///
    /// @return whether it has all of it
    boolean readNow(int descriptor, int bytes, long position) {
        int pieceMax = Math.min(bytes, BYTES_KEPT_MAX);
        if (memory.byteSize() < PageCache.VECTOR_BYTES + Math.max(pieceMax, BYTES_MIN)) {
            long size = PageCache.VECTOR_BYTES + (long) capacityFor(bytes);
            memory = Arena.ofAuto().allocate(size, Long.BYTES);
        }
        if (!PageCache.mayHold(descriptor, memory, bytes, position)) {
            return false;
        }
        byte[] array = room(bytes).array();
        for (int done = 0; done < bytes; done += pieceMax) {
            int piece = Math.min(pieceMax, bytes - done);
            if (!PageCache.read(descriptor, memory, piece, position + done)) {
                return false;
            }
            MemorySegment.copy(
                    memory, ValueLayout.JAVA_BYTE, PageCache.VECTOR_BYTES, array, done, piece);
        }
        return true;
    }

    /// Gives up the array of a large block.
    public void trim() {
        if (buffer.capacity() > BYTES_KEPT_MAX) {
            buffer = ByteBuffer.allocate(0);
        }
    }
}
