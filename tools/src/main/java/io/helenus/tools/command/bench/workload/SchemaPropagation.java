package io.helenus.tools.command.bench.workload;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/// Waits until every connected node has a schema change. The driver's own wait is not enough: with Cassandra it can end
/// while other nodes still answer "table does not exist".
final class SchemaPropagation {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private SchemaPropagation() {}

    /// Returns at once if the server cannot describe the keyspace. After the timeout, the workload's first request to
    /// the late node reports the error.
    ///
    /// @param coordinator the node that made the change
    static void await(
            CqlSession session, CqlIdentifier keyspace, Node coordinator, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Set<String> expected = describe(session, keyspace, coordinator);
        for (Node node : session.getMetadata().getNodes().values()) {
            while (!expected.isEmpty()
                    && node.getOpenConnections() > 0
                    && System.nanoTime() - deadline < 0
                    && !describe(session, keyspace, node).containsAll(expected)) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }

    /// The kinds and names of the keyspace's objects on one node; empty if the request fails.
    private static Set<String> describe(CqlSession session, CqlIdentifier keyspace, Node node) {
        SimpleStatement describe =
                SimpleStatement.newInstance("DESCRIBE KEYSPACE " + keyspace.asCql(true));
        try {
            return session.execute(describe.setNode(node)).all().stream()
                    .map(row -> row.getString("type") + " " + row.getString("name"))
                    .collect(Collectors.toSet());
        } catch (DriverException e) {
            return Set.of();
        }
    }
}
