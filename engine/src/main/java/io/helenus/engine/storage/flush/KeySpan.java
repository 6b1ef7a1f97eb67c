package io.helenus.engine.storage.flush;

import io.helenus.engine.storage.SSTable;

/// An inclusive range of keys.
@SuppressWarnings("ArrayRecordComponent")
public // only looked into
record KeySpan(byte[] first, byte[] last) {
    public boolean touchesPartition(byte[] key, int offset, int prefixLength) {
        return SSTable.touchesPartition(first, last, key, offset, prefixLength);
    }
}
