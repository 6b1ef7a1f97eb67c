package io.helenus.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reserves ports and addresses among all test JVMs of one user, also those of other checkouts, by locking bytes of
/// one file. The operating system releases the locks when a JVM ends. Any thread.
public final class Reserved {
    /// Ports are below the ephemeral range, so no outgoing connection takes one before it is bound.
    private static final int FIRST_PORT = 10_000;

    private static final int PORTS = 22_000;
    private static final int FIRST_NETWORK_BYTE = 1 << 16;
    private static final int NETWORKS = 255;

    /// Held for the life of the JVM: a test may stop a server and start it again on the same port.
    private static final List<FileLock> HELD = new ArrayList<>();

    private static @Nullable FileChannel file;
    private static int nextNetwork;

    /// JVMs begin far apart, so that a port is not used again while its last connections linger.
    private static int next = (int) (ProcessHandle.current().pid() * 97 % PORTS);

    private Reserved() {}

    /// A port that nothing listens on at any address, and that no other test gets while this JVM lives.
    public static synchronized int port() throws IOException {
        for (int i = 0; i < PORTS; i++) {
            int port = FIRST_PORT + next++ % PORTS;
            FileLock lock = file().tryLock(port, 1, false);
            if (lock != null) {
                HELD.add(lock);
                if (isFree(new InetSocketAddress(port))) {
                    return port;
                }
            }
        }
        throw new IOException("No port from %s on is free".formatted(FIRST_PORT));
    }

    /// A loopback network such as `127.8.3.` that no other test gets while this JVM lives, for nodes that use the
    /// default ports.
    public static synchronized String network() {
        try {
            while (nextNetwork < NETWORKS) {
                FileLock lock = file().tryLock(FIRST_NETWORK_BYTE + ++nextNetwork, 1, false);
                if (lock != null) {
                    HELD.add(lock);
                    return "127.8.%s.".formatted(nextNetwork);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new IllegalStateException("All %s networks are reserved".formatted(NETWORKS));
    }

    /// Whether a server can listen on the addresses of a [#network]. macOS has only 127.0.0.1.
    public static boolean hasNetworks() {
        return isFree(new InetSocketAddress("127.8.0.1", 0));
    }

    private static synchronized FileChannel file() throws IOException {
        FileChannel open = file;
        if (open == null) {
            String name = "helenus-ports-%s.lock".formatted(System.getProperty("user.name"));
            open =
                    FileChannel.open(
                            Path.of(System.getProperty("java.io.tmpdir"), name),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
            file = open;
        }
        return open;
    }

    private static boolean isFree(InetSocketAddress address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(address);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
