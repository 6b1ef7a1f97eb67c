package io.helenus.engine.server.admin;

import java.util.ServiceLoader;

/// The queue in front of this process's log. The server program provides it ([ServiceLoader]). Any thread.
public interface ProcessLog {
    /// That of a program with no queue, if none is provided.
    static ProcessLog find() {
        return ServiceLoader.load(ProcessLog.class, ProcessLog.class.getClassLoader())
                .findFirst()
                .orElseGet(() -> new ProcessLog() {});
    }

    /// Messages that were lost to a full queue.
    default long dropped() {
        return 0;
    }

    /// Waits a few seconds at most for the queued messages to be written.
    default void flush() {}
}
