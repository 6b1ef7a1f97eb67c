package io.helenus.engine.server.transport;

import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.Request;
import io.helenus.engine.util.budget.Admission;
import io.helenus.engine.util.budget.AdmissionQueue;
import io.helenus.engine.util.budget.RequestAccount;
import org.jspecify.annotations.Nullable;

/// The way of one costly [DeferredRequest] through the [AdmissionQueue], before each of its runs on a thread. Any thread.
final class AdmissionWait implements AdmissionQueue.Applicant {
    private final LoopState loop;
    private final DeferredRequest deferred;
    private final Request request;
    private final Object statement;
    private volatile @Nullable Admission admission;

    AdmissionWait(LoopState loop, DeferredRequest deferred, Request request, Object statement) {
        this.loop = loop;
        this.deferred = deferred;
        this.request = request;
        this.statement = statement;
    }

    void begin() {
        loop.shared
                .budget
                .admissions()
                .submit(request.client.role(), statement, this, admission != null);
    }

    @Override
    public void start(Admission granted) {
        admission = granted;
        if (!loop.tryExecute(deferred)) {
            Callbacks.executeUnlessClosed(loop.eventLoop, () -> loop.submit(deferred));
        }
    }

    @Override
    public void reject(CqlException error) {
        deferred.failed(error);
    }

    @Override
    public void requireWanted() {
        deferred.requireWaiting(request.deadline);
    }

    @Override
    public void schedule(long delayNanos, Runnable action) {
        deferred.schedule(delayNanos, action);
    }

    void reportFrom(RequestAccount account) {
        account.reportTo(admission);
    }

    /// The request has left its thread, and waits for its replicas.
    void pause() {
        Admission held = admission;
        if (held != null) {
            held.pause();
        }
    }

    /// The request has ended, or has to wait for its client or for result memory.
    void end() {
        Admission held = admission;
        if (held != null) {
            held.close();
        }
    }
}
