package io.helenus.tools.lib.client;

import io.helenus.engine.cluster.messaging.connection.Hello;
import io.helenus.engine.server.transport.protocol.Protocol;
import io.helenus.shell.tls.TlsOptions;
import io.helenus.tls.TlsProbe;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// Finds out what listens at an address, without a login. Stateless.
public final class PortProbe {
    /// What an address responds to the greeting of a bulk load.
    public enum Listener {
        STORAGE_PORT,
        OTHER,
        /// The connection was refused, or has timed out.
        NONE
    }

    private static final int TIMEOUT_MILLIS = 3_000;
    private static final byte[] OPTIONS = {Protocol.V4, 0, 0, 0, Protocol.OPTIONS, 0, 0, 0, 0};

    private PortProbe() {}

    public static boolean isOpen(InetSocketAddress address) {
        try (Socket _ = connect(address)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    public static Listener greet(InetSocketAddress address) {
        boolean isConnected = false;
        try (Socket socket = connect(address)) {
            isConnected = true;
            socket.getOutputStream().write(Hello.hello(Hello.STREAMING).array());
            byte[] response = new byte[Hello.BYTES];
            new DataInputStream(socket.getInputStream()).readFully(response);
            return ByteBuffer.wrap(response).getInt() == Hello.MAGIC
                    ? Listener.STORAGE_PORT
                    : Listener.OTHER;
        } catch (SocketTimeoutException _) {
            return Listener.NONE;
        } catch (IOException _) {
            return isConnected ? Listener.OTHER : Listener.NONE;
        }
    }

    /// Asks a CQL port for the admin port of its node.
    ///
    /// @return empty if the node reports none
    /// @throws IOException if the address is no CQL port
    public static OptionalInt adminPort(InetSocketAddress cql, @Nullable TlsOptions tls)
            throws IOException {
        try (Socket plain = connect(cql);
                Socket socket =
                        tls != null && tls.appliesTo(cql, TlsProbe.CQL, TIMEOUT_MILLIS)
                                ? tls.load().handshake(plain, cql.getHostString())
                                : plain) {
            socket.getOutputStream().write(OPTIONS);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] header = in.readNBytes(Protocol.HEADER_BYTES);
            if (header.length < Protocol.HEADER_BYTES
                    || header[Protocol.OPCODE_AT] != Protocol.SUPPORTED) {
                throw new IOException("it does not respond as a CQL port");
            }
            OptionalInt port = OptionalInt.empty();
            for (int keys = in.readUnsignedShort(); keys > 0; keys--) {
                String key = in.readUTF();
                for (int values = in.readUnsignedShort(); values > 0; values--) {
                    String value = in.readUTF();
                    if (key.equals(Protocol.ADMIN_PORT_OPTION) && value.matches("[0-9]{1,5}")) {
                        port = OptionalInt.of(Integer.parseInt(value));
                    }
                }
            }
            return port;
        }
    }

    private static Socket connect(InetSocketAddress address) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(address, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
