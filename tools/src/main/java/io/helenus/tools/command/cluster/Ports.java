package io.helenus.tools.command.cluster;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;

/// The usual ports of a node. Nodes that share an address count up from them.
final class Ports {
    static final int NATIVE = 9042;
    static final int INTERNODE = 7000;
    static final int ADMIN = 7199;
    static final int METRICS = 9180;

    private Ports() {}

    /// @throws ClusterFailure if another program has one of them, or the machine has no such address
    static void requireFree(LocalNode node) throws ClusterFailure {
        InetAddress address = InetAddress.ofLiteral(node.host());
        requireAddress(address);
        for (int usual : List.of(NATIVE, INTERNODE, ADMIN)) {
            int port = node.port(usual);
            try (ServerSocket probe = new ServerSocket()) {
                probe.setReuseAddress(true);
                probe.bind(new InetSocketAddress(address, port));
            } catch (BindException e) {
                throw new ClusterFailure(
                        "%s:%s is in use by another program (%s)"
                                .formatted(node.host(), port, e.getMessage()));
            } catch (IOException e) {
                throw new ClusterFailure(
                        "%s:%s cannot be used: %s".formatted(node.host(), port, e.getMessage()));
            }
        }
    }

    static boolean hasAddress(LocalNode node) {
        try {
            requireAddress(InetAddress.ofLiteral(node.host()));
            return true;
        } catch (ClusterFailure _) {
            return false;
        }
    }

    private static void requireAddress(InetAddress address) throws ClusterFailure {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(address, 0));
        } catch (IOException e) {
            throw new ClusterFailure(
                    "This machine has no address %s: %s (macOS: sudo ifconfig lo0 alias %s)"
                            .formatted(
                                    address.getHostAddress(),
                                    e.getMessage(),
                                    address.getHostAddress()));
        }
    }
}
