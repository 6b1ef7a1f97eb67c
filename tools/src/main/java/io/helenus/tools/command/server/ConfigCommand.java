package io.helenus.tools.command.server;

import io.helenus.engine.config.Machine;
import io.helenus.engine.config.Settings;
import io.helenus.engine.config.SettingsException;
import io.helenus.engine.node.StartupCheck;
import io.helenus.tools.lib.cli.ArgumentParser;
import io.helenus.tools.lib.cli.ArgumentParser.Parsed;
import io.helenus.tools.lib.cli.Command;
import io.helenus.tools.lib.cli.Context;
import io.helenus.tools.lib.cli.UsageException;
import io.helenus.tools.lib.output.EscapingWriter;
import io.helenus.tools.lib.settings.CheckReport;
import io.helenus.tools.lib.settings.NodeArguments;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// `helenus config check`: shows how `helenus server` would read a settings file. Writes no file.
public final class ConfigCommand implements Command {
    private static final ArgumentParser PARSER =
            new ArgumentParser(
                    "config check",
                    """
                    Checks a helenus.yaml or cassandra.yaml without starting a node. Lists the settings that are
                    translated, ignored and in effect, and all errors. The options are those of 'helenus server'.
                    Exit codes: 0 the settings are valid, 2 they are not.\
                    """,
                    NodeArguments.OPTIONS.stream()
                            .filter(option -> !option.name().equals("--config"))
                            .toList(),
                    List.of("FILE"));

    @Override
    public int run(List<String> arguments, Context context) throws UsageException {
        if (arguments.contains("-h") || arguments.contains("--help")) {
            context.out().print(PARSER.help());
            return DONE;
        }
        if (arguments.isEmpty() || !arguments.getFirst().equals("check")) {
            throw new UsageException("expected 'helenus config check FILE'");
        }
        Parsed parsed = PARSER.parse(arguments.subList(1, arguments.size()));
        String file = parsed.operands().getFirst();
        Machine machine = Machine.ofProcess();
        Settings.Builder builder =
                NodeArguments.toCheck(
                        parsed,
                        machine,
                        context.variables(),
                        file,
                        context.configuration("helenus.yaml"));
        PrintWriter out =
                new EscapingWriter(new PrintWriter(context.out(), true, StandardCharsets.UTF_8));
        CheckReport report = new CheckReport(out);
        report.notes(builder.notes());
        List<String> errors;
        try {
            Settings settings = builder.build();
            report.effective(settings, Settings.defaults(machine));
            report.differingDefaults(settings);
            StartupCheck.Result startup = StartupCheck.run(settings);
            report.warnings(startup.warnings());
            errors = startup.errors();
        } catch (SettingsException e) {
            errors = e.problems();
        }
        report.errors(errors);
        out.println(
                file
                        + (errors.isEmpty()
                                ? " is valid."
                                : " is not valid: a node would not start."));
        return errors.isEmpty() ? DONE : WRONG_USAGE;
    }
}
