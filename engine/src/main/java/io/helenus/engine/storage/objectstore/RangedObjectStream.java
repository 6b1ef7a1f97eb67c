package io.helenus.engine.storage.objectstore;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/// Reads an object as a series of ranges, so that a broken connection costs one range and a slow reader holds
/// no connection.
final class RangedObjectStream extends InputStream {
    private static final int RANGE_BYTES = 4 << 20;

    private final ObjectStore store;
    private final ObjectInfo object;
    private byte[] range = new byte[0];
    private int position;
    private long nextOffset;

    RangedObjectStream(ObjectStore store, ObjectInfo object) {
        this.store = store;
        this.object = object;
    }

    @Override
    public int read() throws IOException {
        return fill() ? range[position++] & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        if (length == 0) {
            return 0;
        } else if (!fill()) {
            return -1;
        }
        int count = Math.min(length, range.length - position);
        System.arraycopy(range, position, into, offset, count);
        position += count;
        return count;
    }

    private boolean fill() throws IOException {
        if (position == range.length && nextOffset < object.size()) {
            int length = (int) Math.min(RANGE_BYTES, object.size() - nextOffset);
            range = store.get(object.key(), nextOffset, length);
            nextOffset += length;
            position = 0;
        }
        return position < range.length;
    }
}
