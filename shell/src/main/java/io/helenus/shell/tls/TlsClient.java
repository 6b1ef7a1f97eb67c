package io.helenus.shell.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/// Creates the client side of TLS connections. [ServerValidation] checks the name or address that the caller gave.
public final class TlsClient {
    private final SSLContext context;
    private final boolean checkHostname;

    TlsClient(SSLContext context, boolean checkHostname) {
        this.context = context;
        this.checkHostname = checkHostname;
    }

    public SSLEngine newEngine(InetSocketAddress server) {
        SSLEngine engine = context.createSSLEngine(server.getHostString(), server.getPort());
        engine.setUseClientMode(true);
        engine.setSSLParameters(configure(engine.getSSLParameters()));
        return engine;
    }

    /// Completes a handshake on a connected socket. Closing the result closes that socket.
    public Socket handshake(Socket connected, String host) throws IOException {
        SSLSocket socket =
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(connected, host, connected.getPort(), true);
        socket.setSSLParameters(configure(socket.getSSLParameters()));
        socket.startHandshake();
        return socket;
    }

    private SSLParameters configure(SSLParameters parameters) {
        if (checkHostname) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        return parameters;
    }
}
