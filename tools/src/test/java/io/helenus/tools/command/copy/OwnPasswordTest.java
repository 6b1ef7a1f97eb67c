package io.helenus.tools.command.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A shell that changes its own password. `SHOW REPLICAS` opens a connection with the password that the shell remembers.
@Tag("ci")
final class OwnPasswordTest {
    @Test
    void theShellContinuesWithItsNewPassword(@TempDir Path directory) throws IOException {
        String script =
                """
                USE ks;
                ALTER ROLE admin WITH PASSWORD = 'Second-Secret-''28';
                CREATE TABLE a (k int PRIMARY KEY);
                SHOW REPLICAS 1;
                ALTER USER admin WITH PASSWORD 'Third-Secret-29';
                ALTER ROLE other WITH PASSWORD = 'Fourth-Secret-30';
                SHOW REPLICAS 1;
                ALTER ROLE admin WITH GENERATED PASSWORD;
                CREATE TABLE b (k int PRIMARY KEY);
                SHOW REPLICAS 1;
                """;
        Helenus.Builder node = Helenus.embedded().set("authenticator", "PasswordAuthenticator");
        try (CopyShell shell = new CopyShell(directory, node)) {
            shell.execute(
                    "CREATE USER admin WITH PASSWORD 'First-Secret-27' SUPERUSER",
                    "CREATE ROLE other");
            shell.variables.put("HELENUS_PASSWORD", "First-Secret-27");

            int code = shell.run(script, "-u", "admin");

            assertThat(shell.err).isEmpty();
            assertThat(code).isZero();
            assertThat(shell.out).contains("generated_password");
            assertThat(shell.rows("SELECT * FROM ks.b")).isEmpty();
        }
    }
}
