package io.helenus.shell.oidc;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.helenus.tls.HttpRoute;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Sends requests to a provider, each within a deadline, and parses the responses. It follows no redirect.
record ProviderHttp(HttpRoute route) {
    private static final int TIMEOUT_SECONDS = 10;
    private static final int BYTES_MAX = 1 << 20;
    private static final int TOO_MANY_REQUESTS = 429;

    /// The provider did not respond, or is overloaded. A later request may succeed.
    static final class UnavailableException extends IOException {
        UnavailableException(String message) {
            super(message);
        }
    }

    Map<String, String> get(URI url) throws IOException {
        return send(HttpRequest.newBuilder(url), false);
    }

    /// @return also the members of an OAuth error
    Map<String, String> post(URI url, Map<String, String> form, @Nullable String authorization)
            throws IOException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(url)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString(encoded(form)));
        if (authorization != null) {
            request.header("Authorization", authorization);
        }
        return send(request, true);
    }

    static String encoded(Map<String, String> form) {
        return form.entrySet().stream()
                .map(each -> each.getKey() + "=" + encoded(each.getValue()))
                .collect(Collectors.joining("&"));
    }

    static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    private Map<String, String> send(HttpRequest.Builder builder, boolean acceptsError)
            throws IOException {
        HttpRequest request = route.request(builder.header("Accept", "application/json"));
        String failed =
                "the request to %s%s failed: "
                        .formatted(request.uri(), route.throughProxy(request.uri()));
        HttpResponse<byte[]> response = exchange(request, failed);
        int status = response.statusCode();
        if (status >= HttpURLConnection.HTTP_INTERNAL_ERROR || status == TOO_MANY_REQUESTS) {
            throw new UnavailableException(failed + "status " + status);
        } else if (status == HttpURLConnection.HTTP_PROXY_AUTH) {
            throw new IOException(failed + HttpRoute.PROXY_LOGIN_FAILED);
        }
        try {
            Map<String, String> members = members(response.body());
            if (status == HttpURLConnection.HTTP_OK
                    || (acceptsError && members.containsKey("error"))) {
                return members;
            }
            throw new IOException(failed + "status " + status);
        } catch (JsonProcessingException _) { // its message could quote a token
            throw new IOException(failed + "status " + status + ", and the response is not JSON");
        }
    }

    private HttpResponse<byte[]> exchange(HttpRequest request, String failed) throws IOException {
        HttpClient http = route.clientBuilder().build();
        try {
            return http.sendAsync(
                            request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), BYTES_MAX))
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException _) {
            throw new UnavailableException(failed + "no response within " + TIMEOUT_SECONDS + " s");
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            if (HttpRoute.isUntrusted(cause)) {
                throw new UntrustedProviderException(
                        "%sits certificate is not trusted by %s (%s); name its CA with `helenus login --ca-file`"
                                .formatted(
                                        failed,
                                        Objects.toString(route.caBundle(), "Java's trust store"),
                                        cause.getMessage()));
            }
            throw new UnavailableException(failed + cause);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(failed + "interrupted");
        } finally {
            http.shutdownNow();
        }
    }

    /// The scalar members of a JSON object, and its arrays with their strings separated by spaces, as OAuth lists scopes.
    static Map<String, String> members(byte[] json) throws IOException {
        Map<String, String> members = new HashMap<>();
        try (JsonParser parser = new JsonFactory().createParser(json)) {
            boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
            while (isObject && parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                JsonToken value = Objects.requireNonNull(parser.nextToken());
                if (value == JsonToken.START_ARRAY) {
                    members.put(name, strings(parser));
                } else if (value.isScalarValue() && value != JsonToken.VALUE_NULL) {
                    members.put(name, parser.getText());
                }
                parser.skipChildren();
            }
        }
        return members;
    }

    private static String strings(JsonParser array) throws IOException {
        StringJoiner strings = new StringJoiner(" ");
        while (array.nextToken() != JsonToken.END_ARRAY) {
            if (array.hasToken(JsonToken.VALUE_STRING)) {
                strings.add(array.getText());
            }
            array.skipChildren();
        }
        return strings.toString();
    }
}
