package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.util.background.Backoff;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Member;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Polls the [RangeStreamer] of one node, with backoff, until it is done. One request is outstanding at a time.
abstract class StreamPoll implements ResponseHandler {
    static final long REQUEST_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Logger LOG = LoggerFactory.getLogger(StreamPoll.class);
    private static final Backoff BACKOFF = Backoff.ofMillis(20, 1_000);

    final CompletableFuture<Void> end = new CompletableFuture<>();
    final Member member;
    private final Timer timer;
    private int polls;
    private String obstacle = "";

    StreamPoll(Member member, Timer timer) {
        this.member = member;
        this.timer = timer;
    }

    /// Sends the next request with this as its handler, passes a local report to [#hear], or completes [#end].
    abstract void poll();

    /// Streaming has stopped until the next poll.
    abstract void blocked(String why);

    /// @param why empty once streaming proceeds again
    void obstacleChanged(String why) {}

    final void hear(StreamProgress report) {
        if (report.isDone()) {
            boolean _ = end.complete(null);
        } else if (report.isBlocked()) {
            blocked(report.obstacle());
        } else {
            again(report.obstacle());
        }
    }

    final void fail(String text) {
        boolean _ = end.completeExceptionally(new IOException(text));
    }

    final void again(String why) {
        if (!why.equals(obstacle)) {
            if (obstacle.isEmpty()) {
                LOG.warn("Streaming to {} is delayed: {}", member, why);
            }
            obstacle = why;
            obstacleChanged(why);
        }
        timer.after(BACKOFF.nanos(polls++), this::poll);
    }

    @Override
    public final void onResponse(Endpoint from, Message response) {
        try {
            hear(StreamProgress.decode(response.payload()));
        } catch (IllegalArgumentException e) {
            again(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public final void onFailure(Endpoint from, RequestFailure failure) {
        again(failure.text());
    }
}
