package io.helenus.engine.server.transport;

import io.helenus.engine.cluster.fairness.ScheduledLevel;
import io.helenus.engine.cluster.fairness.ServiceLevelScheduler;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.RequestHandle;
import io.helenus.engine.query.RequestHandler;
import io.helenus.engine.query.RequestHandler.Outcome;
import io.helenus.engine.query.SharedRead;
import io.helenus.engine.replication.read.AsyncRead;
import io.helenus.engine.server.transport.ResultWait.Purpose;
import io.helenus.engine.util.Preconditions;
import io.helenus.engine.util.budget.LoopLimits;
import io.helenus.engine.util.budget.RequestAccount;
import io.helenus.engine.util.budget.WaitTimer;
import io.helenus.engine.util.metrics.Delay;
import io.helenus.engine.util.metrics.RedactedException;
import io.helenus.engine.util.metrics.TimeSpent;
import io.helenus.engine.util.statements.StatementLabel;
import io.helenus.engine.util.threads.MeasuredTask;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RestartException;
import io.helenus.sstable.model.RestartException.Reason;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A request that does not complete in its first attempt on the event loop. The handler gets one as the completion of every
/// request, and the loop reuses it unless the request is deferred.
///
/// The loop fills it; then [#run] on a reader thread, or the thread that completes it, sets the outcome and
/// posts [#deliver] to the loop. The hand-overs through executors order the accesses.
///
/// It is also the request's [io.helenus.engine.query.Recipient], on whichever thread builds the response.
final class DeferredRequest extends MeteredRequest
        implements RequestHandler.Completion, MeasuredTask {
    private static final Logger LOG = LoggerFactory.getLogger(DeferredRequest.class);
    private static final int FIRST_BYTES = 1024;
    private static final byte[] NOTHING = {};

    /// A later attempt, on a reader thread or after the replicas have responded.
    @FunctionalInterface
    interface Work {
        Outcome run(Request request, ByteWriter body, boolean mayBlock, DeferredRequest later);
    }

    private final LoopState loop;
    private final AtomicBoolean completed = new AtomicBoolean();
    private @Nullable Connection connection;
    private int version;
    private int stream;
    private int bytes;
    private @Nullable Request request;
    private @Nullable Work work;
    private @Nullable ScheduledLevel level;
    private long queuedNanos;

    private @Nullable WaitTimer waits; // once it needs a reader thread

    // The links of OpenRequests.
    @Nullable DeferredRequest previous;
    @Nullable DeferredRequest next;

    private @Nullable ByteWriter readerBody; // once it has run on a reader thread
    private volatile @Nullable RequestAccount
            account; // from its run on a reader thread to its outcome
    private long taken; // bytes of the client's share that the response holds
    private int progressBytes; // see ResultMemory.keepProgress
    private boolean fillsPage; // this attempt builds a first page that waits for memory
    private @Nullable ResultWait resultWait;
    private @Nullable AdmissionWait admission; // if it is costly
    private byte[] body = NOTHING;
    private int bodyLength;
    private List<String> warnings = List.of();
    private @Nullable CqlException error;

    /// Loop only: an error has been sent already, so the outcome is ignored.
    private boolean abandoned;

    DeferredRequest(LoopState loop) {
        this.loop = loop;
    }

    @Override
    public boolean measuresAllocation() {
        return request != null && request.measuresAllocation();
    }

    /// Sets the client of the next request, in case that is deferred.
    void prepare(Connection connection, int version, int stream, int bytes) {
        this.connection = connection;
        this.version = version;
        this.stream = stream;
        this.bytes = bytes;
        request = null;
        fillsPage = false;
    }

    /// @param level the service level of all attempts; null if the request is not scheduled
    void scheduled(@Nullable ScheduledLevel level, long queuedNanos) {
        this.level = level;
        this.queuedNanos = queuedNanos;
    }

    @Override
    Connection connection() {
        return Preconditions.present(connection, "not prepared");
    }

    @Override
    int stream() {
        return stream;
    }

    int bytes() {
        return bytes;
    }

    /// Counts what the request has built on the loop, such as its mutations, as bytes in flight.
    void holds(int more) {
        bytes += more;
    }

    /// Sets the request whose tracing id goes into the response.
    void request(Request request) {
        this.request = request;
    }

    void work(Request detached, Work work) {
        request = detached;
        this.work = work;
    }

    @Override
    boolean isRunning() {
        return !completed.get() && !hasLeft();
    }

    @Override
    public RequestHandle handle() {
        return this;
    }

    void abandon() {
        abandoned = true;
    }

    /// Runs the request on a reader thread; a costly one when it is admitted. On the loop.
    void submit() {
        Request theirs = Preconditions.present(request, "no work");
        if (admission == null && (theirs.isCostly() || isLongAndUnbound())) {
            StatementLabel statement = label();
            String key = statement == null ? "" : statement.text();
            admission = new AdmissionWait(loop, this, theirs, key);
        }
        if (admission == null) {
            loop.submit(this);
        } else {
            admission.begin();
        }
    }

    /// Long texts have no attempt on the loop.
    private boolean isLongAndUnbound() {
        return bytes > LoopLimits.TEXT_CHARS && label() == null;
    }

    private void endAdmission() {
        if (admission != null) {
            admission.end();
        }
    }

    /// On a reader thread.
    @Override
    public void run() {
        if (level == null) {
            runWithIo();
        } else {
            level.run(this::runWithIo);
        }
    }

    private void runWithIo() {
        Work mine = work;
        Request theirs = request;
        Connection client = connection();
        if (mine == null || theirs == null) {
            throw new IllegalStateException("no work");
        }
        if (!client.isOpen()) {
            drop();
            return;
        }
        waits().switchTo(Delay.BACKPRESSURE); // unless it passes the next two checks
        // An admitted request does not lose its turn to results that the loop is about to send.
        boolean isRead = admission == null ? client.takesResults() : client.channel().isWritable();
        if (!isRead) { // results would pile up: wait until the client reads
            giveBackTaken();
            stepAside();
            post(() -> client.blocked.park(this));
            return;
        }
        ResultMemory results = loop.shared.results;
        if (taken == 0 && !results.hasRoom()) {
            if (client.throwsOnOverload()) {
                failed(Dispatcher.overloaded());
            } else {
                stepAside();
                results.await(this);
            }
            return;
        }
        theirs.pageBytesMax = results.pageBytes();
        theirs.recipient = this;
        begins(loop.shared.nanoTime.getAsLong());
        ByteWriter out = new ByteWriter(FIRST_BYTES);
        readerBody = out;
        RequestAccount charged = theirs.openAccount();
        account = charged;
        waits().switchTo(null);
        charged.timeWaitsWith(waits());
        if (admission != null) {
            admission.reportFrom(charged);
        }
        try {
            Outcome outcome = charged.run(() -> mine.run(theirs, out, true, this));
            if (outcome == Outcome.DONE) {
                finish(out.array(), out.length(), theirs.warnings(), null);
            } else if (outcome == Outcome.NEEDS_IO) {
                throw new IllegalStateException("NEEDS_IO where I/O is allowed");
            } else if (admission != null) {
                admission.pause();
            }
        } catch (NoRoomException e) {
            waits().switchTo(Delay.BACKPRESSURE);
            closeAccount();
            giveBackTaken();
            loop.shared.bodies.keep(out);
            readerBody = new ByteWriter(); // a waiting request holds no pooled array
            var _ = theirs.restart(Reason.MEMORY);
            stepAside();
            post(resultWait()::begin);
        } catch (CqlException e) {
            finish(out.array(), 0, theirs.warnings(), e);
        } catch (OutOfMemoryError e) { // heap or direct memory; the process may survive
            finish(NOTHING, 0, List.of(), Dispatcher.serverError(e));
            throw e;
        } catch (Throwable e) {
            LOG.error(
                    "Request of {} failed", theirs.client.remoteAddress(), RedactedException.of(e));
            finish(out.array(), 0, List.of(), Dispatcher.serverError(e));
        }
    }

    /// A request that has started before it has a timer did so on the loop, by sending to replicas.
    private WaitTimer waits() {
        if (waits == null) {
            Delay first = startedNanos == 0 ? Delay.QUEUE : Delay.REPLICA;
            waits = new WaitTimer(loop.shared.nanoTime, first, begunNanos);
        }
        return waits;
    }

    /// Waits for the replicas' responses, and makes the next attempt on the loop.
    void awaitAnswers(AsyncRead asked) {
        asked.whenAnswered(
                this,
                () -> {
                    if (loop.isBetweenMessages()) {
                        answered();
                    } else {
                        post(this::answered);
                    }
                });
    }

    /// Waits for the request's group of identical reads, and tries again on the loop.
    ///
    /// @return false if it has no group to wait for
    boolean awaitSharedRead() {
        SharedRead shared = request == null ? null : request.shared;
        return shared != null && shared.await(() -> post(this::answered), this::schedule);
    }

    void schedule(long delayNanos, Runnable action) {
        var _ = loop.eventLoop.schedule(Callbacks.logged(action), delayNanos, TimeUnit.NANOSECONDS);
    }

    /// Holds up no other request while this one waits for its client or for result memory.
    private void stepAside() {
        leaveSharedRead(null);
        endAdmission();
    }

    /// Other clients' reads must not wait for this client, nor for a request that has ended.
    private void leaveSharedRead(@Nullable CqlException failure) {
        Request theirs = request;
        if (theirs != null && theirs.shared != null) {
            theirs.shared.leave(failure);
        }
    }

    private void answered() {
        Work mine = work;
        Request theirs = request;
        if (mine == null || theirs == null) {
            throw new IllegalStateException("no work");
        }
        ResultMemory results = loop.shared.results;
        if (!connection().isOpen() || !connection().takesResults() || !results.hasRoom()) {
            var _ = theirs.restart(Reason.MEMORY);
            runOnReader(theirs);
            return;
        }
        theirs.pageBytesMax = results.pageBytes();
        theirs.recipient = this;
        ByteWriter out = loop.bodyWriter();
        loop.busy = true;
        Outcome outcome = Outcome.DONE;
        CqlException failure = null;
        loop.account.start();
        try {
            outcome = mine.run(theirs, out, false, this);
        } catch (CqlException e) {
            failure = e;
        } catch (OutOfMemoryError e) {
            failure = Dispatcher.serverError(e);
            throw e;
        } catch (Throwable e) {
            LOG.error(
                    "Request of {} failed", theirs.client.remoteAddress(), RedactedException.of(e));
            failure = Dispatcher.serverError(e);
        } finally {
            loop.busy = false;
            long _ = loop.account.stop();
            if (outcome == Outcome.ASKED && theirs.asked != null) { // after waiting for its group
                awaitAnswers(theirs.asked);
            } else if (outcome != Outcome.DONE) {
                runOnReader(theirs);
            } else if (complete(
                    out.array(), failure == null ? out.length() : 0, theirs.warnings(), failure)) {
                deliver();
            }
        }
    }

    /// Continues or restarts the read on a reader thread.
    private void runOnReader(Request again) {
        progressBytes = loop.shared.results.keepProgress(again);
        waits().switchTo(Delay.QUEUE);
        submit();
    }

    /// Counts the response. On the loop.
    ///
    /// @param code null for a result
    void count(long micros, @Nullable ErrorCode code) {
        count(loop, connection, micros + TimeUnit.NANOSECONDS.toMicros(queuedNanos), code);
    }

    @Override
    protected void addWaits(TimeSpent time) {
        time.add(Delay.QUEUE, TimeUnit.NANOSECONDS.toMicros(queuedNanos));
        if (waits != null) {
            waits.addTo(time);
        } else if (startedNanos != 0) {
            time.add(Delay.REPLICA, time.totalMicros());
        }
    }

    @Override
    public boolean hasLeft() {
        return !connection().isOpen();
    }

    @Override
    public int beginFirstPage(int usual) {
        if (connection().readsAllPages()) {
            return 0;
        }
        fillsPage = resultWait == null || !resultWait.isPageOverdue();
        return fillsPage ? (int) loop.shared.results.clientBytesMax() : usual;
    }

    @Override
    public long room(long made, int rows, boolean canEnd) {
        ResultShare share = connection().results();
        ByteWriter out = readerBody;
        if (out == null) {
            if (made > LoopLimits.RESPONSE_BYTES || !share.permits(made)) {
                throw RestartException.MEMORY;
            }
            return LoopLimits.RESPONSE_BYTES;
        }
        loop.shared.bodies.enlarge(out);
        long max = loop.shared.results.clientBytesMax();
        boolean oneRow = rows <= 1; // a response cannot be smaller
        if (made > max && !canEnd && !oneRow) {
            throw ResultMemory.tooLarge(max);
        }
        boolean isOverdue = fillsPage && resultWait().isPageOverdue();
        if (canEnd && isOverdue && made > loop.shared.results.pageBytes()) {
            return taken;
        }
        long more = oneRow ? 0 : Math.max(FREE_BYTES, made / 4);
        long wanted = Math.min(max, made + more);
        if (wanted <= taken || share.tryTake(wanted - taken)) {
            taken = Math.max(wanted, taken);
            return oneRow ? Math.max(made, taken) : taken;
        }
        if (canEnd && (!fillsPage || isOverdue)) {
            return taken;
        }
        if (connection().throwsOnOverload() && (oneRow || !fillsPage)) {
            throw Dispatcher.overloaded();
        }
        long needed = oneRow ? wanted : Math.min(max, 2 * made);
        resultWait().need(Purpose.of(oneRow, fillsPage), needed);
        throw NoRoomException.INSTANCE;
    }

    private ResultWait resultWait() {
        if (resultWait == null) {
            resultWait = new ResultWait(this, loop.shared.results, waits());
        }
        return resultWait;
    }

    /// Any thread: runs again with the memory that [ResultMemory#awaitNeeded] has taken for it.
    void againWith(long granted) {
        taken = granted;
        again();
    }

    private void giveBackTaken() {
        long had = taken;
        taken = 0;
        connection().results().exchange(had, 0);
    }

    /// Any thread: resubmits a request that has waited for result memory.
    void again() {
        post(() -> {
            if (connection().isOpen()) {
                submit();
            } else {
                drop();
            }
        });
    }

    @Override
    public void done(byte[] body, List<String> warnings) {
        if (level != null || readerBody != null || taken > 0 || !loop.isBetweenMessages()) {
            finish(body, body.length, warnings, null);
        } else if (settle(body, body.length, warnings, null)) {
            // How most writes end. A response that does not wait needs no task and no charge.
            loop.busy = true;
            try {
                sendOrClose();
            } finally {
                loop.busy = false;
            }
        }
    }

    @Override
    public void failed(CqlException error) {
        finish(NOTHING, 0, List.of(), error);
    }

    @Override
    public Executor loop() {
        return this::post;
    }

    /// Any thread: ends the request of a client that has disconnected.
    void drop() {
        failed(new CqlException(ErrorCode.SERVER_ERROR, "the connection is closed"));
    }

    private void finish(
            byte[] bytes, int length, List<String> texts, @Nullable CqlException failure) {
        if (complete(bytes, length, texts, failure)) {
            post(this::deliver);
        }
    }

    private boolean complete(
            byte[] bytes, int length, List<String> texts, @Nullable CqlException failure) {
        if (!settle(bytes, length, texts, failure)) {
            return false;
        }
        connection().onItsWay(length);
        connection().results().exchange(taken, length);
        taken = 0;
        return true;
    }

    private boolean settle(
            byte[] bytes, int length, List<String> texts, @Nullable CqlException failure) {
        if (!completed.compareAndSet(false, true)) {
            return false; // a second outcome is the caller's bug; the first one stands
        }
        closeAccount();
        endAdmission();
        loop.shared.results.releaseProgress(progressBytes);
        leaveSharedRead(failure);
        body = bytes;
        bodyLength = length;
        warnings = texts;
        error = failure;
        return true;
    }

    private void closeAccount() {
        RequestAccount open = account;
        if (open != null) {
            account = null;
            open.close();
        }
    }

    private void post(Runnable task) {
        try {
            ScheduledLevel mine = level;
            ServiceLevelScheduler scheduler = loop.shared.scheduler;
            loop.eventLoop.execute(
                    mine == null || scheduler == null ? task : () -> scheduler.resume(mine, task));
        } catch (RejectedExecutionException e) {
            LOG.debug("A response completed after shutdown", e);
        }
    }

    private void deliver() {
        connection().onItsWay(-bodyLength);
        connection().results().beginTransfer(bodyLength);
        try {
            sendOrClose();
        } finally {
            poolBody();
            body = NOTHING;
            connection().results().endTransfer();
        }
    }

    private void sendOrClose() {
        boolean sent = false;
        try {
            send();
            sent = true;
        } finally {
            if (!sent) { // out of memory: the client must not wait for a lost response
                connection().close();
            }
        }
    }

    /// After the response was copied to the connection. A body that was completed later is not the reader thread's.
    @SuppressWarnings("ReferenceEquality")
    private void poolBody() {
        if (readerBody != null && readerBody.array() == body) {
            loop.shared.bodies.keep(readerBody);
            readerBody = null; // a timer may still refer to this request
        }
    }

    private void send() {
        Connection client = connection();
        if (abandoned) {
            client.blocked.submitParked();
            return;
        }
        client.finished(this);
        CqlException failure = error;
        ErrorCode code = failure == null ? null : failure.code();
        long micros = TimeUnit.NANOSECONDS.toMicros(loop.shared.nanoTime.getAsLong() - begunNanos);
        if (!client.isOpen()) {
            countStatement(loop, client, micros, code);
        } else {
            Request theirs = request;
            count(micros, code);
            if (failure != null) {
                loop.dispatcher.sendError(client, version, stream, failure, warnings);
            } else {
                loop.dispatcher.sendResult(
                        client,
                        version,
                        stream,
                        theirs == null ? null : theirs.tracingId(),
                        warnings,
                        body,
                        bodyLength);
            }
            loop.flushSoon(client);
            client.blocked.submitParked();
        }
        loop.retryWaiting();
    }
}
