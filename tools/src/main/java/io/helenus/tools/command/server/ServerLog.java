package io.helenus.tools.command.server;

import ch.qos.logback.classic.LoggerContext;
import io.helenus.engine.server.admin.ProcessLog;
import io.helenus.tools.lib.output.LogQueue;
import io.helenus.tools.lib.output.RedactedLog;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The log queue of the server process. Any thread.
public final class ServerLog implements ProcessLog {
    /// Null in a program that only embeds a node and has this jar on its class path.
    private static volatile @Nullable LogQueue queue;

    private static volatile @Nullable RedactedLog redacted;

    /// Makes logging asynchronous until the process exits.
    static synchronized void install(LoggerContext context, Path directory) {
        if (queue == null) {
            redacted = RedactedLog.install(context, directory);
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
    public String redacted() {
        flush();
        RedactedLog installed = redacted;
        return installed == null ? ProcessLog.super.redacted() : installed.recent();
    }

    @Override
    public void flush() {
        LogQueue installed = queue;
        if (installed != null) {
            installed.flush();
        }
    }
}
