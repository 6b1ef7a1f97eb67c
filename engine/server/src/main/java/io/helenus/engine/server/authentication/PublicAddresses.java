package io.helenus.engine.server.authentication;

import io.helenus.engine.cluster.auth.Cidr;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/// Tells the addresses that are routed on the internet from those that are not.
public final class PublicAddresses {
    private static final List<Cidr> NOT_ROUTED =
            Stream.of(
                            // loopback and link-local
                            "127.0.0.0/8",
                            "::1/128",
                            "169.254.0.0/16",
                            "fe80::/10",
                            // private networks, and the shared space of carriers and VPNs
                            "10.0.0.0/8",
                            "172.16.0.0/12",
                            "192.168.0.0/16",
                            "100.64.0.0/10",
                            "fc00::/7",
                            // documentation, benchmarks and class E, which some container networks
                            // use
                            "192.0.2.0/24",
                            "198.51.100.0/24",
                            "203.0.113.0/24",
                            "2001:db8::/32",
                            "198.18.0.0/15",
                            "240.0.0.0/4")
                    .map(Cidr::parse)
                    .toList();

    private PublicAddresses() {}

    public static boolean contains(InetAddress address) {
        return NOT_ROUTED.stream().noneMatch(block -> block.contains(address));
    }
}
