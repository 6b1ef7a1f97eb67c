package io.helenus.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Finds out whether a client port offers TLS, on a connection of its own and before any credentials are sent.
///
/// A probe is a harmless request of the port's protocol. A node with TLS recognizes it and responds with [#OFFERED]. Any
/// other server responds as usual, so it has no failed handshake to log. The Kafka connector compiles this file for Java 17.
public enum TlsProbe {
    /// `OPTIONS` in version 4, with a stream id that no driver begins with. Responses have the top bit of the version set.
    CQL("\4\0TL\5\0\0\0\0") {
        @Override
        boolean beginsResponse(int first) {
            return first >= 0x80;
        }
    },
    /// For the admin port.
    HTTP(
            "OPTIONS /v1/info HTTP/1.1\r\nHelenus-Tls: ?\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n") {
        @Override
        boolean beginsResponse(int first) {
            return first == 'H';
        }
    };

    public static final int OFFERED = 'S';

    private final String request;

    TlsProbe(String request) {
        this.request = request;
    }

    abstract boolean beginsResponse(int first);

    public ByteBuffer request() {
        return ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII));
    }

    /// Whether a client that prefers TLS uses it for this address. It never does on loopback. Elsewhere only a plain response
    /// allows a plain connection: Cassandra closes the connection if it requires TLS, and a port that is down may open next.
    ///
    /// @param timeoutMillis for connecting, and for the response; 0 for none
    public boolean choosesTls(InetSocketAddress server, int timeoutMillis) {
        if (!server.isUnresolved() && server.getAddress().isLoopbackAddress()) {
            return false;
        }
        return !respondsInPlainText(server, timeoutMillis);
    }

    public boolean respondsInPlainText(InetSocketAddress server, int timeoutMillis) {
        try (Socket socket = new Socket()) {
            socket.connect(server, timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            socket.getOutputStream().write(request().array());
            // Unread bytes would reset the connection, which the server may log.
            byte[] response = new byte[4096];
            return socket.getInputStream().read(response) > 0 && beginsResponse(response[0] & 0xff);
        } catch (IOException noResponse) {
            return false;
        }
    }
}
