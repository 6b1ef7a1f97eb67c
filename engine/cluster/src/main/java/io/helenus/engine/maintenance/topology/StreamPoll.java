package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.util.background.Backoff;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Member;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Polls the [RangeStreamer] of one node, with backoff, until it is done. One request is outstanding at a time.
abstract class StreamPoll implements ResponseHandler {
    static final long REQUEST_NANOS = TimeUnit.SECONDS.toNanos(10);
    static final int BAD_REQUEST = 256;

    private static final Logger LOG = LoggerFactory.getLogger(StreamPoll.class);
    private static final Backoff BACKOFF = Backoff.ofMillis(20, 1_000);

    /// A node that has just started or is an epoch behind delays a few polls.
    private static final int POLLS_BEFORE_WARNING = 15;

    final CompletableFuture<Void> end = new CompletableFuture<>();
    final Member member;
    private final Timer timer;
    private int polls;
    private int delayedPolls;
    private String obstacle = "";

    StreamPoll(Member member, Timer timer) {
        this.member = member;
        this.timer = timer;
    }

    /// Completes when all members are done or have failed.
    static CompletionStage<Void> pollAll(
            Collection<Member> members, Function<Member, StreamPoll> factory) {
        List<StreamPoll> polls = members.stream().map(factory).toList();
        polls.forEach(StreamPoll::poll);
        return CompletableFuture.allOf(
                polls.stream().map(poll -> poll.end).toArray(CompletableFuture<?>[]::new));
    }

    /// Responds to another node's poll once this node has reached the poll's epoch.
    static void respondAt(
            long epoch,
            Transfers transfers,
            Endpoint from,
            Message request,
            Supplier<StreamProgress> progress) {
        Messenger messenger = transfers.messenger();
        Callbacks.whenComplete(
                transfers.environment().cluster().reached(epoch, REQUEST_NANOS / 2),
                (_, failure) -> {
                    if (failure == null) {
                        messenger.respond(from, request, progress.get().encode());
                    } else {
                        messenger.fail(from, request, BAD_REQUEST, "not at epoch " + epoch);
                    }
                });
    }

    /// Sends the next request with this as its handler, passes a local report to [#hear], or completes [#end].
    abstract void poll();

    /// Streaming has stopped until the next poll.
    abstract void blocked(String why);

    /// The longest time between two polls while streaming proceeds.
    long pauseNanosMax() {
        return Long.MAX_VALUE;
    }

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
        delayedPolls = why.isEmpty() ? 0 : delayedPolls + 1;
        if (delayedPolls == POLLS_BEFORE_WARNING) {
            LOG.warn("Streaming to {} is still delayed: {}", member, why);
        }
        if (!why.equals(obstacle)) {
            if (obstacle.isEmpty()) {
                LOG.info("Streaming to {} is delayed: {}", member, why);
            }
            obstacle = why;
            obstacleChanged(why);
        }
        long pause = BACKOFF.nanos(polls++);
        timer.after(why.isEmpty() ? Math.min(pause, pauseNanosMax()) : pause, this::poll);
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
