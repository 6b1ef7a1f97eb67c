package io.helenus.engine.query.access;

import static io.helenus.engine.query.access.SecuredNodes.administer;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.engine.query.PeerConnection;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A role without `UNMASK` gets no masked value through an error, a stored result or a system table.
final class HiddenValuesTest {
    private Helenus node;
    private PeerConnection app;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        node = SecuredNodes.builder(directory).start();
        administer(
                node,
                "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
                "CREATE TABLE ks.t (k int PRIMARY KEY, s text MASKED WITH DEFAULT) WITH transactional_mode = 'full'",
                "INSERT INTO ks.t (k, s) VALUES (1, 'secret')",
                SecuredNodes.createUser("app"),
                "GRANT SELECT, MODIFY, SELECT_MASKED ON ks.t TO app");
        app = SecuredNodes.logIn(node, "app");
    }

    @AfterEach
    void stop() throws IOException {
        app.close();
        node.close();
    }

    private String response(String statement) throws IOException {
        return String.join("\n", app.query(statement).lines());
    }

    @Test
    void theErrorOfAConditionQuotesItsValueOnlyWithUnmask() throws IOException {
        String failing =
                """
                BEGIN TRANSACTION LET a = (SELECT s FROM ks.t WHERE k = 1); SELECT a.s;
                IF blob_as_int(text_as_blob(a.s)) = 1 THEN END IF COMMIT TRANSACTION\
                """;
        String secretInHex = "736563726574";

        assertThat(response(failing))
                .contains("needs the UNMASK permission")
                .doesNotContain(secretInHex);
        administer(node, "GRANT UNMASK ON ks.t TO app");
        assertThat(response(failing)).contains(secretInHex);
    }

    @Test
    void aRequestTokenDoesNotReplayAnUnmaskedResultAfterARevocation() throws IOException {
        String transaction =
                """
                BEGIN TRANSACTION USING REQUEST TOKEN 'once' SELECT s FROM ks.t WHERE k = 1;
                UPDATE ks.t SET s = 'other' WHERE k = 2; COMMIT TRANSACTION\
                """;
        administer(node, "GRANT UNMASK ON ks.t TO app");
        assertThat(response(transaction)).contains("secret");
        assertThat(response(transaction)).contains("secret");

        administer(node, "REVOKE UNMASK ON ks.t FROM app");
        assertThat(response(transaction))
                .contains("another UNMASK permission")
                .doesNotContain("secret");
    }

    @Test
    void systemTablesWithOtherTablesWritesNeedThePermissionsForAll() throws IOException {
        administer(node, "GRANT SELECT ON KEYSPACE system TO app");
        assertThat(response("SELECT * FROM system.paxos"))
                .contains("no SELECT permission on <all keyspaces>");
        administer(node, "GRANT SELECT ON ALL KEYSPACES TO app");
        assertThat(response("SELECT * FROM system.paxos")).contains("no UNMASK permission");
        assertThat(response("SELECT * FROM system.batches")).contains("no UNMASK permission");
        administer(node, "GRANT UNMASK ON ALL KEYSPACES TO app");
        assertThat(response("SELECT * FROM system.paxos")).startsWith("row_key");
    }
}
