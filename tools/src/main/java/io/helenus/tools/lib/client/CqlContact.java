package io.helenus.tools.lib.client;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.helenus.shell.ClientSecurity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;

/// A CQL session through the contact node of a load.
public record CqlContact(InetSocketAddress address, CqlSession session) implements AutoCloseable {
    public static final int DEFAULT_PORT = 9042;

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    public static CqlContact connect(InetSocketAddress address, ClientSecurity security)
            throws IOException {
        return new CqlContact(address, DriverSessions.connect(address, security, TIMEOUT));
    }

    /// The contact node's `storage_port`.
    public int storagePort() throws IOException {
        // A node that advertises another address is not found; the nodes of such a cluster share
        // their port.
        SimpleStatement query =
                SimpleStatement.newInstance("SELECT listen_port FROM system.local")
                        .setNode(session.getMetadata().findNode(address).orElse(null));
        try {
            Row row = Objects.requireNonNull(session.execute(query).one());
            return row.getInt(0);
        } catch (DriverException e) {
            throw new IOException(
                    "%s:%s: %s"
                            .formatted(
                                    address.getHostString(),
                                    address.getPort(),
                                    DriverFailures.describe(e)),
                    e);
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
