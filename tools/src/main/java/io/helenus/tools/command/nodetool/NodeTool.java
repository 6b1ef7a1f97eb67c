package io.helenus.tools.command.nodetool;

import static io.helenus.tools.lib.cli.Command.FAILED;
import static io.helenus.tools.lib.cli.Command.WRONG_USAGE;

import io.helenus.engine.util.json.Json;
import io.helenus.shell.format.ControlCharacters;
import io.helenus.tools.command.nodetool.compat.CassandraCommands;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.admin.ConnectionOptions;
import io.helenus.tools.lib.cli.UsageErrors;
import io.helenus.tools.lib.output.EscapingWriter;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/// `helenus node`, also called `nodetool`.
@Command(
        name = "helenus node",
        description = "Administers a running node, as Cassandra's nodetool does.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = CommandLine.HelpCommand.class)
public final class NodeTool implements Runnable {

    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Option(names = "--help", usageHelp = true, description = "Print this help.")
    boolean help;

    @Spec private CommandSpec spec = CommandSpec.create();

    AdminClient client() {
        return connection.client(spec.commandLine());
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }

    /// Runs a command line.
    ///
    /// @return the exit code: 0 done, 1 the work failed, 2 the command line was wrong
    public static int run(List<String> arguments, PrintWriter out, PrintWriter err) {
        NodeTool tool = new NodeTool();
        Predicate<String> isNeeded = CommandList.neededFor(arguments);
        CommandLine line = CommandList.parser(tool, isNeeded);
        CassandraCommands cassandra = new CassandraCommands(line, tool::contactNode, isNeeded);
        String[] hoisted;
        try {
            hoisted = ConnectionOptions.hoist(arguments, line).toArray(String[]::new);
        } catch (CommandLine.ParameterException wrong) {
            return reportUsage(wrong, err);
        }
        return line.setOut(new EscapingWriter(out))
                .setErr(new EscapingWriter(err))
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .setExecutionStrategy(parsed -> execute(parsed, cassandra))
                .setExecutionExceptionHandler((failure, _, _) -> {
                    if (failure instanceof AdminFailure) {
                        err.println(
                                "nodetool: "
                                        + ControlCharacters.escape(
                                                String.valueOf(failure.getMessage())));
                        err.flush();
                        return FAILED;
                    }
                    throw failure;
                })
                .setParameterExceptionHandler((wrong, _) -> reportUsage(wrong, err))
                .execute(hoisted);
    }

    private static int reportUsage(CommandLine.ParameterException wrong, PrintWriter err) {
        err.println("nodetool: " + text(wrong));
        err.println("See 'helenus node help' or 'helenus node help COMMAND'.");
        err.flush();
        return WRONG_USAGE;
    }

    private int contactNode() throws AdminFailure {
        Json.Members _ = client().get("/v1/version");
        return 0;
    }

    private static int execute(ParseResult parsed, CassandraCommands cassandra) {
        Integer help = CommandLine.executeHelpRequest(parsed);
        if (help != null) {
            return help;
        }
        PrintWriter err = parsed.commandSpec().commandLine().getErr();
        boolean mayRun =
                !parsed.hasSubcommand()
                        || cassandra.check(
                                parsed.subcommand(), text -> err.println("nodetool: " + text));
        err.flush();
        return mayRun ? new CommandLine.RunLast().execute(parsed) : FAILED;
    }

    private static String text(ParameterException wrong) {
        if (wrong instanceof CommandLine.UnmatchedArgumentException unmatched
                && unmatched.getCommandLine().getParent() == null
                && !unmatched.isUnknownOption()) {
            return "there is no command '%s'".formatted(unmatched.getUnmatched().getFirst());
        }
        return UsageErrors.text(wrong);
    }
}
