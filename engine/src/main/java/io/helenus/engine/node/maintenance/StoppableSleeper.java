package io.helenus.engine.node.maintenance;

import io.helenus.engine.cluster.messaging.Timer;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Blocks threads on the node's timer until [#stop]. The timer discards its tasks at shutdown, so [Timer#sleep] might never
/// return. Any thread.
final class StoppableSleeper {
    private final Timer timer;
    private final Queue<CompletableFuture<Void>> sleeps = new ConcurrentLinkedQueue<>();
    private volatile boolean isStopped;

    StoppableSleeper(Timer timer) {
        this.timer = timer;
    }

    void sleep(long nanos) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        sleeps.add(over);
        if (isStopped) {
            over.complete(null);
        } else {
            timer.after(nanos, () -> over.complete(null));
        }
        over.join();
        sleeps.removeIf(CompletableFuture::isDone);
    }

    /// Ends the current sleeps and all later ones.
    void stop() {
        isStopped = true;
        sleeps.forEach(over -> over.complete(null));
    }
}
