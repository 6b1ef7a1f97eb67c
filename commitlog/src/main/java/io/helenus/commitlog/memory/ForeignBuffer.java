package io.helenus.commitlog.memory;

import io.helenus.commitlog.files.SegmentFormat;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;

/// A log buffer allocated with `java.lang.foreign`, which needs no JVM flags.
final class ForeignBuffer extends LogBuffer {
    private final Arena arena = Arena.ofShared();
    private final ByteBuffer view;

    ForeignBuffer(int capacity) {
        view = arena.allocate(capacity, SegmentFormat.PAGE_BYTES).asByteBuffer();
    }

    @Override
    ByteBuffer view() {
        return view;
    }

    @Override
    void put(int at, byte[] source, int offset, int length) {
        view.clear().put(at, source, offset, length);
    }

    @Override
    void free() {
        arena.close();
    }
}
