package io.helenus.tools.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A restore keeps the rules that a client could not create on its target.
@Tag("ci")
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
final class UnenforcedRestoreTest {
    private static final String HOST = "127.0.103.19";

    @TempDir private Path directory;

    private BackupNode start(String name) throws IOException {
        return BackupNode.start(
                directory.resolve(name),
                HOST,
                "admin_address=" + HOST,
                "backup_location=file://" + directory.resolve("location"),
                "authenticator=PasswordAuthenticator",
                "authorizer=AllowAllAuthorizer",
                "network_authorizer=AllowAllNetworkAuthorizer");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void grantsMasksAndLimitsAreRestored(boolean throughTool) throws IOException {
        String setPassword = "ALTER ROLE cassandra WITH PASSWORD = 'pw'";
        String login = " --name b -u cassandra --password pw";
        try (BackupNode node = start("source")) {
            node.execute(
                    """
                    CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
                    CREATE TABLE k.t (id int PRIMARY KEY, card text MASKED WITH DEFAULT);
                    CREATE ROLE app WITH LOGIN = true AND ACCESS TO DATACENTERS {'datacenter1'};
                    GRANT SELECT ON k.t TO app;
                    """
                            + setPassword);
            var _ = node.run(0, "create" + login);
        }
        try (BackupNode node = start("target")) {
            node.execute(setPassword);
            String line = "restore --from file://" + directory.resolve("location") + login;

            assertThat(throughTool ? node.runWithoutAdminPort(0, line) : node.run(0, line))
                    .containsOnlyOnce("GRANT is stored, but not enforced")
                    .contains("ACCESS TO DATACENTERS is stored, but not enforced");
            assertThat(node.rows("LIST ALL PERMISSIONS OF app").toString()).contains("k.t");
            assertThat(node.rows("LIST ROLES OF app").toString()).contains("datacenter1");
            assertThat(node.rows("DESCRIBE TABLE k.t").toString()).contains("MASKED WITH");
        }
    }
}
