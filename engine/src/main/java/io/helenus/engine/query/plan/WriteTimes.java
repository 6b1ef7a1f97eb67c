package io.helenus.engine.query.plan;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.value.Slice;
import io.helenus.sstable.model.ByteWriter;

/// Timestamp and time to live of what one execution of a statement writes. Reused; one thread.
///
/// Timestamps are microseconds, ttl seconds with 0 for none, times unsigned seconds since 1970.
public final class WriteTimes {
    long timestamp;
    int ttl;
    int expiry;
    int deletionTime;

    /// Whether the timestamp gives the order of list elements. On a transactional table it follows the order of the
    /// writes, whereas the clocks of their coordinators may not.
    boolean ordersLists;

    /// Whether the statement is an idempotent write; see [ModificationPlan#isIdempotentWrite].
    boolean hasWriteId;

    long writeId;

    WriteTimes set(long timestamp, int ttl, long nowSeconds, boolean ordersLists) {
        this.ordersLists = ordersLists;
        hasWriteId = false;
        this.timestamp = timestamp;
        this.ttl = ttl;
        deletionTime = (int) nowSeconds;
        expiry = ttl == 0 ? 0 : (int) (nowSeconds + ttl);
        return this;
    }

    void setWriteId(Slice id) {
        if (!id.hasBytes() || id.length() != Long.BYTES) {
            throw CqlException.invalid(
                    "With USING TIMESTAMP, CONTEXT must be a write id of 8 bytes, but it has %d"
                            .formatted(id.hasBytes() ? id.length() : 0));
        }
        hasWriteId = true;
        writeId = ByteWriter.getLong(id.array(), id.offset());
    }
}
