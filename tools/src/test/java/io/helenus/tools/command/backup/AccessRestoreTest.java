package io.helenus.tools.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Only a new cluster gets the roles and settings of a restore's source.
@Tag("extended")
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
final class AccessRestoreTest {
    private static final String HOST = "127.0.203.20";
    private static final String PASSWORD = "A-long-Secret-27";
    private static final String SOURCE =
            """
            CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
            CREATE TABLE k.t (id int PRIMARY KEY);
            CREATE ROLE moved;
            CREATE ROLE leaver WITH LOGIN = true AND PASSWORD = 'Another-Secret-28';
            ADD IDENTITY 'spiffe://k/leaver' TO ROLE 'leaver';
            CREATE ACCESS KEY 'old' FOR leaver WITH SECRET = '0123456789abcdef';
            GRANT SELECT ON ALL KEYSPACES TO moved;
            GRANT MODIFY ON k.t TO moved;
            GRANT MODIFY ON k.t TO leaver;
            ALTER SYSTEM SET tombstone_failure_threshold = '4321';
            ALTER SYSTEM SET max_hint_window = '1h'
            """;
    private static final String MISTAKE =
            """
            REVOKE SELECT ON ALL KEYSPACES FROM moved;
            DROP ROLE leaver;
            ALTER SYSTEM RESET tombstone_failure_threshold;
            DROP KEYSPACE k
            """;

    @TempDir private Path directory;

    private BackupNode start(String name) throws IOException {
        BackupNode node =
                BackupNode.start(
                        directory.resolve(name),
                        HOST,
                        "admin_address=" + HOST,
                        "backup_location=file://" + directory.resolve(name + "-location"),
                        "archive_retention=1d",
                        "authenticator=PasswordAuthenticator",
                        "authorizer=CassandraAuthorizer");
        node.execute("ALTER ROLE cassandra WITH PASSWORD = '%s'".formatted(PASSWORD));
        return node;
    }

    private String restore(BackupNode node, String source, boolean throughTool) throws IOException {
        return restore(0, node, source, throughTool);
    }

    private String restore(int code, BackupNode node, String source, boolean throughTool)
            throws IOException {
        String line =
                "restore %s -u cassandra --password %s --from file://%s"
                        .formatted(source, PASSWORD, directory.resolve("source-location"));
        return throughTool ? node.runWithoutAdminPort(code, line) : node.run(code, line);
    }

    private static String access(BackupNode node) {
        return Stream.of(
                        "SELECT role, salted_hash FROM system_auth.roles",
                        "SELECT * FROM system_auth.identity_to_role",
                        "LIST ALL PERMISSIONS OF moved",
                        "LIST ACCESS KEYS")
                .map(node::rows)
                .toList()
                .toString();
    }

    private static String settings(BackupNode node) {
        List<String> rows =
                node.rows(
                        "SELECT name, value FROM system_views.settings WHERE source = 'cluster' ALLOW FILTERING");
        return rows.toString();
    }

    /// Makes the mistake, restores, and expects only the table to return.
    private void assertAccessStaysRevoked(BackupNode node, String source, boolean throughTool)
            throws IOException {
        node.execute(MISTAKE);
        String before = access(node) + settings(node);

        assertThat(restore(node, source, throughTool))
                .contains("Roles, permissions and service levels were not restored")
                .contains("Only the source has the roles leaver")
                .contains("  GRANT MODIFY ON TABLE k.t TO 'moved';")
                .doesNotContain("TO 'leaver'", "ALL KEYSPACES");

        assertThat(node.rows("SELECT * FROM k.t")).isEmpty();
        assertThat(access(node) + settings(node)).isEqualTo(before);
    }

    private void backUpSource() throws IOException {
        try (BackupNode node = start("source")) {
            node.execute(SOURCE);
            var _ = node.run(0, "create --name b -u cassandra --password " + PASSWORD);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClusterThatHasDroppedARoleIsNotNew(boolean throughTool) throws IOException {
        backUpSource();
        try (BackupNode node = start("target")) {
            node.execute("CREATE ROLE leaver; DROP ROLE leaver");

            assertThat(restore(node, "--name b", throughTool))
                    .contains("Only the source has the roles leaver, moved. --roles");
            assertThat(node.rows("LIST ROLES").toString()).doesNotContain("leaver");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreThatResumesAfterSomeRolesFailsUntilItGetsRoles(boolean throughTool)
            throws IOException {
        backUpSource();
        try (BackupNode node = start("target")) {
            node.execute("CREATE ROLE moved"); // as an interrupted run has left it

            assertThat(restore(1, node, "--name b --resume", throughTool))
                    .contains("Add --roles to complete them");
            assertThat(
                            restore(
                                    1,
                                    node,
                                    throughTool ? "--name b --resume" : "--name b",
                                    throughTool))
                    .contains("Add --roles to complete them");

            var _ = restore(node, "--name b --resume --roles", throughTool);
            assertThat(access(node)).contains("spiffe://k/leaver", "<all keyspaces>");
            assertThat(settings(node)).contains("4321");
        }
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false"})
    void rolesAndSettingsReturnOnlyToANewCluster(boolean fromArchive, boolean throughTool)
            throws IOException {
        String source = "--name b";
        try (BackupNode node = start("source")) {
            node.execute(SOURCE);
            var _ = node.run(0, "create --name b -u cassandra --password " + PASSWORD);
            if (fromArchive) {
                node.execute("RESTORE TABLE k.copy FROM TABLE k.t"); // waits for the archive
                Object moment =
                        node.node()
                                .session()
                                .execute("SELECT restore_timestamp FROM system_views.restores")
                                .rows()
                                .getFirst()
                                .get("restore_timestamp");
                source = "--at " + moment;
            }
            assertAccessStaysRevoked(node, source, throughTool);
        }
        try (BackupNode node = start("target")) {
            node.execute("ALTER SYSTEM SET max_hint_window = '2h'");
            node.execute("CREATE ROLE metrics; GRANT SELECT ON ALL MBEANS TO metrics");

            assertThat(restore(node, source, throughTool))
                    .contains("Restored these settings", "SET tombstone_failure_threshold = '4321'")
                    .doesNotContain("max_hint_window");
            assertThat(settings(node)).contains("4321", "2h");
            assertThat(access(node)).contains("spiffe://k/leaver", "old", "<all keyspaces>");

            assertAccessStaysRevoked(node, source, throughTool);

            node.execute("DROP KEYSPACE k");
            assertThat(restore(node, source + " --roles", throughTool))
                    .contains("has gained access from the source: GRANT SELECT ON ALL KEYSPACES");
            assertThat(access(node)).contains("spiffe://k/leaver", "<all keyspaces>");
        }
    }
}
