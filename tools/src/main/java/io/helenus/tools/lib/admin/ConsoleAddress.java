package io.helenus.tools.lib.admin;

import java.net.InetSocketAddress;

/// Formats the address of a node's web console for a browser on the same machine.
public final class ConsoleAddress {
    private ConsoleAddress() {}

    /// The admin port accepts plain HTTP from loopback, also on a node with TLS.
    public static String url(InetSocketAddress admin) {
        String host = admin.getAddress().getHostAddress();
        return "http://%s:%s/"
                .formatted(host.contains(":") ? "[" + host + "]" : host, admin.getPort());
    }
}
