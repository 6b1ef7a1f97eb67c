package io.helenus.tools.command.bulk;

import io.helenus.shell.ClientSecurity;
import io.helenus.shell.options.ShellOptions.InvalidOptionException;
import io.helenus.tools.lib.cli.Usage;
import io.helenus.tools.lib.client.HostAddress;
import io.helenus.tools.lib.client.LoginOptions;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options for the contact node, the login and the retries.
final class NodeOptions {
    @Option(
            names = "--host",
            paramLabel = "HOST[:PORT]",
            description =
                    "Any node of the cluster (default: the hostname in --cqlshrc, or 127.0.0.1)."
                            + " Export uses its CQL port (default: 9042); load and import use its storage_port (default: 7000).")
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

    /// @param portDefault where the host does not say
    /// @throws picocli.CommandLine.ParameterException if something is wrong
    void check(int portDefault, Usage usage) {
        if (retries < 0) {
            throw usage.wrong("--retries is %s, must be at least 0".formatted(retries));
        }
        InetSocketAddress _ = address(portDefault, usage);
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
        return "--host " + host() + login.arguments();
    }

    InetSocketAddress address(int portDefault, Usage usage) {
        try {
            return address("--host", host(), portDefault, usage);
        } catch (InvalidOptionException e) {
            throw wrong(e, usage);
        }
    }

    private String host() {
        if (host == null) {
            host = login.defaultHost();
        }
        return host;
    }

    /// @param option for error messages
    static InetSocketAddress address(String option, String host, int portDefault, Usage usage) {
        return HostAddress.parse(option, host, portDefault, usage::wrong);
    }
}
