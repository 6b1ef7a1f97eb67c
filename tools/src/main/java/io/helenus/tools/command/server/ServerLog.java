package io.helenus.tools.command.server;

import ch.qos.logback.classic.LoggerContext;
import io.helenus.engine.server.admin.ProcessLog;
import io.helenus.tools.lib.output.LogQueue;
import org.jspecify.annotations.Nullable;

/// The log queue of the server process. Any thread.
public final class ServerLog implements ProcessLog {
    /// Null in a program that only embeds a node and has this jar on its class path.
    private static volatile @Nullable LogQueue queue;

    /// Makes logging asynchronous until the process exits.
    static synchronized void install(LoggerContext context) {
        if (queue == null) {
            LogQueue installed = LogQueue.install(context);
            queue = installed;
            Runtime.getRuntime().addShutdownHook(new Thread(installed::flush, "helenus-log-flush"));
        }
    }

    @Override
    public long dropped() {
        LogQueue installed = queue;
        return installed == null ? 0 : installed.dropped();
    }

    @Override
    public void flush() {
        LogQueue installed = queue;
        if (installed != null) {
            installed.flush();
        }
    }
}
