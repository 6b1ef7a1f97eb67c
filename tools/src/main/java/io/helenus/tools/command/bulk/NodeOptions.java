package io.helenus.tools.command.bulk;

import io.helenus.shell.ClientSecurity;
import io.helenus.shell.options.ShellOptions.InvalidOptionException;
import io.helenus.tools.lib.cli.Usage;
import io.helenus.tools.lib.client.CqlContact;
import io.helenus.tools.lib.client.HostAddress;
import io.helenus.tools.lib.client.LoginOptions;
import io.helenus.tools.lib.client.PortProbe;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options for the contact node, the login and the retries.
final class NodeOptions {
    private static final int STORAGE_PORT = 7000;

    @Option(
            names = "--host",
            paramLabel = "HOST[:PORT]",
            description =
                    "Any node of the cluster, with its CQL port (default: $CQLSH_HOST, the hostname in the cqlshrc, or 127.0.0.1:9042)."
                            + " Load and import also accept its storage_port.")
    private @Nullable String host;

    @Option(
            names = "--retries",
            paramLabel = "N",
            defaultValue = "10",
            description =
                    "Consecutive retries after a connection failure. The backoff starts at half a"
                            + " second and doubles up to ten seconds (default: ${DEFAULT-VALUE}, about a "
                            + "minute if the node is down).")
    private int retries = 10;

    @Mixin private LoginOptions login = new LoginOptions();

    /// @throws picocli.CommandLine.ParameterException if something is wrong
    void check(Usage usage) {
        if (retries < 0) {
            throw usage.wrong("--retries is %s, must be at least 0".formatted(retries));
        }
        InetSocketAddress _ = address(usage);
    }

    /// Reads the configuration files, and may prompt for the password.
    ClientSecurity security(InetSocketAddress node, PrintWriter err, Usage usage) {
        try {
            return login.security(node, err::println);
        } catch (InvalidOptionException e) {
            throw wrong(e, usage);
        }
    }

    static RuntimeException wrong(InvalidOptionException cause, Usage usage) {
        RuntimeException wrong = usage.wrong(String.valueOf(cause.getMessage()));
        wrong.initCause(cause);
        return wrong;
    }

    int retries() {
        return retries;
    }

    /// These options for another command line, without the password.
    String arguments() {
        return ((host == null ? "" : "--host " + host) + login.arguments()).strip();
    }

    /// The address, if it is meant as a CQL one.
    InetSocketAddress address(Usage usage) {
        try {
            return login.address(host, usage::wrong);
        } catch (InvalidOptionException e) {
            throw wrong(e, usage);
        }
    }

    /// The address, if it is meant as a `storage_port`. That of a node which does not respond is, so that the load retries.
    ///
    /// @param cql the other reading
    Optional<InetSocketAddress> storageAddress(InetSocketAddress cql, Usage usage) {
        if (login.hasPort()) {
            return Optional.empty();
        }
        if (HostAddress.hasPort(host == null ? login.defaultHost() : host)) {
            return Optional.of(address(usage))
                    .filter(given -> PortProbe.greet(given) != PortProbe.Listener.OTHER);
        }
        if (cql.getPort() != CqlContact.DEFAULT_PORT) {
            return Optional.empty(); // another node of that host may have the default ports
        }
        return Optional.of(new InetSocketAddress(cql.getAddress(), STORAGE_PORT))
                .filter(usual ->
                        PortProbe.greet(usual) == PortProbe.Listener.STORAGE_PORT
                                || !PortProbe.isOpen(cql));
    }

    /// @param option for error messages
    static List<InetSocketAddress> addresses(
            String option, List<String> hosts, int portDefault, Usage usage) {
        return hosts.stream()
                .map(host -> HostAddress.parse(option, host.strip(), portDefault, usage::wrong))
                .toList();
    }
}
