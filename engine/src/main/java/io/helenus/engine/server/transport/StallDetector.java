package io.helenus.engine.server.transport;

import io.helenus.engine.error.Callbacks;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Detects a stall: samples a progress counter periodically, and calls back if it has not grown in a period in which
/// progress was expected. Confined to one event loop.
final class StallDetector {

    private final EventLoop loop;
    private final long millis;
    private final LongSupplier progress;
    private final BooleanSupplier expected;
    private final Runnable over;
    private @Nullable Future<?> next;
    private long before;

    /// @param millis 0 for no limit
    /// @param expected whether progress is; if not, watching ends, until it is started again
    /// @param over what happens then
    StallDetector(
            EventLoop loop,
            long millis,
            LongSupplier progress,
            BooleanSupplier expected,
            Runnable over) {
        this.loop = loop;
        this.millis = millis;
        this.progress = progress;
        this.expected = expected;
        this.over = over;
    }

    /// Begins to watch. Nothing if it does already.
    void start() {
        if (millis > 0 && next == null) {
            lookLater();
        }
    }

    private void lookLater() {
        before = progress.getAsLong();
        next = loop.schedule(Callbacks.logged(this::look), millis, TimeUnit.MILLISECONDS);
    }

    private void look() {
        next = null;
        if (!expected.getAsBoolean()) {
            return;
        }
        if (progress.getAsLong() <= before) {
            over.run();
        } else {
            lookLater();
        }
    }

    /// Watches no more.
    void stop() {
        Future<?> scheduled = next;
        if (scheduled != null) {
            next = null;
            boolean _ = scheduled.cancel(false);
        }
    }
}
