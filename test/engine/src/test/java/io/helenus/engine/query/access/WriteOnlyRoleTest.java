package io.helenus.engine.query.access;

import static io.helenus.engine.query.access.SecuredNodes.administer;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.engine.query.PeerConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The errors of sums do not reveal stored values to a role without `SELECT`.
@Tag("ci")
final class WriteOnlyRoleTest {

    private static String update(PeerConnection app, String change) throws IOException {
        String text =
                "BEGIN TRANSACTION UPDATE ks.t SET %s WHERE k = 1; COMMIT TRANSACTION"
                        .formatted(change);
        return app.query(text).lines().getFirst();
    }

    @Test
    void aSumNeedsSelect(@TempDir Path directory) throws IOException {
        try (Helenus node = SecuredNodes.builder(directory).start()) {
            administer(
                    node,
                    "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
                    """
                    CREATE TABLE ks.t (k int PRIMARY KEY, n int CHECK n >= 0, s text CHECK LENGTH() < 7,
                      d decimal, free int, l list<int>) WITH transactional_mode = 'full'\
                    """,
                    "INSERT INTO ks.t (k, n, s, d, free, l) VALUES (1, 9, 'secret', 1.5, 9, [1])",
                    SecuredNodes.createUser("app"),
                    "GRANT MODIFY ON ks.t TO app");
            try (PeerConnection app = SecuredNodes.logIn(node, "app")) {
                for (String change :
                        List.of("s += 'x'", "n -= 10", "free += 1", "d += 1e-999999")) {
                    assertThat(update(app, change))
                            .isEqualTo(SecuredNodes.denied("app", "SELECT", "ks.t"));
                }
                assertThat(update(app, "n = 9, l[0] = 2")).isEqualTo("done");

                administer(node, "GRANT SELECT ON ks.t TO app");
                assertThat(update(app, "n -= 10")).contains("It should be n >= 0");
                assertThat(update(app, "n -= 9")).isEqualTo("done");
            }
        }
    }
}
