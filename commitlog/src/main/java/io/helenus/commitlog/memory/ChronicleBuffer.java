package io.helenus.commitlog.memory;

import io.helenus.commitlog.files.SegmentFormat;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import net.openhft.chronicle.bytes.BytesStore;

/// A log buffer in a Chronicle Bytes store. The memory is not cleared, so only the pages that records have reached are
/// resident.
final class ChronicleBuffer extends LogBuffer {
    private final BytesStore<?, Void> store;
    private final long start;
    private final ByteBuffer view;

    @SuppressWarnings("restricted") // the flags that Chronicle Bytes needs enable native access
    ChronicleBuffer(int capacity) {
        store =
                BytesStore.lazyNativeBytesStoreWithFixedCapacity(
                        (long) capacity + SegmentFormat.PAGE_BYTES);
        long address = store.addressForWrite(0);
        start = -address & (SegmentFormat.PAGE_BYTES - 1);
        view = MemorySegment.ofAddress(address + start).reinterpret(capacity).asByteBuffer();
    }

    @Override
    ByteBuffer view() {
        return view;
    }

    @Override
    void put(int at, byte[] source, int offset, int length) {
        assert at >= 0 && length <= capacity() - at : "the store does not check its bounds";
        store.write(start + at, source, offset, length);
    }

    @Override
    void free() {
        store.releaseLast();
    }
}
