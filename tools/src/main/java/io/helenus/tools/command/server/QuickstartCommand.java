package io.helenus.tools.command.server;

import io.helenus.engine.config.Machine;
import io.helenus.engine.config.Settings;
import io.helenus.engine.node.DataDirectoryInUseException;
import io.helenus.tools.command.shell.ShellLaunch;
import io.helenus.tools.lib.admin.ConsoleAddress;
import io.helenus.tools.lib.cli.ArgumentParser;
import io.helenus.tools.lib.cli.ArgumentParser.Parsed;
import io.helenus.tools.lib.cli.Command;
import io.helenus.tools.lib.cli.Context;
import io.helenus.tools.lib.cli.StartFailure;
import io.helenus.tools.lib.cli.UsageException;
import io.helenus.tools.lib.settings.ContainerVariables;
import io.helenus.tools.lib.settings.NodeArguments;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `helenus quickstart`: a node and a shell on it in one process. If the node of that directory runs
/// already, just the shell.
public final class QuickstartCommand implements Command {
    private static final ArgumentParser PARSER =
            new ArgumentParser(
                    "quickstart",
                    "Starts a node and opens the shell on it. Ctrl-D stops both and keeps the "
                            + "data.\nStatements can also be read from standard input.",
                    NodeArguments.OPTIONS);

    @Override
    public int run(List<String> arguments, Context context) throws UsageException {
        Parsed parsed = PARSER.parse(arguments);
        if (parsed.help()) {
            context.out().print(PARSER.help());
            return DONE;
        }
        Map<String, String> variables = new HashMap<>(context.variables());
        variables.remove(ContainerVariables.ENABLED); // it stays on loopback in a container too
        Settings settings =
                NodeArguments.settings(parsed, Machine.ofProcess(), variables, Optional.empty());
        if (settings.nativeAddress().isEmpty()) {
            throw new UsageException("quickstart needs start_native_transport=true");
        }
        try (NodeProcess node = NodeProcess.start(settings, context)) {
            context.err().println(node.readyLine(Instant.now()));
            printConsole(settings.dataDirectory(), context);
            return ShellLaunch.on(node.address().orElseThrow());
        } catch (DataDirectoryInUseException e) {
            return shellOnRunning(settings.dataDirectory(), context);
        } catch (IOException | RuntimeException e) {
            context.err().println("Helenus did not start: " + StartFailure.text(e));
            if (StartFailure.isPortInUse(e)) {
                context.err()
                        .println(
                                "Another program is using that port; choose one with --native-port.");
            }
            return FAILED;
        }
    }

    private static int shellOnRunning(Path directory, Context context) {
        Optional<InetSocketAddress> address = NodeProcess.addressOfRunning(directory);
        if (address.isEmpty()) {
            context.err()
                    .println(
                            "Helenus did not start: another node is using %s, and its address is unknown"
                                    .formatted(directory));
            return FAILED;
        }
        context.err()
                .println(
                        "A node is already running on the data in %s: opening a shell on it at %s:%s."
                                .formatted(
                                        directory,
                                        address.get().getAddress().getHostAddress(),
                                        address.get().getPort()));
        printConsole(directory, context);
        return ShellLaunch.on(address.get());
    }

    private static void printConsole(Path directory, Context context) {
        NodeProcess.adminAddressOfRunning(directory)
                .map(ConsoleAddress::url)
                .ifPresent(url -> context.err().println("Web console: " + url));
    }
}
