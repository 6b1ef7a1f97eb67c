package io.helenus.commitlog.memory;

import java.nio.ByteBuffer;

/// Native memory that starts at a page boundary, as direct I/O requires. One thread at a time.
abstract sealed class LogBuffer permits ChronicleBuffer, ForeignBuffer {
    /// All of the memory. Its position and limit belong to the current user.
    abstract ByteBuffer view();

    abstract void put(int at, byte[] source, int offset, int length);

    /// Nothing may use the buffer or its view afterwards.
    abstract void free();

    final int capacity() {
        return view().capacity();
    }

    /// Copies bytes to the start of another buffer.
    final void copyTo(LogBuffer target, int from, int length) {
        target.view().clear().put(0, view().clear(), from, length);
    }
}
