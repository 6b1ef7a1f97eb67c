package io.helenus.engine.server.transport;

import io.helenus.engine.error.Callbacks;
import io.netty.channel.Channel;
import java.util.concurrent.TimeUnit;

/// Closes a channel after its event loop has polled it for a second. The wait is counted in steps, because a single
/// timer could expire during a pause of the process. Input would then be unread, and the close would be a reset.
final class LingeringClose {
    private static final int STEPS = 10;
    private static final long STEP_MILLIS = 100;

    private LingeringClose() {}

    static void start(Channel channel) {
        step(channel, STEPS);
    }

    private static void step(Channel channel, int left) {
        if (left == 0) {
            var _ = channel.close();
        } else if (channel.isOpen()) {
            Runnable next = Callbacks.logged(() -> step(channel, left - 1));
            var _ = channel.eventLoop().schedule(next, STEP_MILLIS, TimeUnit.MILLISECONDS);
        }
    }
}
