package io.helenus.tools;

import ch.qos.logback.core.status.Status;
import ch.qos.logback.core.status.StatusListener;
import java.util.concurrent.TimeUnit;

/// Reports on standard error that the log cannot be written, at most once a minute. Registered in `conf/logback.xml`.
public final class LogTrouble implements StatusListener {
    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

    // Guarded by this.
    private boolean told;
    private long toldNanos;

    @Override
    public synchronized void addStatusEvent(Status status) {
        long now = System.nanoTime();
        if (status.getEffectiveLevel() < Status.ERROR || told && now - toldNanos < PERIOD_NANOS) {
            return;
        }
        told = true;
        toldNanos = now;
        Throwable cause = status.getThrowable();
        System.err.println(
                "The log cannot be written: "
                        + status.getMessage()
                        + (cause == null ? "" : " (" + cause.getMessage() + ")"));
    }
}
