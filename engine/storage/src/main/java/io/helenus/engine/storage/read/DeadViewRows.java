package io.helenus.engine.storage.read;

import io.helenus.sstable.model.PurgeRules;

/// Purges the values of the view rows whose base row has moved to another view key, and nothing else. They need no grace period: the
/// tombstone of the deciding cell stays and keeps the row dead, and a base row that returns to the key writes all its cells again.
/// For cursors that have merged all of a replica's sources.
public record DeadViewRows(int deciding) implements PurgeRules {
    /// Before anything expires.
    @Override
    public long nowSeconds() {
        return 0;
    }

    @Override
    public boolean mayPurge(long timestamp, int deletionTime, byte[] key, int keyOffset) {
        return false;
    }

    @Override
    public boolean mayPurgeDeadRow(long timestamp, byte[] rowKey, int length) {
        return true;
    }

    @Override
    public boolean isDropped(int columnId, long timestamp) {
        return false;
    }

    @Override
    public boolean hasElements() {
        return true;
    }
}
