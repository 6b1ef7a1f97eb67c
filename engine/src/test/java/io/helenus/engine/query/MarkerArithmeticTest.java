package io.helenus.engine.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.EmbeddedSession;
import io.helenus.engine.Helenus;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The type of a bind marker in a chain of operators.
final class MarkerArithmeticTest {
    @Test
    void aLargeLiteralAsksForATypeHintInsteadOfFailingAsATinyint(@TempDir Path directory)
            throws IOException {
        try (Helenus node = Helenus.embedded().dataDirectory(directory).start()) {
            EmbeddedSession session = node.session();
            session.execute("CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy'}");
            session.execute("CREATE TABLE ks.t (k int PRIMARY KEY, n varint)");
            assertThatThrownBy(() ->
                            session.execute(
                                    "UPDATE ks.t SET n = :n + 99999 + 1 WHERE k = 1",
                                    BigInteger.ONE))
                    .hasMessageContaining("use type hint");
            session.execute(
                    "UPDATE ks.t SET n = (varint) :n + 99999 + 1 WHERE k = 1", BigInteger.ONE);
            assertThat(session.execute("SELECT n FROM ks.t").rows().getFirst().get("n"))
                    .isEqualTo(BigInteger.valueOf(100_001));
        }
    }
}
