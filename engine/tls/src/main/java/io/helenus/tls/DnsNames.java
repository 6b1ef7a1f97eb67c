package io.helenus.tls;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/// Checks that a DNS name in a certificate leads to an address. Blocks on DNS.
public final class DnsNames {
    private DnsNames() {}

    /// A wildcard stands for those of the address's reverse names that match it.
    public static boolean resolves(String name, InetAddress address) {
        try {
            if (!name.startsWith("*.")) {
                return List.of(InetAddress.getAllByName(name)).contains(address);
            }
            Predicate<String> matches =
                    Pattern.compile("(?i)[^.*]+" + Pattern.quote(name.substring(1)))
                            .asMatchPredicate()
                            .and(host -> resolves(host, address));
            return matches.test(
                            InetAddress.getByAddress(address.getAddress()).getCanonicalHostName())
                    || pointerRecords(address).stream().anyMatch(matches);
        } catch (UnknownHostException | NamingException _) {
            return false;
        }
    }

    /// The system's resolver returns only one reverse name, but a Kubernetes pod has one for each service.
    @SuppressWarnings("BanJNDI") // reads DNS records, not objects
    private static List<String> pointerRecords(InetAddress address) throws NamingException {
        boolean isVersion4 = address instanceof Inet4Address;
        String[] labels =
                isVersion4
                        ? address.getHostAddress().split("\\.")
                        : HexFormat.of().formatHex(address.getAddress()).split("");
        String name =
                String.join(".", List.of(labels).reversed())
                        + (isVersion4 ? ".in-addr.arpa" : ".ip6.arpa");
        Properties settings = new Properties();
        settings.setProperty(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        settings.setProperty("com.sun.jndi.dns.timeout.retries", "2"); // 3 s for each server
        DirContext dns = new InitialDirContext(settings);
        try {
            Attribute records = dns.getAttributes(name, new String[] {"PTR"}).get("PTR");
            return records == null
                    ? List.of()
                    : Collections.list(records.getAll()).stream()
                            .map(host -> host.toString().replaceFirst("\\.$", ""))
                            .toList();
        } finally {
            dns.close();
        }
    }
}
