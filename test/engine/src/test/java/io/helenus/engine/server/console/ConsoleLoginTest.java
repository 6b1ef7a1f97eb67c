package io.helenus.engine.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.engine.server.console.ConsoleClient.Reply;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The node's side of the login page. `test/console/login.test.js` has the browser's.
@Tag("ci")
final class ConsoleLoginTest {
    private static final String PASSWORD = "a passphrase for tests";

    @TempDir static Path directory;
    private static Helenus node;
    private static ConsoleClient browser;

    @BeforeAll
    static void start() throws IOException {
        node =
                ConsoleClient.node(directory.resolve("closed"))
                        .set("authenticator", "PasswordAuthenticator")
                        .start();
        browser = ConsoleClient.of(node).with("User-Agent", "Mozilla/5.0");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Reply signIn(ConsoleClient client, String role, String password)
            throws IOException {
        return client.send(
                "POST",
                "/console/login",
                Json.object().put("role", role).put("password", password).text());
    }

    private static ConsoleClient newSession(String role) throws IOException {
        node.session()
                .execute(
                        "CREATE ROLE IF NOT EXISTS %s WITH LOGIN = true AND PASSWORD = '%s'"
                                .formatted(role, PASSWORD));
        ConsoleClient session =
                browser.with(
                        "Authorization",
                        "Session " + signIn(browser, role, PASSWORD).json().text("token"));
        assertThat(session.get("/console/session").json().text("role")).isEqualTo(role);
        return session;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    dropped   | DROP ROLE dropped
                    recreated | DROP ROLE recreated; CREATE ROLE recreated WITH LOGIN = true
                    locked    | ALTER ROLE locked WITH LOGIN = false
                    unlocked  | ALTER ROLE unlocked WITH LOGIN = false; ALTER ROLE unlocked WITH LOGIN = true
                    changed   | ALTER ROLE changed WITH PASSWORD = 'another passphrase for tests'
                    """)
    void aSessionEndsWithItsLogin(String role, String statements) throws IOException {
        ConsoleClient session = newSession(role);
        Stream.of(statements.split("; ")).forEach(node.session()::execute);
        assertThat(session.get("/console/session").status()).isEqualTo(401);
        assertThat(session.send("POST", "/console/activity", "{}").status()).isEqualTo(401);
    }

    @Test
    void aSessionHasThePermissionsOfItsRoleUntilItSignsOut() throws IOException {
        ConsoleClient session = newSession("ann");
        ConsoleClient other = newSession("ann");
        assertThat(session.get("/v1/connections").status()).isEqualTo(403);
        node.session().execute("GRANT SELECT ON ALL MBEANS TO ann");
        assertThat(session.get("/v1/connections").json().text("own_only"))
                .contains("system_views.clients");
        node.session().execute("GRANT SELECT ON system_views.clients TO ann");
        Reply all = session.get("/v1/connections");
        assertThat(all.body()).contains("connections").doesNotContain("own_only");
        assertThat(all.head()).contains("cache-control: no-store");

        assertThat(session.send("POST", "/console/logout", "{}").status()).isEqualTo(200);
        assertThat(session.get("/v1/connections").status()).isEqualTo(401);
        assertThat(session.cql("SELECT key FROM system.local").status()).isEqualTo(401);
        assertThat(other.get("/v1/connections").status()).isEqualTo(200);
    }

    @Test
    void aBrowserIsNeverOfferedBasicAuthentication() throws IOException {
        Reply wrong = signIn(browser, "cassandra", "wrong");
        assertThat(wrong.json().text("error")).contains("password are incorrect");
        for (Reply refusal :
                new Reply[] {
                    wrong,
                    browser.get("/v1/info"),
                    browser.as("ann", "wrong").get("/console/session")
                }) {
            assertThat(refusal.status()).isEqualTo(401);
            assertThat(refusal.head()).doesNotContain("Basic");
        }
        assertThat(ConsoleClient.of(node).get("/v1/info").head()).contains("Basic realm");
    }

    @Test
    void aPasswordThatTheBrowserHasCachedOpensNoSession() throws IOException {
        newSession("cached");
        assertThat(browser.as("cached", PASSWORD).send("POST", "/console/login", "{}").status())
                .isEqualTo(401);
    }

    @Test
    void anotherSiteCannotSignInOrOut() throws IOException {
        ConsoleClient session = newSession("bob");
        ConsoleClient forged = session.with("Origin", "http://other.example");
        assertThat(signIn(forged, "bob", PASSWORD).status()).isEqualTo(403);
        assertThat(signIn(browser.with("Content-Type", "text/plain"), "bob", PASSWORD).status())
                .isEqualTo(403);
        assertThat(forged.send("POST", "/console/logout", "{}").status()).isEqualTo(403);
        assertThat(session.get("/console/session").status()).isEqualTo(200);
    }

    @Test
    void aTransitionalNodeAdmitsAnAnonymousUserButReportsAWrongPassword() throws IOException {
        try (Helenus open =
                ConsoleClient.node(directory.resolve("transitional"))
                        .set("authenticator", "PasswordAuthenticator")
                        .set("auth_transitional_mode", "true")
                        .start()) {
            ConsoleClient client = ConsoleClient.of(open);
            assertThat(client.get("/console/sign-in").json().bool("allows_anonymous")).isTrue();
            assertThat(signIn(client, "cassandra", "wrong").status()).isEqualTo(401);
            String token = client.send("POST", "/console/login", "{}").json().text("token");
            assertThat(client.with("Authorization", "Session " + token).get("/v1/info").status())
                    .isEqualTo(200);
        }
    }
}
