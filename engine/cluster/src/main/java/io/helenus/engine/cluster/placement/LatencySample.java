package io.helenus.engine.cluster.placement;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.gossip.Endpoint;

/// One request whose latency is measured. It counts as outstanding until the first call that ends it. Any thread.
public final class LatencySample {
    /// An overloaded replica rejects at once, which must not make it look fast.
    private static final long REJECTED_NANOS = 250_000_000;

    private final LatencyWindow window;
    private final MonotonicClock nanoTime;
    final long begunNanos;

    LatencySample(LatencyWindow window, MonotonicClock nanoTime, long begunNanos) {
        this.window = window;
        this.nanoTime = nanoTime;
        this.begunNanos = begunNanos;
    }

    public void completed() {
        end(0);
    }

    /// The replica has rejected or dropped the request because it is overloaded.
    public void rejected() {
        end(REJECTED_NANOS);
    }

    /// The request has failed for a reason that says nothing about latency.
    public void discard() {
        window.discard(this);
    }

    public void failed(RequestFailure failure) {
        switch (failure.reason()) {
            case TIMEOUT -> timedOut();
            case OVERLOADED, REMOTE_OVERLOADED -> rejected();
            default -> discard();
        }
    }

    /// A request that had almost no time left was neither fast nor late.
    public void timedOut() {
        if (nanoTime.getAsLong() - begunNanos < LatencyWindow.LATE_NANOS) {
            discard();
        } else {
            completed();
        }
    }

    private void end(long nanosMin) {
        long now = nanoTime.getAsLong();
        window.end(this, Math.max(nanosMin, now - begunNanos), now);
    }

    /// A handler that ends this sample with the response or failure of `node`, and then calls `handler`.
    public ResponseHandler endedBy(Endpoint node, ResponseHandler handler) {
        return new ResponseHandler() {
            @Override
            public long epochMax() {
                return handler.epochMax();
            }

            @Override
            public void onResponse(Endpoint from, Message response) {
                if (from.equals(node)) {
                    completed();
                }
                handler.onResponse(from, response);
            }

            @Override
            public void onFailure(Endpoint from, RequestFailure failure) {
                if (from.equals(node)) {
                    failed(failure);
                }
                handler.onFailure(from, failure);
            }
        };
    }
}
