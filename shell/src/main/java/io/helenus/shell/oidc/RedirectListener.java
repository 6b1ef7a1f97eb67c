package io.helenus.shell.oidc;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/// Receives the browser's redirect at the end of the authorization code flow, on a loopback port (RFC 8252).
final class RedirectListener implements AutoCloseable {
    private static final int WAIT_MINUTES = 10;

    private final URI uri;
    private final String state;
    private final HttpServer server;
    private final BlockingQueue<Map<String, String>> received = new ArrayBlockingQueue<>(1);

    /// @param state a request without it is refused, and does not end the wait
    RedirectListener(URI uri, String state) throws IOException {
        this.uri = uri;
        this.state = state;
        try {
            server = HttpServer.create(new InetSocketAddress(uri.getHost(), uri.getPort()), 0);
        } catch (IOException e) {
            throw new IOException(
                    "cannot listen at %s (%s); choose another --redirect-uri"
                            .formatted(uri, e.getMessage()),
                    e);
        }
        server.createContext("/", this::handle);
        server.setExecutor(Thread::startVirtualThread);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        Map<String, String> parameters = new HashMap<>();
        String query = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
        for (String pair : query.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2) {
                parameters.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            }
        }
        boolean isExpected = state.equals(parameters.get("state"));
        byte[] page =
                (isExpected
                                ? "Close this tab, and return to helenus login.\n"
                                : "This request does not belong to the running helenus login.\n")
                        .getBytes(StandardCharsets.UTF_8);
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            exchange.sendResponseHeaders(isExpected ? 200 : 400, page.length);
            exchange.getResponseBody().write(page);
        } finally {
            boolean _ = isExpected && received.offer(parameters);
        }
    }

    /// The query parameters of the redirect.
    Map<String, String> await() throws IOException, InterruptedException {
        Map<String, String> parameters = received.poll(WAIT_MINUTES, TimeUnit.MINUTES);
        if (parameters == null) {
            throw new IOException(
                    "the browser did not return to %s within %s minutes"
                            .formatted(uri, WAIT_MINUTES));
        }
        return parameters;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
