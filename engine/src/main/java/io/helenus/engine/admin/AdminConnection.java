package io.helenus.engine.admin;

import io.helenus.engine.admin.web.BrowserPolicy;
import io.helenus.engine.admin.web.WebApplication;
import io.helenus.engine.authentication.Login;
import io.helenus.engine.budget.RequestAccount;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.json.Json;
import io.helenus.engine.metrics.LogText;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.handler.timeout.WriteTimeoutHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One connection: reads one request, passes it through the [AdminGuard], runs it on a worker, responds and closes. Its
/// state belongs to the event loop.
///
/// [BrowserPolicy] refuses requests from other sites' pages before the login.
final class AdminConnection extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(AdminConnection.class);
    private static final int BODY_BYTES_MAX = 1 << 20;
    private static final long REQUEST_SECONDS_MAX = 30;
    private static final long RESPONSE_SECONDS_MAX = 120;
    private static final String TIMEOUT = "timeout";
    private static final String FLUSH = "/v1/flush";
    private static final int LOGGED_CHARS_MAX = 300;

    private final AdminServer.Shared shared;
    private boolean asked;

    private AdminConnection(AdminServer.Shared shared) {
        this.shared = shared;
    }

    static void install(ChannelPipeline pipeline, AdminServer.Shared shared) {
        pipeline.addLast(TIMEOUT, new ReadTimeoutHandler(REQUEST_SECONDS_MAX, TimeUnit.SECONDS));
        pipeline.addLast(new HttpServerCodec());
        pipeline.addLast(new HttpObjectAggregator(BODY_BYTES_MAX, true));
        pipeline.addLast(new AdminConnection(shared));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        if (asked) {
            return; // the connection ends after the first answer
        }
        asked = true;
        context.pipeline()
                .replace(
                        TIMEOUT,
                        TIMEOUT,
                        new WriteTimeoutHandler(RESPONSE_SECONDS_MAX, TimeUnit.SECONDS));
        try {
            Received received =
                    new Received(
                            AdminGuard.client(context.channel()),
                            request.method().name(),
                            request.uri(),
                            request.content().toString(StandardCharsets.UTF_8));
            requireAcceptable(request, received);
            Callbacks.whenComplete(
                    shared.guard()
                            .login(
                                    context.channel(),
                                    request.headers().get(HttpHeaderNames.AUTHORIZATION)),
                    (login, failure) -> {
                        if (failure == null) {
                            submit(context, received, login);
                        } else {
                            refuseLogin(context, unwrapped(failure));
                        }
                    });
        } catch (AdminException e) {
            answer(context, e.reason().status(), error(e.getMessage()));
        }
    }

    /// A request that is not parsed yet: before the login, even "no such path" would tell too much.
    private record Received(InetSocketAddress client, String method, String uri, String body) {
        String rawPath() {
            return new QueryStringDecoder(uri).rawPath();
        }

        boolean isForConsole() {
            return WebApplication.serves(rawPath());
        }
    }

    /// What a worker is to do.
    private record Work(AdminRoute route, AdminRequest request, @Nullable String role) {
        String operation() {
            return route.method() + " " + route.path();
        }
    }

    private void requireAcceptable(FullHttpRequest request, Received received) {
        if (request.decoderResult().isFailure()) {
            throw AdminException.invalid("not a valid HTTP request");
        }
        String refusal =
                BrowserPolicy.refusal(
                        request, received.isForConsole(), shared.guard().requiresLogin());
        if (refusal != null) {
            throw new AdminException(AdminException.Reason.FORBIDDEN, refusal);
        }
    }

    private static void refuseLogin(ChannelHandlerContext context, Throwable failure) {
        if (failure instanceof CqlException e && e.code() != ErrorCode.OVERLOADED) {
            answer(
                    context,
                    AdminException.Reason.UNAUTHENTICATED.status(),
                    error("authentication failed: " + e.getMessage()));
        } else {
            answer(context, 503, error("the login could not be checked: " + failure.getMessage()));
        }
    }

    /// On any thread.
    private void submit(ChannelHandlerContext context, Received received, Login login) {
        try {
            shared.workers()
                    .execute(() -> {
                        RequestAccount account = openAccount(context.channel(), login);
                        try {
                            if (received.isForConsole()) {
                                serveConsole(context, received, login, account);
                            } else {
                                serve(context, received, login, account);
                            }
                        } finally { // the response is in memory until the connection ends
                            var _ =
                                    context.channel()
                                            .closeFuture()
                                            .addListener(_ -> account.close());
                        }
                    });
        } catch (RejectedExecutionException e) {
            LOG.debug("An admin request arrived during shutdown", e);
            answer(context, 503, error("The node is stopping"));
        }
    }

    /// By a worker.

    private RequestAccount openAccount(Channel channel, Login login) {
        String role = login.role();
        return new RequestAccount(
                shared.console().budget(),
                role != null ? role : channel,
                () -> {
                    if (!channel.isActive()) {
                        throw new CqlException(ErrorCode.OVERLOADED, "The client has disconnected");
                    }
                });
    }

    private void serveConsole(
            ChannelHandlerContext context, Received received, Login login, RequestAccount account) {
        WebApplication.Request request =
                new WebApplication.Request(
                        received.method(),
                        received.rawPath(),
                        received.body(),
                        login.role(),
                        received.client(),
                        () -> !context.channel().isActive());
        String operation = LogText.line(request.method() + " " + request.path(), LOGGED_CHARS_MAX);
        try (RequestAccount.Scope _ = account.enter()) {
            login.checkAccess();
            Callbacks.whenComplete(
                    shared.console().respond(request),
                    (response, failure) -> {
                        if (failure == null) {
                            FullHttpResponse http = encode(response);
                            BrowserPolicy.restrict(http.headers());
                            send(context, http);
                        } else {
                            fail(context, operation, failure);
                        }
                    });
        } catch (CqlException e) {
            answer(context, status(e), error(e.getMessage()));
        } catch (IOException | RuntimeException e) {
            fail(context, operation, e);
        }
    }

    /// By a worker.
    private void serve(
            ChannelHandlerContext context, Received received, Login login, RequestAccount account) {
        String operation =
                LogText.line(
                        AdminRequest.withoutKeys(
                                "%s %s %s"
                                        .formatted(
                                                received.method(), received.uri(), received.body())
                                        .strip()),
                        LOGGED_CHARS_MAX);
        Work work;
        try {
            shared.guard().authorize(login, received.method());
            work = account.run(() -> workOf(received, login));
            shared.guard().authorize(login, work.route());
            shared.guard().audit(login, received.client(), operation, null);
        } catch (CqlException e) {
            shared.guard().audit(login, received.client(), operation, e.getMessage());
            answer(context, status(e), error(e.getMessage()));
            return;
        } catch (AdminException e) {
            shared.guard().audit(login, received.client(), operation, null);
            answer(context, e.reason().status(), error(e.getMessage()));
            return;
        } catch (RuntimeException e) {
            LOG.warn("{} failed", operation, e);
            answer(context, 500, error(text(e)));
            return;
        }
        run(context, work);
    }

    private static int status(CqlException refusal) {
        return switch (refusal.code()) {
            case INVALID -> HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE.code();
            case OVERLOADED -> HttpResponseStatus.SERVICE_UNAVAILABLE.code();
            default -> AdminException.Reason.FORBIDDEN.status();
        };
    }

    private Work workOf(Received received, Login login) {
        QueryStringDecoder uri = decoder(received.uri());
        AdminRoute route = route(received.method(), uri.path());
        AdminRequest wanted =
                AdminRequest.parse(uri.parameters(), received.body(), route.parameters());
        return new Work(route, wanted, login.role());
    }

    private static QueryStringDecoder decoder(String uri) {
        try {
            QueryStringDecoder decoder = new QueryStringDecoder(uri);
            var _ = decoder.parameters(); // decoded now, so that what is wrong is found here
            return decoder;
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid("the query cannot be decoded: ", e);
        }
    }

    private AdminRoute route(String method, String path) {
        Map<String, AdminRoute> methods = shared.routes().get(path);
        if (methods == null) {
            throw new AdminException(
                    AdminException.Reason.NO_PATH, "there is no path %s".formatted(path));
        }
        AdminRoute route = methods.get(method);
        if (route == null) {
            throw new AdminException(
                    AdminException.Reason.NO_METHOD,
                    "%s takes %s, not %s"
                            .formatted(
                                    path,
                                    String.join(", ", methods.keySet().stream().sorted().toList()),
                                    method));
        }
        return route;
    }

    /// By a worker.
    private void run(ChannelHandlerContext context, Work work) {
        long begun = shared.nanoTime().getAsLong();
        CompletionStage<? extends Json> stage;
        try {
            stage = work.route().action().run(work.request());
        } catch (IOException | RuntimeException e) {
            fail(context, work.operation(), e);
            return;
        }
        Callbacks.whenComplete(
                stage,
                (answer, failure) -> {
                    if (failure == null) {
                        logChange(context, work, answer, shared.nanoTime().getAsLong() - begun);
                        answer(context, 200, answer);
                    } else {
                        fail(context, work.operation(), failure);
                    }
                });
    }

    /// So that it can be found out who deleted a snapshot. A flush tells of itself, and may be asked for by a
    /// script every second.
    private static void logChange(
            ChannelHandlerContext context, Work work, Json answer, long nanos) {
        AdminRoute route = work.route();
        if (route.method().equals("GET") || route.path().equals(FLUSH)) {
            return;
        }
        LOG.info(
                "{} {} {} by {} in {} ms: {}",
                route.method(),
                route.path(),
                LogText.line(work.request().toString(), LOGGED_CHARS_MAX),
                work.role() == null
                        ? client(context)
                        : LogText.line(work.role(), LOGGED_CHARS_MAX) + " at " + client(context),
                TimeUnit.NANOSECONDS.toMillis(nanos),
                route.isRestricted() ? "done" : LogText.line(answer.text(), LOGGED_CHARS_MAX));
    }

    private static String client(ChannelHandlerContext context) {
        return context.channel().remoteAddress() instanceof InetSocketAddress address
                ? address.getAddress().getHostAddress() + ":" + address.getPort()
                : "?";
    }

    private static Throwable unwrapped(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    private void fail(ChannelHandlerContext context, String operation, Throwable failure) {
        Throwable cause = unwrapped(failure);
        if (cause instanceof AdminException refused) {
            answer(context, refused.reason().status(), error(refused.getMessage()));
            return;
        }
        LOG.warn("{} failed", operation, cause);
        answer(context, 500, error(text(cause)));
    }

    /// What an exception says, and which one it is where that is all that is known.
    private static String text(Throwable cause) {
        boolean saysAll = cause instanceof IOException && !(cause instanceof FileSystemException);
        String message = saysAll ? cause.getMessage() : null;
        return message == null ? cause.toString() : message;
    }

    private static Json error(@Nullable String message) {
        return Json.object().put("error", message);
    }

    private static void answer(ChannelHandlerContext context, int status, Json answer) {
        send(context, encode(WebApplication.Response.json(status, answer)));
    }

    private static FullHttpResponse encode(WebApplication.Response answer) {
        int status = answer.status();
        ByteBuf content = Unpooled.wrappedBuffer(answer.body());
        FullHttpResponse response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), content);
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, answer.contentType())
                .set(HttpHeaderNames.CONTENT_LENGTH, content.readableBytes())
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE)
                .set("x-content-type-options", "nosniff");
        if (status == AdminException.Reason.UNAUTHENTICATED.status()) {
            response.headers()
                    .set(
                            HttpHeaderNames.WWW_AUTHENTICATE,
                            "Basic realm=\"Helenus\", charset=\"UTF-8\"");
        }
        return response;
    }

    private static void send(ChannelHandlerContext context, FullHttpResponse response) {
        var _ = context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("Closing an admin connection", cause);
        var _ = context.close();
    }
}
