package io.helenus.tools.command.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.helenus.shell.oidc.IdentityProvider;
import io.helenus.shell.oidc.TokenFile;
import io.helenus.testing.TestAuthority;
import io.helenus.testing.TestProxy;
import io.helenus.tls.KeyStoreSource;
import io.helenus.tls.TlsClients;
import io.helenus.tools.lib.cli.Context;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `helenus login` and the refresh of its token, against the documented behaviour of common providers.
final class LoginCommandTest {
    @TempDir Path home;
    private final MockProvider provider = new MockProvider(HttpServer.create());
    private final Map<String, String> variables = new HashMap<>();
    private final List<Long> pauseSeconds = new ArrayList<>();

    LoginCommandTest() throws IOException {}

    @AfterEach
    void stopProvider() {
        provider.close();
    }

    private TokenFile file() {
        return new TokenFile(home.resolve("token"), variables);
    }

    private String run(int status, String... arguments) throws Exception {
        variables.put(TokenFile.VARIABLE, file().path().toString());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int actual =
                new LoginCommand()
                        .run(
                                List.of(arguments),
                                new Context(out, out, variables, Optional.empty()));
        String output = bytes.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(output).isEqualTo(status);
        return output;
    }

    private IdentityProvider.Client client(@Nullable String secret) {
        return new IdentityProvider.Client(provider.issuer, "db", secret, null);
    }

    private String logIn(String redirectUri, Consumer<String> prompt) throws Exception {
        return new IdentityProvider(client(null), Map.of())
                .logIn(
                        "openid",
                        redirectUri,
                        prompt,
                        nanos -> pauseSeconds.add(TimeUnit.NANOSECONDS.toSeconds(nanos)))
                .idToken();
    }

    private void saveExpired(@Nullable String secret) throws IOException {
        file().save(
                        new TokenFile.Login(client(secret), "openid offline_access", "", List.of()),
                        new IdentityProvider.Tokens("a.b.c", "r1", 1));
    }

    private static void assertPkce(Map<String, String> request, Map<String, String> grant)
            throws Exception {
        assertThat(grant.get("code_verifier")).matches("[\\w-]{43,128}");
        byte[] digest =
                MessageDigest.getInstance("SHA-256")
                        .digest(grant.get("code_verifier").getBytes(StandardCharsets.UTF_8));
        assertThat(request)
                .containsEntry("code_challenge_method", "S256")
                .containsEntry(
                        "code_challenge",
                        Base64.getUrlEncoder().withoutPadding().encodeToString(digest));
    }

    @Test
    void theDeviceFlowUsesPkceAndSlowsDownAfterFailures() throws Exception {
        String token =
                provider.thenDeviceCode("verification_uri")
                        .then(428, "{'error': 'authorization_pending'}")
                        .then(0, "")
                        .then(503, "<html>")
                        .then(400, "{'error': 'slow_down'}")
                        .thenTokens(600, "r");
        assertThat(logIn("", _ -> {})).isEqualTo(token);
        assertThat(pauseSeconds).containsExactly(1L, 1L, 2L, 4L, 9L);
        assertPkce(provider.forms.getFirst(), provider.forms.getLast());
    }

    @Test
    void pollingEndsWhenTheCodeExpires() {
        provider.thenDeviceCode("verification_uri");
        for (int i = 0; i < 7; i++) {
            provider.then(503, "");
        }
        assertThatThrownBy(() -> logIn("", _ -> {}))
                .hasMessageContainingAll("the code expired", "status 503");
        assertThat(pauseSeconds).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 37L);
    }

    @Test
    @Tag("ci")
    void googleGetsItsScopesAndTheSecret() throws Exception {
        provider.discovery = "'scopes_supported': ['openid', 'email', 'profile'],";
        provider.thenDeviceCode("verification_url")
                .then(
                        400,
                        "{'error': 'invalid_request', 'error_description': 'client_secret is missing'}");
        assertThat(run(1, "--issuer", provider.issuer, "--client-id", "db"))
                .contains("--client-secret-file");

        provider.forms.clear();
        variables.put("HELENUS_CLIENT_SECRET", "s&1");
        provider.thenDeviceCode("verification_url").thenTokens(-1, "r");
        assertThat(run(0, "--issuer", provider.issuer, "--client-id", "db"))
                .contains("Open PAGE and confirm the code AB-CD")
                .doesNotContain("s&1");
        variables.clear();
        String renewed = provider.thenTokens(600, "r");
        assertThat(file().token()).isEqualTo(renewed);
        assertThat(provider.forms)
                .hasSize(3)
                .allMatch(form -> "s&1".equals(form.get("client_secret")));
        assertThat(provider.forms.getFirst()).containsEntry("scope", "openid");
        assertThat(String.valueOf(file().login())).doesNotContain("s&1");

        provider.then(400, "{'error': 'access_denied'}").then(400, "{'error': 'access_denied'}");
        run(1, "--client-id", "other");
        assertThat(provider.forms.getLast()).doesNotContainKey("client_secret");
        run(
                1,
                "--client-secret-file",
                Files.writeString(home.resolve("secret"), "s2\n").toString());
        assertThat(provider.forms.getLast()).containsEntry("client_secret", "s2");
    }

    @Test
    void aSecretGoesInTheHeaderIfTheProviderTakesNoOther() throws Exception {
        provider.discovery = "'token_endpoint_auth_methods_supported': ['client_secret_basic'],";
        saveExpired("s:1");
        String token = provider.thenTokens(600, "r1");
        assertThat(file().token()).isEqualTo(token);
        assertThat(provider.forms.getFirst())
                .doesNotContainKey("client_secret")
                .containsEntry("Authorization", "Basic ZGI6cyUzQTE="); // db:s%3A1
    }

    @Test
    void aRotatedRefreshTokenSurvivesAResponseWithoutAnIdToken() throws Exception {
        saveExpired(null);
        provider.then(200, "{'access_token': 'opaque', 'refresh_token': 'r2'}");
        assertThatThrownBy(file()::token)
                .hasMessageContainingAll("has no id_token", "helenus login");
        String token = provider.then(400, "{'error': 'invalid_scope'}").thenTokens(600, "r3");
        assertThat(file().token()).isEqualTo(token);
        assertThat(provider.forms)
                .map(form -> form.get("refresh_token") + " " + form.get("scope"))
                .containsExactly("r1 openid offline_access", "r2 openid offline_access", "r2 null");
    }

    private static String freeRedirectUri() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "http://localhost:%s/callback".formatted(free.getLocalPort());
        }
    }

    private static Map<String, String> query(String prompt) {
        return MockProvider.decode(URI.create(prompt.split(" ", -1)[1]).getRawQuery());
    }

    private static int visit(String url) {
        try {
            return ((HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY))
                    .getResponseCode();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void theCodeFlowAcceptsOnlyItsOwnRedirect() throws Exception {
        String uri = freeRedirectUri();
        String token = provider.thenTokens(600, "r");
        Map<String, String> request = new HashMap<>();
        Consumer<String> browser =
                prompt -> {
                    request.putAll(query(prompt));
                    assertThat(visit(uri + "?code=stale&state=other")).isEqualTo(400);
                    assertThat(visit(uri + "?code=c%2B1&state=" + request.get("state")))
                            .isEqualTo(200);
                };
        assertThat(logIn(uri, browser)).isEqualTo(token);
        assertThat(request).containsEntry("p", "1").containsEntry("redirect_uri", uri);
        assertThat(provider.forms.getFirst())
                .containsEntry("code", "c+1")
                .containsEntry("redirect_uri", uri);
        assertPkce(request, provider.forms.getFirst());

        Map.of(
                        "error=access_denied",
                        "refused the request: access_denied",
                        "code=c&iss=x",
                        "from the issuer 'x'")
                .forEach((response, cause) ->
                        assertThatThrownBy(() ->
                                        logIn(
                                                uri,
                                                prompt ->
                                                        visit(
                                                                uri
                                                                        + "?"
                                                                        + response
                                                                        + "&state="
                                                                        + query(prompt)
                                                                                .get("state"))))
                                .hasMessageContaining(cause));
        assertThatThrownBy(() -> logIn("http://db.example.test:8400/", _ -> {}))
                .hasMessageContaining("loopback address");
        assertThat(provider.forms).hasSize(1);
    }

    @Test
    @Tag("ci")
    void aProviderBehindAProxyHasAPrivateAuthority() throws Exception {
        TestAuthority authority = TestAuthority.create(home, "ca");
        Path identity = authority.host("id", "id.example.test").keyAndCertificate();
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(
                new HttpsConfigurator(TlsClients.context(null, KeyStoreSource.of(identity, null))));
        try (MockProvider secure = new MockProvider(server);
                TestProxy proxy = new TestProxy(secure.port())) {
            secure.issuer = "https://id.example.test";
            variables.put("HTTPS_PROXY", "http://u:p@" + proxy.address());
            String[] login = {"--issuer", secure.issuer, "--client-id", "db"};
            assertThat(run(1, login))
                    .contains("through the proxy localhost", "not trusted", "--ca-file")
                    .doesNotContain("u:p");

            variables.put("SSL_CERTFILE", authority.certificate().toString());
            secure.thenDeviceCode("verification_uri").thenTokens(-1, "r");
            run(0, login);
            assertThat(secure.forms.getFirst()).containsEntry("scope", "openid offline_access");
            String other = TestAuthority.create(home, "other").certificate().toString();
            assertThat(run(1, "--ca-file", other)).contains("not trusted by " + other);

            variables.put("SSL_CERTFILE", other); // the cluster's, as a tool has it
            String renewed = secure.thenTokens(600, "r");
            assertThat(file().token()).isEqualTo(renewed);
            assertThat(proxy.lines())
                    .contains(
                            "CONNECT id.example.test:443 HTTP/1.1",
                            "Proxy-Authorization: Basic dTpw");
        }
    }
}
