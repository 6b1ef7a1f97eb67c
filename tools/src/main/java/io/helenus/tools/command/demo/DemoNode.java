package io.helenus.tools.command.demo;

import io.helenus.engine.Helenus;
import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.admin.ConsoleAddress;
import io.helenus.tools.lib.cli.StartFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// One embedded node of the demo, which can be stopped and restarted. One thread at a time.
final class DemoNode {
    private static final int PROBE_MILLIS = 200;
    private static final int ADMIN_MILLIS = 60_000;

    /// Internode ports lie below the ephemeral range. A node keeps its port across a stop, during which the system could
    /// assign an ephemeral one to any other socket.
    private static final int FIRST_INTERNODE_PORT = 10_000;

    private static final int INTERNODE_PORTS = 10_000;
    private static final int PORT_ATTEMPTS = 100;

    private static final Map<String, String> SETTINGS =
            Map.of(
                    "cluster_name", "Demo",
                    "start_admin", "true",
                    "start_metrics", "false",
                    "memory_total", "128MiB",
                    "commitlog_sync", "periodic", // the directory is deleted at exit
                    "commitlog_segment_size", "4MiB",
                    "native_transport_event_loops", "1",
                    "write_request_timeout", "10s", // all replicas share one busy machine
                    "dynamic_data_masking_enabled", "true");

    private final String name;
    private final String dataCenter;
    private final String rack;
    private final Path directory;
    private final InetAddress address;

    /// Holds the internode port until the first start, so that no other node chooses it.
    private final ServerSocket reservation;

    private int cqlPort;
    private int adminPort;
    private @Nullable Helenus running;

    DemoNode(String dataCenter, int number, Path parent, InetAddress address) throws IOException {
        this.dataCenter = dataCenter;
        this.address = address;
        name = dataCenter + number;
        rack = "rack" + number;
        directory = parent.resolve(name);
        reservation = reserveInternodePort();
    }

    /// Chooses at random, so that a second demo is unlikely to take the port of a stopped node.
    private ServerSocket reserveInternodePort() throws IOException {
        for (int attempt = 1; ; attempt++) {
            int port = FIRST_INTERNODE_PORT + ThreadLocalRandom.current().nextInt(INTERNODE_PORTS);
            try {
                return new ServerSocket(port, 1, address);
            } catch (BindException e) {
                if (attempt == PORT_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /// Uses these ports if they are free. Otherwise the system chooses.
    void preferPorts(int cql, int admin) {
        cqlPort = cql;
        adminPort = admin;
    }

    String name() {
        return name;
    }

    String dataCenter() {
        return dataCenter;
    }

    int internodePort() {
        return reservation.getLocalPort();
    }

    boolean isRunning() {
        return running != null;
    }

    Helenus engine() {
        return Objects.requireNonNull(running, name);
    }

    InetSocketAddress cqlAddress() {
        return new InetSocketAddress(address, cqlPort);
    }

    String cqlAddressText() {
        return address.getHostAddress() + ":" + cqlPort;
    }

    String consoleUrl() {
        return ConsoleAddress.url(new InetSocketAddress(address, adminPort));
    }

    void start(DemoNode seed) {
        try {
            reservation.close();
            try {
                open(seed, unlessInUse(cqlPort), unlessInUse(adminPort));
            } catch (IOException | RuntimeException e) {
                if (!StartFailure.isPortInUse(e)) {
                    throw e;
                }
                open(seed, 0, 0); // another program took a port after the probe
            }
        } catch (IOException e) {
            throw new UncheckedIOException(name + ": " + StartFailure.text(e), e);
        }
    }

    /// Binding is no test: macOS allows it beside a listener on all addresses, whose clients the demo would then take.
    private int unlessInUse(int port) {
        if (port == 0) {
            return 0;
        }
        try (Socket probe = new Socket()) {
            probe.connect(new InetSocketAddress(address, port), PROBE_MILLIS);
            return 0;
        } catch (IOException _) {
            return port;
        }
    }

    private void open(DemoNode seed, int cql, int admin) throws IOException {
        String host = address.getHostAddress();
        Helenus.Builder builder = Helenus.embedded();
        SETTINGS.forEach(builder::set);
        Helenus node =
                builder.dataDirectory(directory)
                        .nativeAddress(new InetSocketAddress(address, cql))
                        .set("data_center", dataCenter)
                        .set("rack", rack)
                        .set("listen_address", host)
                        .set("rpc_address", host)
                        .set("storage_port", Integer.toString(internodePort()))
                        .set("admin_port", Integer.toString(admin))
                        .set("seeds", host + ":" + seed.internodePort())
                        .start();
        running = node;
        preferPorts(
                node.nativeAddress().orElseThrow().getPort(),
                node.adminAddress().orElseThrow().getPort());
    }

    void stop() {
        Helenus node = engine();
        running = null;
        node.close();
    }

    void flush(String keyspace) throws AdminFailure {
        var _ = admin().post("/v1/flush", Json.object().put("keyspace", keyspace));
    }

    private AdminClient admin() {
        return new AdminClient(address.getHostAddress(), adminPort, ADMIN_MILLIS);
    }

    /// The internode ports of the nodes that this node sees as up and normal.
    Set<Integer> liveNodes() throws AdminFailure {
        Set<Integer> ports = new HashSet<>();
        for (Json.Members each : admin().get("/v1/status").objects("datacenters")) {
            for (Json.Members node : each.objects("nodes")) {
                if (node.text("status").equals("UP") && node.text("state").equals("NORMAL")) {
                    ports.add((int) node.whole("port"));
                }
            }
        }
        return ports;
    }
}
