package io.helenus.commitlog;

/// When a write may be acknowledged.
public enum SyncMode {
    /// At once. The log is synced every period.
    PERIODIC,
    /// After its sync. There is at most one sync per window.
    GROUP,
    /// After its sync, which starts as soon as the previous one has ended.
    BATCH
}
