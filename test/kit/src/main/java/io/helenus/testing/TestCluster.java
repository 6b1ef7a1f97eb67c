package io.helenus.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Starts, awaits and stops the nodes of a cluster on loopback sockets. It assigns each node a directory and an address;
/// the test's [Starter] turns those into an embedded node or a process. Nodes are numbered from 0, which is the seed.
/// One thread starts and stops nodes.
///
/// @param <N> a running node
public final class TestCluster<N extends AutoCloseable> implements AutoCloseable {
    /// The clusters of one JVM share their addresses and differ in their ports.
    private static final String NETWORK = Reserved.network();

    private static final Duration WAIT_MAX = Duration.ofMinutes(5);
    private static final Duration POLL_MIN = Duration.ofMillis(1);
    private static final Duration POLL_MAX = Duration.ofMillis(20);
    private static final Pattern UP_AND_NORMAL =
            Pattern.compile("\"status\":\\s*\"UP\",\\s*\"state\":\\s*\"NORMAL\"");

    /// A node's identity, which is the same after a restart.
    public record Member(int number, Path directory, int storagePort) {
        public String host() {
            return NETWORK + (1 + number);
        }

        public String seedHost() {
            return NETWORK + 1;
        }

        /// The internode address as `host:port`.
        public String endpoint() {
            return host() + ":" + storagePort;
        }

        /// The settings that make a node this member, with an admin port for [TestCluster#awaitGossip].
        public Map<String, String> settings() {
            return Map.of(
                    "listen_address",
                    host(),
                    "storage_port",
                    Integer.toString(storagePort),
                    "seeds",
                    seedHost(),
                    "start_admin",
                    "true",
                    "admin_address",
                    "127.0.0.1",
                    "admin_port",
                    "0");
        }
    }

    /// Starts one node, and returns when it serves.
    @FunctionalInterface
    public interface Starter<N> {
        N start(Member member) throws IOException, InterruptedException;
    }

    private final Path directory;
    private final Starter<N> starter;
    private final int storagePort;
    private final SequencedMap<Integer, N> running = new TreeMap<>();

    /// Starts no node yet.
    public TestCluster(Path directory, Starter<N> starter) throws IOException {
        this.directory = directory;
        this.starter = starter;
        storagePort = Reserved.port();
    }

    public Member member(int number) {
        return new Member(number, directory.resolve("node" + number), storagePort);
    }

    /// Starts the first nodes one after the other. If one fails, the others are stopped.
    public void startNodes(int count) throws IOException {
        try {
            for (int number = 0; number < count; number++) {
                start(number);
            }
        } catch (IOException | RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    /// Starts a new node, or a stopped one on its files.
    public void start(int number) throws IOException {
        if (running.containsKey(number)) {
            throw new IllegalStateException("Node " + number + " is already running");
        }
        try {
            running.put(number, starter.start(member(number)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("Interrupted while starting node " + number, e);
        }
    }

    /// Closes the node, if it is running.
    public void stop(int number) {
        N node = running.remove(number);
        if (node != null) {
            try {
                node.close();
            } catch (Exception e) {
                throw new AssertionError("Node " + number + " did not stop cleanly", e);
            }
        }
    }

    public N node(int number) {
        return Objects.requireNonNull(running.get(number), "the node is not running");
    }

    /// The running nodes, in the order of their numbers.
    public List<N> nodes() {
        return List.copyOf(running.values());
    }

    /// The numbers of the running nodes.
    public List<Integer> numbers() {
        return List.copyOf(running.keySet());
    }

    /// Polls each running node until the condition holds for it.
    public void await(String what, Predicate<N> condition) {
        for (int number : numbers()) {
            long begin = System.nanoTime();
            while (!condition.test(node(number))) {
                long waited = System.nanoTime() - begin;
                if (waited > WAIT_MAX.toNanos()) {
                    throw new AssertionError(
                            "Timed out on node %s waiting until %s".formatted(number, what));
                }
                // Most waits are short; the long ones should not keep a core busy.
                LockSupport.parkNanos(
                        Math.clamp(waited / 10, POLL_MIN.toNanos(), POLL_MAX.toNanos()));
            }
        }
    }

    /// Waits until each running node sees as many nodes up and normal as are running. Starting or stopping a node returns
    /// before gossip has spread the change.
    public void awaitGossip(Function<N, InetSocketAddress> adminAddress) {
        int count = running.size();
        await(count + " nodes are up", node -> countUp(adminAddress.apply(node)) == count);
    }

    /// Matches text, because this class is also compiled in modules that have no JSON parser.
    private static long countUp(InetSocketAddress admin) {
        String url =
                "http://%s:%s/v1/status"
                        .formatted(admin.getAddress().getHostAddress(), admin.getPort());
        try {
            URLConnection connection = URI.create(url).toURL().openConnection();
            connection.setReadTimeout((int) WAIT_MAX.toMillis());
            try (InputStream in = connection.getInputStream()) {
                String status = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                return UP_AND_NORMAL.matcher(status).results().count();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Stops all nodes, the seed last.
    @Override
    public void close() {
        numbers().reversed().forEach(this::stop);
    }
}
