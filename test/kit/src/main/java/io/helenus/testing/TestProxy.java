package io.helenus.testing;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// An HTTPS proxy on loopback that tunnels every host to one local port, so that a test can use any host name.
public final class TestProxy implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ServerSocket server = new ServerSocket(0, 0, LOOPBACK);
    private final List<String> lines = new CopyOnWriteArrayList<>();

    public TestProxy(int targetPort) throws IOException {
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket client = server.accept();
                    Thread.startVirtualThread(() -> tunnel(client, targetPort));
                }
            } catch (IOException _) {
                // The test has closed the proxy.
            }
        });
    }

    /// As `host:port`.
    public String address() {
        return "localhost:" + server.getLocalPort();
    }

    /// The request lines and headers of all tunnels so far.
    public List<String> lines() {
        return List.copyOf(lines);
    }

    private void tunnel(Socket client, int targetPort) {
        try (client;
                Socket target = new Socket(LOOPBACK, targetPort)) {
            new BufferedReader(
                            new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .forEach(lines::add);
            client.getOutputStream()
                    .write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            Thread.startVirtualThread(() -> copy(client, target));
            target.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException _) {
            // One side has hung up.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side has hung up.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
