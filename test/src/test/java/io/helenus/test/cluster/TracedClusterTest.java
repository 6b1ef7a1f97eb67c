package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.cql.QueryTrace;
import com.datastax.oss.driver.api.core.cql.TraceEvent;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A trace has what other nodes did for a request.
@Timeout(600)
@Tag("ci")
final class TracedClusterTest {
    @TempDir Path directory;

    @Test
    void bothNodesTell() throws IOException {
        try (MemberCluster cluster = MemberCluster.start(directory, 2);
                NodeSessions clients = cluster.clients()) {
            clients.execute(
                    0,
                    "CREATE KEYSPACE ks WITH replication ="
                            + " {'class': 'SimpleStrategy', 'replication_factor': 2}");
            clients.execute(0, "CREATE TABLE ks.t (k int PRIMARY KEY, v text)");

            QueryTrace write = clients.trace(0, "INSERT INTO ks.t (k, v) VALUES (1, 'a')");
            QueryTrace read = clients.trace(1, "SELECT * FROM ks.t WHERE k = 1");

            assertThat(write.getEvents())
                    .filteredOn(event ->
                            event.getSourceAddress().getAddress().equals(cluster.address(1)))
                    .extracting(TraceEvent::getActivity)
                    .anyMatch(text -> text.startsWith("WRITE received from " + cluster.address(0)));
            assertThat(read.getEvents())
                    .filteredOn(event ->
                            event.getSourceAddress().getAddress().equals(cluster.address(0)))
                    .extracting(TraceEvent::getActivity)
                    .anyMatch(text -> text.matches("Read \\d+ bytes of ks.t in 1 ranges"));
            assertThat(read.getEvents()).extracting(TraceEvent::getTimestamp).isSorted();
        }
    }
}
