package io.helenus.engine.replica.protocol;

import io.helenus.sstable.model.PurgeRules;

/// Lets go of deletions, and of what has expired, that are older than a table's `gc_grace_seconds`: replicas leave them
/// out of what they answer. All of a request count from the same second, or they would seem to differ.
///
/// @param nowSeconds since 1970; 0 lets nothing go
public record GracePeriod(long nowSeconds, int graceSeconds) implements PurgeRules {
    public static final GracePeriod ENDLESS = new GracePeriod(0, 0);

    public boolean isEndless() {
        return nowSeconds == 0;
    }

    /// A replica's cursor has all that the replica knows, so there is nothing older elsewhere.
    @Override
    public boolean mayPurge(long timestamp, int deletionTime, byte[] key, int keyOffset) {
        return Integer.toUnsignedLong(deletionTime) < nowSeconds - graceSeconds;
    }

    @Override
    public boolean isDropped(int columnId, long timestamp) {
        return false;
    }

    /// It may: what is left of a row without them is not worth asking the schema.
    @Override
    public boolean hasElements() {
        return true;
    }
}
