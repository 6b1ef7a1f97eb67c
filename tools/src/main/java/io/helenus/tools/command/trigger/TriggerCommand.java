package io.helenus.tools.command.trigger;

import static io.helenus.tools.lib.cli.Command.DONE;
import static io.helenus.tools.lib.cli.Command.FAILED;
import static io.helenus.tools.lib.cli.Command.WRONG_USAGE;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import io.helenus.shell.format.ControlCharacters;
import io.helenus.shell.options.ShellOptions.InvalidOptionException;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.cli.Interruption;
import io.helenus.tools.lib.cli.UsageErrors;
import io.helenus.tools.lib.client.ContactOptions;
import io.helenus.tools.lib.client.DriverFailures;
import io.helenus.tools.lib.client.HostAddress;
import io.helenus.tools.lib.feed.FeedClient;
import io.helenus.tools.lib.feed.FeedCursor;
import io.helenus.tools.lib.feed.FeedException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// `helenus trigger`.
@Command(
        name = "helenus trigger",
        sortOptions = false,
        customSynopsis = "helenus trigger KEYSPACE.TABLE --name NAME [OPTION]...",
        description =
                "Posts the changes of a table to an HTTP endpoint, at least once and in order for each item: a DynamoDB stream as"
                        + " Lambda's events, a CQL change feed as Debezium's envelopes.",
        footer =
                "%nExit codes: 0 success, 1 failure or the end of the stream, 2 invalid command line.")
public final class TriggerCommand {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);
    private static final int METRICS_PORT = 9181;

    @Mixin private TriggerOptions options = new TriggerOptions();

    @Mixin private ContactOptions contact = new ContactOptions();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Print this help.")
    private boolean help;

    private final TriggerEnvironment environment = TriggerEnvironment.system();
    private final Map<String, String> variables;
    private final PrintWriter out;
    private final Consumer<String> log;

    private TriggerCommand(Map<String, String> variables, PrintWriter out, PrintWriter err) {
        this.variables = variables;
        this.out = out;
        log = message -> err.println("helenus trigger: " + ControlCharacters.escape(message));
    }

    /// Runs a command line.
    ///
    /// @return the exit code
    public static int run(
            List<String> arguments,
            Map<String, String> variables,
            PrintWriter out,
            PrintWriter err) {
        TriggerCommand command = new TriggerCommand(variables, out, err);
        CommandLine line = new CommandLine(command);
        try {
            var _ = line.setExpandAtFiles(false).parseArgs(arguments.toArray(String[]::new));
            if (command.help) {
                line.usage(out, CommandLine.Help.Ansi.OFF);
            } else {
                command.execute(message -> new ParameterException(line, message));
            }
            out.flush();
            return DONE;
        } catch (ParameterException | InvalidOptionException e) {
            command.log.accept(UsageErrors.text(e));
            err.println("Try 'helenus trigger --help'.");
            return WRONG_USAGE;
        } catch (CommandFailure | FeedException e) {
            command.log.accept(String.valueOf(e.getMessage()));
        } catch (DriverException e) {
            command.log.accept(DriverFailures.describe(e));
            if (FeedCursor.isPositionLost(e)) {
                err.println(TriggerAdmin.RESET_ADVICE);
            }
        } catch (InterruptedException _) {
            // SIGINT or SIGTERM, which decides the exit code
        }
        return FAILED;
    }

    private void execute(Function<String, RuntimeException> usage) throws InterruptedException {
        InetSocketAddress metrics =
                options.metricsAddress == null
                        ? null
                        : HostAddress.parse(
                                "--metrics-address", options.metricsAddress, METRICS_PORT, usage);
        try (HttpEndpoint endpoint = checkedEndpoint(usage);
                CqlSession session =
                        contact.connect(REQUEST_TIMEOUT, FeedClient::speculate, usage, log);
                var _ = Interruption.begin()) {
            String region = variables.getOrDefault("AWS_REGION", "us-east-1");
            TriggerRunner runner = new TriggerRunner(session, options, environment, region, log);
            if (endpoint == null) {
                runner.administer(metrics, out);
            } else if (options.redrive) {
                runner.redrive(endpoint, out);
            } else {
                String host = variables.getOrDefault("HOSTNAME", "process");
                runner.deliver(endpoint, host + "/" + ProcessHandle.current().pid(), metrics);
            }
        }
    }

    /// @return null if the action sends nothing
    private @Nullable HttpEndpoint checkedEndpoint(Function<String, RuntimeException> usage) {
        try {
            options.check(environment.clock().instant());
            return options.status || options.reset
                    ? null
                    : new HttpEndpoint(options, variables, log);
        } catch (IllegalArgumentException e) {
            throw usage.apply(String.valueOf(e.getMessage()));
        }
    }
}
