package io.helenus.tools.command.upgradecheck;

import io.helenus.engine.config.Machine;
import io.helenus.engine.config.SettingNote;
import io.helenus.engine.config.Settings;
import io.helenus.engine.config.SettingsException;
import io.helenus.tools.lib.cli.ArgumentParser.Parsed;
import io.helenus.tools.lib.cli.Context;
import io.helenus.tools.lib.cli.UsageException;
import io.helenus.tools.lib.settings.NodeArguments;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Reads a node's settings file as the new release would. That finds the lines which the running nodes ignore, and so do
/// not report. The file may be a copy from another host, so its addresses, directories and keys are not examined.
record FileChecks(Context context, Findings findings) {
    private static final Pattern ELEMENT_WITH_COMMA = Pattern.compile("(^|,)\"[^\"]*,");

    /// @throws UsageException if the file cannot be read or is not YAML
    void run(String file) throws UsageException {
        Machine machine = NodeArguments.unknownMachine();
        Settings.Builder builder =
                NodeArguments.toCheck(
                        new Parsed(Map.of(), List.of(), false),
                        machine,
                        context.variables(),
                        file,
                        context.configuration("helenus.yaml"));
        findings.addIf(
                builder.notes().stream().anyMatch(SettingNote::isIgnoredSync),
                Break.DURABLE_WRITES,
                file);
        for (String name : Settings.defaults(machine).texts().keySet()) {
            String given = builder.given(name).orElse("");
            findings.addIf(
                    name.matches("m..imum_timestamp_.*") && !given.isEmpty() && !given.equals("-1"),
                    Break.TIMESTAMP_GUARDRAILS,
                    "%s: %s is %s".formatted(file, name, given));
            // Every comma still separates addresses.
            findings.addIf(
                    !name.equals("seeds") && ELEMENT_WITH_COMMA.matcher(given).find(),
                    Break.LIST_ELEMENTS,
                    file + ": " + name);
        }
        try {
            Settings _ = builder.build();
        } catch (SettingsException e) {
            e.problems()
                    .forEach(problem ->
                            findings.add(
                                    Break.REFUSED_SETTINGS,
                                    problem.contains(file) ? problem : file + ": " + problem));
        }
    }
}
