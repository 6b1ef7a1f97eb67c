package io.helenus.commitlog;

/// An append that an agent performs for a thread that must not wait for the disk. The methods run on the agent's
/// thread, or on the one that closes the log. They must be short, and the callbacks must not throw.
public interface QueuedAppend {
    /// Not changed until a callback has run.
    LogRecord record();

    /// Runs before each attempt to append the record, and may append records that have to precede it.
    void beforeAppend();

    /// The record has a position, but is not durable yet.
    void onAppended(long position);

    /// The record was not appended, or only a part of it.
    void onFailure(RuntimeException failure);
}
