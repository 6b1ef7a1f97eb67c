package io.helenus.test.cluster;

import io.helenus.test.node.FreePorts;
import io.helenus.test.node.ServerProgram;
import io.helenus.test.node.Waiting;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Nodes that are processes, all on one address: `helenus server` each. One thread kills them.
final class ProgramCluster implements AutoCloseable {
    private static final String ADDRESS = "127.0.0.1";

    /// Shorter than usual, as tests wait for them.
    private static final String[] SETTINGS = {
        "write_request_timeout=1s", "counter_write_request_timeout=1s"
    };

    private final Path directory;
    private final List<ServerProgram> nodes = new ArrayList<>();
    private final InetSocketAddress seed;

    private ProgramCluster(Path directory) throws IOException {
        this.directory = directory;
        seed = free();
    }

    /// Starts it; returns when all nodes serve.
    static ProgramCluster start(Path directory, int nodes)
            throws IOException, InterruptedException {
        ProgramCluster cluster = new ProgramCluster(directory);
        try {
            for (int i = 0; i < nodes; i++) {
                cluster.join();
            }
        } catch (AssertionError | IOException | InterruptedException e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    /// Starts one more node; returns when it serves.
    void join() throws IOException, InterruptedException {
        ServerProgram node =
                new ServerProgram(
                        directory.resolve("node" + nodes.size()),
                        free(),
                        nodes.isEmpty() ? seed : free(),
                        List.of(ADDRESS + ":" + seed.getPort()));
        nodes.add(node);
        node.start(SETTINGS);
        node.awaitReady();
    }

    private static InetSocketAddress free() throws IOException {
        return FreePorts.at(ADDRESS);
    }

    int size() {
        return nodes.size();
    }

    /// Where clients go.
    List<InetSocketAddress> clients() {
        return nodes.stream().map(ServerProgram::client).toList();
    }

    /// SIGKILL, and back after so long.
    void kill(int node, Duration away) throws IOException, InterruptedException {
        nodes.get(node).kill();
        Waiting.pause(away);
        nodes.get(node).start(SETTINGS);
        nodes.get(node).awaitReady();
    }

    /// Lets it stand still for so long.
    void halt(int node, Duration still) throws IOException, InterruptedException {
        pause(node);
        Waiting.pause(still);
        resume(node);
    }

    /// From now on it stands still.
    void pause(int node) throws IOException, InterruptedException {
        nodes.get(node).pause();
    }

    void resume(int node) throws IOException, InterruptedException {
        nodes.get(node).resume();
    }

    /// SIGKILL to this one, then to the others; returns when all are back.
    void killAll(int first) throws IOException, InterruptedException {
        for (int i = 0; i < nodes.size(); i++) {
            nodes.get((first + i) % nodes.size()).kill();
        }
        for (ServerProgram node : nodes) {
            node.start(SETTINGS);
        }
        for (ServerProgram node : nodes) {
            node.awaitReady();
        }
    }

    @Override
    public void close() {
        nodes.forEach(ServerProgram::close);
    }
}
