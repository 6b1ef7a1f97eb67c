package io.helenus.tools.command.trigger;

import io.helenus.tls.HttpRoute;
import io.helenus.tools.lib.cli.CommandFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/// Posts batches to the handler. No message has the URL's path or query, or a header: they may be secrets. Any thread.
final class HttpEndpoint implements Endpoint, AutoCloseable {
    static final String URL_VARIABLE = "HELENUS_TRIGGER_ENDPOINT";
    static final String HEADERS_VARIABLE = "HELENUS_TRIGGER_HEADERS";

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final URI uri;
    private final @Nullable Path headerFile;
    private final Duration timeout;
    private final HttpRoute route;
    private final HttpClient client;
    private final Consumer<String> log;

    /// Has the URL and the headers.
    private volatile HttpRequest.Builder template;

    /// @throws IllegalArgumentException if the URL is missing or invalid
    HttpEndpoint(TriggerOptions options, Map<String, String> variables, Consumer<String> log) {
        this.log = log;
        uri = parse(options.endpoint != null ? options.endpoint : variables.get(URL_VARIABLE));
        headerFile = options.headerFile;
        timeout = Duration.ofSeconds(options.timeoutSeconds);
        template =
                headerFile != null
                        ? template(headerFile)
                        : template(
                                variables.getOrDefault(HEADERS_VARIABLE, ""),
                                "$" + HEADERS_VARIABLE);
        try {
            route = HttpRoute.of(variables, options.endpointCa);
            // Shorter than the request's timeout, which counts against the records.
            Duration connect = timeout.dividedBy(2);
            client =
                    route.clientBuilder()
                            .connectTimeout(
                                    connect.compareTo(CONNECT_TIMEOUT) < 0
                                            ? connect
                                            : CONNECT_TIMEOUT)
                            .build();
        } catch (IOException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()), e);
        }
    }

    private static URI parse(@Nullable String url) {
        if (url == null) {
            throw new IllegalArgumentException(
                    "give the handler's URL with --endpoint or $" + URL_VARIABLE);
        }
        try {
            URI uri = new URI(url);
            boolean isHttp = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            if (isHttp
                    && uri.getHost() != null
                    && uri.getUserInfo() == null
                    && uri.getPort() <= 0xFFFF) {
                return uri;
            }
        } catch (URISyntaxException _) {
            // Its message would show the URL.
        }
        throw new IllegalArgumentException(
                "the endpoint must be http[s]://HOST[:PORT][/PATH], without a login; put Authorization in --header-file");
    }

    private HttpRequest.Builder template(Path file) {
        try {
            return template(Files.readString(file), file.toString());
        } catch (IOException e) {
            throw CommandFailure.ofFile("read", file, e);
        }
    }

    private HttpRequest.Builder template(String headers, String source) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).header("Content-Type", "application/json");
        List<String> lines = headers.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String[] header = lines.get(i).split(":", 2);
            try {
                if (!lines.get(i).isBlank()) {
                    request.setHeader(
                            header.length == 2 ? header[0].strip() : "",
                            header[header.length - 1].strip());
                }
            } catch (IllegalArgumentException _) { // its message would show the header
                throw new CommandFailure(
                        "line %s of %s is not 'Name: value', or sets a header that HTTP reserves"
                                .formatted(i + 1, source));
            }
        }
        return request;
    }

    @Override
    public Outcome post(List<EventRecord> batch) {
        HttpRequest request =
                route.request(template.copy().POST(BodyPublishers.ofByteArray(event(batch))));
        CompletableFuture<HttpResponse<byte[]>> exchange =
                client.sendAsync(
                        request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), BODY_BYTES_MAX));
        try {
            HttpResponse<byte[]> response =
                    exchange.copy().orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).join();
            if (response.statusCode() == 401 || response.statusCode() == 403) {
                reloadHeaders();
            }
            boolean hasError = response.headers().firstValue("X-Amz-Function-Error").isPresent();
            return Outcome.of(response.statusCode(), hasError, response.body(), batch);
        } catch (CompletionException e) {
            boolean _ = exchange.cancel(true);
            return outcome(Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    private static byte[] event(List<EventRecord> batch) {
        ByteArrayOutputStream event = new ByteArrayOutputStream();
        event.writeBytes("{\"Records\":[".getBytes(StandardCharsets.UTF_8));
        for (int i = 0; i < batch.size(); i++) {
            event.writeBytes(batch.get(i).json());
            event.write(i + 1 < batch.size() ? ',' : ']');
        }
        event.write('}');
        return event.toByteArray();
    }

    /// The secret may have been rotated. A pipe cannot be read again.
    private void reloadHeaders() {
        try {
            if (headerFile != null && Files.isRegularFile(headerFile)) {
                template = template(headerFile);
            }
        } catch (CommandFailure e) {
            log.accept(e.getMessage() + "; keeping the previous headers");
        }
    }

    /// A record can make the handler hang or crash, so a request that was sent and got no response has failed.
    private Outcome outcome(Throwable failure) {
        return switch (failure) {
            case ConnectException _, HttpConnectTimeoutException _ ->
                    Outcome.unavailable("cannot connect" + route.throughProxy(uri));
            case SSLHandshakeException _ ->
                    Outcome.unavailable(
                            HttpRoute.isUntrusted(failure)
                                    ? "its certificate is not trusted or not for this host (--endpoint-ca)"
                                    : "the TLS handshake failed");
            case IOException _
                    when String.valueOf(failure.getMessage()).startsWith("Tunnel failed") ->
                    Outcome.unavailable("cannot connect" + route.throughProxy(uri));
            case TimeoutException _ ->
                    Outcome.failed(
                            "no response within %s s (--timeout)".formatted(timeout.toSeconds()));
            default ->
                    Outcome.failed(
                            "the connection broke, or the response is not HTTP or exceeds 6 MB");
        };
    }

    @Override
    public void close() {
        client.shutdownNow();
    }

    @Override
    public String toString() {
        return uri.getScheme() + "://" + uri.getAuthority();
    }
}
