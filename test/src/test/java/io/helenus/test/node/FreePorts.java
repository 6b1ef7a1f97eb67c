package io.helenus.test.node;

import io.helenus.testing.Reserved;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/// Socket addresses with a [Reserved] port.
public final class FreePorts {
    private FreePorts() {}

    public static InetSocketAddress at(InetAddress address) throws IOException {
        return new InetSocketAddress(address, Reserved.port());
    }

    /// @param address such as `127.0.0.2`
    public static InetSocketAddress at(String address) throws IOException {
        return at(InetAddress.ofLiteral(address));
    }
}
