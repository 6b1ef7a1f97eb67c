package io.helenus.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.shell.oidc.IdentityProvider;
import io.helenus.shell.oidc.TokenFile;
import io.helenus.shell.options.ShellEnvironment;
import io.helenus.shell.tls.TlsOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// When a tool logs in with a token. No test connects anywhere.
final class TokenSettingsTest {
    private static final String TOKEN = "eyJh.eyJi.c";

    private static final ClientSecurity ANONYMOUS =
            new ClientSecurity(
                    null, null, TlsOptions.unasked(TlsOptions.Use.PREFERRED, null, true));

    @TempDir Path home;
    private final Map<String, String> variables = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();

    /// Without one, the home directory of the account could take precedence.
    @BeforeEach
    void createCqlshrc() throws IOException {
        Files.createFile(Files.createDirectory(home.resolve(".helenus")).resolve("cqlshrc"));
    }

    private ClientSecurity security(String host, @Nullable String user) {
        variables.put("HOME", home.toString());
        ShellEnvironment environment =
                ScopedValue.where(ShellEnvironment.VARIABLES, variables)
                        .call(ShellEnvironment::ofProcess);
        ConnectionSettings.Given given =
                new ConnectionSettings.Given(host, user, user, false, null, null);
        return new ConnectionSettings(ConnectionSettings.Client.TOOL, given, environment)
                .security(host, warnings::add);
    }

    private Path save(long secondsLeft) throws IOException {
        Path file = home.resolve(".helenus/token");
        new TokenFile(file, Map.of())
                .save(
                        new TokenFile.Login(
                                new IdentityProvider.Client(
                                        "https://id.invalid", "cli", null, null),
                                "openid",
                                "",
                                List.of("127.0.0.1", "db.invalid")),
                        new IdentityProvider.Tokens(
                                TOKEN, null, Instant.now().getEpochSecond() + secondsLeft));
        return file;
    }

    @Test
    void aSavedTokenGoesOnlyToItsHostsAndYieldsToAUserName() throws IOException {
        save(3_600);
        assertThat(security("localhost", null).password()).isEqualTo(TOKEN);
        assertThat(security("127.0.0.1", "ann").password()).isEqualTo("ann");
        assertThat(security("127.0.0.2", null)).isEqualTo(ANONYMOUS);
        assertThat(warnings).isEmpty();
        assertThat(security("db.invalid", null)).isEqualTo(ANONYMOUS);
        assertThat(warnings.removeLast()).contains("not verified", "--ssl", "$SSL_CERTFILE");
        Path authority = home.resolve("ca.pem");
        variables.put("SSL_CERTFILE", authority.toString());
        ClientSecurity remote = security("db.invalid", null);
        assertThat(remote.password()).isEqualTo(TOKEN);
        assertThat(remote.tls())
                .isEqualTo(TlsOptions.unasked(TlsOptions.Use.FOR_TOKEN, authority, true));
        variables.put("SSL_VALIDATE", "false");
        assertThat(security("db.invalid", null)).isEqualTo(ANONYMOUS);
        assertThat(warnings.removeLast()).contains("not verified");
        variables.remove("SSL_VALIDATE");
        Files.writeString(home.resolve(".helenus/cqlshrc"), "[connection]\nssl = false\n");
        ShellEnvironment environment =
                ScopedValue.where(ShellEnvironment.VARIABLES, variables)
                        .call(ShellEnvironment::ofProcess);
        var given = new ConnectionSettings.Given("db.invalid", null, null, false, null, null);
        assertThat(
                        new ConnectionSettings(ConnectionSettings.Client.SHELL, given, environment)
                                .security("db.invalid", warnings::add))
                .isEqualTo(ClientSecurity.NONE);
        assertThat(warnings).singleElement().asString().contains("is not sent to db.invalid");
    }

    @Test
    void aSavedTokenMustBePrivateAndUnexpired() throws IOException {
        Path file = save(3_600);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertThat(security("127.0.0.1", null)).isEqualTo(ANONYMOUS);
        save(-1);
        assertThat(security("127.0.0.1", null)).isEqualTo(ANONYMOUS);
        assertThat(String.join("\n", warnings))
                .contains("chmod 600", "has expired", "helenus login")
                .doesNotContain(TOKEN);
    }

    @Test
    void aNamedFileIsReadForEachConnection() throws IOException {
        Path file = home.resolve("projected");
        variables.put(TokenFile.VARIABLE, file.toString());
        assertThatThrownBy(() -> security("127.0.0.2", null))
                .hasMessageStartingWith("$HELENUS_TOKEN_FILE: ");
        Files.writeString(file, TOKEN + "\n");
        ClientSecurity security = security("127.0.0.2", null);
        assertThat(security.currentPassword()).isEqualTo(TOKEN);
        Files.writeString(file, TOKEN + "d");
        assertThat(security.currentPassword()).isEqualTo(TOKEN + "d");
        Files.writeString(file, TOKEN + "\r\nHost: x");
        assertThatThrownBy(security::currentPassword).hasMessageEndingWith("contains no token");
    }
}
