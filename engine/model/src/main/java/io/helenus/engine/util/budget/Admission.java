package io.helenus.engine.util.budget;

/// The permission of one request to run, from the [AdmissionQueue]. Any thread.
public final class Admission implements AutoCloseable {
    private final RequestFlow flow;
    final long expectedBytes;

    // Guarded by the flow.
    boolean isActive = true;
    boolean isClosed;

    /// The most memory that the request has needed; 0 if it has not run.
    volatile long peakBytes;

    Admission(RequestFlow flow, long expectedBytes) {
        this.flow = flow;
        this.expectedBytes = expectedBytes;
    }

    /// Lets another request use the processor, because this one waits for other machines or has left its thread.
    public void pause() {
        flow.pause(this);
    }

    void resume() {
        flow.resume(this);
    }

    /// Admits the next request. Idempotent.
    @Override
    public void close() {
        flow.close(this);
    }
}
