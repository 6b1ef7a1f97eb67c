package io.helenus.engine.storage.objectstore;

import io.netty.handler.ipfilter.IpFilterRuleType;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The proxies and certificate authorities for requests to a store and to STS.
///
/// @param proxies by the scheme of the request
/// @param noProxy the entries of `NO_PROXY`, in lower case
/// @param caBundle null for Java's trust store
record HttpRoute(Map<String, URI> proxies, List<String> noProxy, @Nullable Path caBundle) {
    static HttpRoute of(Map<String, String> variables, @Nullable Path caBundle)
            throws ObjectStoreException {
        Map<String, URI> proxies = new HashMap<>();
        for (String scheme : List.of("http", "https")) {
            String value = variable(variables, scheme + "_proxy");
            if (!value.isEmpty()) {
                proxies.put(scheme, parseProxy(scheme, value));
            }
        }
        return new HttpRoute(
                proxies,
                List.of(variable(variables, "no_proxy").toLowerCase(Locale.ROOT).split("[,\\s]+")),
                caBundle);
    }

    private static String variable(Map<String, String> variables, String name) {
        return variables
                .getOrDefault(name, variables.getOrDefault(name.toUpperCase(Locale.ROOT), ""))
                .strip();
    }

    private static URI parseProxy(String scheme, String value) throws ObjectStoreException {
        try {
            URI proxy = new URI(value.contains("://") ? value : "http://" + value);
            if ("http".equals(proxy.getScheme())
                    && proxy.getHost() != null
                    && proxy.getPort() <= 0xFFFF) {
                return proxy;
            }
        } catch (URISyntaxException _) {
            // Its message could show the password.
        }
        throw new ObjectStoreException(
                "%s_PROXY is not http://host:port or http://user:password@host:port"
                        .formatted(scheme.toUpperCase(Locale.ROOT)));
    }

    /// Null for a direct connection.
    @Nullable URI proxyFor(URI target) {
        URI proxy = proxies.get(target.getScheme());
        if (proxy == null) {
            return null;
        }
        String host = target.getHost().toLowerCase(Locale.ROOT);
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
        boolean isDirect =
                host.equals("localhost")
                        || address != null && address.isLoopbackAddress()
                        || noProxy.stream()
                                .map(entry ->
                                        entry.replaceFirst("(?<!:):" + target.getPort() + "$", ""))
                                .anyMatch(entry ->
                                        entry.equals("*")
                                                || (address == null
                                                        ? isInDomain(host, entry)
                                                        : isInNetwork(address, entry)));
        return isDirect ? null : proxy;
    }

    private static boolean isInDomain(String host, String entry) {
        return ("." + host).endsWith(entry.replaceFirst("^\\*?\\.?", "."));
    }

    private static boolean isInNetwork(InetAddress address, String entry) {
        String[] networkAndBits = entry.split("/", 2);
        InetAddress network = NetUtil.createInetAddressFromIpAddressString(networkAndBits[0]);
        if (network == null
                || networkAndBits.length == 1
                || network.getClass() != address.getClass()) {
            return address.equals(network);
        }
        try {
            return new IpSubnetFilterRule(
                            network, Integer.parseInt(networkAndBits[1]), IpFilterRuleType.ACCEPT)
                    .matches(new InetSocketAddress(address, 0));
        } catch (IllegalArgumentException _) {
            return false; // other programs share the variable, and ignore such an entry too
        }
    }

    ProxySelector selector() {
        return new ProxySelector() {
            @Override
            public List<Proxy> select(URI target) {
                URI proxy = proxyFor(target);
                return List.of(
                        proxy == null
                                ? Proxy.NO_PROXY
                                : new Proxy(
                                        Proxy.Type.HTTP,
                                        InetSocketAddress.createUnresolved(
                                                proxy.getHost(),
                                                proxy.getPort() == -1 ? 80 : proxy.getPort())));
            }

            @Override
            public void connectFailed(URI target, SocketAddress proxy, IOException failure) {
                // There is no other proxy to try.
            }
        };
    }

    /// Omits the proxies, which may have passwords.
    @Override
    public String toString() {
        return "HttpRoute[" + caBundle + "]";
    }
}
