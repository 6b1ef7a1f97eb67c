package io.helenus.shell.oidc;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.helenus.tls.HttpRoute;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// An OpenID Connect provider, as a command-line client uses it. No message of an exception contains a token or secret.
public final class IdentityProvider {
    /// For a provider without the device flow. The port is fixed because some providers compare it with the registered one.
    public static final String DEFAULT_REDIRECT_URI = "http://localhost:8400/callback";

    private static final String DEVICE_ENDPOINT = "device_authorization_endpoint";
    private static final String TOKEN_ENDPOINT = "token_endpoint";
    private static final long POLL_SECONDS = 5;
    private static final Base64.Encoder BASE64_URL = Base64.getUrlEncoder().withoutPadding();

    /// A client's registration at a provider.
    ///
    /// @param secret null for a public client
    /// @param caFile the certificates to trust for the provider; null for Java's trust store
    public record Client(String issuer, String id, @Nullable String secret, @Nullable Path caFile) {
        @Override
        public String toString() {
            return "Client[issuer=" + issuer + ", id=" + id + "]";
        }
    }

    /// @param refreshToken null if the provider has issued none
    /// @param expiresSeconds of the ID token, since 1970
    public record Tokens(String idToken, @Nullable String refreshToken, long expiresSeconds) {
        @Override
        public String toString() {
            return "Tokens[expiresSeconds=" + expiresSeconds + "]";
        }
    }

    /// Waits between two polls.
    @FunctionalInterface
    public interface Pause {
        void sleep(long nanos) throws InterruptedException;
    }

    private final Client client;
    private final String issuer;
    private final ProviderHttp http;
    private final Map<String, String> discovery;

    /// Fetches the discovery document.
    ///
    /// @param variables the environment, for its proxy
    public IdentityProvider(Client client, Map<String, String> variables) throws IOException {
        this.client = client;
        issuer = client.issuer();
        http = new ProviderHttp(HttpRoute.of(variables, client.caFile()));
        discovery =
                http.get(
                        secure(
                                issuer.replaceFirst("/$", "")
                                        + "/.well-known/openid-configuration"));
        if (!issuer.equals(discovery.get("issuer"))) {
            throw new IOException(
                    "the discovery document of %s is for the issuer '%s'"
                            .formatted(issuer, shown(discovery.getOrDefault("issuer", ""))));
        }
    }

    public Client client() {
        return client;
    }

    /// Google and Cognito refuse `offline_access`, and issue refresh tokens without it.
    public String defaultScope() {
        return supports("scopes_supported", "offline_access") ? "openid offline_access" : "openid";
    }

    /// True also if the discovery document has no such list.
    private boolean supports(String list, String value) {
        return List.of(discovery.getOrDefault(list, value).split(" ", -1)).contains(value);
    }

    /// Runs the device flow, or the authorization code flow if the provider has no device flow. Both use PKCE, which a
    /// provider may require of a client in every flow.
    ///
    /// @param redirectUri if not empty, chooses the authorization code flow
    /// @param prompt shows the user what to do
    public Tokens logIn(String scope, String redirectUri, Consumer<String> prompt, Pause pause)
            throws IOException, InterruptedException {
        String verifier = random();
        Map<String, String> request =
                Map.of(
                        "scope",
                        scope,
                        "code_challenge",
                        challenge(verifier),
                        "code_challenge_method",
                        "S256");
        Map<String, String> response =
                redirectUri.isEmpty() && discovery.containsKey(DEVICE_ENDPOINT)
                        ? deviceFlow(request, verifier, prompt, pause)
                        : codeFlow(
                                request,
                                verifier,
                                redirectUri.isEmpty() ? DEFAULT_REDIRECT_URI : redirectUri,
                                prompt);
        return tokens(response, null);
    }

    /// RFC 8628. It polls until the user has decided or the code has expired.
    private Map<String, String> deviceFlow(
            Map<String, String> request, String verifier, Consumer<String> prompt, Pause pause)
            throws IOException, InterruptedException {
        Map<String, String> device = post(DEVICE_ENDPOINT, request);
        Map<String, String> grant =
                Map.of(
                        "grant_type",
                        "urn:ietf:params:oauth:grant-type:device_code",
                        "device_code",
                        required(device, "device_code"),
                        "code_verifier",
                        verifier);
        // The second is Google's spelling.
        String url =
                device.getOrDefault("verification_uri_complete", device.get("verification_url"));
        prompt.accept(
                "Open %s and confirm the code %s"
                        .formatted(
                                shown(url == null ? required(device, "verification_uri") : url),
                                shown(required(device, "user_code"))));
        long interval =
                device.containsKey("interval")
                        ? Math.max(1, seconds(device, "interval"))
                        : POLL_SECONDS;
        String lastFailure = "";
        for (long left = seconds(device, "expires_in"); left > 0; ) {
            pause.sleep(TimeUnit.SECONDS.toNanos(Math.min(interval, left)));
            left -= interval;
            try {
                Map<String, String> response = post(TOKEN_ENDPOINT, grant);
                switch (response.getOrDefault("error", "")) {
                    case "authorization_pending" -> {}
                    case "slow_down" -> interval += POLL_SECONDS;
                    default -> {
                        return response;
                    }
                }
                lastFailure = "";
            } catch (ProviderHttp.UnavailableException e) {
                interval *= 2;
                lastFailure = "; " + e.getMessage();
            }
        }
        throw new IOException("the code expired before it was confirmed" + lastFailure);
    }

    /// RFC 8252: the browser brings the code to a loopback port of this process.
    private Map<String, String> codeFlow(
            Map<String, String> request,
            String verifier,
            String redirectUri,
            Consumer<String> prompt)
            throws IOException, InterruptedException {
        String state = random();
        Map<String, String> query = new HashMap<>(request);
        query.put("response_type", "code");
        query.put("client_id", client.id());
        query.put("redirect_uri", redirectUri);
        query.put("state", state);
        URI page = endpoint("authorization_endpoint");
        Map<String, String> redirect;
        try (RedirectListener listener = new RedirectListener(loopback(redirectUri), state)) {
            prompt.accept(
                    "Open %s%s%s in a browser on this machine. The provider must allow the redirect URI %s"
                            .formatted(
                                    page,
                                    page.getRawQuery() == null ? "?" : "&",
                                    ProviderHttp.encoded(query),
                                    redirectUri));
            redirect = listener.await();
        }
        String sender = redirect.getOrDefault("iss", issuer);
        if (!sender.equals(issuer)) {
            throw new IOException(
                    "the browser returned from the issuer '%s', not from %s"
                            .formatted(shown(sender), issuer));
        }
        return post(
                TOKEN_ENDPOINT,
                Map.of(
                        "grant_type",
                        "authorization_code",
                        "code",
                        required(redirect, "code"),
                        "redirect_uri",
                        redirectUri,
                        "code_verifier",
                        verifier));
    }

    /// Some providers return an ID token only if the request repeats the scope. Others refuse a scope that they did not
    /// grant in full.
    ///
    /// @return the response, for [#tokens]; it may have a new refresh token even without an ID token
    Map<String, String> refresh(String refreshToken, String scope) throws IOException {
        Map<String, String> grant =
                new HashMap<>(Map.of("grant_type", "refresh_token", "refresh_token", refreshToken));
        grant.put("scope", scope);
        Map<String, String> response = post(TOKEN_ENDPOINT, grant);
        if ("invalid_scope".equals(response.get("error"))) {
            grant.remove("scope");
            response = post(TOKEN_ENDPOINT, grant);
        }
        requireSuccess(response);
        return response;
    }

    /// Does nothing if the provider has no endpoint for it.
    void revoke(String refreshToken) throws IOException {
        if (discovery.containsKey("revocation_endpoint")) {
            requireSuccess(post("revocation_endpoint", Map.of("token", refreshToken)));
        }
    }

    Tokens tokens(Map<String, String> response, @Nullable String oldRefreshToken)
            throws IOException {
        String token = required(response, "id_token");
        try {
            byte[] claims = Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]);
            return new Tokens(
                    token,
                    response.getOrDefault("refresh_token", oldRefreshToken),
                    seconds(ProviderHttp.members(claims), "exp"));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | JsonProcessingException _) {
            throw new IOException("the ID token of " + issuer + " is not a signed JWT");
        }
    }

    private void requireSuccess(Map<String, String> response) throws IOException {
        String error = response.get("error");
        if (error != null) {
            String description = response.get("error_description");
            String reason = description == null ? error : error + ", " + description;
            boolean lacksSecret =
                    client.secret() == null
                            && (error.endsWith("_client") || reason.contains("client_secret"));
            throw new IOException(
                    "%s refused the request: %s%s"
                            .formatted(
                                    issuer,
                                    shown(reason),
                                    lacksSecret
                                            ? " (if the client has a secret, give it to `helenus login` with --client-secret-file)"
                                            : ""));
        }
    }

    private String required(Map<String, String> response, String name) throws IOException {
        requireSuccess(response);
        String value = response.get(name);
        if (value == null) {
            throw new IOException("the response of %s has no %s".formatted(issuer, name));
        }
        return value;
    }

    private long seconds(Map<String, String> response, String name) throws IOException {
        try {
            return (long) Double.parseDouble(required(response, name));
        } catch (NumberFormatException _) {
            throw new IOException("%s in the response of %s is no number".formatted(name, issuer));
        }
    }

    private Map<String, String> post(String endpoint, Map<String, String> parameters)
            throws IOException {
        Map<String, String> form = new HashMap<>(parameters);
        form.put("client_id", client.id());
        String secret = client.secret();
        String authorization = null;
        if (secret != null) {
            if (supports("token_endpoint_auth_methods_supported", "client_secret_post")) {
                form.put("client_secret", secret);
            } else {
                String pair =
                        ProviderHttp.encoded(client.id()) + ":" + ProviderHttp.encoded(secret);
                byte[] bytes = pair.getBytes(StandardCharsets.US_ASCII);
                authorization = "Basic " + Base64.getEncoder().encodeToString(bytes);
            }
        }
        return http.post(endpoint(endpoint), form, authorization);
    }

    private URI endpoint(String name) throws IOException {
        return secure(required(discovery, name));
    }

    private URI secure(String url) throws IOException {
        URI uri = parse(url);
        if (uri == null
                || !(url.startsWith("https:")
                        || (issuer.startsWith("http:") && isPlainLoopback(uri)))) {
            throw new IOException(
                    "'%s' must be an HTTPS URL, or HTTP on a loopback address"
                            .formatted(shown(url)));
        }
        return uri;
    }

    private static URI loopback(String redirectUri) throws IOException {
        URI uri = parse(redirectUri);
        if (uri == null || !isPlainLoopback(uri) || uri.getPort() < 1) {
            throw new IOException(
                    "the redirect URI is '%s', must be HTTP on a loopback address with a port, such as %s"
                            .formatted(shown(redirectUri), DEFAULT_REDIRECT_URI));
        }
        return uri;
    }

    /// Null unless it is a URL with a host and a possible port.
    private static @Nullable URI parse(String url) {
        try {
            URI uri = new URI(url);
            return uri.getHost() == null || uri.getPort() > 0xFFFF ? null : uri;
        } catch (URISyntaxException _) {
            return null;
        }
    }

    private static boolean isPlainLoopback(URI uri) {
        return "http".equals(uri.getScheme()) && isLoopback(uri.getHost());
    }

    /// It resolves no name.
    public static boolean isLoopback(String host) {
        try {
            return host.equals("localhost") || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    private static String random() {
        byte[] bytes = new byte[32];
        new SecureRandom().nextBytes(bytes);
        return BASE64_URL.encodeToString(bytes);
    }

    private static String challenge(String verifier) {
        try {
            return BASE64_URL.encodeToString(
                    MessageDigest.getInstance("SHA-256")
                            .digest(verifier.getBytes(StandardCharsets.US_ASCII)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    /// Without control characters, which a terminal would obey.
    private static String shown(String text) {
        return text.replaceAll("\\p{Cc}", " ");
    }
}
