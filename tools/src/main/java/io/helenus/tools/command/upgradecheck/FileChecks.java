package io.helenus.tools.command.upgradecheck;

import io.helenus.engine.config.Settings;
import io.helenus.engine.config.SettingsException;
import io.helenus.tools.lib.cli.ArgumentParser.Parsed;
import io.helenus.tools.lib.cli.Context;
import io.helenus.tools.lib.cli.UsageException;
import io.helenus.tools.lib.settings.NodeArguments;
import java.util.List;
import java.util.Map;

/// Reads a node's settings file as the new release would. The file may be a copy from another host, so
/// its addresses, directories and keys are not examined.
record FileChecks(Context context, Findings findings) {
    /// @throws UsageException if the file cannot be read or is not YAML
    void run(String file) throws UsageException {
        Settings.Builder builder =
                NodeArguments.toCheck(
                        new Parsed(Map.of(), List.of(), false),
                        NodeArguments.unknownMachine(),
                        context.variables(),
                        file,
                        context.configuration("helenus.yaml"));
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
