package io.helenus.commitlog;

/// Called when a log position has become durable. Runs on the sync agent's thread, in position order. It must be short,
/// and post any further work to its own event loop.
public interface DurabilityCallback {
    void onDurable(long position);

    /// The force failed, or the log was closed before. Whether the bytes are on disk is unknown.
    void onFailure(long position, CommitLogException failure);
}
