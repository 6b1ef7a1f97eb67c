package io.helenus.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/// The proxies and certificate authorities for outgoing HTTP requests: to object stores and to identity providers.
///
/// @param proxies by the scheme of the request
/// @param noProxy the entries of `NO_PROXY`, in lower case
/// @param caBundle null for Java's trust store
public record HttpRoute(Map<String, URI> proxies, List<String> noProxy, @Nullable Path caBundle) {
    /// The cause to report for a response with the status 407.
    public static final String PROXY_LOGIN_FAILED =
            "the proxy requires a valid user name and password (HTTP 407)";

    /// Reads `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, or their lower-case forms.
    ///
    /// @throws IOException if a proxy is malformed
    public static HttpRoute of(Map<String, String> variables, @Nullable Path caBundle)
            throws IOException {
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

    private static URI parseProxy(String scheme, String value) throws IOException {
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
        throw new IOException(
                "%s_PROXY is not http://host:port or http://user:password@host:port"
                        .formatted(scheme.toUpperCase(Locale.ROOT)));
    }

    /// Reads the CA bundle. Without a proxy variable, the client follows the JVM's proxy properties.
    public HttpClient.Builder clientBuilder() throws TlsException {
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        if (!proxies.isEmpty()) {
            builder.proxy(selector());
        }
        if (caBundle != null) {
            builder.sslContext(TlsClients.context(KeyStoreSource.of(caBundle, null), null));
        }
        return builder;
    }

    /// Builds a request, with the proxy's user name and password. For HTTPS, the JDK sends them only to the proxy.
    public HttpRequest request(HttpRequest.Builder request) {
        URI proxy = proxyFor(request.build().uri());
        if (proxy != null && proxy.getUserInfo() != null) {
            byte[] login = proxy.getUserInfo().getBytes(StandardCharsets.UTF_8);
            request.setHeader(
                    "Proxy-Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
        }
        return request.build();
    }

    /// For a message, after the name of the target; empty for a direct connection.
    public String throughProxy(URI target) {
        URI proxy = proxyFor(target);
        return proxy == null ? "" : " through the proxy " + proxy.getHost();
    }

    /// Whether a request failed because of the server's certificate, and not because the connection broke.
    public static boolean isUntrusted(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLHandshakeException
                    && cause.getCause() != null
                    && !(cause.getCause() instanceof IOException)) {
                return true;
            }
        }
        return false;
    }

    /// Null for a direct connection.
    public @Nullable URI proxyFor(URI target) {
        URI proxy = proxies.get(target.getScheme());
        if (proxy == null) {
            return null;
        }
        String host = target.getHost().toLowerCase(Locale.ROOT);
        InetAddress address = literal(host);
        boolean isDirect =
                host.equals("localhost")
                        || (address != null && address.isLoopbackAddress())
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
        InetAddress network = literal(networkAndBits[0]);
        if (network == null
                || networkAndBits.length == 1
                || network.getClass() != address.getClass()) {
            return address.equals(network);
        }
        if (!networkAndBits[1].matches("[0-9]{1,3}")) {
            return false; // other programs share the variable, and ignore such an entry too
        }
        int hostBits =
                Byte.SIZE * address.getAddress().length - Integer.parseInt(networkAndBits[1]);
        BigInteger difference =
                new BigInteger(1, address.getAddress())
                        .xor(new BigInteger(1, network.getAddress()));
        return difference.bitLength() <= hostBits;
    }

    /// Null if the text is no IP address. It resolves no name.
    private static @Nullable InetAddress literal(String text) {
        try {
            return InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private ProxySelector selector() {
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
