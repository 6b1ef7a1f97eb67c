package io.helenus.tools.command.security;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/// An identity provider on loopback that records the forms that it receives, and sends scripted responses.
final class MockProvider implements AutoCloseable {
    /// @param status 0 closes the connection without a response
    /// @param json with single quotes
    private record Response(int status, String json) {}

    /// Each with its `Authorization` header, if it had one.
    final List<Map<String, String>> forms = new CopyOnWriteArrayList<>();

    volatile String issuer;

    /// More members of the discovery document, each followed by a comma.
    volatile String discovery = "";

    private final Queue<Response> script = new ConcurrentLinkedQueue<>();
    private final HttpServer server;

    MockProvider(HttpServer server) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer = "http://localhost:" + port();
        server.createContext("/", this::handle);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    MockProvider then(int status, String json) {
        script.add(new Response(status, json));
        return this;
    }

    MockProvider thenDeviceCode(String urlMember) {
        return then(
                200,
                "{'device_code': 'd', 'user_code': 'AB-CD', 'expires_in': 100, 'interval': 1, '%s': 'PAGE'}"
                        .formatted(urlMember));
    }

    /// @return the ID token
    String thenTokens(long secondsLeft, String refreshToken) {
        String claims = "{\"exp\": %s}".formatted(Instant.now().getEpochSecond() + secondsLeft);
        String token =
                "eyJh.%s.c"
                        .formatted(
                                Base64.getUrlEncoder()
                                        .withoutPadding()
                                        .encodeToString(claims.getBytes(StandardCharsets.UTF_8)));
        then(200, "{'id_token': '%s', 'refresh_token': '%s'}".formatted(token, refreshToken));
        return token;
    }

    private void handle(HttpExchange call) throws IOException {
        try (call) {
            Response response;
            if (call.getRequestMethod().equals("GET")) {
                String device = "'device_authorization_endpoint': '@/device',";
                String rest =
                        "'issuer': '@', 'authorization_endpoint': '@/auth?p=1', 'token_endpoint': '@/token'";
                response =
                        new Response(
                                200, ("{" + discovery + device + rest + "}").replace("@", issuer));
            } else {
                Map<String, String> form =
                        decode(
                                new String(
                                        call.getRequestBody().readAllBytes(),
                                        StandardCharsets.UTF_8));
                form.compute("Authorization", (name, _) -> call.getRequestHeaders().getFirst(name));
                forms.add(form);
                response = script.remove();
            }
            if (response.status() != 0) {
                call.sendResponseHeaders(response.status(), 0);
                call.getResponseBody()
                        .write(response.json().replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    static Map<String, String> decode(String form) {
        Map<String, String> values = new HashMap<>();
        for (String pair : form.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            values.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        return values;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
