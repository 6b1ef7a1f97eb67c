package io.helenus.test.cluster;

import io.helenus.engine.node.Node;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.Location;
import io.helenus.test.node.TestNode;
import io.helenus.testing.Reserved;
import io.helenus.testing.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;

/// Nodes of one cluster in this process, all in one rack, on addresses that follow each other.
final class MemberCluster implements AutoCloseable {
    private final int nativePort;
    private final TestCluster<Node> nodes;

    private MemberCluster(Path directory) throws IOException {
        nativePort = Reserved.port();
        nodes = new TestCluster<>(directory, this::startMember);
    }

    /// Returns when all nodes serve.
    static MemberCluster start(Path directory, int count) throws IOException {
        MemberCluster cluster = new MemberCluster(directory);
        cluster.nodes.startNodes(count);
        return cluster;
    }

    private Node startMember(TestCluster.Member member) throws IOException {
        Endpoint seed = Endpoint.of(member.seedHost(), member.storagePort());
        return new MemberNode(
                        member.directory(),
                        Endpoint.of(member.host(), member.storagePort()),
                        nativePort,
                        new Location(TestNode.DATACENTER, "rack"),
                        member.number() == 0 ? List.of() : List.of(seed))
                .start();
    }

    /// Sessions with the running nodes.
    NodeSessions clients() {
        return new NodeSessions(
                nodes.numbers().stream()
                        .map(node -> new InetSocketAddress(address(node), nativePort))
                        .toList());
    }

    InetAddress address(int node) {
        return InetAddress.ofLiteral(nodes.member(node).host());
    }

    Node node(int number) {
        return nodes.node(number);
    }

    void stop(int node) {
        nodes.stop(node);
    }

    /// Returns when the node serves again.
    void restart(int node) throws IOException {
        nodes.stop(node);
        nodes.start(node);
    }

    @Override
    public void close() {
        nodes.close();
    }
}
