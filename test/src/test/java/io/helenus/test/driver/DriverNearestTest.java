package io.helenus.test.driver;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import io.helenus.engine.EmbeddedSession;
import io.helenus.engine.Helenus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A search for the nearest vectors looks at many rows, and answers with few.
@Tag("ci")
final class DriverNearestTest {
    private static final int ROWS = 10_000;

    @TempDir private Path directory;

    /// All of them together are more than a client may have of an answer.
    @Test
    void amongManyRows() throws IOException {
        try (Helenus node =
                Helenus.embedded()
                        .dataDirectory(directory)
                        .nativeAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .set("native_transport_max_result_data_in_flight", "1MiB")
                        .start()) {
            EmbeddedSession writer = node.session();
            writer.execute(
                    "CREATE KEYSPACE n WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
            writer.execute("CREATE TABLE n.t (k int PRIMARY KEY, v vector<float, 2>)");
            writer.execute(
                    "CREATE CUSTOM INDEX ON n.t (v) USING 'sai' WITH OPTIONS = {'similarity_function': 'euclidean'}");
            for (int i = 0; i < ROWS; i++) {
                writer.execute("INSERT INTO n.t (k, v) VALUES (?, ?)", i, List.of((float) i, 0f));
            }
            try (CqlSession session = Sessions.open(node.nativeAddress().orElseThrow(), Wire.V5)) {
                assertThat(
                                session.execute(
                                                "SELECT k FROM n.t ORDER BY v ANN OF [77.2, 0] LIMIT 2")
                                        .all())
                        .extracting(row -> row.getInt("k"))
                        .containsExactly(77, 78);
            }
        }
    }
}
