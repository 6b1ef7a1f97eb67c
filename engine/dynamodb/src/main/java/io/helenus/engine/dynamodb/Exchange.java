package io.helenus.engine.dynamodb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.helenus.engine.cluster.auth.Principal;
import io.helenus.engine.dynamodb.DynamoApi.Response;
import io.helenus.engine.dynamodb.access.SignedRequest;
import io.helenus.engine.dynamodb.api.ApiException;
import io.helenus.engine.dynamodb.api.Caller;
import io.helenus.engine.dynamodb.api.Invocation;
import io.helenus.engine.dynamodb.api.Operation;
import io.helenus.engine.dynamodb.api.Operations.Target;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.query.RequestAttempt;
import io.helenus.engine.query.RequestHandle;
import io.helenus.engine.util.budget.Admission;
import io.helenus.engine.util.budget.AdmissionQueue;
import io.helenus.engine.util.budget.RequestAccount;
import io.helenus.engine.util.statements.StatementRecorder;
import io.helenus.sstable.model.ByteWriter;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.AsciiString;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One HTTP request, from its headers until its response is sent. It belongs to its event loop, except while a virtual
/// thread executes it.
final class Exchange extends RequestHandle
        implements Operation.EventLoop, AdmissionQueue.Applicant {
    private static final AsciiString TARGET = AsciiString.cached("x-amz-target");
    private static final AsciiString FETCH_SITE = AsciiString.cached("sec-fetch-site");

    final HttpRequest request;
    final @Nullable Target target;

    private final DynamoServer server;
    private final DynamoApi api;
    private final Channel channel;
    private final Consumer<Response> responder;
    private final RequestBody body;
    private final RequestAttempt attempt = new RequestAttempt();
    private boolean isGzip;
    private boolean isRunning; // counted by the server
    private @Nullable ApiException refusal;
    private volatile @Nullable Caller caller;
    private long begunNanos;
    private @Nullable RequestAccount account;
    private @Nullable Admission admission;

    /// @param responder called once after [#start], on the event loop
    Exchange(
            DynamoServer server,
            Channel channel,
            HttpRequest request,
            Consumer<Response> responder) {
        this.server = server;
        this.channel = channel;
        this.request = request;
        this.responder = responder;
        api = server.api;
        attempt.budget = api.backend().budget();
        target = api.find(request.headers().get(TARGET, ""));
        long declared =
                request.decoderResult().isSuccess() ? HttpUtil.getContentLength(request, -1L) : -1;
        body = new RequestBody(server.buffers, declared);
        try {
            RequestBody.requireWithinLimit(declared);
            if (!isHealthCheck()) {
                checkHeaders(request.headers());
            }
        } catch (ApiException e) {
            refuse(e);
        }
    }

    private boolean isHealthCheck() {
        return (request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD))
                && request.uri().equals("/");
    }

    private void checkHeaders(HttpHeaders headers) {
        // Browsers send Origin with every POST, also to a page's own origin. That covers DNS
        // rebinding, so other clients may use any host name.
        if (!server.security.requiresLogin()
                && (headers.contains(HttpHeaderNames.ORIGIN) || headers.contains(FETCH_SITE))) {
            throw new ApiException(
                    "AccessDeniedException",
                    403,
                    "A node without authentication refuses requests from web pages");
        }
        if (!request.method().equals(HttpMethod.POST)) {
            throw new ApiException(
                    "UnknownOperationException", 404, "The DynamoDB API takes POST requests");
        }
        String encoding = headers.get(HttpHeaderNames.CONTENT_ENCODING, "identity");
        isGzip = encoding.equalsIgnoreCase("gzip");
        if (!isGzip && !encoding.equalsIgnoreCase("identity")) {
            throw new ApiException(
                    "SerializationException",
                    415,
                    "Content-Encoding is %s, must be gzip or identity".formatted(encoding));
        }
    }

    /// The rest of the body is read and discarded, because most clients read no response until they have sent it.
    void refuse(ApiException reason) {
        refusal = reason;
        body.release();
    }

    boolean isRefused() {
        return refusal != null;
    }

    void append(ByteBuf part) {
        try {
            if (refusal == null) {
                int free = RequestBody.SMALL_BYTES - body.length();
                if (server.security.requiresLogin() && free >= 0 && part.readableBytes() > free) {
                    server.security.authenticator().requireKnownKey(signed());
                }
                body.append(part);
            }
        } catch (ApiException e) {
            if (e.isRetryable()) {
                server.refusedBodies.increment();
            }
            refuse(e);
        }
    }

    int receivedBytes() {
        return body.length();
    }

    /// Whether it holds memory of the request budget while other requests wait for some.
    boolean delaysOtherRequests() {
        return account != null && api.backend().budget().isAwaited(account);
    }

    void start(long nowNanos) {
        begunNanos = nowNanos;
        if (refusal != null) {
            respond(api.error(refusal));
        } else if (isHealthCheck()) {
            respond(health());
        } else if (target == null
                || target.onLoop() == null
                || isGzip
                || body.length() > RequestBody.SMALL_BYTES
                || server.buffers.isExceeded()) {
            startOnThread();
        } else {
            startOnLoop(target);
        }
    }

    private Response health() {
        String reason = server.unreadyReason.get();
        if (reason == null) {
            reason = api.obstacle();
        }
        boolean isTrusted =
                !server.security.requiresLogin()
                        || ((InetSocketAddress) channel.remoteAddress())
                                .getAddress()
                                .isLoopbackAddress();
        String text =
                reason == null
                        ? "healthy: " + host() + ' '
                        : isTrusted ? "unhealthy: " + reason : "unhealthy";
        ByteWriter bytes = new ByteWriter().writeBytes(text.getBytes(UTF_8));
        return new Response(reason == null ? 200 : 503, bytes, null);
    }

    private void startOnLoop(Target known) {
        DynamoApi.Context context;
        try {
            context = context();
        } catch (RuntimeException e) {
            respond(api.error(e));
            return;
        }
        api.tryOnLoop(known, body.bytes(), context, this, this::respond, this::startOnThread);
    }

    @Override
    public void execute(Runnable step) {
        Callbacks.executeUnlessClosed(channel.eventLoop(), step);
    }

    @Override
    public void reserve() {
        if (!isRunning) {
            server.reserve();
            isRunning = true;
        }
    }

    @Override
    public void leave(Runnable rest) {
        RequestAccount opened = openAccount();
        api.backend()
                .threads()
                .execute(() -> {
                    try (var _ = opened.enter()) {
                        rest.run();
                    }
                });
    }

    private void startOnThread() {
        try {
            reserve();
            // After an attempt on the loop, which has named it, a cheap request needs no admission.
            if (target == null || label() != null && !attempt.isCostly()) {
                api.backend().threads().execute(this::run);
            } else {
                awaitAdmission(target.name());
            }
        } catch (RuntimeException e) {
            respond(api.error(e));
        }
    }

    private void awaitAdmission(String operation) {
        AdmissionQueue queue = api.backend().budget().admissions();
        // Only while requests wait can a cheap one get behind costly ones of the same operation.
        if (queue.waiting() > 0 && !isGzip && body.length() <= RequestBody.SMALL_BYTES) {
            queue.submit(caller().role(), AdmissionKey.of(operation, body.bytes()), this, false);
        } else { // the address stands for the role, which is not authenticated yet
            queue.submit(null, List.of(client().getAddress(), operation), this, false);
        }
    }

    @Override
    public void start(Admission granted) {
        admission = granted;
        try {
            api.backend().threads().execute(this::run);
        } catch (RuntimeException e) {
            execute(() -> respond(api.error(e)));
        }
    }

    @Override
    public void reject(CqlException error) {
        respond(api.error(error));
    }

    @Override
    public void schedule(long delayNanos, Runnable action) {
        var _ =
                channel.eventLoop()
                        .schedule(Callbacks.logged(action), delayNanos, TimeUnit.NANOSECONDS);
    }

    private void run() {
        attempt.begin(true);
        Response response;
        try {
            Supplier<byte[]> json = isGzip ? body::gunzip : body::bytes;
            requireNotCancelled();
            caller().watchAccess(this);
            response = openAccount().run(() -> api.run(target, json, context()));
        } catch (RuntimeException | Error e) {
            response = api.error(e);
        }
        respond(response);
    }

    private RequestAccount openAccount() {
        Object owner = Objects.requireNonNullElse(caller().role(), channel);
        account = new RequestAccount(api.backend().budget(), owner, this::requireWanted);
        account.cancelWith(this);
        account.reportTo(admission);
        account.limitWaitsWith(server.awaitedBytes);
        return account;
    }

    @Override
    public void requireWanted() {
        requireNotCancelled();
        if (!channel.isActive()) {
            throw new CqlException(ErrorCode.OVERLOADED, "The client has disconnected");
        }
    }

    private DynamoApi.Context context() {
        Invocation invocation = Invocation.of(request.headers()::get, client().getAddress());
        return new DynamoApi.Context(host(), caller(), attempt, invocation, this);
    }

    private Caller caller() {
        Caller known = caller;
        if (known == null) {
            known = server.security.authenticator().authenticate(signed());
            caller = known;
        }
        return known;
    }

    /// Null until the request is authenticated.
    @Override
    public @Nullable Principal principal() {
        Caller known = caller;
        return known == null ? null : known.principal();
    }

    @Override
    public InetSocketAddress client() {
        return (InetSocketAddress) channel.remoteAddress();
    }

    /// The operation and the tables that it has used so far. The body may have items, and is not shown.
    @Override
    public String statement() {
        Caller known = caller;
        String tables = known == null ? "" : String.join(", ", known.tables());
        return ((target == null ? "unknown operation" : target.name()) + " " + tables).strip();
    }

    @Override
    public long begunNanos() {
        return begunNanos;
    }

    private SignedRequest signed() {
        return new SignedRequest(
                request.method().name(),
                request.uri(),
                request.headers()::getAll,
                body.bytes(),
                (InetSocketAddress) channel.remoteAddress());
    }

    private String host() {
        String host = request.headers().get(HttpHeaderNames.HOST);
        return host != null
                ? host
                : NetUtil.toSocketAddressString((InetSocketAddress) channel.localAddress());
    }

    private void respond(Response response) {
        if (admission != null) {
            admission.close();
        }
        if (isRunning) {
            isRunning = false;
            server.release();
        }
        if (channel.eventLoop().inEventLoop()) {
            responder.accept(response);
        } else {
            execute(() -> responder.accept(response));
        }
    }

    /// Counts the request in the statement statistics, if it was authenticated and parsed. A failed condition is a result, as in
    /// CQL.
    void count(StatementRecorder statements, long micros, Response response) {
        if (caller != null) {
            String error = response.error();
            ErrorCode code =
                    error == null || error.equals("ConditionalCheckFailedException")
                            ? null
                            : response.status() >= 500 ? ErrorCode.SERVER_ERROR : ErrorCode.INVALID;
            record(statements, caller.role(), caller.address(), micros, code);
        }
    }

    /// Returns the request's memory. Not while the request executes.
    void release() {
        body.release();
        if (account != null) {
            account.close();
            account = null;
        }
    }
}
