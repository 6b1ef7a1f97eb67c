package io.helenus.engine.storage;

/// The result of a write call.
public enum WriteOutcome {
    /// Done: readers see it, and it is in the commit log as the sync mode demands. The callback was
    /// not and will not be called.
    APPLIED,
    /// The callback will be told, by another thread.
    LATER
}
