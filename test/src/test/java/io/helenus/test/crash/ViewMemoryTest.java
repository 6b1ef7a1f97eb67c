package io.helenus.test.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import io.helenus.test.node.Keyspaces;
import io.helenus.test.node.PatientDriver;
import io.helenus.test.node.ServerProgram;
import io.helenus.test.node.Waiting;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A server with a heap of 256 MiB survives writes whose view updates are larger than that.
@Tag("extended")
final class ViewMemoryTest {
    private static final int VIEWS = 40;
    private static final int CELLS = 5;
    private static final int CELL_BYTES = 1_400_000;

    @TempDir private Path directory;

    @Test
    void aLargeWriteIsRefusedAndSmallUpdatesOfLargeRowsAreApplied() throws Exception {
        try (ServerProgram server =
                        ServerProgram.startAlone(directory, "write_request_timeout=120s");
                CqlSession session = PatientDriver.open(server.client())) {
            session.execute(Keyspaces.create("ks"));
            session.execute("CREATE TABLE ks.base (k int PRIMARY KEY, g int, m map<int, blob>)");
            for (int i = 0; i < VIEWS; i++) {
                createView(session, "base", "by_g" + i);
            }
            assertThatThrownBy(() ->
                            session.execute(
                                    "UPDATE ks.base SET g = 1, m[0] = ? WHERE k = 1",
                                    ByteBuffer.allocate(14_000_000)))
                    .isInstanceOf(InvalidQueryException.class)
                    .hasMessageContaining("including its materialized view updates");
            for (int i = 0; i < CELLS; i++) {
                session.execute(
                        "UPDATE ks.base SET m[?] = ? WHERE k = 1",
                        i,
                        ByteBuffer.allocate(CELL_BYTES));
            }

            session.execute("UPDATE ks.base SET g = 2 WHERE k = 1");

            for (int i = 0; i < VIEWS; i++) {
                assertThat(elements(session, "by_g" + i)).isEqualTo(CELLS);
            }
            requireLongKeyWithManyElements(session);
        }
    }

    @Test
    void aRowWhoseCollectionIsLargerThanTheHeapIsBuiltMovedAndDeleted() throws Exception {
        try (ServerProgram server =
                        ServerProgram.startAlone(directory, "write_request_timeout=120s");
                CqlSession session = PatientDriver.open(server.client())) {
            session.execute(Keyspaces.create("ks"));
            session.execute("CREATE TABLE ks.base (k int PRIMARY KEY, g int, m map<int, blob>)");
            for (int i = 0; i < 300; i++) {
                session.execute(
                        "UPDATE ks.base SET g = 1, m[?] = ? WHERE k = 1",
                        i,
                        ByteBuffer.allocate(1_000_000));
            }
            createView(session, "base", "by_g");
            Waiting.until(
                    "the view is built",
                    () ->
                            session.execute("SELECT view_name FROM system.built_views").one()
                                            == null
                                    ? "it is not"
                                    : null);

            session.execute("UPDATE ks.base SET m[-1] = 0x00 WHERE k = 1");
            session.execute("UPDATE ks.base SET g = 2 WHERE k = 1");
            session.execute("UPDATE ks.base SET g = 1 WHERE k = 1");

            assertThat(session.execute("SELECT g FROM ks.by_g").map(row -> row.getInt(0)))
                    .containsExactly(1);
            assertThatThrownBy(() -> session.execute("SELECT collection_count(m) FROM ks.base"))
                    .isInstanceOf(InvalidQueryException.class)
                    .hasMessageContainingAll("the collections of a row", "max_request_memory");
            session.execute("DELETE FROM ks.base WHERE k = 1");
            assertThat(session.execute("SELECT g FROM ks.by_g")).isEmpty();
        }
    }

    /// Each element of the view row repeats the clustering key: 300 MB from a base row of 150 kB.
    private static void requireLongKeyWithManyElements(CqlSession session) {
        session.execute("CREATE TABLE ks.tagged (k int PRIMARY KEY, g text, m set<int>)");
        session.execute(
                "CREATE MATERIALIZED VIEW ks.by_text AS SELECT * FROM ks.tagged"
                        + " WHERE g IS NOT NULL AND k IS NOT NULL PRIMARY KEY (k, g)");
        Set<Integer> tags = IntStream.range(0, 5_000).boxed().collect(Collectors.toSet());
        session.execute("UPDATE ks.tagged SET m = ? WHERE k = 1", tags);

        session.execute("UPDATE ks.tagged SET g = ? WHERE k = 1", "g".repeat(60_000));

        assertThat(elements(session, "by_text")).isEqualTo(tags.size());
    }

    private static void createView(CqlSession session, String table, String view) {
        session.execute(
                "CREATE MATERIALIZED VIEW ks.%s AS SELECT * FROM ks.%s WHERE g IS NOT NULL AND k IS NOT NULL PRIMARY KEY (g, k)"
                        .formatted(view, table));
    }

    private static int elements(CqlSession session, String view) {
        Row row = session.execute("SELECT collection_count(m) FROM ks." + view).one();
        return row == null ? 0 : row.getInt(0);
    }
}
