package io.helenus.tools.bulk;

import java.net.InetSocketAddress;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The options that say which node is meant, and how patient one is with it.
final class NodeOptions {
    private static final int PORT_MAX = 65_535;
    private static final int PORT_NONE = -1;

    @Option(
            names = "--host",
            paramLabel = "HOST[:PORT]",
            defaultValue = "127.0.0.1",
            description =
                    "Any node of the cluster (default: ${DEFAULT-VALUE}). Export uses its CQL port"
                            + " (default: 9042); load and import use its storage_port (default: 7000).")
    private String host = "127.0.0.1";

    @Option(
            names = "--retries",
            paramLabel = "N",
            defaultValue = "10",
            description =
                    "Consecutive retries after a connection failure. The backoff starts at half a"
                            + " second and doubles up to ten seconds (default: ${DEFAULT-VALUE}, about a "
                            + "minute if the node is down).")
    private int retries = 10;

    @Option(
            names = {"-u", "--username"},
            paramLabel = "NAME",
            description =
                    "The user name for an export from a server that requires authentication; "
                            + "needs --password. Load and import reject it.")
    private Optional<String> username = Optional.empty();

    @Option(
            names = {"-p", "--password"},
            paramLabel = "TEXT",
            description = "The password for --username.")
    private Optional<String> password = Optional.empty();

    @Option(names = "--ssl", description = "Rejected: TLS is not supported yet.")
    private boolean ssl;

    /// What clients are asked to prove who they are; empty texts for nothing.
    record Login(String username, String password) {}

    /// @param portDefault where the host does not say
    /// @throws picocli.CommandLine.ParameterException if something is wrong
    void check(int portDefault, InputOptions.Usage usage) {
        if (ssl) {
            throw usage.wrong("--ssl: TLS is not supported yet");
        }
        if (retries < 0) {
            throw usage.wrong("--retries is %d, must be at least 0".formatted(retries));
        }
        InetSocketAddress _ = address(portDefault, usage);
    }

    void refuseLogin(InputOptions.Usage usage) {
        if (username.isPresent() || password.isPresent()) {
            throw usage.wrong(
                    "--username and --password: authentication is not supported yet; nodes accept all clients");
        }
    }

    Login login(InputOptions.Usage usage) {
        if (username.isPresent() != password.isPresent()) {
            throw usage.wrong("--username and --password go together");
        }
        return new Login(username.orElse(""), password.orElse(""));
    }

    int retries() {
        return retries;
    }

    /// As it was given.
    String host() {
        return host;
    }

    InetSocketAddress address(int portDefault, InputOptions.Usage usage) {
        return address("--host", host, portDefault, usage);
    }

    /// Parses `host`, `host:port`, `::1` or `[::1]:port`.
    ///
    /// @param option for error messages
    static InetSocketAddress address(
            String option, String host, int portDefault, InputOptions.Usage usage) {
        int colon = host.lastIndexOf(':');
        boolean hasPort =
                colon > 0 && (host.indexOf(':') == colon || host.charAt(colon - 1) == ']');
        String name = (hasPort ? host.substring(0, colon) : host).replaceAll("^\\[|]$", "");
        int port = hasPort ? port(host.substring(colon + 1)) : portDefault;
        if (port == PORT_NONE) {
            throw usage.wrong("%s %s: the port must be from 1 to 65535".formatted(option, host));
        }
        InetSocketAddress address = new InetSocketAddress(name, port);
        if (address.isUnresolved()) {
            throw usage.wrong("%s %s is unknown".formatted(option, name));
        }
        return address;
    }

    private static int port(String text) {
        try {
            int port = Integer.parseInt(text);
            return port < 1 || port > PORT_MAX ? PORT_NONE : port;
        } catch (NumberFormatException e) {
            return PORT_NONE;
        }
    }
}
