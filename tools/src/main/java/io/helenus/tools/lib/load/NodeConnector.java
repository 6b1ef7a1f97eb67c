package io.helenus.tools.lib.load;

import io.helenus.engine.server.bulkload.StreamException;
import io.helenus.engine.server.bulkload.StreamSender;
import io.helenus.shell.ClientSecurity;
import io.helenus.shell.tls.TlsClient;
import io.helenus.shell.tls.TlsFailures;
import io.helenus.shell.tls.TlsOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Opens streaming connections with the user's credentials and TLS settings. Any thread.
public final class NodeConnector {
    private final ClientSecurity security;
    private final @Nullable TlsClient tls; // null unless every connection has TLS
    private final boolean isTlsOptional;
    private final @Nullable InetSocketAddress cqlAddress;

    /// @throws IOException if a certificate or key cannot be read
    public NodeConnector(ClientSecurity security) throws IOException {
        this(security, null);
    }

    /// @param cqlAddress through which the contact node was found; null if its `storage_port` was given
    public NodeConnector(ClientSecurity security, @Nullable InetSocketAddress cqlAddress)
            throws IOException {
        this.security = security;
        this.cqlAddress = cqlAddress;
        TlsOptions options = security.tls();
        isTlsOptional = options != null && options.use() == TlsOptions.Use.PREFERRED;
        tls = options == null || isTlsOptional ? null : options.load();
    }

    public @Nullable InetSocketAddress cqlAddress() {
        return cqlAddress;
    }

    public ClientSecurity security() {
        return security;
    }

    /// @throws StreamException if a retry would fail too, as with a wrong password or certificate
    StreamSender connect(InetSocketAddress address, int timeoutMillis) throws IOException {
        try {
            return StreamSender.connect(
                    address,
                    timeoutMillis,
                    newEngine(address),
                    isTlsOptional,
                    Objects.requireNonNullElse(security.username(), ""),
                    security.currentPassword());
        } catch (SSLException e) {
            throw new StreamException(
                    TlsFailures.describe(e, Objects.requireNonNull(security.tls())), e);
        }
    }

    private @Nullable SSLEngine newEngine(InetSocketAddress node) throws IOException {
        if (isTlsOptional && !node.getAddress().isLoopbackAddress()) {
            return Objects.requireNonNull(security.tls()).load().newEngine(node);
        }
        return tls == null ? null : tls.newEngine(node);
    }
}
