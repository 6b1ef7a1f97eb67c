package io.helenus.test.cluster;

import io.helenus.test.node.FreePorts;
import io.helenus.test.node.ServerProgram;
import io.helenus.test.node.Waiting;
import io.helenus.testing.TestCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Nodes that are processes, all on one address: `helenus server` each. One thread kills them.
final class ProgramCluster implements AutoCloseable {
    /// Shorter than usual, as tests wait for them.
    private static final String[] SETTINGS = {
        "write_request_timeout=1s", "counter_write_request_timeout=1s"
    };

    private final TestCluster<ServerProgram> nodes;

    private ProgramCluster(Path directory) throws IOException {
        nodes = new TestCluster<>(directory, ProgramCluster::startMember);
    }

    /// Returns when all nodes serve.
    static ProgramCluster start(Path directory, int count) throws IOException {
        ProgramCluster cluster = new ProgramCluster(directory);
        cluster.nodes.startNodes(count);
        return cluster;
    }

    private static ServerProgram startMember(TestCluster.Member member)
            throws IOException, InterruptedException {
        String host = member.seedHost();
        InetSocketAddress seed = new InetSocketAddress(host, member.storagePort());
        return new ServerProgram(
                        member.directory(),
                        FreePorts.at(host),
                        member.number() == 0 ? seed : FreePorts.at(host),
                        List.of(host + ":" + seed.getPort()))
                .startAndAwait(SETTINGS);
    }

    /// Starts one more node; returns when it serves.
    void join() throws IOException {
        nodes.start(size());
    }

    int size() {
        return nodes.nodes().size();
    }

    /// Where clients go.
    List<InetSocketAddress> clients() {
        return nodes.nodes().stream().map(ServerProgram::client).toList();
    }

    /// SIGKILL, and back after so long.
    void kill(int node, Duration away) throws IOException, InterruptedException {
        nodes.node(node).kill();
        Waiting.pause(away);
        nodes.node(node).start(SETTINGS);
        nodes.node(node).awaitReady();
    }

    /// Lets it stand still for so long.
    void halt(int node, Duration still) throws IOException, InterruptedException {
        pause(node);
        Waiting.pause(still);
        resume(node);
    }

    /// From now on it stands still.
    void pause(int node) throws IOException, InterruptedException {
        nodes.node(node).pause();
    }

    void resume(int node) throws IOException, InterruptedException {
        nodes.node(node).resume();
    }

    /// SIGKILL to this one, then to the others; returns when all are back.
    void killAll(int first) throws IOException, InterruptedException {
        for (int i = 0; i < size(); i++) {
            nodes.node((first + i) % size()).kill();
        }
        for (ServerProgram node : nodes.nodes()) {
            node.start(SETTINGS);
        }
        for (ServerProgram node : nodes.nodes()) {
            node.awaitReady();
        }
    }

    @Override
    public void close() {
        nodes.close();
    }
}
